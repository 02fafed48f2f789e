//! KL117: the address of voter N is not a controller listener of node N.
//!
//! If some list has an entry that works, KL116 reports the others.

pub(crate) mod initial_controllers;
mod unopened_port;

use super::broker_port;
use crate::base::faults::voter_address::{VOTERS, finding};
use crate::base::lookups::outliers;
use crate::base::lookups::outliers::majority::Majority;
use crate::base::prelude::*;
use kraftlint_model::network::node_links::{LinkBarrier, NodeLink};
use kraftlint_reading::text::Equality;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    if cx.links.quorum_links().all(|link| link.barrier().is_none()) {
        return;
    }

    out.extend(cx.links.to_controllers.iter().filter_map(advertised));
    out.extend(cx.links.listed.iter().filter_map(unopened_port::finding));
    out.extend(cx.members().filter_map(|node| of_template(cx.links.listed_on(node))));

    let mut nodes_with_id: HashMap<Option<i32>, usize> = HashMap::default();
    let misnumbered = outliers::meant_ids(cx);
    for node in cx.members().filter(|node| !misnumbered.contains_key(&node.node_ref)) {
        *nodes_with_id.entry(node.id()).or_default() += 1;
    }
    let mut by_id = Groups::default();
    for link in cx.links.listed.iter().filter(|link| is_in_effect(link)) {
        by_id.add(link.address.id, link);
    }
    for (id, entries) in by_id {
        if nodes_with_id.get(&id) <= Some(&1) {
            let entries = agreed(entries);
            out.extend(
                of_voter(&entries, &misnumbered).map(|found| broker_port::correct_voter(cx, &entries, found)),
            );
        }
    }
}

/// If a list has an id twice, the last entry counts.
fn is_in_effect(link: &NodeLink<'_>) -> bool {
    let last = link.address.id.and_then(|id| link.from.voters()?.1.get(id));
    last.is_some_and(|last| last.entry.bounds() == link.address.entry.bounds())
}

/// The entries to judge. One that is wrong in another way does not make the usual one right.
fn agreed<'l, 'm>(mut entries: Vec<&'l NodeLink<'m>>) -> Vec<&'l NodeLink<'m>> {
    if agree(&entries) {
        return entries;
    }
    let usual = Majority::among(entries.iter().map(|link| (link.from, link.address.entry.as_str())));
    let are_all_wrong = entries.iter().all(|link| link.barrier().is_some());
    entries.retain(|link| {
        are_all_wrong && usual.as_ref().is_some_and(|most| most.value == link.address.entry.as_str())
    });
    entries
}

/// Do all lists have the same address for a voter?
fn agree(entries: &[&NodeLink<'_>]) -> bool {
    let Some(first) = entries.first().map(|link| link.address.address) else { return false };
    let mut all = entries.iter().map(|link| link.address.address);
    all.all(|one| {
        one.port.compare(first.port, false) != Equality::No
            && one.host.compare(first.host, true) != Equality::No
    })
}

fn of_voter(entries: &[&NodeLink<'_>], misnumbered: &HashMap<NodeRef, String>) -> Option<Finding> {
    let first = entries.first()?;
    // The right id would not cure a wrong port.
    let is_meant = |node: &Node| {
        matches!(first.barrier(), Some(LinkBarrier::WrongPort { .. }))
            && misnumbered.get(&node.node_ref).is_some_and(|id| id.parse().ok() == first.address.id)
    };
    let owner = first
        .to
        .filter(|node| (node.id() == first.address.id || is_meant(node)) && node.is_meant_as_controller())?;

    // If its own list does not name it, another rule reports that.
    let has_list = owner.voters().is_some_and(|(_, voters)| !voters.is_empty());
    if has_list && entries.iter().all(|link| link.from != owner) {
        return None;
    }
    finding(entries)
}

/// One text configures all voters, so each of them has its listeners, whatever id it gets.
fn of_template(list: &[NodeLink<'_>]) -> Option<Finding> {
    let first = list.first()?;
    let LinkBarrier::WrongPort { listener: Some(other), .. } = first.barrier()? else { return None };
    let (node, port) = (first.from, first.address.port()?);
    if !node.is_template_for_all_voters()
        || first.to != Some(node)
        || list.iter().any(|link| link.address.port() != Some(port))
    {
        return None;
    }

    let own = *node.controller_listeners()?.first()?;
    let message = format!(
        "the voter list of {node} uses port {port}, which belongs to the broker listener {}",
        other.name
    );
    let finding = Finding::at(Code::KL117, first.address.entry, message)
        .label("no controller listens on this port")
        .related_value(own.entry, "the controller listener")
        .help(format!("The controllers never elect a leader. Use port {} for every voter.", own.port()?));
    Some(finding.node(node).keys([VOTERS, "listeners"]))
}

/// In a dynamic quorum (3.9 and later) the other nodes use the address that the controller advertises, not the one in the
/// bootstrap servers.
fn advertised(link: &NodeLink<'_>) -> Option<Finding> {
    let (node, barrier) = (link.to?, link.barrier()?);
    let is_advertised = link.address.setting.key() == "advertised.listeners";
    if !is_advertised || node.voters().is_some() || !node.versions.intersects(VersionSet::since((3, 9, 0))) {
        return None;
    }

    let own = *node.controller_listeners()?.first()?;
    let (host, port) = (link.address.address.host, link.address.address.port);
    let (wrong, advice) = match barrier {
        LinkBarrier::WrongPort { through: None, .. } => (
            format!("on port {port}, but listens on {}", own.port_text),
            "Advertise the port that the controller listens on.",
        ),
        LinkBarrier::WrongPort { through: Some((_, target)), .. } => (
            format!("on port {port}, which maps to container port {target}"),
            "Publish the port that the controller listens on.",
        ),
        LinkBarrier::UnknownName => (
            format!("at {host}, but no container in its project has that name"),
            "Advertise the name of its service.",
        ),
        LinkBarrier::OtherNode(other) => {
            (format!("at {host}, but that is {}", other.title()), "Advertise the node's own host name.")
        }
        _ => return None,
    };

    let message = format!("{} advertises its controller listener {wrong}", node.title());
    let finding = Finding::at(Code::KL117, link.address.entry, message)
        .label("the brokers will use this address")
        .related_value(own.entry, "the controller listener")
        .help(
            "In a dynamic quorum, the other nodes connect to the address that a controller advertises. \
             This address does not reach the controller, so no broker can register.",
        )
        .advise(advice);
    Some(finding.node(node).keys(["advertised.listeners", "listeners"]))
}
