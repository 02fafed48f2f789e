//! The steps that bring back a cluster whose disks have the wrong ids or voters.
//!
//! None of them deletes anything. `oracle/kafka/boot/record-recoveries` follows them, word for word.

use crate::base::changes::view::Pair;
use crate::base::english::join_all;
use crate::base::lookups::dynamic_quorum::bootstrap_servers;
use crate::base::lookups::founders::is_founder;
use crate::base::platform::one_node::is_container;
use crate::base::prelude::*;
use crate::base::wording::old_disks::{lift_partition, retain_claims};
use crate::base::wording::on_disk::{self, MOST_COMMANDS};
use crate::rules::changes::advice::{remove_voter, tools_after};
use crate::rules::changes::cluster_ids::known_id;
use crate::rules::changes::own_disk::stored_ids;

const WITHOUT_COPY: &str = "If you cannot read them, do not go on.";

pub(super) const COPY_TOPICS: &str = "first copy the topics that you need to another cluster, with MirrorMaker 2 and its \
    IdentityReplicationPolicy, which keeps their names.";

pub(super) const COPY_BACK: &str = "If you made a copy, copy the topics back. Create any users and ACLs again, and set the \
    offsets of consumer groups, which MirrorMaker 2 does not write by default.";

/// The first step if only ids are repaired: the earlier files may never have reached the disks. `None` if these
/// are in view.
pub(super) fn read_ids(cx: &OneChange<'_>, pairs: &[Pair<'_>]) -> Option<Advice> {
    if pairs.iter().all(|pair| stored_ids(cx, *pair).is_some()) {
        return None;
    }
    let read = on_disk::read_ids(cx.before, &earlier(pairs));
    let ids = join_all(&Vec::from_iter(pairs.iter().map(|pair| new_ids(cx, *pair))));
    let (fit, them) = match pairs.len() {
        1 => (ids, "it"),
        ..=MOST_COMMANDS => (ids, "them"),
        _ => ("each has the ids of the new files".to_owned(), "them"),
    };
    Some(format!("See what is on the disk. {read} If {fit}, just start {them} with the new files, and skip the other steps.").into())
}

/// `kafka3 has node.id=3`
fn new_ids(cx: &OneChange<'_>, Pair { old, new }: Pair<'_>) -> String {
    let node = new.id().filter(|id| old.id() != Some(*id)).map(|id| format!("node.id={id}"));
    let cluster = known_id(new, cx.cluster).filter(|id| known_id(old, cx.old_cluster).as_ref() != Some(id));
    let lines = Vec::from_iter(node.into_iter().chain(cluster.map(|id| format!("cluster.id={id}"))));
    format!("{new} has {}", lines.join(" and "))
}

/// One node starts empty, and the others keep running.
pub(super) fn for_one_node(cx: &OneChange<'_>, pair: Pair<'_>, may_be_voter: bool) -> Vec<Advice> {
    let mut steps = vec![check_for_data(cx, pair.old).into(), Advice::Apply(pair.new.at, Apply::StopNode)];
    steps.extend(start_empty(cx, &[pair]));
    // Formatting gives the directory another id, and the quorum refuses a second voter with the same node id.
    if may_be_voter && is_dynamic_voter(pair.new) {
        steps.push(remove_voter(
            &tools_after(cx, pair.new),
            "If the quorum still has its old directory as a voter,",
        ));
    }
    steps.extend(add_voters(cx, &[pair.new]));
    steps
}

/// All nodes start empty.
pub(super) fn for_all_nodes(cx: &OneChange<'_>) -> Vec<Advice> {
    let (all, pairs) = (Vec::from_iter(cx.earlier()), Vec::from_iter(cx.pairs()));
    let mut steps = vec![check_each_for_messages(cx, &all)];
    steps.extend(retain_claims(&cx.before.model, cx.earlier()).map(Advice::from));
    steps.extend(lift_partition(cx.model, cx.later()).map(Advice::from));

    let has_commands =
        pairs.len() <= MOST_COMMANDS && pairs.iter().all(|pair| is_container(cx.model, pair.new));
    let commands = |step| for_each(cx, if has_commands { &pairs } else { &[] }, step);
    let start = "Format each node again, unless it does that itself, and start all with the new files.";
    steps.push(Advice::from("Stop all nodes.").then(commands(Apply::StopNode)));
    steps.push(move_aside(cx, &all));
    steps.push(Advice::from(start).then(commands(Apply::StartNode)));

    let joining = Vec::from_iter(cx.later().filter(|new| is_founder(cx.model, new) == Some(false)));
    steps.extend(add_voters(cx, &joining));
    steps.push(COPY_BACK.into());
    steps
}

