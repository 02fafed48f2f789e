//! Finds out what answers at a bootstrap address, depending on where the client runs.

use super::advertised_target::is_name_of_container;
use super::answer::{AddressTarget, on_port};
use super::caller_location::CallerLocation;
use super::target_search::TargetSearch;
use crate::{Client, Cluster, Model, NetworkStack, ProcessRef, ResolvedHost};
use kraftlint_knowledge::kafka::voter::BootstrapServer;
use kraftlint_knowledge::kafka::{address, hosted, placeholder};
use kraftlint_reading::text::Slice;

/// Returns what answers at `server`, and where the caller runs.
///
/// `client` is `None` for a tool or a command. `from` is the process of the caller, if the files define one.
pub(super) fn find_target<'m>(
    model: &'m Model,
    cluster: &'m Cluster,
    client: Option<&Client>,
    from: Option<ProcessRef>,
    server: &BootstrapServer<'_>,
) -> (AddressTarget<'m>, CallerLocation) {
    let from = from.map(|at| model.stack_owner(at));
    let container = from.filter(|at| model.has_own_container(*at));
    let location = match container {
        Some(at) => CallerLocation::Container(at),
        None if from.is_some() => CallerLocation::Host,
        None => CallerLocation::Unknown,
    };

    // Some libraries add a default port to a bare `localhost`. Whichever port that is, nothing answers if the container runs no node.
    let entry = server.entry.as_str();
    if entry == "localhost"
        && container.is_some_and(|at| model.node_of(at).is_none() && !model.shares_localhost(at))
    {
        return (AddressTarget::Nobody, location);
    }

    let address = server.address.and_then(|address| Some((address.host.known_str()?, address.port()?)));
    let Some((host, port)) = address else { return (AddressTarget::Unknown, location) };
    // A placeholder or the address of a hosted Kafka service cannot be followed.
    if placeholder::has_placeholder(entry) || hosted::service_at(entry).is_some() {
        return (AddressTarget::Unknown, location);
    }

    let search = TargetSearch { model, cluster, port };
    match model.resolve_from(from, host) {
        // A pod only resolves a name in another namespace if the name includes that namespace.
        ResolvedHost::Node(node)
            if from.is_some_and(|at| model.missing_namespace(at, node, host).is_some()) =>
        {
            (AddressTarget::OutOfReach(node), location)
        }
        ResolvedHost::Node(node) => (on_port(node, port), location),
        ResolvedHost::Outside(host) => search.follow_outside_host(client, from, &host, location),
        ResolvedHost::OwnStack => match from {
            None => search.follow_localhost_on_unknown_host(client),
            Some(at) if container.is_some() => (search.follow_localhost_in_container(at), location),
            Some(at) if model.is_on_host(at) => {
                (search.follow_localhost_on_host_network(at), CallerLocation::Host)
            }
            Some(_) => (AddressTarget::Unknown, location),
        },
        // A name such as `host.docker.internal` leads to the ports that the host publishes.
        ResolvedHost::Unknown if container.is_some() && address::is_docker_host(host) => {
            (search.on_host_port_of_any_node(), location)
        }
        // Another service may be a proxy, or a different product.
        ResolvedHost::OtherService | ResolvedHost::Unknown => (AddressTarget::Unknown, location),
    }
}

/// Adjusts the `target` of the `asked` address for a tool that a script runs.
///
/// Returns `None` unless a node answers, because a script may be meant for any cluster.
pub(super) fn adjust_for_script<'m>(
    model: &Model,
    target: AddressTarget<'m>,
    asked: Slice<'_>,
    is_on_host: bool,
) -> Option<(AddressTarget<'m>, CallerLocation)> {
    let (AddressTarget::Broker(answer) | AddressTarget::Controller(answer)) = target else { return None };
    let host = address::parse_host_port(asked)?.host.as_str();

    if !is_on_host || answer.node.stack != NetworkStack::Container {
        return Some((target, CallerLocation::Unknown));
    }
    if is_name_of_container(model, answer.node, host) {
        return Some((AddressTarget::OutOfReach(answer.node), CallerLocation::Host));
    }
    let location = if address::is_loopback(host) { CallerLocation::Host } else { CallerLocation::Unknown };
    Some((target, location))
}
