//! Detects YAML that parsers may read differently, and writes YAML that they all read alike.

use std::fmt::Write as _;

use serde_json::Value as Json;

use crate::shared::prelude::*;
use crate::shared::yaml::yaml_fields;
use kraftlint_knowledge::schema::{self, KubernetesType};
use kraftlint_reading::yaml::{NodeId, ScalarType, YamlKind, YamlProblem};

/// Returns why Kustomize may parse a file differently from kraftlint, as a phrase that follows the file name in a message.
pub(super) fn find_ambiguity(tree: &YamlTree) -> Option<&'static str> {
    match tree.problems().iter().find(|problem| !is_empty_document(tree, problem)) {
        Some(YamlProblem::DuplicateKey { .. }) => return Some("has a key twice"),
        Some(_) => return Some("is not valid YAML"),
        None => {}
    }

    for node in yaml_fields::all_nodes(tree) {
        if tree.tag(node).is_some() {
            return Some("has a YAML tag, such as `!!binary`");
        }
        if is_overridden_by_merge(tree, node) {
            return Some("has a `<<` that overrides a key before it in Kustomize, but not in other programs");
        }
    }
    None
}

/// Returns `true` if `problem` is about a `---` with nothing after it, which only Compose refuses.
fn is_empty_document(tree: &YamlTree, problem: &YamlProblem) -> bool {
    matches!(problem, YamlProblem::Refused { span, .. } if tree.source().get(span.range()) == Some("---"))
}

/// Returns `true` if a merge key (`<<`) in `mapping` brings in a key that the mapping has already set before it.
fn is_overridden_by_merge(tree: &YamlTree, mapping: NodeId) -> bool {
    let YamlKind::Mapping(pairs) = tree.kind(mapping) else { return false };
    let mut earlier_keys = Vec::new();
    for (key, value) in pairs {
        if tree.scalar_type(*key) != Some(ScalarType::Merge) {
            earlier_keys.extend(tree.str(*key));
            continue;
        }
        for source in tree.items_or_self(value) {
            if earlier_keys.iter().any(|key| tree.get(*source, key).is_some()) {
                return true;
            }
        }
    }
    false
}

/// Converts a YAML scalar to a JSON boolean or number if it has that `kind` and parses as one, and to a string otherwise.
pub(super) fn scalar_to_json(text: &str, kind: Option<KubernetesType>) -> Json {
    let typed = match kind {
        Some(KubernetesType::Boolean) => schema::parse_yaml_boolean(text).map(Json::Bool),
        Some(KubernetesType::Number) => text.parse().ok().map(Json::Number),
        _ => None,
    };
    typed.unwrap_or_else(|| text.into())
}

/// Serializes `json` as YAML in flow style, escaping everything except printable ASCII.
///
/// YAML parsers treat some other characters as line breaks, or reject them.
pub(super) fn serialize(json: &Json) -> String {
    let mut text = String::new();
    for character in json.to_string().chars() {
        match character {
            ' '..='~' => text.push(character),
            _ => _ = write!(text, "\\U{:08x}", u32::from(character)),
        }
    }
    text
}
