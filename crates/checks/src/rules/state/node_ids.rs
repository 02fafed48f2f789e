//! KL101, KL940: the ids of the nodes that run are not those in the files.

use crate::base::advice::assignments::SettingAssignments;
use crate::base::context::state::{OneState, RunningNode};
use crate::base::prelude::*;

pub(super) fn check(cx: &OneState<'_>, out: &mut Sink) {
    out.extend(cx.members.iter().filter_map(|member| other_id(cx, *member)));
    ids_in_use(cx, out);
    out.extend(not_in_files(cx));
}

/// The broker at the address of this node has another id.
fn other_id(cx: &OneState<'_>, member: RunningNode<'_>) -> Option<Finding> {
    let (node, real) = (member.new, cx.real_id(member)?);
    let (id, setting) = (node.id()?, node.id_setting()?);
    let mut earlier = member.old.iter().chain(&cx.removed);
    if id == real || id < 0 || earlier.any(|old| old.id() == Some(real)) {
        return None;
    }

    let message = format!("{node} runs with the node id {real}, but the files give it {id}");
    let finding = Finding::at(Code::KL940, setting.place(), message)
        .label("in the files")
        .related(cx.broker(member)?.span, "this broker has the same listeners")
        .help("A node fails to start if its id differs from the one on its disk.")
        .advise(SettingAssignments::one(node, setting.key(), real).advice());
    Some(finding.node(node).key(setting.key()).breaks(&[FoundingCheck::NodeIds]))
}

/// A change adds a node whose id a node outside the files has.
fn ids_in_use(cx: &OneState<'_>, out: &mut Sink) {
    let earlier = cx.members.iter().filter_map(|member| member.old).chain(cx.removed.iter().copied());
    let earlier = HashSet::from_iter(earlier.filter_map(Node::id));
    let in_use = cx.state.all_nodes();

    for node in cx.members.iter().filter(|member| member.old.is_none()).map(|member| member.new) {
        let Some((id, setting)) = node.id().zip(node.id_setting()) else { continue };
        let Some(place) = in_use.get(&id) else { continue };
        if earlier.contains(&id) || cx.id_at_address_of(node) == Some(id) {
            continue;
        }

        let message = format!(
            "the new node {node} gets the node id {id}, which is already in use in the running cluster"
        );
        let finding = Finding::at(Code::KL101, setting.place(), message)
            .severity(Severity::Warning)
            .label("already in use")
            .related(*place, "in the running cluster")
            .help("Two nodes with the same id cannot both join.")
            .advise("Unless this is the node that runs there, give it an id that is not in the saved state.");
        out.push(finding.keeps_data().node(node).key(setting.key()));
    }
}

fn not_in_files(cx: &OneState<'_>) -> Option<Finding> {
    // These files are known to be only a part of the cluster.
    if !cx.cluster.is_complete && !cx.cluster.is_declared {
        return None;
    }

    let mut others = cx.state.running_nodes();
    for member in &cx.members {
        others.remove(&cx.real_id(*member).or(member.new.id()).filter(|id| *id >= 0)?);
    }
    for node in cx.members.iter().map(|member| member.new).chain(cx.removed.iter().copied()) {
        if let Some(id) = cx.id_of(node) {
            others.remove(&id);
        }
    }

    let (_, place) = others.first_key_value()?;
    let ids = join_names(&Vec::from_iter(others.keys().map(i32::to_string)));
    let message = match others.len() {
        1 => format!("broker {ids} runs in this cluster, but is not in the files"),
        _ => format!("brokers {ids} run in this cluster, but are not in the files"),
    };
    let first = cx.members.first()?.new;
    let finding = Finding::new(Code::KL940, first.anchor, message)
        .label("a node of this cluster")
        .related(*place, "not in the files")
        .help("Changes to these files do not reach it, and a deployment that removes it takes its partitions away.")
        .advise("Add it to the files. If it was removed, save the state again.");
    Some(finding.node(first).key("nodes"))
}
