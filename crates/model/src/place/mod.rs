//! Where nodes run, and how they are reached: names, addresses, ports and hosts.

mod addresses;
mod hosts;
mod names;
mod networks;
mod ports;

use crate::client::{Runner, Tool};
use crate::deployment::Process;
use crate::instance::{Endpoint, Networking};
use crate::neighbour::Neighbour;
use crate::node::Node;
use crate::table::{DeploymentRef, NodeRef, ProcessRef, Table};
use crate::tables::Model;
use addresses::claims;
use knowledge::kafka::address;
use reading::hash::{HashMap, HashSet};

pub use names::Resolved;
pub use ports::{Through, is_local};

/// Longer port ranges are not checked.
const FEW: u16 = 64;

/// A service with a certain name.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Called {
    /// In lower case.
    name: Box<str>,
    /// `None` if it is unknown what answers.
    process: Option<usize>,
    /// The only network on which it has that name; `None` if it has the name on all of its networks.
    on: Option<Box<str>>,
}

impl Called {
    fn new(endpoint: &Endpoint, process: Option<usize>) -> Option<Called> {
        let name = address::lower(endpoint.host.known()?).into();
        Some(Called { name, process, on: endpoint.network.as_deref().map(Box::from) })
    }
}

/// The names of a project's services.
#[derive(Debug, Default)]
struct Names {
    /// For each service, its node, if it is one.
    nodes: Vec<Option<NodeRef>>,
    /// For each service, its place in [`Model::neighbours`], if it is one.
    neighbours: Vec<Option<usize>>,
    /// The names of the endpoints, sorted.
    processes: Vec<Called>,
    /// The places of the processes, sorted by their own names.
    by_name: Vec<usize>,
    /// The networks that other projects use too: their keys here, sorted, and their indexes.
    shared: Vec<(Box<str>, u32)>,
    /// Services (or containers) whose network stack another service uses.
    joined: HashSet<String>,
    /// A service may use any other's.
    joined_unknown: bool,
    /// The ports of the host that its services publish, sorted.
    published: Vec<u16>,
    /// There may be more published ports.
    published_incomplete: bool,
    /// The names in the `extra_hosts` of all services.
    hosts: HashSet<String>,
}

impl Names {
    /// The services with this name (lower case), in their order.
    fn called(&self, name: &str) -> &[Called] {
        let rest =
            self.processes.get(self.processes.partition_point(|c| *c.name < *name)..).unwrap_or_default();
        rest.get(..rest.iter().take_while(|c| *c.name == *name).count()).unwrap_or_default()
    }

    /// The index of the network with this key, if other projects use it too.
    fn shared(&self, key: &str) -> Option<u32> {
        let at = self.shared.binary_search_by(|(known, _)| (**known).cmp(key)).ok()?;
        self.shared.get(at).map(|(_, index)| *index)
    }
}

/// Nodes and services, by their names. [`Model`] answers questions with it, in the files beside this one.
#[derive(Debug, Default)]
pub struct Places {
    /// By project.
    deployments: Table<DeploymentRef, Names>,
    claims: HashMap<String, Vec<NodeRef>>,
    /// For each network that several projects use, the services with each name, ordered by the folder of their project. `None` is the flat one.
    networks: HashMap<Option<u32>, HashMap<Box<str>, Vec<(DeploymentRef, Option<usize>)>>>,
}

impl Places {
    /// Indexes the nodes by all of their names, which must not change afterwards.
    pub fn new(model: &Model) -> Places {
        let Model { deployments, nodes, neighbours, .. } = model;
        let mut places = Places::default();
        places.claims.reserve(2 * nodes.len());
        for deployment in deployments {
            let count = deployment.processes.len();
            let mut names =
                Names { nodes: vec![None; count], neighbours: vec![None; count], ..Names::default() };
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
                        Some(range) if range.end - range.start <= FEW => {
                            names.published.extend(range.start..=range.end)
                        }
                        Some(_) => names.published_incomplete = true,
                        None => names.published_incomplete |= port.published_unknown,
                    }
                }
                names.processes.extend(process.endpoints().iter().filter_map(|to| Called::new(to, Some(s))));
            }
            names.processes.extend(deployment.other_endpoints.iter().filter_map(|to| Called::new(to, None)));
            names.by_name = (0..count).collect();
            names
                .by_name
                .sort_by_key(|at| deployment.processes.get(*at).map(|process| process.name.as_str()));
            names.processes.sort_unstable();
            names.processes.dedup();
            names.published.sort_unstable();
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
}

impl Model {
    /// The service that `at` refers to.
    #[must_use]
    pub fn process(&self, at: ProcessRef) -> Option<&Process> {
        self.deployments.get(at.deployment)?.processes.get(at.process)
    }

    /// The same, to change it.
    pub fn process_mut(&mut self, at: ProcessRef) -> Option<&mut Process> {
        self.deployments.get_mut(at.deployment)?.processes.get_mut(at.process)
    }

    /// The service with this name in its project.
    #[must_use]
    pub fn process_named(&self, deployment: DeploymentRef, name: &str) -> Option<ProcessRef> {
        let by_name = &self.places.deployments.get(deployment)?.by_name;
        let name_of = |process: usize| Some(self.process(ProcessRef { deployment, process })?.name.as_str());
        let process = *by_name.get(by_name.partition_point(|at| name_of(*at) < Some(name)))?;
        (name_of(process) == Some(name)).then_some(ProcessRef { deployment, process })
    }

    /// The only service of a project that other containers know by this name.
    #[must_use]
    pub fn process_at(&self, deployment: DeploymentRef, host: &str) -> Option<ProcessRef> {
        let (first, others) =
            self.places.deployments.get(deployment)?.called(&address::lower(host)).split_first()?;
        others
            .iter()
            .all(|other| other.process == first.process)
            .then_some(ProcessRef { deployment, process: first.process? })
    }

    /// The name of whoever runs a tool.
    #[must_use]
    pub fn runner<'m>(&'m self, tool: &'m Tool) -> &'m str {
        match (&tool.name, &tool.runner) {
            (Some(name), _) | (None, Runner::Script { name, .. }) => name,
            (None, Runner::Container(at)) => self.process(*at).map_or("", |process| process.name.as_str()),
        }
    }

    /// The nodes of a project.
    pub fn nodes_of(&self, deployment: DeploymentRef) -> impl Iterator<Item = &Node> {
        let nodes = self.places.deployments.get(deployment).map_or(&[][..], |names| &names.nodes);
        nodes.iter().filter_map(|node| self.node((*node)?))
    }

    /// The program beside the brokers that runs as service `at`.
    #[must_use]
    pub fn neighbour_of(&self, at: ProcessRef) -> Option<&Neighbour> {
        self.neighbours.get(self.places.deployments.get(at.deployment)?.neighbours.get(at.process).copied()??)
    }

    /// The node that runs as service `at`.
    #[must_use]
    pub fn node_of(&self, at: ProcessRef) -> Option<&Node> {
        self.node(self.places.deployments.get(at.deployment)?.nodes.get(at.process).copied()??)
    }
}
