//! A dynamic quorum starts with the voters that were formatted as such: its *founders*. The other nodes join
//! through their bootstrap servers.

use super::formats;
use crate::base::prelude::*;
use kraftlint_model::network::node_links::initial_voters;

/// `None` unless the files show how each controller is formatted.
pub(crate) fn known<'m>(nodes: impl Iterator<Item = &'m Node>) -> Option<Vec<&'m Node>> {
    let mut founders = Vec::new();
    for node in nodes.filter(|node| node.may_be_controller()) {
        if is_founder(node)? {
            founders.push(node);
        }
    }
    (!founders.is_empty()).then_some(founders)
}

pub(crate) fn is_founder(node: &Node) -> Option<bool> {
    let formats = node.likely_formats();
    if formats.is_empty() || node.has_static_voters() != Some(false) || formats::has_open_choice(node) {
        return None;
    }
    if formats.iter().any(|format| format.standalone.is_some()) {
        return Some(true);
    }
    if formats.iter().all(|format| format.no_initial_controllers.is_some()) {
        return Some(false);
    }
    let id = node.id()?;
    Some(initial_voters::entries(node)?.iter().any(|voter| voter.id == Some(id)))
}

/// The nodes that find the leader: those that know it, and whoever asks a node that has found it. `asks` has a
/// pair for each bootstrap server that works.
pub(crate) fn spread(
    knowing: impl Iterator<Item = NodeRef>,
    asks: impl Iterator<Item = (NodeRef, NodeRef)>,
) -> HashSet<NodeRef> {
    let mut callers: HashMap<NodeRef, Vec<NodeRef>> = HashMap::default();
    for (from, to) in asks {
        callers.entry(to).or_default().push(from);
    }

    let (mut found, mut next) = (HashSet::default(), Vec::from_iter(knowing));
    while let Some(node) = next.pop() {
        found.insert(node);
        next.extend(callers.remove(&node).unwrap_or_default());
    }
    found
}

/// Grades a slip that the first election makes up for: the leader tells all nodes who votes, and where.
pub(crate) fn outlived(finding: Finding) -> Finding {
    finding.severity(Severity::Warning).effect(Effect::Misbehaves, None).harm(ClusterHarm::None).breaks(&[])
}
