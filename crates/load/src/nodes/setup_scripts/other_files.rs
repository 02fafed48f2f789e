//! Finds units and scripts that start Kafka with a different file from the one that has the node's settings.

use std::collections::BTreeMap;

use super::config_paths;
use super::script_nodes::{self, ScriptNodeFinder};
use crate::shared::prelude::*;
use kraftlint_model::{ConfigPathMismatch, ScriptFile};
use kraftlint_reading::text::Holes as _;

const ZOOKEEPER_SAMPLE: &str = "config/server.properties";
const KRAFT_SAMPLE: &str = "config/kraft/server.properties";

/// The config paths in the scripts of one node's machine.
#[derive(Default)]
struct MachinePaths {
    started: Vec<Text>,
    formatted: Vec<Text>,
    /// The paths in `formatted` that match no other node's file better than this node's.
    formatted_for_node: Vec<Text>,
    /// The targets of copies, links and edits.
    written: Vec<Text>,
    /// Whether a script starts ZooKeeper, or the file of a node that is not a sample. The started path is then probably intended.
    starts_configured_server: bool,
    /// Whether a script starts the file of a node that is not in KRaft mode.
    starts_zookeeper_mode: bool,
}

/// Records both paths on each node whose settings are at one path, while its scripts start Kafka with another.
pub(crate) fn record_path_mismatches(reader: &mut Reader<'_>, model: &mut Model) {
    let mut paths_by_node: BTreeMap<NodeRef, MachinePaths> = BTreeMap::new();
    let mut finder = ScriptNodeFinder::new(model);
    for script in model.scripts.iter() {
        let may_have_paths = script.is_for_kafka || reader.mentions(script.file, &[".properties"]);
        if may_have_paths
            && !reader.scripts_in_containers.contains(&script.file)
            && !script_nodes::is_in_side_folder(reader, model, script.file)
        {
            collect_paths(reader, &mut finder, script, &mut paths_by_node);
        }
    }

    for (node_ref, paths) in paths_by_node {
        let Some(node) = model.nodes.get_mut(node_ref) else { continue };
        node.config_path_mismatch = find_mismatch(&reader.sources, node, &paths).map(Box::new);
    }
}

/// Adds the config paths in `script` to each standalone node on whose machine it runs.
fn collect_paths(
    reader: &mut Reader<'_>,
    finder: &mut ScriptNodeFinder<'_>,
    script: &ScriptFile,
    paths_by_node: &mut BTreeMap<NodeRef, MachinePaths>,
) {
    let mut nodes = finder.target_nodes(reader, script.file);
    nodes.retain(|node| script_nodes::is_standalone(node));
    if nodes.is_empty() {
        return;
    }

    let sources = &reader.sources;
    let started = started_paths(reader, script);
    let formatted =
        Vec::from_iter(script.actions.format_calls().into_iter().filter_map(|format| format.config));
    let written = Vec::from_iter(script.actions.edits().into_iter().map(|edit| edit.file));

    let is_started = |node: &&Node| started.iter().any(|path| is_file_of_node(sources, path.as_str(), node));
    let started_nodes = Vec::from_iter(nodes.iter().copied().filter(is_started));
    let starts_configured_server = script.actions.mentions("zookeeper-server-start")
        || started_nodes.iter().any(|node| !looks_like_sample(node));
    let starts_zookeeper_mode = started_nodes.iter().any(|node| !node.is_kraft());

    for node in &nodes {
        let paths = paths_by_node.entry(node.node_ref).or_default();
        paths.started.extend_from_slice(&started);
        paths.formatted.extend_from_slice(&formatted);
        paths.written.extend_from_slice(&written);
        paths.starts_configured_server |= starts_configured_server;
        paths.starts_zookeeper_mode |= starts_zookeeper_mode;
    }
    for path in formatted {
        let mut best_matches = nodes.clone();
        config_paths::retain_best_path_matches(sources, &mut best_matches, path.as_str());
        for node in best_matches {
            paths_by_node.entry(node.node_ref).or_default().formatted_for_node.push(path.clone());
        }
    }
}

