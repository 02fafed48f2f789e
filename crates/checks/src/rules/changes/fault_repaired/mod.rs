//! KL975: a change corrects the ids or the voters of a node, but its disk may still have the wrong ones.
//!
//! A node that was formatted with the wrong values cannot join until its directory is emptied, and emptying the wrong
//! directory loses data. So most of this rule chooses a safe recovery procedure. [`RepairedNodes`] finds the repairs.

mod inspect_disks;
mod quorums;
mod steps;
mod strays;
mod twins;

use super::cluster_ids::place_of_intended_id;
use super::kept_disk;
use super::repairs::RepairedNodes;
use crate::base::changes::view::NodePair;
use crate::base::diagnostic::Diagnostic;
use crate::base::lookups::dynamic_quorum::QUORUM_VOTERS;
use crate::base::lookups::extra_controller::is_extra_in_all_lists;
use crate::base::lookups::founders::is_founder;
use crate::base::prelude::*;
use crate::base::wording::quorum_kind::read_kraft_version;
use crate::base::wording::repair_page::{ONE_STARTS_EMPTY, TWO_NODES_WITH_ONE_ID};
use inspect_disks::{look_at_majority, look_into_new_directory, read_disks_step};
use twins::NodesWithOneId;

const IF_UNUSED: &str = "If its disk was never used with the old settings, just apply the change.";
const IF_USED: &str =
    "Otherwise the node cannot join until you empty its directory. Only do that with these steps";

/// The help text for a node that shared its directory. Moving or emptying it would take the other node's data.
const LEAVE_SHARED_DIR: &str = "Another node had the same directory. Leave it to the one whose id is in its \
    meta.properties. Also read the meta.properties in the directory of the other node, and only format that \
    directory if it has none.";

const KEEP_OLD_DISK: &str = "Keep the old disk as a backup, and do not copy it to the new one.";

/// One value that was wrong.
struct RepairedValue {
    /// What the message calls the value, such as `node id`.
    noun: &'static str,
    key: &'static str,
    place: Span,
}

pub(crate) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    let repairs = RepairedNodes::find(cx);
    if !repairs.separate_quorums.is_empty() {
        out.extend(quorums::separate_quorums_finding(cx, &repairs));
        return;
    }

    if !repairs.initial_voters.is_empty() {
        out.extend(quorums::initial_voters_finding(cx, &repairs));
        return;
    }

    let pairs = Vec::from_iter(cx.pairs().filter(|pair| repairs.has_wrong_disk(pair.new)));
    let cluster_procedure = procedure_for_all_nodes(cx, &repairs, &pairs);
    for pair in pairs {
        out.extend(wrong_disk_finding(cx, &repairs, pair, cluster_procedure.as_ref()));
    }
}

/// Returns `true` for a KL975 warning about a change that loses no data if it is applied as it is. At worst, the node
/// does not start.
pub fn is_harmless_repair(finding: &Diagnostic) -> bool {
    finding.code == Code::KL975
        && finding.severity == Severity::Warning
        && finding.effect != Effect::DataAtRisk
}

/// Returns `true` if the node is a controller that may have been a voter. A controller for which no earlier voter list
/// had an entry cannot have voted.
fn may_have_voted(cx: &OneChange<'_>, NodePair { old, new }: NodePair<'_>) -> bool {
    new.is_controller() && !is_extra_in_all_lists(&cx.before.model, old, &Vec::from_iter(cx.old_nodes()))
}

/// Returns the procedure in which all nodes start empty, if the quorum does not survive emptying the repaired nodes in
/// `pairs`, or if two voters of a dynamic quorum had the same id. Returns `None` if the other nodes can keep their
/// disks.
fn procedure_for_all_nodes<'m>(
    cx: &OneChange<'m>,
    repairs: &RepairedNodes,
    pairs: &[NodePair<'m>],
) -> Option<Advice> {
    let controllers = Vec::from_iter(pairs.iter().copied().filter(|pair| may_have_voted(cx, *pair)));
    // The first voters of a dynamic quorum work without those that were to join later.
    if controllers.iter().all(|pair| is_founder(pair.old) == Some(false)) {
        return None;
    }

    let mut steps = Vec::from_iter(read_disks_step(cx, repairs, pairs, None));
    let why = if let Some(keeper) = controllers.iter().find_map(|pair| dynamic_twin(cx, *pair)) {
        steps.push(
            format!(
                "If {keeper} had the id first and still runs, stop here, and see {TWO_NODES_WITH_ONE_ID}."
            )
            .into(),
        );
        "no other repair of a shared id in a dynamic quorum is reliable"
    } else if loses_majority(cx, &controllers) {
        "too few voters keep their disks to elect a leader"
    } else {
        return None;
    };
    steps.extend(steps::for_all_nodes(cx, None));
    Some(procedure(&format!("Otherwise all nodes may have to start empty, because {why}:"), steps))
}

