//! Whether an address leads to a broker, as a container sees it, or in which way it just misses one.

use crate::shared::prelude::*;
use crate::shared::search::addresses::host_and_port;
use kraftlint_model::{HostPortTarget, ResolvedHost};

/// Does a broker's listener answer there, as seen from the service?
pub(super) fn leads_to_broker(model: &Model, at: ProcessRef, address: &Text) -> bool {
    let Some((host, port)) = host_and_port(address.as_str()) else { return false };
    match model.resolve_from(Some(at), host) {
        ResolvedHost::Node(node) => opens(node, port),
        ResolvedHost::Outside(host) => {
            let mut claimed = model.claimed(&host).iter().filter_map(|n| model.node(*n));
            claimed.any(|node| match model.through(node, port) {
                HostPortTarget::To(_, target) => opens(node, target),
                HostPortTarget::Direct => opens(node, port),
                HostPortTarget::No | HostPortTarget::Unknown => false,
            })
        }
        ResolvedHost::Unknown if address::is_docker_host(host) => model.nodes_of(at.deployment).any(
            |node| matches!(model.through(node, port), HostPortTarget::To(_, target) if opens(node, target)),
        ),
        ResolvedHost::Own | ResolvedHost::OtherService | ResolvedHost::Unknown => false,
    }
}

/// Is this the name and a port of a broker with which the service shares no network?
pub(super) fn is_on_other_network(model: &Model, at: ProcessRef, address: &Text) -> bool {
    // Another file may put both on one network.
    let is_beside = |node: &Node| model.process(at).is_some_and(|process| process.file == node.anchor.file);
    host_and_port(address.as_str()).is_some_and(|(host, port)| {
        model.out_of_reach(at, host).is_some_and(|node| opens(node, port) && is_beside(node))
    })
}

/// Is this `localhost` in a container of its own, with the port at which the host reaches a broker?
pub(super) fn looks_at_itself(model: &Model, at: ProcessRef, address: &Text) -> bool {
    let Some((host, port)) = host_and_port(address.as_str()) else { return false };
    let reaches = |node: &Node| match model.through(node, port) {
        HostPortTarget::To(_, target) => opens(node, target),
        HostPortTarget::Direct => opens(node, port),
        // Pods publish nothing, and nobody means another port than that of Kafka.
        HostPortTarget::Unknown => model.are_pods(node, at) && opens(node, port),
        HostPortTarget::No => false,
    };
    address::is_loopback(host)
        && model.has_own_container(at)
        && model.nodes.iter().any(reaches)
        && !model.is_joined(at)
}

/// Is this the name of a broker's container with the port that is published on the host?
pub(super) fn asks_host_port(model: &Model, at: ProcessRef, address: &Text) -> bool {
    let Some((host, port)) = host_and_port(address.as_str()) else { return false };
    let ResolvedHost::Node(node) = model.resolve_from(Some(at), host) else { return false };
    matches!(model.through(node, port), HostPortTarget::To(_, target) if opens(node, target))
        && !opens(node, port)
}

/// Is one half of the address that of a broker in the project, and the other half wrong?
pub(super) fn just_misses(model: &Model, at: ProcessRef, address: &Text) -> bool {
    let Some((host, port)) = host_and_port(address.as_str()) else { return false };
    let has_port = || model.nodes_of(at.deployment).any(|node| opens(node, port));
    let is_like_service = |host: &str| {
        host.contains("kafka")
            && !host.contains('.')
            && model.deployment_of(at).is_some_and(|p| p.is_kubernetes())
    };
    match model.resolve_from(Some(at), host) {
        ResolvedHost::Node(node) => {
            ["KAFKA_JMX_PORT", "JMX_PORT", "KAFKA_JMX_OPTS", "KAFKA_OPTS"].iter().all(|name| {
                node.variable(name).is_none_or(|(_, value)| {
                    value
                        .as_str()
                        .split(|c: char| !c.is_ascii_digit())
                        .all(|number| number.parse() != Ok(port))
                })
            })
        }
        ResolvedHost::Own => model.has_own_container(at) && has_port(),
        ResolvedHost::Outside(_) => {
            // A container that a script starts may lack the network of the broker.
            let is_next_door = || {
                let mut nodes = model.claimed(host).iter().filter_map(|node| model.node(*node));
                model.platform(at).starts_one_by_one() && nodes.any(|node| opens(node, port))
            };
            model.out_of_reach(at, host).is_some()
                || is_next_door()
                || (model.is_unknown_to(at, host) || is_like_service(host)) && has_port()
        }
        ResolvedHost::OtherService | ResolvedHost::Unknown => false,
    }
}

/// Is this a node's container with the port of its controller listener?
pub(super) fn asks_controller(model: &Model, at: ProcessRef, address: &Text) -> bool {
    let Some((host, port)) = host_and_port(address.as_str()) else { return false };
    let ResolvedHost::Node(node) = model.resolve_from(Some(at), host) else { return false };
    node.controller_listeners().unwrap_or_default().iter().any(|l| l.port() == Some(port))
}

/// Is this a node's container with ZooKeeper's port?
pub(super) fn asks_zookeeper(model: &Model, at: ProcessRef, address: &Text) -> bool {
    let Some((host, 2181)) = host_and_port(address.as_str()) else { return false };
    matches!(model.resolve_from(Some(at), host), ResolvedHost::Node(node) if !opens(node, 2181))
}

fn opens(node: &Node, port: u16) -> bool {
    node.broker_listeners().unwrap_or_default().iter().any(|l| l.port() == Some(port))
}
