//! Reads the `server.properties` and `meta.properties` that the user has copied from running nodes to `kraftlint-nodes/NODE/`.
//!
//! A `kraftlint-nodes` folder applies to its *home*: the folder that contains it, and everything below.
//!
//! 1. `saved` reads the saved nodes, and `matching` looks for each of them in the model.
//! 2. A saved node with a match fills in the settings of that node (`merge`).
//! 3. The other saved nodes are added to the model, and replace the nodes that were only partly known (`replace`).
//! 4. If two revisions are compared, `edits` finds the saved files that are out of date.
//! 5. The gaps that the saved files close are dropped (`gaps`).
//!
//! `Node::is_completed_by_snapshot` tells whether a saved file has filled in the settings of a node.

mod edits;
mod gaps;
mod matching;
mod merge;
mod replace;
mod saved;
mod stages;

use std::collections::BTreeMap;

use crate::select::discover::FoundFiles;
use crate::shared::prelude::*;
use crate::shared::properties::standalone;
use kraftlint_model::snapshots::nodes::{SNAPSHOT_FOLDER, SnapshotView};
use saved::SavedNode;

/// All `kraftlint-nodes` folders.
#[derive(Default)]
pub(crate) struct SavedNodeFolders {
    /// The homes, by their paths.
    homes: BTreeMap<String, Home>,
}

/// A folder that contains a `kraftlint-nodes` folder.
#[derive(Default)]
struct Home {
    saved_files: Vec<FileId>,
    coverage: Coverage,
}

/// The kind of unread input that the saved nodes of a home make up for. Each variant includes those before it.
#[derive(Default, Clone, Copy, PartialEq, PartialOrd)]
enum Coverage {
    #[default]
    Nothing,
    /// All saved nodes were already in the model, so only their settings were missing.
    Settings,
    /// Some saved nodes were not in the model, so a deployment was not read.
    Deployments,
}

impl Coverage {
    /// Returns `true` if this coverage makes up for at least as much as `required`.
    fn includes(self, required: Coverage) -> bool {
        self >= required
    }
}

impl SavedNodeFolders {
    /// Takes the saved files out of `found`, so that no other phase makes a node of them.
    ///
    /// For a plan, and in [`SnapshotView::Source`], the files are dropped instead of returned.
    pub(crate) fn take_from(
        reader: &mut Reader<'_>,
        found: &mut FoundFiles,
        view: SnapshotView,
    ) -> SavedNodeFolders {
        let mut folders = SavedNodeFolders::default();
        found.files.retain(|(candidate, file)| {
            if candidate.role != Role::Properties {
                return true;
            }
            let Some(home) = home_of_saved_file(&candidate.path) else { return true };

            // Saved files show what ran in the past, while a plan is about what the other files will deploy.
            if reader.options.is_for_plan || view == SnapshotView::Source {
                reader.log.note(&candidate.path, false, "saved from a running node");
            } else {
                folders.homes.entry(home.to_owned()).or_default().saved_files.push(*file);
            }
            false
        });
        folders
    }

    /// Merges the saved nodes into the model. This may remove and renumber nodes, so it must run before anything indexes them.
    pub(crate) fn apply(&mut self, reader: &mut Reader<'_>, model: &mut Model, view: SnapshotView) {
        if self.homes.is_empty() {
            return;
        }

        let mut nodes_by_home = self.group_nodes_by_home(model);
        let mut replaced_nodes = HashSet::default();
        let mut new_nodes = Vec::new();
        for (folder, home) in &mut self.homes {
            let mut unmatched = nodes_by_home.remove(folder).unwrap_or_default();
            let new_in_home = home.complete_nodes(reader, model, folder, &mut unmatched, view);
            if new_in_home.is_empty() {
                continue;
            }

            home.coverage = Coverage::Deployments;
            let replaced = replace::find_replaced(model, &unmatched, &new_in_home);
            replaced_nodes.extend(replaced.iter().map(|node| node.node_ref));
            for node in new_in_home {
                let unpublished_by = replace::container_without_controller_port(model, &replaced, &node);
                new_nodes.push((folder, Node { is_completed_by_snapshot: true, unpublished_by, ..node }));
            }
        }

        replace::remove_nodes(model, &replaced_nodes);
        for (folder, node) in new_nodes {
            let node_ref = model.add_node(node);
            model.snapshots.successors.insert(folder.clone(), node_ref);
        }
    }