/// Returns the controller that keeps the id which this voter of a dynamic quorum gives up.
fn dynamic_twin<'m>(cx: &OneChange<'m>, pair: NodePair<'_>) -> Option<&'m Node> {
    let keeper = twins::find_keeper(cx, pair)?;
    (steps::is_dynamic_voter(pair.new) && keeper.old.is_controller()).then_some(keeper.new)
}

/// Returns `true` if the `emptied` controllers are at least half of the voters.
fn loses_majority(cx: &OneChange<'_>, emptied: &[NodePair<'_>]) -> bool {
    let in_files = cx.new_nodes().filter(|new| new.is_controller()).count();
    let listed = emptied.first().and_then(|pair| pair.new.voter_ids());
    2 * emptied.len() >= listed.map_or(in_files, |ids| ids.len())
}

/// Returns another way to repair a static voter whose id is unique: correct the other side of the mismatch between its
/// id and the voter list, so that all disks stay. Returns `None` if there is no such way.
fn repair_that_keeps_disks(cx: &OneChange<'_>, NodePair { old, new }: NodePair<'_>) -> Option<&'static str> {
    let (old_voters, new_voters) = old.voter_ids().zip(new.voter_ids())?;
    if old.id() != new.id()
        && !cx.before.problem_counts.has_error_or_warning(old.node_ref, &[Code::KL101, Code::KL608])
    {
        return Some(
            "If the nodes have always had the old ids, you can keep all disks: leave the ids, and correct the addresses in the voter lists instead.",
        );
    }
    (old_voters != new_voters && old_voters.len() == new_voters.len())
        .then_some("To keep all disks, leave the ids in the voter list as they were, and give the nodes those ids instead.")
}

/// Returns the values of `new` that the change repairs, and that have a place in the files.
fn repaired_values(cx: &OneChange<'_>, repairs: &RepairedNodes, new: &Node) -> Vec<RepairedValue> {
    let mut values = Vec::new();
    if repairs.node_ids.contains(&new.node_ref)
        && let Some(setting) = new.id_setting()
    {
        values.push(RepairedValue { noun: "node id", key: "node.id", place: setting.value.place() });
    }
    if repairs.cluster_ids.contains(&new.node_ref)
        && let Some(place) = place_of_intended_id(new, cx.cluster)
    {
        values.push(RepairedValue { noun: "cluster id", key: "cluster.id", place });
    }
    if repairs.stored_voters.contains(&new.node_ref)
        && let Some((setting, _)) = new.voters()
    {
        values.push(RepairedValue { noun: "voter list", key: QUORUM_VOTERS, place: setting.value.place() });
    }
    values
}

