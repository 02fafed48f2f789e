//! KL975: the change repairs the ids or the voters of a node, but its disk may still have the wrong ones.

use super::advice::{LEAVE_SHARED_DIR, full_stop, remove_voter, tools_after, tools_before};
use super::cluster_ids::format_id;
use super::repairs::{Repairs, stores_voters};
use crate::base::changes::view::Pair;
use crate::base::diagnostic::Diagnostic;
use crate::base::lookups::dynamic_quorum::{VOTERS, bootstrap_servers};
use crate::base::prelude::*;
use crate::base::wording::old_disks::{lift_partition, retain_claims};
use model::storage::volumes;

const COPY_TOPICS: &str = "first copy the topics that you need to another cluster, with MirrorMaker 2 and its \
    IdentityReplicationPolicy, which keeps their names.";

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

    for pair in cx.pairs().filter(|pair| repairs.has_wrong_disk(pair.new)) {
        out.extend(wrong_disk(cx, pair, &repaired_values(cx, &repairs, pair.new)));
    }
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

fn wrong_disk(cx: &OneChange<'_>, pair: Pair<'_>, values: &[Repaired]) -> Option<Finding> {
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
        return Some(finding.effect(Effect::DataAtRisk, None).help(help).advise(when_safe(old)));
    }

    let mut steps = vec![when_safe(old).into(), Advice::Apply(new.at, Apply::StopNode)];
    steps.extend(format_again(cx, new));
    steps.push(Advice::Apply(new.at, Apply::StartNode));
    if is_dynamic_voter(new) {
        steps.extend(vote_again(&tools_after(cx, new)));
    }

    let help = "If its disk was never used with the old settings, just apply the change. Otherwise the node \
                cannot join until it starts empty:";
    Some(finding.help(help).advise(Advice::Steps(steps)))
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

/// Of two nodes with one id, either may be the one that has served the clients.
fn when_safe(old: &Node) -> String {
    let mut conditions = Vec::new();
    if old.is_broker() {
        conditions.push("the node has no partition folder (such as orders-0)");
    }
    if old.is_controller() || conditions.is_empty() {
        conditions.push("a majority of the voters needs no repair and runs with all of your topics");
    }

    let conditions = conditions.join(" and if ");
    format!(
        "If the cluster has topics, this is only safe if {conditions}. Otherwise, \
         {COPY_TOPICS}"
    )
}

fn format_again(cx: &OneChange<'_>, new: &Node) -> Vec<Advice> {
    let dirs = Vec::from_iter(cx.model.data_dirs(new).iter().map(ToString::to_string));
    let dirs = if dirs.is_empty() { "log.dirs and metadata.log.dir".to_owned() } else { dirs.join(" and ") };
    let mut steps = vec![Advice::from(format!(
        "Empty its directory: move everything in {dirs} to a backup somewhere else, and keep that until all \
         topics work."
    ))];

    let formats_itself = new.entry.is_some() || (new.process.is_some() && !new.formats.is_empty());
    if is_dynamic_voter(new) {
        let format = Task::Format { option: "--no-initial-controllers" };
        let format = Tools::of(cx, new).run_after("If the quorum has a leader,", format);
        steps.push(format.then("If it never had one, format the node like the other voters."));
    } else if !formats_itself {
        steps.push(Tools::of(cx, new).run(Task::Format { option: "--ignore-formatted" }));
    }
    steps
}

fn is_dynamic_voter(node: &Node) -> bool {
    node.is_controller() && bootstrap_servers(node).is_some()
}

/// Formatting gives the directory another id, and the quorum refuses a second voter with the same node id.
fn vote_again(tools: &Tools) -> [Advice; 2] {
    [
        remove_voter(tools, "If the quorum still has its old directory as a voter,"),
        tools.run_after("When the node has caught up, and unless it votes already,", Task::AddController),
    ]
}

/// The node with the wrong list may have the only metadata, so it must not simply be emptied.
fn joined_quorums(cx: &OneChange<'_>, repairs: &Repairs) -> Option<Finding> {
    let pairs = Vec::from_iter(cx.pairs().filter(|pair| repairs.own_quorums.contains(&pair.new.at)));
    let Pair { old, new } = *pairs.first()?;
    let (setting, _) = new.voters()?;

    let names = join_nodes(pairs.iter().map(|pair| pair.new));
    let message =
        format!("this change repairs the voter list of {names}, which may have run as a separate quorum");
    let mut finding = Finding::at(Code::KL975, setting.place(), message)
        .label("repaired")
        .effect(Effect::DataAtRisk, None)
        .help(
            "Quorums cannot be merged: the one that loses the election loses its topics. If the nodes have never \
             run, accept this with --add-ignore.",
        )
        .key(VOTERS);
    for pair in &pairs {
        finding.add_node(pair.new.at);
    }

    let may_have_led_all = pairs.len() == 1 && !cx.later().any(|new| repairs.has_wrong_disk(new));
    if !may_have_led_all || stores_voters(new) {
        return Some(finding.advise("Otherwise, start again with empty disks:").advise(start_afresh(cx)));
    }

    let describe = tools_before(cx, old).run(Task::command("metadata-quorum", "describe --replication"));
    let check = describe.then(
        "Only go on if it lists every node with a Lag of 0. If not, they are separate quorums: see \
         `kraftlint explain KL975`.",
    );
    let steps = Advice::Steps(vec![check, full_stop(new)]);
    Some(finding.advise("Otherwise keep its directory, which may have the only metadata:").advise(steps))
}

fn start_afresh(cx: &OneChange<'_>) -> Advice {
    let mut steps: Vec<Advice> = vec![format!("From each quorum, {COPY_TOPICS}").into()];
    steps.extend(retain_claims(&cx.before.model, cx.earlier()).map(Advice::from));
    steps.extend(lift_partition(cx.model, cx.later()).map(Advice::from));
    steps.push(
        "Stop all nodes, and move everything in their data directories to a backup somewhere else.".into(),
    );
    steps
        .push("Format each node again, unless it does that itself, and start all with the new files.".into());
    steps.push("Copy the topics back.".into());
    Advice::Steps(steps)
}