    /// Groups the nodes by the path of their nearest home, leaving out the nodes that may be unused.
    fn group_nodes_by_home(&self, model: &Model) -> HashMap<String, Vec<NodeRef>> {
        let mut groups: HashMap<String, Vec<NodeRef>> = HashMap::default();
        for node in model.nodes.iter().filter(|node| !model.may_be_unused(node)) {
            if let Some((home_path, _)) = self.nearest_home(&node.folder) {
                groups.entry(home_path.clone()).or_default().push(node.node_ref);
            }
        }
        groups
    }

    /// Returns the nearest home that is `folder` or above it, with its path.
    fn nearest_home(&self, folder: &str) -> Option<(&String, &Home)> {
        path::upwards(folder).find_map(|ancestor| self.homes.get_key_value(ancestor))
    }
}

impl Home {
    /// Completes the `nodes` that have a saved `server.properties`, and removes them from that list. Returns the saved nodes that
    /// match none of them. `folder` is the path of this home.
    ///
    /// Also gives each saved `meta.properties` to its node or reports it as unused, and sets the coverage if a node was completed.
    fn complete_nodes(
        &mut self,
        reader: &mut Reader<'_>,
        model: &mut Model,
        folder: &str,
        nodes: &mut Vec<NodeRef>,
        view: SnapshotView,
    ) -> Vec<Node> {
        let saved_nodes = saved::read(reader, &path::child(folder, SNAPSHOT_FOLDER), &self.saved_files);
        model.snapshots.files.extend(&self.saved_files);
        let matches = matching::match_nodes(model, nodes, &saved_nodes);
        let counterparts = stages::counterparts(model, nodes, &saved_nodes, &matches);
        for (saved, matched) in saved_nodes.iter().zip(&matches) {
            if let Some(counterpart) = matched.and_then(|node| counterparts.get(&node)) {
                merge::complete_counterpart(model, *counterpart, saved);
            }
        }

        let mut new_nodes = Vec::new();
        for (SavedNode { server, meta_files, .. }, matched) in saved_nodes.into_iter().zip(matches) {
            let node = match (matched, server) {
                (Some(node_ref), Some(server)) => {
                    self.coverage = Coverage::Settings;
                    merge::complete_node(model, node_ref, &server, view);
                    model.nodes.get_mut(node_ref)
                }
                (Some(node_ref), None) => model.nodes.get_mut(node_ref),
                (None, Some(server)) => {
                    new_nodes.push(server);
                    new_nodes.last_mut()
                }
                (None, None) => None,
            };
            match node {
                Some(node) => meta_files.into_iter().for_each(|meta| standalone::add_meta(node, meta)),
                None => meta_files
                    .iter()
                    .for_each(|meta| saved::report_unused(reader, meta.file, saved::NO_MATCHING_NODE)),
            }
        }

        nodes.retain(|node_ref| model.node(*node_ref).is_none_or(|node| !node.is_completed_by_snapshot));
        new_nodes
    }
}

/// Returns the home of a saved file: `mq` for `mq/kraftlint-nodes/kafka1/server.properties`. Returns `None` for any other file.
fn home_of_saved_file(file: &str) -> Option<&str> {
    if !file.contains(SNAPSHOT_FOLDER) {
        return None;
    }
    path::folders_above(file).find(|folder| path::file_name(folder) == SNAPSHOT_FOLDER).map(path::parent)
}
