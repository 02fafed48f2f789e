//! KL130: cluster ids that differ, where one comes from a Secret. The finding shows neither of them.

use crate::rules::prelude::*;
use knowledge::kafka::cluster_id::IdValue;

/// A place that gives a node its cluster id.
struct Occurrence<'m> {
    node: &'m Node,
    place: Span,
    id: &'m str,
}

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let mut occurrences: Vec<_> = cx.members().filter_map(|node| in_secret(cx, node)).collect();
    if occurrences.is_empty() {
        return;
    }

    // One is enough: `cluster_id_mismatch` compares those with each other.
    occurrences.extend(cx.members().find_map(in_plain_text));

    // The controllers decide.
    occurrences.order_by_key(|occurrence| !occurrence.node.is_controller());
    let Some((expected, others)) = occurrences.split_first() else { return };

    for other in others.iter().filter(|other| other.id != expected.id) {
        out.push(finding(cx, other, expected));
    }
}

fn in_secret<'m>(cx: &Context<'m>, node: &'m Node) -> Option<Occurrence<'m>> {
    let (place, id) = cx.model.pod(node)?.secret_cluster_id.as_ref()?;
    let is_used = node.cluster_ids.iter().any(|id| matches!(id.value, IdValue::Unknown));
    is_used.then_some(Occurrence { node, place: *place, id: id.as_str() })
}

fn in_plain_text(node: &Node) -> Option<Occurrence<'_>> {
    Some(Occurrence { node, place: node.cluster_ids.first()?.span, id: node.written_cluster_id()? })
}

fn finding(cx: &Context<'_>, deviating: &Occurrence<'_>, expected: &Occurrence<'_>) -> Finding {
    let node = deviating.node;
    let other = cx.model.workload_name(expected.node);

    Finding::new(Code::KL130, deviating.place, format!("{node} and {other} have different cluster ids"))
        .label("gives another id")
        .related(expected.place, format!("gives the id of {other}"))
        .help("The other nodes reject a node with a different cluster id (INCONSISTENT_CLUSTER_ID).")
        .advise("Let all nodes take the id from one Secret.")
        .precaution("If the cluster has data, use the cluster.id in the meta.properties of its controllers.")
        .key("cluster.id")
        .node(node)
}
