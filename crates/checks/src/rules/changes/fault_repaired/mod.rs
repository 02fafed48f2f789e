//! KL975: the change repairs the ids or the voters of a node, but its disk may still have the wrong ones.

mod first_look;
mod quorums;
mod steps;
mod strays;
mod twins;

use super::cluster_ids::place_of_intended_id;
use super::own_disk;
use super::repairs::RepairedNodes;
use crate::base::changes::view::NodePair;
use crate::base::diagnostic::Diagnostic;
use crate::base::lookups::dynamic_quorum::VOTERS;
use crate::base::lookups::extra_controller::is_extra_in_all_lists;
use crate::base::lookups::founders::is_founder;
use crate::base::prelude::*;
use crate::base::wording::repair_page::TWINS;
use first_look::{first_look, look_at_majority, look_into_new_directory};
use twins::NodesWithOneId;

const IF_UNUSED: &str = "If its disk was never used with the old settings, just apply the change.";
const IF_USED: &str =
    "Otherwise the node cannot join until you empty its directory. Only do that with these steps";

/// For a node that had the directory of another one. Moving or emptying it would take that node's data.
const LEAVE_SHARED_DIR: &str = "Another node had the same directory. Leave it to the one whose id is in its \
    meta.properties. Also read the meta.properties in the directory of the other node, and only format that \
    directory if it has none.";

const KEEP_OLD_DISK: &str = "Keep the old disk as a backup, and do not copy it to the new one.";

/// One value that was wrong.
struct Repaired {
    what: &'static str,
    key: &'static str,
    place: Span,
}

/// Is it a repair that loses nothing if it is applied as it is? At worst, the node does not start.
pub fn is_harmless_repair(finding: &Diagnostic) -> bool {
    finding.code == Code::KL975
        && finding.severity == Severity::Warning
        && finding.effect != Effect::DataAtRisk
}

pub(crate) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    let repairs = RepairedNodes::of(cx);
    if !repairs.own_quorums.is_empty() {
        out.extend(quorums::joined(cx, &repairs));
        return;
    }

    if !repairs.first_voters.is_empty() {
        out.extend(quorums::first_voters(cx, &repairs));
        return;
    }

    let pairs = Vec::from_iter(cx.pairs().filter(|pair| repairs.has_wrong_disk(pair.new)));
    let for_all = for_all(cx, &repairs, &pairs);
    for pair in pairs {
        out.extend(wrong_disk(cx, &repairs, pair, for_all.as_ref()));
    }
}

/// A controller for which the voters have no place cannot be one of them.
fn may_have_voted(cx: &OneChange<'_>, NodePair { old, new }: NodePair<'_>) -> bool {
    new.is_controller() && !is_extra_in_all_lists(&cx.before.model, old, &Vec::from_iter(cx.earlier()))
}

/// The way back if the quorum does not outlast the repair of the nodes in `pairs`.
fn for_all<'m>(cx: &OneChange<'m>, repairs: &RepairedNodes, pairs: &[NodePair<'m>]) -> Option<Advice> {
    let controllers = Vec::from_iter(pairs.iter().copied().filter(|pair| may_have_voted(cx, *pair)));
    // The first voters of a dynamic quorum work without those that were to join later.
    if controllers.iter().all(|pair| is_founder(pair.old) == Some(false)) {
        return None;
    }

    let mut steps = Vec::from_iter(first_look(cx, repairs, pairs, None));
    let why = if let Some(keeper) = controllers.iter().find_map(|pair| dynamic_twin(cx, *pair)) {
        steps
            .push(format!("If {keeper} had the id first and still runs, stop here, and see {TWINS}.").into());
        "no other repair of a shared id in a dynamic quorum is reliable"
    } else if loses_majority(cx, &controllers) {
        "too few voters keep their disks to elect a leader"
    } else {
        return None;
    };
    steps.extend(steps::for_all_nodes(cx, None));
    Some(procedure(&format!("Otherwise all nodes may have to start empty, because {why}:"), steps))
}

/// The controller that keeps the id which this voter of a dynamic quorum gives up.
fn dynamic_twin<'m>(cx: &OneChange<'m>, pair: NodePair<'_>) -> Option<&'m Node> {
    let keeper = twins::keeper(cx, pair)?;
    (steps::is_dynamic_voter(pair.new) && keeper.old.is_controller()).then_some(keeper.new)
}

fn loses_majority(cx: &OneChange<'_>, emptied: &[NodePair<'_>]) -> bool {
    let in_files = cx.later().filter(|new| new.is_controller()).count();
    let listed = emptied.first().and_then(|pair| pair.new.voter_ids());
    2 * emptied.len() >= listed.map_or(in_files, |ids| ids.len())
}

/// A static voter whose own id is unique can keep its disk, if the other side of the mismatch is corrected.
fn other_repair(cx: &OneChange<'_>, NodePair { old, new }: NodePair<'_>) -> Option<&'static str> {
    let (was, is) = old.voter_ids().zip(new.voter_ids())?;
    if old.id() != new.id() && !cx.before.health.has_any(old.node_ref, &[Code::KL101, Code::KL608]) {
        return Some(
            "If the nodes have always had the old ids, you can keep all disks: leave the ids, and correct the addresses in the voter lists instead.",
        );
    }
    (was != is && was.len() == is.len())
        .then_some("To keep all disks, leave the ids in the voter list as they were, and give the nodes those ids instead.")
}