/// Stops or starts these nodes. The pods of a workload do that together.
pub(super) fn for_each(cx: &OneChange<'_>, pairs: &[Pair<'_>], step: Apply) -> Advice {
    let mut pairs = pairs.to_vec();
    pairs.dedup_by(|one, other| cx.model.are_siblings(one.new, other.new));
    Advice::All(pairs.iter().map(|pair| Advice::Apply(pair.new.at, step)).collect())
}

/// What must be true before a node starts empty.
pub(super) fn check_for_data(cx: &OneChange<'_>, old: &Node) -> String {
    let quorum =
        format!("Check that a majority of the voters runs without {old}, and has all of your topics.");
    match (old.is_broker(), old.is_controller()) {
        (true, false) => check_for_messages(cx, &[old]),
        (false, true) => format!("{quorum} If not, {COPY_TOPICS} {WITHOUT_COPY}"),
        _ => format!("{} {quorum} If not, you also need that copy.", check_for_messages(cx, &[old])),
    }
}

pub(super) fn check_for_messages(cx: &OneChange<'_>, nodes: &[&Node]) -> String {
    let find = on_disk::find_messages(cx.before, nodes);
    format!("Look for messages. {find} If a file is listed, {COPY_TOPICS} {WITHOUT_COPY}")
}

/// The same for nodes that may each have a history of their own.
pub(super) fn check_each_for_messages(cx: &OneChange<'_>, nodes: &[&Node]) -> Advice {
    let each = "If the nodes run as separate clusters, copy from each of them. Note the offsets of their consumer groups, too.";
    Advice::from(check_for_messages(cx, nodes)).then(each)
}

/// For nodes that are stopped.
pub(super) fn start_empty(cx: &OneChange<'_>, pairs: &[Pair<'_>]) -> Vec<Advice> {
    let mut steps = vec![move_aside(cx, &earlier(pairs))];
    steps.extend(pairs.iter().filter_map(|pair| format_again(cx, pair.new)));
    steps.push(for_each(cx, pairs, Apply::StartNode));
    steps
}

pub(super) fn earlier<'m>(pairs: &[Pair<'m>]) -> Vec<&'m Node> {
    pairs.iter().map(|pair| pair.old).collect()
}

fn move_aside(cx: &OneChange<'_>, nodes: &[&Node]) -> Advice {
    format!("Move the data to a backup, and keep that. {}", on_disk::move_aside(cx.before, nodes)).into()
}

fn format_again(cx: &OneChange<'_>, new: &Node) -> Option<Advice> {
    let tools = Tools::of(cx, new);
    let option = if is_dynamic_voter(new) { "--no-initial-controllers" } else { "--ignore-formatted" };
    let task = Task::Format { option, cluster_id: known_id(new, cx.cluster) };
    let lead = Advice::from(format!("Format {new} again."));

    if is_dynamic_voter(new) && is_founder(cx.model, new) != Some(false) {
        let format = lead.then(tools.run_after("If the quorum has a leader,", task));
        return Some(format.then("If it never had one, format the node like the other voters."));
    }
    let formats_itself = new.entry.is_some() || (new.process.is_some() && !new.formats.is_empty());
    (!formats_itself).then(|| lead.then(tools.run(task)))
}

pub(super) fn is_dynamic_voter(node: &Node) -> bool {
    node.is_controller() && bootstrap_servers(node).is_some()
}

/// The last step for those of the later `nodes` that are to vote in a dynamic quorum.
pub(super) fn add_voters(cx: &OneChange<'_>, nodes: &[&Node]) -> Option<Advice> {
    let voters = Vec::from_iter(nodes.iter().filter(|new| is_dynamic_voter(new)));
    let lead = match voters.len() {
        1 => "When it has caught up, and unless it votes already,",
        _ => "For each that does not vote yet, wait until it has caught up, and",
    };
    let add = tools_after(cx, voters.first()?).run_after(lead, Task::AddController);
    Some(Advice::from(format!("Add {} to the voters.", join_nodes(&voters))).then(add))
}
