//! Finds a node that runs in another network stack than a given one.

use crate::{Cluster, Model, Node};

/// The nodes of one kind in a cluster. Finds one in another network stack without comparing all pairs.
pub struct Peers<'m> {
    /// Nodes in different stacks, one per stack.
    apart: Vec<&'m Node>,
}

impl<'m> Peers<'m> {
    /// From the nodes that `wanted` accepts.
    pub fn new(model: &'m Model, cluster: &'m Cluster, wanted: impl Fn(&Node) -> bool) -> Peers<'m> {
        const ENOUGH: usize = 8;
        let mut apart: Vec<&Node> = Vec::new();
        for node in cluster.nodes.iter().filter_map(|at| model.node(*at)) {
            if apart.len() < ENOUGH
                && wanted(node)
                && runs(model, node)
                && apart.iter().all(|a| !model.may_share_host(a, node))
            {
                apart.push(node);
            }
        }
        Peers { apart }
    }

    /// A node that is certainly in another stack than `node`.
    pub fn apart_from(&self, model: &Model, node: &Node) -> Option<&'m Node> {
        self.apart.iter().copied().find(|p| *p != node && !model.may_share_host(node, p))
    }

    /// A node that is certainly in another stack than `node`, and runs at the same time.
    pub fn elsewhere(&self, model: &Model, node: &Node) -> Option<&'m Node> {
        self.apart.iter().copied().find(|p| {
            // Two files with the same id are two versions of one node, or KL101 reports them.
            let another = p.id().is_none() || p.id() != node.id();
            *p != node && another && !model.may_share_host(node, p) && model.together(node, p)
        })
    }
}

/// False for a service that is scaled to zero.
pub fn runs(model: &Model, node: &Node) -> bool {
    let replicas = model.process_of(node).and_then(|s| s.workload().count.as_ref());
    replicas.is_none_or(|r| r.known().is_none_or(|r| r.trim() != "0"))
}
