//! KL970: no node of the later files gets the data of an earlier one.
//!
//! It reports whatever has no successor, except the brokers that leave a cluster: those are for KL958.

mod successors;

use super::advice::{NEW_CLUSTER, TO_MOVE};
use crate::base::changes::view::{NodePair, may_have_data};
use crate::base::changes::whole::WholeChange;
use crate::base::prelude::*;
use crate::base::wording::old_disks;
use kraftlint_model::diff::change::ClusterChange;
use successors::{Successors, own_folder};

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
            out.extend(whole_cluster(cx, change, lost, has_new_cluster));
            continue;
        };
        let mut found = Vec::from_iter(some_nodes(cx, change, lost));
        found.extend(kept.iter().filter_map(|pair| scaled_to_zero(cx, *pair)));
        found.extend(kept.iter().filter_map(|pair| other_machine(cx, *pair)));
        out.extend(found.into_iter().map(|finding| finding.cluster(cluster)));
    }
}

fn whole_cluster(
    cx: &WholeChange<'_>,
    change: &ClusterChange<'_>,
    mut lost: Vec<&Node>,
    has_new_cluster: bool,
) -> Option<Finding> {
    // One that has all of its data in /tmp is an example.
    lost.retain(|old| cx.before.model.keeps_data(old));

    let is_complete = cx.before.clusters.get(change.before?)?.is_complete;
    let message = if is_complete {
        format!("a cluster is removed, and no node gets the data of {}", names(&lost))
    } else {
        format!("the files no longer have {}, and no node gets that data", names(&lost))
    };
    let advice = if has_new_cluster && lost.iter().all(|old| old.is_controller() && !old.is_broker()) {
        Advice::from(EMPTY_MAJORITY).then(KEEP_CONTROLLERS)
    } else if has_new_cluster {
        format!("The new nodes start empty, so keep the old cluster. To replace it, {NEW_CLUSTER}").into()
    } else {
        Advice::from("Keep the files until no client needs these topics.")
    };

    let mut finding = removed(cx, &lost, message)?.advise(advice);
    finding.deletion.as_mut()?.cluster = change.before;
    Some(finding)
}

/// Controllers, and nodes whose roles are unknown, leave a cluster that stays.
fn some_nodes(cx: &WholeChange<'_>, change: &ClusterChange<'_>, mut lost: Vec<&Node>) -> Option<Finding> {
    lost.retain(|old| (old.is_controller() || !old.serves_clients()) && may_have_data(&cx.before.model, old));

    if !lost.iter().all(|old| old.is_controller()) {
        let message = format!("the files no longer have {}, and no node gets that data", names(&lost));
        let advice = "Only remove a node when it has no partitions left, and is not a voter.";
        return Some(removed(cx, &lost, message)?.advise(advice));
    }

    let controllers = change.nodes.iter().filter(|node| node.before.is_some_and(Node::is_controller)).count();
    let voters = lost.first()?.voter_ids().map_or(controllers, |ids| ids.len());
    let outcome = if lost.len() * 2 > voters {
        EMPTY_MAJORITY
    } else {
        "An empty controller with an old id votes as if it had the log, so the latest metadata may be lost."
    };

    let message = format!("the files no longer have {}, and no controller gets that metadata", names(&lost));
    Some(removed(cx, &lost, message)?.advise(outcome).advise(KEEP_CONTROLLERS))
}

/// A finding at the first of the `lost` nodes, which says what becomes of their disks.
fn removed(cx: &WholeChange<'_>, lost: &[&Node], message: String) -> Option<Finding> {
    let (model, first) = (&cx.before.model, lost.first()?);
    let deleted = lost.iter().find_map(|old| old_disks::deleted_with_workload(model, old));

    // The template of a host may still be there; it is the inventory that has lost it.
    let place = first.host.as_ref().and_then(|host| host.place).unwrap_or(first.anchor);
    let name = path::file_name(&first.name);
    let folder = match &first.host {
        Some(host) if host.name == name => path::parent(&host.folder),
        _ => own_folder(first),
    };

    let of_stage = model.stage_of(first.process).map(|stage| path::join(folder, &stage.name));

    let mut finding = cx.deleted(Code::KL970, place, of_stage.as_deref().unwrap_or(folder), name, message);
    finding.deletion.as_mut()?.in_all_stages = of_stage.map(|_| path::join(folder, name));
    // In the later revision, its ref would mean another node.
    finding.program = Some(first.name.clone());
    Some(finding.help(deleted.unwrap_or_else(|| old_disks::left_behind(model, first))))
}

fn scaled_to_zero(cx: &WholeChange<'_>, NodePair { old, new }: NodePair<'_>) -> Option<Finding> {
    let before = &cx.before.model;
    if cx.model.replicas(new)? != 0 || before.replicas(old) == Some(0) || !before.keeps_data(old) {
        return None;
    }

    let workload = cx.process_of(new)?.workload();
    let message = format!("{} is scaled to zero, which removes all nodes that have its data", workload.name);
    let finding = Finding::at(Code::KL970, workload.count.as_ref()?.slice(), message)
        .label(before.replicas(old).map_or_else(String::new, |was| format!("was {was}")))
        .node(new)
        .key("replicas");

    Some(match old_disks::deleted_with_replicas(cx.model, new) {
        Some(deleted) => finding
            .severity(Severity::Error)
            .help(deleted)
            .advise("To only stop the pods, first set whenScaled to Retain, and apply that alone."),
        None => finding
            .help(old_disks::left_behind(cx.model, new))
            .advise("Clients fail until these nodes are back, so stop or move the clients first."),
    })
}

/// A host keeps its name in the inventory, but that leads elsewhere.
fn other_machine(cx: &WholeChange<'_>, NodePair { old, new }: NodePair<'_>) -> Option<Finding> {
    let (was, is) = (old.host.as_ref()?.address.as_ref()?, new.host.as_ref()?.address.as_ref()?);
    if was == is || !may_have_data(&cx.before.model, old) {
        return None;
    }

    let message = format!("{new} moves from {was} to {is}, but its data is on the old machine");
    let help =
        format!("Unless that is a new address of the same machine, the node starts empty. Keep {was}.");
    Some(removed(cx, &[old], message)?.help(help).advise(TO_MOVE))
}

fn names(nodes: &[&Node]) -> String {
    join_nodes(nodes.iter())
}
