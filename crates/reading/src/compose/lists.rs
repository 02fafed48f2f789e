//! The checks that Compose makes for any field of a service that is a list, such as `ports`, `networks` or `depends_on`.

use super::field::Field;
use super::layers::{extending_service_has_value, refuse_null};
use super::merged_files::{FieldLayer, RawService};
use super::project_loader::ProjectLoader;
use super::schema;
use super::values::InterpolatedFile;
use crate::hash::HashSet;
use crate::text::Text;
use crate::yaml::NodeId;

/// Returns `true` if a layer of a list field has nothing to read: it is null, merging ignores it, or the project is too large.
///
/// Also charges the layer's entries to the project's limit, and reports a value of the wrong type. `earlier_layers` is the number
/// of layers of this field that were not skipped.
pub(super) fn should_skip_list_layer(
    loader: &mut ProjectLoader<'_, '_>,
    values: &InterpolatedFile,
    service: &RawService,
    layer: &FieldLayer,
    service_name: &str,
    earlier_layers: usize,
) -> bool {
    let node = layer.value.node;
    if !loader.spend_entries(values, node) {
        return true;
    }
    if values.is_null(node) {
        if earlier_layers == 0 {
            refuse_null(values, service, layer, service_name, &mut loader.problems);
        }
        return true;
    }

    let is_mapping = values.tree().is_mapping(node);
    let accepts_mapping = matches!(layer.field, Field::Networks | Field::DependsOn | Field::ExtraHosts);
    if values.tree().is_sequence(node) || (accepts_mapping && is_mapping) {
        return false;
    }

    let is_ignored_if_scalar = if layer.field == Field::ExtraHosts {
        // `extra_hosts: 1` adds nothing when it is merged with another layer.
        let is_merged = earlier_layers > 0 || extending_service_has_value(service, layer);
        is_merged && values.string(node).is_none()
    } else {
        // `ports: 1` in a base is replaced by the `ports` of the extending service.
        !accepts_mapping && extending_service_has_value(service, layer)
    };
    if is_ignored_if_scalar && !is_mapping {
        return true;
    }

    // On top of an earlier layer, `networks: lan` means `networks: [lan]` (compose-go `override/merge.go`, `convertIntoSequence`).
    let is_single_entry = || accepts_mapping && earlier_layers > 0 && values.string(node).is_some();
    if !is_unknown_value(values, node) && !is_single_entry() {
        let message = format!("`{}` is not a list", layer.field.name());
        loader.problems.refuse(values.span(node), Some(service_name), message);
    }
    false
}

/// Returns `true` if the value at `node` is a template such as `{{ ports }}`, or a string with an unknown part.
pub(super) fn is_unknown_value(values: &InterpolatedFile, node: NodeId) -> bool {
    values.is_template(node) || values.string(node).is_some_and(|text| text.slice().has_hole())
}

/// Returns the part of a list entry before its first `=`. Of several entries with the same key, the last one wins
/// (`override/uncity.go`, `keyValueIndexer`).
pub(super) fn unique_key(entry: &str) -> &str {
    entry.split_once('=').map_or(entry, |(key, _)| key)
}

/// Reports that the list entry `item` is not a string, unless the file is a template.
pub(super) fn refuse_non_string(
    loader: &mut ProjectLoader<'_, '_>,
    values: &InterpolatedFile,
    item: NodeId,
    service_name: &str,
    field: Field,
) {
    if !values.file.is_template {
        let message = format!("an entry of `{}` is not a string", field.name());
        loader.problems.refuse(values.span(item), Some(service_name), message);
    }
}

/// Reports the `entries` that are not valid names, if their field has several layers.
///
/// Merging turns the list into a mapping, whose keys the schema restricts (`override/merge.go`, `convertIntoMapping`).
pub(super) fn refuse_bad_names<'t>(
    loader: &mut ProjectLoader<'_, '_>,
    service: &RawService,
    layer: &FieldLayer,
    entries: impl Iterator<Item = &'t Text>,
    service_name: &str,
) {
    if service.value_layers(layer.field).nth(1).is_none() {
        return;
    }
    for entry in entries {
        if entry.known_str().is_some_and(|name| !schema::is_valid_name(name)) {
            let message = format!("`{entry}` is not allowed in `{}`", layer.field.name());
            loader.problems.refuse(entry.span(), Some(service_name), message);
        }
    }
}

/// Reports duplicates among `entries`. Only call this for a list that is not merged with another, because merging removes duplicates.
pub(super) fn refuse_repeated<'t>(
    loader: &mut ProjectLoader<'_, '_>,
    entries: impl Iterator<Item = &'t Text>,
    service_name: &str,
    field: Field,
) {
    let mut earlier_entries = HashSet::default();
    for entry in entries {
        if !earlier_entries.insert(entry.as_str()) && entry.known_str().is_some() {
            let message = format!("`{entry}` is repeated in `{}`", field.name());
            loader.problems.refuse(entry.span(), Some(service_name), message);
        }
    }
}
