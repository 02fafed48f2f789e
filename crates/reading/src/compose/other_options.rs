//! Flattens the settings of a service that [`ComposeService`] has no field for into [`OtherOption`]s, such as
//! `logging.driver`. This includes the top-level networks, secrets, configs and volumes that the service uses.

use std::collections::BTreeMap;

use super::field::Field;
use super::merged_files::{FieldLayer, MergedFiles, RawResource, RawService, TopLevelSection};
use super::project::ComposeService;
use super::project_loader::ProjectLoader;
use super::service::ServiceWithReferences;
use super::values::InterpolatedFile;
use crate::container::{FORM_OPTION_PREFIX, OtherOption};
use crate::interpolate::VariableValue;
use crate::source::path;
use crate::text::Text;
use crate::yaml::NodeId;

/// The deepest nesting that is flattened. The schema of Compose has nothing deeper.
const MAX_DEPTH: usize = 8;

/// The mappings that may also be written as a list of `name=value`.
const KEY_VALUE_LISTS: [&str; 5] = ["annotations", "args", "extra_hosts", "labels", "sysctls"];

/// The keys of a mount or port in the long form that `Mount` and `PortMapping` already represent.
const MODELLED_KEYS: [&str; 7] =
    ["host_ip", "protocol", "published", "read_only", "source", "target", "type"];

/// Returns all other options of a service, sorted by name. `raw` and `resolved` are the service before and after it was read.
pub(super) fn read_all(
    loader: &mut ProjectLoader<'_, '_>,
    merged: &MergedFiles,
    raw: &RawService,
    resolved: &ServiceWithReferences,
) -> Vec<OtherOption> {
    let mut collector = OptionCollector::new(loader);
    for layer in &raw.layers {
        collector.add_layer(layer);
    }

    for network in &resolved.service.networks {
        let name = &network.name;
        collector.add_resource(
            TopLevelSection::Networks,
            &format!("network {name}"),
            merged.networks.get(name),
        );
    }
    for (section, noun, used_names, declared) in [
        (TopLevelSection::Secrets, "secret", &resolved.secrets, &merged.secrets),
        (TopLevelSection::Configs, "config", &resolved.configs, &merged.configs),
        (TopLevelSection::Volumes, "volume", &resolved.volumes, &merged.volumes),
    ] {
        for name in used_names {
            collector.add_resource(section, &format!("{noun} {name}"), declared.get(name.as_str()));
        }
    }
    collector.into_options()
}

/// Like [`read_all`], but only for what the rules use: `expose` (which people mistake for `ports`), `working_dir`, `ports` if
/// one could not be parsed, and `deploy` if it is for Swarm.
pub(super) fn read_for_rules(
    loader: &mut ProjectLoader<'_, '_>,
    raw: &RawService,
    service: &ComposeService,
) -> Vec<OtherOption> {
    let mut collector = OptionCollector::new(loader);
    collector.add_layers(raw.value_layers_by_name("expose"));
    collector.add_layers(raw.value_layers_by_name("working_dir"));
    if service.ports_incomplete {
        collector.add_layers(raw.layers_of(Field::Ports));
    }
    if service.swarm_only_setting.is_some() {
        collector.add_layers(raw.layers_of(Field::Deploy));
    }
    collector.into_options()
}

struct OptionCollector<'s, 'r, 'a> {
    loader: &'s mut ProjectLoader<'r, 'a>,
    /// The options by name. A later scalar replaces the earlier value, and a later list item is added to it.
    options: BTreeMap<String, Vec<OtherOption>>,
}

impl<'s, 'r, 'a> OptionCollector<'s, 'r, 'a> {
    fn new(loader: &'s mut ProjectLoader<'r, 'a>) -> Self {
        OptionCollector { loader, options: BTreeMap::new() }
    }

    fn into_options(self) -> Vec<OtherOption> {
        self.options.into_values().flatten().collect()
    }

