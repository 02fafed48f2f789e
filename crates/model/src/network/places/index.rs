//! Nodes and processes by their names and addresses.

use std::borrow::Cow;
use std::ops::RangeInclusive;

use crate::clients::neighbour::Neighbour;
use crate::deployments::deployment::Deployment;
use crate::deployments::instance::{Endpoint, Networking};
use crate::kafka::node::Node;
use crate::table::{DeploymentRef, NodeRef, Table};
use kraftlint_knowledge::kafka::address;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::source::path;

/// A deployment, and the process in it that answers to a name, if that is known.
type Answerer = (DeploymentRef, Option<usize>);

/// A service with a certain name.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct NamedService {
    /// In lower case.
    pub(super) name: Box<str>,
    /// `None` if it is unknown what answers.
    pub(super) process: Option<usize>,
    /// The only network on which it has that name; `None` if it has the name on all of its networks.
    pub(super) on: Option<Box<str>>,
}

impl NamedService {
    fn new(endpoint: &Endpoint, process: Option<usize>) -> Option<NamedService> {
        let name = address::lower(endpoint.host.known()?).into();
        Some(NamedService { name, process, on: endpoint.network.as_deref().map(Box::from) })
    }
}

/// The names of a project's services.
#[derive(Debug, Default)]
pub(super) struct ServiceNames {
    /// For each service, its node, if it is one.
    pub(super) nodes: Vec<Option<NodeRef>>,
    /// For each service, its place in `Model::neighbours`, if it is one.
    pub(super) neighbours: Vec<Option<usize>>,
    /// The names of the endpoints, sorted.
    pub(super) processes: Vec<NamedService>,
    /// The places of the processes, sorted by their own names.
    pub(super) by_name: Vec<usize>,
    /// The networks that other projects use too: their keys here, sorted, and their indexes.
    pub(super) shared: Vec<(Box<str>, u32)>,
    /// Services (or containers) whose network stack another service uses.
    pub(super) joined: HashSet<String>,
    /// A service may use any other's.
    pub(super) joined_unknown: bool,
    /// The ports of the host that its services publish, sorted.
    pub(super) published: Vec<u16>,
    pub(super) published_ranges: Vec<RangeInclusive<u16>>,
    /// There may be more published ports.
    pub(super) published_incomplete: bool,
    /// The names in the `extra_hosts` of all services.
    pub(super) hosts: HashSet<String>,
}

impl ServiceNames {
    /// The services with this name (lower case), in their order.
    pub(super) fn called(&self, name: &str) -> &[NamedService] {
        const FEW: usize = 16;
        // Names of another length are ruled out without a look at their letters.
        let first = match self.processes.len() <= FEW {
            true => self.processes.iter().take_while(|c| *c.name != *name).count(),
            false => self.processes.partition_point(|c| *c.name < *name),
        };
        let rest = self.processes.get(first..).unwrap_or_default();
        rest.get(..rest.iter().take_while(|c| *c.name == *name).count()).unwrap_or_default()
    }

    /// The index of the network with this key, if other projects use it too.
    pub(super) fn shared(&self, key: &str) -> Option<u32> {
        let at = self.shared.binary_search_by(|(known, _)| (**known).cmp(key)).ok()?;
        self.shared.get(at).map(|(_, index)| *index)
    }
}

/// Nodes and services, by their names. `Model` answers questions with it, in the files beside this one.
#[derive(Debug, Default)]
pub struct HostNameIndex {
    /// By project.
    pub(super) deployments: Table<DeploymentRef, ServiceNames>,
    pub(super) claims: HashMap<String, Vec<NodeRef>>,
    /// For each network that several projects use, the services with each name, ordered by the folder of their project. `None` is the flat one.
    pub(super) networks: HashMap<Option<u32>, HashMap<Box<str>, Vec<Answerer>>>,
}

