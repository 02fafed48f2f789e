//! If an address does not lead to the port of its listener: which of the two ports is wrong.

use super::majority::have;
use super::outlier::{ADVERTISED, ComparableNodes, IntendedPart, LISTENERS, Outlier};
use super::seats::VoterSeats;
use crate::base::diagnostic::rule_properties::OutlierMistake;
use crate::base::prelude::*;

/// A listener, and an address at which others look for it.
struct Way<'m> {
    node: &'m Node,
    listener: Listener<'m>,
    /// `None` if the address is in the list of controllers.
    advertised: Option<Listener<'m>>,
    /// The port in the address.
    outer: u16,
    /// The port that it leads to.
    inner: Option<u16>,
    /// No published port is in between.
    is_direct: bool,
}

/// The peers whose ways to a listener work.
struct Witnesses<'m> {
    nodes: Vec<&'m Node>,
    opened: Series,
    outer: Series,
}

/// `hosts` has the hosts that are wrong as well.
pub(super) fn find<'m>(
    peers: &ComparableNodes<'_, 'm>,
    seats: &VoterSeats<'m>,
    hosts: &[Outlier<'m>],
) -> Vec<Outlier<'m>> {
    let mut new_hosts = HashMap::default();
    for outlier in hosts {
        for change in outlier.changes.iter().filter(|change| change.key == ADVERTISED) {
            new_hosts
                .insert((outlier.node.node_ref, change.written.map(Slice::bounds)), change.meant.as_str());
        }
    }

    let mut columns = Groups::default();
    for node in peers.iter() {
        let Some((_, opened)) = node.listeners() else { continue };
        let of_quorum =
            node.controller_names().and_then(|(_, names)| opened.named(names.iter().next()?.as_str()));
        if let Some((listener, (host, port))) = of_quorum.zip(seats.address(node)) {
            columns.add((listener.name, false), Way::new(peers, node, listener, host, port));
        }

        for advertised in node.advertised().iter().flat_map(|(_, all)| all.iter()) {
            let host = new_hosts
                .get(&(node.node_ref, Some(advertised.host.bounds())))
                .copied()
                .or(advertised.host());
            if let (Some(listener), Some(host), Some(port)) =
                (opened.named(advertised.name), host, advertised.port())
            {
                let way = Way { advertised: Some(advertised), ..Way::new(peers, node, listener, host, port) };
                columns.add((listener.name, true), way);
            }
        }
    }

    let mut found = Vec::new();
    let mut decided = HashSet::default();
    let mut swapped_nodes = HashSet::default();
    let mut columns = Vec::from_iter(columns);
    columns.order_by_key(|((_, is_advertised), _)| *is_advertised);
    for (_, ways) in columns {
        let witnesses = Witnesses::among(&ways);
        for way in ways.iter().filter(|way| !way.works() && !way.listener.port_text.has_hole()) {
            if swapped_nodes.contains(&way.node.node_ref) {
                continue;
            }
            if let Some(outlier) = swapped(seats, way, &witnesses) {
                swapped_nodes.insert(way.node.node_ref);
                found.push(outlier);
                continue;
            }

            let outlier = wrong_listener(peers, seats, way, &witnesses)
                .or_else(|| wrong_address(peers, way, &witnesses));
            found.extend(outlier.filter(|_| decided.insert((way.node.node_ref, way.listener.name))));
        }
    }
    found
}

impl<'m> Way<'m> {
    fn new(
        peers: &ComparableNodes<'_, 'm>,
        node: &'m Node,
        listener: Listener<'m>,
        host: &str,
        outer: u16,
    ) -> Way<'m> {
        let is_direct = node.stack != NetworkStack::Container || peers.is_container_name(node, host);
        Way { node, listener, advertised: None, outer, inner: peers.inner_port(node, host, outer), is_direct }
    }

    fn works(&self) -> bool {
        self.inner.is_some() && self.inner == self.listener.port()
    }
}

impl<'m> Witnesses<'m> {
    fn among(ways: &[Way<'m>]) -> Witnesses<'m> {
        let working = || ways.iter().filter(|way| way.works());
        Witnesses {
            nodes: working().map(|way| way.node).collect(),
            opened: Series::new(working().filter_map(|way| way.inner)),
            outer: Series::new(working().map(|way| way.outer)),
        }
    }
}

/// The controller listener and another one have each other's ports. What the node advertises shows that, or its peers do.
fn swapped<'m>(seats: &VoterSeats<'m>, way: &Way<'m>, witnesses: &Witnesses<'m>) -> Option<Outlier<'m>> {
    let (node, meant, written) = (way.node, way.inner?, way.listener.port()?);
    let other =
        node.listeners()?.1.iter().find(|own| own.port() == Some(meant) && way.advertised.is_none())?;
    let advertised = |name| node.advertised()?.1.named(name);

    let has_port =
        |peer: &&Node| peer.listeners().and_then(|(_, all)| all.named(other.name)?.port()) == Some(written);
    let is_usual = witnesses.opened.is_always(meant) && witnesses.nodes.iter().all(has_port);
    if !is_usual && advertised(other.name)?.port() != Some(written) {
        return None;
    }

    let mut changes = Vec::new();
    for (listener, port) in [(way.listener, meant), (other, written)] {
        changes.push(IntendedPart::new(OutlierMistake::ListenerPort, LISTENERS, listener.port_text, port));
        let follower = advertised(listener.name).filter(|own| own.port() == listener.port());
        changes.extend(
            follower.map(|own| {
                IntendedPart::new(OutlierMistake::AdvertisedPort, ADVERTISED, own.port_text, port)
            }),
        );
    }
    let reason = format!(
        "According to the {}, the ports of {} and {} are swapped",
        seats.list.name, way.listener.name, other.name
    );
    Some(Outlier::new(node, changes, reason))
}