    fn add_layers<'l>(&mut self, layers: impl Iterator<Item = &'l FieldLayer>) {
        for layer in layers {
            self.add_layer(layer);
        }
    }

    fn add_layer(&mut self, layer: &FieldLayer) {
        let values = self.loader.interpolated_file(layer.value.file, layer.value.scope);
        let (field_name, node) = (layer.field.name(), layer.value.node);
        if layer.is_reset() {
            self.remove_with_children(&format!(
                "{field_name}.{}",
                values.tree().str(layer.key).unwrap_or_default()
            ));
            return;
        }

        self.add_written_forms(&values, layer);
        match layer.field {
            // These do not reach the container themselves.
            Field::EnvFile | Field::Extends | Field::Extension => {}
            // `ComposeService` describes these in full.
            Field::Command
            | Field::Entrypoint
            | Field::Environment
            | Field::Hostname
            | Field::Image
            | Field::Scale => {}
            // A list only has the names of the networks, which `ComposeService` has too.
            Field::Networks if values.tree().is_sequence(node) => {}
            Field::Configs | Field::Ports | Field::Volumes => {
                for item in values.tree().items(node) {
                    self.add_mount_or_port(&values, layer.field, *item);
                }
            }
            _ => self.add_value(&values, field_name, node, MAX_DEPTH),
        }
    }

    /// Records how `deploy`, a network or a volume is written, for example in the short or the long form.
    ///
    /// That makes no difference to the container, but it changes the hash that Compose computes for the service.
    fn add_written_forms(&mut self, values: &InterpolatedFile, layer: &FieldLayer) {
        let (tree, node) = (values.tree(), layer.value.node);
        let mut set_form = |entry_name: &str, form: &str| {
            let name =
                format!("{FORM_OPTION_PREFIX}{} {}", layer.field.name(), entry_name.trim_end_matches('/'));
            self.set(OtherOption::new(name, Text::decoded(form, values.span(node))));
        };

        match layer.field {
            Field::Deploy if !values.is_null(node) => set_form("", "mapping"),
            Field::Networks => {
                for entry in tree.entries(node) {
                    if !values.is_null(entry.value) {
                        set_form(tree.str(entry.key).unwrap_or_default(), "mapping");
                    }
                }
            }
            Field::Volumes => {
                for (target, form) in
                    tree.items(node).iter().filter_map(|item| mount_target_and_form(values, *item))
                {
                    set_form(&target, form);
                }
            }
            _ => {}
        }
    }

    /// Adds the parts of an entry of `configs`, `ports` or `volumes` that are unknown, or that `Mount` and `PortMapping` lack.
    fn add_mount_or_port(&mut self, values: &InterpolatedFile, field: Field, item: NodeId) {
        if let Some(short_form) = values.text(item) {
            // A `Mount` has `ro` and `rw`, but not the `z` of `./data:/data:z`.
            let mode = short_form.as_str().split(':').nth(2).unwrap_or("rw");
            let has_other_mode = field == Field::Volumes && !matches!(mode, "ro" | "rw");
            if short_form.known_str().is_none() || has_other_mode {
                self.append(OtherOption::new(field.name(), short_form));
            }
            return;
        }

        let tree = values.tree();
        let target = tree.get(item, "target").and_then(|entry| tree.str(entry.value)).unwrap_or_default();
        for entry in tree.entries(item) {
            let key = tree.str(entry.key).unwrap_or_default();
            let is_known = values.text(entry.value).is_some_and(|text| text.known_str().is_some());
            if !is_known || !MODELLED_KEYS.contains(&key) {
                self.add_value(values, &format!("{}[{target}].{key}", field.name()), entry.value, MAX_DEPTH);
            }
        }
    }

    /// Adds the settings of a top-level `resource`, if it is declared. Their names start with `title`, such as `network lan`.
    fn add_resource(&mut self, section: TopLevelSection, title: &str, resource: Option<&RawResource>) {
        let Some(resource) = resource else { return };
        for layer in &resource.layers {
            let values = self.loader.interpolated_file(layer.file, layer.scope);
            for entry in values.tree().entries(layer.node) {
                let key = values.tree().str(entry.key).unwrap_or_default();
                match (key, values.text(entry.value)) {
                    // The content of a config and the name of a volume are compared as part of the mount.
                    ("file" | "content", _) if section == TopLevelSection::Configs => {}
                    ("name", _) if section == TopLevelSection::Volumes => {}
                    ("file", Some(path)) => self.set(option_for_file(&values, title, path)),
                    ("environment", Some(variable)) => {
                        self.set(option_for_variable(&values, title, variable))
                    }
                    _ if key.starts_with("x-") => {}
                    _ => self.add_value(&values, &format!("{title} {key}"), entry.value, MAX_DEPTH),
                }
            }
        }
    }

    /// Adds an option for each scalar in `node`, with names such as `name`, `name.key` and `name[0].key`.
    fn add_value(&mut self, values: &InterpolatedFile, name: &str, node: NodeId, depth_left: usize) {
        if depth_left == 0 || values.is_null(node) || !self.loader.spend_entries(values, node) {
            return;
        }
        if let Some(text) = values.text(node) {
            self.set(OtherOption::new(name, text));
            return;
        }

        let tree = values.tree();
        for entry in tree.entries(node) {
            let key = tree.str(entry.key).unwrap_or_default();
            if !key.starts_with("x-") {
                self.add_value(values, &format!("{name}.{key}"), entry.value, depth_left - 1);
            }
        }
        for (index, item) in tree.items(node).iter().enumerate() {
            if let Some(text) = values.text(*item) {
                self.add_list_item(name, text);
                continue;
            }
            // An item with a `source`, as in `secrets`, keeps its name when the list is reordered.
            let source = tree.get(*item, "source").and_then(|entry| tree.str(entry.value));
            let key = source.map_or_else(|| index.to_string(), str::to_owned);
            self.add_value(values, &format!("{name}[{key}]"), *item, depth_left - 1);
        }
    }

    /// Adds a scalar item of a list. `labels: [a=b]` gives the same option as `labels: {a: b}`.
    fn add_list_item(&mut self, list_name: &str, item: Text) {
        match item.slice().split_once(b'=') {
            Some((key, value)) if KEY_VALUE_LISTS.iter().any(|name| list_name.ends_with(name)) => {
                self.set(OtherOption::new(format!("{list_name}.{}", key.as_str()), value.to_text()));
            }
            _ => self.append(OtherOption::new(list_name, item)),
        }
    }

    fn set(&mut self, option: OtherOption) {
        self.options.insert(option.name.clone(), vec![option]);
    }

    fn append(&mut self, option: OtherOption) {
        self.options.entry(option.name.clone()).or_default().push(option);
    }

    /// Removes the option `removed_name`, and all options that are nested in it.
    fn remove_with_children(&mut self, removed_name: &str) {
        let child_prefix = format!("{removed_name}.");
        self.options.retain(|name, _| name != removed_name && !name.starts_with(&child_prefix));
    }
}

