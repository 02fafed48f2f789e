//! KL130, KL133 and the founding check "cluster id": all nodes of a cluster must have the same cluster id.
//!
//! Formatting writes the cluster id to a node's disk, and the node sends it with each request to the quorum.
//! The others answer a different id with `INCONSISTENT_CLUSTER_ID`, so that node never joins.

mod behind_disks;
mod drawn;
mod given;
mod ignored;
mod likeness;
pub(super) mod running;
mod secrets;
mod values;

use super::cluster_ids::effective;
use super::{generated_ids, random_cluster_id};
use crate::base::founding_rule::{
    FixedMembers, FoundingCheck, FoundingContext, FoundingOutcome, FoundingPremise, FoundingResult,
    FoundingRule, Inconclusive, InconclusiveReason, SINGLE_NODE, USES_ZOOKEEPER, does_not_apply,
};
use crate::base::prelude::*;
use crate::base::wording::gap_kinds;
use given::GivenClusterId;
use kraftlint_knowledge::kafka::cluster_id::{IdSource, IdValue, releases_requiring_uuid};
use kraftlint_model::files::selection::OverlookedReason;

/// Many users keep the cluster id in a secret store, so `--strict` does not require it to be in the files.
const RELIES_ON: FoundingPremise = FoundingPremise {
    lack: InconclusiveReason::BeyondFiles,
    ..FoundingPremise::on(&["cluster.id"], FixedMembers::All)
};

pub(crate) const CHECK: FoundingRule =
    FoundingRule { check: FoundingCheck::ClusterId, judge, relies_on: RELIES_ON };

/// Reports cluster ids that differ. If there are none, the check only holds if the files show that all nodes get the same id.
fn judge(cx: &FoundingContext<'_>, out: &mut Sink) -> FoundingResult {
    let ids = given::all(cx, effective);

    let found = contradictions(cx, &ids);
    if !found.is_empty() {
        out.extend(found);
        return Ok(FoundingOutcome::Broken);
    }

    let Some(first) = cx.kraft_nodes().next() else { return does_not_apply(USES_ZOOKEEPER) };
    if cx.is_single_node() {
        return does_not_apply(SINGLE_NODE);
    }
    if let Some(why) = gap_kinds::cluster_id(cx, first)
        && cx.members().all(|node| has_same_maker(node, first))
    {
        return does_not_apply(why);
    }

    let shared = shared_id(cx, first, &ids)?;
    if shared.value().is_none() && gap_kinds::becomes_empty(cx, shared.node.unwrap_or(first), shared.id.span)
    {
        let what = "the variable with the cluster id is not set in these files".to_owned();
        let kind = gap_kinds::variable_at(cx, shared.node.unwrap_or(first), shared.id.span);
        return Err(Inconclusive::beyond_files(
            what,
            shared.id.span,
            kind.unwrap_or(GapKind::UnsetVariables(Vec::new())),
        ));
    }
    cx.all_nodes()?;

    if let Some(place) = shared.value().and_then(|id| second_spelling(&ids, id)) {
        return with_two_spellings(cx, place);
    }
    Ok(FoundingOutcome::Holds(match shared.value() {
        Some(_) if matches!(shared.id.source, IdSource::Image) => {
            "CLUSTER_ID is not set, so every node has the image's default id".to_owned()
        }
        Some(_) => "the same on every node".to_owned(),
        None => "all nodes get it from the same variable, secret or command".to_owned(),
    }))
}

/// The span where the files spell the shared id in a second way. Ids from `meta.properties` are skipped, because Kafka has normalised
/// those.
fn second_spelling(ids: &[GivenClusterId<'_>], shared: &str) -> Option<Span> {
    let with_id = ids.iter().filter(|given| given.value() == Some(shared));
    let mut spellings = with_id.filter_map(|given| match &given.id.value {
        IdValue::Known(text) if given.id.source != IdSource::Meta => Some(text.slice().trim()),
        _ => None,
    });
    let first = spellings.next()?;
    spellings.find(|other| other.as_str() != first.as_str()).map(Slice::span)
}

fn with_two_spellings(cx: &FoundingContext<'_>, place: Span) -> FoundingResult {
    let what =
        "the id is spelt in two ways, which Kafka treats as the same id up to 3.6, but as different ids from 3.7 on".to_owned();
    if cx.versions().without(releases_requiring_uuid()).is_empty() {
        return Ok(FoundingOutcome::Holds(what));
    }
    Err(Inconclusive::beyond_files(what, place, GapKind::TwoSpellings))
}

/// The findings for ids that differ, either in their values or in how they are generated.
fn contradictions(cx: &OneCluster<'_>, ids: &[GivenClusterId<'_>]) -> Vec<Finding> {
    let mut by_origin = Vec::from_iter(random_cluster_id::check(cx));
    by_origin.extend(generated_ids::check(cx));
    if by_origin.is_empty() {
        by_origin.extend(drawn::beside_other(cx, ids));
    }

    let by_value =
        values::check(cx, ids).or_else(|| ignored::check(cx, ids)).or_else(|| behind_disks::check(cx));
    by_value.into_iter().chain(secrets::check(cx, ids)).chain(by_origin).collect()
}

