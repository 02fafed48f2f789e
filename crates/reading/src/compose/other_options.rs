//! All that a service says beyond the fields that rules read, and the definitions that it refers to.

use std::collections::BTreeMap;

use super::field::Field;
use super::merged_files::{FieldLayer, MergedFiles, RawService, RawTop};
use super::project_loader::ProjectLoader;
use super::service::ServiceWithReferences;
use super::values::InterpolatedFile;
use crate::container::{FORM_OF, OtherOption};
use crate::interpolate::VariableValue;
use crate::source::path;
use crate::text::Text;
use crate::yaml::NodeId;

/// The schema of Compose has nothing that is nested deeper.
const MAX_DEPTH: usize = 8;

/// The mappings that may also be lists of `name=value`.
const PAIRS: [&str; 5] = ["annotations", "args", "extra_hosts", "labels", "sysctls"];

/// What a `Mount` and a `PortMapping` already have of an entry in the long form.
const KNOWN_KEYS: [&str; 7] = ["host_ip", "protocol", "published", "read_only", "source", "target", "type"];

pub(super) fn read(
    state: &mut ProjectLoader<'_, '_>,
    model: &MergedFiles,
    raw: &RawService,
    read: &ServiceWithReferences,
) -> Vec<OtherOption> {
    let mut found = Found { state, options: BTreeMap::new() };
    for layer in &raw.layers {
        found.add_layer(layer);
    }

    for network in &read.service.networks {
        found.add_definition(&format!("network {}", network.name), model.networks.get(&network.name));
    }
    for secret in &read.secrets {
        found.add_definition(&format!("secret {secret}"), model.secrets.get(secret.as_str()));
    }
    for config in &read.configs {
        found.add_definition(&format!("config {config}"), model.configs.get(config.as_str()));
    }
    for volume in &read.volumes {
        found.add_definition(&format!("volume {volume}"), model.volumes.get(volume.as_str()));
    }
    found.options.into_values().flatten().collect()
}

/// Only `working_dir`, `expose`, which people mistake for `ports`, the ports that could not be parsed, and `deploy` if it is for Swarm.
pub(super) fn for_rules(
    state: &mut ProjectLoader<'_, '_>,
    raw: &RawService,
    read: &ServiceWithReferences,
) -> Vec<OtherOption> {
    let mut found = Found { state, options: BTreeMap::new() };
    let unparsed = raw.of(Field::Ports).filter(|_| read.service.ports_incomplete);
    let for_swarm = raw.of(Field::Deploy).filter(|_| read.service.swarm.is_some());
    for layer in raw.named("expose").chain(raw.named("working_dir")).chain(unparsed).chain(for_swarm) {
        found.add_layer(layer);
    }
    found.options.into_values().flatten().collect()
}

struct Found<'s, 'r, 'a> {
    state: &'s mut ProjectLoader<'r, 'a>,
    /// By name. A later value replaces an earlier one, and a later list adds to it.
    options: BTreeMap<String, Vec<OtherOption>>,
}

