//! KL130: cluster ids that differ, where one comes from a Secret. The finding shows neither of them.

use super::given::GivenClusterId;
use crate::base::advice::existing_data::OTHER_CLUSTER_ID;
use crate::base::prelude::*;

/// A place that gives a node its cluster id.
struct Occurrence<'m> {
    node: &'m Node,
    place: Span,
    id: &'m str,
}

pub(super) fn check(cx: &Context<'_>, ids: &[GivenClusterId<'_>]) -> Vec<Finding> {
    let mut occurrences =
        Vec::from_iter(ids.iter().filter(|given| given.secret.is_some()).filter_map(occurrence));
    if occurrences.is_empty() {
        return Vec::new();
    }

    // One is enough: `values` compares those with each other.
    occurrences.extend(ids.iter().filter(|given| given.secret.is_none()).find_map(occurrence));

    // The controllers decide.
    occurrences.order_by_key(|occurrence| !occurrence.node.is_controller());
    let Some((expected, others)) = occurrences.split_first() else { return Vec::new() };

    others.iter().filter(|other| other.id != expected.id).map(|other| finding(cx, other, expected)).collect()
}

fn occurrence<'m>(given: &'m GivenClusterId<'_>) -> Option<Occurrence<'m>> {
    Some(Occurrence { node: given.node?, place: given.secret.unwrap_or(given.id.span), id: given.value()? })
}

fn finding(cx: &Context<'_>, deviating: &Occurrence<'_>, expected: &Occurrence<'_>) -> Finding {
    let node = deviating.node;
    let other = mention(cx.model.workload_name(expected.node));

    Finding::new(Code::KL130, deviating.place, format!("{node} and {other} have different cluster ids"))
        .label("provides a different id")
        .related(expected.place, format!("provides the id of {other}"))
        .help("The other nodes reject a node with a different cluster id (INCONSISTENT_CLUSTER_ID).")
        .advise("Read the id from the same Secret on every node.")
        .precaution(OTHER_CLUSTER_ID)
        .key("cluster.id")
        .node(node)
}
