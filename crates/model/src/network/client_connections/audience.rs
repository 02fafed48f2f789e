//! Who is meant to use the address that a broker advertises for a listener.

use super::{CallerLocation, ClientConnection};
use crate::{AdvertisedListener, Cluster, Model, Networking, Node, ResolvedHost};
use kraftlint_knowledge::kafka::address;
use kraftlint_reading::hash::HashMap;

/// The most distant users of a listener. The variants are ordered from nearest to farthest.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ListenerAudience {
    /// Only the broker's own container, as with a listener for its health check.
    OwnContainer,
    /// Brokers and clients on the networks of the broker's project.
    Containers,
    /// Brokers or clients elsewhere, or the files do not say.
    Outside,
}

/// The audience of each listener name in the cluster. A client that reaches one broker uses the same listener on all brokers.
pub fn audiences_by_listener<'m>(
    model: &'m Model,
    cluster: &'m Cluster,
) -> HashMap<&'m str, ListenerAudience> {
    let mut from_callers: HashMap<&str, ListenerAudience> = HashMap::default();
    for connection in super::connections_to_cluster(model, cluster) {
        if let Some(answer) = connection.answering_broker() {
            widen(
                &mut from_callers,
                answer.listener.name,
                audience_of_caller(model, &connection, answer.node),
            );
        }
    }

    let mut brokers = Vec::from_iter(cluster.nodes.iter().filter_map(|at| model.node(*at)));
    brokers.retain(|node| node.serves_clients());
    let between_brokers = inter_broker_audience(&brokers, cluster);

    let mut audiences = from_callers.clone();
    for broker in brokers {
        for advertised in broker.advertised_listeners() {
            let name = advertised.listener.name;
            let has_container_callers = from_callers.get(name) == Some(&ListenerAudience::Containers);
            widen(
                &mut audiences,
                name,
                audience_of_address(model, broker, &advertised, has_container_callers),
            );
            if broker.is_inter_broker_listener(name) {
                widen(&mut audiences, name, between_brokers);
            }
        }
    }
    audiences
}

/// Records `audience` for the listener, unless it already has a wider one.
fn widen<'m>(
    audiences: &mut HashMap<&'m str, ListenerAudience>,
    listener: &'m str,
    audience: ListenerAudience,
) {
    let widest = audiences.entry(listener).or_insert(audience);
    *widest = audience.max(*widest);
}

/// Returns the audience that one client's connection to `broker` implies.
fn audience_of_caller(model: &Model, connection: &ClientConnection<'_>, broker: &Node) -> ListenerAudience {
    let CallerLocation::Container(at) = connection.location else { return ListenerAudience::Outside };
    if broker.process == Some(at) {
        return ListenerAudience::OwnContainer;
    }

    // Any other name leads through the host.
    match model.resolve_from(Some(at), address::host_of(connection.address.as_str())) {
        ResolvedHost::Node(_) => ListenerAudience::Containers,
        _ => ListenerAudience::Outside,
    }
}

/// The audience of the inter-broker listener.
fn inter_broker_audience(brokers: &[&Node], cluster: &Cluster) -> ListenerAudience {
    let deployment = |node: &Node| node.process.map(|at| at.deployment);
    match brokers {
        _ if !cluster.is_complete => ListenerAudience::Outside,
        [_] => ListenerAudience::OwnContainer,
        [first, rest @ ..] if rest.iter().all(|node| deployment(node) == deployment(first)) => {
            ListenerAudience::Containers
        }
        _ => ListenerAudience::Outside,
    }
}

/// The audience that the advertised address and the published ports imply.
///
/// `has_container_callers` is `true` if other containers are known to use this listener.
fn audience_of_address(
    model: &Model,
    broker: &Node,
    advertised: &AdvertisedListener<'_>,
    has_container_callers: bool,
) -> ListenerAudience {
    let Some(host) = advertised.listener.host() else { return ListenerAudience::Outside };
    if !is_container_name(model, broker, host) && !address::is_loopback(host) {
        return ListenerAudience::Outside;
    }
    if !may_be_published(model, broker, advertised) {
        return ListenerAudience::OwnContainer;
    }

    // Ports are often published out of habit, so a published port only implies outside clients if the listener has no other use.
    let serves_outside = |other: &AdvertisedListener<'_>| {
        other.listener.host().is_some_and(|host| !is_container_name(model, broker, host))
            && may_be_published(model, broker, other)
    };
    let is_only_for_brokers = broker.is_inter_broker_listener(advertised.listener.name)
        && broker.advertised_listeners().iter().any(serves_outside);
    if has_container_callers || is_only_for_brokers {
        ListenerAudience::Containers
    } else {
        ListenerAudience::Outside
    }
}

/// Whether `host` is a container name. With an empty host, a broker advertises the id of its container.
fn is_container_name(model: &Model, broker: &Node, host: &str) -> bool {
    let is_name = || matches!(model.resolve(broker, host), ResolvedHost::OwnStack | ResolvedHost::Node(_));
    host.is_empty() || (!address::is_loopback(host) && is_name())
}

/// Whether the listener's port may be open to the outside. All ports of a pod, or of a node with host networking, are treated as open.
fn may_be_published(model: &Model, broker: &Node, advertised: &AdvertisedListener<'_>) -> bool {
    let (Some(process), Some(port)) = (model.process_of(broker), advertised.opened_listener.port()) else {
        return true;
    };
    !matches!(process.networking(), Networking::Own | Networking::Bridge(_))
        || process.instance.may_have_more_ports
        || process.instance.ports.iter().any(|entry| entry.target.covers(port))
}
