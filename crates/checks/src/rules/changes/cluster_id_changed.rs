//! KL951: the id with which a node is formatted at its start is no longer the one on its disk.

use super::cluster_ids::{DiskId, disk_id, format_id, intended_id, place_of_intended_id};
use super::own_disk::{self, pairs_with_disk, stored_ids};
use super::repairs::RepairedNodes;
use super::together::{NodeFinding, once_per_value};
use super::undo::accept_if_disk_has;
use crate::base::changes::view::NodePair;
use crate::base::english::capitalized;
use crate::base::prelude::*;
use crate::base::wording::generated::{GeneratedPart, input_of};
use kraftlint_knowledge::kafka::cluster_id::{self, IdSource, NodeClusterId};
use kraftlint_model::storage::disks::DataDir;

pub(crate) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    let repairs = RepairedNodes::of(cx);
    let pairs = pairs_with_disk(cx).filter(|pair| !repairs.cluster_ids.contains(&pair.new.node_ref));
    for finding in once_per_value(pairs, |pair| judge(cx, pair)) {
        let is_unseen = |at: &NodeRef| cx.model.node(*at).is_some_and(|node| node.meta_properties.is_empty());
        let has_more_disks = finding.nodes.iter().skip(1).any(is_unseen);
        out.push(if has_more_disks {
            finding.advise("Check the disk of each node whose id changes.")
        } else {
            finding
        });
    }
}

fn judge(cx: &OneChange<'_>, pair: NodePair<'_>) -> Option<NodeFinding<Option<String>>> {
    let NodePair { old, new } = pair;
    if !pair.is_kraft() {
        return None;
    }

    let dir = own_disk::kept(cx, pair)?;
    let given = format_id(new, cx.cluster);
    // Kafka ignores `cluster.id` lines, so they only count if the change is meant to make them agree.
    let read_id = if given.is_none() && cx.before.health.has_any(old.node_ref, &[Code::KL130]) {
        intended_id
    } else {
        disk_id
    };
    let Some(DiskId::Known { written: id, .. }) = read_id(new, cx.cluster) else { return None };
    let old_id = read_id(old, cx.old_cluster)?;
    // A file with another node id is not from this disk.
    let on_disk = stored_ids(cx, pair)
        .filter(|ids| [old.id(), new.id()].contains(&Some(ids.node)))
        .map(|ids| ids.cluster);
    if fits_disk(new, id, &old_id) || on_disk == Some(id) {
        return None;
    }

    let finding =
        Finding::new(Code::KL951, place_of_intended_id(new, cx.cluster)?, message(pair, id, &old_id, &dir))
            .key("cluster.id");
    let stored = match old_id {
        DiskId::Known { stored, .. } => Some(stored),
        DiskId::Random => None,
    };
    let certainly_stops = stored.is_some() && given.is_some_and(|given| compares_at_each_start(new, given));
    let mut finding = with_outcome(finding, certainly_stops)
        .label(format!("was {}", stored.as_deref().unwrap_or("random")))
        .advise(advice(cx, pair, id, on_disk, stored.as_deref()));
    if cx.before.health.has_any(old.node_ref, &[Code::KL130]) {
        finding = finding.advise("Give that id to the other nodes, too.");
    }
    Some(NodeFinding { was: stored, finding })
}

fn fits_disk(new: &Node, id: &str, old_id: &DiskId<'_>) -> bool {
    let DiskId::Known { written, stored } = old_id else { return false };
    if id == stored || cluster_id::canonical(written).as_deref() == Ok(id) {
        return true;
    }
    id == *written && comparing_releases(new).is_empty()
}

/// Up to 3.6, a format command leaves a formatted directory alone, whatever its id.
fn comparing_releases(node: &Node) -> VersionSet {
    node.versions.without(cluster_id::releases_requiring_uuid())
}

fn compares_at_each_start(node: &Node, id: &NodeClusterId) -> bool {
    let always_formats = id.source != IdSource::Format
        || node.format_calls.iter().any(|format| format.must_succeed && !format.mentions_meta_properties);
    always_formats && comparing_releases(node) == node.versions
}

fn message(NodePair { old, new }: NodePair<'_>, id: &str, old_id: &DiskId<'_>, dir: &DataDir<'_>) -> String {
    match old_id {
        DiskId::Known { written, stored } if *written == id => format!(
            "Kafka {} stored the cluster id {id} as {stored}, and {} no longer treats the two as the same id",
            old.versions.describe(),
            comparing_releases(new).describe()
        ),
        DiskId::Known { written, .. } => {
            format!("the cluster id changes from {written} to {id}, but {new} keeps {dir}")
        }
        DiskId::Random => format!("the cluster id changes from a random one to {id}, but {new} keeps {dir}"),
    }
}

fn with_outcome(finding: Finding, certainly_stops: bool) -> Finding {
    if certainly_stops {
        return finding
            .severity(Severity::Error)
            .help("If meta.properties has another id, the format step fails with `Invalid cluster.id`, so the node does not start.");
    }
    finding.severity(Severity::Warning).help(
        "If meta.properties has another id, the format step fails from Kafka 3.7 on, and a node that is formatted with this id cannot join \
         the others.",
    )
}

/// `on_disk` is certain, and `was` only what the earlier files suggest.
fn advice(
    cx: &OneChange<'_>,
    pair: NodePair<'_>,
    id: &str,
    on_disk: Option<&str>,
    was: Option<&str>,
) -> String {
    let restore = |id: &str| match input_of(cx, pair.new, GeneratedPart::ClusterId) {
        Some(input) => format!("set {input} to {id}: a cluster keeps its id for life."),
        None => format!("write {id}: a cluster keeps its id for life."),
    };
    if let Some(stored) = on_disk {
        return capitalized(&restore(&format!("the id {stored}")));
    }

    let undo = accept_if_disk_has(cx, pair.old, &format!("cluster.id={id}"));
    let likely = was.map_or(String::new(), |was| format!(", probably {was}"));
    format!("{undo} Otherwise {}", restore(&format!("the id that it has{likely}")))
}

/// KL130 advises the id of the majority, which may be the one that has just been mistyped.
pub(crate) fn advise_earlier_id(found: &mut [Finding], of_change: &[Finding]) {
    let changed = of_change.iter().filter(|finding| finding.code == Code::KL951);
    let clusters: HashSet<_> = changed.filter_map(|finding| finding.cluster).collect();

    for finding in found.iter_mut().filter(|finding| finding.code == Code::KL130) {
        if finding.cluster.is_some_and(|cluster| clusters.contains(&cluster)) {
            finding.advice.truncate(1);
            finding.advice.push("Give every node the id that the cluster had before this change.".into());
        }
    }
}
