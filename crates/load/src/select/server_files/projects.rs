//! An index of the Compose projects and `docker run` scripts with nodes, for finding the containers that a property file relates to.

use std::borrow::Cow;

use super::servers::ServerFile;
use crate::shared::prelude::*;
use crate::shared::properties::same_node::{self, HostAndPort};
use kraftlint_model::{DeploymentRef, Platform};

/// The most projects that are indexed for one voter in one folder. This bounds the comparisons for each file.
const MAX_PROJECTS_PER_VOTER: usize = 16;

/// The number of folders that a project is *near*: its own, and the two above it.
const NEAR_FOLDER_COUNT: usize = 3;

/// A Compose project, or the containers that a script starts with `docker run`, with at least one node.
pub(super) struct NearbyProject<'m> {
    pub(super) deployment: DeploymentRef,
    pub(super) folder: &'m str,
    pub(super) first_node: &'m Node,
    pub(super) nodes: Vec<&'m Node>,
    /// Whether the id of one of the nodes is unknown. Such a node may run with any file.
    pub(super) has_unknown_node: bool,
    controller_count: usize,
    /// The nodes by their host names on the container networks, in lower case.
    nodes_by_host_name: HashMap<Cow<'m, str>, &'m Node>,
    /// The deepest folder that contains all property files that the nodes mount.
    mount_folder: Option<&'m str>,
}

impl<'m> NearbyProject<'m> {
    fn new(deployment: DeploymentRef, first_node: &'m Node) -> NearbyProject<'m> {
        NearbyProject {
            deployment,
            folder: first_node.folder.as_str(),
            first_node,
            nodes: Vec::new(),
            has_unknown_node: false,
            controller_count: 0,
            nodes_by_host_name: HashMap::default(),
            mount_folder: None,
        }
    }

    fn add_node(&mut self, node: &'m Node, process: &'m Process, sources: &'m Sources) {
        self.nodes.push(node);
        self.has_unknown_node |= node.id().is_none();
        self.controller_count += usize::from(node.is_meant_as_controller());
        self.nodes_by_host_name.extend(host_names(process).map(|name| (name, node)));

        for file in &node.mounted_files {
            let folder = path::parent(sources.name(*file));
            self.mount_folder = Some(path::common_folder(self.mount_folder.unwrap_or(folder), folder));
        }
    }

    pub(super) fn has_host_name(&self, host: &str) -> bool {
        self.nodes_by_host_name.contains_key(host)
    }

    /// Returns the container whose host name is in a listener of `node`.
    pub(super) fn container_named_by(&self, node: &Node) -> Option<&'m Node> {
        same_node::listener_hosts(node).find_map(|host| self.nodes_by_host_name.get(&*host).copied())
    }

    /// Returns `true` if the project has at least as many controllers as `node` lists voters.
    pub(super) fn has_all_controllers(&self, node: &Node) -> bool {
        node.quorum_addresses().is_some_and(|voters| voters.len() <= self.controller_count)
    }

    /// Returns `true` if `file` is below the folder from which the project's nodes mount their property files.
    pub(super) fn mounts_files_near(&self, file: &ServerFile) -> bool {
        self.mount_folder.is_some_and(|folder| path::is_below(&file.path, folder))
    }
}

/// All projects with nodes, and lookup tables for their containers. The first element of each tuple key is a folder.
#[derive(Default)]
pub(super) struct NearbyProjects<'m> {
    by_deployment: HashMap<DeploymentRef, NearbyProject<'m>>,
    /// The first node of each project that lists a voter, under the node's folder and the project's mount folder.
    nodes_by_voter: HashMap<(&'m str, HostAndPort<'m>), Vec<&'m Node>>,
    /// The projects that list a voter other than loopback, under each folder that they are near. Each host may have its own project.
    projects_by_voter: HashMap<(&'m str, HostAndPort<'m>), Vec<DeploymentRef>>,
    nodes_by_advertised_address: HashMap<(&'m str, HostAndPort<'m>), &'m Node>,
    nodes_by_id: HashMap<(&'m str, i32), &'m Node>,
    nodes_by_host_name: HashMap<(&'m str, Cow<'m, str>), &'m Node>,
    /// The nodes by the parent of their folder, their voter list and their id.
    nodes_by_parent_folder: HashMap<(&'m str, &'m str, i32), &'m Node>,
    /// The files that containers mount, and the mounted folders in which they may read any file.
    readable_paths: HashSet<&'m str>,
    /// The folders of all deployments, including those without nodes.
    deployment_folders: HashSet<&'m str>,
    folders_near_projects: HashSet<&'m str>,
}

