//! What a service refers to: other services, secrets and models.

use super::field::Field;
use super::layers::is_long;
use super::lists::{is_skipped, refuse_bad_names, refuse_non_string, refuse_repeated};
use super::merged_files::{FieldLayer, RawService};
use super::named::NamedItems;
use super::project::ServiceDependency;
use super::project_loader::ProjectLoader;
use super::scalar;
use crate::hash::{HashMap, HashSet};
use crate::text::Text;

/// The services whose images a build uses, from `additional_contexts`.
pub(super) fn contexts(state: &mut ProjectLoader<'_, '_>, raw: &RawService) -> Vec<Text> {
    let mut found: NamedItems<Text> = NamedItems::default();
    // If several have the same name, the last one counts.
    let mut set = |name: &str, text| {
        found.remove(name);
        found.entry(name, || text);
    };
    for layer in raw.of(Field::Build).filter(|l| l.drops.is_none()) {
        let values = state.values(layer.at.file, layer.at.scope);
        let Some(contexts) = values.tree().get(layer.at.node, "additional_contexts") else { continue };
        for entry in values.tree().entries(contexts.value) {
            if let (Some(key), Some(text)) = (values.tree().str(entry.key), values.string(entry.value)) {
                set(key, text);
            }
        }
        for text in values.tree().items(contexts.value).iter().filter_map(|n| values.string(*n)) {
            if let Some((key, value)) = text.slice().split_once(b'=') {
                set(key.as_str(), value.to_text());
            }
        }
    }
    const PREFIX: &str = "service:";
    let found = found.iter().filter(|(_, text)| text.as_str().starts_with(PREFIX));
    found.map(|(_, text)| text.slice().range(PREFIX.len()..text.as_str().len()).to_text()).collect()
}

/// Services whose volumes or namespaces it shares (`loader/normalize.go`).
pub(super) fn needs(state: &mut ProjectLoader<'_, '_>, raw: &RawService) -> Vec<Text> {
    let mut found = Vec::new();
    for layer in raw.layers.iter().filter(|l| l.drops.is_none()) {
        let Field::Other(_) = layer.field else { continue };
        let values = match layer.field.name() {
            "volumes_from" | "ipc" | "pid" | "uts" | "cgroup" => state.values(layer.at.file, layer.at.scope),
            _ => continue,
        };
        for item in values.tree().items(layer.at.node) {
            if let Some(text) = values.string(*item).filter(|t| !t.as_str().starts_with("container:")) {
                found.push(text.slice().split_once(b':').map_or_else(|| text.clone(), |p| p.0.to_text()));
            }
        }
        // If there are several layers, the last one counts.
        let last = raw
            .of(layer.field)
            .last()
            .is_some_and(|l| l.at.node == layer.at.node && l.at.file == layer.at.file);
        if let Some(text) =
            values.string(layer.at.node).filter(|t| last && t.as_str().starts_with("service:"))
        {
            found.push(text.slice().range("service:".len()..text.as_str().len()).to_text());
        }
    }
    found
}

/// The models that a service uses, by name.
pub(super) fn models(state: &mut ProjectLoader<'_, '_>, raw: &RawService) -> Vec<Text> {
    let mut found = Vec::new();
    for layer in raw.named("models") {
        let values = state.values(layer.at.file, layer.at.scope);
        let tree = values.tree();
        found.extend(tree.items(layer.at.node).iter().filter_map(|n| values.string(*n)));
        found.extend(tree.entries(layer.at.node).iter().filter_map(|e| tree.text(e.key)));
    }
    found
}

