//! KL101: two nodes of a cluster with the same id.
//!
//! Brokers and controllers share one set of ids, but no node checks that when it starts. Later, the second
//! broker with an id cannot register, and the second controller shuts down.

use std::collections::BTreeMap;

use crate::rules::advice::assignments::Assignments;
use crate::rules::lookups::voter_lists::is_own_address;
use crate::rules::prelude::*;
use model::inferred::Inferred;
use model::quorum::is_meant_as_controller;
use model::state::{address_in_files, address_of};

const WHY: &str = "If two nodes have the same id, one of them is kicked out.";

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    for (id, nodes) in nodes_by_id(cx) {
        if nodes.len() < 2 {
            continue;
        }

        let duplicates = running_together(cx, &nodes);
        if let Some(node) = node_to_change(cx, id, &duplicates) {
            out.push(finding(cx, id, node, &duplicates));
        }
    }
}

fn nodes_by_id<'m>(cx: &OneCluster<'m>) -> BTreeMap<i32, Vec<&'m Node>> {
    let mut by_id: BTreeMap<i32, Vec<&Node>> = BTreeMap::new();
    for node in cx.members() {
        // With a negative id, a ZooKeeper-mode broker gets one automatically.
        let Some(id @ 0..) = node.id() else { continue };
        let nodes = by_id.entry(id).or_default();

        // KL608 reports an id that all copies of a workload share, so they count once here.
        let follows_sibling = nodes.last().is_some_and(|last| cx.model.are_siblings(last, node));
        if follows_sibling && cx.model.siblings(node).iter().all(|sibling| sibling.id() == Some(id)) {
            continue;
        }

        nodes.push(node);
    }
    by_id
}

