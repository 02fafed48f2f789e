//! KL975: the change repairs the ids or the voters of a node, but its disk may still have the wrong ones.

mod quorums;
mod steps;
mod twins;

use super::advice::LEAVE_SHARED_DIR;
use super::cluster_ids::format_id;
use super::own_disk;
use super::repairs::Repairs;
use crate::base::changes::view::Pair;
use crate::base::diagnostic::Diagnostic;
use crate::base::lookups::dynamic_quorum::VOTERS;
use crate::base::lookups::extra_controller::is_extra;
use crate::base::lookups::founders::is_founder;
use crate::base::prelude::*;
use model::storage::volumes;
use twins::Twins;

const IF_UNUSED: &str = "If its disk was never used with the old settings, just apply the change.";
const IF_USED: &str =
    "Otherwise the node cannot join until you empty its directory. Only do that with these steps";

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
    let repairs = Repairs::of(cx);
    if !repairs.own_quorums.is_empty() {
        out.extend(quorums::joined(cx, &repairs));
        return;
    }

    if !repairs.first_voters.is_empty() {
        out.extend(quorums::first_voters(cx, &repairs));
        return;
    }

    let pairs = Vec::from_iter(cx.pairs().filter(|pair| repairs.has_wrong_disk(pair.new)));
    let for_all = why_all_start_empty(cx, &pairs).map(|why| {
        let lead = format!("Otherwise all nodes may have to start empty, because {why}:");
        procedure(cx, &repairs, &pairs, &lead, steps::for_all_nodes(cx))
    });
    for pair in pairs {
        out.extend(wrong_disk(cx, &repairs, pair, for_all.as_ref()));
    }
}

/// A controller for which the voters have no place cannot be one of them.
fn may_have_voted(cx: &OneChange<'_>, Pair { old, new }: Pair<'_>) -> bool {
    new.is_controller() && !is_extra(&cx.before.model, old, cx.earlier())
}

/// `None` if the quorum outlasts the repair of the nodes in `pairs`.
fn why_all_start_empty(cx: &OneChange<'_>, pairs: &[Pair<'_>]) -> Option<&'static str> {
    let controllers = Vec::from_iter(pairs.iter().filter(|pair| may_have_voted(cx, **pair)));
    let first = controllers.first()?.new;
    // The first voters of a dynamic quorum work without those that were to join later.
    if controllers.iter().all(|pair| is_founder(&cx.before.model, pair.old) == Some(false)) {
        return None;
    }
    let had_twin = |pair: Pair<'_>| twins::keeper(cx, pair).is_some_and(|keeper| keeper.old.is_controller());
    if controllers.iter().any(|pair| steps::is_dynamic_voter(pair.new) && had_twin(**pair)) {
        return Some("no other repair of a shared id in a dynamic quorum works each time");
    }

    let in_files = cx.later().filter(|new| new.is_controller()).count();
    let voters = first.voter_ids().map_or(in_files, |ids| ids.len());
    (2 * controllers.len() >= voters).then_some("too few voters keep their disks to elect a leader")
}

/// A static voter whose own id is unique can keep its disk, if the other side of the mismatch is corrected.
fn other_repair(cx: &OneChange<'_>, Pair { old, new }: Pair<'_>) -> Option<&'static str> {
    let (was, is) = old.voter_ids().zip(new.voter_ids())?;
    if old.id() != new.id() && !cx.before.health.has_any(old.at, &[Code::KL101, Code::KL608]) {
        return Some(
            "If the nodes have always had the old ids, you can keep all disks: leave the ids, and correct the addresses in the voter lists instead.",
        );
    }
    (was != is && was.len() == is.len())
        .then_some("To keep all disks, leave the ids in the voter list as they were, and give the nodes those ids instead.")
}

fn repaired_values(cx: &OneChange<'_>, repairs: &Repairs, new: &Node) -> Vec<Repaired> {
    let mut values = Vec::new();
    if repairs.node_ids.contains(&new.at)
        && let Some(setting) = new.id_setting()
    {
        values.push(Repaired { what: "node id", key: "node.id", place: setting.value.place() });
    }
    if repairs.cluster_ids.contains(&new.at)
        && let Some(id) = format_id(new, cx.cluster)
    {
        values.push(Repaired { what: "cluster id", key: "cluster.id", place: id.span });
    }
    if repairs.stored_voters.contains(&new.at)
        && let Some((setting, _)) = new.voters()
    {
        values.push(Repaired { what: "voter list", key: VOTERS, place: setting.value.place() });
    }
    values
}

