//! Reports a change of the whole cluster once, and not for each node.

use std::collections::BTreeMap;

use crate::base::changes::view::NodePair;
use crate::base::finding::Finding;

/// The finding about one node, with the value that the node had.
pub(super) struct NodeFinding<V> {
    pub(super) was: V,
    pub(super) finding: Finding,
}

/// Judges each node. Those that had the same value share one finding, with a label for each.
pub(super) fn once_per_value<'m, V: Ord>(
    pairs: impl Iterator<Item = NodePair<'m>>,
    judge: impl Fn(NodePair<'m>) -> Option<NodeFinding<V>>,
) -> Vec<Finding> {
    let mut groups: BTreeMap<_, Finding> = BTreeMap::new();
    for pair in pairs {
        let Some(NodeFinding { was, finding }) = judge(pair) else { continue };

        let group = (finding.current_severity(), was);
        let shared = match groups.remove(&group) {
            Some(first) => {
                first.related(finding.primary.span, "here too").related_if(finding.to_change, "here too")
            }
            None => finding,
        };
        groups.insert(group, shared.node(pair.new));
    }
    groups.into_values().collect()
}

/// The same for a finding that names no earlier value.
pub(super) fn once<'m>(
    pairs: impl Iterator<Item = NodePair<'m>>,
    judge: impl Fn(NodePair<'m>) -> Option<Finding>,
) -> Vec<Finding> {
    once_per_value(pairs, |pair| Some(NodeFinding { was: (), finding: judge(pair)? }))
}

/// One finding for each command, with all the nodes that it concerns.
pub(super) fn once_per_place(found: impl IntoIterator<Item = Finding>) -> Vec<Finding> {
    let mut places: BTreeMap<_, Finding> = BTreeMap::new();
    for finding in found {
        match places.get_mut(&finding.primary.span) {
            Some(first) => first.nodes.extend(finding.nodes),
            None => _ = places.insert(finding.primary.span, finding),
        }
    }
    places.into_values().collect()
}
