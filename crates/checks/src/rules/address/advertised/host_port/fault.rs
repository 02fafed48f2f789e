//! Decides why an advertised port on a container's host does not lead to the listener, for KL226 and KL241.

use crate::base::prelude::*;
use crate::rules::address::advertised::cluster_network::ClusterNetwork;
use crate::rules::address::advertised::endpoint::Endpoint;
use kraftlint_model::is_loopback_only;
use kraftlint_model::network::node_links::LinkBarrier;

/// What is wrong with an advertised host port.
pub(super) enum Diagnosis<'m> {
    /// The broker advertises `10.0.0.1:9092` to other brokers, but publishes `10.0.0.2:9092:9092`.
    PublishedOnOtherAddress(&'m PortMapping),
    /// `localhost:9092` is not published. That may be intended, because tools inside the container can use it.
    UnpublishedWithoutKnownClient,
    /// Those who use the address do not reach the listener.
    Unreachable(PortFault<'m>),
}

/// Why a listener cannot be reached. The examples are for a listener that opens 9092 and advertises 19092.
#[derive(Clone, Copy)]
pub(super) enum PortFault<'m> {
    /// `"127.0.0.1:19092:9092"`, although the advertised host is another address.
    LoopbackOnly(&'m PortMapping),
    /// `"19092:9093"`
    WrongContainerPort { mapping: &'m PortMapping, container_port: u16 },
    /// `"29092:9092"`
    WrongHostPort { mapping: &'m PortMapping, host_port: u16 },
    /// `"9092"`
    RandomHostPort(&'m PortMapping),
    /// No entry has either port.
    Unpublished,
}

impl<'m> PortFault<'m> {
    /// Returns the entry of `ports` that is wrong, or `None` if an entry is missing.
    pub(super) fn mapping(self) -> Option<&'m PortMapping> {
        match self {
            PortFault::LoopbackOnly(mapping)
            | PortFault::WrongContainerPort { mapping, .. }
            | PortFault::WrongHostPort { mapping, .. }
            | PortFault::RandomHostPort(mapping) => Some(mapping),
            PortFault::Unpublished => None,
        }
    }
}

/// Returns what is wrong with the advertised port of `endpoint`, or `None` if that port may work.
///
/// `listener_mapping` is the entry that publishes the listener's port, under whichever host port.
pub(super) fn diagnose<'m>(
    network: &ClusterNetwork<'_, 'm>,
    endpoint: Endpoint<'_, 'm>,
    listener_mapping: Option<&'m PortMapping>,
) -> Option<Diagnosis<'m>> {
    let Endpoint { node, advertised, advertised_port, .. } = endpoint;
    let model = network.cx.model;
    match model.host_port_target_for_listeners(node, advertised_port, &[advertised.opened_listener]) {
        HostPortTarget::Mapped(mapping, container_port) => {
            diagnose_mapped(network, endpoint, mapping, container_port)
        }
        HostPortTarget::Unpublished if model.is_forwarded(node, advertised_port) => None,
        HostPortTarget::Unpublished => diagnose_unpublished(network, endpoint, listener_mapping),
        HostPortTarget::Direct | HostPortTarget::Unknown => None,
    }
}

/// Like [`diagnose`], for an advertised port that `mapping` leads to `container_port`.
fn diagnose_mapped<'m>(
    network: &ClusterNetwork<'_, 'm>,
    endpoint: Endpoint<'_, 'm>,
    mapping: &'m PortMapping,
    container_port: u16,
) -> Option<Diagnosis<'m>> {
    if !is_loopback_only(mapping)
        && matches!(network.blocked_peer(endpoint), Some((_, LinkBarrier::PublishedElsewhere(_))))
    {
        return Some(Diagnosis::PublishedOnOtherAddress(mapping));
    }
    if container_port != endpoint.listener_port {
        if has_equivalent_listener(endpoint, container_port) {
            return None;
        }
        return Some(Diagnosis::Unreachable(PortFault::WrongContainerPort { mapping, container_port }));
    }

    let host = endpoint.host;
    // Docker Desktop forwards `host.docker.internal` to the loopback interface of the host.
    let is_loopback_enough = address::is_loopback(host)
        || mapping.host_ip.as_deref() == Some(host)
        || host == "host.docker.internal";
    if is_loopback_enough || !is_loopback_only(mapping) {
        return None;
    }
    Some(Diagnosis::Unreachable(PortFault::LoopbackOnly(mapping)))
}

/// Returns `true` if the listener on `container_port` has the protocol and the advertised address of `endpoint`.
/// Clients that end up at that listener notice no difference.
fn has_equivalent_listener(endpoint: Endpoint<'_, '_>, container_port: u16) -> bool {
    let Endpoint { node, advertised, host, advertised_port, .. } = endpoint;
    node.advertised_listeners().iter().any(|candidate| {
        candidate.opened_listener.port() == Some(container_port)
            && candidate.listener.host() == Some(host)
            && candidate.listener.port() == Some(advertised_port)
            && node.protocol_of(candidate.opened_listener.name)
                == node.protocol_of(advertised.opened_listener.name)
    })
}

/// Like [`diagnose`], for an advertised port that the container does not publish.
fn diagnose_unpublished<'m>(
    network: &ClusterNetwork<'_, 'm>,
    endpoint: Endpoint<'_, 'm>,
    listener_mapping: Option<&'m PortMapping>,
) -> Option<Diagnosis<'m>> {
    let Endpoint { node, host, advertised_port, .. } = endpoint;
    if let Some(mapping) = listener_mapping
        && let Some(range) = mapping.published.filter(|range| range.end != 0)
    {
        return Some(Diagnosis::Unreachable(PortFault::WrongHostPort { mapping, host_port: range.start }));
    }
    // Another service of the project, such as a proxy, may publish the port and forward it.
    if network.cx.model.may_forward(node.process?.deployment, advertised_port) {
        return None;
    }

    let works_inside_container = endpoint.works_inside_container();
    let fault = match listener_mapping {
        Some(_) if works_inside_container && is_only_used_by_broker_itself(network, endpoint) => return None,
        Some(mapping) => PortFault::RandomHostPort(mapping),
        None if works_inside_container && !is_needed_on_host(network, endpoint) => {
            return Some(Diagnosis::UnpublishedWithoutKnownClient);
        }
        None => PortFault::Unpublished,
    };
    // A name without dots, such as `kafka`, need not be the machine.
    let is_machine = address::is_loopback(host)
        || address::is_ip(host)
        || host.contains('.')
        || network.names_machine(endpoint);
    is_machine.then_some(Diagnosis::Unreachable(fault))
}

/// Returns `true` if `endpoint` is the inter-broker listener, clients have another one, and no application on the host
/// connects to the advertised port.
fn is_only_used_by_broker_itself(network: &ClusterNetwork<'_, '_>, endpoint: Endpoint<'_, '_>) -> bool {
    endpoint.node.is_inter_broker_listener(endpoint.advertised.listener.name)
        && endpoint.node.advertised_listeners().len() > 1
        && network.callers.application_on_host(endpoint.advertised_port).is_none()
}

/// Returns `true` if an application is configured with `localhost` and the advertised port, and runs on the host.
fn is_needed_on_host(network: &ClusterNetwork<'_, '_>, endpoint: Endpoint<'_, '_>) -> bool {
    // The application may run in a container instead, whose variables override its configuration files, or which shares
    // the node's `localhost`.
    !network.cx.has_application()
        && network.cx.model.alone_in_stack(endpoint.node)
        && network.callers.application_on_host(endpoint.advertised_port).is_some()
}