/// Returns the finding for one repaired node, or `None` if no repaired value has a place in the files.
///
/// `cluster_procedure` is the result of [`procedure_for_all_nodes`], which replaces the steps for a single node.
fn wrong_disk_finding<'m>(
    cx: &OneChange<'m>,
    repairs: &RepairedNodes,
    pair: NodePair<'m>,
    cluster_procedure: Option<&Advice>,
) -> Option<Finding> {
    let values = repaired_values(cx, repairs, pair.new);
    let (new, (first, others)) = (pair.new, values.split_first()?);
    let nouns = join_names(&Vec::from_iter(values.iter().map(|value| value.noun)));
    let is_shared = had_shared_dir(cx, pair);
    let has_new_disk =
        !is_shared && kept_disk::formatted_dir(cx, pair).is_none() && !cx.changed_dirs(pair).lost.is_empty();
    let outcome = match (has_new_disk, others) {
        (true, _) => "; if it has run, its data stays on the old disk",
        (false, []) => ", but its disk may still have the old one",
        (false, _) => ", but its disk may still have the old ones",
    };

    let message = format!("this change repairs the {nouns} of {new}{outcome}");
    let mut finding =
        Finding::new(Code::KL975, first.place, message).label("repaired").node(new).key(first.key);
    for value in others {
        finding = finding.related(value.place, "repaired").key(value.key);
    }

    if is_shared {
        return Some(finding.help(LEAVE_SHARED_DIR));
    }
    let if_dynamic = format!("a controller that starts empty loses its vote: see {ONE_STARTS_EMPTY}.");
    let check = read_kraft_version(cx.transition(), &if_dynamic).filter(|_| may_have_voted(cx, pair));
    if has_new_disk {
        let mut finding = with_new_disk_advice(cx, repairs, pair, finding);
        finding.advice.splice(..0, check.map(Advice::from));
        return Some(finding);
    }

    finding.advice.extend(check.filter(|_| cluster_procedure.is_none()).map(Advice::from));
    finding.advice.extend(repair_that_keeps_disks(cx, pair).map(Advice::from));
    Some(
        finding
            .advise(cluster_procedure.cloned().unwrap_or_else(|| procedure_for_one_node(cx, repairs, pair))),
    )
}

/// Adds the advice for a repaired node that also gets another directory, and marks its data as at risk. The node then
/// starts empty, unless the change gives it back a directory that it had before.
fn with_new_disk_advice<'m>(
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
    finding.advice.push(steps::precondition_for_emptying(cx, pair.old).into());
    if steps::is_dynamic_voter(pair.new) {
        finding.advice.extend(steps::format_again(cx, pair.new));
        finding.advice.push("Only then start it.".into());
        finding.advice.extend(steps::vote_again(cx, &[pair]));
    }
    finding
}

/// Returns the procedure that empties one node, while the other nodes keep their disks.
fn procedure_for_one_node<'m>(cx: &OneChange<'m>, repairs: &RepairedNodes, pair: NodePair<'m>) -> Advice {
    // A node that also had another cluster id has never joined, so it never competed for its node id.
    let twins = NodesWithOneId::find(cx, pair).filter(|_| !repairs.cluster_ids.contains(&pair.new.node_ref));
    let unproven_voter = twins.as_ref().and_then(NodesWithOneId::unproven_voter);
    let mut steps = Vec::from_iter(read_disks_step(cx, repairs, &[pair], unproven_voter));

    let Some(twins) = twins else {
        steps.extend(steps::for_one_node(cx, pair));
        return procedure(&format!("{IF_USED}:"), steps);
    };
    steps.extend(twins.steps());
    let when = if twins.were_brokers() { ", and before any broker restarts" } else { "" };
    procedure(&format!("{IF_USED}{when}:"), steps)
}

/// Returns [`IF_UNUSED`], followed by the sentence `lead` and the `steps`.
fn procedure(lead: &str, steps: Vec<Advice>) -> Advice {
    Advice::from(format!("{IF_UNUSED} {lead}")).then(Advice::Steps(steps))
}

/// Returns `true` if the node shares a data directory with another node, or did so before the change.
fn had_shared_dir(cx: &OneChange<'_>, NodePair { old, new }: NodePair<'_>) -> bool {
    if cx.before.problem_counts.has_error_or_warning(old.node_ref, &[Code::KL302])
        || cx.health.has_error_or_warning(new.node_ref, &[Code::KL302])
    {
        return true;
    }
    // KL302 (shared log directories) treats files with the same id as versions of one node, so compare those here.
    let Some(twin) = cx.old_nodes().find(|other| *other != old && other.id() == old.id()) else {
        return false;
    };

    let before = &cx.before.model;
    let is_on_one_machine =
        old.process.is_none() && old.machine().is_some() && old.machine() == twin.machine();
    let paths = Vec::from_iter(before.data_dirs(twin).iter().map(|dir| dir.path));
    let dirs = before.data_dirs(old);
    let mut common = dirs.iter().filter(|dir| paths.contains(&dir.path));
    common.any(|dir| is_on_one_machine || before.is_volume_shared(old, dir.path))
}
