//! KL970: a change removes a node with data, and no node of the later files gets that data.
//!
//! The rule covers deleted clusters, removed controllers, workloads that are scaled to zero, and hosts that move to
//! another machine. KL958 reports the brokers that leave a cluster which stays.

mod successors;

use super::advice::{NEW_CLUSTER, SEE_HOW_TO_MOVE_DATA, roll_out_advice};
use crate::base::changes::view::{NodePair, may_have_data};
use crate::base::changes::whole::WholeChange;
use crate::base::prelude::*;
use crate::base::wording::old_disks;
use kraftlint_model::compose::stage::name_in_stage;
use kraftlint_model::diff::change::ClusterChange;
use successors::{Successors, host_or_node_folder};

const EMPTY_MAJORITY: &str =
    "Empty controllers in their place can elect a leader without the metadata, and all topics are lost.";
const KEEP_CONTROLLERS: &str = "Keep the controllers. To move one, see `kraftlint explain KL952`.";

pub(crate) fn check(cx: &WholeChange<'_>, out: &mut Sink) {
    let successors = std::cell::LazyCell::new(|| Successors::new(cx));
    let has_new_cluster = cx.clusters.iter().any(|change| change.before.is_none());

    for change in cx.clusters {
        let (mut lost, mut kept) = (Vec::new(), Vec::new());
        for node in &change.nodes {
            match (node.before, node.after) {
                (Some(old), Some(new)) => kept.push(NodePair { old, new }),
                (Some(old), None) if !successors.may_exist(old) => lost.push(old),
                _ => {}
            }
        }

        let Some(cluster) = change.after else {
            out.extend(check_removed_cluster(cx, change, lost, has_new_cluster));
            continue;
        };
        let mut findings = Vec::from_iter(check_removed_nodes(cx, change, lost));
        findings.extend(kept.iter().filter_map(|pair| check_scaled_to_zero(cx, *pair)));
        findings.extend(kept.iter().filter_map(|pair| check_changed_address(cx, *pair)));
        out.extend(findings.into_iter().map(|finding| finding.cluster(cluster)));
    }
}

/// Returns the finding for a cluster that is no longer in the files, or `None` if none of its `lost` nodes kept data.
fn check_removed_cluster(
    cx: &WholeChange<'_>,
    change: &ClusterChange<'_>,
    mut lost: Vec<&Node>,
    has_new_cluster: bool,
) -> Option<Finding> {
    // A cluster that has all of its data in `/tmp` is assumed to be an example.
    lost.retain(|old| cx.before.model.keeps_data(old));

    let is_complete = cx.before.clusters.get(change.before?)?.is_complete;
    let message = if is_complete {
        format!("a cluster is removed, and no node gets the data of {}", join_nodes(&lost))
    } else {
        format!("the files no longer have {}, and no node gets that data", join_nodes(&lost))
    };
    let advice = if has_new_cluster && lost.iter().all(|old| old.is_controller() && !old.is_broker()) {
        Advice::from(EMPTY_MAJORITY).then(KEEP_CONTROLLERS)
    } else if has_new_cluster {
        format!("The new nodes start empty, so keep the old cluster. To replace it, {NEW_CLUSTER}").into()
    } else {
        Advice::from("Keep the files until no client needs these topics.")
    };

    let mut finding = deletion_finding(cx, &lost, message)?.advise(advice);
    finding.deletion.as_mut()?.cluster = change.before;
    Some(finding)
}

/// Returns one finding for the controllers, and nodes with unknown roles, that leave a cluster which stays. Returns
/// `None` if `lost` has no such node that may have data.
fn check_removed_nodes(
    cx: &WholeChange<'_>,
    change: &ClusterChange<'_>,
    mut lost: Vec<&Node>,
) -> Option<Finding> {
    lost.retain(|old| (old.is_controller() || !old.serves_clients()) && may_have_data(&cx.before.model, old));

    if !lost.iter().all(|old| old.is_controller()) {
        let message = format!("the files no longer have {}, and no node gets that data", join_nodes(&lost));
        let advice = "Only remove a node when it has no partitions left, and is not a voter.";
        return Some(deletion_finding(cx, &lost, message)?.advise(advice));
    }

    let controllers = change.nodes.iter().filter(|node| node.before.is_some_and(Node::is_controller)).count();
    let voters = lost.first()?.voter_ids().map_or(controllers, |ids| ids.len());
    let outcome = if lost.len() * 2 > voters {
        EMPTY_MAJORITY
    } else {
        "An empty controller with an old id votes as if it had the log, so the latest metadata may be lost."
    };

    let message =
        format!("the files no longer have {}, and no controller gets that metadata", join_nodes(&lost));
    let finding = deletion_finding(cx, &lost, message)?.advise(outcome);
    let keeps_majority = lost.len() * 2 < voters;
    Some(match replace_dead_controllers(cx, change, &lost).filter(|_| keeps_majority) {
        Some(steps) => finding
            .advise("If the old disk still exists, move it as `kraftlint explain KL952` shows.")
            .advise("If the host has died, and its disk is lost:")
            .advise(steps),
        None => finding.advise(KEEP_CONTROLLERS),
    })
}

