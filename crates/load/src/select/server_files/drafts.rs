//! Property files that nothing uses, and that repeat a node of a cluster which runs in containers as a whole.
//!
//! A container that is only one machine of its cluster has no drafts: there, either form may be the one that runs.

use std::borrow::Cow;

use super::references;
use super::servers::ServerFile;
use crate::shared::prelude::*;
use crate::shared::properties::same_node::{self, HostAndPort, advertised};
use kraftlint_model::DeploymentRef;

/// A file is compared with this many containers that have its id, and as many that have its address.
const MOST_COMPARED: usize = 16;

/// The drafts among the `files`, which no container mounts, each with the container that it repeats.
pub(super) fn find_drafts<'s: 'm, 'm>(
    reader: &Reader<'_>,
    model: &'m Model,
    files: &[&'s ServerFile],
) -> Vec<(&'s ServerFile, &'m Node)> {
    if files.is_empty() {
        return Vec::new();
    }

    let containers = Containers::new(model);
    let unclaimed = files.iter().filter(|file| !is_claimed(reader, file));
    let mut drafts =
        Vec::from_iter(unclaimed.filter_map(|file| Some((*file, containers.repeated_by(file)?))));
    if drafts.is_empty() {
        return Vec::new();
    }

    let used = references::find(reader, model, drafts.iter().map(|(file, _)| *file));
    drafts.retain(|(file, _)| !used.contains(&file.file));
    keep_clusters_whole(&mut drafts, files);
    drafts
}

/// Does the user, a script or a mount say that it runs?
pub(super) fn is_claimed(reader: &Reader<'_>, file: &ServerFile) -> bool {
    file.is_declared || is_given_a_use(reader, file)
}

/// Whether a script, a mount or a `[[cluster]]` says that it runs.
pub(super) fn is_given_a_use(reader: &Reader<'_>, file: &ServerFile) -> bool {
    let mut declared = reader.options.clusters.iter().flat_map(|cluster| &cluster.paths);
    !file.users.is_empty()
        || reader.assumed.perhaps_mounted.contains(&file.path)
        || declared.any(|folder| path::is_below(&file.path, folder))
}

/// A file is not a draft if it forms a cluster with one that stays.
fn keep_clusters_whole(drafts: &mut Vec<(&ServerFile, &Node)>, files: &[&ServerFile]) {
    let leaving: HashSet<FileId> = drafts.iter().map(|(file, _)| file.file).collect();

    let mut needed = HashSet::default();
    for file in files.iter().filter(|file| !leaving.contains(&file.file) && needs_other_files(&file.node)) {
        for home in homes(file) {
            needed.extend(coordinators(&file.node).into_iter().map(|address| (home, address)));
        }
    }

    drafts.retain(|(file, container)| {
        let home = home_of(container);
        !coordinators(&file.node).into_iter().any(|address| needed.contains(&(home, address)))
    });
}

/// The only voter is a cluster by itself, and a broker on another machine joins the containers.
fn needs_other_files(node: &Node) -> bool {
    let Some(voters) = node.quorum_addresses() else { return true };
    if node.is_meant_as_controller() {
        return voters.len() > 1;
    }
    voters.iter().any(|voter| address::is_loopback(&voter.host))
}

/// Its voters, or else its ZooKeeper.
fn coordinators(node: &Node) -> Vec<HostAndPort<'_>> {
    match node.quorum_addresses() {
        Some(voters) => voters.into_iter().map(|voter| (voter.host, voter.port)).collect(),
        None => Vec::from_iter(same_node::zookeeper(node).map(|servers| (Cow::from(servers), 0))),
    }
}

/// Where its containers may be: `config/kafka1/` is also beside the compose file above `config/`.
fn homes(file: &ServerFile) -> [&str; 2] {
    let own = by_name::home(file.folder());
    [own, by_name::home(path::parent(own))]
}

/// Manifests often have a folder of their own.
fn home_of(container: &Node) -> &str {
    let home = by_name::home(&container.folder);
    match path::file_name(home) {
        "k8s" | "kubernetes" | "manifests" => by_name::home(path::parent(home)),
        _ => home,
    }
}

/// What the nodes of one deployment have together.
#[derive(Default)]
struct Deployed<'m> {
    controllers: usize,
    /// The names and addresses that lead to them, in lower case.
    hosts: HashSet<Cow<'m, str>>,
    /// One of them may be meant to get its settings from any file.
    may_need_file: bool,
}

impl Deployed<'_> {
    /// Inside Kubernetes, the name of a pod or a Service may be followed by its domain.
    fn has_host(&self, host: &str) -> bool {
        let is_in_kubernetes = host.split('.').any(|label| label == "svc");
        let first = host.split('.').next().unwrap_or(host);
        self.hosts.contains(host) || (is_in_kubernetes && self.hosts.contains(first))
    }
}

