//! YAML that every parser reads alike.

use std::fmt::Write as _;

use serde_json::Value as Json;

use crate::shared::prelude::*;
use crate::shared::yaml::yaml_fields;
use kraftlint_knowledge::schema::{self, KubernetesType};
use kraftlint_reading::yaml::{NodeId, ScalarType, YamlKind, YamlProblem};

/// Why Kustomize may read a file in another way than we do, as the rest of a sentence about the file.
pub(super) fn doubt(tree: &YamlTree) -> Option<&'static str> {
    match tree.problems().iter().find(|problem| !is_empty_document(tree, problem)) {
        Some(YamlProblem::DuplicateKey { .. }) => return Some("has a key twice"),
        Some(_) => return Some("is not valid YAML"),
        None => {}
    }

    for node in yaml_fields::nodes(tree) {
        if tree.tag(node).is_some() {
            return Some("has a YAML tag, such as `!!binary`");
        }
        if is_overridden_by_merge(tree, node) {
            return Some("has a `<<` that overrides a key before it in Kustomize, but not in other programs");
        }
    }
    None
}

/// Only Compose refuses a `---` with nothing after it.
fn is_empty_document(tree: &YamlTree, problem: &YamlProblem) -> bool {
    matches!(problem, YamlProblem::Refused { span, .. } if tree.source().get(span.range()) == Some("---"))
}

fn is_overridden_by_merge(tree: &YamlTree, mapping: NodeId) -> bool {
    let YamlKind::Mapping(pairs) = tree.kind(mapping) else { return false };
    let mut earlier_keys = Vec::new();
    for (key, value) in pairs {
        if tree.plain(*key) != Some(ScalarType::Merge) {
            earlier_keys.extend(tree.str(*key));
            continue;
        }
        for source in tree.listed(value) {
            if earlier_keys.iter().any(|key| tree.get(*source, key).is_some()) {
                return true;
            }
        }
    }
    false
}

pub(super) fn scalar(text: &str, kind: Option<KubernetesType>) -> Json {
    let typed = match kind {
        Some(KubernetesType::Boolean) => schema::boolean(text).map(Json::Bool),
        Some(KubernetesType::Number) => text.parse().ok().map(Json::Number),
        _ => None,
    };
    typed.unwrap_or_else(|| text.into())
}

/// JSON as YAML, in ASCII only. YAML takes some other characters for line breaks, and refuses more.
pub(super) fn write(json: &Json) -> String {
    let mut text = String::new();
    for character in json.to_string().chars() {
        match character {
            ' '..='~' => text.push(character),
            _ => _ = write!(text, "\\U{:08x}", u32::from(character)),
        }
    }
    text
}
