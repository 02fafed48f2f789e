//! Detects a service that two includes bring in with the same values, which Compose only imports once (compose-go
//! `loader/include.go`, `importResource`).

use crate::compose::field::Field;
use crate::compose::merged_files::{FieldLayer, MergedFiles, RawService};
use crate::compose::project_loader::ProjectLoader;
use crate::compose::values::InterpolatedFile;
use crate::interpolate::VariableValue;
use crate::yaml::NodeId;

/// Removes the services of `included` that `earlier_includes` already has with the same values, except for those that the including
/// document overrides.
pub(super) fn remove_identical_services(
    loader: &mut ProjectLoader<'_, '_>,
    included: &mut MergedFiles,
    earlier_includes: &MergedFiles,
    including_document: &MergedFiles,
) {
    let mut identical_names = Vec::new();
    for (name, service) in included.services.iter() {
        if !including_document.services.contains(name)
            && let Some(earlier) = earlier_includes.services.get(name)
            && are_services_identical(loader, earlier, service)
        {
            identical_names.push(name.to_owned());
        }
    }

    for name in &identical_names {
        included.services.remove(name);
    }
}

/// Returns `true` if two services come from the same YAML nodes, and these have the same values in the scopes of both.
fn are_services_identical(loader: &mut ProjectLoader<'_, '_>, left: &RawService, right: &RawService) -> bool {
    left.layers.len() == right.layers.len()
        && left
            .layers
            .iter()
            .zip(&right.layers)
            .all(|(left, right)| are_layers_identical(loader, left, right))
}

fn are_layers_identical(loader: &mut ProjectLoader<'_, '_>, left: &FieldLayer, right: &FieldLayer) -> bool {
    let origin =
        |layer: &FieldLayer| (layer.field, layer.value.file, layer.value.node, layer.reset_layer_count);
    if origin(left) != origin(right) {
        return false;
    }
    if left.value.scope == right.value.scope {
        return true;
    }

    let left_values = loader.interpolated_file(left.value.file, left.value.scope);
    let right_values = loader.interpolated_file(right.value.file, right.value.scope);
    let node = left.value.node;
    if left_values.scope.folder != right_values.scope.folder
        && may_have_relative_paths(&left_values, left.field, node)
    {
        return false;
    }

    let bare_names =
        if left.field == Field::Environment { BareNames::InheritValues } else { BareNames::AreLiteral };
    has_same_value_in_both_scopes(&left_values, &right_values, node, bare_names)
}

/// Returns `true` if the value of a field may depend on the folder in which it is read.
fn may_have_relative_paths(values: &InterpolatedFile, field: Field, node: NodeId) -> bool {
    let tree = values.tree();
    match field {
        Field::Volumes => tree.items(node).iter().any(|mount| may_be_relative_bind_mount(values, *mount)),
        Field::EnvFile => !tree.is_sequence(node) || !tree.items(node).is_empty(),
        Field::Build => true,
        field => matches!(field.name(), "label_file" | "develop"),
    }
}

fn may_be_relative_bind_mount(values: &InterpolatedFile, mount: NodeId) -> bool {
    if let Some(short_form) = values.text(mount) {
        return short_form.as_str().starts_with(['.', '\\']);
    }

    let get = |key: &str| values.tree().get(mount, key).and_then(|entry| values.text(entry.value));
    let may_be_bind = get("type").is_none_or(|mount_type| mount_type.as_str() == "bind");
    may_be_bind && get("source").is_none_or(|source| !source.as_str().starts_with(['/', '~']))
}

/// The meaning of an entry without a value, such as `- NAME` or `NAME:`.
#[derive(Clone, Copy, PartialEq, Eq)]
enum BareNames {
    /// The entry takes the value of the project's variable with that name, as it does in `environment`.
    InheritValues,
    AreLiteral,
}

/// Returns `true` if `node` interpolates to the same value in `left` and `right`, which are the same file in two scopes.
fn has_same_value_in_both_scopes(
    left: &InterpolatedFile,
    right: &InterpolatedFile,
    node: NodeId,
    bare_names: BareNames,
) -> bool {
    let tree = left.tree();
    if tree.is_mapping(node) {
        return tree.entries(node).iter().all(|entry| {
            if bare_names == BareNames::InheritValues && left.is_null(entry.value) {
                has_same_value_in_both_scopes(left, right, entry.key, BareNames::InheritValues)
            } else {
                has_same_value_in_both_scopes(left, right, entry.value, BareNames::AreLiteral)
            }
        });
    }
    if tree.is_sequence(node) {
        return tree
            .items(node)
            .iter()
            .all(|item| has_same_value_in_both_scopes(left, right, *item, bare_names));
    }

    let Some(text) = left.text(node) else { return true };
    let text = text.as_str();
    if right.text(node).is_none_or(|right_text| right_text.as_str() != text) {
        return false;
    }

    let inherits_value = bare_names == BareNames::InheritValues && !text.contains('=');
    !inherits_value || variable_value(left, text) == variable_value(right, text)
}

fn variable_value<'v>(values: &'v InterpolatedFile, name: &str) -> Option<&'v str> {
    match values.scope.variables.lookup(name) {
        VariableValue::Set(value) => Some(value.as_str()),
        _ => None,
    }
}
