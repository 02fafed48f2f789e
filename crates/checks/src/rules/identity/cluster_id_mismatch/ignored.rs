//! Different cluster ids in places where nothing reads them: a `cluster.id` line, or the variable of another image.
//!
//! They change nothing by themselves, but show with which id each node is meant to be formatted.
//! There is no fix, because a line may be the only record of the id on a disk.

use super::given::GivenClusterId;
use super::likeness::where_ids_differ;
use crate::base::prelude::*;
use crate::rules::identity::cluster_ids::{as_stored, effective, source};
use crate::rules::identity::missing_cluster_id::variable;
use kraftlint_knowledge::kafka::cluster_id::{IdValue, MISTAKEN_VARIABLES};
use kraftlint_knowledge::kafka::placeholder;

const WHY: &str =
    "If the nodes are formatted with these different ids, they reject each other (INCONSISTENT_CLUSTER_ID).";
const KEEP_DATA: &str = "If the cluster has data, use the cluster.id from its controllers' meta.properties.";

struct Written<'m> {
    node: &'m Node,
    name: &'m Text,
    value: Slice<'m>,
}

pub(super) fn check(cx: &OneCluster<'_>, ids: &[GivenClusterId<'_>]) -> Option<Finding> {
    let all = Vec::from_iter(cx.members().filter_map(written));
    among_themselves(cx, &all).or_else(|| against_id_in_effect(cx, &all, ids))
}

/// The number of nodes, if there are several and each has the same `cluster.id` line.
pub(super) fn count_if_all_agree(cx: &OneCluster<'_>) -> Option<usize> {
    let all = Option::<Vec<_>>::from_iter(cx.members().map(written))?;
    let [first, others @ ..] = all.as_slice() else { return None };
    let agrees = |other: &Written<'_>| other.value.as_str() == first.value.as_str();
    (!others.is_empty() && others.iter().all(agrees)).then_some(all.len())
}

/// For a node of which the files show no other id.
fn against_id_in_effect(
    cx: &OneCluster<'_>,
    all: &[Written<'_>],
    ids: &[GivenClusterId<'_>],
) -> Option<Finding> {
    // A format command that names no node may give it the right one.
    if all.is_empty() || !cx.cluster.ids.is_empty() {
        return None;
    }
    let given = ids.iter().find(|given| given.secret.is_none() && given.value().is_some())?;
    let (other, id, versions) = (given.node?, given.value()?, cx.versions());

    let differs = |value: &str| value != id && as_stored(value, versions) != id;
    let odd = all.iter().find(|one| {
        effective(one.node).is_none() && differs(one.value.as_str()) && cx.model.run_together(one.node, other)
    })?;

    let message = format!("{} and {other} have different cluster ids, {} and {id}", odd.node, odd.value);
    let finding = Finding::at(Code::KL130, odd.value, message)
        .severity(Severity::Warning)
        .label(format!("the id of {}", odd.node))
        .related(given.id.span, format!("the id of {other}, from {}", source(given.id)))
        .key("cluster.id")
        .help(why(odd, id))
        .advise(where_it_belongs(odd))
        .precaution(KEEP_DATA);
    Some(finding.node(odd.node).node(other))
}

fn among_themselves(cx: &OneCluster<'_>, all: &[Written<'_>]) -> Option<Finding> {
    let mut counts: HashMap<&str, usize> = HashMap::default();
    for one in all {
        *counts.entry(one.value.as_str()).or_default() += 1;
    }

    let usual = all.iter().rev().max_by_key(|one| counts.get(one.value.as_str()))?;
    let odd = all.iter().find(|one| {
        one.value.as_str() != usual.value.as_str() && cx.model.run_together(one.node, usual.node)
    })?;

    let (right, wrong): (Vec<_>, Vec<_>) =
        all.iter().partition(|one| one.value.as_str() == usual.value.as_str());
    let nodes = |group: &[&Written<'_>]| join_nodes(group.iter().map(|one| one.node));
    let has = if wrong.len() == 1 { "has" } else { "have" };
    let message = format!("{} {has} a different {} from {}", nodes(&wrong), odd.name, nodes(&right));
    let mut finding = Finding::at(Code::KL130, odd.value, message)
        .severity(Severity::Warning)
        .label(format!("the id of {}", odd.node))
        .node(odd.node)
        .key("cluster.id")
        .help(why(odd, usual.value.as_str()))
        .advise(where_it_belongs(odd))
        .precaution(KEEP_DATA);

    for other in all.iter().filter(|other| other.node != odd.node) {
        finding = finding.node(other.node).related_value(other.value, format!("the id of {}", other.node));
    }
    Some(finding)
}

fn why(odd: &Written<'_>, usual: &str) -> String {
    where_ids_differ(odd.value.as_str(), usual).map_or(WHY.to_owned(), |place| format!("{WHY} {place}"))
}

/// The image formats the disk, with the id from another variable.
fn is_ignored_by_image(node: &Node) -> bool {
    node.entrypoint.is_some() && node.is_image_known && node.format_calls.is_empty()
}

fn written(node: &Node) -> Option<Written<'_>> {
    let line = node.settings.get("cluster.id").map(|setting| (&setting.name, &setting.value));
    let variables = MISTAKEN_VARIABLES.iter().chain(&["CLUSTER_ID"]).filter_map(|name| node.variable(name));
    let (name, value) = line.into_iter().chain(variables).find(|(_, value)| !is_read(node, value))?;

    let id = value.known_str()?.trim();
    if id.is_empty() || placeholder::has_placeholder(id) || placeholder::is_redacted(id) || !node.is_kraft() {
        return None;
    }
    Some(Written { node, name, value: value.slice().trim() })
}

fn is_read(node: &Node, value: &Text) -> bool {
    node.cluster_ids.iter().any(|id| matches!(&id.value, IdValue::Known(read) if read.span() == value.span()))
}

fn where_it_belongs(Written { node, name, .. }: &Written<'_>) -> String {
    if is_ignored_by_image(node) {
        return format!(
            "The image ignores {name}, so remove it, and set {} to the same id on every node.",
            variable(node)
        );
    }
    format!(
        "Kafka itself ignores {name}: what matters is that you pass the same --cluster-id to \
         `kafka-storage format` on every node."
    )
}
