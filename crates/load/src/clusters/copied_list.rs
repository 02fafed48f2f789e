//! Separates two clusters that are only connected because a controller of one has the voter list of the other.

use std::collections::BTreeMap;

use crate::shared::prelude::*;
use kraftlint_model::kafka::quorum::ControllerAddress;
use kraftlint_model::{Cluster, ResolvedHost};

/// Limits the work, because each list is compared with each controller. One wrong list only joins two clusters.
const MAX_LISTS: usize = 4;

/// Splits each of the `clusters` that consists of several complete quorums into one cluster for each.
pub(super) fn separate(clusters: &mut Vec<Cluster>, model: &Model) {
    for cluster in std::mem::take(clusters) {
        let Some(parts) = by_quorum(&cluster, model) else {
            clusters.push(cluster);
            continue;
        };
        for nodes in parts {
            let evidence =
                vec!["each of these nodes uses the same controller list or appears in it".to_owned()];
            clusters.push(Cluster { nodes, evidence, is_complete: true, ..Cluster::default() });
        }
    }
}

/// Returns the nodes of each quorum, if there are several lists, each has controllers of its own for all of its entries, and some
/// controller has the list of another quorum.
fn by_quorum(cluster: &Cluster, model: &Model) -> Option<Vec<Vec<NodeRef>>> {
    let nodes = || cluster.nodes.iter().filter_map(|at| model.node(*at));
    let first = written_list(nodes().next()?);
    if nodes().all(|node| written_list(node) == first) {
        return None;
    }

    let mut parts = BTreeMap::new();
    for node in nodes() {
        let part: &mut Vec<NodeRef> = parts.entry(node.quorum_addresses()?).or_default();
        // A controller may have the wrong list, so it is assigned below, by the entry that names it.
        if !node.is_controller() {
            part.push(node.node_ref);
        }
    }
    if !(2..=MAX_LISTS).contains(&parts.len()) {
        return None;
    }

    let mut unmatched = Vec::from_iter(nodes().filter(|node| node.is_controller()));
    let mut has_copy = false;
    for (list, part) in &mut parts {
        for entry in list {
            let position = unmatched.iter().position(|node| is_named_by_entry(model, node, entry))?;
            let controller = unmatched.swap_remove(position);
            has_copy |= controller.quorum_addresses().as_ref() != Some(list);
            part.push(controller.node_ref);
        }
        part.order();
    }
    (unmatched.is_empty() && has_copy).then(|| parts.into_values().collect())
}

fn written_list(node: &Node) -> Option<&str> {
    node.quorum_list().map(Text::as_str)
}

/// Returns `true` if `node` has the host of `entry`, and its id if the entry has one.
fn is_named_by_entry(model: &Model, node: &Node, entry: &ControllerAddress<'_>) -> bool {
    let has_host = match model.resolve(node, &entry.host) {
        ResolvedHost::OwnStack => !address::is_loopback(&entry.host),
        ResolvedHost::Outside(host) => model.claims(node, &host),
        ResolvedHost::Node(_) | ResolvedHost::OtherService | ResolvedHost::Unknown => false,
    };
    has_host && (entry.id.is_none() || entry.id == node.id())
}
