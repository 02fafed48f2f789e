//! Merges the layers of a service's `environment` field. Each file or extended service that sets the field contributes a layer.

use std::rc::Rc;

use super::entry::parse_entry;
use super::list::read_list;
use super::mapping::EnvironmentMapping;
use crate::compose::field::Field;
use crate::compose::layers::{extending_service_has_value, refuse_null};
use crate::compose::merged_files::{FieldLayer, RawService};
use crate::compose::project_loader::{MAIN_SCOPE, MergeStage, ProjectLoader, TOO_LARGE};
use crate::compose::values::InterpolatedFile;
use crate::compose::variable_table::VariableTable;
use crate::compose::variables::ComposeVariables;
use crate::gap::{GapCause, InputGap};
use crate::hash::HashSet;

/// Returns the variables that `environment` sets, and the reason why it may set further ones.
pub(super) fn read_inline_environment(
    loader: &mut ProjectLoader<'_, '_>,
    service_name: &str,
    service: &RawService,
) -> (VariableTable, Option<InputGap>) {
    let mut value_layers = service.value_layers(Field::Environment);
    let mut reader = InlineReader {
        service_name,
        service,
        is_merged: value_layers.nth(1).is_some(),
        has_earlier_value: false,
        is_last_value_mapping: false,
        table: VariableTable::default(),
        gap: None,
    };

    for (index, layer) in service.layers_of(Field::Environment).enumerate() {
        reader.read_layer(loader, index, layer);
    }
    (reader.table, reader.gap)
}

/// Collects the variables of one service, layer by layer.
struct InlineReader<'s> {
    service_name: &'s str,
    service: &'s RawService,
    /// Whether the field is set more than once, so that Compose converts its mappings to lists.
    is_merged: bool,
    /// Whether a layer that is not null has been read.
    has_earlier_value: bool,
    is_last_value_mapping: bool,
    table: VariableTable,
    gap: Option<InputGap>,
}

impl InlineReader<'_> {
    /// Reads the layer that has `index` among those of `environment`.
    fn read_layer(&mut self, loader: &mut ProjectLoader<'_, '_>, index: usize, layer: &FieldLayer) {
        let values = loader.interpolated_file(layer.value.file, layer.value.scope);
        self.table.current_layer += 1;
        if layer.is_reset() {
            self.remove_reset_variable(&values, layer);
            return;
        }

        let node = layer.value.node;
        if !loader.spend_entries(&values, node) {
            self.gap = Some(InputGap::new(values.span(node), GapCause::OverLimit, TOO_LARGE));
            return;
        }

        let is_mapping = values.tree().is_mapping(node);
        self.is_last_value_mapping = is_mapping;
        if is_mapping && values.is_template(node) {
            self.gap = Some(InputGap::new(
                values.span(node),
                GapCause::Placeholder,
                "the environment is a template",
            ));
            return;
        }

        if is_mapping {
            self.read_mapping(loader, &values, index, layer);
        } else if values.tree().is_sequence(node) {
            read_list(loader, &values, node, self.service_name, &mut self.table, &mut self.gap);
        } else if values.is_null(node) {
            if !self.has_earlier_value {
                refuse_null(&values, self.service, layer, self.service_name, &mut loader.problems);
            }
            return;
        } else {
            self.read_scalar(loader, &values, layer);
        }
        self.has_earlier_value = true;
    }

    /// Applies a layer such as `NAME: !reset null` to an unmerged mapping. In a list, Compose does not find the name.
    fn remove_reset_variable(&mut self, values: &InterpolatedFile, layer: &FieldLayer) {
        if resets_single_layer(layer)
            && self.is_last_value_mapping
            && !self.is_merged
            && let Some(name) = values.tree().str(layer.key)
        {
            self.table.remove(name);
        }
    }

    fn read_mapping(
        &mut self,
        loader: &mut ProjectLoader<'_, '_>,
        values: &InterpolatedFile,
        index: usize,
        layer: &FieldLayer,
    ) {
        let mapping = EnvironmentMapping { values, node: layer.value.node, service_name: self.service_name };
        let project_scope = loader.scope(MAIN_SCOPE);
        if !self.is_merged {
            mapping.read_unmerged(&project_scope.variables, &mut loader.problems, &mut self.table);
            return;
        }

        let merge = MergePoint::new(loader, self.service, index);
        if merge.is_first_in_scope && !layer.is_base && loader.stage != MergeStage::Included {
            // Compose validates this mapping before it merges another one with it, so only the problems are kept.
            mapping.read_unmerged(
                &project_scope.variables,
                &mut loader.problems,
                &mut VariableTable::default(),
            );
        }

        let removed_keys = keys_reset_before_merge(loader, self.service, index);
        mapping.read_merged(loader, &removed_keys, &merge.variables, &mut self.table);
    }

    /// Reads `environment: A=1`, which Compose only accepts if merging turns it into a list.
    fn read_scalar(
        &mut self,
        loader: &mut ProjectLoader<'_, '_>,
        values: &InterpolatedFile,
        layer: &FieldLayer,
    ) {
        let text = values.string(layer.value.node);
        let becomes_list = self.has_earlier_value || extending_service_has_value(self.service, layer);

        if becomes_list {
            if let Some(text) = text
                && let Some(variable) = parse_entry(values, text.slice(), &mut self.gap)
            {
                self.table.set(variable);
            }
        } else if text.is_none_or(|text| !text.slice().has_hole()) {
            let message = "`environment` is neither a mapping nor a list";
            loader.problems.refuse(values.span(layer.value.node), Some(self.service_name), message);
        }
    }
}

