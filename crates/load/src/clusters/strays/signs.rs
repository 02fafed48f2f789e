//! Recognises clusters that may be *strays*, cut off from their real cluster by a fault, and nodes whose names suggest one cluster.

use crate::shared::prelude::*;
use kraftlint_model::{Cluster, NodeNameParts};

/// Returns what `stream1/server` and `stream2/server` have in common, if their folders are named after their hosts.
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
    let mut controllers = nodes(model, cluster).filter(|node| node.is_controller());
    let may_be_copy =
        controllers.next().is_some_and(|only| !only.is_broker()) && controllers.next().is_none();
    !cluster.nodes.is_empty() && (!stands_alone(model, cluster) || may_be_copy)
}

/// Returns `true` if the cluster is complete and has a node that may be a voter. A voter entry with the address of a broker
/// makes that broker look complete.
pub(super) fn stands_alone(model: &Model, cluster: &Cluster) -> bool {
    let is_voter = |node: &Node| {
        node.may_be_controller()
            || node.voters().zip(node.id()).is_none_or(|((_, voters), id)| voters.get(id).is_some())
    };
    cluster.is_complete && nodes(model, cluster).any(is_voter)
}

pub(super) fn nodes<'m>(model: &'m Model, cluster: &Cluster) -> impl Iterator<Item = &'m Node> {
    cluster.nodes.iter().filter_map(|at| model.node(*at))
}

/// Returns `true` if the names of two nodes are siblings, such as `broker1` and `broker2`.
pub(super) fn are_siblings(a: &Node, b: &Node) -> bool {
    NodeNameParts::of_path(&a.name).is_sibling_of(&NodeNameParts::of_path(&b.name))
}
