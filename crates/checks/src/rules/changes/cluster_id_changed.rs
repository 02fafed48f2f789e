//! KL951: a change gives another cluster id to a node that keeps its disk.
//!
//! The disk's `meta.properties` still has the old id. From Kafka 3.7 on, the format step then fails with `Invalid
//! cluster.id`, and a node that is formatted with the new id cannot join the others. KL975 reports the correction of a
//! wrong id instead.

use super::cluster_ids::{DiskId, disk_id, format_id, intended_id, place_of_intended_id};
use super::kept_disk::{self, pairs_with_disk, stored_ids};
use super::merge_findings::{NodeFinding, merge_by_old_value};
use super::repairs::RepairedNodes;
use super::undo::accept_if_disk_has;
use crate::base::changes::view::NodePair;
use crate::base::english::capitalized;
use crate::base::finding::FindingMessage;
use crate::base::prelude::*;
use crate::base::wording::generated::{GeneratedPart, controlling_input};
use kraftlint_knowledge::kafka::cluster_id::{self, IdSource, NodeClusterId};
use kraftlint_model::storage::disks::DataDir;

pub(crate) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    let repairs = RepairedNodes::find(cx);
    let pairs = pairs_with_disk(cx).filter(|pair| !repairs.cluster_ids.contains(&pair.new.node_ref));
    for finding in merge_by_old_value(pairs, |pair| check_node(cx, pair)) {
        let has_unread_disk =
            |node_ref: &NodeRef| cx.model.node(*node_ref).is_some_and(|node| node.meta_properties.is_empty());
        // The advice of a merged finding only says how to read the disk of its first node.
        let has_more_disks = finding.nodes.iter().skip(1).any(has_unread_disk);
        out.push(if has_more_disks {
            finding.advise("Check the disk of each node whose id changes.")
        } else {
            finding
        });
    }
}

/// Returns a finding if the node's new cluster id does not match the id that its disk probably has.
fn check_node(cx: &OneChange<'_>, pair: NodePair<'_>) -> Option<NodeFinding<Option<String>>> {
    let NodePair { old, new } = pair;
    if !pair.is_kraft() {
        return None;
    }

    let dir = kept_disk::formatted_dir(cx, pair)?;
    let id_for_format = format_id(new, cx.cluster);
    let had_id_mismatch = cx.before.problem_counts.has_error_or_warning(old.node_ref, &[Code::KL130]);
    // Kafka ignores `cluster.id` lines, so they are only compared if the change is meant to make them agree.
    let read_id = if id_for_format.is_none() && had_id_mismatch { intended_id } else { disk_id };
    let Some(DiskId::Known { written: id, .. }) = read_id(new, cx.cluster) else { return None };
    let old_id = read_id(old, cx.old_cluster)?;
    // A `meta.properties` with another node id was not copied from this node's disk.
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
    let certainly_stops = stored.is_some()
        && id_for_format.is_some_and(|id_for_format| compares_at_each_start(new, id_for_format));
    let mut finding = with_outcome(finding, certainly_stops)
        .label(format!("was {}", stored.as_deref().unwrap_or("random")))
        .advise(advice(cx, pair, id, on_disk, stored.as_deref()));
    if had_id_mismatch {
        finding = finding.advise("Give that id to the other nodes, too.");
    }
    Some(NodeFinding { old_value: stored, finding })
}

/// Returns `true` if the node accepts a disk that was formatted with `old_id`, now that its files have `id`.
fn fits_disk(new: &Node, id: &str, old_id: &DiskId<'_>) -> bool {
    let DiskId::Known { written, stored } = old_id else { return false };
    if id == stored || cluster_id::canonical(written).as_deref() == Ok(id) {
        return true;
    }
    // Kafka stored the id in another form than the files have, which only matters if the new release compares them.
    id == *written && comparing_releases(new).is_empty()
}

/// Returns the node's possible Kafka releases whose format command compares the id with that on the disk. Up to 3.6,
/// the command skips a formatted directory, whatever its id.
fn comparing_releases(node: &Node) -> VersionSet {
    node.versions.without(cluster_id::releases_requiring_uuid())
}