/// Whether an operator sets the cluster id of `node`, or both nodes are in the same deployment.
fn has_same_maker(node: &Node, other: &Node) -> bool {
    let deployment = |node: &Node| node.process.map(|at| at.deployment);
    gap_kinds::is_left_to_operator(node, "cluster.id") || deployment(node) == deployment(other)
}

/// The cluster id that all nodes get. No two ids contradict each other at this point, so an id that is not the same must be unknown.
fn shared_id<'i, 'm>(
    cx: &FoundingContext<'_>,
    first: &Node,
    ids: &'i [GivenClusterId<'m>],
) -> Result<&'i GivenClusterId<'m>, Inconclusive> {
    // A format command that names no node applies to the nodes that have no id of their own.
    let without_own = cx.kraft_nodes().find(|node| effective(node).is_none());

    let mut shared: Option<(&Node, &GivenClusterId<'m>)> = None;
    for given in ids {
        let Some(node) = given.node.or(without_own).filter(|node| node.is_kraft()) else { continue };
        let (owner, expected) = *shared.get_or_insert((node, given));

        if given.identity.is_none() || given.identity != expected.identity {
            return Err(if given.value().is_some() {
                not_known(cx, owner, expected)
            } else {
                not_known(cx, node, given)
            });
        }
    }

    match (shared, without_own) {
        (_, Some(node)) if cx.cluster.ids.is_empty() => Err(not_formatted(cx, node)),
        (Some((_, given)), _) => Ok(given),
        (None, _) => Err(not_formatted(cx, first)),
    }
}

fn not_known(cx: &FoundingContext<'_>, node: &Node, given: &GivenClusterId<'_>) -> Inconclusive {
    let place = given.id.span;
    let kind = gap_kinds::variable_at(cx, node, place).unwrap_or(GapKind::ClusterIdElsewhere);
    Inconclusive::beyond_files(format!("the cluster id of {node} is only known at run time"), place, kind)
}

/// Explains why the files show no cluster id for `node`, and what would supply it.
fn not_formatted(cx: &FoundingContext<'_>, node: &Node) -> Inconclusive {
    if !node.is_image_known {
        return in_unknown_image(cx, node);
    }
    if let Some(place) = format_for_windows(cx, node) {
        let what = format!("{node} may be formatted by a Windows script, which kraftlint does not read");
        return Inconclusive::beyond_files(what, place, GapKind::WindowsScript);
    }
    let is_plain_file = node.process.is_none() && node.host.is_none() && node.settings_gap.is_none();
    if is_plain_file && let Some(count) = ignored::count_if_all_agree(cx) {
        let all = if count == 2 { "both".to_owned() } else { format!("all {count}") };
        let what = format!(
            "cluster.id is the same in {all} files, but Kafka takes the id from `kafka-storage format`"
        );
        return Inconclusive::beyond_files(what, node.anchor, GapKind::IgnoredClusterId);
    }
    if is_plain_file && cx.kraft_nodes().any(|other| effective(other).is_some()) {
        let without_id = Vec::from_iter(cx.kraft_nodes().filter(|other| effective(other).is_none()));
        let gets = if without_id.len() == 1 { "gets" } else { "get" };
        let what = format!(
            "the files do not show the id that {} {gets} from `kafka-storage format`",
            join_nodes(without_id)
        );
        return Inconclusive::beyond_files(what, node.anchor, GapKind::NoFormatCommand);
    }
    if let Some(mount) = gap_kinds::missing_mount(cx, node) {
        return Inconclusive::beyond_files(mount.reason.clone(), mount.span, gap_kinds::of_gap(&mount));
    }

    let what = format!("kraftlint found no `kafka-storage format` command for {node}");
    Inconclusive::beyond_files(
        what,
        node.anchor,
        if is_plain_file { GapKind::NoFormatCommand } else { GapKind::ClusterIdElsewhere },
    )
}

/// The format command in a script for Windows that is nearest to the node. kraftlint does not read such scripts.
fn format_for_windows(cx: &FoundingContext<'_>, node: &Node) -> Option<Span> {
    let overlooked = cx.model.selection.overlooked.iter();
    let places =
        overlooked.filter(|one| matches!(one.reason, OverlookedReason::WindowsScript)).map(|one| one.place);
    let near = places.filter(|place| cx.model.is_in_setup_of(cx.sources.name(place.file), node));
    near.max_by_key(|place| {
        path::common_folder(path::parent(cx.sources.name(place.file)), &node.folder).len()
    })
}

fn in_unknown_image(cx: &FoundingContext<'_>, node: &Node) -> Inconclusive {
    let Some(id) = node.settings.get("cluster.id").filter(|id| id.value.known_str().is_some()) else {
        return cx.missing(node, "cluster.id");
    };
    let what = format!("the files do not show whether the image of {node} uses this cluster id");
    Inconclusive::beyond_files(what, id.value.span(), gap_kinds::settings(cx, node))
}
