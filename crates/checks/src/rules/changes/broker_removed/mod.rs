//! KL958: a change removes a broker that may hold partitions.
//!
//! Kafka does not move partitions by itself, so each partition on the broker loses a replica, and goes offline if it
//! has no other. A broker is removed if it is deleted from the files, loses the `broker` role, or is scaled away.

mod remaining_partitions;

use super::advice::{roll_out_advice, tools_after, tools_before, unregister};
use crate::base::changes::view::NodePair;
use crate::base::english::join_all;
use crate::base::prelude::*;
use crate::base::wording::old_disks;

const MAY_BE_UNUSED: &str = "If no node ran with its file, there is nothing to do: only accept this finding, with the \
    `--add-ignore` command below.";

/// The removal of one broker, or of several pods of one workload.
struct Removal<'m> {
    /// The finding, still without help text.
    finding: Finding,
    /// The removed brokers. Empty if a single node represents all replicas of the workload, so their ids are unknown.
    brokers: Vec<&'m Node>,
}

/// What the change does to the cluster's brokers as a whole.
struct BrokerChanges<'m> {
    /// The nodes that stay but stop being brokers, as they are in the earlier revision.
    losing_role: Vec<&'m Node>,
    /// Those nodes and the deleted brokers.
    leaving: Vec<&'m Node>,
    has_new_broker: bool,
}

impl<'m> BrokerChanges<'m> {
    fn new(cx: &OneChange<'m>) -> BrokerChanges<'m> {
        let loses_role = |pair: &NodePair<'_>| pair.old.serves_clients() && !pair.new.serves_clients();
        let mut added_nodes = cx.nodes.iter().filter(|node| node.before.is_none());
        let leaving = cx.nodes.iter().filter(|node| !node.after.is_some_and(Node::serves_clients));
        BrokerChanges {
            leaving: leaving.filter_map(|node| node.before).filter(|old| old.serves_clients()).collect(),
            losing_role: cx.pairs().filter(loses_role).map(|pair| pair.old).collect(),
            has_new_broker: added_nodes.any(|node| node.after.is_some_and(Node::serves_clients)),
        }
    }
}

pub(crate) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    // A node that stays. Findings about deleted brokers point at it.
    let Some(survivor) = cx.new_nodes().find(|node| node.serves_clients()).or(cx.new_nodes().next()) else {
        return;
    };
    let successors: HashMap<NodeRef, &Node> = cx.pairs().map(|pair| (pair.old.node_ref, pair.new)).collect();
    let stopped_workloads = workloads_scaled_to_zero(cx);
    let was_in_stopped_workload = |old: &Node| {
        cx.before
            .model
            .process_of(old)
            .is_some_and(|process| stopped_workloads.contains(process.name.as_str()))
    };
    let changes = BrokerChanges::new(cx);

    for old in cx.old_nodes().filter(|old| old.serves_clients() && cx.may_have_data(old)) {
        let removal = match successors.get(&old.node_ref) {
            Some(new) if new.is_controller() && !new.is_broker() => removal_of_role(NodePair { old, new }),
            Some(new) => removal_of_replicas(cx, NodePair { old, new }),
            // KL970 reports a workload that is scaled to zero.
            None if was_in_stopped_workload(old) => None,
            None => removal_of_node(cx, old, &successors, survivor),
        };
        let Some(removal) = removal else { continue };

        if let Some(twin) = twin_that_stays(cx, old) {
            out.push(removal.finding.help(help_for_twin(old, twin)));
            continue;
        }

        let brokers = removal.brokers.clone();
        let finding = with_help(cx, removal, old, survivor, &changes);
        let mut finding = remaining_partitions::refine_with_saved_state(finding, cx, &brokers, survivor);
        if cx.before.model.may_be_unused(old) {
            finding.advice.insert(0, MAY_BE_UNUSED.into());
        }
        out.push(finding);
    }
}