impl HostNameIndex {
    /// Indexes the nodes by all of their names, which must not change afterwards.
    pub fn new(
        deployments: &Table<DeploymentRef, Deployment>,
        nodes: &Table<NodeRef, Node>,
        neighbours: &[Neighbour],
    ) -> HostNameIndex {
        let mut places = HostNameIndex::default();
        places.claims.reserve(2 * nodes.len());
        for deployment in deployments {
            let count = deployment.processes.len();
            let mut names = ServiceNames {
                nodes: vec![None; count],
                neighbours: vec![None; count],
                ..ServiceNames::default()
            };
            for (s, process) in deployment.processes.iter().enumerate() {
                names.joined.extend(process.joined().map(str::to_owned));
                match process.networking() {
                    Networking::Container(name) => _ = names.joined.insert(name.clone()),
                    Networking::Unknown => names.joined_unknown = true,
                    _ => {}
                }
                names.hosts.extend(
                    process.instance.extra_hosts.iter().map(|(host, _)| host.as_str().to_lowercase()),
                );
                names.published_incomplete |= process.instance.ports_incomplete;
                for port in &process.instance.ports {
                    match port.published {
                        Some(range) if range.start == range.end => names.published.push(range.start),
                        Some(range) => names.published_ranges.push(range.start..=range.end),
                        None => names.published_incomplete |= port.published_unknown,
                    }
                }
                names
                    .processes
                    .extend(process.endpoints().iter().filter_map(|to| NamedService::new(to, Some(s))));
            }
            names
                .processes
                .extend(deployment.other_endpoints.iter().filter_map(|to| NamedService::new(to, None)));
            names.by_name = (0..count).collect();
            names
                .by_name
                .order_by_key(|at| deployment.processes.get(*at).map(|process| process.name.as_str()));
            names.processes.order();
            names.processes.dedup();
            names.published.order();
            places.deployments.push(names);
        }
        places.meet(deployments);
        for (i, neighbour) in neighbours.iter().enumerate() {
            if let Some(slot) = neighbour
                .process
                .and_then(|at| places.deployments.get_mut(at.deployment)?.neighbours.get_mut(at.process))
            {
                *slot = Some(i);
            }
        }
        for node in nodes {
            let deployment =
                node.process.and_then(|at| Some((at, places.deployments.get_mut(at.deployment)?)));
            if let Some(slot) = deployment.and_then(|(at, names)| names.nodes.get_mut(at.process)) {
                *slot = Some(node.at);
            }
            for host in claims(node) {
                match places.claims.get_mut(&*host) {
                    Some(nodes) if nodes.last() == Some(&node.at) => {}
                    Some(nodes) => nodes.push(node.at),
                    None => drop(places.claims.insert(host.into(), vec![node.at])),
                }
            }
        }
        places
    }

    /// Finds the networks that several projects use.
    fn meet(&mut self, deployments: &Table<DeploymentRef, Deployment>) {
        // By name: an index. By index: how many projects use it, and the last of them.
        let mut indexes: HashMap<String, u32> = HashMap::default();
        let mut users: Vec<(usize, Option<DeploymentRef>)> = Vec::new();
        for ((p, deployment), names) in deployments.entries().zip(&mut self.deployments) {
            for key in keys(deployment) {
                let next = u32::try_from(indexes.len()).unwrap_or(u32::MAX);
                let index = *indexes.entry(engine_name(deployment, key)).or_insert(next);
                users.resize(indexes.len(), (0, None));
                if let Some((count, last)) = users.get_mut(index as usize) {
                    *count += usize::from(last.replace(p) != Some(p));
                }
                names.shared.push((key.into(), index));
            }
        }

        for ((p, deployment), names) in deployments.entries().zip(&mut self.deployments) {
            names.shared.retain(|(_, index)| users.get(*index as usize).is_some_and(|(count, _)| *count > 1));
            if names.shared.is_empty() && !deployment.is_kubernetes() {
                continue;
            }

            for NamedService { name, process, on } in names.processes.iter() {
                let at = (p, *process);
                let instance =
                    process.and_then(|process| deployment.processes.get(process)).map(|own| &own.instance);
                // The first pod of a workload stands for those that share a name with it.
                let is_known = |last: &Answerer| {
                    if last.0 != p {
                        return false;
                    }
                    let other = last.1.and_then(|at| deployment.processes.get(at));
                    *last == at
                        || instance.zip(other).is_some_and(|(own, other)| own.is_sibling_of(&other.instance))
                };
                let keys = instance.into_iter().flat_map(|instance| &instance.networks);
                let shared = keys
                    .filter(|key| on.as_deref().is_none_or(|on| on == *key))
                    .filter_map(|key| names.shared(key));
                let flat = instance.is_none_or(|instance| instance.is_on_flat_network()).then_some(None);
                for index in shared.map(Some).chain(flat) {
                    let network = self.networks.entry(index).or_default();
                    match network.get_mut(name) {
                        Some(called) if called.last().is_some_and(is_known) => {}
                        Some(called) => called.push(at),
                        None => drop(network.insert(name.clone(), vec![at])),
                    }
                }
            }
        }
        for called in self.networks.values_mut().flat_map(HashMap::values_mut) {
            called.order_by(|a, b| path::by_folder(folder_of(deployments, a.0), folder_of(deployments, b.0)));
        }
    }
}

