//! Finds drafts: property files that nothing uses, and that repeat a node of a cluster which runs entirely in one deployment.
//!
//! A container that is only one machine of its cluster has no drafts, because either it or the property file may be what runs.

use std::borrow::Cow;

use super::projects::host_names;
use super::references::find_referenced;
use super::servers::ServerFile;
use crate::shared::prelude::*;
use crate::shared::properties::same_node::{self, advertised_addresses};
use kraftlint_model::DeploymentRef;

/// The most containers that a file is compared with for its id, and for each of its hosts.
const MAX_COMPARED_CONTAINERS: usize = 16;

/// Returns the drafts among the unmounted `files`, each with the container that it repeats.
pub(super) fn find_drafts<'s: 'm, 'm>(
    reader: &Reader<'_>,
    model: &'m Model,
    files: &[&'s ServerFile],
) -> Vec<(&'s ServerFile, &'m Node)> {
    if files.is_empty() {
        return Vec::new();
    }

    let containers = ContainerIndex::new(model);
    let mut drafts = Vec::new();
    for &file in files {
        if !file.is_declared_or_used(reader)
            && let Some(container) = containers.find_repeated_by(file)
        {
            drafts.push((file, container));
        }
    }
    if drafts.is_empty() {
        return Vec::new();
    }

    let referenced = find_referenced(reader, model, drafts.iter().map(|(file, _)| *file));
    drafts.retain(|(file, _)| !referenced.contains(&file.file));
    remove_needed_files(&mut drafts, files);
    drafts
}

/// Removes the `drafts` that form a cluster with one of the other `files`, so that no cluster loses only some of its nodes.
fn remove_needed_files(drafts: &mut Vec<(&ServerFile, &Node)>, files: &[&ServerFile]) {
    let draft_ids: HashSet<FileId> = drafts.iter().map(|(file, _)| file.file).collect();

    let mut needed = HashSet::default();
    for file in files.iter().filter(|file| !draft_ids.contains(&file.file) && needs_other_files(&file.node)) {
        for home in file_homes(file) {
            needed.extend(coordinators(&file.node).into_iter().map(|coordinator| (home, coordinator)));
        }
    }

    drafts.retain(|(file, container)| {
        let home = container_home(container);
        !coordinators(&file.node).into_iter().any(|coordinator| needed.contains(&(home, coordinator)))
    });
}

/// Returns `false` for a controller that is the only voter, and for a broker whose voters are remote, so that it can join containers.
fn needs_other_files(node: &Node) -> bool {
    let Some(voters) = node.quorum_addresses() else { return true };
    if node.is_meant_as_controller() {
        return voters.len() > 1;
    }
    voters.iter().any(|voter| address::is_loopback(&voter.host))
}

/// The address of a voter, or a whole `zookeeper.connect` value with the port [`NO_PORT`].
type Coordinator<'n> = same_node::HostAndPort<'n>;

/// The port for a `zookeeper.connect` value, which is compared as a whole and not split into hosts and ports.
const NO_PORT: u16 = 0;

/// Returns the node's voters, or else its ZooKeeper.
fn coordinators(node: &Node) -> Vec<Coordinator<'_>> {
    match node.quorum_addresses() {
        Some(voters) => voters.into_iter().map(|voter| (voter.host, voter.port)).collect(),
        None => {
            Vec::from_iter(same_node::zookeeper_connect(node).map(|servers| (Cow::from(servers), NO_PORT)))
        }
    }
}

/// Returns the two [home folders](by_name::application_root) in which the file's containers may be.
///
/// The second is needed for a file in `config/kafka1/`, whose Compose file is above `config/`.
fn file_homes(file: &ServerFile) -> [&str; 2] {
    let home = by_name::application_root(file.folder());
    [home, by_name::application_root(path::parent(home))]
}

/// Returns the container's [home folder](by_name::application_root), skipping a folder that only holds Kubernetes manifests.
fn container_home(container: &Node) -> &str {
    let home = by_name::application_root(&container.folder);
    match path::file_name(home) {
        "k8s" | "kubernetes" | "manifests" => by_name::application_root(path::parent(home)),
        _ => home,
    }
}

/// A summary of the nodes of one deployment.
#[derive(Default)]
struct DeploymentSummary<'m> {
    /// The number of nodes that are controllers, or whose roles are unknown.
    controller_count: usize,
    /// The host names of the nodes, and the hosts in their listeners and voter lists, in lower case.
    hosts: HashSet<Cow<'m, str>>,
    /// Whether one of the nodes may be meant to get its settings from a file that it is not known to mount.
    may_need_file: bool,
}

impl DeploymentSummary<'_> {
    fn has_host(&self, host: &str) -> bool {
        // In Kubernetes, the name of a pod or a Service may be followed by its domain: `kafka.default.svc`.
        let is_in_kubernetes = host.split('.').any(|label| label == "svc");
        let first_label = host.split('.').next().unwrap_or(host);
        self.hosts.contains(host) || (is_in_kubernetes && self.hosts.contains(first_label))
    }

    /// Returns `true` if `node` lists more voters than the deployment has controllers.
    fn lacks_voters_of(&self, node: &Node) -> bool {
        node.quorum_addresses().is_some_and(|voters| voters.len() > self.controller_count)
    }
}

