//! KL975: the change repairs the ids or the voters of a node, but its disk may still have the wrong ones.

mod steps;

use super::advice::{LEAVE_SHARED_DIR, full_stop, tools_before};
use super::cluster_ids::format_id;
use super::repairs::{Repairs, stores_voters};
use crate::base::changes::view::Pair;
use crate::base::diagnostic::Diagnostic;
use crate::base::diagnostic::own_commands::ACCEPT;
use crate::base::lookups::dynamic_quorum::VOTERS;
use crate::base::lookups::formats;
use crate::base::lookups::founders::is_founder;
use crate::base::prelude::*;
use model::links::initial;
use model::storage::volumes;

const IF_UNUSED: &str = "If its disk was never used with the old settings, just apply the change.";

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
        out.extend(joined_quorums(cx, &repairs));
        return;
    }

    if !repairs.first_voters.is_empty() {
        out.extend(first_voters(cx, &repairs));
        return;
    }

    let pairs = Vec::from_iter(cx.pairs().filter(|pair| repairs.has_wrong_disk(pair.new)));
    let why_all = why_all_start_empty(cx, &pairs);
    for pair in pairs {
        out.extend(wrong_disk(cx, pair, &repaired_values(cx, &repairs, pair.new), why_all));
    }
}

/// `None` if the quorum outlasts the repair of the nodes in `pairs`.
fn why_all_start_empty(cx: &OneChange<'_>, pairs: &[Pair<'_>]) -> Option<&'static str> {
    let controllers = Vec::from_iter(pairs.iter().filter(|pair| pair.new.is_controller()));
    let first = controllers.first()?.new;
    // The first voters of a dynamic quorum work without those that were to join later.
    if controllers.iter().all(|pair| is_founder(&cx.before.model, pair.old) == Some(false)) {
        return None;
    }
    if controllers.iter().any(|pair| steps::is_dynamic_voter(pair.new) && twin(cx, **pair).is_some()) {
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
            "To keep all disks, leave the ids as they were, and correct the addresses in the voter lists instead.",
        );
    }
    (was != is && was.len() == is.len())
        .then_some("To keep all disks, leave the ids in the voter list as they were, and give the nodes those ids instead.")
}

/// The node with the same roles that keeps the id which this one gives up.
fn twin<'m>(cx: &OneChange<'m>, Pair { old, new }: Pair<'_>) -> Option<&'m Node> {
    let mut keepers = cx.pairs().filter(|other| other.old.id() == old.id() && other.new.id() == old.id());
    let twin = keepers.find(|other| other.new.roles() == new.roles())?;
    (old.id() != new.id()).then_some(twin.new)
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
    pair: Pair<'_>,
    values: &[Repaired],
    why_all: Option<&str>,
) -> Option<Finding> {
    let (Pair { old, new }, (first, others)) = (pair, values.split_first()?);
    let what = join_names(&Vec::from_iter(values.iter().map(|value| value.what)));
    let is_shared = had_shared_dir(cx, pair);
    let has_new_disk = !is_shared && cx.kept_dir(pair).is_none() && !cx.changed_dirs(pair).lost.is_empty();
    let outcome = if has_new_disk { "its data stays on the old disk" } else { "it must be formatted again" };

    let message = format!("this change repairs the {what} of {new}; if it has run, {outcome}");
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
        return Some(finding.effect(Effect::DataAtRisk, None).help(help).advise(steps::check_for_data(old)));
    }

    finding.advice.extend(other_repair(cx, pair).map(Advice::from));
    // With another cluster id as well, it has never served.
    let rival = twin(cx, pair).filter(|_| values.iter().all(|value| value.key != "cluster.id"));
    let (otherwise, steps) = match (why_all, rival) {
        (Some(why), _) => (format!("all nodes must start empty, because {why}"), steps::for_all_nodes(cx)),
        (None, Some(_)) if steps::is_dynamic_voter(new) => {
            (format!("{} Then let the node start empty", steps::COPY_TOPICS), steps::for_one_node(cx, pair))
        }
        (None, Some(twin)) if new.is_broker() => (
            "only one of the nodes with the old id can keep its disk".to_owned(),
            steps::for_twins(cx, new, twin)?,
        ),
        _ => ("the node cannot join until you empty its directory".to_owned(), steps::for_one_node(cx, pair)),
    };
    Some(finding.advise(format!("{IF_UNUSED} Otherwise {otherwise}:")).advise(steps))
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

