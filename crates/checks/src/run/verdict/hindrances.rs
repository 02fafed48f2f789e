//! Counts the *hindrances* of each node: the faults that may keep it from joining its cluster or from replicating.
//!
//! The plan for a change uses the counts to tell which nodes the change repairs.

use super::fault::VerdictFault;
use super::findings::explicitly_stopped_nodes;
use super::impact::FaultImpact;
use super::roster::ClusterRoster;
use crate::base::context::problem_counts::{NodeAbility, NodeHindrances};
use crate::base::prelude::*;

/// Counts each of the `faults` in `hindrances`, for each node that has the fault or suffers from it.
pub(super) fn add_hindrances(
    hindrances: &mut NodeHindrances,
    roster: &ClusterRoster<'_>,
    faults: &[VerdictFault<'_>],
) {
    // An example does not show whether the running nodes have the problem.
    for fault in faults.iter().filter(|fault| !depends_on_example(fault.finding)) {
        let Some(ability) = lost_ability(roster, fault) else { continue };
        for node in hindered_nodes(roster, fault) {
            *hindrances.entry(node).or_default().entry((ability, fault.finding.code)).or_default() += 1;
        }
    }
}

fn depends_on_example(finding: &Finding) -> bool {
    finding.assessment.needs_example || finding.assessment.example_ceiling.is_some()
}

/// Returns what `fault` keeps its nodes from doing, or `None` if they can still join and replicate.
fn lost_ability(roster: &ClusterRoster<'_>, fault: &VerdictFault<'_>) -> Option<NodeAbility> {
    match fault.finding.damage() {
        ClusterDamage::Generic(ClusterHarm::UnreachableBroker)
            if is_about_client_listener(roster, fault.finding) =>
        {
            None
        }
        ClusterDamage::Generic(ClusterHarm::UnreachableBroker | ClusterHarm::NoReplication) => {
            Some(NodeAbility::Replicate)
        }
        _ => fault.affects_joining().then_some(NodeAbility::Join),
    }
}

/// Returns `true` if `finding` only points at listeners that are known not to be the inter-broker listener.
fn is_about_client_listener(roster: &ClusterRoster<'_>, finding: &Finding) -> bool {
    let Some(node) = finding.nodes.first().and_then(|node_ref| roster.node(*node_ref)) else { return false };
    let mut affected = node.advertised_listeners();
    affected.retain(|entry| points_at(finding, entry.listener) || points_at(finding, entry.opened_listener));

    node.inter_broker().is_some()
        && !affected.is_empty()
        && !affected.iter().any(|entry| node.is_inter_broker_listener(entry.listener.name))
}

/// Returns `true` if the primary label of `finding` is inside the entry of `listener`, or covers a part of it.
fn points_at(finding: &Finding, listener: Listener<'_>) -> bool {
    let label = finding.primary.span;
    listener.entry.spans().iter().any(|part| part.contains(label) || label.contains(*part))
}

/// Returns the nodes that have `fault` or suffer from it. A fault that singles out no node hinders the whole cluster.
fn hindered_nodes(roster: &ClusterRoster<'_>, fault: &VerdictFault<'_>) -> Vec<NodeRef> {
    let mut nodes = fault.finding.nodes_to_change();
    nodes.extend(explicitly_stopped_nodes(fault.finding));
    match &fault.impact {
        FaultImpact::Stops(affected) | FaultImpact::Clash { rivals: affected, .. } => {
            nodes.extend(affected.iter().map(|node| node.node_ref));
        }
        FaultImpact::Rejects { callers, .. } => nodes.extend(callers),
        _ => {}
    }

    if nodes.is_empty() {
        return roster.nodes.iter().map(|node| node.node_ref).collect();
    }
    distinct(nodes)
}