/// Returns the config paths with which `script`, or a systemd unit that it writes, starts Kafka. A missing path is a hole.
fn started_paths(reader: &Reader<'_>, script: &ScriptFile) -> Vec<Text> {
    let mut starts = script.actions.server_starts();
    let is_unit = !script.settings.is_empty();
    if !is_unit && reader.mentions(script.file, &["ExecStart"]) {
        for document in script::here_documents(script.file, reader.sources.file(script.file).as_str()) {
            starts.extend(script::unit_script(&[document.text]).server_starts());
        }
    }
    starts.into_iter().map(|start| start.config.unwrap_or_else(|| Text::hole(start.span))).collect()
}

/// Returns `true` if `path` seems to refer to the file of `node`.
fn is_file_of_node(sources: &Sources, path: &str, node: &Node) -> bool {
    // Many files are called `server.properties`, so the folder must then match too.
    let required_components = if path.ends_with("/server.properties") { 2 } else { 1 };
    config_paths::matching_components(sources, path, node) >= required_components
}

/// Returns `true` if `node` names no machine and keeps its data in `/tmp`, as Kafka's sample files do.
fn looks_like_sample(node: &Node) -> bool {
    node.machine_address().is_none()
        && node.settings.log_dirs().is_none_or(|dirs| dirs.value.as_str().starts_with("/tmp/"))
}

/// Returns the path of the settings of `node` and the started path, if the scripts only start files that they never write or format.
///
/// Returns `None` unless the node is in KRaft mode, does not migrate from ZooKeeper and does not look like one of Kafka's samples.
fn find_mismatch(sources: &Sources, node: &Node, paths: &MachinePaths) -> Option<ConfigPathMismatch> {
    let is_migrating = node.settings.get("zookeeper.connect").is_some();
    if !node.is_kraft() || is_migrating || paths.starts_configured_server || looks_like_sample(node) {
        return None;
    }

    let started = paths.started.first()?;
    let is_prepared =
        |path: &Text| paths.formatted.iter().chain(&paths.written).any(|other| may_be_same_file(path, other));
    if paths.started.iter().any(is_prepared) {
        return None;
    }
    // For a dedicated controller, the start command may belong to the brokers.
    if node.roles().is_some_and(|roles| !roles.broker) && !paths.starts_zookeeper_mode {
        return None;
    }

    let written = settings_path(sources, node, paths, started)?;
    Some(ConfigPathMismatch { written, started: started.clone() })
}

/// Returns the path that the settings of `node` have on its machine, or `None` if it is unknown or another rule covers the case.
fn settings_path(sources: &Sources, node: &Node, paths: &MachinePaths, started: &Text) -> Option<Text> {
    if let Some(formatted) = paths.formatted_for_node.first() {
        // KL129 compares the format and start commands within one script.
        if node.starts.iter().any(|start| start.span.file == formatted.place().file) {
            return None;
        }
        if config_paths::is_installed_path(formatted.as_str()) || formatted.as_str().contains("config/kraft/")
        {
            return Some(formatted.clone());
        }
    }
    if paths.starts_zookeeper_mode { kraft_sample_path(sources, node, started) } else { None }
}

/// Returns the path of the KRaft sample, if `started` is the ZooKeeper sample and the file of `node` is an edited KRaft sample.
fn kraft_sample_path(sources: &Sources, node: &Node, started: &Text) -> Option<Text> {
    let kafka_home = started.as_str().strip_suffix(ZOOKEEPER_SAMPLE)?;
    let is_edited_sample = sources.name(*node.files.first()?).ends_with(KRAFT_SAMPLE);
    is_edited_sample.then(|| Text::decoded(format!("{kafka_home}{KRAFT_SAMPLE}"), node.anchor))
}

/// Returns `true` unless both paths are property files that differ in their file name or parent folder.
///
/// Folders further up are ignored, because Kafka's folder often has a second name, such as a link `/opt/kafka`.
fn may_be_same_file(left: &Text, right: &Text) -> bool {
    let (left, right) = (left.as_str(), right.as_str());
    if !left.ends_with(".properties") || !right.ends_with(".properties") {
        return true;
    }
    let is_unknown = |part: &str| part.has_hole() || part == ".";
    let mut last_components = left.rsplit('/').zip(right.rsplit('/')).take(2);
    last_components.all(|(left, right)| left == right || is_unknown(left) || is_unknown(right))
}
