//! Different cluster ids in places where nothing reads them: a `cluster.id` line, or the variable of another image.
//!
//! They change nothing by themselves, but show with which id each node is meant to be formatted.

use crate::rules::identity::missing_cluster_id::variable;
use crate::rules::prelude::*;
use knowledge::kafka::cluster_id::{IdValue, OTHER_VARIABLES};
use knowledge::kafka::placeholder;

struct Written<'m> {
    node: &'m Node,
    name: &'m Text,
    value: Slice<'m>,
}

pub(super) fn finding(cx: &OneCluster<'_>) -> Option<Finding> {
    let all = Vec::from_iter(cx.members().filter_map(written));
    let mut counts: HashMap<&str, usize> = HashMap::default();
    for one in &all {
        *counts.entry(one.value.as_str()).or_default() += 1;
    }

    let usual = all.iter().rev().max_by_key(|one| counts.get(one.value.as_str()))?;
    let odd = all
        .iter()
        .find(|one| one.value.as_str() != usual.value.as_str() && cx.model.together(one.node, usual.node))?;

    let message = format!(
        "{} and {} have different cluster ids, {} and {}, in a place where Kafka does not read them",
        odd.node, usual.node, odd.value, usual.value
    );
    let mut finding = Finding::at(Code::KL130, odd.value, message)
        .severity(Severity::Warning)
        .label(format!("the id of {}", odd.node))
        .node(odd.node)
        .key("cluster.id")
        .help("If each node is formatted with its own id, the nodes reject each other (INCONSISTENT_CLUSTER_ID).")
        .advise(where_it_belongs(odd))
        .precaution("If the cluster has data, use the cluster.id in the meta.properties of its controllers.");

    for other in all.iter().filter(|other| other.node != odd.node) {
        finding = finding.node(other.node).related_value(other.value, format!("the id of {}", other.node));
    }
    Some(finding)
}

fn written(node: &Node) -> Option<Written<'_>> {
    let line = node.settings.get("cluster.id").map(|setting| (&setting.name, &setting.value));
    let variables = OTHER_VARIABLES.iter().chain(&["CLUSTER_ID"]).filter_map(|name| node.variable(name));
    let (name, value) = line.into_iter().chain(variables).find(|(_, value)| !is_read(node, value))?;

    let id = value.known()?.trim();
    if id.is_empty() || placeholder::is_in(id) || placeholder::is_blanked(id) || !node.is_kraft() {
        return None;
    }
    Some(Written { node, name, value: value.slice().trim() })
}

fn is_read(node: &Node, value: &Text) -> bool {
    node.cluster_ids.iter().any(|id| matches!(&id.value, IdValue::Known(read) if read.span() == value.span()))
}

fn where_it_belongs(Written { node, name, .. }: &Written<'_>) -> String {
    if node.entry.is_some() && node.image_known && node.formats.is_empty() {
        return format!(
            "The image ignores {name}, so remove it, and set {} to the same id on every node.",
            variable(node)
        );
    }
    format!(
        "Kafka ignores {name}, so write the same id on every node, and pass it to kafka-storage format with --cluster-id."
    )
}
