//! Turns one entry of `services` into a [`RawService`], which has a layer for each of its fields.

use super::document::{ComposeDocument, DocumentRole};
use crate::compose::field::Field;
use crate::compose::merged_files::{FieldLayer, RawService, TagReset};
use crate::compose::problem::ComposeProblems;
use crate::compose::tags::{collect_entry_tags, collect_merged_tags};
use crate::compose::{extends, schema};
use crate::yaml::{MappingEntry, NodeId, YamlKind, YamlTree};

/// Reads the service `name` from its `entry`, and appends what its tags remove to `resets`.
pub(super) fn read_service(
    document: ComposeDocument<'_>,
    name: &str,
    entry: MappingEntry,
    resets: &mut Vec<TagReset>,
    problems: &mut ComposeProblems,
) -> RawService {
    let values = document.values;
    let mut service = RawService::new(document.scoped(entry.key));
    let mut reject = |message: String| problems.refuse(values.span(entry.key), Some(name), message);

    if document.is_validated() && !schema::is_valid_name(name) {
        reject(format!("`{name}` is not a valid service name"));
    }
    if document.is_validated() && is_outdented_field(values.tree(), name, entry.value) {
        reject(format!("`{name}` is read as a service: indent it under the service it belongs to"));
        // This prevents a second finding about the missing image.
        service.may_lack_fields = true;
        return service;
    }

    if values.tree().is_mapping(entry.value) && !values.is_template(entry.value) {
        service.layers = read_fields(document, name, entry.value, resets, problems);
    } else if values.is_null(entry.value) {
        service.is_null = document.role == DocumentRole::Project;
    } else if document.is_validated() {
        reject(format!("the service `{name}` is not a mapping"));
    }
    service
}

/// Returns a layer for each field in the `mapping` of a service, and reports the keys that are not fields.
fn read_fields(
    document: ComposeDocument<'_>,
    service_name: &str,
    mapping: NodeId,
    resets: &mut Vec<TagReset>,
    problems: &mut ComposeProblems,
) -> Vec<FieldLayer> {
    let values = document.values;
    let tree = values.tree();
    collect_removed_fields(document, service_name, mapping, resets);

    let entries = tree.entries(mapping);
    let mut layers = Vec::with_capacity(entries.len());
    for entry in entries {
        let Some(key) = tree.str(entry.key) else { continue };
        let Some(field) = Field::named(key) else {
            if document.role == DocumentRole::Project
                && !tree.is_merge_key(entry.key)
                && !belongs_to_extends(tree, mapping, key, entry.key)
            {
                problems.refuse(values.span(entry.key), Some(service_name), Field::unknown_key_message(key));
            }
            continue;
        };

        if values.file.has_merge_tags {
            if values.is_override(entry.value) {
                resets.push(TagReset::Field(service_name.into(), field));
            }
            collect_entry_tags(values, service_name, field, entry.value, document.scope, resets);
        }

        // An empty `develop:` does not override its old name `x-develop`.
        if key == "develop" && values.is_null(entry.value) && tree.get(mapping, "x-develop").is_some() {
            continue;
        }
        layers.push(new_layer(document, field, entry));
    }

    move_old_develop_key_first(tree, &mut layers);
    layers
}

/// Appends the resets for fields with `!reset`, and for the tags that the service inherits through a merge key (`<<`).
fn collect_removed_fields(
    document: ComposeDocument<'_>,
    service_name: &str,
    mapping: NodeId,
    resets: &mut Vec<TagReset>,
) {
    let values = document.values;
    if values.file.has_merge_tags {
        collect_merged_tags(values, service_name, mapping, document.scope, resets);
    }
    for (key, _) in values.file.reset_entries_of(mapping) {
        if let Some(field) = values.tree().str(key).and_then(Field::named) {
            resets.push(TagReset::Field(service_name.into(), field));
        }
    }
}

/// Creates the layer for one field. Its document numbers are assigned when the document is merged.
fn new_layer(document: ComposeDocument<'_>, field: Field, entry: MappingEntry) -> FieldLayer {
    FieldLayer {
        field,
        key: entry.key,
        value: document.scoped(entry.value),
        is_null: document.values.is_null(entry.value),
        reset_layer_count: None,
        is_base: false,
        document: 0,
        main_document: 0,
    }
}

/// Moves the layer of `x-develop` to the front, so that `develop` overrides it.
fn move_old_develop_key_first(tree: &YamlTree, layers: &mut Vec<FieldLayer>) {
    if let Some(position) = layers.iter().position(|layer| tree.str(layer.key) == Some("x-develop")) {
        let layer = layers.remove(position);
        layers.insert(0, layer);
    }
}

/// Returns `true` for a key of `service` that was meant to be inside its `extends`, where the mistake is already reported.
///
/// An example is `service: kafka` next to `extends: other.yml`.
fn belongs_to_extends(tree: &YamlTree, service: NodeId, key: &str, key_node: NodeId) -> bool {
    let is_next_to_file_path = matches!(key, "service" | "file")
        && tree.get(service, "extends").is_some_and(|entry| extends::looks_like_file_path(tree, entry.value));
    is_next_to_file_path || extends::outdented_service_key(tree, service) == Some(key_node)
}

/// Returns `true` if an entry of `services` looks like a field that is indented too little, such as `ports: ["9092:9092"]`.
fn is_outdented_field(tree: &YamlTree, name: &str, value: NodeId) -> bool {
    if !is_standard_field(name) {
        return false;
    }

    // A real service may have the name of a field, such as `dns`. It is then empty, or has fields of its own.
    let is_empty_scalar = matches!(tree.kind(value), YamlKind::Scalar(text) if text.is_empty());
    let entries = tree.entries(value);
    let is_empty_mapping = tree.is_mapping(value) && entries.is_empty();
    let has_fields = entries.iter().any(|entry| tree.str(entry.key).is_some_and(is_standard_field));
    !is_empty_scalar && !is_empty_mapping && !has_fields
}

fn is_standard_field(name: &str) -> bool {
    Field::named(name).is_some_and(|field| field != Field::Extension)
}