/// Each key starts with the home of a container's folder.
#[derive(Default)]
struct Containers<'m> {
    deployments: HashMap<DeploymentRef, Deployed<'m>>,
    by_id: HashMap<(&'m str, i32), Vec<&'m Node>>,
    by_host: HashMap<(&'m str, Cow<'m, str>), Vec<&'m Node>>,
}

impl<'m> Containers<'m> {
    fn new(model: &'m Model) -> Containers<'m> {
        let mut all = Containers::default();
        for node in model.nodes.iter().filter(|node| node.host.is_none() && !model.is_in_workflow(node)) {
            if let Some((at, process)) = node.process.zip(model.process_of(node)) {
                all.add(at.deployment, node, process);
            }
        }
        all
    }

    fn add(&mut self, at: DeploymentRef, node: &'m Node, process: &'m Process) {
        let deployed = self.deployments.entry(at).or_default();
        deployed.controllers += usize::from(node.roles().is_none() || node.is_meant_as_controller());
        deployed.may_need_file |= may_need_file(node, process);

        let names = process.instance.endpoints.iter().map(|own| address::lower(own.host.as_str()));
        let names = names.chain(process.instance.numbered_name().map(Cow::from));
        let hosts = distinct(names.chain(same_node::hosts(node)));
        deployed.hosts.extend(hosts.iter().cloned().chain(voter_hosts(node)));

        let home = home_of(node);
        if let Some(id) = node.id() {
            self.by_id.entry((home, id)).or_default().push(node);
        }
        for host in hosts {
            self.by_host.entry((home, host)).or_default().push(node);
        }
    }

    fn repeated_by(&self, file: &'m ServerFile) -> Option<&'m Node> {
        let node = &file.node;
        for home in homes(file) {
            let mut lists = Vec::new();
            // With another id, a broker may be a further one that was copied from the container.
            if node.id().is_none() || node.is_meant_as_controller() {
                lists.extend(same_node::hosts(node).filter_map(|host| self.by_host.get(&(home, host))));
            }
            lists.extend(node.id().and_then(|id| self.by_id.get(&(home, id))));

            let mut candidates = lists.into_iter().flat_map(|list| list.iter().take(MOST_COMPARED));
            if let Some(container) = candidates.find(|container| self.is_same_node(file, container)) {
                return Some(container);
            }
        }
        None
    }

    fn is_same_node(&self, file: &ServerFile, container: &Node) -> bool {
        let node = &file.node;
        let Some(deployed) = container.process.and_then(|at| self.deployments.get(&at.deployment)) else {
            return false;
        };
        let lacks_voters =
            |one: &Node| one.quorum_addresses().is_some_and(|all| all.len() > deployed.controllers);
        if deployed.may_need_file || lacks_voters(node) || lacks_voters(container) {
            return false;
        }

        if same_node::hosts(node).any(|host| !deployed.has_host(&host)) || is_for_other_stage(file, container)
        {
            return false;
        }
        if same_node::hosts(node).next().is_some() {
            let shows_ports = container.lookup("listeners").known().is_some();
            return !shows_ports || !same_node::have_own_ports(node, container);
        }
        if node.roles() != container.roles() || voter_hosts(node).any(|host| !deployed.has_host(&host)) {
            return false;
        }
        voter_hosts(node).next().is_some() || has_same_local_port(file, container)
    }
}

fn may_need_file(node: &Node, process: &Process) -> bool {
    // Without settings of its own, it probably lacks the mount for the file.
    let has_variables =
        process.environment.iter().any(|own| ends_with_any(own.name.as_str(), &["_NODE_ID", "_LISTENERS"]));
    if !has_variables && node.mounted_files.is_empty() {
        return true;
    }

    let is_for_settings =
        |mount: &Mount| contains_any(mount.target.as_str(), &["conf", "/etc/", ".properties"]);
    node.incomplete.is_some()
        && process.mounts.iter().any(|mount| mount.beside().is_none() && is_for_settings(mount))
}

pub(super) fn is_for_other_stage(file: &ServerFile, container: &Node) -> bool {
    let below = file.path.strip_prefix(path::common(file.folder(), &container.folder));
    below.and_then(by_name::stage).is_some()
}

/// Every example is on `localhost`, so that only counts right beside the container.
fn has_same_local_port(file: &ServerFile, container: &Node) -> bool {
    let local = Vec::from_iter(advertised(container).filter(|(host, _)| address::is_loopback(host)));
    let ports = same_node::ports(&file.node).unwrap_or_default();
    by_name::home(file.folder()) == by_name::home(&container.folder)
        && local.iter().any(|(_, port)| ports.contains(port))
}

/// Those that say where a voter is.
fn voter_hosts(node: &Node) -> impl Iterator<Item = Cow<'_, str>> {
    let hosts = node.quorum_addresses().into_iter().flatten().map(|voter| voter.host);
    hosts.filter(|host| !address::is_loopback(host))
}
