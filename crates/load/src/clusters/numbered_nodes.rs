//! Finds clusters that share a folder, and differ in the names of their files: `test-1` to `test-3` beside `prod-1` to `prod-3`.
//!
//! Each such *series* is a scope of its own. Otherwise, one voter list from the wrong series would join the two.

use super::members::QuorumViews;
use crate::shared::prelude::*;
use crate::shared::properties::same_node;

/// Nodes whose names only differ in numbers, with one controller for each voter.
pub(super) struct NumberedNodes<'m> {
    pub(super) folder: &'m str,
    pub(super) nodes: Vec<&'m Node>,
}

/// Returns the series that share their folder with another one, unless all of them list the same quorum.
///
/// Only nodes that list a controller outside their own project are considered.
pub(super) fn side_by_side<'m>(quorums: QuorumViews<'m>, ungrouped: &[NodeRef]) -> Vec<NumberedNodes<'m>> {
    let mut by_name = Groups::default();
    for node in ungrouped.iter().filter_map(|at| quorums.nodes.get(*at)) {
        let lists_outside_address =
            quorums.entries(node.node_ref).iter().any(|entry| entry.outside_address.is_some());
        if !lists_outside_address {
            continue;
        }

        // A node's own name is the part after the last `/` or `:`. It need not include the name of its file, so the key has both.
        let own_name = node.name.rsplit(['/', ':']).next().unwrap_or_default();
        let folder_and_file = (
            by_name::without_digits(path::parent(&node.name)),
            by_name::without_digits(quorums.sources.name(node.anchor.file)),
        );
        by_name.add((folder_and_file, by_name::without_digits(own_name)), node);
    }

    let mut by_folder = Groups::default();
    for nodes in by_name.into_values().filter(|nodes| fill_one_quorum(quorums, nodes)) {
        let folder =
            nodes.iter().map(|node| node.folder.as_str()).reduce(path::common_folder).unwrap_or_default();
        by_folder.add(folder, NumberedNodes { folder, nodes });
    }
    by_folder
        .into_values()
        .filter(|series| series.len() > 1 && have_several_lists(series))
        .flatten()
        .collect()
}

/// Returns `true` if there are several controllers, all with different ids, and one of them lists exactly that many voters.
fn fill_one_quorum(quorums: QuorumViews<'_>, nodes: &[&Node]) -> bool {
    let controllers = Vec::from_iter(nodes.iter().filter(|node| node.is_meant_as_controller()));
    let ids = distinct(controllers.iter().filter_map(|node| node.id())).len();
    ids > 1
        && ids == controllers.len()
        && controllers.iter().any(|node| quorums.entries(node.node_ref).len() == ids)
}

fn have_several_lists(series: &[NumberedNodes<'_>]) -> bool {
    let nodes = series.iter().flat_map(|numbered| &numbered.nodes);
    distinct(nodes.filter_map(|node| same_node::coordinator_addresses(node))).len() > 1
}