/// Returns the target of an entry of `volumes`, and its form: `short` or `long`.
fn mount_target_and_form(values: &InterpolatedFile, item: NodeId) -> Option<(String, &'static str)> {
    if let Some(text) = values.text(item) {
        let target = text.as_str().split(':').nth(1).unwrap_or(text.as_str());
        return Some((target.to_owned(), "short"));
    }

    let tree = values.tree();
    let target = values.text(tree.get(item, "target")?.value)?;
    // Compose expands the short form to a mapping with `bind` or `volume`, so such a mapping is treated as the short form.
    let equals_short_form = tree.get(item, "bind").is_some() || tree.get(item, "volume").is_some();
    Some((target.as_str().to_owned(), if equals_short_form { "short" } else { "long" }))
}

/// Returns an option whose value is the path `written`, and which refers to that file if its location is known.
fn option_for_file(values: &InterpolatedFile, name: &str, written: Text) -> OtherOption {
    let file = match written.known_str() {
        Some(known) => Some(path::join(&values.scope.folder, known)),
        None => values.resolve_pwd_path(&written),
    };
    OtherOption { file, ..OtherOption::new(name, written) }
}

/// Returns an option with the value of `variable`, or with the variable's name if it has no known value.
fn option_for_variable(values: &InterpolatedFile, name: &str, variable: Text) -> OtherOption {
    match values.scope.variables.lookup(variable.as_str()) {
        VariableValue::Set(value) => OtherOption::new(name, value.clone()),
        VariableValue::Unset | VariableValue::Unknown => OtherOption::new(name, variable),
    }
}
