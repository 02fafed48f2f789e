//! The name that a listener was meant to have. A setting is an outlier if the names of the peers in that one
//! setting make all names of the node fit.

use super::majority::{Majority, have};
use super::name_sets::{CONTROLLER, INTER_BROKER, KEYS, MAP, NameSets, written_names};
use super::outlier::{ADVERTISED, ComparableNodes, IntendedPart, LISTENERS, Outlier, roles};
use super::seats::VoterSeats;
use crate::base::advice::listener_plan::own_voter_port;
use crate::base::diagnostic::rule_properties::OutlierMistake;
use crate::base::lookups::voter_lists::is_listed_as_controller;
use crate::base::prelude::*;
use kraftlint_model::InterBroker;

/// Each name is compared with each other one, and no real node has more.
const MOST_NAMES: usize = 64;

type Usual<'m> = Majority<'m, Vec<String>>;

pub(super) fn find<'m>(peers: &ComparableNodes<'_, 'm>, seats: &VoterSeats<'m>) -> Vec<Outlier<'m>> {
    let mut all =
        Vec::from_iter(peers.iter().filter_map(|node| NameSets::read(node, quorum_port(peers, seats, node))));
    all.retain(|own| KEYS.iter().all(|key| own.get(key).len() <= MOST_NAMES));
    // Such a node has the right listeners, and lacks a role.
    all.retain(|own| {
        !own.node.is_broker()
            || own.node.is_controller()
            || !is_listed_as_controller(peers.cx.model, own.node)
    });

    let mut votes = Groups::default();
    for own in all.iter().filter(|own| own.fit()) {
        for key in KEYS {
            votes.add(poll(own.node, key), (own.node, own.get(key).to_vec()));
        }
    }
    let usual = HashMap::from_iter(
        votes.into_iter().filter_map(|(poll, votes)| Some((poll, Majority::among(votes)?))),
    );

    let mut found = Vec::new();
    for own in &all {
        let mut repairs =
            KEYS.into_iter().filter_map(|key| by_peers(own, key, usual.get(&poll(own.node, key))?));
        match (repairs.next(), repairs.next()) {
            (Some(only), None) => found.push(only),
            (None, _) => found.extend(by_quorum_port(own, seats)),
            _ => {}
        }
    }
    found
}

fn quorum_port(peers: &ComparableNodes<'_, '_>, seats: &VoterSeats<'_>, node: &Node) -> Option<u16> {
    let by_seat = seats.address(node).and_then(|(host, port)| peers.inner_port(node, host, port));
    by_seat.or_else(|| own_voter_port(peers.cx, node)).filter(|_| node.is_controller())
}

/// Nodes for which this is equal vote together.
fn poll(node: &Node, key: &'static str) -> (&'static str, (bool, bool)) {
    match key {
        CONTROLLER => (key, (true, true)),
        INTER_BROKER => (key, (node.is_broker(), true)),
        _ => (key, roles(node)),
    }
}

fn by_peers<'m>(own: &NameSets<'m>, key: &'static str, usual: &Usual<'m>) -> Option<Outlier<'m>> {
    if own.get(key) == usual.value || usual.value.is_empty() || !own.with(key, &usual.value).fit() {
        return None;
    }
    if own.fit() && !(usual.has_several() && matters_to_peers(own, key, usual)) {
        return None;
    }

    let (change, reason) = match key {
        CONTROLLER | INTER_BROKER => {
            let kind = if key == CONTROLLER { "controller" } else { "inter-broker" };
            (chosen(own, key, &usual.value)?, format!("{} as the {kind} listener", usual.value.join(",")))
        }
        _ => {
            let mut missing = usual.value.iter().filter(|name| !own.has(key, name));
            let (Some(name), None) = (missing.next(), missing.next()) else { return None };
            let change = match own.get(key).len() == usual.value.len() {
                true => renamed(own, key, name, &usual.value)?,
                false => added(own, key, name, usual)?,
            };
            (change, format!("{name} in this setting"))
        }
    };
    Some(outlier(own, change, have(&usual.nodes, reason)))
}

/// The node would start like this. Does the difference keep it from working with the others?
fn matters_to_peers(own: &NameSets<'_>, key: &str, usual: &Usual<'_>) -> bool {
    match key {
        CONTROLLER => own.get(key).first() != usual.value.first(),
        ADVERTISED => usual.value.iter().any(|name| !own.has(key, name) && !own.has(CONTROLLER, name)),
        INTER_BROKER => {
            let offered = usual.nodes.first().map(|peer| peer.advertised_listeners()).unwrap_or_default();
            let there = offered.iter().find(|one| own.has(key, one.listener.name));
            own.node.is_broker()
                && there.is_none_or(|one| one.listener.host().is_some_and(address::is_loopback))
        }
        _ => false,
    }
}

