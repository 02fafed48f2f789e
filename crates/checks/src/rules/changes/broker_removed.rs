//! KL958: a broker that has data leaves its cluster.

use super::advice::{roll_out, tools_after, tools_before, unregister};
use super::what_is_left;
use crate::base::changes::view::NodePair;
use crate::base::english::join_all;
use crate::base::prelude::*;
use crate::base::wording::old_disks;

const MAY_BE_UNUSED: &str = "If no node ran with its file, there is nothing to do: only accept this finding, with the \
    `--add-ignore` command below.";

/// One way in which brokers leave.
struct Removal<'m> {
    finding: Finding,
    /// Empty if they are copies of one node, whose ids are unknown.
    brokers: Vec<&'m Node>,
}

/// What the same change does to other brokers.
struct Others<'m> {
    lose_role: Vec<&'m Node>,
    has_new_broker: bool,
}

pub(crate) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    let Some(survivor) = cx.later().find(|node| node.serves_clients()).or(cx.later().next()) else { return };
    let successors: HashMap<NodeRef, &Node> = cx.pairs().map(|pair| (pair.old.node_ref, pair.new)).collect();

    // KL970 reports a workload that is scaled to zero.
    let stopped = cx.later().filter(|new| cx.model.replicas(new) == Some(0));
    let stopped = HashSet::from_iter(stopped.filter_map(|new| Some(cx.process_of(new)?.name.as_str())));

    let loses_role = |pair: &NodePair<'_>| pair.old.serves_clients() && !pair.new.serves_clients();
    let others = Others {
        lose_role: cx.pairs().filter(loses_role).map(|pair| pair.old).collect(),
        has_new_broker: cx
            .nodes
            .iter()
            .any(|node| node.before.is_none() && node.after.is_some_and(Node::serves_clients)),
    };

    for old in cx.earlier().filter(|old| old.serves_clients() && cx.has_data(old)) {
        let removal = match successors.get(&old.node_ref) {
            Some(new) if new.is_controller() && !new.is_broker() => role_removed(NodePair { old, new }),
            Some(new) => fewer_copies(cx, NodePair { old, new }),
            None if cx
                .before
                .model
                .process_of(old)
                .is_some_and(|own| stopped.contains(own.name.as_str())) =>
            {
                None
            }
            None => gone(cx, old, &successors, survivor),
        };
        let Some(removal) = removal else { continue };

        if let Some(twin) = twin_that_stays(cx, old) {
            out.push(removal.finding.help(help_for_twin(old, twin)));
            continue;
        }

        let brokers = removal.brokers.clone();
        let mut finding =
            what_is_left::weigh(with_help(cx, removal, old, survivor, &others), cx, &brokers, survivor);
        if cx.before.model.may_be_unused(old) {
            finding.advice.insert(0, MAY_BE_UNUSED.into());
        }
        out.push(finding);
    }
}

/// The broker that already had the id of `old`, and keeps it.
fn twin_that_stays<'m>(cx: &OneChange<'m>, old: &Node) -> Option<&'m Node> {
    let id = Some(old.id()?);
    let is_twin = |pair: &NodePair<'_>| pair.old != old && pair.old.id() == id && pair.new.id() == id;
    cx.pairs().find(is_twin).map(|pair| pair.new).filter(|twin| twin.serves_clients())
}

/// The usual steps would empty and unregister the broker that stays.
fn help_for_twin(old: &Node, twin: &Node) -> String {
    format!(
        "{twin} has the same id and stays, so do not unregister that id or reassign its partitions. If {old} has ever run, \
         its disk may have messages that {twin} lacks: keep that disk, and copy what you need before you stop it."
    )
}

