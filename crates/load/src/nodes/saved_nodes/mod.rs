//! Reads the `server.properties` and `meta.properties` that the user has copied from running nodes to `kraftlint-nodes/NODE/`.
//!
//! A `kraftlint-nodes` folder applies to its *home*: the folder that contains it, and everything below.
//!
//! 1. `saved` reads the saved nodes, and `matching` looks for each of them in the model.
//! 2. A saved node with a match fills in the settings of that node (`merge`).
//! 3. The other saved nodes are added to the model, and replace the nodes that were only partly known (`replace`).
//! 4. The gaps that the saved files close are dropped (`gaps`).
//! 5. If two revisions are compared, `edits` finds the saved files that are out of date.
//!
//! `Node::is_finished` tells whether a saved file has filled in the settings of a node.

mod edits;
mod gaps;
mod matching;
mod merge;
mod replace;
mod saved;

use std::collections::BTreeMap;

use crate::select::discover::FoundFiles;
use crate::shared::prelude::*;
use crate::shared::properties::standalone;
use kraftlint_model::snapshots::nodes::{FOLDER, SnapshotView};
use saved::SavedNode;

/// The folders with saved nodes, by their homes.
#[derive(Default)]
pub(crate) struct SavedNodeFolders(BTreeMap<String, Home>);

#[derive(Default)]
struct Home {
    /// Its saved files.
    files: Vec<FileId>,
    covers: Covers,
}

/// What the saved nodes of a home stand in for.
#[derive(Default, Clone, Copy, PartialEq, PartialOrd)]
enum Covers {
    #[default]
    Nothing,
    /// The model had all of them, so only their settings were missing.
    Settings,
    /// Some were new, so a deployment was not read.
    Deployments,
}

impl SavedNodeFolders {
    /// Takes the saved files out of `found`, so that no other phase makes a node of them.
    pub(crate) fn take(
        reader: &mut Reader<'_>,
        found: &mut FoundFiles,
        view: SnapshotView,
    ) -> SavedNodeFolders {
        let mut homes = SavedNodeFolders::default();
        found.files.retain(|(candidate, file)| {
            if candidate.role != Role::Properties {
                return true;
            }
            let Some(home) = home_of_saved(&candidate.path) else { return true };

            // Saved files show what ran in the past, while a plan is about what the other files will deploy.
            if reader.options.is_for_plan || view == SnapshotView::Source {
                reader.log.note(&candidate.path, false, "saved from a running node");
            } else {
                homes.0.entry(home.to_owned()).or_default().files.push(*file);
            }
            false
        });
        homes
    }

    /// Gives the saved files to their nodes. It removes nodes, so nothing may have indexed them yet.
    pub(crate) fn apply(&mut self, reader: &mut Reader<'_>, model: &mut Model, view: SnapshotView) {
        if self.0.is_empty() {
            return;
        }

        let mut residents: HashMap<String, Vec<NodeRef>> = HashMap::default();
        for node in model.nodes.iter().filter(|node| !model.may_be_unused(node)) {
            if let Some((home, _)) = self.above(&node.folder) {
                residents.entry(home.clone()).or_default().push(node.at);
            }
        }

        let (mut replaced, mut new) = (HashSet::default(), Vec::new());
        for (folder, home) in &mut self.0 {
            let mut others = residents.remove(folder).unwrap_or_default();
            let strays = home.complete_nodes(reader, model, folder, &mut others, view);
            if strays.is_empty() {
                continue;
            }
            home.covers = Covers::Deployments;
            let gone = replace::stood_in_for(model, &others, &strays);
            replaced.extend(gone.iter().map(|node| node.at));
            new.extend(
                strays.into_iter().map(|node| (folder, replace::closed_container(model, &gone, &node), node)),
            );
        }

        replace::remove(model, &replaced);
        for (folder, container, node) in new {
            let at = model.add(Node { is_finished: true, unpublished_by: container, ..node });
            model.finished.successors.insert(folder.clone(), at);
        }
    }

    /// The nearest home that has this folder.
    fn above(&self, folder: &str) -> Option<(&String, &Home)> {
        path::upwards(folder).find_map(|above| self.0.get_key_value(above))
    }
}

impl Home {
    /// Completes those of the `nodes` that were saved, and leaves the others in the list. Returns the saved nodes that are new.
    fn complete_nodes(
        &mut self,
        reader: &mut Reader<'_>,
        model: &mut Model,
        folder: &str,
        nodes: &mut Vec<NodeRef>,
        view: SnapshotView,
    ) -> Vec<Node> {
        let saved = saved::read(reader, &path::child(folder, FOLDER), &self.files);
        model.finished.files.extend(&self.files);
        let matches = matching::find(model, nodes, &saved);

        let mut strays = Vec::new();
        for (SavedNode { server, metas, .. }, at) in saved.into_iter().zip(matches) {
            let node = match (at, server) {
                (Some(at), Some(server)) => {
                    self.covers = Covers::Settings;
                    merge::complete(model, at, server, view);
                    model.nodes.get_mut(at)
                }
                (Some(at), None) => model.nodes.get_mut(at),
                (None, Some(server)) => {
                    strays.push(server);
                    strays.last_mut()
                }
                (None, None) => None,
            };
            match node {
                Some(node) => metas.into_iter().for_each(|meta| standalone::add_meta(node, meta)),
                None => metas.iter().for_each(|meta| saved::leave_out(reader, meta.file, saved::NO_NODE)),
            }
        }

        nodes.retain(|at| model.node(*at).is_none_or(|node| !node.is_finished));
        strays
    }
}

fn home_of_saved(file: &str) -> Option<&str> {
    if !file.contains(FOLDER) {
        return None;
    }
    path::folders_above(file).find(|folder| path::file_name(folder) == FOLDER).map(path::parent)
}
