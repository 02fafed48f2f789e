//! Merges the layers of a service's simple fields: strings, lists of strings, and scalars inside mappings.

use crate::compose::field::Field;
use crate::compose::merged_files::{FieldLayer, RawService};
use crate::compose::project_loader::ProjectLoader;
use crate::compose::{layers, lists};
use crate::hash::{HashMap, HashSet};
use crate::text::Text;
use crate::yaml::{NodeId, ScalarType};

/// Returns the last value of a string field such as `image`. Null keeps the earlier value.
///
/// A value of another type is reported, and becomes a hole.
pub(super) fn last_string(
    loader: &mut ProjectLoader<'_, '_>,
    service_name: &str,
    raw: &RawService,
    field: Field,
) -> Option<Text> {
    let mut result = None;
    for layer in raw.value_layers(field) {
        let values = loader.interpolated_file(layer.value.file, layer.value.scope);
        let node = layer.value.node;
        // The extending service overrides any scalar of its base, whatever its type.
        if layers::extending_service_has_value(raw, layer) && values.text(node).is_some() {
            continue;
        }
        if let Some(text) = values.string(node) {
            result = Some(text);
            continue;
        }
        if values.is_null(node) {
            if result.is_none() {
                layers::refuse_null(&values, raw, layer, service_name, &mut loader.problems);
            }
            continue;
        }
        // The schema accepts a date as a string. Only the decoder rejects it, and that only sees the final value.
        if values.scalar_type(node) == Some(ScalarType::Timestamp) && is_overridden_by_last_layer(raw, layer)
        {
            continue;
        }

        if !lists::is_unknown_value(&values, node) && !values.file.is_template {
            let message = format!("`{}` is not a string", field.name());
            loader.problems.refuse(values.span(node), Some(service_name), message);
        }
        result = Some(Text::hole(values.span(node)));
    }
    result
}

fn is_overridden_by_last_layer(raw: &RawService, layer: &FieldLayer) -> bool {
    raw.layers_of(layer.field).last().is_some_and(|last| !std::ptr::eq(last, layer) && !last.is_null)
}

/// Returns the items of a list of strings such as `profiles`, merged from all layers without duplicates.
pub(super) fn merged_strings(
    loader: &mut ProjectLoader<'_, '_>,
    service_name: &str,
    raw: &RawService,
    field: Field,
) -> Vec<Text> {
    let mut strings: Vec<Text> = Vec::new();
    let mut position_by_key: HashMap<String, usize> = HashMap::default();
    let mut layers_read = 0;
    for layer in raw.value_layers(field) {
        let values = loader.interpolated_file(layer.value.file, layer.value.scope);
        if lists::should_skip_list_layer(loader, &values, raw, layer, service_name, layers_read) {
            continue;
        }
        layers_read += 1;

        let earlier: HashSet<String> = strings.iter().map(|text| text.as_str().to_owned()).collect();
        for item in values.tree().items(layer.value.node) {
            let Some(text) = values.string(*item) else {
                lists::refuse_non_string(loader, &values, *item, service_name, field);
                continue;
            };
            // A string that an earlier layer already has is skipped (`override/merge.go`, `appendWithoutDuplicates`).
            if earlier.contains(text.as_str()) {
                continue;
            }
            // A string with the same key, such as `a=2` after `a=1`, replaces the earlier one in place.
            let key = lists::unique_key(text.as_str()).to_owned();
            let position = *position_by_key.entry(key).or_insert(strings.len());
            match strings.get_mut(position) {
                Some(replaced) => *replaced = text,
                None => strings.push(text),
            }
        }
    }
    strings
}

/// Returns the last value, other than null, of a [`Field::Other`] such as `user`. Returns `None` if that is not a scalar.
pub(super) fn last_scalar(
    loader: &mut ProjectLoader<'_, '_>,
    raw: &RawService,
    field_name: &str,
) -> Option<Text> {
    let layer = raw.value_layers_by_name(field_name).rfind(|layer| !layer.is_null)?;
    loader.interpolated_file(layer.value.file, layer.value.scope).text(layer.value.node)
}

/// Returns the last scalar that a layer of `field` has at the path `keys`.
pub(super) fn last_nested_scalar(
    loader: &mut ProjectLoader<'_, '_>,
    raw: &RawService,
    field: Field,
    keys: &[&str],
) -> Option<Text> {
    let mut result = None;
    for layer in raw.value_layers(field) {
        let values = loader.interpolated_file(layer.value.file, layer.value.scope);
        let child = |parent: NodeId, key: &&str| values.tree().get(parent, key).map(|entry| entry.value);
        let node = keys.iter().try_fold(layer.value.node, child);
        result = node.and_then(|node| values.text(node)).or(result);
    }
    result
}