/// The disks of a dynamic quorum keep the voters that they were formatted with.
fn first_voters(cx: &OneChange<'_>, repairs: &Repairs) -> Option<Finding> {
    let nodes = Vec::from_iter(cx.later().filter(|new| repairs.first_voters.contains(&new.at)));
    let message = format!(
        "this change repairs the initial controllers of {}, but a formatted disk keeps the old ones",
        join_nodes(&nodes)
    );
    let finding = Finding::new(Code::KL975, place_of_voters(cx, nodes.first()?), message)
        .label("repaired")
        .help(
            "If the disks are not formatted yet, or the quorum has ever had a leader, just apply the change. Otherwise all nodes must start empty:",
        )
        .advise(steps::for_all_nodes(cx))
        .key(VOTERS);
    Some(nodes.into_iter().fold(finding, Finding::node))
}

/// Its voter list, or else the option of the format command that stands for one.
fn place_of_voters(cx: &OneChange<'_>, node: &Node) -> Span {
    if let Some((setting, _)) = node.voters() {
        return setting.place().span();
    }
    let Some(format) = formats::likely(cx.model, node).first() else { return node.anchor };
    let list = format.initial_controllers.as_ref().map(Text::place);
    list.or(format.standalone).or(format.no_initial_controllers).unwrap_or(format.span)
}

/// The node with the wrong list may have the only metadata, so it must not simply be emptied.
fn joined_quorums(cx: &OneChange<'_>, repairs: &Repairs) -> Option<Finding> {
    let pairs = Vec::from_iter(cx.pairs().filter(|pair| repairs.own_quorums.contains(&pair.new.at)));
    let Pair { old, new } = *pairs.first()?;
    let is_static = old.voters().is_some() && !repairs.first_voters.contains(&new.at);

    let what = if is_static { "voter list" } else { "format command" };
    let names = join_nodes(pairs.iter().map(|pair| pair.new));
    let message =
        format!("this change repairs the {what} of {names}, which may have run as a separate quorum");
    let mut finding = Finding::new(Code::KL975, place_of_voters(cx, new), message)
        .label("repaired")
        .effect(Effect::DataAtRisk, None)
        .help(
            format!("Quorums cannot be merged: the one that loses the election loses its topics. If the nodes have never \
             run, accept this with {ACCEPT}."),
        )
        .key(VOTERS);
    for pair in &pairs {
        finding.add_node(pair.new.at);
    }

    if let [stray] = *pairs
        && elect_without(cx, stray.old)
        && cx.later().all(|other| other == new || !repairs.has_wrong_disk(other))
    {
        let only_this = "Otherwise it must start empty. If a broker has followed it, see `kraftlint explain KL975`. If not, the other nodes keep their disks:";
        return Some(finding.advise(only_this).advise(steps::for_one_node(cx, stray)));
    }

    let may_have_led_all =
        is_static && pairs.len() == 1 && !cx.later().any(|new| repairs.has_wrong_disk(new));
    if !may_have_led_all || stores_voters(new) {
        return Some(
            finding.advise("Otherwise, start again with empty disks:").advise(steps::for_all_nodes(cx)),
        );
    }

    let describe = tools_before(cx, old).run(Task::command("metadata-quorum", "describe --replication"));
    let check = describe.then(
        "Only go on if it lists every node with a Lag of 0. If not, they are separate quorums: see \
         `kraftlint explain KL975`.",
    );
    let steps = Advice::Steps(vec![check, full_stop(new)]);
    Some(finding.advise("Otherwise keep its directory, which may have the only metadata:").advise(steps))
}

/// Did the other initial controllers have a majority, while `stray` ran by itself?
fn elect_without(cx: &OneChange<'_>, stray: &Node) -> bool {
    let listed = |old| Some(initial::entries(&cx.before.model, old)?.len());
    let others = Vec::from_iter(cx.earlier().filter(|old| *old != stray).filter_map(listed));
    others.first().is_some_and(|voters| 2 * others.len() > *voters) && steps::is_dynamic_voter(stray)
}
