//! KL228: controllers that advertise the id of their container to a tool or a node outside its network.
//!
//! Source: `KafkaConfig.effectiveAdvertisedControllerListeners`. From 4.2.1 on, it takes the address in a
//! static voter list instead (KAFKA-20380).

use crate::base::lookups::health_target::{HealthCheckTarget, asked};
use crate::base::platform::containers::is_named_by_id;
use crate::base::prelude::*;
use kraftlint_model::network::node_links::link_address;

/// A controller whose listener has no host, at a published port.
struct Nameless<'m> {
    node: &'m Node,
    listener: Listener<'m>,
}

pub(super) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let servers = asked_by_tools(cx);
    for (at, cluster) in cx.clusters() {
        out.extend(judge(cx, cluster, &servers).map(|finding| finding.cluster(at)));
    }
}

/// Each address after `--bootstrap-controller`, unless the command runs in a container.
fn asked_by_tools<'m>(cx: &Context<'m>) -> Vec<HealthCheckTarget<'m>> {
    let mut servers = Vec::new();
    for command in cx.model.scripts.iter().flat_map(|script| &script.actions.commands) {
        if !command.only_starts_commands
            && command.hosts.is_empty()
            && command.mentions("--bootstrap-controller")
        {
            servers.extend(asked(command).unwrap_or_default());
        }
    }
    servers
}

fn judge<'m>(cx: &Context<'m>, cluster: &'m Cluster, servers: &[HealthCheckTarget<'_>]) -> Option<Finding> {
    let all = Vec::from_iter(cx.nodes(cluster).filter_map(|node| nameless(cx, node)));
    let (first, others) = all.split_first()?;
    let (place, who) = match node_outside(cx, cluster, first.node) {
        Some(node) => (node.anchor, "nodes"),
        None => (
            servers.iter().find(|server| all.iter().any(|one| leads_in(cx, server, one)))?.place.span(),
            "a tool",
        ),
    };

    let message = format!(
        "the controller {} advertises its container id to {who} outside its network",
        first.node.title()
    );
    let mut finding = Finding::at(Code::KL228, first.listener.entry, message)
        .label("no host, so Kafka uses the container's hostname")
        .related(place, "cannot resolve that hostname")
        .help(
            "Only the first connection works, because later ones use the address that the leader advertises.",
        )
        .advise(advice(first))
        .key("controller.listener.names")
        .node(first.node);
    for other in others {
        finding = finding.related_value(other.listener.entry, "here too").node(other.node);
    }
    Some(finding)
}

fn nameless<'m>(cx: &Context<'m>, node: &'m Node) -> Option<Nameless<'m>> {
    let instance = &cx.process_of(node)?.instance;
    if node.stack != NetworkStack::Container
        || !is_named_by_id(cx.model, node)
        || !node.is_controller()
        || !node.is_complete()
    {
        return None;
    }
    if !is_dynamic(node) && !node.versions.is_subset_of(VersionSet::between((3, 7, 0), (4, 2, 1))) {
        return None;
    }

    let opened = *node.controller_listeners()?.first()?;
    let mut listener = opened;
    if let Some((setting, advertised)) = node.advertised() {
        setting.value.known_str()?;
        listener = advertised.iter().find(|one| one.name == opened.name).unwrap_or(opened);
    }

    // Earlier releases advertise 0.0.0.0 as it is, or refuse it.
    let host = listener.host()?;
    let has_none =
        host.is_empty() || (host == "0.0.0.0" && node.versions.intersects(VersionSet::since((3, 9, 1))));
    let port = opened.port()?;
    let is_published = instance.ports.iter().any(|published| published.target.covers(port));
    (has_none && is_published).then_some(Nameless { node, listener })
}

fn is_dynamic(node: &Node) -> bool {
    node.voters().is_none_or(|(_, voters)| voters.is_empty())
}

/// Without a voter list, nodes only have the addresses that the controllers advertise.
fn node_outside<'m>(cx: &Context<'m>, cluster: &'m Cluster, controller: &Node) -> Option<&'m Node> {
    if !is_dynamic(controller) || cx.model.on_shared_network(controller) {
        return None;
    }
    let project = |node: &Node| node.process.map(|at| at.deployment);
    let is_outside =
        |node: &&Node| project(node) != project(controller) && !quorum_machines(cx, node).is_empty();
    cx.nodes(cluster).find(is_outside)
}

/// Does this address lead to the controller through its published port?
fn leads_in(
    cx: &Context<'_>,
    server: &HealthCheckTarget<'_>,
    Nameless { node, listener }: &Nameless<'_>,
) -> bool {
    let HostPortTarget::Mapped(_, inner) = cx.model.host_port_target(node, server.port) else { return false };
    if listener.port() != Some(inner) || !cx.concerns(server.place.span().file, node) {
        return false;
    }
    // A script with localhost may be meant for the container itself, unless only the host has the port.
    if address::is_loopback(server.host) {
        return server.port != inner;
    }
    quorum_machines(cx, node).iter().any(|host| host.eq_ignore_ascii_case(server.host))
}

/// The hosts in the node's list of controllers that are machines, and not containers.
fn quorum_machines(cx: &Context<'_>, node: &Node) -> Vec<String> {
    let mut machines = Vec::new();
    for one in link_address::complete_quorum_list(node).into_iter().flatten() {
        if let Some(host) = one.address.host.known_str()
            && let ResolvedHost::Outside(host) = cx.model.resolve(node, host)
            && (address::is_ip(&host) || !cx.model.on_shared_network(node))
        {
            machines.push(host.into_owned());
        }
    }
    machines
}

/// Older releases refuse a controller listener in `advertised.listeners`, and some images refuse the whole
/// key on a dedicated controller.
fn advice(Nameless { node, listener }: &Nameless<'_>) -> String {
    if !node.is_broker() || !node.versions.is_subset_of(VersionSet::since((3, 9, 0))) {
        return "Give each controller's container a host name that resolves to its machine from outside, and \
             publish this port under the same number.".to_owned();
    }
    format!(
        "On each controller, put {}://HOST:PORT into advertised.listeners, with an address of its machine that all nodes reach, and the published port.",
        listener.name
    )
}
