//! Points each finding at the value that is wrong, so that one mistake gives one finding and one fix.
//!
//! A rule only sees that two values do not fit. An *outlier* is a value of one node that the rest of its cluster contradicts, and a
//! finding that follows from an outlier is *blamed* on it. The finding keeps the rule's message, reason and precaution; the outlier
//! supplies the line to change, the advice and the fix. At the end of the run, `fold` keeps one finding for each outlier and turns the
//! others into its notes.
//!
//! The line to change may also be the line that selects a file (`wrong_file`).

pub(crate) mod fold;
mod matching;
mod repair;
mod wrong_file;

use crate::base::advice::existing_data::{KEEP_NODE_ID, KEEP_VOTERS, NO_FIX_FOR_VOTERS, OLD_FIRST_VOTERS};
use crate::base::context::revision::Revision;
use crate::base::diagnostic::rule_properties::{DataPrecaution, OutlierMistake};
use crate::base::finding::Blame;
use crate::base::lookups::outliers;
use crate::base::lookups::outliers::outlier::{EarlierIds, Outlier};
use crate::base::lookups::outliers::saved::id_on_disk;
use crate::base::prelude::*;
use kraftlint_model::Clusters;
use kraftlint_model::diff::change;
use repair::{OutlierRepair, SharedLines, without_derived};
use wrong_file::FileAssignment;

/// The maximum number of nodes that one help text gives advice for.
const MOST_ADVISED: usize = 8;

/// Blames the findings that follow from an outlier. Outliers are only computed for clusters with an error or warning that could follow
/// from one.
pub(super) fn assign(
    found: &mut [Finding],
    cx: &Context<'_>,
    clusters: &Clusters,
    before: Option<&Revision>,
) {
    let mut by_cluster = Groups::default();
    for finding in found.iter_mut().filter(|one| {
        !one.code.meta().follows_from.is_empty() && !one.is_typo() && !one.assessment.knows_cause
    }) {
        let of_node = finding.nodes.first().and_then(|at| cx.cluster_of(cx.model.node(*at)?));
        if let Some(at) = finding.cluster.or(of_node) {
            by_cluster.add(at, finding);
        }
    }

    let earlier_ids =
        std::cell::LazyCell::new(|| before.map(|before| earlier_ids(before, cx)).unwrap_or_default());
    for (at, mut own) in by_cluster {
        if let Some(cluster) = clusters.get(at)
            && own.iter().any(|finding| finding.is_serious())
        {
            assign_in(cluster, &mut own, cx, &earlier_ids);
        }
    }
}

/// The id that each node had in the earlier revision, unless a rule reported that id as wrong.
fn earlier_ids(before: &Revision, cx: &Context<'_>) -> EarlierIds {
    const WRONG_ID: [Code; 5] = [Code::KL101, Code::KL114, Code::KL115, Code::KL117, Code::KL608];
    let mut pairs = change::pair_nodes(&before.model, cx.model);
    pairs.retain(|_, old| !before.health.has_any(old.node_ref, &WRONG_ID));
    pairs.into_iter().filter_map(|(new, old)| Some((new, old.id()?))).collect()
}

fn assign_in<'m>(
    cluster: &'m Cluster,
    found: &mut [&mut Finding],
    cx: &Context<'m>,
    earlier_ids: &EarlierIds,
) {
    let outliers = outliers::find(cx, cluster, earlier_ids);
    if outliers.is_empty() {
        return;
    }

    let to_repair = Vec::from_iter(outliers.iter().map(without_derived));
    let (shared, files) =
        (SharedLines::new(cx, cluster, &to_repair), FileAssignment::new(cx, cluster, &to_repair));
    let repairs = Vec::from_iter(to_repair.iter().map(|outlier| match files.wrong_one(outlier) {
        Some(wrong) => OutlierRepair::of_file(outlier, wrong),
        None => OutlierRepair::new(cx, outlier, &shared),
    }));
    let causes = matching::causes(found, &outliers, cx.sources);
    for (finding, causes) in found.iter_mut().zip(causes) {
        blame(finding, &Vec::from_iter(causes.iter().filter_map(|at| repairs.get(*at))));
    }
}

/// Replaces the advice and the fixes of `finding` with those of the `repairs`.
fn blame(finding: &mut Finding, repairs: &[&OutlierRepair<'_>]) {
    let Some(first) = repairs.first() else { return };

    // The first part of the help text is the rule's reason, which stays.
    finding.advice.truncate(1);
    for repair in repairs.iter().take(MOST_ADVISED) {
        finding.advice.push(repair.advice(repairs.len() > 1));
    }
    if repairs.len() > MOST_ADVISED {
        finding
            .advice
            .push(format!("Do the same for {}.", count(repairs.len() - MOST_ADVISED, "more node")).into());
    }

    finding.fixes = Vec::from_iter(repair::fix(repairs));
    let is_undo = repairs.iter().all(|repair| restores_stored_id(repair.outlier));
    finding.precaution = if is_undo { Some(DataCaution::NONE) } else { precaution(first.outlier, finding) };
    finding.impact.summary.get_or_insert_with(|| summary(first.outlier));
    finding.assessment.blame = Some(Box::new(Blame {
        causes: repairs.iter().map(|repair| repair.cause()).collect(),
        nodes: repairs.iter().map(|repair| repair.outlier.node.node_ref).collect(),
        labels: repairs.iter().flat_map(|repair| repair.labels.iter().cloned()).collect(),
    }));
}

/// Whether the repair restores the node id that is on the node's disk. No outlier asks for another id than a known disk has, so this
/// puts no data at risk.
fn restores_stored_id(outlier: &Outlier<'_>) -> bool {
    outlier.is(OutlierMistake::Id) && !outlier.changes_voters && id_on_disk(outlier.node).is_some()
}

fn precaution(outlier: &Outlier<'_>, finding: &Finding) -> Option<DataCaution> {
    // The precaution on the rule's page is more specific, and `None` selects it.
    if matches!(finding.code.meta().precaution, DataPrecaution::SharedNodeId) {
        return None;
    }
    if outlier.changes_voters {
        return Some(if finding.fixes.is_empty() { NO_FIX_FOR_VOTERS } else { KEEP_VOTERS });
    }
    if outlier.is(OutlierMistake::Id) {
        return Some(KEEP_NODE_ID.into());
    }
    // No repair changes the initial voters on the disks, so the precaution about those does not apply.
    finding.precaution.clone().filter(|own| *own != OLD_FIRST_VOTERS)
}

fn summary(outlier: &Outlier<'_>) -> String {
    let (node, key) = (outlier.node, outlier.key());
    let Some(change) = outlier.changes.first().filter(|change| change.written.is_some()) else {
        return format!("{node} has no {key}");
    };
    let part = match change.mistake {
        OutlierMistake::Id => return format!("{node} should have id {}", change.meant),
        OutlierMistake::Voters | OutlierMistake::BootstrapServers => "list",
        OutlierMistake::ControllerName | OutlierMistake::InterBrokerName | OutlierMistake::ListenerName => {
            "listener"
        }
        OutlierMistake::ListenerHost | OutlierMistake::AdvertisedHost => "host",
        OutlierMistake::ListenerPort | OutlierMistake::AdvertisedPort => "port",
    };
    format!("{node} has the wrong {part} in {key}")
}
