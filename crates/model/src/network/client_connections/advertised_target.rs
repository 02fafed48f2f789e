//! Where a program ends up that goes on to an advertised address.

use super::CallerLocation;
use crate::{HostPortTarget, Model, NetworkStack, Node, ProcessRef, ResolvedHost};
use kraftlint_knowledge::kafka::address;
use kraftlint_knowledge::kafka::listener::Listener;

/// Where an advertised address leads.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AdvertisedTarget {
    /// To the broker, or the files do not say.
    There,
    /// To the program itself.
    Itself,
    /// To another node.
    Other,
    /// The program's machine or container does not know the name.
    UnknownName,
    /// The broker has the name on networks that the program's container is not on.
    OutOfReach,
    /// To the broker, but not to the port of a listener.
    NoListener,
}

pub(super) fn follow(
    model: &Model,
    from: CallerLocation,
    node: &Node,
    advertised: &Listener<'_>,
) -> AdvertisedTarget {
    let (Some(host), Some(port)) = (advertised.host(), advertised.port()) else {
        return AdvertisedTarget::There;
    };
    if address::is_wildcard(host) || port == 0 {
        return AdvertisedTarget::There;
    }
    match from {
        CallerLocation::Container(at) => from_container(model, at, node, host, port),
        CallerLocation::Host if address::is_loopback(host) => match model.through_to_broker(node, port) {
            HostPortTarget::To(_, target) => on_port(node, target),
            _ => AdvertisedTarget::There,
        },
        CallerLocation::Elsewhere if address::is_loopback(host) => AdvertisedTarget::Itself,
        CallerLocation::Host | CallerLocation::Elsewhere if is_name_of_container(model, node, host) => {
            AdvertisedTarget::UnknownName
        }
        CallerLocation::Host | CallerLocation::Elsewhere | CallerLocation::Unknown => AdvertisedTarget::There,
    }
}

fn from_container(model: &Model, at: ProcessRef, node: &Node, host: &str, port: u16) -> AdvertisedTarget {
    match model.resolve_from(Some(at), host) {
        ResolvedHost::Own if node.process == Some(at) => on_port(node, port),
        ResolvedHost::Own => AdvertisedTarget::Itself,
        ResolvedHost::Node(other) if model.missing_namespace(at, other, host).is_some() => {
            AdvertisedTarget::UnknownName
        }
        ResolvedHost::Node(other) if other == node => on_port(node, port),
        ResolvedHost::Node(_) => AdvertisedTarget::Other,
        ResolvedHost::Outside(_) if is_out_of_reach(model, at, node, host) => AdvertisedTarget::OutOfReach,
        ResolvedHost::Outside(name) => {
            let is_plain = !name.contains(['.', ':']);
            let is_nobodys =
                is_plain && model.is_nobodys(at.deployment, &name) && !model.joins_other_deployments(at);
            if is_nobodys && !is_one_of_several_machines(model, at, node, &name) {
                AdvertisedTarget::UnknownName
            } else {
                AdvertisedTarget::There
            }
        }
        ResolvedHost::OtherService | ResolvedHost::Unknown => AdvertisedTarget::There,
    }
}

/// A name with a dot may also be that of the machine, and another file may put both on one network.
fn is_out_of_reach(model: &Model, at: ProcessRef, node: &Node, host: &str) -> bool {
    !host.contains('.')
        && model.out_of_reach(at, host) == Some(node)
        && model.process(at).is_some_and(|process| {
            process.file == node.anchor.file && process.instance.extra_hosts.is_empty()
        })
}

/// Is it the host of a voter, in a list with others that are not in the project either? Then these are the names of machines.
fn is_one_of_several_machines(model: &Model, at: ProcessRef, node: &Node, name: &str) -> bool {
    let Some((_, voters)) = node.voters() else { return false };
    let hosts = || voters.iter().filter_map(|voter| voter.host());
    hosts().any(|host| host.eq_ignore_ascii_case(name))
        && hosts().any(|host| !host.eq_ignore_ascii_case(name))
        && hosts().all(|host| model.process_at(at.deployment, host).is_none())
}

/// Does the node open this port?
fn on_port(node: &Node, port: u16) -> AdvertisedTarget {
    let Some((_, listeners)) = node.listeners() else { return AdvertisedTarget::There };
    let is_open = listeners.iter().any(|l| l.port().is_none_or(|p| p == 0 || p == port));
    if is_open || listeners.incomplete { AdvertisedTarget::There } else { AdvertisedTarget::NoListener }
}

/// Is this a name that only the networks of containers know? A machine may have it too, if the user enters it there.
pub(super) fn is_name_of_container(model: &Model, node: &Node, host: &str) -> bool {
    let Some(process) = node.process.and_then(|at| model.process(at)) else { return false };

    node.stack == NetworkStack::Container && !host.contains(['.', ':']) && process.is_called(host)
}