/// Returns `true` if the node certainly runs a format step that compares `id` with the disk whenever it starts.
fn compares_at_each_start(node: &Node, id: &NodeClusterId) -> bool {
    // A script can skip its format command with a test such as `[ -f meta.properties ]`, or ignore its failure.
    let always_formats = id.source != IdSource::Format
        || node.format_calls.iter().any(|format| format.must_succeed && !format.mentions_meta_properties);
    always_formats && comparing_releases(node) == node.versions
}

fn message(NodePair { old, new }: NodePair<'_>, id: &str, old_id: &DiskId<'_>, dir: &DataDir<'_>) -> String {
    match old_id {
        // The files keep the id, but the upgrade makes Kafka notice that an older release stored it in another form.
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

/// Sets the severity and the help text. The finding is only an error if the node certainly does not start.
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

/// Returns the advice to restore the old id, given the new `id`.
///
/// `on_disk` is the id in the node's `meta.properties`, if that was read. `likely_old_id` is only what the earlier
/// files suggest, so the user is then asked to check the disk first.
fn advice(
    cx: &OneChange<'_>,
    pair: NodePair<'_>,
    id: &str,
    on_disk: Option<&str>,
    likely_old_id: Option<&str>,
) -> String {
    let restore = |id: &str| match controlling_input(cx, pair.new, GeneratedPart::ClusterId) {
        Some(input) => format!("set {input} to {id}: a cluster keeps its id for life."),
        None => format!("write {id}: a cluster keeps its id for life."),
    };
    if let Some(stored) = on_disk {
        return capitalized(&restore(&format!("the id {stored}")));
    }

    let undo = accept_if_disk_has(cx, pair.old, &format!("cluster.id={id}"));
    let likely = likely_old_id.map_or(String::new(), |likely_old_id| format!(", probably {likely_old_id}"));
    format!("{undo} Otherwise {}", restore(&format!("the id that it has{likely}")))
}

/// Makes each KL130 finding (cluster ids differ) blame the nodes for which `change_findings` has KL951.
///
/// KL130 sides with the majority, whose id may be the one that this change has just mistyped.
pub(crate) fn advise_earlier_id(findings: &mut [Finding], change_findings: &[Finding], model: &Model) {
    for finding in findings.iter_mut().filter(|finding| finding.code == Code::KL130) {
        let is_changed_id =
            |change: &&Finding| change.code == Code::KL951 && change.cluster == finding.cluster;
        let changes = Vec::from_iter(change_findings.iter().filter(is_changed_id));
        if changes.is_empty() {
            continue;
        }
        finding.advice.truncate(1);
        finding.advice.push("Give every node the id that the cluster had before this change.".into());
        point_at_changed_id(finding, &changes, model);
    }
}

/// Moves the primary label of the `mismatch` to an id that one of the `changes` reports, unless it is at such an id already.
fn point_at_changed_id(mismatch: &mut Finding, changes: &[&Finding], model: &Model) {
    let is_changed = |span: Span| {
        changes.iter().flat_map(|change| change.labels()).any(|(label, _)| label.span.contains(span))
    };
    if is_changed(mismatch.primary.span) {
        return;
    }
    // The fix would give the new id to the nodes that still have the right one.
    mismatch.fixes.clear();
    let Some(label) = mismatch.related.iter_mut().find(|label| is_changed(label.span)) else { return };
    mismatch.identity.fingerprint_file.get_or_insert(mismatch.primary.span.file);
    std::mem::swap(&mut mismatch.primary, label);

    let nodes = mismatch.nodes.iter().filter_map(|node| model.node(*node));
    let (changed, unchanged): (Vec<&Node>, Vec<&Node>) =
        nodes.partition(|node| changes.iter().any(|change| change.nodes.contains(&node.node_ref)));
    if !changed.is_empty() && !unchanged.is_empty() {
        let verb = if changed.len() == 1 { "has" } else { "have" };
        let message =
            format!("{} {verb} a different cluster id from {}", join_nodes(changed), join_nodes(unchanged));
        mismatch.message = FindingMessage::new(message);
    }
}
