//! Follows the address that a broker advertises to a client after the bootstrap connection.

use super::CallerLocation;
use crate::{HostPortTarget, Model, NetworkStack, Node, ProcessRef, ResolvedHost};
use kraftlint_knowledge::kafka::address;
use kraftlint_knowledge::kafka::listener::Listener;

/// Where an advertised address leads.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AdvertisedTarget {
    /// To the broker, or the files do not say.
    BrokerOrUnknown,
    /// To the client's own container or machine.
    Caller,
    /// To another node.
    OtherNode,
    /// The client's machine or container cannot resolve the name.
    UnknownName,
    /// The broker only has the name on networks that the client's container is not on.
    OutOfReach,
    /// To the broker, but not to the port of a listener.
    NoListener,
}

/// Where the address that `node` advertises leads for a client at `from`.
pub(super) fn follow(
    model: &Model,
    from: CallerLocation,
    node: &Node,
    advertised: &Listener<'_>,
) -> AdvertisedTarget {
    let (Some(host), Some(port)) = (advertised.host(), advertised.port()) else {
        return AdvertisedTarget::BrokerOrUnknown;
    };
    // Kafka replaces an empty host and port 0 at startup, so the address that clients get is unknown.
    if address::is_wildcard(host) || port == 0 {
        return AdvertisedTarget::BrokerOrUnknown;
    }
    match from {
        CallerLocation::Container(caller) => follow_from_container(model, caller, node, host, port),
        CallerLocation::Host if address::is_loopback(host) => {
            match model.host_port_target_for_broker(node, port) {
                HostPortTarget::Mapped(_, target) => check_port(node, target),
                _ => AdvertisedTarget::BrokerOrUnknown,
            }
        }
        CallerLocation::Elsewhere if address::is_loopback(host) => AdvertisedTarget::Caller,
        CallerLocation::Host | CallerLocation::Elsewhere if is_name_of_container(model, node, host) => {
            AdvertisedTarget::UnknownName
        }
        CallerLocation::Host | CallerLocation::Elsewhere | CallerLocation::Unknown => {
            AdvertisedTarget::BrokerOrUnknown
        }
    }
}

/// Returns where `host:port`, which `node` advertises, leads for a client in the container `caller`.
fn follow_from_container(
    model: &Model,
    caller: ProcessRef,
    node: &Node,
    host: &str,
    port: u16,
) -> AdvertisedTarget {
    match model.resolve_from(Some(caller), host) {
        ResolvedHost::OwnStack if node.process == Some(caller) => check_port(node, port),
        ResolvedHost::OwnStack => AdvertisedTarget::Caller,
        ResolvedHost::Node(other) if model.missing_namespace(caller, other, host).is_some() => {
            AdvertisedTarget::UnknownName
        }
        ResolvedHost::Node(other) if other == node => check_port(node, port),
        ResolvedHost::Node(_) => AdvertisedTarget::OtherNode,
        ResolvedHost::Outside(_) if is_out_of_reach(model, caller, node, host) => {
            AdvertisedTarget::OutOfReach
        }
        ResolvedHost::Outside(name) => {
            let is_undefined_name = !name.contains(['.', ':'])
                && model.is_undefined_host(caller.deployment, &name)
                && !model.joins_other_deployments(caller);
            if is_undefined_name && !is_one_of_several_machines(model, caller, node, &name) {
                AdvertisedTarget::UnknownName
            } else {
                AdvertisedTarget::BrokerOrUnknown
            }
        }
        ResolvedHost::OtherService | ResolvedHost::Unknown => AdvertisedTarget::BrokerOrUnknown,
    }
}

/// Whether the container `caller` cannot resolve the node's name `host`, because they share no network.
///
/// A name with a dot may also belong to the machine. If the services are in different files, another file may put both on one network.
fn is_out_of_reach(model: &Model, caller: ProcessRef, node: &Node, host: &str) -> bool {
    !host.contains('.')
        && model.unreachable_node_named(caller, host) == Some(node)
        && model.process(caller).is_some_and(|process| {
            process.file == node.anchor.file && process.instance.extra_hosts.is_empty()
        })
}

/// Whether `name` is one of several voter hosts, none of which is in the caller's project. Such names belong to machines.
fn is_one_of_several_machines(model: &Model, caller: ProcessRef, node: &Node, name: &str) -> bool {
    let Some((_, voters)) = node.voters() else { return false };
    let hosts = || voters.iter().filter_map(|voter| voter.host());
    hosts().any(|host| host.eq_ignore_ascii_case(name))
        && hosts().any(|host| !host.eq_ignore_ascii_case(name))
        && hosts().all(|host| model.process_with_host_name(caller.deployment, host).is_none())
}

/// Returns `NoListener` if the node certainly does not listen on `port`.
fn check_port(node: &Node, port: u16) -> AdvertisedTarget {
    let Some((_, listeners)) = node.listeners() else { return AdvertisedTarget::BrokerOrUnknown };
    let is_open = listeners
        .iter()
        .any(|listener| listener.port().is_none_or(|bound_port| bound_port == 0 || bound_port == port));
    if is_open || listeners.may_have_more {
        AdvertisedTarget::BrokerOrUnknown
    } else {
        AdvertisedTarget::NoListener
    }
}

/// Whether `host` is a name of the node that only resolves on container networks, unless the user adds it to a machine's hosts file.
pub(super) fn is_name_of_container(model: &Model, node: &Node, host: &str) -> bool {
    let Some(process) = node.process.and_then(|at| model.process(at)) else { return false };

    node.stack == NetworkStack::Container && !host.contains(['.', ':']) && process.has_host_name(host)
}
