//! An index of the Compose projects by the files, folders and names with which a command can select them.

use std::sync::Arc;

use super::concerned_nodes::ConcernedNodes;
use super::wrappers::WrapperFunctions;
use crate::diff::node_inputs::harmless::HarmlessCommands;
use crate::shared::prelude::*;
use kraftlint_model::Platform;
use kraftlint_reading::compose::is_default_file;

/// The nodes of the projects that each path or name selects. A list is empty if those projects only have other programs.
pub(super) type NodesByProjectKey<'p> = HashMap<&'p str, ConcernedNodes>;

/// The Compose projects that a command may act on, and the shell functions through which it may do so.
pub(super) struct CallableProjects<'p> {
    reader: &'p Reader<'p>,
    /// The nodes by the path of each file of their project.
    pub(super) by_file: NodesByProjectKey<'p>,
    /// The nodes by the working directory in which Compose selects their project.
    pub(super) by_folder: NodesByProjectKey<'p>,
    /// The nodes by the name of their project, and by the last path component of its folder and files.
    pub(super) by_name: NodesByProjectKey<'p>,
    /// The nodes of all Compose projects.
    pub(super) all_nodes: ConcernedNodes,
    pub(super) wrappers: WrapperFunctions,
    pub(super) harmless: HarmlessCommands<'p>,
}

impl<'p> CallableProjects<'p> {
    pub(super) fn new(reader: &'p Reader<'p>, model: &'p Model) -> CallableProjects<'p> {
        let mut projects = CallableProjects {
            reader,
            by_file: HashMap::default(),
            by_folder: HashMap::default(),
            by_name: HashMap::default(),
            all_nodes: ConcernedNodes::default(),
            wrappers: WrapperFunctions::find(reader),
            harmless: HarmlessCommands::new(model),
        };
        for (project_ref, project) in model.deployments.entries() {
            if matches!(project.platform, Platform::Compose) {
                projects.add(project, &Vec::from_iter(model.nodes_of(project_ref).map(|node| node.node_ref)));
            }
        }
        projects
    }

    /// Lists the `nodes` of `project` under each file, folder and name that selects it, and among all nodes.
    fn add(&mut self, project: &'p Deployment, nodes: &[NodeRef]) {
        let folder = project.start_folder.as_ref().unwrap_or(&project.folder);
        let service_files = project.processes.iter().map(|service| service.file);
        for file in distinct(project.files.iter().copied().chain(service_files)) {
            let file = self.reader.sources.name(file);
            add_nodes(&mut self.by_file, file, nodes);
            add_nodes(&mut self.by_name, path::file_name(file), nodes);
            // A folder selects the project if Compose finds its file without `-f`, or if the project is known to be started there.
            if is_default_file(path::file_name(file)) || project.start_folder.is_some() {
                add_nodes(&mut self.by_folder, folder, nodes);
            }
        }

        for name in project.name.as_deref().into_iter().chain([path::file_name(folder)]) {
            add_nodes(&mut self.by_name, name, nodes);
        }
        Arc::make_mut(&mut self.all_nodes).extend(nodes);
    }

    /// Returns `false` if `text` certainly neither runs Compose for a node nor prunes volumes. This is fast enough for whole files.
    pub(super) fn may_be_called_in(&self, text: &str) -> bool {
        // "ompose" matches both `compose` and `dockerCompose`.
        !self.all_nodes.is_empty()
            && (contains_any(text, &["ompose", "COMPOSE", "prune"]) || self.wrappers.may_be_called_in(text))
    }

    /// Returns all Compose nodes if `statement` prunes volumes, which removes those of any node that is down at that moment.
    pub(super) fn nodes_pruned_by(&self, statement: &str) -> Option<&ConcernedNodes> {
        let prunes_volumes = statement.contains("volume prune")
            || (statement.contains("system prune") && statement.contains("--volumes"));
        if prunes_volumes && !self.all_nodes.is_empty() { Some(&self.all_nodes) } else { None }
    }

    /// Returns the nodes that `index` has for a path that is `written` in `calling_file`.
    ///
    /// A relative path is tried from each folder above the file. Other paths are taken to be on a server, where only the last
    /// component is the same as in the repository.
    pub(super) fn resolve_path<'s>(
        &'s self,
        index: &'s NodesByProjectKey<'s>,
        calling_file: &str,
        written: &str,
    ) -> Option<&'s ConcernedNodes> {
        let by_last_component = self.by_name.get(path::file_name(written));
        if written.starts_with('/') {
            return by_last_component;
        }

        for resolved in path::folders_above(calling_file).map(|folder| path::join(folder, written)) {
            if let Some(nodes) = index.get(resolved.as_str()) {
                return Some(nodes);
            }
            // The path leads to a folder in the repository that has no project.
            if self.reader.files.kind(&resolved) == Kind::Directory {
                return None;
            }
        }
        by_last_component
    }
}

fn add_nodes<'p>(index: &mut NodesByProjectKey<'p>, key: &'p str, nodes: &[NodeRef]) {
    Arc::make_mut(index.entry(key).or_default()).extend(nodes);
}
