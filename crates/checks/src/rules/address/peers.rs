//! Finds a node that runs in another network stack than a given one.

use crate::rules::prelude::*;

/// The nodes of one kind in a cluster. Finds one in another network stack without comparing all pairs.
pub(crate) struct Peers<'m> {
    /// Nodes in different stacks, one per stack.
    apart: Vec<&'m Node>,
}

impl<'m> Peers<'m> {
    /// From the nodes that `wanted` accepts.
    pub(crate) fn new(cx: &Context<'m>, cluster: &'m Cluster, wanted: impl Fn(&Node) -> bool) -> Peers<'m> {
        const ENOUGH: usize = 8;
        let mut apart: Vec<&Node> = Vec::new();
        for node in cx.nodes(cluster) {
            if apart.len() < ENOUGH
                && wanted(node)
                && runs(cx, node)
                && apart.iter().all(|a| !cx.model.may_share_host(a, node))
            {
                apart.push(node);
            }
        }
        Peers { apart }
    }

    /// A node that is certainly in another stack than `node`.
    pub(crate) fn apart_from(&self, cx: &Context<'_>, node: &Node) -> Option<&'m Node> {
        self.apart.iter().copied().find(|p| *p != node && !cx.model.may_share_host(node, p))
    }

    /// A node that is certainly in another stack than `node`, and runs at the same time.
    pub(super) fn elsewhere(&self, cx: &Context<'_>, node: &Node) -> Option<&'m Node> {
        self.apart.iter().copied().find(|p| {
            // Two files with the same id are two versions of one node, or KL101 reports them.
            let another = p.id().is_none() || p.id() != node.id();
            *p != node && another && !cx.model.may_share_host(node, p) && cx.model.together(node, p)
        })
    }
}

/// False for a service that is scaled to zero.
pub(super) fn runs(cx: &Context<'_>, node: &Node) -> bool {
    let replicas = cx.process_of(node).and_then(|s| s.workload().count.as_ref());
    replicas.is_none_or(|r| r.known().is_none_or(|r| r.trim() != "0"))
}
