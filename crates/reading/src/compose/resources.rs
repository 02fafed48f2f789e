//! Validates the top-level *resources* of a project: its networks, volumes, configs, secrets and models.
//!
//! The references are compose-go's `validation/` and `loader/validate.go`. Throughout, `kind` is the word for a resource in the
//! schema and in messages, such as `network`.

use std::rc::Rc;

use super::merged_files::{MergedFiles, RawResource, ScopedNode};
use super::project_loader::{MAIN_SCOPE, MergeStage, ProjectLoader};
use super::values::InterpolatedFile;
use super::{scalar, schema};
use crate::source::Span;
use crate::text::Text;
use crate::yaml::NodeId;

/// Reports what Compose rejects in the resources of a fully merged project.
pub(super) fn check_all(loader: &mut ProjectLoader<'_, '_>, merged: &MergedFiles) {
    for (_, kind, resources) in merged.resources() {
        for (name, resource) in resources.iter() {
            check(loader, kind, name, resource, MergeStage::Complete);
            check_conflicting_names(loader, kind, name, resource, MAIN_SCOPE);
        }
    }
}

/// Reports `external: {name: a}`, the old way to write `name`, if the resource also has `name: b` (`transform/external.go`).
///
/// Only the definitions in `scope` are reported, because Compose reduces an include to one name before it merges anything on top.
pub(super) fn check_conflicting_names(
    loader: &mut ProjectLoader<'_, '_>,
    kind: &str,
    name: &str,
    resource: &RawResource,
    scope: u32,
) {
    let mut earlier_name: Option<Text> = None;
    for layer in &resource.layers {
        let values = loader.interpolated_file(layer.file, layer.scope);
        let name_in = |node| values.tree().get(node, "name").and_then(|entry| values.text(entry.value));
        let current_name = name_in(layer.node).or(earlier_name);
        let external_name = values.tree().get(layer.node, "external").and_then(|entry| name_in(entry.value));

        if let (Some(external_name), Some(current_name)) = (&external_name, &current_name)
            && layer.scope == scope
            && external_name.as_str() != current_name.as_str()
        {
            loader.problems.refuse(
                external_name.span(),
                None,
                format!("{kind} `{name}` has two different names"),
            );
        }
        earlier_name = external_name.or(current_name);
    }
}

/// Reports the problems in one resource. While documents are still being merged, only the form of each definition is checked.
pub(super) fn check(
    loader: &mut ProjectLoader<'_, '_>,
    kind: &str,
    name: &str,
    resource: &RawResource,
    stage: MergeStage,
) {
    let mut checker = ResourceChecker { loader, kind, name, resource };
    let Some(settings) = checker.check_definitions() else { return };
    if stage == MergeStage::Document {
        return;
    }

    match kind {
        "volume" if settings.is_external => checker.check_external_volume(&settings),
        "config" => checker.check_content_source(&settings, &["file", "environment", "content"], stage),
        "secret" => checker.check_content_source(&settings, &["file", "environment"], stage),
        _ => {}
    }
}

/// Returns `true` if `node`, the value of `external`, is anything but false. That includes `{name: lan}` and unknown values.
pub(super) fn is_external_value(values: &InterpolatedFile, node: NodeId) -> bool {
    values.text(node).is_none_or(|text| scalar::parse_bool(text.as_str()) != Some(false))
}

/// What all definitions of a resource set together.
#[derive(Default)]
struct ResourceSettings {
    /// The keys of the definitions, each with its location.
    keys: Vec<(String, Span)>,
    is_external: bool,
}

impl ResourceSettings {
    fn merge(&mut self, values: &InterpolatedFile, definition: NodeId) {
        for entry in values.tree().entries(definition) {
            let Some(key) = values.tree().str(entry.key) else { continue };
            if key == "external" {
                self.is_external = is_external_value(values, entry.value);
            }
            self.keys.push((key.to_owned(), values.span(entry.key)));
        }
    }

    fn has_key(&self, wanted: &str) -> bool {
        self.keys.iter().any(|(key, _)| key == wanted)
    }
}

/// One definition of a resource, with its file.
struct Definition {
    values: InterpolatedFile,
    node: NodeId,
}

impl Definition {
    fn new(loader: &mut ProjectLoader<'_, '_>, layer: &ScopedNode) -> Definition {
        Definition { values: loader.interpolated_file(layer.file, layer.scope), node: layer.node }
    }

    /// Returns the values of `ipam` and of `ipam.config` in a network.
    fn ipam_and_config(&self) -> Option<(NodeId, NodeId)> {
        let ipam = self.values.tree().get(self.node, "ipam")?.value;
        Some((ipam, self.values.tree().get(ipam, "config")?.value))
    }
}

struct ResourceChecker<'s, 'r, 'a> {
    loader: &'s mut ProjectLoader<'r, 'a>,
    kind: &'s str,
    name: &'s str,
    resource: &'s RawResource,
}