/// Leaves out alternatives, such as services in different profiles.
fn running_together<'m>(cx: &Context<'_>, nodes: &[&'m Node]) -> Vec<&'m Node> {
    let mut together = nodes.to_vec();
    together.retain(|node| nodes.iter().any(|other| other != node && cx.model.together(node, other)));
    together
}

/// The node that runs with `id` keeps it, or else the one at the address of that voter, or else the first
/// node that is not a copy.
fn node_to_change<'m>(cx: &OneCluster<'_>, id: i32, duplicates: &[&'m Node]) -> Option<&'m Node> {
    let is_copy = |node: &Node| Inferred::of(cx.model).copies.contains(&node.at);
    let holder = holder(cx, id, duplicates).map(|(node, _)| node.at);
    let keeper = duplicates
        .iter()
        .min_by_key(|node| (holder != Some(node.at), !is_voter(cx, node, id), is_copy(node)))?;
    duplicates.iter().copied().find(|node| node != keeper)
}

/// The only node with the listeners that the saved state has for `id`, and the place that shows it.
fn holder<'m>(cx: &OneCluster<'_>, id: i32, duplicates: &[&'m Node]) -> Option<(&'m Node, Span)> {
    let broker = cx.state()?.brokers.get(&id)?;
    let address = address_of(broker.advertised()?)?;

    let mut there = duplicates.iter().filter(|node| address_in_files(node).as_ref() == Some(&address));
    let node = *there.next()?;
    there.next().is_none().then_some((node, broker.span))
}

fn is_voter(cx: &Context<'_>, node: &Node, id: i32) -> bool {
    let Some((_, voters)) = node.voters() else { return false };
    voters.get(id).is_some_and(|voter| is_own_address(cx.model, node, &voter))
}

fn finding(cx: &OneCluster<'_>, id: i32, node: &Node, duplicates: &[&Node]) -> Finding {
    let names: Vec<&str> = duplicates.iter().map(|node| node.name.as_str()).collect();
    let message =
        format!("node id {id} is used by {} nodes of one cluster: {}", names.len(), join_names(&names));

    let mut finding = match node.id_setting() {
        Some(setting) => Finding::at(Code::KL101, setting.place(), message).key(setting.key()),
        None => Finding::new(Code::KL101, node.anchor, message).key("node.id"),
    };
    finding = finding.label(format!("{node} has id {id}")).node(node).help(WHY);

    for other in duplicates.iter().filter(|other| **other != node) {
        finding = finding.node(other);
        finding = match other.id_setting() {
            Some(setting) => finding.related_value(setting.place(), format!("{other} has id {id} too")),
            None => finding.related(other.anchor, format!("{other} has id {id} by default")),
        };
    }

    if let Some((holder, place)) = holder(cx, id, duplicates) {
        finding = finding
            .related(place, format!("has the listeners of {holder}"))
            .advise(format!("In the running cluster, {holder} holds the id."));
    }

    match id_in_voter_list(cx, node) {
        Some(new_id) => finding.advise(advice(cx, node, new_id)).fix_if(fix(node, new_id, duplicates)),
        None if is_meant_as_controller(node) && node.voters().is_some() => {
            finding.advise("Give each controller the id that the voter list has for its address.")
        }
        None => finding.advise("Give each node its own id."),
    }
}

/// The unused id that the voter list has for the address of a controller.
fn id_in_voter_list(cx: &OneCluster<'_>, node: &Node) -> Option<i32> {
    if !is_meant_as_controller(node) {
        return None;
    }
    let (_, voters) = node.voters()?;

    // An unknown id may be any id.
    let used: Vec<i32> = cx.members().map(Node::id).collect::<Option<_>>()?;
    let at_its_address = voters.iter().filter(|voter| is_own_address(cx.model, node, voter));
    let mut unused: Vec<i32> = at_its_address.filter_map(|voter| voter.id).collect();
    unused.retain(|id| !used.contains(id));

    match *unused {
        [id] if !is_formatted_with_other_id(node, id) => Some(id),
        _ => None,
    }
}

fn is_formatted_with_other_id(node: &Node, id: i32) -> bool {
    let mut stored = node.metas.iter().filter_map(|meta| meta.node_id.as_ref().or(meta.broker_id.as_ref()));
    stored.any(|stored| stored.as_str().trim().parse() != Ok(id))
}

/// If both keys are set, Kafka wants the same number in them.
fn id_settings(node: &Node) -> impl Iterator<Item = &Setting> {
    ["node.id", "broker.id"].into_iter().filter_map(|key| node.settings.get(key))
}

fn advice(cx: &Context<'_>, node: &Node, new_id: i32) -> Advice {
    let keys: Vec<&str> = id_settings(node).map(Setting::key).collect();
    let assignments = Assignments::numbers(node, &keys, new_id);

    // In a template or a shared block, the line would give the new id to the other nodes, too.
    if cx.model.is_numbered(node) || assignments.fix(cx).is_none() {
        return format!("Give {node} the id {new_id}, which the voter list has for its address.").into();
    }
    assignments.advice_after(format!("The voter list has the id {new_id} for {node}, so"))
}

/// Changes the id where it is written, which may be in an env file or an inventory.
fn fix(node: &Node, new_id: i32, duplicates: &[&Node]) -> Option<Fix> {
    let others = duplicates.iter().filter(|other| **other != node);
    let ids_of_others: Vec<&Setting> = others.filter_map(|other| other.id_setting()).collect();

    let mut edits = Vec::new();
    for setting in id_settings(node) {
        let value = setting.value.slice().trim();
        if ids_of_others.iter().any(|other| other.place().span() == value.span()) {
            return None;
        }
        edits.push(setting.value.edit_at_source(value.bounds(), &new_id.to_string())?);
    }
    Fix::of(format!("give {node} the id {new_id}"), edits)
}

/// Without an inventory: a template gives one id to all hosts of a group.
pub(crate) fn check_template(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    let (Some(quorum), Some(setting), Some(id @ 0..)) = (node.quorum_of_group, node.id_setting(), node.id())
    else {
        return;
    };

    let message = format!("node id {id} is used by every host that gets {node}");
    out.push(
        Finding::at(Code::KL101, setting.place(), message)
            // The group may have only one host.
            .severity(Severity::Warning)
            .key(setting.key())
            .label("the same on each host")
            .related(quorum, "made for a group of hosts")
            .help(WHY)
            .advise(
                "Take the id from a variable that differs for each host, and that matches the voter list.",
            ),
    );
}