/// Returns `true` if `layer` removes an entry while only one earlier layer has a value, so that nothing has been merged yet.
fn resets_single_layer(layer: &FieldLayer) -> bool {
    layer.reset_layer_count == Some(1)
}

/// Returns the keys that tags remove from the layer at `index` while it is still a mapping.
fn keys_reset_before_merge(
    loader: &mut ProjectLoader<'_, '_>,
    service: &RawService,
    index: usize,
) -> HashSet<String> {
    let following_resets =
        service.layers_of(Field::Environment).skip(index + 1).take_while(|layer| layer.is_reset());

    let mut keys = HashSet::default();
    for reset in following_resets.filter(|layer| resets_single_layer(layer)) {
        let values = loader.interpolated_file(reset.value.file, reset.value.scope);
        keys.extend(values.tree().str(reset.key).map(str::to_owned));
    }
    keys
}

/// The point, within nested includes, at which a layer is first merged with another one.
struct MergePoint {
    /// The variables of the innermost scope that contains both layers. They supply the names without a value, because Compose
    /// resolves such names in a list at the end of each include (`loader/environment.go`).
    variables: Rc<ComposeVariables>,
    /// Whether no earlier layer is in the scope of this layer, or in a scope inside it.
    is_first_in_scope: bool,
}

impl MergePoint {
    /// Finds the merge point of the layer that has `index` among those of `environment`.
    fn new(loader: &ProjectLoader<'_, '_>, service: &RawService, index: usize) -> MergePoint {
        let variables_of = |layer: &FieldLayer| Rc::clone(&loader.scope(layer.value.scope).variables);
        let layer_variables =
            service.layers_of(Field::Environment).nth(index).map_or_else(Rc::default, variables_of);

        let mut is_first_in_scope = true;
        let mut innermost: Option<Rc<ComposeVariables>> = None;
        for (other_index, other) in service.layers_of(Field::Environment).enumerate() {
            if other_index == index || other.is_reset() {
                continue;
            }

            let other_variables = variables_of(other);
            if other_index < index && ComposeVariables::is_inside(&other_variables, &layer_variables) {
                is_first_in_scope = false;
            }
            let shared = ComposeVariables::common_scope(&layer_variables, &other_variables);
            if innermost.as_ref().is_none_or(|innermost| !ComposeVariables::is_inside(innermost, &shared)) {
                innermost = Some(shared);
            }
        }
        MergePoint { variables: innermost.unwrap_or(layer_variables), is_first_in_scope }
    }
}
