//! Fields that are lists, mostly of names: what Compose rejects in any of them.

use super::field::Field;
use super::layers::{has_own, refuse_null};
use super::merged_files::{FieldLayer, RawService};
use super::project_loader::ProjectLoader;
use super::schema;
use super::values::InterpolatedFile;
use crate::hash::HashSet;
use crate::text::Text;
use crate::yaml::NodeId;

/// True for a value that a template may replace.
pub(super) fn is_unknown(values: &InterpolatedFile, node: NodeId) -> bool {
    values.is_template(node) || values.string(node).is_some_and(|t| t.slice().has_hole())
}

/// The key of a list entry; the last entry with the same key counts (`override/uncity.go`, `keyValueIndexer`).
pub(super) fn unique_key(entry: &str) -> &str {
    entry.split_once('=').map_or(entry, |(key, _)| key)
}

pub(super) fn refuse_non_string(
    state: &mut ProjectLoader<'_, '_>,
    values: &InterpolatedFile,
    item: NodeId,
    name: &str,
    field: Field,
) {
    if !values.file.has_template {
        let message = format!("an entry of `{}` is not a string", field.name());
        state.problems.refuse(values.span(item), Some(name), message);
    }
}

/// Rejects list entries that are not valid keys: when the list is merged with another layer, it becomes a
/// mapping (`override/merge.go`, `convertIntoMapping`).
pub(super) fn refuse_bad_names<'t>(
    state: &mut ProjectLoader<'_, '_>,
    raw: &RawService,
    layer: &FieldLayer,
    items: impl Iterator<Item = &'t Text>,
    name: &str,
) {
    if raw.of(layer.field).filter(|l| l.drops.is_none()).nth(1).is_none() {
        return;
    }
    for text in items.filter(|text| text.known().is_some_and(|t| !schema::is_name(t))) {
        let message = format!("`{text}` is not allowed in `{}`", layer.field.name());
        state.problems.refuse(text.span(), Some(name), message);
    }
}

/// Rejects duplicates in a list that is not merged with another one; merging removes them.
pub(super) fn refuse_repeated<'t>(
    state: &mut ProjectLoader<'_, '_>,
    items: impl Iterator<Item = &'t Text>,
    name: &str,
    field: Field,
) {
    let mut seen = HashSet::default();
    for text in items {
        if !seen.insert(text.as_str()) && text.known().is_some() {
            let message = format!("`{text}` is repeated in `{}`", field.name());
            state.problems.refuse(text.span(), Some(name), message);
        }
    }
}

/// Rejects anything except a list or, for fields that allow one, a mapping. Returns true if there is nothing to
/// read.
pub(super) fn is_skipped(
    state: &mut ProjectLoader<'_, '_>,
    values: &InterpolatedFile,
    raw: &RawService,
    layer: &FieldLayer,
    name: &str,
    earlier: usize,
) -> bool {
    let node = layer.at.node;
    if !state.spend(values, node) {
        return true;
    }
    let may_map = matches!(layer.field, Field::Networks | Field::DependsOn | Field::ExtraHosts);
    if values.is_null(node) {
        if earlier == 0 {
            refuse_null(values, raw, layer, name, &mut state.problems);
        }
        return true;
    }
    if values.tree().is_sequence(node) || may_map && values.tree().is_mapping(node) {
        return false;
    }
    // Any other value has no effect among hosts, and is overridden by the extending service.
    let is_joined = earlier > 0 || has_own(raw, layer);
    let gives_way = match layer.field {
        Field::ExtraHosts => is_joined && values.string(node).is_none(),
        _ => !may_map && has_own(raw, layer),
    };
    if gives_way && !values.tree().is_mapping(node) {
        return true;
    }
    // A plain string merged with an earlier value counts as an entry (compose-go `override/merge.go`,
    // `convertIntoSequence`).
    if !(is_unknown(values, node) || may_map && earlier > 0 && values.string(node).is_some()) {
        let message = format!("`{}` is not a list", layer.field.name());
        state.problems.refuse(values.span(node), Some(name), message);
    }
    false
}
