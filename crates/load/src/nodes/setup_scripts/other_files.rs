//! Units and scripts that start Kafka with another file than the one that has the settings of its node.

use std::collections::BTreeMap;

use super::script_nodes::{self, ScriptNodeFinder};
use crate::shared::prelude::*;
use kraftlint_model::{OtherFile, ScriptFile};
use kraftlint_reading::text::Holes as _;

const ZOOKEEPER_SAMPLE: &str = "config/server.properties";
const KRAFT_SAMPLE: &str = "config/kraft/server.properties";

/// The paths that the scripts of one machine use.
#[derive(Default)]
struct Paths {
    started: Vec<Text>,
    formatted: Vec<Text>,
    /// Those of `formatted` that are most like the node's file.
    own: Vec<Text>,
    /// The targets of copies, links and edits.
    written: Vec<Text>,
    /// A command starts something that may be meant to run beside the node.
    starts_others: bool,
    starts_zookeeper_sample: bool,
}

/// Notes both paths in each such node.
pub(crate) fn find(reader: &mut Reader<'_>, model: &mut Model) {
    let mut by_node: BTreeMap<NodeRef, Paths> = BTreeMap::new();
    let mut reach = ScriptNodeFinder::new(model);
    for script in model.scripts.iter() {
        let has_paths = script.is_for_kafka || reader.mentions(script.file, &[".properties"]);
        if has_paths
            && !reader.in_containers.contains(&script.file)
            && !script_nodes::is_aside(reader, model, script.file)
        {
            collect(reader, &mut reach, script, &mut by_node);
        }
    }

    for (at, paths) in by_node {
        let Some(node) = model.nodes.get_mut(at) else { continue };
        node.other_file = other_file(&reader.sources, node, &paths).map(Box::new);
    }
}

fn collect(
    reader: &mut Reader<'_>,
    reach: &mut ScriptNodeFinder<'_>,
    script: &ScriptFile,
    by_node: &mut BTreeMap<NodeRef, Paths>,
) {
    let mut nodes = reach.nodes(reader, script.file);
    let sources = &reader.sources;
    nodes.retain(|node| node.process.is_none() && node.host.is_none() && node.built.is_none());
    if nodes.is_empty() {
        return;
    }

    let started = started_paths(reader, script);
    let formatted = Vec::from_iter(script.actions.formats().into_iter().filter_map(|format| format.config));
    let written = Vec::from_iter(script.actions.edits().into_iter().map(|edit| edit.file));
    let is_started = |node: &&&Node| started.iter().any(|path| is_file_of(sources, path.as_str(), node));
    let running = Vec::from_iter(nodes.iter().filter(is_started));
    let starts_others = script.actions.mentions("zookeeper-server-start")
        || running.iter().any(|node| !looks_like_sample(node));
    let starts_zookeeper_sample = running.iter().any(|node| !node.is_kraft());

    for node in &nodes {
        let paths = by_node.entry(node.at).or_default();
        paths.started.extend_from_slice(&started);
        paths.formatted.extend_from_slice(&formatted);
        paths.written.extend_from_slice(&written);
        paths.starts_others |= starts_others;
        paths.starts_zookeeper_sample |= starts_zookeeper_sample;
    }
    for path in formatted {
        let mut meant = nodes.clone();
        script_nodes::keep_likeliest(sources, &mut meant, path.as_str());
        meant.iter().for_each(|node| by_node.entry(node.at).or_default().own.push(path.clone()));
    }
}

/// Those of the script itself, and of the units that it writes.
fn started_paths(reader: &Reader<'_>, script: &ScriptFile) -> Vec<Text> {
    let mut starts = script.actions.server_starts();
    if script.settings.is_empty() && reader.mentions(script.file, &["ExecStart"]) {
        for document in script::here_documents(script.file, reader.sources.file(script.file).as_str()) {
            starts.extend(script::unit_script(&[document.text]).server_starts());
        }
    }
    starts.into_iter().map(|start| start.config.unwrap_or_else(|| Text::hole(start.span))).collect()
}

/// Many files are called `server.properties`, so for those the folder must fit, too.
fn is_file_of(sources: &Sources, written: &str, node: &Node) -> bool {
    script_nodes::likeness(sources, written, node) > usize::from(written.ends_with("/server.properties"))
}

/// Kafka's samples name no machine, and keep their data in `/tmp`.
fn looks_like_sample(node: &Node) -> bool {
    node.machine_address().is_none()
        && node.settings.log_dirs().is_none_or(|dirs| dirs.value.as_str().starts_with("/tmp/"))
}

fn other_file(sources: &Sources, node: &Node, paths: &Paths) -> Option<OtherFile> {
    let is_migrating = node.settings.get("zookeeper.connect").is_some();
    if !node.is_kraft() || is_migrating || paths.starts_others || looks_like_sample(node) {
        return None;
    }
    let started = paths.started.first()?;
    let is_prepared =
        |path: &Text| paths.formatted.iter().chain(&paths.written).any(|other| may_be_same(path, other));
    if paths.started.iter().any(is_prepared) {
        return None;
    }
    // The unit may be that of the brokers.
    if node.roles().is_some_and(|roles| !roles.broker) && !paths.starts_zookeeper_sample {
        return None;
    }

    let written = match paths.own.first() {
        // KL129 compares the commands of one script.
        Some(own) if node.starts.iter().any(|start| start.span.file == own.place().file) => return None,
        Some(own) if script_nodes::is_installed(own.as_str()) || own.as_str().contains("config/kraft/") => {
            own.clone()
        }
        _ if paths.starts_zookeeper_sample => beside_sample(sources, node, started)?,
        _ => return None,
    };
    Some(OtherFile { written, started: started.clone() })
}

/// The path of a node's file, if that is the edited sample for KRaft, and the one for ZooKeeper is started.
fn beside_sample(sources: &Sources, node: &Node, started: &Text) -> Option<Text> {
    let home = started.as_str().strip_suffix(ZOOKEEPER_SAMPLE)?;
    let is_edited_sample = sources.name(*node.files.first()?).ends_with(KRAFT_SAMPLE);
    is_edited_sample.then(|| Text::decoded(format!("{home}{KRAFT_SAMPLE}"), node.anchor))
}

/// The folder of Kafka often has a second name, so only the last two parts of the paths count.
fn may_be_same(one: &Text, other: &Text) -> bool {
    let mut parts = one.as_str().rsplit('/').zip(other.as_str().rsplit('/')).take(2);
    parts.all(|(one, other)| one == other || [one, other].iter().any(|part| part.has_hole() || *part == "."))
        || [one, other].iter().any(|path| !path.as_str().ends_with(".properties"))
}
