//! What the settings of two nodes say about each other: are they two nodes, or one node twice?

use std::borrow::Cow;

use crate::shared::prelude::*;
use kraftlint_knowledge::kafka::placeholder;
use kraftlint_reading::text::HOLE;

/// What leads a node to the others: its controllers, or ZooKeeper.
pub(crate) fn coordinator(node: &Node) -> Option<&str> {
    node.quorum_list().map(|list| list.as_str().trim()).or_else(|| zookeeper(node))
}

pub(crate) fn zookeeper(node: &Node) -> Option<&str> {
    node.settings.get("zookeeper.connect").map(|setting| setting.value.as_str().trim())
}

/// Do they have a controller or ZooKeeper in common? Two nodes that name neither count, too.
pub(crate) fn share_quorum(a: &Node, b: &Node) -> bool {
    if coordinator(a) == coordinator(b) || zookeeper(a).is_some_and(|own| zookeeper(b) == Some(own)) {
        return true;
    }
    let Some((ours, theirs)) = a.quorum_addresses().zip(b.quorum_addresses()) else { return false };
    if ours.iter().any(|entry| theirs.binary_search(entry).is_ok()) {
        return true;
    }

    // The ports may be the fault. But every example has one controller on localhost.
    let is_telling = ours.len() > 1 || ours.iter().any(|entry| entry.host != "localhost");
    is_telling
        && ours
            .iter()
            .map(|entry| (&entry.host, entry.id))
            .eq(theirs.iter().map(|entry| (&entry.host, entry.id)))
}

/// The hosts in its listeners that say where it is, in lower case.
pub(crate) fn hosts(node: &Node) -> impl Iterator<Item = Cow<'_, str>> {
    let listeners = node.advertised().into_iter().chain(node.listeners()).flat_map(|(_, all)| all.iter());
    let known = listeners.filter_map(|listener| listener.host().map(address::lower));
    known.filter(|host| !address::is_wildcard(host) && !address::is_loopback(host))
}

/// A host in lower case, and a port.
pub(crate) type HostAndPort<'n> = (Cow<'n, str>, u16);

/// The addresses that it advertises, as far as they are known.
pub(crate) fn advertised(node: &Node) -> impl Iterator<Item = HostAndPort<'_>> {
    let listeners = node.advertised().into_iter().flat_map(|(_, all)| all.iter());
    let known = listeners.filter_map(|listener| Some((address::lower(listener.host()?), listener.port()?)));
    known.filter(|(host, _)| !address::is_wildcard(host))
}

/// The ports that it opens, if they are written down.
pub(crate) fn ports(node: &Node) -> Option<Vec<u16>> {
    let (_, listeners) = node.listeners()?;
    listeners.iter().map(|listener| listener.port()).collect()
}

pub(crate) fn have_own_ports(a: &Node, b: &Node) -> bool {
    let Some((ours, theirs)) = ports(a).zip(ports(b)) else { return false };
    HashSet::from_iter(ours).is_disjoint(&HashSet::from_iter(theirs))
}

pub(crate) fn have_own_data(a: &Node, b: &Node) -> bool {
    a.lookup("log.dirs").known() != b.lookup("log.dirs").known()
}

/// Whether both nodes name hosts in their listeners, and have none of them in common.
pub(crate) fn have_own_hosts(a: &Node, b: &Node) -> bool {
    let ours = HashSet::from_iter(hosts(a));
    !ours.is_empty() && hosts(b).next().is_some() && !hosts(b).any(|host| ours.contains(&host))
}

/// Could both run at the same time, apart from their ids?
pub(crate) fn have_own_places(a: &Node, b: &Node) -> bool {
    have_own_hosts(a, b) || have_own_ports(a, b) && have_own_data(a, b)
}

/// The voters or bootstrap servers of a node that mean the same machine in every file, by host and port.
pub(crate) fn named_voters(node: &Node) -> Vec<HostAndPort<'_>> {
    let mut named = Vec::new();
    for voter in node.quorum_addresses().unwrap_or_default() {
        if names_one_machine(&voter.host) {
            named.push((voter.host, voter.port));
        }
    }
    named
}

fn names_one_machine(host: &str) -> bool {
    let is_placeholder = host.contains(HOLE) || placeholder::is_in(host) || placeholder::is_blanked(host);
    !address::stays_on_machine(host)
        && !address::is_wildcard(host)
        && !address::is_docker_host(host)
        && !is_placeholder
}

pub(crate) fn have_same_host(a: &Node, b: &Node) -> bool {
    hosts(a).any(|host| hosts(b).any(|other| other == host))
}

/// Whether two files with one id may be meant for two voters, as `a.properties` and `b.properties` may. Variants of one node
/// have the same host, other listeners, or names like `server` and `server-tuned`.
pub(crate) fn may_be_two_voters(a: &Node, b: &Node) -> bool {
    let [ours, theirs] = [a, b].map(|node| path::file_name(&node.name).trim_end_matches(".properties"));
    let extends = |long: &str, short: &str| {
        long.split(['-', '_', '.']).any(|word| word == short) || long.starts_with(&format!("{short}-"))
    };
    a.is_meant_as_controller()
        && a.roles() == b.roles()
        && !have_same_host(a, b)
        && !extends(ours, theirs)
        && !extends(theirs, ours)
        && !by_name::are_alternatives(ours, theirs)
        && a.lookup("listeners").known() == b.lookup("listeners").known()
        && have_like_keys(a, b)
}

/// A copy for another host gets other values. A variant, as for TLS, also needs other keys.
pub(crate) fn have_same_keys(a: &Node, b: &Node) -> bool {
    let shared = shared_keys(a, b);
    shared == a.settings.iter().count() && shared == b.settings.iter().count()
}

/// Are their settings the same, apart from those that say where a node is?
pub(crate) fn have_same_tuning(a: &Node, b: &Node) -> bool {
    const OF_PLACE: [&str; 5] =
        ["listeners", "advertised.listeners", "log.dirs", "metadata.log.dir", "broker.rack"];
    let mut tuning = a.settings.iter().filter(|setting| !OF_PLACE.contains(&setting.key()));
    have_same_keys(a, b)
        && tuning.all(|setting| a.lookup(setting.key()).known() == b.lookup(setting.key()).known())
}

/// Do they share at least half of the keys of each? A few lines that override a whole file do not.
pub(crate) fn have_like_keys(a: &Node, b: &Node) -> bool {
    2 * shared_keys(a, b) >= a.settings.iter().count().max(b.settings.iter().count())
}

fn shared_keys(a: &Node, b: &Node) -> usize {
    a.settings.iter().filter(|setting| b.settings.get(setting.key()).is_some()).count()
}

/// How many parts at the end of two paths may be the same.
pub(crate) fn shared_end(config: &str, file: &str) -> usize {
    config.rsplit('/').zip(file.rsplit('/')).take_while(|(written, own)| script::fits(written, own)).count()
}
