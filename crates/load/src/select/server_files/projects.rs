//! The Compose projects with nodes, indexed by how a property file near them may relate to them.

use std::borrow::Cow;

use super::servers::ServerFile;
use crate::shared::prelude::*;
use crate::shared::properties::same_node::{self, HostAndPort};
use kraftlint_model::{DeploymentRef, Platform};

/// A file is compared with this many projects that have one of its voters.
const MOST_COMPARED: usize = 16;

/// A project is near its own folder, and the two above it.
const NEAR: usize = 3;

pub(super) struct NearbyProject<'m> {
    pub(super) at: DeploymentRef,
    pub(super) folder: &'m str,
    pub(super) first: &'m Node,
    pub(super) nodes: Vec<&'m Node>,
    /// The id of one of its nodes is unknown, so that node may run with any file.
    pub(super) has_unknown_node: bool,
    controllers: usize,
    /// Its nodes by their names on their networks, in lower case.
    names: HashMap<Cow<'m, str>, &'m Node>,
    /// The folder with all files that its nodes mount.
    mounted: Option<&'m str>,
}

impl<'m> NearbyProject<'m> {
    fn new(at: DeploymentRef, first: &'m Node) -> NearbyProject<'m> {
        let (folder, names) = (first.folder.as_str(), HashMap::default());
        NearbyProject {
            at,
            folder,
            first,
            nodes: Vec::new(),
            has_unknown_node: false,
            controllers: 0,
            names,
            mounted: None,
        }
    }

    fn add(&mut self, node: &'m Node, process: &'m Process, sources: &'m Sources) {
        self.nodes.push(node);
        self.has_unknown_node |= node.id().is_none();
        self.controllers += usize::from(node.is_meant_as_controller());
        self.names
            .extend(process.instance.endpoints.iter().map(|own| (address::lower(own.host.as_str()), node)));

        for file in &node.mounted_files {
            let folder = path::parent(sources.name(*file));
            self.mounted = Some(path::common(self.mounted.unwrap_or(folder), folder));
        }
    }

    pub(super) fn has_name(&self, host: &str) -> bool {
        self.names.contains_key(host)
    }

    /// The container whose name is in a listener of `node`.
    pub(super) fn called_like(&self, node: &Node) -> Option<&'m Node> {
        same_node::hosts(node).find_map(|host| self.names.get(&*host).copied())
    }

    pub(super) fn has_all_controllers(&self, node: &Node) -> bool {
        node.quorum_addresses().is_some_and(|voters| voters.len() <= self.controllers)
    }

    pub(super) fn mounts_files_beside(&self, file: &ServerFile) -> bool {
        self.mounted.is_some_and(|folder| path::is_below(&file.path, folder))
    }
}

/// Each key starts with a folder.
#[derive(Default)]
pub(super) struct NearbyProjects<'m> {
    all: HashMap<DeploymentRef, NearbyProject<'m>>,
    /// The first node of each project that lists the voter.
    by_voter: HashMap<(&'m str, HostAndPort<'m>), Vec<&'m Node>>,
    /// The projects that list a voter, also under the two folders above their own. Each host may have a project.
    near_voter: HashMap<(&'m str, HostAndPort<'m>), Vec<DeploymentRef>>,
    by_advertised: HashMap<(&'m str, HostAndPort<'m>), &'m Node>,
    by_id: HashMap<(&'m str, i32), &'m Node>,
    by_name: HashMap<(&'m str, Cow<'m, str>), &'m Node>,
    /// By the folder above that of the node, its voter list and its id.
    neighbours: HashMap<(&'m str, &'m str, i32), &'m Node>,
    /// The files that containers mount, and the folders in which they may read any file.
    readable: HashSet<&'m str>,
    /// The folders of all deployments, also of those without nodes.
    folders: HashSet<&'m str>,
    with_nodes: HashSet<&'m str>,
}

impl<'m> NearbyProjects<'m> {
    pub(super) fn of(model: &'m Model, sources: &'m Sources) -> NearbyProjects<'m> {
        let mut projects = NearbyProjects::default();
        let mut understood = HashSet::default();
        projects.folders.extend(model.deployments.iter().map(|deployment| deployment.folder.as_str()));

        for node in &model.nodes {
            projects.readable.extend(node.mounted_files.iter().map(|file| sources.name(*file)));
            let Some((at, process)) = node.process.zip(model.process_of(node)) else { continue };
            if node.id().is_some() {
                understood.insert(at);
            }
            if node.host.is_some()
                || !matches!(model.platform(node.process), Platform::Compose | Platform::DockerRun)
            {
                continue;
            }

            let project =
                projects.all.entry(at.deployment).or_insert_with(|| NearbyProject::new(at.deployment, node));
            project.add(node, process, sources);
            let mounted = project.mounted;
            projects.with_nodes.extend(path::upwards(&node.folder).take(NEAR));
            projects.index(at.deployment, node, mounted);
            let names = process.instance.endpoints.iter().map(|own| address::lower(own.host.as_str()));
            projects.by_name.extend(names.map(|name| ((node.folder.as_str(), name), node)));
        }

