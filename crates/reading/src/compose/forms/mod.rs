//! Validates the form of a service's fields, leaving their meaning to `service`.
//!
//! Each layer of a field is checked against the schema and against the field's other layers, because a mapping cannot be merged with
//! a list (compose-go `override/merge.go`).

mod layer;
mod merging;
mod validation;

use layer::LoadedLayer;
use merging::MergeOutcome;
use validation::LayerValidator;

use super::canonical::{self, MergeOperand};
use super::field::Field;
use super::merged_files::{FieldLayer, RawService};
use super::project_loader::ProjectLoader;
use crate::hash::HashMap;
use crate::source::Span;
use crate::yaml::ScalarType;

/// Reports the fields of `service` that have the wrong form. A layer that contains one of the `reported` spans is skipped.
pub(super) fn check(loader: &mut ProjectLoader<'_, '_>, name: &str, service: &RawService, reported: &[Span]) {
    check_extensions(loader, name, service);

    for (index, layer) in service.layers.iter().enumerate() {
        if is_validated_by_reader(layer.field) || layer.field == Field::Extension || layer.is_reset() {
            continue;
        }

        let current = LoadedLayer::new(loader, layer);
        let is_only_layer = service.layers_of(layer.field).nth(1).is_none();
        if current.values.file.is_template || (is_only_layer && is_short_form_list(&current)) {
            continue;
        }

        let value_span = current.values.span(current.node());
        let key_span = current.values.tree().span(layer.key);
        if !reported.iter().any(|span| value_span.contains(*span) || key_span.contains(*span)) {
            check_layer(loader, name, service, index, &current);
        }
    }
}

/// Checks `current`, which is the layer at `index` among all layers of `service`.
fn check_layer(
    loader: &mut ProjectLoader<'_, '_>,
    name: &str,
    service: &RawService,
    index: usize,
    current: &LoadedLayer<'_>,
) {
    let LoadedLayer { layer, values } = current;
    let earlier =
        LoadedLayer::all_of_field(loader, service.layers.get(..index).unwrap_or_default(), layer.field);

    match merging::merge_outcome(service, current, &earlier) {
        MergeOutcome::NotValidated => return,
        MergeOutcome::Conflict(node) => {
            let field = layer.field.name();
            let message = format!(
                "this `{field}` cannot be merged with the earlier one: one is a list or a mapping, the other is not"
            );
            loader.problems.refuse(values.span(node), Some(name), message);
            return;
        }
        MergeOutcome::Validated => {}
    }

    let later =
        LoadedLayer::all_of_field(loader, service.layers.get(index + 1..).unwrap_or_default(), layer.field);
    let earlier = merging::without_other_logging_drivers(current, earlier);
    let validator =
        LayerValidator { service, current, earlier, later, may_get_more_layers: loader.is_partly_merged() };

    if let Some(node) = validator.find_invalid_storage_option() {
        loader.problems.refuse(values.span(node), Some(name), "an option is not a string");
    }
    let violation = canonical::check_unless_overridden(loader, service, layer, |overridden| {
        validator.find_violation(overridden)
    });
    if let Some((node, message)) = violation {
        loader.problems.refuse(values.span(node), Some(name), message);
    }
}

/// Returns `true` for the fields whose form is already checked by the code that reads their value.
fn is_validated_by_reader(field: Field) -> bool {
    matches!(
        field,
        Field::Image
            | Field::Hostname
            | Field::ContainerName
            | Field::Environment
            | Field::Command
            | Field::Entrypoint
            | Field::Profiles
            | Field::NetworkMode
    )
}

/// Returns `true` for `ports` or `volumes` that are a list of strings. Parsing those strings already finds their errors.
fn is_short_form_list(current: &LoadedLayer<'_>) -> bool {
    let tree = current.values.tree();
    matches!(current.layer.field, Field::Ports | Field::Volumes)
        && tree.is_sequence(current.node())
        && tree.items(current.node()).iter().all(|item| tree.scalar_type(*item) == Some(ScalarType::String))
}

/// Reports values that cannot be merged with the previous value of the same `x-` key.
fn check_extensions(loader: &mut ProjectLoader<'_, '_>, name: &str, service: &RawService) {
    let mut previous_by_key: HashMap<String, &FieldLayer> = HashMap::default();
    for layer in service.layers_of(Field::Extension) {
        let values = loader.interpolated_file(layer.value.file, layer.value.scope);
        if layer.is_null {
            continue;
        }
        let Some(key) = values.tree().str(layer.key) else { continue };
        let Some(previous) = previous_by_key.insert(key.to_owned(), layer) else { continue };

        let previous_values = loader.interpolated_file(previous.value.file, previous.value.scope);
        let earlier = MergeOperand::unexpanded(&previous_values, previous.value.node);
        let later = MergeOperand::unexpanded(&values, layer.value.node);
        if !values.file.is_template
            && let Some((node, message)) = canonical::find_extension_conflict(key, earlier, later)
        {
            loader.problems.refuse(values.span(node), Some(name), message);
        }
    }
}