pub(super) fn folder_of(deployments: &Table<DeploymentRef, Deployment>, at: DeploymentRef) -> &str {
    deployments.get(at).map_or("", |deployment| &deployment.folder)
}

/// The networks that services of a project use, by their keys, sorted.
fn keys(deployment: &Deployment) -> Vec<&str> {
    let processes = deployment.processes.iter().filter(|s| s.has_own_addresses());
    let mut keys: Vec<&str> = processes.flat_map(|s| &s.instance.networks).map(String::as_str).collect();
    keys.order();
    keys.dedup();
    keys
}

/// The name of a network in the container engine. If a project's own name is unknown, it is the same as that of
/// others in its folder.
fn engine_name(deployment: &Deployment, key: &str) -> String {
    let name = deployment.network_name(key).unwrap_or_else(|| format!("{}/{key}", deployment.folder));
    // Each machine has its own engine, but an overlay network may span them.
    let is_local = || {
        deployment
            .networks
            .iter()
            .all(|own| own.name.as_str() != key || own.maps_ports.is_some() && !own.is_overlay)
    };
    match &deployment.host {
        Some(host) if is_local() => format!("{name} on {}", host.machine),
        _ => name,
    }
}

/// The outside addresses that a node claims as its own.
fn claims(node: &Node) -> impl Iterator<Item = Cow<'_, str>> {
    let listeners = node.advertised().into_iter().chain(node.listeners()).flat_map(|(_, all)| all.iter());

    // Files that an operator collects from a host are usually in a folder, or a file, with its name.
    // The folders above the one that is checked say nothing.
    let depth = node.name.bytes().filter(|b| *b == b'/').count() + 1;
    let folders = node.folder.rsplit('/').take(depth);
    let parts = folders.chain(node.process.is_none().then(|| path::file_name(&node.name)));
    let parts = parts
        .filter(|part| !matches!(*part, "" | "." | ".." | "config" | "kraft" | "conf" | "etc" | "server"));
    let of_path = if node.host.is_none() { Some(parts) } else { None };

    // A broker that only advertises localhost may still name its machine as a voter.
    let is_unnamed = node.process.is_none() && node.is_broker() && !node.says_where_it_is();
    let voters = if is_unnamed { node.voters() } else { None };
    let voters = voters.into_iter().flat_map(|(_, all)| all.iter());
    let own = voters.filter(|v| v.id.is_some() && v.id == node.id()).filter_map(|v| v.host());

    let of_host =
        node.host.iter().flat_map(|host| [&host.name].into_iter().chain(&host.address)).map(String::as_str);
    let hosts =
        listeners.filter_map(|l| l.host()).chain(of_path.into_iter().flatten()).chain(of_host).chain(own);
    hosts.filter(|host| !address::is_wildcard(host) && !address::is_loopback(host)).map(address::lower)
}