impl ResourceChecker<'_, '_, '_> {
    /// Checks the form of each definition. Returns the merged settings, or `None` if a definition is invalid or is in a template.
    fn check_definitions(&mut self) -> Option<ResourceSettings> {
        let (kind, name) = (self.kind, self.name);
        let mut settings = ResourceSettings::default();
        for (index, layer) in self.resource.layers.iter().enumerate() {
            let definition = Definition::new(self.loader, layer);
            let values = &definition.values;
            if values.file.is_template {
                return None;
            }

            if values.is_null(layer.node) {
                // Only networks and volumes can be declared by their name alone.
                if index == 0 && matches!(kind, "config" | "secret" | "model") {
                    self.refuse(values.span(layer.node), format!("the {kind} `{name}` is not a mapping"));
                    return None;
                }
                continue;
            }

            if let Some((node, message)) = self.find_form_problem(&definition, index) {
                self.refuse(values.span(node), format!("{kind} `{name}`: {message}"));
                return None;
            }
            settings.merge(values, layer.node);
        }
        Some(settings)
    }

    /// Returns the node and the message of the first problem in `definition`, which is the layer at `index`.
    fn find_form_problem(&mut self, definition: &Definition, index: usize) -> Option<(NodeId, String)> {
        let layers = &self.resource.layers;
        let is_last = index + 1 == layers.len();
        let earlier: Vec<Definition> =
            layers.iter().take(index).map(|layer| Definition::new(self.loader, layer)).collect();

        let is_set_earlier =
            |path: &[&str]| earlier.iter().any(|other| other.values.has_value_at(other.node, path));
        let violation =
            schema::check_resource(&definition.values, self.kind, definition.node, &is_set_earlier, is_last);
        if violation.is_some() || self.kind != "network" {
            return violation;
        }

        let config = find_unmergeable_ipam_config(definition, &earlier)?;
        Some((
            config,
            "this `ipam.config` or the earlier one is empty, so Compose cannot merge them".to_owned(),
        ))
    }

    /// Reports the first key of an external volume that would configure it, such as `driver`.
    fn check_external_volume(&mut self, settings: &ResourceSettings) {
        let is_allowed = |key: &str| matches!(key, "name" | "external") || key.starts_with("x-");
        if let Some((key, span)) = settings.keys.iter().find(|(key, _)| !is_allowed(key)) {
            self.refuse(*span, format!("an external volume cannot have `{key}`"));
        }
    }

    /// Reports a config or secret that has several of the `source_keys`, or none although it needs one.
    fn check_content_source(&mut self, settings: &ResourceSettings, source_keys: &[&str], stage: MergeStage) {
        let (kind, name) = (self.kind, self.name);
        let span = settings.keys.first().map_or(Span::new(self.resource.key.file, 0..0), |(_, span)| *span);
        let sources: Vec<&str> = source_keys.iter().copied().filter(|key| settings.has_key(key)).collect();
        // In the complete project, a secret needs a source even if it has a `driver`.
        let needs_secret_source = kind == "secret" && stage == MergeStage::Complete && !settings.is_external;

        if let [first, second, ..] = sources.as_slice() {
            self.refuse(span, format!("{kind} `{name}` has both `{first}` and `{second}`"));
        } else if needs_secret_source && !self.has_secret_source() {
            self.refuse(span, format!("secret `{name}` needs `file` or `environment`"));
        } else if sources.is_empty() && !settings.has_key("driver") && !settings.has_key("external") {
            self.refuse(span, format!("{kind} `{name}` needs one of `{}`", source_keys.join("`, `")));
        }
    }

    /// Returns `true` if a secret has a `file`, or an `environment` that is not empty. An empty `file` means the project's folder.
    fn has_secret_source(&mut self) -> bool {
        self.last_value("file").is_some()
            || self.last_value("environment").is_some_and(|variable| !variable.as_str().is_empty())
    }

    /// Returns the last scalar other than null that a definition has for `key`.
    fn last_value(&mut self, key: &str) -> Option<Text> {
        let mut last = None;
        for layer in &self.resource.layers {
            let values = self.loader.interpolated_file(layer.file, layer.scope);
            if let Some(entry) = values.tree().get(layer.node, key)
                && let Some(text) = values.text(entry.value)
                && !values.is_null(entry.value)
            {
                last = Some(text);
            }
        }
        last
    }

    fn refuse(&mut self, span: Span, message: String) {
        self.loader.problems.refuse(span, None, message);
    }
}

/// Returns the `ipam.config` of `network` if Compose cannot merge it with the previous one, because either is empty
/// (`override/merge.go`, `mergeIPAMConfig`).
fn find_unmergeable_ipam_config(network: &Definition, earlier: &[Definition]) -> Option<NodeId> {
    let (ipam, config) = network.ipam_and_config()?;
    if [network.node, ipam, config].into_iter().any(|node| network.values.is_override(node)) {
        return None;
    }
    let (previous, (_, previous_config)) =
        earlier.iter().rev().find_map(|definition| Some((definition, definition.ipam_and_config()?)))?;

    // An identical definition in an include is not merged (`loader/include.go`, `importResource`).
    let is_from_other_scope = !Rc::ptr_eq(&previous.values.scope, &network.values.scope);
    if is_from_other_scope
        && previous.values.comparison_key(previous.node) == network.values.comparison_key(network.node)
    {
        return None;
    }

    let is_either_empty = previous.values.tree().items(previous_config).is_empty()
        || network.values.tree().items(config).is_empty();
    if is_either_empty { Some(config) } else { None }
}
