//! An index of nodes and processes by their host names and addresses.

use std::borrow::Cow;

use super::network_index::{NamesByNetwork, find_shared_networks, names_by_network};
use super::service_names::ServiceNames;
use crate::clients::neighbour::Neighbour;
use crate::deployments::deployment::Deployment;
use crate::kafka::node::Node;
use crate::table::{DeploymentRef, NodeRef, Table};
use kraftlint_knowledge::kafka::address;
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::path;

/// The parts of a path such as `config/kraft/server` that never name a host.
const GENERIC_PATH_PARTS: [&str; 8] = ["", ".", "..", "config", "kraft", "conf", "etc", "server"];

/// An index of nodes and services by host name. It is queried through methods of `Model`, such as `resolve` and `nodes_claiming`.
#[derive(Debug, Default)]
pub struct HostNameIndex {
    /// The names and published ports within each deployment.
    pub(super) deployments: Table<DeploymentRef, ServiceNames>,
    /// For each outside address (lower case), the nodes that claim it, sorted.
    pub(super) claims: HashMap<String, Vec<NodeRef>>,
    /// The names on the networks that several deployments use.
    pub(super) networks: NamesByNetwork,
}

impl HostNameIndex {
    /// Indexes the nodes by all of their names, which must not change afterwards.
    pub fn new(
        deployments: &Table<DeploymentRef, Deployment>,
        nodes: &Table<NodeRef, Node>,
        neighbours: &[Neighbour],
    ) -> HostNameIndex {
        let mut index = HostNameIndex::default();
        index.claims.reserve(2 * nodes.len());
        for deployment in deployments {
            index.deployments.push(ServiceNames::new(deployment));
        }
        find_shared_networks(deployments, &mut index.deployments);
        index.networks = names_by_network(deployments, &index.deployments);

        for (position, neighbour) in neighbours.iter().enumerate() {
            index.add_neighbour(position, neighbour);
        }
        for node in nodes {
            index.add_node(node);
        }
        index
    }

    fn add_neighbour(&mut self, position: usize, neighbour: &Neighbour) {
        if let Some(at) = neighbour.process
            && let Some(names) = self.deployments.get_mut(at.deployment)
            && let Some(slot) = names.neighbours.get_mut(at.process)
        {
            *slot = Some(position);
        }
    }

    fn add_node(&mut self, node: &Node) {
        if let Some(at) = node.process
            && let Some(names) = self.deployments.get_mut(at.deployment)
            && let Some(slot) = names.nodes.get_mut(at.process)
        {
            *slot = Some(node.node_ref);
        }

        for host in claimed_hosts(node) {
            match self.claims.get_mut(&*host) {
                Some(nodes) if nodes.last() == Some(&node.node_ref) => {}
                Some(nodes) => nodes.push(node.node_ref),
                None => {
                    self.claims.insert(host.into(), vec![node.node_ref]);
                }
            }
        }
    }
}

/// The outside addresses that a node claims as its own, in lower case.
fn claimed_hosts(node: &Node) -> impl Iterator<Item = Cow<'_, str>> {
    let listeners = node.advertised_and_opened_listeners();
    let from_path = node.host.is_none().then(|| hosts_in_path(node));
    let from_inventory =
        node.host.iter().flat_map(|host| [&host.name].into_iter().chain(&host.address)).map(String::as_str);

    listeners
        .filter_map(|listener| listener.host())
        .chain(from_path.into_iter().flatten())
        .chain(from_inventory)
        .chain(hosts_as_voter(node))
        .filter(|host| !address::is_wildcard(host) && !address::is_loopback(host))
        .map(address::to_lower_case)
}

/// The parts of a node's path that may be host names. Files collected from a host are often in a folder or file named after it.
fn hosts_in_path(node: &Node) -> impl Iterator<Item = &str> {
    // Ignore the folders above the one that is checked.
    let depth = node.name.bytes().filter(|byte| *byte == b'/').count() + 1;
    let folders = node.folder.rsplit('/').take(depth);
    let parts = folders.chain(node.process.is_none().then(|| path::file_name(&node.name)));
    parts.filter(|part| !GENERIC_PATH_PARTS.contains(part))
}

/// The host in a broker's own voter entry, if the broker is not in a container and only advertises an address such as `localhost`.
fn hosts_as_voter(node: &Node) -> impl Iterator<Item = &str> {
    let lacks_own_address =
        node.process.is_none() && node.is_broker() && !node.advertises_reachable_address();
    let voters = if lacks_own_address { node.voters() } else { None };
    let voters = voters.into_iter().flat_map(|(_, all)| all.iter());
    voters.filter(|voter| voter.id.is_some() && voter.id == node.id()).filter_map(|voter| voter.host())
}