/// Returns the names of the workloads that have no replicas after the change.
fn workloads_scaled_to_zero<'c>(cx: &'c OneChange<'_>) -> HashSet<&'c str> {
    let stopped = cx.new_nodes().filter(|new| cx.model.replicas(new) == Some(0));
    stopped.filter_map(|new| Some(cx.process_of(new)?.name.as_str())).collect()
}

/// Returns the twin of `old`: another broker that had the same id, and keeps that id after the change.
fn twin_that_stays<'m>(cx: &OneChange<'m>, old: &Node) -> Option<&'m Node> {
    let id = Some(old.id()?);
    let is_twin = |pair: &NodePair<'_>| pair.old != old && pair.old.id() == id && pair.new.id() == id;
    cx.pairs().find(is_twin).map(|pair| pair.new).filter(|twin| twin.serves_clients())
}

/// Returns the help text for a removed broker with a twin. The usual steps would empty and unregister the twin.
fn help_for_twin(old: &Node, twin: &Node) -> String {
    format!(
        "{twin} has the same id and stays, so do not unregister that id or reassign its partitions. If {old} has ever run, \
         its disk may have messages that {twin} lacks: keep that disk, and copy what you need before you stop it."
    )
}

/// Returns the removal for a node that only keeps the controller role, or `None` if it has no `process.roles`.
fn removal_of_role(NodePair { old, new }: NodePair<'_>) -> Option<Removal<'_>> {
    let roles = new.settings.get("process.roles")?;

    let message = format!("{} is no longer a broker, but it holds partitions", new.title());
    let finding = Finding::at(Code::KL958, roles.place(), message)
        .label("had the role broker")
        .node(new)
        .key(roles.key());
    Some(Removal { finding, brokers: vec![old] })
}

/// Returns the removal for a node that represents all replicas of its workload, if their number is lowered, but not to
/// zero.
fn removal_of_replicas<'m>(cx: &OneChange<'m>, NodePair { old, new }: NodePair<'m>) -> Option<Removal<'m>> {
    let (old_count, new_count) = (cx.before.model.instance_count(old)?, cx.model.instance_count(new)?);
    if new_count >= old_count {
        return None;
    }
    Some(Removal { finding: replicas_finding(cx, new, old_count, new_count)?, brokers: Vec::new() })
}

/// Returns the removal for a broker that is no longer in the files, because its workload shrank or was deleted.
///
/// The pods that leave one workload share a removal, so this returns `None` for all but the first of them. It also
/// returns `None` if the number of replicas of a workload that stays is unknown.
fn removal_of_node<'m>(
    cx: &OneChange<'m>,
    old: &'m Node,
    successors: &HashMap<NodeRef, &Node>,
    survivor: &Node,
) -> Option<Removal<'m>> {
    let mut pods = cx.before.model.siblings(old);
    let Some(kept_pod) = pods.iter().find_map(|pod| successors.get(&pod.node_ref)) else {
        return Some(removal_of_deleted_node(cx, old, survivor));
    };

    let earlier: HashSet<NodeRef> = cx.old_nodes().map(|node| node.node_ref).collect();
    pods.retain(|pod| earlier.contains(&pod.node_ref) && !successors.contains_key(&pod.node_ref));
    if pods.first() != Some(&old) {
        return None;
    }

    let finding =
        replicas_finding(cx, kept_pod, cx.before.model.replicas(old)?, cx.model.replicas(kept_pod)?)?;
    Some(Removal { finding, brokers: pods })
}

