//! Classifies a `host:port` address as the container `from` sees it: the address reaches a broker, or misses one in a typical way.

use crate::shared::prelude::*;
use crate::shared::search::addresses::host_and_port;
use kraftlint_model::{HostPortTarget, ResolvedHost};

const ZOOKEEPER_PORT: u16 = 2181;

/// The variables of a node that may contain the port of JMX or of a Java agent.
const JMX_PORT_VARIABLES: [&str; 4] = ["KAFKA_JMX_PORT", "JMX_PORT", "KAFKA_JMX_OPTS", "KAFKA_OPTS"];

/// Returns `true` if a broker listener answers at `address`.
pub(super) fn leads_to_broker(model: &Model, from: ProcessRef, address: &Text) -> bool {
    let Some((host, port)) = host_and_port(address.as_str()) else { return false };
    match model.resolve_from(Some(from), host) {
        ResolvedHost::Node(node) => has_broker_listener(node, port),
        ResolvedHost::Outside(host) => {
            nodes_claiming(model, &host).any(|node| match model.host_port_target(node, port) {
                HostPortTarget::Mapped(_, target) => has_broker_listener(node, target),
                HostPortTarget::Direct => has_broker_listener(node, port),
                HostPortTarget::Unpublished | HostPortTarget::Unknown => false,
            })
        }
        ResolvedHost::Unknown if address::is_docker_host(host) => {
            model.nodes_of(from.deployment).any(|node| publishes_broker_listener(model, node, port))
        }
        ResolvedHost::OwnStack | ResolvedHost::OtherService | ResolvedHost::Unknown => false,
    }
}

/// Returns `true` if `address` is the name and port of a broker with which the container shares no network.
pub(super) fn is_broker_on_other_network(model: &Model, from: ProcessRef, address: &Text) -> bool {
    let Some((host, port)) = host_and_port(address.as_str()) else { return false };
    let Some(node) = model.unreachable_node_named(from, host) else { return false };

    // If the two are defined in different files, one of the files may put both on the same network.
    has_broker_listener(node, port)
        && model.process(from).is_some_and(|process| process.file == node.anchor.file)
}

/// Returns `true` for an address such as `localhost:9092` that reaches a broker from the host, but that in the container refers to
/// the container itself.
pub(super) fn is_misplaced_localhost(model: &Model, from: ProcessRef, address: &Text) -> bool {
    let Some((host, port)) = host_and_port(address.as_str()) else { return false };
    let has_broker_at_port = |node: &Node| match model.host_port_target(node, port) {
        HostPortTarget::Mapped(_, target) => has_broker_listener(node, target),
        HostPortTarget::Direct => has_broker_listener(node, port),
        // Pods publish no ports, so the port is compared with the listeners directly.
        HostPortTarget::Unknown => {
            model.are_in_same_kubernetes_deployment(node, from) && has_broker_listener(node, port)
        }
        HostPortTarget::Unpublished => false,
    };
    address::is_loopback(host)
        && model.has_own_container(from)
        && model.nodes.iter().any(has_broker_at_port)
        && !model.shares_localhost(from)
}

/// Returns `true` if `address` combines the name of a broker's container with the port that is published on the host, such as
/// `kafka:19092` for the mapping `19092:9092`.
pub(super) fn uses_published_port(model: &Model, from: ProcessRef, address: &Text) -> bool {
    let Some((host, port)) = host_and_port(address.as_str()) else { return false };
    let ResolvedHost::Node(node) = model.resolve_from(Some(from), host) else { return false };
    publishes_broker_listener(model, node, port) && !has_broker_listener(node, port)
}

/// Returns `true` if `address` is a node's container with the port of its controller listener.
pub(super) fn uses_controller_port(model: &Model, from: ProcessRef, address: &Text) -> bool {
    let Some((host, port)) = host_and_port(address.as_str()) else { return false };
    let ResolvedHost::Node(node) = model.resolve_from(Some(from), host) else { return false };
    node.controller_listeners().unwrap_or_default().iter().any(|listener| listener.port() == Some(port))
}

/// Returns `true` if `address` is a node's container with ZooKeeper's port, and no broker listener has that port.
pub(super) fn uses_zookeeper_port(model: &Model, from: ProcessRef, address: &Text) -> bool {
    let Some((host, ZOOKEEPER_PORT)) = host_and_port(address.as_str()) else { return false };
    let ResolvedHost::Node(node) = model.resolve_from(Some(from), host) else { return false };
    !has_broker_listener(node, ZOOKEEPER_PORT)
}

/// Returns `true` if the host or the port of `address` suggests that a broker is meant, even if the other half is wrong.
pub(super) fn resembles_broker_address(model: &Model, from: ProcessRef, address: &Text) -> bool {
    let Some((host, port)) = host_and_port(address.as_str()) else { return false };
    let is_broker_port = || model.nodes_of(from.deployment).any(|node| has_broker_listener(node, port));

    match model.resolve_from(Some(from), host) {
        ResolvedHost::Node(node) => !may_be_jmx_port(node, port),
        ResolvedHost::OwnStack => model.has_own_container(from) && is_broker_port(),
        ResolvedHost::Outside(_) => {
            if model.unreachable_node_named(from, host).is_some() {
                return true;
            }
            // A container that a script starts may not have joined the broker's network.
            if model.platform(from).starts_one_by_one()
                && nodes_claiming(model, host).any(|node| has_broker_listener(node, port))
            {
                return true;
            }
            let may_be_wrong_name =
                model.cannot_resolve(from, host) || looks_like_kubernetes_service(model, from, host);
            may_be_wrong_name && is_broker_port()
        }
        ResolvedHost::OtherService | ResolvedHost::Unknown => false,
    }
}

/// Returns `true` if `port` is among the numbers in the node's [`JMX_PORT_VARIABLES`].
fn may_be_jmx_port(node: &Node, port: u16) -> bool {
    JMX_PORT_VARIABLES.iter().filter_map(|name| node.variable(name)).any(|(_, value)| {
        value.as_str().split(|c: char| !c.is_ascii_digit()).any(|number| number.parse() == Ok(port))
    })
}

/// Returns `true` if a pod uses a name without a domain that contains `kafka`, such as `kafka-headless`.
fn looks_like_kubernetes_service(model: &Model, from: ProcessRef, host: &str) -> bool {
    host.contains("kafka")
        && !host.contains('.')
        && model.deployment_of(from).is_some_and(|deployment| deployment.is_kubernetes())
}

fn nodes_claiming<'m>(model: &'m Model, host: &'m str) -> impl Iterator<Item = &'m Node> {
    model.nodes_claiming(host).iter().filter_map(|node| model.node(*node))
}

/// Returns `true` if a port mapping forwards `host_port` to a broker listener of the node.
fn publishes_broker_listener(model: &Model, node: &Node, host_port: u16) -> bool {
    matches!(model.host_port_target(node, host_port), HostPortTarget::Mapped(_, target) if has_broker_listener(node, target))
}

fn has_broker_listener(node: &Node, port: u16) -> bool {
    node.broker_listeners().unwrap_or_default().iter().any(|listener| listener.port() == Some(port))
}