fn wrong_disk(
    cx: &OneChange<'_>,
    repairs: &Repairs,
    pair: Pair<'_>,
    for_all: Option<&Advice>,
) -> Option<Finding> {
    let values = repaired_values(cx, repairs, pair.new);
    let (Pair { old, new }, (first, others)) = (pair, values.split_first()?);
    let what = join_names(&Vec::from_iter(values.iter().map(|value| value.what)));
    let is_shared = had_shared_dir(cx, pair);
    let has_new_disk =
        !is_shared && own_disk::kept(cx, pair).is_none() && !cx.changed_dirs(pair).lost.is_empty();
    let outcome = match (has_new_disk, others) {
        (true, _) => "; if it has run, its data stays on the old disk",
        (false, []) => ", but its disk may have the old one",
        (false, _) => ", but its disk may have the old ones",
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
        let help = "The node starts empty. Keep the old disk as a backup, and do not copy it to the new one.";
        return Some(
            finding.effect(Effect::DataAtRisk, None).help(help).advise(steps::check_for_data(cx, old)),
        );
    }

    finding.advice.extend(other_repair(cx, pair).map(Advice::from));
    Some(finding.advise(for_all.cloned().unwrap_or_else(|| for_one(cx, repairs, pair))))
}

/// The way back if the other nodes keep their disks.
fn for_one(cx: &OneChange<'_>, repairs: &Repairs, pair: Pair<'_>) -> Advice {
    // With another cluster id as well, it has never served.
    let had_twin = twins::keeper(cx, pair).is_some() && !repairs.cluster_ids.contains(&pair.new.at);
    if had_twin && let Some(twins) = Twins::of(cx, pair) {
        return procedure(
            cx,
            repairs,
            &[pair],
            &format!("{IF_USED}, and before any broker restarts:"),
            twins.steps(),
        );
    }

    let may_be_voter = may_have_voted(cx, pair);
    let mut steps = steps::for_one_node(cx, pair, may_be_voter);
    if had_twin && may_be_voter && steps::is_dynamic_voter(pair.new) {
        steps.insert(0, format!("This repair does not work each time, so {}", steps::COPY_TOPICS).into());
    }
    procedure(cx, repairs, &[pair], &format!("{IF_USED}:"), steps)
}

/// The `steps` for these nodes, after a look at their disks. The right ids there say nothing about stored voters.
fn procedure(
    cx: &OneChange<'_>,
    repairs: &Repairs,
    pairs: &[Pair<'_>],
    lead: &str,
    steps: Vec<Advice>,
) -> Advice {
    let are_only_ids = pairs.iter().all(|pair| !repairs.stored_voters.contains(&pair.new.at));
    let look = if are_only_ids { steps::read_ids(cx, pairs) } else { None };
    Advice::from(format!("{IF_UNUSED} {lead}")).then(Advice::Steps(look.into_iter().chain(steps).collect()))
}

/// KL302 takes files with one id for versions of one node, so these are compared here.
fn had_shared_dir(cx: &OneChange<'_>, Pair { old, new }: Pair<'_>) -> bool {
    if cx.before.health.has_any(old.at, &[Code::KL302]) || cx.health.has_any(new.at, &[Code::KL302]) {
        return true;
    }
    let Some(twin) = cx.earlier().find(|other| *other != old && other.id() == old.id()) else { return false };

    let before = &cx.before.model;
    let is_on_one_machine =
        old.process.is_none() && old.machine().is_some() && old.machine() == twin.machine();
    let paths = Vec::from_iter(before.data_dirs(twin).iter().map(|dir| dir.path));
    let dirs = before.data_dirs(old);
    let mut common = dirs.iter().filter(|dir| paths.contains(&dir.path));
    common.any(|dir| is_on_one_machine || volumes::is_shared(before, old, dir.path))
}