        for (at, process) in model.processes() {
            let mounted = process.mounts.iter().filter_map(Mount::beside);
            projects
                .readable
                .extend(mounted.filter(|path| path.ends_with(".properties") || !understood.contains(&at)));
        }
        projects
    }

    fn index(&mut self, project: DeploymentRef, node: &'m Node, mounted: Option<&'m str>) {
        let folder = node.folder.as_str();
        for voter in node.quorum_addresses().unwrap_or_default() {
            for folder in path::upwards(folder).take(NEAR).filter(|_| !address::is_loopback(&voter.host)) {
                let listing = self.near_voter.entry((folder, (voter.host.clone(), voter.port))).or_default();
                if listing.len() < MOST_COMPARED && !listing.contains(&project) {
                    listing.push(project);
                }
            }
            for folder in mounted.into_iter().chain([folder]) {
                let listing = self.by_voter.entry((folder, (voter.host.clone(), voter.port))).or_default();
                if listing.len() < MOST_COMPARED
                    && listing.iter().all(|other| other.project() != Some(project))
                {
                    listing.push(node);
                }
            }
        }
        self.by_advertised.extend(advertised(node).map(|address| ((folder, address), node)));

        if let Some((id, voters)) = node.id().zip(same_node::coordinator(node)) {
            self.by_id.insert((folder, id), node);
            self.neighbours.insert((path::parent(folder), voters, id), node);
        }
    }

    /// Does a container mount the file, or may one pick it from a mounted folder?
    pub(super) fn may_read(&self, file: &ServerFile) -> bool {
        path::upwards(&file.path).any(|path| self.readable.contains(path))
    }

    /// The nearest project above a file that has a voter in common with it.
    pub(super) fn around(&self, file: &ServerFile) -> Option<&NearbyProject<'m>> {
        self.project_of(self.sharing_voter(file).first()?)
    }

    /// A node of each project that has a voter in common with a file, in the nearest folder above it.
    pub(super) fn sharing_voter(&self, file: &ServerFile) -> Vec<&'m Node> {
        let voters = file.node.quorum_addresses().unwrap_or_default();
        for folder in path::upwards(file.folder()) {
            for voter in &voters {
                if let Some(nodes) = self.by_voter.get(&(folder, (voter.host.clone(), voter.port))) {
                    return nodes.clone();
                }
            }
        }
        Vec::new()
    }

    /// The nodes of the nearest projects that have a voter in common with a file, loopback aside.
    pub(super) fn containers_with_voter_of(&self, file: &ServerFile) -> Vec<&'m Node> {
        let voters = file.node.quorum_addresses().unwrap_or_default();
        let in_folder = |folder| {
            voters.iter().find_map(|voter| self.near_voter.get(&(folder, (voter.host.clone(), voter.port))))
        };
        let projects = path::upwards(file.folder()).find_map(in_folder).into_iter().flatten();
        projects.filter_map(|at| self.all.get(at)).flat_map(|project| &project.nodes).copied().collect()
    }

    /// The container whose name is in a listener of a file, in the nearest folder above it. Its project has all controllers.
    pub(super) fn called_like_near(&self, file: &ServerFile) -> Option<&'m Node> {
        let in_folder =
            |folder| same_node::hosts(&file.node).find_map(|host| self.by_name.get(&(folder, host)).copied());
        let container = path::upwards(file.folder()).find_map(in_folder)?;
        let project = self.project_of(container)?;
        (project.has_all_controllers(container) && !project.has_unknown_node).then_some(container)
    }

    pub(super) fn project_of(&self, container: &Node) -> Option<&NearbyProject<'m>> {
        self.all.get(&container.project()?)
    }

    /// Whether a project with nodes is near the folder of a file, or near one above it.
    pub(super) fn has_one_near(&self, file: &ServerFile) -> bool {
        path::upwards(file.folder()).any(|folder| self.with_nodes.contains(folder))
    }

    /// Whether any deployment is in this folder.
    pub(super) fn has_folder(&self, folder: &str) -> bool {
        self.folders.contains(folder)
    }

    /// The container in the project's folder that advertises an address of `node`.
    pub(super) fn advertising_like(&self, project: &NearbyProject<'m>, node: &Node) -> Option<&'m Node> {
        advertised(node).find_map(|address| self.by_advertised.get(&(project.folder, address)).copied())
    }

    /// The container in the project's folder with the id of `node`.
    pub(super) fn with_id_in(&self, project: &NearbyProject<'m>, node: &Node) -> Option<&'m Node> {
        self.by_id.get(&(project.folder, node.id()?)).copied()
    }

    /// A container in that folder or one beside it, with the id and the voters of `node`.
    pub(super) fn with_id_beside(&self, project: &NearbyProject<'m>, node: &Node) -> Option<&'m Node> {
        self.neighbours
            .get(&(path::parent(project.folder), same_node::coordinator(node)?, node.id()?))
            .copied()
    }
}

/// The advertised addresses that say where a node is.
fn advertised(node: &Node) -> impl Iterator<Item = HostAndPort<'_>> {
    same_node::advertised(node).filter(|(host, _)| !address::is_loopback(host))
}
