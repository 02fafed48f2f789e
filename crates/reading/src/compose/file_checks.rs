//! What makes Compose reject a whole file, wherever in it: faulty YAML, variables and numbers. All values are
//! checked, even those that do not matter to Kafka.

use super::parsed::Parsed;
use super::problem::{Problem, Problems};
use super::scalar;
use super::values::Values;
use crate::gap::{Gap, GapCause};
use crate::interpolate::{self, Value};
use crate::source::{Sources, Span};
use crate::yaml::{self, Kind, NodeId, Plain};

/// Reports the problems that the YAML parser found.
pub(super) fn syntax(sources: &Sources, parsed: &Parsed, problems: &mut Problems) {
    let file = parsed.tree.file();
    let content = sources.file(file).content();
    if let Some(invalid) = content.first_invalid().filter(|_| !content.is_full_of_nuls()) {
        let span = Span::new(file, invalid);
        problems.add(span, Problem::NotUtf8 { span });
        return;
    }
    for problem in parsed.tree.problems() {
        let span = parsed.tree.place(problem);
        if matches!(problem, yaml::Problem::DuplicateKey { .. } | yaml::Problem::NoValue { .. })
            && parsed.resets.iter().any(|reset| reset.contains(span))
        {
            continue;
        }
        if parsed.has_template && !matches!(problem, yaml::Problem::DuplicateKey { .. }) {
            let why = "this file is a template";
            problems.add(span, Problem::NotSeen(Gap::new(span, GapCause::Placeholder, why)));
            continue;
        }
        let refused = |message: String| Problem::Syntax { span, message, inside: None };
        let problem = match problem {
            yaml::Problem::Syntax { message, inside, .. } => {
                Problem::Syntax { span, message: message.clone(), inside: *inside }
            }
            yaml::Problem::DuplicateKey { first, second } => Problem::DuplicateKey {
                first: parsed.tree.span(*first),
                second: span,
                key: parsed.tree.str(*second).unwrap_or("").to_owned(),
            },
            yaml::Problem::UnknownAlias { alias } => refused(format!(
                "there is no anchor `{}` before this alias",
                parsed.tree.alias_name(*alias).unwrap_or("")
            )),
            yaml::Problem::CyclicAlias { .. } => {
                refused("an alias is inside the value that it refers to".to_owned())
            }
            yaml::Problem::NoValue { message, .. } | yaml::Problem::Refused { message, .. } => {
                refused(message.clone())
            }
        };
        problems.add(span, problem);
    }
}

/// Reports faulty variables below `root` (compose-go `interpolation/interpolation.go`). Aliases are checked at
/// their anchor. Keys are not interpolated.
pub(super) fn variables(values: &Values, root: NodeId, problems: &mut Problems) {
    if !values.file.has_dollar {
        return;
    }
    let tree = values.tree();
    // A node, and how many of its children have been visited.
    let mut open = vec![(root, 0usize)];
    while let Some((node, seen)) = open.last_mut() {
        let next = match tree.kind(*node) {
            Kind::Mapping(pairs) => pairs.get(*seen).map(|p| p.1),
            Kind::Sequence(items) => items.get(*seen).copied(),
            _ => None,
        };
        *seen += 1;
        let Some(next) = next else {
            open.pop();
            continue;
        };
        match tree.kind(next) {
            Kind::Mapping(_) | Kind::Sequence(_) => {
                open.push((next, 0));
            }
            Kind::Scalar(text) if text.contains('$') && tree.plain(next) == Some(Plain::String) => {
                let is_set = |name: &str| matches!(values.scope.variables.lookup(name), Value::Set(_));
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
pub(super) fn unbounded(values: &Values, root: NodeId, problems: &mut Problems) {
    let tree = values.tree();
    let mut open = vec![root];
    while let Some(node) = open.pop() {
        match tree.kind(node) {
            Kind::Mapping(pairs) => {
                open.extend(pairs.iter().filter(|p| tree.str(p.0) != Some("environment")).map(|p| p.1));
            }
            Kind::Sequence(items) => open.extend(items),
            Kind::Scalar(text) if tree.plain(node) == Some(Plain::Float) && scalar::is_unbounded(text) => {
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
fn path(values: &Values, open: &[(NodeId, usize)]) -> (String, Option<String>) {
    let tree = values.tree();
    let mut path = String::new();
    let mut service = None;
    for (depth, (node, seen)) in open.iter().enumerate() {
        let at = seen.saturating_sub(1);
        match tree.kind(*node) {
            Kind::Mapping(pairs) => {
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
