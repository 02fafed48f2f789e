//! Finds a node that runs in another network stack than a given one.

use crate::{Cluster, Model, Node};
use kraftlint_reading::hash::HashMap;

/// So many nodes are compared with each one, and as many for each of its ports.
const MOST_COMPARED: usize = 32;

/// The nodes of one kind in a cluster. Finds one in another network stack without comparing all pairs.
///
/// No node stands for another. A broker may share a host with each of three controllers, although those are on three hosts.
pub struct PeerIndex<'m> {
    first: Vec<&'m Node>,
    /// The others, by the ports that they open. Outside of containers, only a common port shows that two nodes are apart.
    by_port: HashMap<u16, Vec<&'m Node>>,
}

impl<'m> PeerIndex<'m> {
    /// From the nodes that `wanted` accepts.
    pub fn new(model: &'m Model, cluster: &'m Cluster, wanted: impl Fn(&Node) -> bool) -> PeerIndex<'m> {
        let mut nodes = model.placed_nodes(cluster).filter(|node| wanted(node) && model.runs(node));
        let first = nodes.by_ref().take(MOST_COMPARED).collect();

        let mut by_port: HashMap<u16, Vec<&Node>> = HashMap::default();
        for node in nodes {
            for port in node.listener_ports() {
                by_port.entry(port).or_default().push(node);
            }
        }
        PeerIndex { first, by_port }
    }

    fn candidates(&self, node: &Node) -> impl Iterator<Item = &'m Node> {
        let rivals = node.listener_ports().into_iter().filter_map(|port| self.by_port.get(&port));
        self.first.iter().chain(rivals.flat_map(|all| all.iter().take(MOST_COMPARED))).copied()
    }

    /// A node that is certainly in another stack than `node`.
    pub fn apart_from(&self, model: &Model, node: &Node) -> Option<&'m Node> {
        self.candidates(node).find(|p| *p != node && !model.may_share_host(node, p))
    }

    /// A node that is certainly in another stack than `node`, and runs at the same time.
    pub fn elsewhere(&self, model: &Model, node: &Node) -> Option<&'m Node> {
        self.candidates(node).find(|p| {
            // Two files with the same id are two versions of one node, or KL101 reports them.
            let another = p.id().is_none() || p.id() != node.id();
            *p != node && another && !model.may_share_host(node, p) && model.together(node, p)
        })
    }
}

impl Model {
    /// False for a service that is scaled to zero.
    pub fn runs(&self, node: &Node) -> bool {
        let replicas = self.process_of(node).and_then(|s| s.workload().count.as_ref());
        replicas.is_none_or(|r| r.known().is_none_or(|r| r.trim() != "0"))
    }
}
