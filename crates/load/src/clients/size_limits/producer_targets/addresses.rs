//! Picks the broker addresses that apply to a program, and evaluates whether they lead to a node.

use std::rc::Rc;

use crate::clients::size_limits::clues::{BrokerAddress, OwnerClues};
use crate::clients::size_limits::programs::LimitedProgram;
use crate::clusters::assign_clients::by_folder::{advertises_localhost, has_own_machine, is_behind_service};
use crate::shared::prelude::*;
use kraftlint_knowledge::kafka::hosted;

/// How strongly an address suggests that it leads to a node or cluster, from weakest to strongest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum AddressEvidence {
    /// The host or the port does not match.
    Against,
    /// Nothing confirms or rules out a match.
    Possible,
    /// The address is on `localhost` or the Docker host, where a node has that port.
    LocalPort,
    /// The host is a name or an address of a node.
    Named,
}

/// Returns the broker addresses that are written nearest to the program's limit.
pub(super) fn nearest_brokers(program: &LimitedProgram) -> Vec<BrokerAddress> {
    first_brokers(program, program.clues())
}

/// Like [`nearest_brokers`], but ignores the addresses that the program only gets inside its containers.
pub(super) fn nearest_brokers_outside_containers(program: &LimitedProgram) -> Vec<BrokerAddress> {
    first_brokers(program, program.clues_outside_containers())
}

/// Returns the addresses in the first of the `clues` that names any.
fn first_brokers<'c>(
    program: &LimitedProgram,
    mut clues: impl Iterator<Item = &'c Rc<OwnerClues>>,
) -> Vec<BrokerAddress> {
    // A profile that sets an unknown address, such as `${BROKERS}`, does not inherit another one.
    let has_profile = program.profile.is_some();
    let nearest = clues.find(|clues| !clues.brokers.is_empty() || (has_profile && clues.names_brokers));
    distinct(nearest.into_iter().flat_map(|clues| &clues.brokers).cloned())
}

/// Returns `true` if there are `brokers`, and all of them belong to managed Kafka services.
pub(super) fn are_all_hosted(brokers: &[BrokerAddress]) -> bool {
    let is_hosted =
        |BrokerAddress { host, port }: &BrokerAddress| hosted::is_only_hosted(&format!("{host}:{port}"));
    !brokers.is_empty() && brokers.iter().all(is_hosted)
}

/// Returns `true` if the limit is in a profile that sets its own `brokers`, all on other machines.
///
/// An address on `localhost` is excluded, because it may mean a local cluster and only have the wrong port.
pub(super) fn is_profile_for_remote_brokers(program: &LimitedProgram, brokers: &[BrokerAddress]) -> bool {
    program.profile.is_some()
        && program.has_address_near_limit()
        && !brokers.iter().any(|broker| address::stays_on_machine(&broker.host))
}

/// Returns `true` if `addresses` may lead to a broker among the `nodes` through a full name, an IP address or a load balancer.
///
/// That is ruled out if all brokers only advertise local addresses, or container names with which none of the `addresses` starts.
pub(super) fn may_lead_indirectly<'m>(
    model: &Model,
    nodes: impl Iterator<Item = &'m Node>,
    addresses: &[BrokerAddress],
) -> bool {
    nodes.filter(|node| node.is_broker()).any(|node| !is_only_reachable_locally(model, node, addresses))
}

fn is_only_reachable_locally(model: &Model, node: &Node, addresses: &[BrokerAddress]) -> bool {
    let Some((_, listeners)) = node.advertised() else { return false };
    let container = if model.is_pod(node) { None } else { model.process_of(node) };
    // `kafka.example.org` may be the full name of the container `kafka`.
    let is_first_label =
        |host: &str| addresses.iter().any(|address| address.host.split('.').next() == Some(host));
    let is_local = |host: &str| {
        address::stays_on_machine(host)
            || address::is_docker_host(host)
            || (container.is_some_and(|process| process.has_host_name(host)) && !is_first_label(host))
    };
    listeners.iter().all(|listener| listener.host().is_some_and(is_local))
}

/// Returns how strongly the address suggests that it leads to the node.
pub(super) fn evidence_for_node(
    model: &Model,
    node: &Node,
    BrokerAddress { host, port }: &BrokerAddress,
) -> AddressEvidence {
    if address::is_loopback(host) || address::is_docker_host(host) {
        return evidence_for_local_port(model, node, *port);
    }

    let names_container = model.process_of(node).is_some_and(|process| process.has_host_name(host))
        && may_listen_on(node, *port)
        && !advertises_localhost(node, *port);
    let is_named = model.claims(node, host) || is_behind_service(model, node, host) || names_container;
    if is_named { AddressEvidence::Named } else { AddressEvidence::Against }
}

/// Returns how strongly an address on `localhost` or the Docker host, with this `port`, suggests that it leads to the node.
fn evidence_for_local_port(model: &Model, node: &Node, port: u16) -> AddressEvidence {
    // `kubectl port-forward` may use any port.
    if model.is_pod(node) {
        return AddressEvidence::Possible;
    }
    if model.is_reachable_on_host_port(node, port) {
        let is_on_same_machine = advertises_localhost(node, port) || !has_own_machine(node);
        return if is_on_same_machine { AddressEvidence::LocalPort } else { AddressEvidence::Possible };
    }
    // `docker exec` uses the ports inside the container.
    if may_listen_on(node, port) { AddressEvidence::Possible } else { AddressEvidence::Against }
}

fn may_listen_on(node: &Node, port: u16) -> bool {
    node.broker_listeners()
        .is_none_or(|listeners| listeners.iter().any(|listener| listener.port() == Some(port)))
}
