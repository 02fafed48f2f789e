//! Reads what a service refers to by name: other services, secrets and models.

use super::field::Field;
use super::layers::is_base_in_other_file;
use super::lists::{refuse_bad_names, refuse_non_string, refuse_repeated, should_skip_list_layer};
use super::merged_files::{FieldLayer, RawService};
use super::named::NamedItems;
use super::project::ServiceDependency;
use super::project_loader::ProjectLoader;
use super::scalar;
use super::values::InterpolatedFile;
use crate::hash::{HashMap, HashSet};
use crate::text::Text;
use crate::yaml::{MappingEntry, NodeId};

/// The fields with which a service shares the volumes or a namespace of another.
const SHARING_FIELDS: [&str; 5] = ["volumes_from", "ipc", "pid", "uts", "cgroup"];

/// The valid values of `condition` in `depends_on`.
const CONDITIONS: [&str; 3] = ["service_started", "service_healthy", "service_completed_successfully"];

/// Returns the services whose images the build of `service` uses, as in `additional_contexts: {base: "service:app"}`.
pub(super) fn read_build_context_services(
    loader: &mut ProjectLoader<'_, '_>,
    service: &RawService,
) -> Vec<Text> {
    let mut contexts: NamedItems<Text> = NamedItems::default();
    // A later context replaces an earlier one with the same name.
    let mut set_context = |name: &str, context| {
        contexts.remove(name);
        contexts.get_or_insert_with(name, || context);
    };

    for layer in service.value_layers(Field::Build) {
        let values = loader.interpolated_file(layer.value.file, layer.value.scope);
        let tree = values.tree();
        let Some(additional) = tree.get(layer.value.node, "additional_contexts") else { continue };

        // The value is a mapping, or a list of `name=context`.
        for entry in tree.entries(additional.value) {
            if let (Some(name), Some(context)) = (tree.str(entry.key), values.string(entry.value)) {
                set_context(name, context);
            }
        }
        for item in tree.items(additional.value).iter().filter_map(|item| values.string(*item)) {
            if let Some((name, context)) = item.slice().split_once(b'=') {
                set_context(name.as_str(), context.to_text());
            }
        }
    }
    contexts.iter().filter_map(|(_, context)| strip_service_prefix(context)).collect()
}

/// Returns the services whose volumes or namespaces `service` shares, as in `volumes_from: [db]` or `ipc: service:db`
/// (`loader/normalize.go`).
pub(super) fn read_shared_services(loader: &mut ProjectLoader<'_, '_>, service: &RawService) -> Vec<Text> {
    let mut names = Vec::new();
    for layer in &service.layers {
        let is_sharing_field =
            matches!(layer.field, Field::Other(_)) && SHARING_FIELDS.contains(&layer.field.name());
        if layer.is_reset() || !is_sharing_field {
            continue;
        }
        let values = loader.interpolated_file(layer.value.file, layer.value.scope);

        // An item of `volumes_from` is `db`, `db:ro`, or `container:db` for a container outside the project.
        for item in values.tree().items(layer.value.node).iter().filter_map(|item| values.string(*item)) {
            if !item.as_str().starts_with("container:") {
                names.push(
                    item.slice().split_once(b':').map_or_else(|| item.clone(), |(name, _)| name.to_text()),
                );
            }
        }

        // A string such as `ipc: service:db` replaces the earlier value, so only the last layer applies.
        let last_layer = service.layers_of(layer.field).last();
        let is_last = last_layer
            .is_some_and(|last| last.value.node == layer.value.node && last.value.file == layer.value.file);
        if is_last && let Some(value) = values.string(layer.value.node) {
            names.extend(strip_service_prefix(&value));
        }
    }
    names
}

/// Returns `db` for `service:db`, and `None` for a value without that prefix.
fn strip_service_prefix(value: &Text) -> Option<Text> {
    const PREFIX: &str = "service:";
    if !value.as_str().starts_with(PREFIX) {
        return None;
    }
    Some(value.slice().range(PREFIX.len()..value.as_str().len()).to_text())
}

/// Returns the names in the `models` of `service`, which is a list or a mapping.
pub(super) fn read_model_names(loader: &mut ProjectLoader<'_, '_>, service: &RawService) -> Vec<Text> {
    let mut names = Vec::new();
    for layer in service.value_layers_by_name("models") {
        let values = loader.interpolated_file(layer.value.file, layer.value.scope);
        let tree = values.tree();
        names.extend(tree.items(layer.value.node).iter().filter_map(|item| values.string(*item)));
        names.extend(tree.entries(layer.value.node).iter().filter_map(|entry| tree.text(entry.key)));
    }
    names
}

/// Returns the names in the `secrets` and `build.secrets` of `service`.
pub(super) fn read_secret_names(loader: &mut ProjectLoader<'_, '_>, service: &RawService) -> Vec<Text> {
    let mut names = Vec::new();
    for layer in &service.layers {
        if layer.is_reset() || !matches!(layer.field, Field::Secrets | Field::Build) {
            continue;
        }
        let values = loader.interpolated_file(layer.value.file, layer.value.scope);
        let list = match layer.field {
            Field::Build => values.tree().get(layer.value.node, "secrets").map(|entry| entry.value),
            _ => Some(layer.value.node),
        };
        if let Some(list) = list {
            names.extend(values.tree().items(list).iter().filter_map(|item| secret_name(&values, *item)));
        }
    }
    names
}

