//! Parses the entries of a service's `env_file`, and merges those of all layers into one list.

use crate::compose::field::Field;
use crate::compose::merged_files::{FieldLayer, RawService};
use crate::compose::project_loader::{MAIN_SCOPE, ProjectLoader};
use crate::compose::values::InterpolatedFile;
use crate::compose::{canonical, layers, scalar};
use crate::container::{OtherOption, env_file_option};
use crate::hash::HashMap;
use crate::source::path;
use crate::text::Text;
use crate::yaml::{NodeId, ScalarType};

/// An entry of `env_file`.
pub(in crate::compose) struct ServiceEnvFile {
    pub(super) path: Text,
    /// The folder against which `path` is resolved.
    pub(super) folder: String,
    pub(super) is_required: bool,
    /// The value of `format`, unless it is missing or empty.
    pub(super) format: Option<Text>,
}

impl ServiceEnvFile {
    /// Parses `kafka.env` or `{path: kafka.env, required: false}`. Returns `None` if the entry has no path.
    pub(super) fn parse(values: &InterpolatedFile, item: NodeId) -> Option<ServiceEnvFile> {
        if !values.tree().is_mapping(item) {
            return Some(ServiceEnvFile::from_path(values, values.string(item)?));
        }
        let get = |key: &str| values.tree().get(item, key).map(|entry| entry.value);
        let text = |key: &str| get(key).and_then(|node| values.text(node));
        Some(ServiceEnvFile {
            path: values.string(get("path")?)?,
            folder: values.scope.folder.clone(),
            is_required: text("required").is_none_or(|text| scalar::parse_bool(text.as_str()) != Some(false)),
            format: text("format").filter(|format| !format.as_str().is_empty()),
        })
    }

    fn from_path(values: &InterpolatedFile, path: Text) -> ServiceEnvFile {
        ServiceEnvFile { path, folder: values.scope.folder.clone(), is_required: true, format: None }
    }

    pub(in crate::compose) fn as_option(&self) -> OtherOption {
        env_file_option(&self.path, &self.folder)
    }
}

/// Returns the `env_file` entries of a service from all layers, in the order in which Compose reads the files.
pub(in crate::compose) fn merged_env_files(
    loader: &mut ProjectLoader<'_, '_>,
    service_name: &str,
    service: &RawService,
) -> Vec<ServiceEnvFile> {
    let mut list = EnvFileList::default();
    let mut layers_read = 0;
    for layer in service.value_layers(Field::EnvFile) {
        let values = loader.interpolated_file(layer.value.file, layer.value.scope);
        let node = layer.value.node;
        if values.is_null(node) {
            if layers_read == 0 {
                layers::refuse_null(&values, service, layer, service_name, &mut loader.problems);
            }
            continue;
        }
        layers_read += 1;

        let is_merged = layers_read > 1 || layers::extending_service_has_value(service, layer);
        if is_merged && values.tree().is_mapping(node) {
            list.add_mapping(&values, node);
            continue;
        }
        // Merging drops any other value that is neither a list nor a string, such as `env_file: 1`.
        if is_merged && !values.tree().is_sequence(node) && values.string(node).is_none() {
            continue;
        }

        let has_resolved_paths = has_resolved_paths(service, layer);
        for item in values.tree().items_or_self(&node) {
            let Some(entry) = read_item(loader, &values, *item, service_name) else { continue };
            let key = if has_resolved_paths {
                path::join(&entry.folder, entry.path.as_str())
            } else {
                canonical::env_file_key(entry.path.as_str(), &entry.folder)
            };
            list.insert(key, entry);
        }
    }
    list.entries
}

/// Returns `true` if Compose joins the paths of a layer to their folder before merging it (`paths/resolve.go`).
fn has_resolved_paths(service: &RawService, layer: &FieldLayer) -> bool {
    let is_in_main_scope = layer.value.scope == MAIN_SCOPE;
    !is_in_main_scope || (layer.is_base && !layers::is_merged_in_short_form(service, layer))
}

/// Parses one item of `env_file`, and reports it if it has no path. A path below `$PWD` is resolved if that file exists.
fn read_item(
    loader: &mut ProjectLoader<'_, '_>,
    values: &InterpolatedFile,
    item: NodeId,
    service_name: &str,
) -> Option<ServiceEnvFile> {
    // Compose's decoder ignores an unquoted date.
    if values.scalar_type(item) == Some(ScalarType::Timestamp) {
        return None;
    }
    let Some(mut entry) = ServiceEnvFile::parse(values, item) else {
        loader.problems.refuse(values.span(item), Some(service_name), "an entry of `env_file` has no `path`");
        return None;
    };

    if let Some(path) = values.resolve_pwd_path(&entry.path)
        && loader.file_cache.exists(&path)
    {
        entry.path = Text::decoded(path, entry.path.span());
        entry.folder = String::new();
    }
    Some(entry)
}

#[derive(Default)]
struct EnvFileList {
    entries: Vec<ServiceEnvFile>,
    position_by_key: HashMap<String, usize>,
}

impl EnvFileList {
    /// Appends an entry, or replaces the earlier one with the same `key` in place.
    fn insert(&mut self, key: String, entry: ServiceEnvFile) {
        match self.position_by_key.get(&key).and_then(|i| self.entries.get_mut(*i)) {
            Some(earlier) => *earlier = entry,
            None => {
                self.position_by_key.insert(key, self.entries.len());
                self.entries.push(entry);
            }
        }
    }

    /// Appends the path `key=value` for each entry of a mapping, as merging does (`override/merge.go`, `convertIntoSequence`).
    fn add_mapping(&mut self, values: &InterpolatedFile, mapping: NodeId) {
        for entry in values.tree().entries(mapping) {
            let pair = format!(
                "{}={}",
                values.tree().str(entry.key).unwrap_or(""),
                values.comparison_key(entry.value)
            );
            let path = Text::decoded(pair, values.span(entry.value));
            self.entries.push(ServiceEnvFile::from_path(values, path));
        }
    }
}
