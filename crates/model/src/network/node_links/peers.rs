//! Finds a node that runs in another network stack than a given one.

use crate::{Cluster, Model, Node};
use kraftlint_reading::hash::HashMap;

/// The maximum number of nodes that a node is compared with, and the maximum number of further nodes for each of its ports.
const MAX_COMPARED: usize = 32;

/// An index of some nodes of a cluster, which finds a node in another network stack without comparing all pairs.
///
/// Sharing a host is not transitive: a broker may share a host with any of three controllers, although those are on three hosts.
pub struct PeerIndex<'m> {
    /// The first nodes of the cluster, which are always compared.
    first: Vec<&'m Node>,
    /// The nodes after `first`, by listener port. Outside containers, only a common port shows that two nodes are on different hosts.
    by_port: HashMap<u16, Vec<&'m Node>>,
}

impl<'m> PeerIndex<'m> {
    /// Indexes the running nodes of the cluster that `wanted` accepts.
    pub fn new(model: &'m Model, cluster: &'m Cluster, wanted: impl Fn(&Node) -> bool) -> PeerIndex<'m> {
        let mut nodes =
            model.nodes_showing_location(cluster).filter(|node| wanted(node) && model.has_replicas(node));
        let first = nodes.by_ref().take(MAX_COMPARED).collect();

        let mut by_port: HashMap<u16, Vec<&Node>> = HashMap::default();
        for node in nodes {
            for port in node.listener_ports() {
                by_port.entry(port).or_default().push(node);
            }
        }
        PeerIndex { first, by_port }
    }

    /// Returns the nodes to compare `node` with.
    fn candidates(&self, node: &Node) -> impl Iterator<Item = &'m Node> {
        let with_same_port = node.listener_ports().into_iter().filter_map(|port| self.by_port.get(&port));
        self.first.iter().chain(with_same_port.flat_map(|all| all.iter().take(MAX_COMPARED))).copied()
    }

    /// A node that is certainly in another stack than `node`.
    pub fn node_in_other_stack(&self, model: &Model, node: &Node) -> Option<&'m Node> {
        self.candidates(node).find(|peer| *peer != node && !model.may_share_host(node, peer))
    }

    /// A node that is certainly in another stack than `node`, and runs at the same time.
    pub fn concurrent_node_in_other_stack(&self, model: &Model, node: &Node) -> Option<&'m Node> {
        self.candidates(node).find(|peer| {
            // Two files with the same id are two versions of one node, or KL101 reports them.
            let is_distinct = peer.id().is_none() || peer.id() != node.id();
            *peer != node
                && is_distinct
                && !model.may_share_host(node, peer)
                && model.run_together(node, peer)
        })
    }
}
