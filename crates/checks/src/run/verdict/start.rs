//! Which nodes do not start, or do not stay up.

use super::roster::Roster;
use crate::base::prelude::*;

/// Findings about nodes that want the same thing, which one of them gets.
pub(super) const CLASHES: [Code; 5] = [Code::KL101, Code::KL135, Code::KL242, Code::KL302, Code::KL608];

/// The nodes that an error stops. It may later be hidden by its cause, such as a misspelt key, and still stops the node.
pub(crate) struct Refusals(HashSet<(NodeRef, Code)>);

impl Refusals {
    pub(crate) fn among(found: &[Finding]) -> Refusals {
        let mut causes = HashSet::default();
        for finding in
            found.iter().filter(|finding| finding.severity == Severity::Error && stops_its_nodes(finding))
        {
            for cause in finding.code.meta().hidden_by {
                causes.extend(finding.nodes.iter().map(|node| (*node, cause.code)));
            }
        }
        Refusals(causes)
    }

    /// The nodes that a consequence of this finding stops.
    pub(super) fn caused_by(&self, finding: &Finding) -> Vec<NodeRef> {
        finding.nodes.iter().copied().filter(|node| self.0.contains(&(*node, finding.code))).collect()
    }
}

pub(super) fn stops_its_nodes(finding: &Finding) -> bool {
    finding.effect == Effect::RefusesStart && finding.client.is_none() && !CLASHES.contains(&finding.code)
}

/// The `rivals` that lose their clash. With luck, a controller wins, and the one that the voter lists lead to.
pub(super) fn losers(roster: &Roster<'_>, mut rivals: Vec<&Node>, is_unlucky: bool) -> Vec<NodeRef> {
    let is_listed = |node: &Node| {
        roster.wiring.listed_on(node).iter().any(|wire| wire.to == Some(node.at) && wire.id == node.id())
    };
    rivals.order_by_key(|node| (node.is_controller() == is_unlucky, !is_listed(node)));
    rivals.iter().skip(1).map(|node| node.at).collect()
}
