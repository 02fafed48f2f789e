//! Adds nodes for the server property files in the ConfigMaps of rendered Helm charts and Kustomize overlays.

use std::sync::Arc;

use super::edits;
use super::texts::{self, SERVER_KEYS};
use crate::platform::kubernetes::objects::{GeneratedObjects, KubernetesObjects};
use crate::shared::prelude::*;
use crate::shared::properties::{owner, standalone};
use kraftlint_knowledge::script::ShellOptions;
use kraftlint_model::PropertyFile;
use kraftlint_reading::properties;

/// Adds a node for each server property file in a generated ConfigMap, unless the pods of that chart or overlay define a node.
pub(crate) fn add_nodes(reader: &Reader<'_>, model: &mut Model, objects: &KubernetesObjects) {
    let generator_folders =
        model.nodes.iter().filter_map(|node| model.deployment_of(node.process)?.generator_name());
    let folders_with_nodes: HashSet<String> = generator_folders.map(str::to_owned).collect();

    // Overlays often generate identical files, which define only one node.
    let mut seen_texts = HashSet::default();
    for generated in
        objects.generated.iter().filter(|generated| !folders_with_nodes.contains(&generated.folder))
    {
        for config_map in generated.objects.iter().filter(|object| object.is_kind("ConfigMap")) {
            for (key, text) in config_map.root.pairs("data") {
                if contains_any(text.as_str(), &SERVER_KEYS) && seen_texts.insert(text.as_str().to_owned()) {
                    let name = path::child(config_map.name(), key.as_str().trim_end_matches(".properties"));
                    add_node(reader, model, generated, &name, &text);
                }
            }
        }
    }
}

/// Adds a node for the ConfigMap entry `text`, if it is a server property file.
///
/// The node is incomplete, and the settings that a command in the `generated` objects may edit are unknown.
fn add_node(reader: &Reader<'_>, model: &mut Model, generated: &GeneratedObjects, name: &str, text: &Text) {
    let parsed = properties::parse_text(text.slice());
    let is_script = text.as_str().starts_with("#!") || by_name::has_sh_extension(name);
    if is_script || !owner::is_server(&parsed) {
        return;
    }

    let (file, name) = (text.file(), path::child(&generated.folder, name));
    let versions = reader.options_of_file(file).default_versions();
    let mut node = standalone::build_node(
        file,
        reader.names.below_root(&name),
        &generated.folder,
        &parsed,
        versions,
        false,
    );
    node.settings_gap.get_or_insert_with(|| texts::pod_start_script_gap(node.anchor));

    let commands = generated.objects.iter().flat_map(|object| object.root.scalars_containing(".properties"));
    let possible_edits =
        commands.flat_map(|text| ShellOptions::default().unrolled(text.slice()).possible_edits());
    edits::apply_to_unknown_path(&mut node, &Vec::from_iter(possible_edits));

    let node = model.add_node(node);
    model.property_files.push(PropertyFile::of_node(file, Arc::new(parsed), node));
}