/// The secrets that a service uses, by name.
pub(super) fn secrets(state: &mut ProjectLoader<'_, '_>, raw: &RawService) -> Vec<Text> {
    let mut found = Vec::new();
    let wanted = |l: &&FieldLayer| l.drops.is_none() && matches!(l.field, Field::Secrets | Field::Build);
    for layer in raw.layers.iter().filter(wanted) {
        let values = state.values(layer.at.file, layer.at.scope);
        // The secrets of a build are inside `build`.
        let list = match layer.field {
            Field::Build => values.tree().get(layer.at.node, "secrets").map(|e| e.value),
            _ => Some(layer.at.node),
        };
        for item in list.map(|l| values.tree().items(l)).unwrap_or_default() {
            let source = values.tree().get(*item, "source").map(|e| e.value);
            match source {
                None if values.tree().is_mapping(*item) => found.push(Text::at(values.span(*item))),
                None => found.extend(values.string(*item)),
                Some(source) => found.extend(values.string(source)),
            }
        }
    }
    found
}

pub(super) fn depends_on(
    state: &mut ProjectLoader<'_, '_>,
    name: &str,
    raw: &RawService,
) -> Vec<ServiceDependency> {
    let mut all: Vec<ServiceDependency> = Vec::new();
    let mut index: HashMap<String, usize> = HashMap::default();
    let mut dropped: HashSet<String> = HashSet::default();
    let mut layers = 0;
    for layer in raw.of(Field::DependsOn) {
        let values = state.values(layer.at.file, layer.at.scope);
        let tree = values.tree();
        if layer.drops.is_some() {
            dropped.extend(tree.str(layer.key).map(str::to_owned));
            continue;
        }
        if !dropped.is_empty() {
            all.retain(|d| !dropped.contains(d.service.as_str()));
            index = all.iter().enumerate().map(|(i, d)| (d.service.as_str().to_owned(), i)).collect();
            dropped.clear();
        }
        if is_skipped(state, &values, raw, layer, name, layers) {
            continue;
        }
        layers += 1;
        let node = layer.at.node;
        let items: Vec<Text> = tree.items(node).iter().filter_map(|i| values.string(*i)).collect();
        if raw.of(Field::DependsOn).nth(1).is_none() && !is_long(raw, layer) {
            refuse_repeated(state, items.iter(), name, Field::DependsOn);
        }
        refuse_bad_names(state, raw, layer, items.iter(), name);
        // Keys that the mapping does not have keep their values.
        let mut add = |service: Text, condition: Option<Option<Text>>, required: Option<bool>| {
            let at = *index.entry(service.as_str().to_owned()).or_insert(all.len());
            let old = all.get(at);
            let condition = condition.unwrap_or_else(|| old.and_then(|o| o.condition.clone()));
            let required = required.unwrap_or_else(|| old.is_none_or(|o| o.required));
            let new = ServiceDependency { service, condition, required };
            match all.get_mut(at) {
                Some(old) => *old = new,
                None => all.push(new),
            }
        };
        for entry in tree.entries(node) {
            const CONDITIONS: [&str; 3] =
                ["service_started", "service_healthy", "service_completed_successfully"];
            let condition = tree.get(entry.value, "condition");
            let known = condition
                .and_then(|c| tree.str(c.value))
                .is_none_or(|c| c.contains('$') || CONDITIONS.contains(&c));
            if !known {
                let span = condition.map_or(values.span(entry.value), |c| values.span(c.value));
                state.problems.refuse(span, Some(name), "this is not a valid `condition` in `depends_on`");
            }
            let get = |key: &str| tree.get(entry.value, key).and_then(|e| values.text(e.value));
            let required = get("required").map(|r| scalar::boolean(r.as_str()) != Some(false));
            if let Some(service) = tree.text(entry.key) {
                add(service, get("condition").map(Some), required);
            }
        }
        for item in tree.items(node) {
            match values.string(*item) {
                Some(text) => add(text, Some(None), Some(true)),
                None => refuse_non_string(state, &values, *item, name, Field::DependsOn),
            }
        }
        if !tree.is_mapping(node) && !tree.is_sequence(node) {
            refuse_bad_names(state, raw, layer, values.string(node).iter(), name);
            values.string(node).into_iter().for_each(|text| add(text, Some(None), Some(true)));
        }
    }
    all.retain(|d| !dropped.contains(d.service.as_str()));
    all.shrink_to_fit();
    all
}