fn wrong_listener<'m>(
    peers: &ComparableNodes<'_, 'm>,
    seats: &VoterSeats<'m>,
    way: &Way<'m>,
    witnesses: &Witnesses<'m>,
) -> Option<Outlier<'m>> {
    let (node, meant, written) = (way.node, way.inner?, way.listener.port());
    // The port that is published may be the slip instead.
    if written.is_some_and(|port| {
        witnesses.opened.goes_on_with(port) || port == way.outer && !witnesses.opened.goes_on_with(meant)
    }) {
        return None;
    }

    let source = if way.advertised.is_some() { "advertised address" } else { seats.list.name };
    let reason = if witnesses.opened.is_always(meant) && meant == way.outer {
        format!("The {source} expects port {meant}, which {}", have(&witnesses.nodes, "too"))
    } else if witnesses.opened.goes_on_with(meant) || is_outvoted_by_list(peers, seats, way, witnesses) {
        format!("The {source} points to port {meant} of {node}")
    } else {
        return None;
    };

    let mut changes =
        vec![IntendedPart::new(OutlierMistake::ListenerPort, LISTENERS, way.listener.port_text, meant)];
    // Otherwise it would send the others to a port that it no longer opens.
    if let Some(own) = node.advertised().and_then(|(_, all)| all.named(way.listener.name))
        && way.advertised.is_none()
        && own.port() == written
        && written != Some(way.outer)
    {
        changes.push(IntendedPart::new(OutlierMistake::AdvertisedPort, ADVERTISED, own.port_text, way.outer));
    }
    Some(Outlier::new(node, changes, reason))
}

/// Several nodes have the port in their lists, and nothing else on this node speaks for the other one.
fn is_outvoted_by_list(
    peers: &ComparableNodes<'_, '_>,
    seats: &VoterSeats<'_>,
    way: &Way<'_>,
    witnesses: &Witnesses<'_>,
) -> bool {
    let Way { node, listener, inner, .. } = way;
    let is_taken = node.listeners().is_some_and(|(_, all)| all.iter().any(|own| own.port() == *inner));
    let is_advertised = node
        .advertised()
        .is_some_and(|(_, all)| all.named(listener.name).is_some_and(|own| own.port() == listener.port()));
    let is_published = |port: Option<u16>| port.and_then(|port| published_as(peers, node, port)).is_some();
    let has_moved = is_advertised || is_published(listener.port()) && !is_published(*inner);

    let is_trusted = match witnesses.nodes.is_empty() {
        true => seats.list.entries.len() == 1 && seats.list.copies > 2,
        false => seats.list.copies > 1,
    };
    way.advertised.is_none() && is_trusted && !is_taken && !has_moved
}

fn wrong_address<'m>(
    peers: &ComparableNodes<'_, 'm>,
    way: &Way<'m>,
    witnesses: &Witnesses<'m>,
) -> Option<Outlier<'m>> {
    let (node, advertised, opened) = (way.node, way.advertised?, way.listener.port()?);
    let meant = if way.is_direct { opened } else { published_as(peers, node, opened)? };
    if !witnesses.outer.goes_on_with(meant) || witnesses.outer.goes_on_with(way.outer) {
        return None;
    }

    let reason = match witnesses.outer.is_always(meant) {
        true => format!("{}, which also reaches the listener of {node}", have(&witnesses.nodes, meant)),
        false => format!("{node} has the listener {} on port {meant}", advertised.name),
    };
    Some(Outlier::new(
        node,
        vec![IntendedPart::new(OutlierMistake::AdvertisedPort, ADVERTISED, advertised.port_text, meant)],
        reason,
    ))
}

fn published_as(peers: &ComparableNodes<'_, '_>, node: &Node, inner: u16) -> Option<u16> {
    let ports = &peers.cx.process_of(node)?.instance.ports;
    Some(ports.iter().find(|port| port.protocol == "tcp" && port.target.start == inner)?.published?.start)
}

/// The ports of the peers: always the same, or in steps, as in 19092 and 29092.
struct Series {
    /// Sorted.
    ports: Vec<u16>,
    step: Option<u16>,
    peers: usize,
}

impl Series {
    fn new(ports: impl Iterator<Item = u16>) -> Series {
        let all = Vec::from_iter(ports);
        let (peers, ports) = (all.len(), distinct(all));
        let step = ports.iter().zip(ports.iter().skip(1)).map(|(low, high)| high - low).min();
        Series { ports, step, peers }
    }

    fn is_always(&self, port: u16) -> bool {
        self.ports == [port]
    }

    /// Would it suit one more node?
    fn goes_on_with(&self, port: u16) -> bool {
        let Some(step) = self.step else {
            // One peer does not show the step.
            return self.is_always(port)
                || self.peers == 1 && self.ports.iter().all(|own| own % 1000 == port % 1000);
        };
        let has = |port: Option<u16>| port.is_some_and(|port| self.ports.binary_search(&port).is_ok());
        let has_one_at = |distance: u16| has(port.checked_sub(distance)) || has(port.checked_add(distance));
        !has(Some(port)) && [step / 2, step, step.saturating_mul(2)].into_iter().any(has_one_at)
    }
}