/// Returns the name in an item of `secrets`, which is a string or a mapping with `source`.
fn secret_name(values: &InterpolatedFile, item: NodeId) -> Option<Text> {
    match values.tree().get(item, "source") {
        Some(source) => values.string(source.value),
        // Without `source`, the name is empty, and is later reported as undeclared.
        None if values.tree().is_mapping(item) => Some(Text::empty_at(values.span(item))),
        None => values.string(item),
    }
}

/// Returns the `depends_on` of `service`, merged from all files that set it.
pub(super) fn read_depends_on(
    loader: &mut ProjectLoader<'_, '_>,
    service_name: &str,
    service: &RawService,
) -> Vec<ServiceDependency> {
    let mut merged = MergedDependencies::default();
    let mut layers_read = 0;
    for layer in service.layers_of(Field::DependsOn) {
        let values = loader.interpolated_file(layer.value.file, layer.value.scope);
        if layer.is_reset() {
            merged.pending_resets.extend(values.tree().str(layer.key).map(str::to_owned));
            continue;
        }
        if !merged.pending_resets.is_empty() {
            merged.apply_pending_resets();
            merged.rebuild_index();
        }
        if should_skip_list_layer(loader, &values, service, layer, service_name, layers_read) {
            continue;
        }
        layers_read += 1;

        if values.tree().is_mapping(layer.value.node) {
            for entry in values.tree().entries(layer.value.node) {
                check_condition(loader, &values, entry.value, service_name);
                merged.add_long_form(&values, &entry);
            }
        } else {
            for name in read_short_forms(loader, &values, service, layer, service_name) {
                merged.add_short_form(name);
            }
        }
    }

    merged.apply_pending_resets();
    merged.dependencies.shrink_to_fit();
    merged.dependencies
}

/// Returns the names in a layer of `depends_on` that is a list or a single string, and reports invalid ones.
fn read_short_forms(
    loader: &mut ProjectLoader<'_, '_>,
    values: &InterpolatedFile,
    service: &RawService,
    layer: &FieldLayer,
    service_name: &str,
) -> Vec<Text> {
    let items = values.tree().items_or_self(&layer.value.node);
    let names: Vec<Text> = items.iter().filter_map(|item| values.string(*item)).collect();

    let is_only_layer = service.layers_of(Field::DependsOn).nth(1).is_none();
    if is_only_layer && !is_base_in_other_file(service, layer) {
        refuse_repeated(loader, names.iter(), service_name, Field::DependsOn);
    }
    refuse_bad_names(loader, service, layer, names.iter(), service_name);
    for &item in values.tree().items(layer.value.node) {
        if values.string(item).is_none() {
            refuse_non_string(loader, values, item, service_name, Field::DependsOn);
        }
    }
    names
}

/// Reports an invalid `condition` in the `settings` of a dependency. A condition with a variable is not checked.
fn check_condition(
    loader: &mut ProjectLoader<'_, '_>,
    values: &InterpolatedFile,
    settings: NodeId,
    service_name: &str,
) {
    if let Some(condition) = values.tree().get(settings, "condition")
        && let Some(written) = values.tree().str(condition.value)
        && !written.contains('$')
        && !CONDITIONS.contains(&written)
    {
        let message = "this is not a valid `condition` in `depends_on`";
        loader.problems.refuse(values.span(condition.value), Some(service_name), message);
    }
}

/// The dependencies of the layers that have been read so far.
#[derive(Default)]
struct MergedDependencies {
    dependencies: Vec<ServiceDependency>,
    index_by_name: HashMap<String, usize>,
    /// The names of the dependencies that a `!reset` or `!override` removes. Consecutive resets are applied in one pass.
    pending_resets: HashSet<String>,
}

impl MergedDependencies {
    /// Adds an item of `depends_on: [db]`. It restores the default settings of an earlier dependency on that service.
    fn add_short_form(&mut self, name: Text) {
        if let Some(dependency) = self.insert(name) {
            dependency.condition = None;
            dependency.required = true;
        }
    }

    /// Adds an entry of `depends_on: {db: {condition: service_healthy}}`. Settings that it lacks keep their earlier values.
    fn add_long_form(&mut self, values: &InterpolatedFile, entry: &MappingEntry) {
        let tree = values.tree();
        let Some(dependency) = tree.text(entry.key).and_then(|name| self.insert(name)) else { return };

        let text_of = |key: &str| tree.get(entry.value, key).and_then(|setting| values.text(setting.value));
        if let Some(condition) = text_of("condition") {
            dependency.condition = Some(condition);
        }
        if let Some(required) = text_of("required") {
            dependency.required = scalar::parse_bool(required.as_str()) != Some(false);
        }
    }

    /// Returns the dependency on `service`, which is added if it is new. Its name gets the location of this mention.
    fn insert(&mut self, service: Text) -> Option<&mut ServiceDependency> {
        let index = *self.index_by_name.entry(service.as_str().to_owned()).or_insert(self.dependencies.len());
        match self.dependencies.get_mut(index) {
            Some(earlier) => earlier.service = service,
            None => self.dependencies.push(ServiceDependency { service, condition: None, required: true }),
        }
        self.dependencies.get_mut(index)
    }

    /// Removes the dependencies that were reset. Call [`MergedDependencies::rebuild_index`] before adding more.
    fn apply_pending_resets(&mut self) {
        self.dependencies.retain(|dependency| !self.pending_resets.contains(dependency.service.as_str()));
        self.pending_resets.clear();
    }

    fn rebuild_index(&mut self) {
        let names = self.dependencies.iter().map(|dependency| dependency.service.as_str().to_owned());
        self.index_by_name = names.zip(0..).collect();
    }
}
