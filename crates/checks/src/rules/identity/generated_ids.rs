//! KL130 and KL133 for ids that a playbook draws or derives: they can differ whatever their values are.

use super::cluster_ids::effective;
use crate::base::advice::existing_data::OTHER_CLUSTER_ID;
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::cluster_id::IdValue;
use kraftlint_reading::jinja::{StandIn, StandInKind};

pub(super) const HELP: &str = "Nodes with different cluster ids reject each other (INCONSISTENT_CLUSTER_ID). Run kafka-storage \
     random-uuid once, and use the result as the cluster id of every node.";

/// The id of one node.
struct Generated<'m> {
    node: &'m Node,
    stand_in: StandIn,
    place: Span,
}

pub(super) fn check(cx: &OneCluster<'_>) -> Option<Finding> {
    let (drawn, derived): (Vec<_>, Vec<_>) =
        cx.members().filter_map(generated).partition(|id| id.stand_in.kind == StandInKind::Drawn);

    let finding =
        drawn_again(&drawn).or_else(|| beside_fixed(cx, &drawn)).or_else(|| derived_apart(&derived));
    Some(finding?.key("cluster.id").help(HELP).precaution(OTHER_CLUSTER_ID))
}

fn generated(node: &Node) -> Option<Generated<'_>> {
    let first = node.initial_cluster_id()?;
    let stand_in = first.stand_in?;
    (stand_in.kind != StandInKind::Given).then_some(Generated { node, stand_in, place: first.id.span })
}

fn count(ids: &[Generated<'_>]) -> usize {
    ids.iter().map(|id| id.stand_in).collect::<HashSet<_>>().len()
}

fn finding(code: Code, ids: &[Generated<'_>], message: String) -> Option<Finding> {
    let finding = Finding::new(code, ids.first()?.place, message);
    Some(ids.iter().fold(finding, |finding, id| finding.node(id.node)))
}

fn drawn_again(drawn: &[Generated<'_>]) -> Option<Finding> {
    let count = count(drawn);
    if count < 2 {
        return None;
    }
    if count == drawn.len() {
        let message = "several nodes are each formatted with their own random cluster id".to_owned();
        return Some(finding(Code::KL133, drawn, message)?.label("a new id for each host or `serial` batch"));
    }

    let message = format!("the nodes of one cluster are formatted with {count} different random cluster ids");
    let finding = finding(Code::KL133, drawn, message)?.label("a new id for each play or `serial` batch");
    // A later playbook may be given the id on the command line.
    Some(finding.severity(Severity::Warning))
}

fn beside_fixed(cx: &OneCluster<'_>, drawn: &[Generated<'_>]) -> Option<Finding> {
    let node = drawn.first()?.node;
    let mut ids = cx.members().filter_map(|other| Some((other, effective(other)?)));
    let (other, fixed) = ids.find(|(_, id)| matches!(id.value, IdValue::Known(_)))?;

    let message = format!("{node} is formatted with a random cluster id, but {other} has a fixed one");
    let finding = finding(Code::KL133, drawn, message)?.label("a new id").node(other);
    // The fixed id may be the one that an earlier run has drawn.
    Some(finding.related(fixed.span, format!("the id of {other}")).severity(Severity::Warning))
}

fn derived_apart(derived: &[Generated<'_>]) -> Option<Finding> {
    let count = count(derived);
    if count < 2 {
        return None;
    }
    let message = format!("the nodes of one cluster derive {count} different cluster ids");
    Some(finding(Code::KL130, derived, message)?.label("derived from a value that differs between the hosts"))
}
