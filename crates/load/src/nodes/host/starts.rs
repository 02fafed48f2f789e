//! Applies the commands with which scripts and systemd units start Kafka to the nodes of property files.
//!
//! `--override` changes a node's settings, one file may be started with several node ids, and a command may edit the file first.

use std::collections::BTreeMap;

use super::node_files::NodeFileIndex;
use super::{jaas_files, script_edits};
use crate::shared::prelude::*;
use crate::shared::properties::standalone;
use crate::shared::shell::command_kinds::LocatedScript;
use crate::shared::shell::server_starts;
use kraftlint_knowledge::script::ServerStart;

type StartsByNode<'s> = BTreeMap<NodeRef, Vec<&'s ServerStart>>;

/// Applies the commands in `scripts` to the nodes of property files, and adds a node for each further id that a file is started with.
///
/// Each node also gets the JAAS file that it is started with. If revisions are compared, the one in its folder is used as a fallback.
pub(super) fn apply(reader: &mut Reader<'_>, model: &mut Model, scripts: &[LocatedScript]) {
    let index = NodeFileIndex::new(&model.nodes, &reader.sources);
    let starts_by_node = match_starts(reader, model, &index, scripts);

    let script_names = model.scripts.files().map(|file| path::file_name(reader.sources.name(file))).collect();
    let is_started = |node| starts_by_node.contains_key(&node);
    for script in scripts {
        script_edits::apply(&mut model.nodes, &index, script, &script_names, &is_started);
    }

    for (node_ref, starts) in starts_by_node {
        let groups = group_by_node_id(starts);
        let Some((first_group, other_groups)) = groups.split_first() else { continue };
        if let Some(node) = model.nodes.get_mut(node_ref) {
            server_starts::apply_to_node(node, first_group);
        }
        for group in other_groups {
            add_node_with_same_file(reader, model, node_ref, group);
        }
    }

    if reader.options.is_compared {
        jaas_files::assign_from_node_folders(reader, model);
    }
}

/// Returns the start commands of each node, and gives each node the first JAAS file that it is started with.
fn match_starts<'s>(
    reader: &mut Reader<'_>,
    model: &mut Model,
    index: &NodeFileIndex,
    scripts: &'s [LocatedScript],
) -> StartsByNode<'s> {
    let mut starts_by_node = StartsByNode::new();
    for script in scripts {
        for start in &script.script.starts {
            let Some(config) = &start.config else { continue };
            let Some(node_ref) = index.find(&script.folder, config) else { continue };

            starts_by_node.entry(node_ref).or_default().push(start);
            if let Some(node) = model.nodes.get_mut(node_ref)
                && node.jaas.is_none()
            {
                node.jaas = jaas_files::read_for_start(reader, script, start, node).map(Box::new);
            }
        }
    }
    starts_by_node
}

/// Groups the `starts` of one file by the node id that they override. The group that keeps the file's id comes first.
fn group_by_node_id(starts: Vec<&ServerStart>) -> Vec<Vec<&ServerStart>> {
    // An id that is only known when the script runs may equal any other, so there is no evidence of a second node.
    if starts.iter().any(|start| start.overridden_id().is_some_and(|id| id.known_str().is_none())) {
        return vec![starts];
    }

    let mut groups: Vec<Vec<&ServerStart>> = Vec::new();
    for start in starts {
        let has_same_id = |first: &&ServerStart| overridden_id(first) == overridden_id(start);
        match groups.iter_mut().find(|group| group.first().is_some_and(has_same_id)) {
            Some(group) => group.push(start),
            None => groups.push(vec![start]),
        }
    }
    groups.order_by_key(|group| group.first().is_some_and(|start| start.overridden_id().is_some()));
    groups
}

fn overridden_id(start: &ServerStart) -> Option<&str> {
    start.overridden_id().map(|id| id.as_str().trim())
}

/// Adds the node that `starts` run from the property file of `original`, with another node id.
fn add_node_with_same_file(
    reader: &mut Reader<'_>,
    model: &mut Model,
    original: NodeRef,
    starts: &[&ServerStart],
) {
    let Some(original) = model.nodes.get(original) else { return };
    let Some(&file) = original.files.first() else { return };
    let parsed = reader.parse_properties(file);

    let path = reader.sources.name(file);
    let relative_path = reader.names.below_root(path);
    let id = starts.first().and_then(|start| overridden_id(start)).unwrap_or_default();
    let name =
        format!("{} (node.id={id})", relative_path.strip_suffix(".properties").unwrap_or(relative_path));

    let is_used_verbatim = true;
    let mut node =
        standalone::build_node(file, &name, path::parent(path), &parsed, original.versions, is_used_verbatim);
    server_starts::apply_to_node(&mut node, starts);
    model.add_node(node);
}
