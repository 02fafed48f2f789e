//! Turns a tree of YAML into one part for each of its values.

use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_model::diff::node_inputs::{DEFINITION, InputContent, InputPart, InputParts, TakesEffect};
use kraftlint_model::diff::subject::InputSubject;
use kraftlint_reading::wildcard;

/// The keys that tell the items of a list apart, so that a new item does not rename the others.
const NAMING_KEYS: [&str; 4] = ["mountPath", "name", "metadata.name", "id"];

/// Elsewhere, as in `emptyDir: {}`, an empty mapping switches something on.
const SAME_IF_EMPTY: [&str; 8] = [
    "affinity",
    "annotations",
    "config",
    "labels",
    "metadata",
    "nodeSelector",
    "resources",
    "securityContext",
];

/// What names an object, what Kubernetes writes itself, and what only says which tool applied it.
const BOOKKEEPING: [&str; 13] = [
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

/// The paths whose change takes no restart. Each also stands for those below it; `*` is any text.
pub(super) struct RestartExceptions {
    pub(super) left_out: &'static [&'static str],
    pub(super) no_restart: &'static [&'static str],
}

impl RestartExceptions {
    /// `None` if a change of `path` is no difference.
    pub(super) fn takes(&self, path: &str) -> Option<TakesEffect> {
        if is_among(path, self.left_out) {
            return None;
        }
        Some(if is_among(path, self.no_restart) { TakesEffect::NoRestart } else { TakesEffect::Restart })
    }
}

/// Is `path` at or below one of these?
pub(super) fn is_among(path: &str, patterns: &[&str]) -> bool {
    let parents = path.match_indices(['.', '[']).filter_map(|(end, _)| path.get(..end));
    parents.chain([path]).any(|path| patterns.iter().any(|pattern| wildcard::matches(pattern, '*', path)))
}

/// The values below `root` by their paths. `takes` leaves one out with `None`.
pub(super) fn of(root: &YamlValue, takes: impl Fn(&str) -> Option<TakesEffect>) -> InputParts {
    let mut leaves = Vec::new();
    flatten(root, "", &mut leaves);

    let mut parts = InputParts::new();
    for (path, values) in leaves.into_iter().filter(|(path, _)| !is_among(path, &BOOKKEEPING)) {
        if let Some(takes) = takes(&path) {
            InputSubject::Field(path).add_to(&mut parts, InputPart::new(InputContent::Values(values), takes));
        }
    }
    parts
}

/// Adds what the platform compares to decide on a new container.
pub(super) fn add_definition(words: Vec<Text>, parts: &mut InputParts) {
    InputSubject::Definition(DEFINITION)
        .add_to(parts, InputPart::new(InputContent::Values(words), TakesEffect::Restart));
}

fn flatten(value: &YamlValue, path: &str, out: &mut Vec<(String, Vec<Text>)>) {
    match value {
        YamlValue::Missing | YamlValue::Scalar(_, None) => {}
        YamlValue::Scalar(text, _) => out.push((path.to_owned(), vec![text.clone()])),
        YamlValue::Unknown(place) => out.push((path.to_owned(), vec![Text::hole(*place)])),
        YamlValue::List(items, _) => flatten_list(items, path, out),
        YamlValue::Map(entries, place) => {
            if entries.is_empty() && !ends_with_any(path, &SAME_IF_EMPTY) {
                out.push((path.to_owned(), vec![Text::decoded("{}", *place)]));
            }
            let dot = if path.is_empty() { "" } else { "." };
            for (key, value) in entries {
                let is_in_path = entries.len() > 1
                    && NAMING_KEYS.contains(&key.as_str())
                    && path.ends_with(&format!("[{}]", value.as_str()));
                if !is_in_path {
                    flatten(value, &format!("{path}{dot}{}", key.as_str()), out);
                }
            }
        }
    }
}

fn flatten_list(items: &[YamlValue], path: &str, out: &mut Vec<(String, Vec<Text>)>) {
    let scalars: Option<Vec<Text>> = items.iter().map(|item| item.scalar().cloned()).collect();
    if let Some(scalars) = scalars {
        out.extend((!scalars.is_empty()).then(|| (path.to_owned(), scalars)));
        return;
    }

    // Unlike other named items, these run in their order.
    if path.ends_with("initContainers") {
        out.push((path.to_owned(), items.iter().filter_map(|item| item.text("name")).collect()));
    }
    let mut seen = HashSet::default();
    for (at, item) in items.iter().enumerate() {
        let path = match NAMING_KEYS.iter().map(|key| item.str(key)).find(|name| !name.is_empty()) {
            Some(name) if seen.insert(name) => format!("{path}[{name}]"),
            Some(name) => format!("{path}[{name} {at}]"),
            None => format!("{path}[{at}]"),
        };
        flatten(item, &path, out);
    }
}
