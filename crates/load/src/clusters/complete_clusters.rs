//! Finds the node in a complete cluster that a voter or bootstrap server of an incomplete cluster refers to.

use super::members::QuorumViews;
use super::quorum_view::{HostNodeId, MatchToken, QuorumEntry};
use crate::shared::prelude::*;

/// Nodes of complete clusters, indexed by how nodes of incomplete clusters find them.
pub(crate) struct CompleteClusterIndex {
    /// The first node that refers to an address or has it.
    addresses: HashMap<MatchToken, NodeRef>,
    /// Controllers by the port that they open on a host.
    controllers: HashMap<MatchToken, LocalControllers>,
}

/// The controllers that offer one [`MatchToken::Local`], in ascending order.
#[derive(Default)]
struct LocalControllers {
    nodes: Vec<NodeRef>,
    /// How many of the first `nodes` are known to have a broker in their cluster.
    with_broker: usize,
}

impl CompleteClusterIndex {
    /// Indexes `nodes`, which must be in ascending order.
    pub(crate) fn new(quorums: QuorumViews<'_>, nodes: &[NodeRef]) -> CompleteClusterIndex {
        let mut index =
            CompleteClusterIndex { addresses: HashMap::default(), controllers: HashMap::default() };
        for node_ref in nodes {
            let listed = quorums
                .entries(*node_ref)
                .iter()
                .filter_map(|entry| entry.outside_address)
                .map(MatchToken::Address);
            let is_controller = quorums.nodes.get(*node_ref).is_some_and(Node::is_controller);
            for token in listed.chain(quorums.offered_tokens(*node_ref).iter().copied()) {
                match token {
                    MatchToken::Address(_) | MatchToken::Node(_) => {
                        index.addresses.entry(token).or_insert(*node_ref);
                    }
                    MatchToken::Local(..) if is_controller => {
                        index.controllers.entry(token).or_default().nodes.push(*node_ref);
                    }
                    MatchToken::Local(..) | MatchToken::Id(_) => {}
                }
            }
        }
        index
    }

    /// Returns the first node that the entry's name leads to, or that claims or lists the entry's outside address.
    pub(crate) fn node_at_address(&self, entry: &QuorumEntry) -> Option<NodeRef> {
        // An address without a known port is too vague, so then only a name that resolves to a node is used.
        let is_exact =
            |token: &&MatchToken| entry.outside_address.is_some() || matches!(token, MatchToken::Node(_));
        entry
            .accepted_tokens
            .iter()
            .filter(is_exact)
            .filter_map(|token| self.addresses.get(token))
            .min()
            .copied()
    }

    /// Returns a controller on the host of the entry's node, preferably one whose cluster has no broker yet.
    ///
    /// Controllers for which `has_broker` is true are remembered, and are not tested again in later calls.
    pub(crate) fn controller_on_machine(
        &mut self,
        entry: &QuorumEntry,
        has_broker: impl Fn(NodeRef) -> bool,
    ) -> Option<NodeRef> {
        let (mut first, mut without_broker) = (None::<NodeRef>, None::<NodeRef>);
        let least = |a: Option<NodeRef>, b: Option<NodeRef>| a.into_iter().chain(b).min();
        // A controller whose id is unknown does not count as a match.
        for token in entry
            .accepted_tokens
            .iter()
            .filter(|token| !matches!(token, MatchToken::Local(_, _, HostNodeId::Unknown)))
        {
            let Some(LocalControllers { nodes, with_broker }) = self.controllers.get_mut(token) else {
                continue;
            };
            first = least(first, nodes.first().copied());
            // Clusters gain brokers but never lose them.
            while nodes.get(*with_broker).is_some_and(|node_ref| has_broker(*node_ref)) {
                *with_broker += 1;
            }
            without_broker = least(without_broker, nodes.get(*with_broker).copied());
        }
        without_broker.or(first)
    }
}
