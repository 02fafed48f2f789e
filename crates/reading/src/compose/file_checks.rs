//! What makes Compose reject a whole file, wherever in it: faulty YAML, variables and numbers. All values are
//! checked, even those that do not matter to Kafka.

use super::parsed::ParsedComposeFile;
use super::problem::{ComposeProblem, ComposeProblems};
use super::scalar;
use super::values::InterpolatedFile;
use crate::gap::{GapCause, InputGap};
use crate::interpolate::{self, VariableValue};
use crate::source::{Sources, Span};
use crate::yaml::{self, NodeId, ScalarType, YamlKind};

/// Reports the problems that the YAML parser found.
pub(super) fn syntax(sources: &Sources, parsed: &ParsedComposeFile, problems: &mut ComposeProblems) {
    let file = parsed.tree.file();
    let content = sources.file(file).content();
    if let Some(invalid) = content.first_invalid().filter(|_| !content.is_full_of_nuls()) {
        let span = Span::new(file, invalid);
        problems.add(span, ComposeProblem::NotUtf8 { span });
        return;
    }
    for problem in parsed.tree.problems() {
        let span = parsed.tree.place(problem);
        if matches!(problem, yaml::YamlProblem::DuplicateKey { .. } | yaml::YamlProblem::NoValue { .. })
            && parsed.resets.iter().any(|reset| reset.contains(span))
        {
            continue;
        }
        if parsed.has_template && !matches!(problem, yaml::YamlProblem::DuplicateKey { .. }) {
            let why = "this file is a template";
            problems.add(span, ComposeProblem::NotSeen(InputGap::new(span, GapCause::Placeholder, why)));
            continue;
        }
        let refused = |message: String| ComposeProblem::Syntax { span, message, inside: None };
        let problem = match problem {
            yaml::YamlProblem::Syntax { message, inside, .. } => {
                ComposeProblem::Syntax { span, message: message.clone(), inside: *inside }
            }
            yaml::YamlProblem::DuplicateKey { first, second } => ComposeProblem::DuplicateKey {
                first: parsed.tree.span(*first),
                second: span,
                key: parsed.tree.str(*second).unwrap_or("").to_owned(),
            },
            yaml::YamlProblem::UnknownAlias { alias } => refused(format!(
                "there is no anchor `{}` before this alias",
                parsed.tree.alias_name(*alias).unwrap_or("")
            )),
            yaml::YamlProblem::CyclicAlias { .. } => {
                refused("an alias is inside the value that it refers to".to_owned())
            }
            yaml::YamlProblem::NoValue { message, .. } | yaml::YamlProblem::Refused { message, .. } => {
                refused(message.clone())
            }
        };
        problems.add(span, problem);
    }
}

/// Reports faulty variables below `root` (compose-go `interpolation/interpolation.go`). Aliases are checked at
/// their anchor. Keys are not interpolated.
pub(super) fn variables(values: &InterpolatedFile, root: NodeId, problems: &mut ComposeProblems) {
    if !values.file.has_dollar {
        return;
    }
    let tree = values.tree();
    // A node, and how many of its children have been visited.
    let mut open = vec![(root, 0usize)];
    while let Some((node, seen)) = open.last_mut() {
        let next = match tree.kind(*node) {
            YamlKind::Mapping(pairs) => pairs.get(*seen).map(|p| p.1),
            YamlKind::Sequence(items) => items.get(*seen).copied(),
            _ => None,
        };
        *seen += 1;
        let Some(next) = next else {
            open.pop();
            continue;
        };
        match tree.kind(next) {
            YamlKind::Mapping(_) | YamlKind::Sequence(_) => {
                open.push((next, 0));
            }
            YamlKind::Scalar(text) if text.contains('$') && tree.plain(next) == Some(ScalarType::String) => {
                let is_set =
                    |name: &str| matches!(values.scope.variables.lookup(name), VariableValue::Set(_));
                if interpolate::is_settled(text, is_set) {
                    continue;
                }
                let Some(text) = tree.text(next) else { continue };
                let found = values.replaced(text).1;
                if !found.is_empty() {
                    let (path, service) = path(values, &open);
                    let has_env = values.scope.variables.has_file;
                    problems.add_interpolation(&found, &path, service.as_deref(), has_env);
                }
            }
            _ => {}
        }
    }
}

/// Reports numbers that JSON cannot express (compose-go `schema/schema.go`, `Validate`). Those in an
/// environment are checked where it is read, because merging turns its values into strings.
pub(super) fn unbounded(values: &InterpolatedFile, root: NodeId, problems: &mut ComposeProblems) {
    let tree = values.tree();
    let mut open = vec![root];
    while let Some(node) = open.pop() {
        match tree.kind(node) {
            YamlKind::Mapping(pairs) => {
                open.extend(pairs.iter().filter(|p| tree.str(p.0) != Some("environment")).map(|p| p.1));
            }
            YamlKind::Sequence(items) => open.extend(items),
            YamlKind::Scalar(text)
                if tree.plain(node) == Some(ScalarType::Float) && scalar::is_unbounded(text) =>
            {
                problems.refuse(
                    values.span(node),
                    None,
                    format!("Compose cannot convert the number `{text}`"),
                );
            }
            _ => {}
        }
    }
}

/// The path to the last visited child, as Compose writes it, and the service it belongs to.
fn path(values: &InterpolatedFile, open: &[(NodeId, usize)]) -> (String, Option<String>) {
    let tree = values.tree();
    let mut path = String::new();
    let mut service = None;
    for (depth, (node, seen)) in open.iter().enumerate() {
        let at = seen.saturating_sub(1);
        match tree.kind(*node) {
            YamlKind::Mapping(pairs) => {
                let key = pairs.get(at).and_then(|p| tree.str(p.0)).unwrap_or("");
                if depth == 1 && path == "services" {
                    service = Some(key.to_owned());
                }
                if !path.is_empty() {
                    path.push('.');
                }
                path.push_str(key);
            }
            _ => path.push_str(".[]"),
        }
    }
    (path, service)
}
