//! Where a program ends up that goes on to an advertised address.

use super::Place;
use crate::{Model, Node, ProcessRef, Resolved, Stack, Through};
use kraftlint_knowledge::kafka::address;
use kraftlint_knowledge::kafka::listener::Listener;

/// Where an advertised address leads.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Onward {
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

pub(super) fn follow(model: &Model, from: Place, node: &Node, advertised: &Listener<'_>) -> Onward {
    let (Some(host), Some(port)) = (advertised.host(), advertised.port()) else { return Onward::There };
    if address::is_wildcard(host) || port == 0 {
        return Onward::There;
    }
    match from {
        Place::Container(at) => from_container(model, at, node, host, port),
        Place::Host if address::is_loopback(host) => match model.through_to_broker(node, port) {
            Through::To(_, target) => on_port(node, target),
            _ => Onward::There,
        },
        Place::Elsewhere if address::is_loopback(host) => Onward::Itself,
        Place::Host | Place::Elsewhere if is_name_of_container(model, node, host) => Onward::UnknownName,
        Place::Host | Place::Elsewhere | Place::Unknown => Onward::There,
    }
}

fn from_container(model: &Model, at: ProcessRef, node: &Node, host: &str, port: u16) -> Onward {
    match model.resolve_from(Some(at), host) {
        Resolved::Own if node.process == Some(at) => on_port(node, port),
        Resolved::Own => Onward::Itself,
        Resolved::Node(other) if model.missing_namespace(at, other, host).is_some() => Onward::UnknownName,
        Resolved::Node(other) if other == node => on_port(node, port),
        Resolved::Node(_) => Onward::Other,
        Resolved::Outside(_) if is_out_of_reach(model, at, node, host) => Onward::OutOfReach,
        Resolved::Outside(name) => {
            let is_plain = !name.contains(['.', ':']);
            let is_nobodys =
                is_plain && model.is_nobodys(at.deployment, &name) && !model.joins_other_deployments(at);
            if is_nobodys && !is_one_of_several_machines(model, at, node, &name) {
                Onward::UnknownName
            } else {
                Onward::There
            }
        }
        Resolved::OtherService | Resolved::Unknown => Onward::There,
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
fn on_port(node: &Node, port: u16) -> Onward {
    let Some((_, listeners)) = node.listeners() else { return Onward::There };
    let is_open = listeners.iter().any(|l| l.port().is_none_or(|p| p == 0 || p == port));
    if is_open || listeners.incomplete { Onward::There } else { Onward::NoListener }
}

/// Is this a name that only the networks of containers know? A machine may have it too, if the user enters it there.
pub(super) fn is_name_of_container(model: &Model, node: &Node, host: &str) -> bool {
    let Some(process) = node.process.and_then(|at| model.process(at)) else { return false };

    node.stack == Stack::Container && !host.contains(['.', ':']) && process.is_called(host)
}
