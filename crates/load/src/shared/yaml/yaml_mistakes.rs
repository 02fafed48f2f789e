//! Finds the problems that any YAML file can have: duplicate keys, invalid encoding and syntax errors.

use super::yaml_fields;
use crate::shared::prelude::*;
use kraftlint_model::deployments::template_mistakes::{TemplateMistake, TemplateMistakeKind};
use kraftlint_reading::yaml::{NodeId, YamlKind, YamlProblem};

/// Returns a mistake for each key that repeats an earlier key of its mapping.
pub(crate) fn repeated_keys(tree: &YamlTree) -> Vec<TemplateMistake> {
    let values = std::cell::LazyCell::new(|| values_by_key(tree));
    let value_source = |key: &NodeId| tree.source().get(tree.span(*values.get(key)?).range());

    let mut mistakes = Vec::new();
    for problem in tree.problems() {
        let YamlProblem::DuplicateKey { first, second } = problem else { continue };
        let kind = TemplateMistakeKind::DuplicateKey {
            key: tree.str(*second).unwrap_or_default().to_owned(),
            first: tree.span(*first),
            has_same_value: value_source(first) == value_source(second),
        };
        mistakes.push(TemplateMistake { span: tree.span(*second), kind });
    }
    mistakes
}

/// Maps the node of each key in the file to the node of its value.
fn values_by_key(tree: &YamlTree) -> HashMap<NodeId, NodeId> {
    let mut values = HashMap::default();
    for node in yaml_fields::all_nodes(tree) {
        if let YamlKind::Mapping(pairs) = tree.kind(node) {
            values.extend(pairs.iter().copied());
        }
    }
    values
}

/// Returns a mistake at the first byte of a text file that is not valid UTF-8.
pub(crate) fn invalid_byte(sources: &Sources, file: FileId) -> Option<TemplateMistake> {
    let content = sources.file(file).content();
    // A binary file may be valid YAML that git-crypt has encrypted.
    if content.is_binary() {
        return None;
    }
    Some(TemplateMistake {
        span: Span::new(file, content.first_invalid_byte()?),
        kind: TemplateMistakeKind::Encoding(content.encoding()),
    })
}

/// Returns the first error at which libyaml stops. The parsers of both Ansible and Kustomize derive from libyaml.
pub(crate) fn syntax_error(tree: &YamlTree) -> Option<TemplateMistake> {
    tree.problems().iter().find_map(|problem| {
        let span = tree.problem_span(problem);
        // Tests whether the problem starts at the second brace of an unquoted `{{ x }}`, which parses as two nested mappings.
        let is_template_tag = tree.source().get(span.range().start.saturating_sub(1)..)?.starts_with("{{");
        let reason = match problem {
            YamlProblem::Undecodable { .. } if is_template_tag => {
                "a value that starts with `{{` must be in quotes"
            }
            YamlProblem::Syntax { message, stops_libyaml: true, .. }
            | YamlProblem::Refused { message, is_tab: true, .. } => message,
            YamlProblem::UnknownAlias { .. } => {
                "there is no anchor for this alias; text that starts with `*` needs quotes"
            }
            _ => return None,
        };
        Some(TemplateMistake { span, kind: TemplateMistakeKind::Yaml(reason.to_owned()) })
    })
}
