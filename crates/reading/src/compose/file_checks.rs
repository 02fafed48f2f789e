//! The checks that apply to a whole compose file: YAML syntax, variable interpolation and non-finite numbers.
//!
//! An error in any value makes Compose reject the file, so values that do not matter to Kafka are checked too.

use super::parsed::ParsedComposeFile;
use super::problem::{ComposeProblem, ComposeProblems};
use super::scalar;
use super::values::InterpolatedFile;
use crate::gap::{GapCause, InputGap};
use crate::interpolate::{self, VariableValue};
use crate::source::{Sources, Span};
use crate::yaml::{NodeId, ScalarType, YamlKind, YamlProblem, YamlTree};

/// Reports a file that is not valid UTF-8, or else the problems that the YAML parser found in it.
pub(super) fn report_syntax_errors(
    sources: &Sources,
    parsed: &ParsedComposeFile,
    problems: &mut ComposeProblems,
) {
    let file = parsed.tree.file();
    let content = sources.file(file).content();
    if let Some(invalid_bytes) = content.first_invalid_byte()
        && !content.looks_like_unmarked_utf16()
    {
        let span = Span::new(file, invalid_bytes);
        problems.add(span, ComposeProblem::NotUtf8 { span });
        return;
    }

    for problem in parsed.tree.problems() {
        let span = parsed.tree.problem_span(problem);
        let is_duplicate_key = matches!(problem, YamlProblem::DuplicateKey { .. });

        // Compose drops a value with `!reset` before it decodes the value.
        let arises_in_decoding = is_duplicate_key || matches!(problem, YamlProblem::Undecodable { .. });
        if arises_in_decoding && parsed.reset_spans.iter().any(|reset| reset.contains(span)) {
            continue;
        }

        if parsed.is_template && !is_duplicate_key {
            // A template may only become valid YAML when it is rendered.
            problems.add_gap(Some(InputGap::new(span, GapCause::Placeholder, "this file is a template")));
        } else {
            problems.add(span, to_compose_problem(&parsed.tree, problem, span));
        }
    }
}

fn to_compose_problem(tree: &YamlTree, problem: &YamlProblem, span: Span) -> ComposeProblem {
    let syntax_error = |message: String| ComposeProblem::Syntax { span, message, enclosing_span: None };
    match problem {
        YamlProblem::Syntax { message, inside, .. } => {
            ComposeProblem::Syntax { span, message: message.clone(), enclosing_span: *inside }
        }
        YamlProblem::DuplicateKey { first, second } => ComposeProblem::DuplicateKey {
            first: tree.span(*first),
            second: span,
            key: tree.str(*second).unwrap_or("").to_owned(),
        },
        YamlProblem::UnknownAlias { alias } => {
            let anchor = tree.alias_name(*alias).unwrap_or("");
            syntax_error(format!("there is no anchor `{anchor}` before this alias"))
        }
        YamlProblem::CyclicAlias { .. } => {
            syntax_error("an alias is inside the value that it refers to".to_owned())
        }
        YamlProblem::Undecodable { message, .. } | YamlProblem::Refused { message, .. } => {
            syntax_error(message.clone())
        }
    }
}

/// A mapping or list on the path from the root to the value that is being visited.
struct Ancestor {
    node: NodeId,
    visited_children: usize,
}

impl Ancestor {
    /// Advances to the next value of the mapping, or to the next item of the list.
    fn next_child(&mut self, tree: &YamlTree) -> Option<NodeId> {
        let index = self.visited_children;
        self.visited_children += 1;
        match tree.kind(self.node) {
            YamlKind::Mapping(pairs) => pairs.get(index).map(|(_, value)| *value),
            YamlKind::Sequence(items) => items.get(index).copied(),
            _ => None,
        }
    }
}

/// Reports the problems with variables in the strings below `root` (compose-go `interpolation/interpolation.go`).
///
/// Keys are not interpolated, and the value of an alias is only checked at its anchor.
pub(super) fn report_interpolation_problems(
    values: &InterpolatedFile,
    root: NodeId,
    problems: &mut ComposeProblems,
) {
    if !values.file.has_dollar {
        return;
    }

    let tree = values.tree();
    let mut ancestors = vec![Ancestor { node: root, visited_children: 0 }];
    while let Some(parent) = ancestors.last_mut() {
        let Some(node) = parent.next_child(tree) else {
            ancestors.pop();
            continue;
        };

        match tree.kind(node) {
            YamlKind::Mapping(_) | YamlKind::Sequence(_) => {
                ancestors.push(Ancestor { node, visited_children: 0 })
            }
            YamlKind::Scalar(written)
                if written.contains('$') && tree.scalar_type(node) == Some(ScalarType::String) =>
            {
                check_string(values, node, written, &ancestors, problems);
            }
            _ => {}
        }
    }
}

fn check_string(
    values: &InterpolatedFile,
    node: NodeId,
    written: &str,
    ancestors: &[Ancestor],
    problems: &mut ComposeProblems,
) {
    let variables = &values.scope.variables;
    let is_set = |name: &str| matches!(variables.lookup(name), VariableValue::Set(_));
    if interpolate::has_only_set_variables(written, is_set) {
        return;
    }

    let Some(text) = values.tree().text(node) else { return };
    let (_, interpolation_problems) = values.interpolate_text(text);
    if !interpolation_problems.is_empty() {
        let location = ValueLocation::new(values.tree(), ancestors);
        problems.add_interpolation(
            &interpolation_problems,
            &location.path,
            location.service.as_deref(),
            variables.has_env_file,
        );
    }
}

/// The position of a value within a document.
struct ValueLocation {
    /// The path as Compose prints it, such as `services.kafka.ports.[]`.
    path: String,
    /// The name of the service that contains the value.
    service: Option<String>,
}

impl ValueLocation {
    /// Returns the location of the child that the last of the `ancestors` has visited last.
    fn new(tree: &YamlTree, ancestors: &[Ancestor]) -> ValueLocation {
        let mut path = String::new();
        let mut service = None;

        for (depth, ancestor) in ancestors.iter().enumerate() {
            let YamlKind::Mapping(pairs) = tree.kind(ancestor.node) else {
                path.push_str(".[]");
                continue;
            };

            let current_pair = pairs.get(ancestor.visited_children.saturating_sub(1));
            let key = current_pair.and_then(|(key, _)| tree.str(*key)).unwrap_or("");
            if depth == 1 && path == "services" {
                service = Some(key.to_owned());
            }
            if !path.is_empty() {
                path.push('.');
            }
            path.push_str(key);
        }
        ValueLocation { path, service }
    }
}

/// Reports `.inf` and `.nan` below `root`, which JSON cannot express (compose-go `schema/schema.go`, `Validate`).
///
/// An `environment` is checked where it is read instead, because merging turns its values into strings.
pub(super) fn report_non_finite_numbers(
    values: &InterpolatedFile,
    root: NodeId,
    problems: &mut ComposeProblems,
) {
    let tree = values.tree();
    let mut pending = vec![root];
    while let Some(node) = pending.pop() {
        match tree.kind(node) {
            YamlKind::Mapping(pairs) => {
                let outside_environment =
                    pairs.iter().filter(|(key, _)| tree.str(*key) != Some("environment"));
                pending.extend(outside_environment.map(|(_, value)| *value));
            }
            YamlKind::Sequence(items) => pending.extend(items),
            YamlKind::Scalar(text)
                if tree.scalar_type(node) == Some(ScalarType::Float) && scalar::is_infinity_or_nan(text) =>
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
