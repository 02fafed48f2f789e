//! The advice for a container that lacks most of its configuration: all that a single node needs.

use super::node_settings::has;
use crate::base::advice::assignments::SettingAssignments;
use crate::base::advice::listener_plan::{ListenerEntry, ListenerPlan};
use crate::base::lookups::numbers::number;
use crate::base::prelude::*;

/// They are higher by default than one broker allows.
const NUMBERS: [&str; 3] = [
    "offsets.topic.replication.factor",
    "transaction.state.log.replication.factor",
    "transaction.state.log.min.isr",
];

/// The settings that make `node` a cluster of its own. `None` if it may be meant as one of several.
pub(super) fn settings<'m>(cx: &Context<'m>, node: &'m Node) -> Option<SettingAssignments<'m>> {
    let voters: Vec<Voter<'_>> = node.voters().into_iter().flat_map(|(_, voters)| voters.iter()).collect();
    let is_alone = cx.model.nodes_of(node.process?.deployment).nth(1).is_none()
        && cx.model.instance_count(node) == Some(1)
        && !has(node, "controller.quorum.bootstrap.servers")
        && (!has(node, "process.roles") || node.is_broker() && node.is_controller())
        && voters.len() < 2
        && voters.iter().all(|voter| node.id().is_none() || voter.id == node.id());
    if !is_alone {
        return None;
    }

    let id = node.id().or_else(|| voters.first()?.id).unwrap_or(1);
    let names = node.controller_names().and_then(|(_, names)| names.iter().next());
    let name = names.map_or(Some("CONTROLLER"), Slice::known_str)?;
    let mut plan = ListenerPlan::of(cx, node)?;
    let port = plan.open_controller(name, voters.first().and_then(Voter::port));
    if node.is_plaintext() || node.listeners().is_none() && node.protocols().is_none() {
        plan.protocols.push((name.to_owned(), "PLAINTEXT"));
    }
    if plan.advertised.is_none() {
        let for_clients = plan.opened.iter().filter(|entry| entry.name != name);
        plan.advertised = Some(for_clients.map(|entry| reachable(cx, node, entry)).collect::<Option<_>>()?);
        // Other containers may be clients, too.
        let has_others = cx.model.deployment_of(node.process?)?.processes.len() > 1;
        let first = plan.opened.first()?.name.clone();
        if has_others
            && first != name
            && let Some(host) = own_name(cx, node)
        {
            plan.advertise(&first, host)?;
        }
    }

    let mut all = SettingAssignments::of(node);
    for (key, value) in [
        ("node.id", id.to_string()),
        ("process.roles", "broker,controller".to_owned()),
        ("controller.quorum.voters", format!("{id}@localhost:{port}")),
        ("controller.listener.names", name.to_owned()),
    ] {
        if !has(node, key) && (key != "node.id" || node.id_setting().is_none()) {
            all.set(key, value);
        }
    }
    plan.assign(&mut all);
    for key in NUMBERS.into_iter().filter(|key| number(node, key).is_none_or(|n| n.setting.is_none())) {
        all.set(key, "1");
    }
    Some(all)
}

/// The address to advertise for a listener: that on the host if its port is published, and the name of the container otherwise.
fn reachable(cx: &Context<'_>, node: &Node, opened: &ListenerEntry) -> Option<ListenerEntry> {
    let instance = &cx.process_of(node)?.instance;
    let mut ports = instance.ports.iter().filter(|port| port.target.start == opened.port);
    match (ports.find_map(|port| port.published.filter(|range| range.start != 0)), own_name(cx, node)) {
        (None, _) if instance.may_have_more_ports => None,
        (Some(published), _) => Some(ListenerEntry::new(&opened.name, "localhost", published.start)),
        (None, name) => Some(ListenerEntry::new(&opened.name, name.unwrap_or("localhost"), opened.port)),
    }
}

/// The name under which other containers reach it.
fn own_name<'m>(cx: &Context<'m>, node: &Node) -> Option<&'m str> {
    let name = cx.process_of(node)?.name.known_str()?;
    (node.stack == NetworkStack::Container && cx.model.resolve(node, name) == ResolvedHost::OwnStack)
        .then_some(name)
}