/// The nodes that run in containers, by their [home folder](container_home) and their id or host.
#[derive(Default)]
struct ContainerIndex<'m> {
    deployments: HashMap<DeploymentRef, DeploymentSummary<'m>>,
    by_id: HashMap<(&'m str, i32), Vec<&'m Node>>,
    by_host: HashMap<(&'m str, Cow<'m, str>), Vec<&'m Node>>,
}

impl<'m> ContainerIndex<'m> {
    fn new(model: &'m Model) -> ContainerIndex<'m> {
        let mut index = ContainerIndex::default();
        for node in model.nodes.iter().filter(|node| node.host.is_none() && !model.is_in_workflow(node)) {
            if let Some((process_ref, process)) = node.process.zip(model.process_of(node)) {
                index.add(process_ref.deployment, node, process);
            }
        }
        index
    }

    fn add(&mut self, deployment: DeploymentRef, node: &'m Node, process: &'m Process) {
        let summary = self.deployments.entry(deployment).or_default();
        summary.controller_count += usize::from(node.roles().is_none() || node.is_meant_as_controller());
        summary.may_need_file |= may_need_file(node, process);

        let names = host_names(process).chain(process.instance.numbered_name().map(Cow::from));
        let hosts = distinct(names.chain(same_node::listener_hosts(node)));
        summary.hosts.extend(hosts.iter().cloned().chain(remote_voter_hosts(node)));

        let home = container_home(node);
        if let Some(id) = node.id() {
            self.by_id.entry((home, id)).or_default().push(node);
        }
        for host in hosts {
            self.by_host.entry((home, host)).or_default().push(node);
        }
    }

    /// Returns the container that `file` repeats. Containers with the file's host are tried before those with its id.
    fn find_repeated_by(&self, file: &'m ServerFile) -> Option<&'m Node> {
        let node = &file.node;
        for home in file_homes(file) {
            let mut lists = Vec::new();
            // A broker with a container's host but another id may be an additional broker that was copied from the container.
            if node.id().is_none() || node.is_meant_as_controller() {
                lists.extend(
                    same_node::listener_hosts(node).filter_map(|host| self.by_host.get(&(home, host))),
                );
            }
            lists.extend(node.id().and_then(|id| self.by_id.get(&(home, id))));

            let mut candidates = lists.into_iter().flat_map(|list| list.iter().take(MAX_COMPARED_CONTAINERS));
            if let Some(container) = candidates.find(|container| self.is_same_node(file, container)) {
                return Some(container);
            }
        }
        None
    }

    /// Returns `true` if the container's deployment is a whole cluster, and `file` describes that container rather than another node.
    fn is_same_node(&self, file: &ServerFile, container: &Node) -> bool {
        let node = &file.node;
        let Some(deployment) =
            container.process.and_then(|process| self.deployments.get(&process.deployment))
        else {
            return false;
        };
        // A deployment that lacks a file or a voter may need this file.
        if deployment.may_need_file
            || deployment.lacks_voters_of(node)
            || deployment.lacks_voters_of(container)
        {
            return false;
        }
        // A host outside the deployment, or a path such as `prod/`, shows that the file is for another machine.
        if same_node::listener_hosts(node).any(|host| !deployment.has_host(&host))
            || file.is_for_other_stage_than(container)
        {
            return false;
        }

        // The file's hosts are all in the deployment, so only other ports can make it another node.
        if same_node::listener_hosts(node).next().is_some() {
            let has_known_ports = container.lookup("listeners").known().is_some();
            return !has_known_ports || !same_node::have_disjoint_ports(node, container);
        }

        // The file's listeners name no host, so its roles and voters decide.
        if node.roles() != container.roles()
            || remote_voter_hosts(node).any(|host| !deployment.has_host(&host))
        {
            return false;
        }
        remote_voter_hosts(node).next().is_some() || has_same_local_port(file, container)
    }
}

/// Returns `true` if the container may be meant to get its settings from a file that it is not known to mount.
fn may_need_file(node: &Node, process: &Process) -> bool {
    // A container without any settings probably lacks the mount for its file.
    let has_variables = process
        .environment
        .iter()
        .any(|variable| ends_with_any(variable.name.as_str(), &["_NODE_ID", "_LISTENERS"]));
    if !has_variables && node.mounted_files.is_empty() {
        return true;
    }

    let is_for_settings =
        |mount: &Mount| contains_any(mount.target.as_str(), &["conf", "/etc/", ".properties"]);
    // Its unread settings may come from a mount such as `/srv/kafka/config:/etc/kafka`, whose source is not among the checked files.
    node.settings_gap.is_some()
        && process.mounts.iter().any(|mount| mount.source_in_project().is_none() && is_for_settings(mount))
}

/// Returns `true` if the file listens on a port that the container advertises on `localhost`.
///
/// Both must have the same home folder, because unrelated examples use `localhost` too.
fn has_same_local_port(file: &ServerFile, container: &Node) -> bool {
    let local_addresses =
        Vec::from_iter(advertised_addresses(container).filter(|(host, _)| address::is_loopback(host)));
    let ports = same_node::listener_ports(&file.node).unwrap_or_default();
    by_name::application_root(file.folder()) == by_name::application_root(&container.folder)
        && local_addresses.iter().any(|(_, port)| ports.contains(port))
}

/// Returns the hosts of the node's voters, except for loopback addresses.
fn remote_voter_hosts(node: &Node) -> impl Iterator<Item = Cow<'_, str>> {
    let hosts = node.quorum_addresses().into_iter().flatten().map(|voter| voter.host);
    hosts.filter(|host| !address::is_loopback(host))
}
