//! Which nodes do not start, or do not stay up.

use super::roster::ClusterRoster;
use crate::base::lookups::founders::{self, is_founder};
use crate::base::prelude::*;

/// The `rivals` that lose their clash. With luck, a controller wins, and the one that the quorum was made for.
pub(super) fn losers(roster: &ClusterRoster<'_>, mut rivals: Vec<&Node>, is_unlucky: bool) -> Vec<NodeRef> {
    let is_listed = |node: &Node| {
        let mut wires = roster.wiring.listed_on(node).iter().chain(roster.wiring.initial_on(node));
        wires.any(|wire| wire.to == Some(node.node_ref) && wire.id == node.id())
    };
    // Among equals, either may win.
    if is_unlucky {
        rivals.reverse();
    }
    rivals.order_by_key(|node| {
        (node.is_controller() == is_unlucky, is_founder(node) != Some(true), !is_listed(node))
    });
    rivals.iter().skip(1).map(|node| node.node_ref).collect()
}

/// The nodes that Compose never starts, because they wait for one of the `refused` to become healthy, or for a
/// node that waits.
pub(super) fn waiting_for(roster: &ClusterRoster<'_>, refused: &HashSet<NodeRef>) -> HashSet<NodeRef> {
    let model = roster.cx.model;
    let (mut stuck, mut waits) = (Vec::new(), Vec::new());
    for node in roster.nodes.iter().filter(|_| !refused.is_empty()) {
        let Some((at, process)) = node.process.zip(model.process_of(node)) else { continue };
        for dependency in process.depends_on.iter().filter(|one| one.required) {
            let service = model.process_named(at.deployment, dependency.service.as_str());
            let Some(other) = service.and_then(|at| model.node_of(at)) else { continue };

            waits.push((node.node_ref, other.node_ref));
            let needs_health =
                dependency.condition.as_ref().is_some_and(|one| one.known_str() == Some("service_healthy"));
            if needs_health && refused.contains(&other.node_ref) {
                stuck.push(node.node_ref);
            }
        }
    }
    founders::spread(stuck.into_iter(), waits.into_iter())
}
