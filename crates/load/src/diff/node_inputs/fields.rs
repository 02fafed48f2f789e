//! Turns the fields of a YAML tree into input parts, one for each path, and decides by its path how a field takes effect.
//!
//! A path looks like `spec.containers[kafka].image`.

use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_model::diff::node_inputs::{
    CONTAINER_DEFINITION_PART, InputContent, InputPart, InputParts, TakesEffect,
};
use kraftlint_model::diff::subject::InputSubject;
use kraftlint_reading::wildcard;

/// The keys whose value identifies a list item in a path. With indexes, inserting an item would rename all later ones.
const NAMING_KEYS: [&str; 4] = ["mountPath", "name", "metadata.name", "id"];

/// The path suffixes at which `{}` is the same as no value. Elsewhere, as in `emptyDir: {}`, it switches something on.
const IGNORED_IF_EMPTY: [&str; 8] = [
    "affinity",
    "annotations",
    "config",
    "labels",
    "metadata",
    "nodeSelector",
    "resources",
    "securityContext",
];

/// The paths that are never compared: they identify the object, are written by Kubernetes, or record which tool applied it.
const BOOKKEEPING_PATHS: [&str; 13] = [
    "apiVersion",
    "kind",
    "status",
    "metadata.name",
    "metadata.namespace",
    "metadata.creationTimestamp",
    "metadata.generation",
    "metadata.managedFields",
    "metadata.resourceVersion",
    "metadata.uid",
    "metadata.annotations.config.kubernetes.io/origin",
    "metadata.annotations.kubectl",
    "metadata.labels.app.kubernetes.io/managed-by",
];

/// The value of a field that has no fields below it.
struct Leaf {
    path: String,
    /// A single scalar, or the items of a list of scalars.
    values: Vec<Text>,
}

/// Returns a part for each value below `root`, named by its path.
///
/// `effect_of_change` tells how a change at a path takes effect, or returns `None` to skip the path.
pub(super) fn to_parts(
    root: &YamlValue,
    effect_of_change: impl Fn(&str) -> Option<TakesEffect>,
) -> InputParts {
    let mut leaves = Vec::new();
    flatten(root, "", &mut leaves);

    let mut parts = InputParts::new();
    for Leaf { path, values } in leaves {
        if !is_at_or_below(&path, &BOOKKEEPING_PATHS)
            && let Some(effect) = effect_of_change(&path)
        {
            InputSubject::Field(path)
                .add_to(&mut parts, InputPart::new(InputContent::Values(values), effect));
        }
    }
    parts
}

/// Adds the [`CONTAINER_DEFINITION_PART`]: the `words` that the platform compares to decide whether to recreate a container.
pub(super) fn add_definition(words: Vec<Text>, parts: &mut InputParts) {
    InputSubject::Definition(CONTAINER_DEFINITION_PART)
        .add_to(parts, InputPart::new(InputContent::Values(words), TakesEffect::Restart));
}

/// A platform's exceptions to the rule that changing a field restarts the node, as patterns for [`is_at_or_below`].
pub(super) struct RestartExceptions {
    /// The paths that are not compared.
    pub(super) ignored: &'static [&'static str],
    /// The paths that change while the node keeps running.
    pub(super) no_restart: &'static [&'static str],
}

impl RestartExceptions {
    /// Returns how a change at `path` takes effect, or `None` if the path is ignored.
    pub(super) fn effect_of_change(&self, path: &str) -> Option<TakesEffect> {
        if is_at_or_below(path, self.ignored) {
            None
        } else if is_at_or_below(path, self.no_restart) {
            Some(TakesEffect::NoRestart)
        } else {
            Some(TakesEffect::Restart)
        }
    }
}

/// Returns `true` if `path` or one of its parents matches one of the `patterns`, in which `*` stands for any text.
pub(super) fn is_at_or_below(path: &str, patterns: &[&str]) -> bool {
    let parents = path.match_indices(['.', '[']).filter_map(|(end, _)| path.get(..end));
    parents.chain([path]).any(|path| patterns.iter().any(|pattern| wildcard::matches(pattern, '*', path)))
}

/// Appends the leaves of the `value` at `path`. Null values are skipped.
fn flatten(value: &YamlValue, path: &str, leaves: &mut Vec<Leaf>) {
    let leaf = |text: Text| Leaf { path: path.to_owned(), values: vec![text] };
    match value {
        YamlValue::Missing | YamlValue::Scalar(_, None) => {}
        YamlValue::Scalar(text, _) => leaves.push(leaf(text.clone())),
        YamlValue::Unknown(span) => leaves.push(leaf(Text::hole(*span))),
        YamlValue::List(items, _) => flatten_list(items, path, leaves),
        YamlValue::Map(entries, span) => {
            if entries.is_empty() && !ends_with_any(path, &IGNORED_IF_EMPTY) {
                leaves.push(leaf(Text::decoded("{}", *span)));
            }

            let separator = if path.is_empty() { "" } else { "." };
            for (key, value) in entries {
                // `containers[kafka].name` would only repeat its path. An item with no other key keeps it, or it would vanish.
                let repeats_path = entries.len() > 1
                    && NAMING_KEYS.contains(&key.as_str())
                    && path.ends_with(&format!("[{}]", value.as_str()));
                if !repeats_path {
                    flatten(value, &format!("{path}{separator}{}", key.as_str()), leaves);
                }
            }
        }
    }
}

/// Appends a list of scalars as one leaf, and any other list item by item.
fn flatten_list(items: &[YamlValue], path: &str, leaves: &mut Vec<Leaf>) {
    if items.is_empty() {
        return;
    }
    if items.iter().all(|item| item.scalar().is_some()) {
        let values = items.iter().filter_map(YamlValue::scalar).cloned().collect();
        leaves.push(Leaf { path: path.to_owned(), values });
        return;
    }

    // The paths of named items do not show their order, which matters for init containers.
    if path.ends_with("initContainers") {
        let names = items.iter().filter_map(|item| item.text("name")).collect();
        leaves.push(Leaf { path: path.to_owned(), values: names });
    }

    let mut used_names = HashSet::default();
    for (index, item) in items.iter().enumerate() {
        let item_path = match NAMING_KEYS.iter().map(|key| item.str(key)).find(|name| !name.is_empty()) {
            Some(name) if used_names.insert(name) => format!("{path}[{name}]"),
            Some(name) => format!("{path}[{name} {index}]"),
            None => format!("{path}[{index}]"),
        };
        flatten(item, &item_path, leaves);
    }
}

#[cfg(test)]
mod tests {
    use super::is_at_or_below;

    #[test]
    fn a_pattern_covers_the_paths_below_it() {
        assert!(is_at_or_below("spec.volumes[data].name", &["spec.volumes"]));
        assert!(!is_at_or_below("spec.volumesFrom", &["spec.volumes"]));
    }
}