impl Found<'_, '_, '_> {
    fn add_layer(&mut self, layer: &FieldLayer) {
        let values = self.state.values(layer.at.file, layer.at.scope);
        let (name, node) = (layer.field.name(), layer.at.node);
        if layer.drops.is_some() {
            let dropped = format!("{name}.{}", values.tree().str(layer.key).unwrap_or_default());
            let below = format!("{dropped}.");
            self.options.retain(|name, _| *name != dropped && !name.starts_with(&below));
            return;
        }

        self.add_forms(&values, layer);
        match layer.field {
            Field::Environment | Field::EnvFile | Field::Extends | Field::Extension => {}
            Field::Command | Field::Entrypoint | Field::Hostname | Field::Image | Field::Scale => {}
            Field::Networks if values.tree().is_sequence(node) => {}
            Field::Configs | Field::Ports | Field::Volumes => {
                values.tree().items(node).iter().for_each(|item| self.add_entry(&values, name, *item));
            }
            _ => self.add(&values, name, node, MAX_DEPTH),
        }
    }

    /// Adds what makes no difference to the container, but to the hash of its service.
    fn add_forms(&mut self, values: &InterpolatedFile, layer: &FieldLayer) {
        let (tree, node) = (values.tree(), layer.at.node);
        let mut add = |name: &str, form: &str| {
            let name = format!("{FORM_OF}{} {}", layer.field.name(), name.trim_end_matches('/'));
            self.set(OtherOption::new(name, Text::decoded(form, values.span(node))));
        };

        match layer.field {
            Field::Deploy if !values.is_null(node) => add("", "mapping"),
            Field::Networks => {
                for entry in tree.entries(node) {
                    if !values.is_null(entry.value) {
                        add(tree.str(entry.key).unwrap_or_default(), "mapping");
                    }
                }
            }
            Field::Volumes => {
                for (target, form) in tree.items(node).iter().filter_map(|item| mount_form(values, *item)) {
                    add(&target, form);
                }
            }
            _ => {}
        }
    }

    /// Adds what a mount or a port says beyond its two ends.
    fn add_entry(&mut self, values: &InterpolatedFile, field: &str, item: NodeId) {
        let tree = values.tree();
        if let Some(text) = values.text(item) {
            let mode = text.as_str().split(':').nth(2).unwrap_or("rw");
            if text.known().is_none() || (field == "volumes" && !["ro", "rw"].contains(&mode)) {
                self.push(OtherOption::new(field, text));
            }
            return;
        }

        let target = tree.get(item, "target").and_then(|entry| tree.str(entry.value)).unwrap_or_default();
        for entry in tree.entries(item) {
            let key = tree.str(entry.key).unwrap_or_default();
            let is_known = values.text(entry.value).is_some_and(|text| text.known().is_some());
            if !is_known || !KNOWN_KEYS.contains(&key) {
                self.add(values, &format!("{field}[{target}].{key}"), entry.value, MAX_DEPTH);
            }
        }
    }

    fn add_definition(&mut self, title: &str, definition: Option<&RawTop>) {
        for at in definition.iter().flat_map(|definition| &definition.layers) {
            let values = self.state.values(at.file, at.scope);
            for entry in values.tree().entries(at.node) {
                let key = values.tree().str(entry.key).unwrap_or_default();
                match (key, values.text(entry.value)) {
                    // The mount has these.
                    ("file" | "content", _) if title.starts_with("config") => {}
                    ("name", _) if title.starts_with("volume") => {}
                    ("file", Some(path)) => self.set(with_file(&values, title, path)),
                    ("environment", Some(name)) => match values.scope.variables.lookup(name.as_str()) {
                        VariableValue::Set(value) => self.set(OtherOption::new(title, value.clone())),
                        VariableValue::Unset | VariableValue::Unknown => {
                            self.set(OtherOption::new(title, name))
                        }
                    },
                    _ if key.starts_with("x-") => {}
                    _ => self.add(&values, &format!("{title} {key}"), entry.value, MAX_DEPTH),
                }
            }
        }
    }

    fn add(&mut self, values: &InterpolatedFile, name: &str, node: NodeId, depth: usize) {
        if depth == 0 || values.is_null(node) || !self.state.spend(values, node) {
            return;
        }
        if let Some(text) = values.text(node) {
            return self.set(OtherOption::new(name, text));
        }

        let tree = values.tree();
        for entry in tree.entries(node) {
            let key = tree.str(entry.key).unwrap_or_default();
            if !key.starts_with("x-") {
                self.add(values, &format!("{name}.{key}"), entry.value, depth - 1);
            }
        }
        for (at, item) in tree.items(node).iter().enumerate() {
            if let Some(text) = values.text(*item) {
                self.add_item(name, text);
                continue;
            }
            let source = tree.get(*item, "source").and_then(|entry| tree.str(entry.value));
            let key = source.map_or_else(|| at.to_string(), str::to_owned);
            self.add(values, &format!("{name}[{key}]"), *item, depth - 1);
        }
    }

    fn add_item(&mut self, list: &str, item: Text) {
        match item.slice().split_once(b'=') {
            Some((key, value)) if PAIRS.iter().any(|name| list.ends_with(name)) => {
                self.set(OtherOption::new(format!("{list}.{}", key.as_str()), value.to_text()));
            }
            _ => self.push(OtherOption::new(list, item)),
        }
    }

    fn set(&mut self, option: OtherOption) {
        self.options.insert(option.name.clone(), vec![option]);
    }

    fn push(&mut self, option: OtherOption) {
        self.options.entry(option.name.clone()).or_default().push(option);
    }
}

/// The target of a mount, and its form. The short one stands for the long one with `bind` or `volume`.
fn mount_form(values: &InterpolatedFile, item: NodeId) -> Option<(String, &'static str)> {
    if let Some(text) = values.text(item) {
        let target = text.as_str().split(':').nth(1).unwrap_or(text.as_str());
        return Some((target.to_owned(), "short"));
    }

    let tree = values.tree();
    let target = values.text(tree.get(item, "target")?.value)?;
    let has_options = tree.get(item, "bind").is_some() || tree.get(item, "volume").is_some();
    Some((target.as_str().to_owned(), if has_options { "short" } else { "long" }))
}

fn with_file(values: &InterpolatedFile, name: &str, written: Text) -> OtherOption {
    let file = match written.known() {
        Some(known) => Some(path::join(&values.scope.folder, known)),
        None => values.below_working_directory(&written),
    };
    OtherOption { file, ..OtherOption::new(name, written) }
}