/// Returns the steps that show whether the quorum can do without the disks of the `lost` controllers. Returns `None` if
/// no node stays that could be asked.
fn replace_dead_controllers(
    cx: &WholeChange<'_>,
    change: &ClusterChange<'_>,
    lost: &[&Node],
) -> Option<Advice> {
    let staying = change.nodes.iter().filter_map(|node| node.after.and(node.before));
    let tools = KafkaTools::in_revision(&cx.before.model, staying.min_by_key(|old| !old.serves_clients())?);
    let describe = tools.advice(AdminTask::command("metadata-quorum", "describe --replication"));
    Some(Advice::Steps(vec![
        describe.then(format!(
            "Only go on if a majority of the voters runs without {}: one is the Leader, and the others have a Lag of 0.",
            join_nodes(lost)
        )),
        format!("Make sure that {} cannot start again.", join_nodes(lost)).into(),
        roll_out_advice(),
    ]))
}

/// Returns a finding at the first of the `lost` nodes, whose help text says what becomes of their disks. Returns `None`
/// if `lost` is empty.
fn deletion_finding(cx: &WholeChange<'_>, lost: &[&Node], message: String) -> Option<Finding> {
    let (model, first) = (&cx.before.model, lost.first()?);
    let disk_warning = lost.iter().find_map(|old| old_disks::workload_deletion_warning(model, old));

    // With Ansible, the template of a host may still be there; it is the inventory that has lost the host.
    let place = first.host.as_ref().and_then(|host| host.place).unwrap_or(first.anchor);
    let name = path::file_name(&first.name);
    let folder = match &first.host {
        Some(host) if host.name == name => path::parent(&host.folder),
        _ => host_or_node_folder(first),
    };

    // A stage is one of several ways to start the same nodes, such as a Compose overlay. The deleted item is named
    // within its stage, and also has a name that covers all stages.
    let stage_folder = model.stage_of(first.process).map(|stage| path::join(folder, &stage.name));

    let mut finding =
        cx.deletion_finding(Code::KL970, place, stage_folder.as_deref().unwrap_or(folder), name, message);
    let (deletion, plain_name) = (finding.deletion.as_mut()?, path::join(folder, name));
    let former_stages = model.compose.stages.former_stages_of(first.process);
    deletion.in_former_stages = former_stages.iter().map(|stage| name_in_stage(&plain_name, stage)).collect();
    deletion.in_all_stages = stage_folder.map(|_| plain_name);
    // Use the name, because the node's `NodeRef` would refer to another node in the later revision.
    finding.subject_name = Some(first.name.clone());
    Some(finding.help(disk_warning.unwrap_or_else(|| old_disks::leftover_data_note(model, first))))
}

/// Returns a finding if a workload with data is scaled to zero. It is an error if that also deletes the volume claims.
fn check_scaled_to_zero(cx: &WholeChange<'_>, NodePair { old, new }: NodePair<'_>) -> Option<Finding> {
    let before = &cx.before.model;
    if cx.model.replicas(new)? != 0 || before.replicas(old) == Some(0) || !before.keeps_data(old) {
        return None;
    }

    let workload = cx.process_of(new)?.workload();
    let message = format!("{} is scaled to zero, which removes all nodes that have its data", workload.name);
    let finding = Finding::at(Code::KL970, workload.count.as_ref()?.slice(), message)
        .label(before.replicas(old).map_or_else(String::new, |old_count| format!("was {old_count}")))
        .node(new)
        .key("replicas");

    Some(match old_disks::scale_down_warning(cx.model, new) {
        Some(deleted) => finding
            .severity(Severity::Error)
            .help(deleted)
            .advise("To only stop the pods, first set whenScaled to Retain, and apply that alone."),
        None => finding
            .help(old_disks::leftover_data_note(cx.model, new))
            .advise("Clients fail until these nodes are back, so stop or move the clients first."),
    })
}

/// Returns a finding if a host with data keeps its name in the Ansible inventory, but gets another address.
fn check_changed_address(cx: &WholeChange<'_>, NodePair { old, new }: NodePair<'_>) -> Option<Finding> {
    let (old_address, new_address) =
        (old.host.as_ref()?.address.as_ref()?, new.host.as_ref()?.address.as_ref()?);
    if old_address == new_address || !may_have_data(&cx.before.model, old) {
        return None;
    }

    let message =
        format!("{new} moves from {old_address} to {new_address}, but its data is on the old machine");
    let help = format!(
        "Unless that is a new address of the same machine, the node starts empty. Keep {old_address}."
    );
    Some(deletion_finding(cx, &[old], message)?.help(help).advise(SEE_HOW_TO_MOVE_DATA))
}
