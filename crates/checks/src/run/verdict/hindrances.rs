//! Which nodes the faults of a cluster may keep from serving. The plan for a repair asks that.

use super::fault::{FaultImpact, VerdictFault, also_stopped};
use super::roster::ClusterRoster;
use crate::base::context::problem_counts::{NodeAbility, NodeHindrances};
use crate::base::prelude::*;

/// Counts each of the `faults` for the nodes that have it or suffer from it.
pub(super) fn add_hindrances(
    all: &mut NodeHindrances,
    roster: &ClusterRoster<'_>,
    faults: &[VerdictFault<'_>],
) {
    for fault in faults {
        let Some(ability) = lost_ability(roster, fault) else { continue };
        for node in hindered_nodes(roster, fault) {
            *all.entry(node).or_default().entry((ability, fault.finding.code)).or_default() += 1;
        }
    }
}

fn lost_ability(roster: &ClusterRoster<'_>, fault: &VerdictFault<'_>) -> Option<NodeAbility> {
    match fault.finding.damage() {
        ClusterDamage::Like(ClusterHarm::UnreachableBroker) if is_only_for_clients(roster, fault.finding) => {
            None
        }
        ClusterDamage::Like(ClusterHarm::UnreachableBroker | ClusterHarm::NoReplication) => {
            Some(NodeAbility::Replicate)
        }
        _ => fault.is_about_joining().then_some(NodeAbility::Join),
    }
}

/// Whether the finding marks a listener that the other brokers do not use.
fn is_only_for_clients(roster: &ClusterRoster<'_>, finding: &Finding) -> bool {
    let Some(node) = finding.nodes.first().and_then(|at| roster.get(*at)) else { return false };
    let mut marked = node.advertised_listeners();
    marked.retain(|one| is_marked(finding, one.listener) || is_marked(finding, one.opened_listener));

    let has_other = node.inter_broker().is_some() && !marked.is_empty();
    has_other && !marked.iter().any(|one| node.is_inter_broker_listener(one.listener.name))
}

fn is_marked(finding: &Finding, listener: Listener<'_>) -> bool {
    let mark = finding.primary.span;
    listener.entry.spans().iter().any(|part| part.contains(mark) || mark.contains(*part))
}

fn hindered_nodes(roster: &ClusterRoster<'_>, fault: &VerdictFault<'_>) -> Vec<NodeRef> {
    let mut nodes = fault.finding.culprits();
    nodes.extend(also_stopped(fault.finding));
    match &fault.impact {
        FaultImpact::Stops(others) | FaultImpact::Clash { rivals: others, .. } => {
            nodes.extend(others.iter().map(|node| node.node_ref));
        }
        FaultImpact::Refuses { callers, .. } => nodes.extend(callers),
        _ => {}
    }

    if nodes.is_empty() {
        return roster.nodes.iter().map(|node| node.node_ref).collect();
    }
    distinct(nodes)
}
