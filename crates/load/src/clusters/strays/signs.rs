//! Helpers for finding *strays*, clusters that a fault has cut off from their real cluster: lists the members of a cluster, tells whether
//! it may be a stray, and recognises nodes whose names or folders suggest one cluster.

use crate::shared::prelude::*;
use kraftlint_model::{Cluster, NodeNameParts};

/// Returns the node's folder without the digits in its name, if an advertised listener or a voter has that name as its host.
///
/// Nodes in `kafka/stream1` and `kafka/stream2` thus get the same pattern.
pub(super) fn host_folder_pattern(node: &Node) -> Option<String> {
    let name = path::file_name(&node.folder);
    let is_advertised =
        node.advertised().is_some_and(|(_, list)| list.iter().any(|entry| entry.host() == Some(name)));
    let is_listed =
        node.voters().is_some_and(|(_, list)| list.iter().any(|entry| entry.host() == Some(name)));
    (is_advertised || is_listed)
        .then(|| path::child(path::parent(&node.folder), &by_name::without_digits(name)))
}

/// Returns `true` if the cluster is incomplete, or only looks complete. A copy of the only controller is complete by itself, and
/// may have taken some of the brokers in its folder.
pub(super) fn may_be_stray(model: &Model, cluster: &Cluster) -> bool {
    let mut controllers = member_nodes(model, cluster).filter(|node| node.is_controller());
    let may_be_copy =
        controllers.next().is_some_and(|only| !only.is_broker()) && controllers.next().is_none();
    !cluster.nodes.is_empty() && (!stands_alone(model, cluster) || may_be_copy)
}

/// Returns `true` if the cluster is complete and has a node that may be a voter. A voter entry with the address of a broker
/// makes that broker look complete.
pub(super) fn stands_alone(model: &Model, cluster: &Cluster) -> bool {
    let may_be_voter = |node: &Node| {
        if node.may_be_controller() {
            return true;
        }
        // A broker is only ruled out if its id is known, and is missing from its own voter list.
        node.voters().zip(node.id()).is_none_or(|((_, voters), id)| voters.get(id).is_some())
    };
    cluster.is_complete && member_nodes(model, cluster).any(may_be_voter)
}

pub(super) fn member_nodes<'m>(model: &'m Model, cluster: &Cluster) -> impl Iterator<Item = &'m Node> {
    cluster.nodes.iter().filter_map(|at| model.node(*at))
}

/// Returns `true` if the names of two nodes are siblings, such as `broker1` and `broker2`.
pub(super) fn are_siblings(a: &Node, b: &Node) -> bool {
    NodeNameParts::of_path(&a.name).is_sibling_of(&NodeNameParts::of_path(&b.name))
}
