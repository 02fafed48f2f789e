//! Literal settings that contradict each other in two services of one template.

use std::collections::BTreeSet;

use crate::base::advice::existing_data::{KEEP_VOTERS, OTHER_CLUSTER_ID};
use crate::base::lookups::size_limits::MESSAGE_MAX_BYTES;
use crate::base::prelude::*;
use kraftlint_model::Excerpt;

pub(super) fn check(excerpts: &[Excerpt]) -> Vec<Finding> {
    let services = Vec::from_iter(excerpts.iter().filter(|one| one.is_service).map(|one| &one.node));

    let mut found: Vec<Finding> = Vec::new();
    for (number, node) in services.iter().enumerate() {
        for other in services.iter().take(number).filter(|other| share_a_voter(node, other)) {
            let faults =
                [same_id, other_voters, other_cluster_id, other_limit].map(|check| check(node, other));
            found.extend(faults.into_iter().flatten());
        }
    }

    // One odd service differs from each of the others.
    let mut codes = HashSet::default();
    found.retain(|finding| codes.insert(finding.code));
    found
}

fn share_a_voter(node: &Node, other: &Node) -> bool {
    !named_voters(node).is_disjoint(&named_voters(other))
}

/// The entries whose hosts mean the same in every service.
fn named_voters(node: &Node) -> BTreeSet<&str> {
    let voters = node.voters().into_iter().flat_map(|(_, voters)| voters.iter());
    let named = voters.filter(|voter| voter.host().is_some_and(|host| !address::stays_on_machine(host)));
    named.filter_map(|voter| voter.entry.known_str()).collect()
}

fn same_id(node: &Node, other: &Node) -> Option<Finding> {
    let id = node.id().filter(|id| other.id() == Some(*id))?;
    let message = format!("node id {id} is used by two services in the same cluster");
    let help = "Give each node its own id. Two nodes with the same id cannot both join the cluster.";
    Some(at_both(Code::KL101, "node.id", [node, other], message)?.help(help))
}

fn other_voters(node: &Node, other: &Node) -> Option<Finding> {
    if node.voter_ids()? == other.voter_ids()? {
        return None;
    }
    let message = "two services in the same cluster have different voter lists".to_owned();
    let help = "Give every node the same voter list. Otherwise the nodes disagree about which controllers elect \
         the leader.";
    Some(
        at_both(Code::KL116, "controller.quorum.voters", [node, other], message)?
            .help(help)
            .precaution(KEEP_VOTERS),
    )
}

fn other_cluster_id(node: &Node, other: &Node) -> Option<Finding> {
    if node.lookup("cluster.id").known()? == other.lookup("cluster.id").known()? {
        return None;
    }
    let message = "two services in the same cluster have different cluster ids".to_owned();
    let help = "Give every node the same cluster id. A node with a different one is rejected by the others.";
    Some(at_both(Code::KL130, "cluster.id", [node, other], message)?.help(help).precaution(OTHER_CLUSTER_ID))
}

fn other_limit(node: &Node, other: &Node) -> Option<Finding> {
    let limit = |node: &Node| node.settings.get(MESSAGE_MAX_BYTES)?.value.number::<i64>();
    let (own, others) = limit(node).zip(limit(other))?;
    if own == others || !node.is_broker() || !other.is_broker() {
        return None;
    }
    let message =
        format!("the brokers have different message size limits: {} and {}", size(own), size(others));
    let help = "Give every broker the higher limit. Otherwise a large message is accepted or rejected depending on \
         which broker leads the partition.";
    Some(at_both(Code::KL401, MESSAGE_MAX_BYTES, [node, other], message)?.help(help))
}

fn at_both(code: Code, key: &str, [node, other]: [&Node; 2], message: String) -> Option<Finding> {
    let finding = Finding::at(code, node.settings.get(key)?.place(), message).label("in this service");
    Some(finding.related_value(other.settings.get(key)?.place(), "in the other service").key(key))
}
