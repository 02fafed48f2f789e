//! KL117: the entry of a controller in `--initial-controllers` has another id or another port than the controller.
//!
//! Source: booted clusters of 3.9.2 and 4.3.1.

use crate::base::lookups::formats;
use crate::base::prelude::*;
use knowledge::kafka::storage_tool::{self, InitialController};
use model::connections::{Route, on_port};
use model::quorum::has_static_voters;

const ONLY_AT_FIRST: &str = "The list only counts when an empty directory is formatted.";

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let found: Vec<_> =
        cx.members().filter(|n| n.is_controller()).filter_map(|node| finding(cx, node)).collect();
    // Only several controllers whose entries are all wrong failed on each release.
    let wrong = found.len();
    let mut rated = Vec::new();
    for (finding, entries) in found {
        let is_certain = entries > 1 && wrong >= entries;
        rated.push(finding.severity(if is_certain { Severity::Error } else { Severity::Warning }));
    }
    out.extend(formats::name_assumption(cx.model, rated));
}

/// What is wrong with the entry for this node, and how many entries the list has.
fn finding(cx: &OneCluster<'_>, node: &Node) -> Option<(Finding, usize)> {
    // With several lists, the files do not say which one formats this node.
    let mut lists = formats::likely(cx.model, node).iter().filter_map(|f| f.initial_controllers.as_ref());
    let list = lists.next().filter(|list| lists.all(|other| other.as_str() == list.as_str()))?;
    if has_static_voters(node) != Some(false) {
        return None;
    }

    let entries = storage_tool::initial_controllers(list.slice()).ok()?;
    // The ids of directories are often read or drawn by the script, and do not matter here.
    if entries.iter().any(|entry| entry.id.is_none() || entry.address.is_none()) {
        return None;
    }

    let here: Vec<&InitialController<'_>> =
        entries.iter().filter(|e| e.address.is_some_and(|(host, _)| is_own(cx, node, host))).collect();
    let id = node.id()?;
    let finding = match here.iter().find(|e| e.id == Some(id)) {
        Some(own) if is_for_clients(node, own) => wrong_port(node, own),
        _ => wrong_id(node, id, &here),
    };
    Some((finding?.node(node).key("listeners"), entries.len()))
}

/// Does `host` lead to the node itself, with no published port on the way?
fn is_own(cx: &OneCluster<'_>, node: &Node, host: &str) -> bool {
    let is_on_host = !matches!(node.stack, Stack::Container | Stack::Unknown | Stack::Of(_));
    match cx.model.resolve(node, host) {
        Resolved::Own => is_on_host || !address::is_loopback(host),
        Resolved::Outside(host) => is_on_host && cx.model.claims(node, &host),
        Resolved::Node(_) | Resolved::OtherService | Resolved::Unknown => false,
    }
}

fn port_of(entry: &InitialController<'_>) -> Option<u16> {
    entry.address.map(|(_, port)| port)
}

fn is_for_clients(node: &Node, entry: &InitialController<'_>) -> bool {
    port_of(entry).is_some_and(|port| matches!(on_port(node, port), Route::Broker(_)))
}

fn wrong_port(node: &Node, own: &InitialController<'_>) -> Option<Finding> {
    let listener = *node.controller_listeners()?.first()?;
    let (wrong, right) = (port_of(own)?, listener.port()?);
    let message = format!(
        "the initial controllers have {} on port {wrong}, but its controller listener is on {right}",
        node.title()
    );
    (wrong != right).then(|| {
        Finding::at(Code::KL117, own.entry, message)
            .label("where the other controllers look for it")
            .related_value(listener.entry, "the controller listener")
            .help("The other controllers cannot reach this one.")
            .advise(format!("Change the port to {right} in the list of every controller. {ONLY_AT_FIRST}"))
    })
}

fn wrong_id(node: &Node, id: i32, here: &[&InitialController<'_>]) -> Option<Finding> {
    let port = node.controller_listeners()?.first()?.port()?;
    let at_listener: Vec<_> = here.iter().filter(|e| port_of(e) == Some(port)).collect();
    let [entry] = at_listener.as_slice() else { return None };
    let (listed, (host, _)) = (entry.id.filter(|listed| *listed != id)?, entry.address?);
    let message =
        format!("the initial controllers have node {listed} at {host}:{port}, but that is {}", node.title());
    let finding = Finding::at(Code::KL117, entry.entry, message)
        .label(format!("where the other controllers look for node {listed}"))
        .related_value(node.id_setting()?.value.slice().trim(), format!("node {id} is at that address"))
        .help("With a wrong id, the quorum lacks this voter or may not work at all.")
        .advise(format!("Change the id to {id} in the list of every controller. {ONLY_AT_FIRST}"))
        .key("node.id");
    Some(finding)
}