/// Returns the removal for a broker of which nothing is left in the files. Its finding points at the `survivor`, or at
/// the survivor's entry in an Ansible inventory.
fn removal_of_deleted_node<'m>(cx: &OneChange<'_>, old: &'m Node, survivor: &Node) -> Removal<'m> {
    let message = format!("the broker {} is removed, along with the partitions that it holds", old.title());
    let template = cx.sources.origin(survivor.anchor).file;
    let in_inventory =
        survivor.host.as_ref().and_then(|host| host.place).filter(|place| place.file != template);
    let mut finding = Finding::new(Code::KL958, in_inventory.unwrap_or(survivor.anchor), message)
        .label(format!("{old} was in this cluster"));
    if in_inventory.is_some() {
        // Existing baselines and ignore comments may identify the finding by the template, not by the inventory.
        finding = finding.related(survivor.anchor, "the settings of the hosts that stay");
        finding.identity.fingerprint_file = Some(template);
    }
    // Use the name, because the `NodeRef` of `old` would refer to another node in the later revision.
    finding.subject_name = Some(old.name.clone());
    Removal { finding, brokers: vec![old] }
}

/// Returns a finding at the replica count of the workload of `new`, or `None` if that workload is scaled to zero.
fn replicas_finding(cx: &OneChange<'_>, new: &Node, old_count: u32, new_count: u32) -> Option<Finding> {
    // KL970 reports a workload that is scaled to zero.
    if new_count == 0 {
        return None;
    }

    let workload = cx.model.workload_name(new);
    let message = if new_count < old_count {
        format!(
            "{workload} goes from {old_count} brokers to {new_count}, and the removed ones hold partitions"
        )
    } else {
        format!("the pods of {workload} are renumbered, and the removed ones hold partitions")
    };
    let place = cx.process_of(new)?.workload().count.as_ref().map_or(new.anchor, Text::span);
    Some(
        Finding::new(Code::KL958, place, message).label(format!("was {old_count}")).node(new).key("replicas"),
    )
}

/// Returns the finding of `removal`, with the steps that move the partitions away before the broker stops.
fn with_help(
    cx: &OneChange<'_>,
    removal: Removal<'_>,
    old: &Node,
    survivor: &Node,
    changes: &BrokerChanges<'_>,
) -> Finding {
    let Removal { finding, brokers } = removal;
    let loses_role = changes.losing_role.contains(&old);
    // The reassignment must not move a partition to another broker that leaves.
    let plan = format!(
        "without {}",
        describe_brokers(if brokers.is_empty() && !loses_role { &brokers } else { &changes.leaving })
    );

    let mut steps = Vec::new();
    if !survivor.serves_clients() {
        steps.push("Make sure that other brokers are running: these files have none left.".into());
    } else if changes.has_new_broker {
        steps.push("Add the new brokers as a separate change, and wait until they are up.".into());
    }
    steps.push(tools_before(cx, old).advice(AdminTask::Reassign { plan }));
    steps.push(roll_out_advice());
    // A broker that takes over the id must stay registered.
    let is_id_reused =
        old.id().is_some() && cx.new_nodes().any(|new| new.is_broker() && new.id() == old.id());
    if old.is_kraft() && (brokers.is_empty() || !is_id_reused) {
        steps.push(unregister(&tools_after(cx, survivor), &brokers));
    }

    // Some platforms delete the disk together with the pod or the workload.
    let disk_warning = match finding.nodes.first().and_then(|node| cx.model.node(*node)) {
        _ if loses_role => None,
        Some(shrunk) => old_disks::scale_down_warning(cx.model, shrunk),
        None => old_disks::workload_deletion_warning(&cx.before.model, old),
    };
    finding
        .help("Partitions with no other replica lose their leader, and the rest lose one replica.")
        .advise(disk_warning.unwrap_or_default())
        .advise(if disk_warning.is_some() {
            "Reassign the partitions first:"
        } else {
            "Reassign them first:"
        })
        .advise(Advice::Steps(steps))
}

/// Returns a phrase such as `broker 4 and broker 5`. An empty list means [`Removal::brokers`] with unknown ids.
fn describe_brokers(brokers: &[&Node]) -> String {
    if brokers.is_empty() {
        return "the last brokers".to_owned();
    }
    let name = |broker: &&Node| match broker.id() {
        Some(id) => format!("broker {id}"),
        None => broker.to_string(),
    };
    join_all(&Vec::from_iter(brokers.iter().map(name)))
}
