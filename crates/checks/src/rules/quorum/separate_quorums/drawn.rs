//! KL128: controllers that each draw the directory ids of their initial controllers, so that no two have the same list.
//!
//! Source: a booted cluster of 4.1.1. Every vote is rejected.

use super::spread;
use crate::base::prelude::*;

const DRAW_ONCE: &str = "Run `random-uuid` once for each controller, and write the same ids into the list of every node. The \
     new list only takes effect when an empty directory is formatted.";

pub(super) fn directory_ids(nodes: &[&Node]) -> Option<Finding> {
    let all = Vec::from_iter(
        nodes.iter().filter_map(|node| Some((*node, node.machine_setup.random_directories.as_ref()?))),
    );
    let [(_, first), _, ..] = all.as_slice() else { return None };

    // One run of a script may draw the ids once, and then format all nodes.
    let has_own_scripts = distinct(all.iter().map(|(_, ids)| ids.place)).len() == all.len();
    let runs_on_each = all.iter().all(|(_, ids)| ids.command == first.command && ids.runs_on_node);
    if !has_own_scripts && !runs_on_each {
        return None;
    }

    let names = join_nodes(all.iter().map(|(node, _)| *node));
    let message = format!(
        "{names} each generate their own directory ids for --initial-controllers, so their lists differ"
    );
    let is_certain = has_own_scripts && all.len() == nodes.len();
    let finding = Finding::new(Code::KL128, first.place, message)
        .label("a different id on each node")
        .severity(if is_certain { Severity::Error } else { Severity::Warning })
        .help(
            "A controller does not vote for a candidate that expects a different directory id, so no \
             leader is elected.",
        )
        .advise(DRAW_ONCE)
        .effect(Effect::CannotJoin, None)
        .harm(ClusterHarm::NoLeader)
        .precaution(super::lists::KEEP_DIRECTORIES);
    Some(spread(finding, all.iter().map(|(node, ids)| (*node, ids.list, "a list with new ids"))))
}
