//! Accounts for the commands of a script that edit or concatenate the property files of nodes.

use super::node_files::NodeFileIndex;
use crate::shared::prelude::*;
use crate::shared::shell::command_kinds::LocatedScript;
use kraftlint_knowledge::script::{PossibleEdits, ScriptEdit};
use kraftlint_model::Table;

/// Marks the settings that `script` may change as unknown, and the nodes whose files it merges into another as incomplete.
///
/// `script_names` are the file names of the scripts that are analysed separately. `is_started` tells whether any script starts a node.
pub(super) fn apply(
    nodes: &mut Table<NodeRef, Node>,
    index: &NodeFileIndex,
    script: &LocatedScript,
    script_names: &HashSet<&str>,
    is_started: &dyn Fn(NodeRef) -> bool,
) {
    mark_merged_files(nodes, index, script);

    let paths = ScriptPaths::new(index, script);
    for node_ref in distinct(paths.nodes_by_path.values().copied()) {
        let file = NodeFile {
            paths: &paths,
            node: node_ref,
            started_as: paths.started_configs().find(|config| paths.node_at(config) == Some(node_ref)),
            is_started_anywhere: is_started(node_ref),
        };
        let edits = script.script.possible_edits.iter().filter(|edit| file.is_relevant(edit, script_names));
        if let Some(node) = nodes.get_mut(node_ref) {
            node.mark_edited_unknown(&PossibleEdits::for_file(|path| file.is_at(path), edits));
        }
    }
}

/// Marks a node as incomplete if its file is only a part of another, as in `cat base.properties node.properties > server.properties`.
fn mark_merged_files(nodes: &mut Table<NodeRef, Node>, index: &NodeFileIndex, script: &LocatedScript) {
    for edit in &script.script.possible_edits {
        let appended = if edit.appends { edit.source.as_ref() } else { None };
        let parts = appended.into_iter().chain(edit.concatenated_files());
        for node_ref in parts.flat_map(|part| index.find_all(&script.folder, part)) {
            let Some(node) = nodes.get_mut(node_ref) else { continue };
            node.settings_gap.get_or_insert_with(|| {
                InputGap::new(edit.file.place(), GapCause::PartialFile, "its lines are added to another file")
            });
            node.clear_cache();
        }
    }
}

/// The paths in the edits and start commands of a script, resolved to nodes.
struct ScriptPaths<'s> {
    script: &'s LocatedScript,
    nodes_by_path: HashMap<&'s str, NodeRef>,
}

impl<'s> ScriptPaths<'s> {
    fn new(index: &NodeFileIndex, script: &'s LocatedScript) -> ScriptPaths<'s> {
        let edited =
            script.script.possible_edits.iter().flat_map(|edit| edit.source.iter().chain([&edit.file]));
        let started = script.script.starts.iter().filter_map(|start| start.config.as_ref());
        let nodes_by_path = edited
            .chain(started)
            .filter_map(|path| Some((path.as_str(), index.find(&script.folder, path)?)))
            .collect();
        ScriptPaths { script, nodes_by_path }
    }

    /// Returns the paths with which the script starts Kafka.
    fn started_configs(&self) -> impl Iterator<Item = &'s Text> {
        self.script.script.starts.iter().filter_map(|start| start.config.as_ref())
    }

    fn node_at(&self, path: &Text) -> Option<NodeRef> {
        self.nodes_by_path.get(path.as_str()).copied()
    }
}

/// The property file of one node, as one script refers to it.
struct NodeFile<'s> {
    paths: &'s ScriptPaths<'s>,
    node: NodeRef,
    /// The path with which this script starts the node, if it does.
    started_as: Option<&'s Text>,
    /// Whether this or another script starts the node.
    is_started_anywhere: bool,
}

impl NodeFile<'_> {
    /// Returns `true` if `path` refers to this file. A path that resolves to no node may be another spelling of the started path.
    fn is_at(&self, path: &Text) -> bool {
        match (self.paths.node_at(path), self.started_as) {
            (Some(node), _) => node == self.node,
            (None, Some(config)) => {
                path.as_str().ends_with(".properties") && script::may_be_same(path.as_str(), config.as_str())
            }
            (None, None) => false,
        }
    }

    /// Returns `true` if `edit` may change this file, or a copy of it from which the node runs.
    fn is_relevant(&self, edit: &ScriptEdit, script_names: &HashSet<&str>) -> bool {
        if !edit.certainly_writes {
            return self.may_be_changed_by_program(edit, script_names);
        }

        if self.is_at(&edit.file) {
            // After `cp node1.properties server.properties`, the checked file is the result, or one of several that are each checked.
            let is_unchanged_copy = !edit.changes_content
                && edit.source.iter().all(|source| source.as_str().contains(".properties"));
            return self.started_as.is_some() || !is_unchanged_copy;
        }

        // The edit writes another file. Unless that is a node of its own, it may be the copy from which this node runs.
        let target_is_started =
            || self.paths.started_configs().any(|config| config.as_str() == edit.file.as_str());
        let writes_other_node =
            self.paths.node_at(&edit.file).is_some() || (self.is_started_anywhere && target_is_started());
        !writes_other_node
    }

    /// Returns `true` if the program to which `edit` passes a path may change this file or a copy of it.
    ///
    /// A script among `script_names` is analysed separately, so calling it only counts if it is passed this very file.
    fn may_be_changed_by_program(&self, edit: &ScriptEdit, script_names: &HashSet<&str>) -> bool {
        // If the script does not start the node, a program that is no editor more likely deploys the file than changes it.
        if self.started_as.is_none() {
            let is_editor = matches!(
                edit.program(),
                "awk" | "gawk" | "perl" | "crudini" | "ed" | "ex" | "patch" | "sponge"
            );
            return is_editor && self.is_at(&edit.file);
        }

        // The name of a called script is the first word, or the second after `bash`.
        let calls_analysed_script =
            edit.words.iter().take(2).any(|word| script_names.contains(path::file_name(word.as_str())));
        self.is_at(&edit.file) || !calls_analysed_script
    }
}