fn repaired_values(cx: &OneChange<'_>, repairs: &RepairedNodes, new: &Node) -> Vec<Repaired> {
    let mut values = Vec::new();
    if repairs.node_ids.contains(&new.node_ref)
        && let Some(setting) = new.id_setting()
    {
        values.push(Repaired { what: "node id", key: "node.id", place: setting.value.place() });
    }
    if repairs.cluster_ids.contains(&new.node_ref)
        && let Some(place) = place_of_intended_id(new, cx.cluster)
    {
        values.push(Repaired { what: "cluster id", key: "cluster.id", place });
    }
    if repairs.stored_voters.contains(&new.node_ref)
        && let Some((setting, _)) = new.voters()
    {
        values.push(Repaired { what: "voter list", key: VOTERS, place: setting.value.place() });
    }
    values
}

fn wrong_disk<'m>(
    cx: &OneChange<'m>,
    repairs: &RepairedNodes,
    pair: NodePair<'m>,
    for_all: Option<&Advice>,
) -> Option<Finding> {
    let values = repaired_values(cx, repairs, pair.new);
    let (new, (first, others)) = (pair.new, values.split_first()?);
    let what = join_names(&Vec::from_iter(values.iter().map(|value| value.what)));
    let is_shared = had_shared_dir(cx, pair);
    let has_new_disk =
        !is_shared && own_disk::kept(cx, pair).is_none() && !cx.changed_dirs(pair).lost.is_empty();
    let outcome = match (has_new_disk, others) {
        (true, _) => "; if it has run, its data stays on the old disk",
        (false, []) => ", but its disk may still have the old one",
        (false, _) => ", but its disk may still have the old ones",
    };

    let message = format!("this change repairs the {what} of {new}{outcome}");
    let mut finding =
        Finding::new(Code::KL975, first.place, message).label("repaired").node(new).key(first.key);
    for value in others {
        finding = finding.related(value.place, "repaired").key(value.key);
    }

    if is_shared {
        return Some(finding.help(LEAVE_SHARED_DIR));
    }
    if has_new_disk {
        return Some(on_new_disk(cx, repairs, pair, finding));
    }

    finding.advice.extend(other_repair(cx, pair).map(Advice::from));
    Some(finding.advise(for_all.cloned().unwrap_or_else(|| for_one(cx, repairs, pair))))
}

/// The change itself lets the node start empty, unless it gives the node back a directory that it had before.
fn on_new_disk<'m>(
    cx: &OneChange<'m>,
    repairs: &RepairedNodes,
    pair: NodePair<'m>,
    finding: Finding,
) -> Finding {
    let starts_empty = match look_into_new_directory(cx, pair) {
        Some(look) => format!("{look} If there is no such file, the node starts empty."),
        None => "The node starts empty.".to_owned(),
    };
    let mut finding = finding.effect(Effect::DataAtRisk, None).help(KEEP_OLD_DISK).advise(starts_empty);
    finding.advice.extend(look_at_majority(cx, repairs, pair).map(Advice::from));
    finding.advice.push(steps::check_for_data(cx, pair.old).into());
    if steps::is_dynamic_voter(pair.new) {
        finding.advice.extend(steps::format_again(cx, pair.new));
        finding.advice.push("Only then start it.".into());
        finding.advice.extend(steps::vote_again(cx, &[pair]));
    }
    finding
}

/// The way back if the other nodes keep their disks.
fn for_one<'m>(cx: &OneChange<'m>, repairs: &RepairedNodes, pair: NodePair<'m>) -> Advice {
    // With another cluster id as well, it has never served.
    let twins = NodesWithOneId::find(cx, pair).filter(|_| !repairs.cluster_ids.contains(&pair.new.node_ref));
    let unproven_voter = twins.as_ref().and_then(NodesWithOneId::unproven_voter);
    let mut steps = Vec::from_iter(first_look(cx, repairs, &[pair], unproven_voter));

    let Some(twins) = twins else {
        steps.extend(steps::for_one_node(cx, pair));
        return procedure(&format!("{IF_USED}:"), steps);
    };
    steps.extend(twins.steps());
    let when = if twins.were_brokers() { ", and before any broker restarts" } else { "" };
    procedure(&format!("{IF_USED}{when}:"), steps)
}

fn procedure(lead: &str, steps: Vec<Advice>) -> Advice {
    Advice::from(format!("{IF_UNUSED} {lead}")).then(Advice::Steps(steps))
}

/// KL302 takes files with one id for versions of one node, so these are compared here.
fn had_shared_dir(cx: &OneChange<'_>, NodePair { old, new }: NodePair<'_>) -> bool {
    if cx.before.health.has_any(old.node_ref, &[Code::KL302])
        || cx.health.has_any(new.node_ref, &[Code::KL302])
    {
        return true;
    }
    let Some(twin) = cx.earlier().find(|other| *other != old && other.id() == old.id()) else { return false };

    let before = &cx.before.model;
    let is_on_one_machine =
        old.process.is_none() && old.machine().is_some() && old.machine() == twin.machine();
    let paths = Vec::from_iter(before.data_dirs(twin).iter().map(|dir| dir.path));
    let dirs = before.data_dirs(old);
    let mut common = dirs.iter().filter(|dir| paths.contains(&dir.path));
    common.any(|dir| is_on_one_machine || before.is_volume_shared(old, dir.path))
}