fn by_quorum_port<'m>(own: &NameSets<'m>, seats: &VoterSeats<'_>) -> Option<Outlier<'m>> {
    let name = own.at_quorum_port.filter(|name| !own.has(CONTROLLER, name))?;
    let names = [name.to_owned()];

    // Otherwise the slip may be the port in the list, or the name of the listener.
    let is_refused = own.get(CONTROLLER).iter().all(|old| own.has(INTER_BROKER, old));
    if !is_refused || !own.with(CONTROLLER, &names).fit() {
        return None;
    }
    let reason = format!("The {} uses the port of the listener {name}", seats.list.name);
    Some(outlier(own, chosen(own, CONTROLLER, &names)?, reason))
}

fn outlier<'m>(own: &NameSets<'m>, change: IntendedPart<'m>, reason: String) -> Outlier<'m> {
    let is_named =
        |name: &str| name == change.meant || change.written.is_some_and(|old| old.as_str() == name);
    let listeners =
        own.node.listeners().into_iter().chain(own.node.advertised()).flat_map(|(_, all)| all.iter());
    let mut affected: Vec<_> =
        listeners.filter(|listener| is_named(listener.name)).map(|listener| listener.entry).collect();
    let mapped = own.node.protocols().into_iter().flat_map(|(_, map)| map.iter());
    affected.extend(mapped.filter(|one| is_named(one.name)).map(|one| one.entry));
    Outlier { affected, ..Outlier::new(own.node, vec![change], reason) }
}

/// Another listener for the controllers, or for the brokers.
fn chosen<'m>(own: &NameSets<'m>, key: &'static str, meant: &[String]) -> Option<IntendedPart<'m>> {
    let node = own.node;
    if key == INTER_BROKER && matches!(node.inter_broker(), Some(InterBroker::ByProtocol(..))) {
        return None;
    }

    // One listener cannot do both jobs, so its protocol says nothing about the one that is wanted.
    let has_both_jobs = own.get(INTER_BROKER).iter().any(|name| own.has(CONTROLLER, name));
    let written = node.settings.get(key).map(|setting| setting.value.slice().trim());
    if !has_both_jobs && written.is_some() && changes_protocol(node, own.get(key).first()?, meant.first()?) {
        return None;
    }

    let mistake =
        if key == CONTROLLER { OutlierMistake::ControllerName } else { OutlierMistake::InterBrokerName };
    Some(IntendedPart { mistake, key, written, meant: meant.join(",") })
}

fn renamed<'m>(
    own: &NameSets<'m>,
    key: &'static str,
    meant: &str,
    usual: &[String],
) -> Option<IntendedPart<'m>> {
    let names = own.get(key);
    let unknown = names.iter().position(|name| !usual.contains(name));
    let repeated = || names.iter().zip(usual).position(|(name, usual)| name != usual && usual == meant);
    let position = unknown.or_else(repeated)?;

    let written = *written_names(own.node, key).get(position)?;
    let is_other_protocol = match key {
        MAP => !kraftlint_knowledge::spelling::is_near(written.as_str(), meant),
        _ => changes_protocol(own.node, names.get(position)?, meant),
    };
    (!is_other_protocol).then(|| IntendedPart::new(OutlierMistake::ListenerName, key, written, meant))
}

fn changes_protocol(node: &Node, written: &str, meant: &str) -> bool {
    let by_name =
        || kraftlint_knowledge::kafka::listener::PROTOCOLS.into_iter().find(|protocol| *protocol == written);
    let Some(old) = node.protocol_of(written).or_else(by_name) else { return false };
    node.protocol_of(meant).unwrap_or("PLAINTEXT") != old
}

/// A listener that is missing, if the peers write it alike: with the same host, or each with its own.
fn added<'m>(
    own: &NameSets<'m>,
    key: &'static str,
    name: &str,
    usual: &Usual<'m>,
) -> Option<IntendedPart<'m>> {
    let listeners = |node: &'m Node| if key == LISTENERS { node.listeners() } else { node.advertised() };
    let (setting, present) = listeners(own.node).filter(|_| key != MAP)?;
    let [one, other, ..] = *usual.nodes else { return None };
    if own.get(key).len() + 1 != usual.value.len() {
        return None;
    }

    let beside = present.iter().next()?;
    let entry_like = |peer| {
        let (_, all) = listeners(peer)?;
        let (theirs, their_own) = (all.named(name)?, all.named(beside.name)?.host()?);
        let host = if theirs.host()? == their_own { beside.host()? } else { theirs.host()? };
        Some(format!("{name}://{host}:{}", theirs.port()?))
    };
    let entry = entry_like(one).filter(|entry| Some(entry) == entry_like(other).as_ref())?;

    let written = setting.value.slice().trim();
    let mut entries = Vec::from_iter(written.known_str()?.split(','));
    entries.insert(usual.value.iter().position(|one| one == name)?.min(entries.len()), &entry);
    Some(IntendedPart::new(OutlierMistake::ListenerName, key, written, entries.join(",")))
}