impl<'m> NearbyProjects<'m> {
    pub(super) fn new(model: &'m Model, sources: &'m Sources) -> NearbyProjects<'m> {
        let mut projects = NearbyProjects::default();
        projects
            .deployment_folders
            .extend(model.deployments.iter().map(|deployment| deployment.folder.as_str()));

        let mut with_known_node_id = HashSet::default();
        for node in &model.nodes {
            projects.readable_paths.extend(node.mounted_files.iter().map(|file| sources.name(*file)));
            let Some((process_ref, process)) = node.process.zip(model.process_of(node)) else { continue };
            if node.id().is_some() {
                with_known_node_id.insert(process_ref);
            }
            // A node with a `host` comes from a template that was rendered for that machine.
            if node.host.is_none()
                && matches!(model.platform(node.process), Platform::Compose | Platform::DockerRun)
            {
                projects.add_node(process_ref.deployment, node, process, sources);
            }
        }

        // Unless its node id is known, a container may take its settings from any file in a mounted folder.
        for (process_ref, process) in model.processes() {
            let mounted = process.mounts.iter().filter_map(Mount::source_in_project);
            let readable = mounted
                .filter(|path| path.ends_with(".properties") || !with_known_node_id.contains(&process_ref));
            projects.readable_paths.extend(readable);
        }
        projects
    }

    fn add_node(
        &mut self,
        deployment: DeploymentRef,
        node: &'m Node,
        process: &'m Process,
        sources: &'m Sources,
    ) {
        let project =
            self.by_deployment.entry(deployment).or_insert_with(|| NearbyProject::new(deployment, node));
        project.add_node(node, process, sources);
        let mount_folder = project.mount_folder;
        self.index_voters(deployment, node, mount_folder);

        let folder = node.folder.as_str();
        self.folders_near_projects.extend(path::upwards(folder).take(NEAR_FOLDER_COUNT));
        self.nodes_by_advertised_address
            .extend(remote_addresses(node).map(|address| ((folder, address), node)));
        self.nodes_by_host_name.extend(host_names(process).map(|name| ((folder, name), node)));
        if let Some((id, voters)) = node.id().zip(same_node::coordinator_addresses(node)) {
            self.nodes_by_id.insert((folder, id), node);
            self.nodes_by_parent_folder.insert((path::parent(folder), voters, id), node);
        }
    }

    /// Adds `node` and its project to `nodes_by_voter` and `projects_by_voter`, under each voter that the node lists.
    fn index_voters(&mut self, deployment: DeploymentRef, node: &'m Node, mount_folder: Option<&'m str>) {
        let node_folder = node.folder.as_str();
        for voter in node.quorum_addresses().unwrap_or_default() {
            if !address::is_loopback(&voter.host) {
                for folder in path::upwards(node_folder).take(NEAR_FOLDER_COUNT) {
                    let projects =
                        self.projects_by_voter.entry((folder, (voter.host.clone(), voter.port))).or_default();
                    if projects.len() < MAX_PROJECTS_PER_VOTER && !projects.contains(&deployment) {
                        projects.push(deployment);
                    }
                }
            }

            for folder in mount_folder.into_iter().chain([node_folder]) {
                let nodes =
                    self.nodes_by_voter.entry((folder, (voter.host.clone(), voter.port))).or_default();
                if nodes.len() < MAX_PROJECTS_PER_VOTER
                    && nodes.iter().all(|other| other.project() != Some(deployment))
                {
                    nodes.push(node);
                }
            }
        }
    }

    /// Returns `true` if a container mounts the file, or may pick it from a mounted folder.
    pub(super) fn may_read(&self, file: &ServerFile) -> bool {
        path::upwards(&file.path).any(|path| self.readable_paths.contains(path))
    }

    /// Returns the nearest project above the file that has a voter in common with it.
    pub(super) fn project_sharing_voter(&self, file: &ServerFile) -> Option<&NearbyProject<'m>> {
        self.project_of(self.peers_sharing_voter(file).first()?)
    }

    /// Returns one node of each project that has a voter in common with the file, from the nearest folder above it that has any.
    pub(super) fn peers_sharing_voter(&self, file: &ServerFile) -> Vec<&'m Node> {
        let voters = file.node.quorum_addresses().unwrap_or_default();
        for folder in path::upwards(file.folder()) {
            for voter in &voters {
                if let Some(nodes) = self.nodes_by_voter.get(&(folder, (voter.host.clone(), voter.port))) {
                    return nodes.clone();
                }
            }
        }
        Vec::new()
    }

    /// Returns all nodes of the projects that list the file's first non-loopback voter with a match in the nearest folder, up to
    /// `MAX_PROJECTS_PER_VOTER` projects.
    pub(super) fn containers_with_voter_of(&self, file: &ServerFile) -> Vec<&'m Node> {
        let voters = file.node.quorum_addresses().unwrap_or_default();
        for folder in path::upwards(file.folder()) {
            for voter in &voters {
                if let Some(deployments) =
                    self.projects_by_voter.get(&(folder, (voter.host.clone(), voter.port)))
                {
                    let projects =
                        deployments.iter().filter_map(|deployment| self.by_deployment.get(deployment));
                    return projects.flat_map(|project| &project.nodes).copied().collect();
                }
            }
        }
        Vec::new()
    }

    /// Returns the nearest container above the file whose host name is in one of the file's listeners.
    ///
    /// Returns `None` if that container's project lacks controllers, or has a node whose id is unknown.
    pub(super) fn named_container_in_whole_cluster(&self, file: &ServerFile) -> Option<&'m Node> {
        let container_in = |folder| {
            same_node::listener_hosts(&file.node)
                .find_map(|host| self.nodes_by_host_name.get(&(folder, host)).copied())
        };
        let container = path::upwards(file.folder()).find_map(container_in)?;
        let project = self.project_of(container)?;
        (project.has_all_controllers(container) && !project.has_unknown_node).then_some(container)
    }

    pub(super) fn project_of(&self, container: &Node) -> Option<&NearbyProject<'m>> {
        self.by_deployment.get(&container.project()?)
    }

    /// Returns `true` if a project is at most two levels below the file's folder, or below any folder above it.
    pub(super) fn has_project_near(&self, file: &ServerFile) -> bool {
        path::upwards(file.folder()).any(|folder| self.folders_near_projects.contains(folder))
    }

    /// Returns `true` if any deployment, with or without nodes, is in `folder`.
    pub(super) fn has_deployment_in(&self, folder: &str) -> bool {
        self.deployment_folders.contains(folder)
    }

    /// Returns the container in the project's folder that advertises one of the addresses that `node` advertises.
    pub(super) fn container_advertising(&self, project: &NearbyProject<'m>, node: &Node) -> Option<&'m Node> {
        remote_addresses(node)
            .find_map(|address| self.nodes_by_advertised_address.get(&(project.folder, address)).copied())
    }

    /// Returns the container in the project's folder that has the id of `node`.
    pub(super) fn container_with_id(&self, project: &NearbyProject<'m>, node: &Node) -> Option<&'m Node> {
        self.nodes_by_id.get(&(project.folder, node.id()?)).copied()
    }

    /// Returns the container with the id and the voter list of `node`, in the project's folder or a sibling of that folder.
    pub(super) fn sibling_container_with_id(
        &self,
        project: &NearbyProject<'m>,
        node: &Node,
    ) -> Option<&'m Node> {
        let key = (path::parent(project.folder), same_node::coordinator_addresses(node)?, node.id()?);
        self.nodes_by_parent_folder.get(&key).copied()
    }
}

/// Returns the names by which other containers reach `process`, in lower case.
pub(super) fn host_names(process: &Process) -> impl Iterator<Item = Cow<'_, str>> {
    process.instance.endpoints.iter().map(|endpoint| address::to_lower_case(endpoint.host.as_str()))
}

/// Returns the addresses that the node advertises, except for loopback addresses.
fn remote_addresses(node: &Node) -> impl Iterator<Item = HostAndPort<'_>> {
    same_node::advertised_addresses(node).filter(|(host, _)| !address::is_loopback(host))
}
