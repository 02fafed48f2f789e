//! Works out what merging does to a layer of a field before Compose validates the result (compose-go `override/merge.go`).

use super::layer::LoadedLayer;
use crate::compose::canonical::{self, MergeOperand};
use crate::compose::field::Field;
use crate::compose::layers;
use crate::compose::merged_files::RawService;
use crate::compose::variables::ComposeVariables;
use crate::yaml::NodeId;

/// The result of merging a layer with the other layers of its field.
pub(super) enum MergeOutcome {
    /// The layer is overridden, ignored or converted, so the schema never sees it as it is written.
    NotValidated,
    /// This part of the layer cannot be merged with an earlier layer.
    Conflict(NodeId),
    /// The layer must match the schema.
    Validated,
}

/// Returns what happens to the layer `current` when it is merged on top of the `earlier` layers of its field.
pub(super) fn merge_outcome(
    service: &RawService,
    current: &LoadedLayer<'_>,
    earlier: &[LoadedLayer<'_>],
) -> MergeOutcome {
    let field = current.layer.field;
    let has_earlier_value = earlier.iter().any(|layer| !layer.values.is_null(layer.node()));
    let is_merged = layers::extending_service_has_field(service, current.layer) || !earlier.is_empty();

    // Null keeps an earlier value, except in `logging`.
    let keeps_earlier_value = has_earlier_value && is_ignorable_null(current);
    if (is_merged && is_converted_by_merge(current))
        || keeps_earlier_value
        || is_replaced_by_extending_service(service, current)
    {
        return MergeOutcome::NotValidated;
    }

    if let Some(node) = find_conflict(service, current, earlier) {
        return MergeOutcome::Conflict(node);
    }

    if has_earlier_value && merges_lists_with_mappings(field) {
        // A string is converted to the type of the earlier value.
        let is_string = current.values.string(current.node()).is_some();
        // `mergeBuild` ignores anything other than a string or a mapping.
        let is_short_or_ignored_build =
            field == Field::Build && !current.values.tree().is_mapping(current.node());
        if is_string || is_short_or_ignored_build {
            return MergeOutcome::NotValidated;
        }
    }
    MergeOutcome::Validated
}

fn is_ignorable_null(current: &LoadedLayer<'_>) -> bool {
    current.values.is_null(current.node()) && current.layer.field.name() != "logging"
}

/// Returns `true` if merging changes the type of the layer's value.
fn is_converted_by_merge(current: &LoadedLayer<'_>) -> bool {
    let field = current.layer.field;
    if current.values.tree().is_sequence(current.node()) {
        // `depends_on: [kafka]` becomes a mapping with the key `kafka`.
        matches!(field, Field::DependsOn | Field::Networks) || field.name() == "models"
    } else {
        // `labels: {a: 1}` becomes `[a=1]`.
        merges_as_string_list(field)
    }
}

/// Returns `true` for a scalar in a base service that the value of the extending service replaces or absorbs.
fn is_replaced_by_extending_service(service: &RawService, current: &LoadedLayer<'_>) -> bool {
    if !layers::extending_service_has_value(service, current.layer) {
        return false;
    }
    if is_ignorable_null(current) {
        return true;
    }

    let (tree, node) = (current.values.tree(), current.node());
    if tree.is_sequence(node) || tree.is_mapping(node) {
        return false;
    }
    !merges_lists_with_mappings(current.layer.field) || current.values.string(node).is_some()
}

/// Returns the part of `current` that cannot be merged with one of the `earlier` layers.
fn find_conflict(
    service: &RawService,
    current: &LoadedLayer<'_>,
    earlier: &[LoadedLayer<'_>],
) -> Option<NodeId> {
    let field = current.layer.field;
    // The settings inside `build` can still conflict.
    if merges_lists_with_mappings(field) && field != Field::Build {
        return None;
    }

    earlier.iter().find_map(|previous| {
        let is_current_as_written = if current.layer.is_base {
            layers::is_merged_in_short_form(service, current.layer)
        } else {
            // An included file is expanded before it is merged with a layer from outside that include.
            ComposeVariables::is_inside(&previous.values.scope.variables, &current.values.scope.variables)
        };
        let is_previous_as_written = layers::is_merged_in_short_form(service, previous.layer);

        canonical::find_merge_conflict(
            MergeOperand {
                values: &previous.values,
                node: previous.node(),
                is_expanded: !is_previous_as_written,
            },
            MergeOperand {
                values: &current.values,
                node: current.node(),
                is_expanded: !is_current_as_written,
            },
            &mut vec![field.name().to_owned()],
        )
    })
}

/// Removes the `earlier` layers of `logging` that name another driver than `current`, since `mergeLogging` discards their options.
pub(super) fn without_other_logging_drivers<'s>(
    current: &LoadedLayer<'_>,
    mut earlier: Vec<LoadedLayer<'s>>,
) -> Vec<LoadedLayer<'s>> {
    if current.layer.field.name() == "logging"
        && let Some(current_driver) = logging_driver(current)
    {
        earlier.retain(|layer| logging_driver(layer).is_none_or(|driver| driver == current_driver));
    }
    earlier
}

fn logging_driver(logging: &LoadedLayer<'_>) -> Option<String> {
    let entry = logging.values.tree().get(logging.node(), "driver")?;
    Some(logging.values.comparison_key(entry.value))
}

/// Returns `true` for the fields whose layers are merged as lists of strings (`mergeToSequence` and `mergeKeyValueSequence`).
fn merges_as_string_list(field: Field) -> bool {
    match field {
        Field::EnvFile | Field::ExtraHosts | Field::Tmpfs => true,
        Field::Other(_) => matches!(
            field.name(),
            "annotations" | "dns" | "dns_opt" | "dns_search" | "label_file" | "labels" | "sysctls"
        ),
        _ => false,
    }
}

/// Returns `true` for the fields in which a list can be merged with a mapping (`mergeSpecials`).
fn merges_lists_with_mappings(field: Field) -> bool {
    match field {
        Field::DependsOn | Field::Networks | Field::Build => true,
        field => merges_as_string_list(field) || field.name() == "models",
    }
}