fn role_removed(NodePair { old, new }: NodePair<'_>) -> Option<Removal<'_>> {
    let roles = new.settings.get("process.roles")?;

    let message = format!("{} is no longer a broker, but it holds partitions", new.title());
    let finding = Finding::at(Code::KL958, roles.place(), message)
        .label("had the role broker")
        .node(new)
        .key(roles.key());
    Some(Removal { finding, brokers: vec![old] })
}

/// One node stands for all copies of its workload.
fn fewer_copies<'m>(cx: &OneChange<'m>, NodePair { old, new }: NodePair<'m>) -> Option<Removal<'m>> {
    let (was, is) = (cx.before.model.instance_count(old)?, cx.model.instance_count(new)?);
    if is >= was {
        return None;
    }
    Some(Removal { finding: at_replicas(cx, new, was, is)?, brokers: Vec::new() })
}

/// `old` is no longer in the files: its workload has shrunk, or is gone, too.
fn gone<'m>(
    cx: &OneChange<'m>,
    old: &'m Node,
    successors: &HashMap<NodeRef, &Node>,
    survivor: &Node,
) -> Option<Removal<'m>> {
    let mut pods = cx.before.model.siblings(old);
    let Some(kept_pod) = pods.iter().find_map(|pod| successors.get(&pod.node_ref)) else {
        return Some(deleted(cx, old, survivor));
    };

    // The finding about the first pod that goes names them all.
    let earlier: HashSet<NodeRef> = cx.earlier().map(|node| node.node_ref).collect();
    pods.retain(|pod| earlier.contains(&pod.node_ref) && !successors.contains_key(&pod.node_ref));
    if pods.first() != Some(&old) {
        return None;
    }

    let finding = at_replicas(cx, kept_pod, cx.before.model.replicas(old)?, cx.model.replicas(kept_pod)?)?;
    Some(Removal { finding, brokers: pods })
}

/// Nothing of `old` is left to point at, so the finding is at a node that stays.
fn deleted<'m>(cx: &OneChange<'_>, old: &'m Node, survivor: &Node) -> Removal<'m> {
    let message = format!("the broker {} is removed, along with the partitions that it holds", old.title());
    let template = cx.sources.origin(survivor.anchor).file;
    let in_inventory =
        survivor.host.as_ref().and_then(|host| host.place).filter(|place| place.file != template);
    let mut finding = Finding::new(Code::KL958, in_inventory.unwrap_or(survivor.anchor), message)
        .label(format!("{old} was in this cluster"));
    if in_inventory.is_some() {
        // Baselines and comments may know the finding by this place.
        finding = finding.related(survivor.anchor, "the settings of the hosts that stay");
        finding.identity.fingerprint_file = Some(template);
    }
    // In the later revision, its ref would mean another node.
    finding.program = Some(old.name.clone());
    Removal { finding, brokers: vec![old] }
}

/// The finding about a workload that goes from `was` replicas to `is`.
fn at_replicas(cx: &OneChange<'_>, new: &Node, was: u32, is: u32) -> Option<Finding> {
    // KL970 reports that.
    if is == 0 {
        return None;
    }

    let workload = cx.model.workload_name(new);
    let message = if is < was {
        format!("{workload} goes from {was} brokers to {is}, and the removed ones hold partitions")
    } else {
        format!("the pods of {workload} are renumbered, and the removed ones hold partitions")
    };
    let place = cx.process_of(new)?.workload().count.as_ref().map_or(new.anchor, Text::span);
    Some(Finding::new(Code::KL958, place, message).label(format!("was {was}")).node(new).key("replicas"))
}

fn with_help(
    cx: &OneChange<'_>,
    removal: Removal<'_>,
    old: &Node,
    survivor: &Node,
    others: &Others<'_>,
) -> Finding {
    let Removal { finding, brokers } = removal;
    let loses_role = others.lose_role.contains(&old);
    // Applying takes the role from all of them at once.
    let plan = format!("without {}", names(if loses_role { &others.lose_role } else { &brokers }));

    let mut steps = Vec::new();
    if !survivor.serves_clients() {
        steps.push("Make sure that other brokers are running: these files have none left.".into());
    } else if others.has_new_broker {
        steps.push("Add the new brokers as a separate change, and wait until they are up.".into());
    }
    steps.push(tools_before(cx, old).run(AdminTask::Reassign { plan }));
    steps.push(roll_out());
    if old.is_kraft() {
        steps.push(unregister(&tools_after(cx, survivor), &brokers));
    }

    let deleted = match finding.nodes.first().and_then(|node| cx.model.node(*node)) {
        _ if loses_role => None,
        Some(shrunk) => old_disks::deleted_with_replicas(cx.model, shrunk),
        None => old_disks::deleted_with_workload(&cx.before.model, old),
    };
    finding
        .help("Partitions with no other replica lose their leader, and the rest lose one replica.")
        .advise(deleted.unwrap_or_default())
        .advise(if deleted.is_some() { "Reassign the partitions first:" } else { "Reassign them first:" })
        .advise(Advice::Steps(steps))
}

/// `broker 4 and broker 5`
fn names(brokers: &[&Node]) -> String {
    if brokers.is_empty() {
        return "the last brokers".to_owned();
    }
    let name = |broker: &&Node| match broker.id() {
        Some(id) => format!("broker {id}"),
        None => broker.to_string(),
    };
    join_all(&Vec::from_iter(brokers.iter().map(name)))
}
