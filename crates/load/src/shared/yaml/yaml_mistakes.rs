//! Mistakes that any YAML file may have.

use super::yaml_fields;
use crate::shared::prelude::*;
use kraftlint_model::deployments::template_mistakes::{TemplateMistake, TemplateMistakeKind};
use kraftlint_reading::yaml::{NodeId, YamlKind, YamlProblem};

/// The keys that replace an earlier one of their mapping.
pub(crate) fn repeated_keys(tree: &YamlTree) -> Vec<TemplateMistake> {
    let values = std::cell::LazyCell::new(|| values_by_key(tree));
    let written = |key: &NodeId| tree.source().get(tree.span(*values.get(key)?).range());

    let mut found = Vec::new();
    for problem in tree.problems() {
        let YamlProblem::DuplicateKey { first, second } = problem else { continue };
        let mistake = TemplateMistakeKind::Repeated {
            key: tree.str(*second).unwrap_or_default().to_owned(),
            first: tree.span(*first),
            is_same: written(first) == written(second),
        };
        found.push(TemplateMistake { span: tree.span(*second), mistake });
    }
    found
}

fn values_by_key(tree: &YamlTree) -> HashMap<NodeId, NodeId> {
    let mut values = HashMap::default();
    for node in yaml_fields::nodes(tree) {
        if let YamlKind::Mapping(pairs) = tree.kind(node) {
            values.extend(pairs.iter().copied());
        }
    }
    values
}

/// The first byte of a text file that is not UTF-8.
pub(crate) fn invalid_byte(sources: &Sources, file: FileId) -> Option<TemplateMistake> {
    // git-crypt may have encrypted a binary file.
    let content = Some(sources.file(file).content()).filter(|content| !content.is_binary())?;
    Some(TemplateMistake {
        span: Span::new(file, content.first_invalid()?),
        mistake: TemplateMistakeKind::Encoding(content.encoding()),
    })
}

/// The first fault at which libyaml stops, which both Ansible's and Kustomize's parsers come from.
pub(crate) fn syntax_error(tree: &YamlTree) -> Option<TemplateMistake> {
    tree.problems().iter().find_map(|problem| {
        let span = tree.place(problem);
        let is_tag = tree.source().get(span.range().start.saturating_sub(1)..)?.starts_with("{{");
        let why = match problem {
            YamlProblem::NoValue { .. } if is_tag => "a value that starts with `{{` must be in quotes",
            YamlProblem::Syntax { message, stops_libyaml: true, .. }
            | YamlProblem::Refused { message, is_tab: true, .. } => message,
            YamlProblem::UnknownAlias { .. } => {
                "there is no anchor for this alias; text that starts with `*` needs quotes"
            }
            _ => return None,
        };
        Some(TemplateMistake { span, mistake: TemplateMistakeKind::Yaml(why.to_owned()) })
    })
}
