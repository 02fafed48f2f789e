//! Compares the settings of two nodes, to tell whether they are separate nodes or two variants of the same one.

use std::borrow::Cow;

use crate::shared::prelude::*;
use kraftlint_knowledge::kafka::placeholder;
use kraftlint_reading::text::HOLE;

/// Returns the addresses through which a node finds the others: its controllers, or else `zookeeper.connect`.
pub(crate) fn coordinator_addresses(node: &Node) -> Option<&str> {
    node.quorum_list().map(|list| list.as_str().trim()).or_else(|| zookeeper_connect(node))
}

pub(crate) fn zookeeper_connect(node: &Node) -> Option<&str> {
    node.settings.get("zookeeper.connect").map(|setting| setting.value.as_str().trim())
}

/// Returns `true` if two nodes have a controller or ZooKeeper in common, or if both have neither.
pub(crate) fn share_quorum(a: &Node, b: &Node) -> bool {
    if coordinator_addresses(a) == coordinator_addresses(b)
        || zookeeper_connect(a).is_some_and(|connect| zookeeper_connect(b) == Some(connect))
    {
        return true;
    }
    let Some((ours, theirs)) = a.quorum_addresses().zip(b.quorum_addresses()) else { return false };
    if ours.iter().any(|entry| theirs.binary_search(entry).is_ok()) {
        return true;
    }

    // Lists that only differ in their ports are probably one quorum with a wrong port. A single controller on localhost is no evidence,
    // because every example has one.
    let is_distinctive = ours.len() > 1 || ours.iter().any(|entry| entry.host != "localhost");
    is_distinctive
        && ours
            .iter()
            .map(|entry| (&entry.host, entry.id))
            .eq(theirs.iter().map(|entry| (&entry.host, entry.id)))
}

/// Returns the lower-case hosts in a node's listeners and advertised listeners, except wildcard and loopback addresses.
pub(crate) fn listener_hosts(node: &Node) -> impl Iterator<Item = Cow<'_, str>> {
    let listeners = node.advertised().into_iter().chain(node.listeners()).flat_map(|(_, all)| all.iter());
    let known = listeners.filter_map(|listener| listener.host().map(address::to_lower_case));
    known.filter(|host| !address::is_wildcard(host) && !address::is_loopback(host))
}

/// A host in lower case, and a port.
pub(crate) type HostAndPort<'n> = (Cow<'n, str>, u16);

/// Returns the known addresses that a node advertises, except wildcard addresses.
pub(crate) fn advertised_addresses(node: &Node) -> impl Iterator<Item = HostAndPort<'_>> {
    let listeners = node.advertised().into_iter().flat_map(|(_, all)| all.iter());
    let known =
        listeners.filter_map(|listener| Some((address::to_lower_case(listener.host()?), listener.port()?)));
    known.filter(|(host, _)| !address::is_wildcard(host))
}

/// Returns the ports of a node's listeners, or `None` unless all of them are known.
pub(crate) fn listener_ports(node: &Node) -> Option<Vec<u16>> {
    let (_, listeners) = node.listeners()?;
    listeners.iter().map(|listener| listener.port()).collect()
}

/// Returns `true` if the listener ports of both nodes are known, and none of them is shared.
pub(crate) fn have_disjoint_ports(a: &Node, b: &Node) -> bool {
    let Some((ours, theirs)) = listener_ports(a).zip(listener_ports(b)) else { return false };
    HashSet::from_iter(ours).is_disjoint(&HashSet::from_iter(theirs))
}

pub(crate) fn have_different_log_dirs(a: &Node, b: &Node) -> bool {
    a.lookup("log.dirs").known() != b.lookup("log.dirs").known()
}

/// Returns `true` if both nodes have hosts in their listeners, and none of them is shared.
pub(crate) fn have_disjoint_hosts(a: &Node, b: &Node) -> bool {
    let ours = HashSet::from_iter(listener_hosts(a));
    !ours.is_empty()
        && listener_hosts(b).next().is_some()
        && !listener_hosts(b).any(|host| ours.contains(&host))
}

/// Returns `true` if both nodes could run at the same time, ignoring their ids.
///
/// They must be on different hosts, or else use different ports and log directories.
pub(crate) fn can_run_side_by_side(a: &Node, b: &Node) -> bool {
    have_disjoint_hosts(a, b) || (have_disjoint_ports(a, b) && have_different_log_dirs(a, b))
}

/// Returns the addresses of a node's voters or bootstrap servers that refer to the same machine in every file.
pub(crate) fn unambiguous_voters(node: &Node) -> Vec<HostAndPort<'_>> {
    let mut named = Vec::new();
    for voter in node.quorum_addresses().unwrap_or_default() {
        if names_one_machine(&voter.host) {
            named.push((voter.host, voter.port));
        }
    }
    named
}

/// Returns `true` if `host` is the same machine wherever it is used, unlike `localhost` or a placeholder.
fn names_one_machine(host: &str) -> bool {
    let is_placeholder =
        host.contains(HOLE) || placeholder::has_placeholder(host) || placeholder::is_redacted(host);
    !address::stays_on_machine(host)
        && !address::is_wildcard(host)
        && !address::is_docker_host(host)
        && !is_placeholder
}

pub(crate) fn have_same_host(a: &Node, b: &Node) -> bool {
    listener_hosts(a).any(|host| listener_hosts(b).any(|other| other == host))
}

/// Returns `true` if two files with the same node id may be meant for two voters, as `a.properties` and `b.properties` may be.
///
/// Both must be controllers with the same roles, the same `listeners` and similar keys. Variants of one node, in contrast, have the same
/// host, different listeners, or related names.
pub(crate) fn may_be_two_voters(a: &Node, b: &Node) -> bool {
    a.is_meant_as_controller()
        && a.roles() == b.roles()
        && !have_same_host(a, b)
        && !are_named_like_variants(a, b)
        && a.lookup("listeners").known() == b.lookup("listeners").known()
        && have_similar_keys(a, b)
}

/// Returns `true` if one node's name extends the other's, as with `server` and `server-tuned`, or if they are named as alternatives.
fn are_named_like_variants(a: &Node, b: &Node) -> bool {
    let [ours, theirs] = [a, b].map(|node| path::file_name(&node.name).trim_end_matches(".properties"));
    let extends = |long: &str, short: &str| {
        long.split(['-', '_', '.']).any(|word| word == short) || long.starts_with(&format!("{short}-"))
    };
    extends(ours, theirs) || extends(theirs, ours) || by_name::are_alternatives(ours, theirs)
}

/// Returns `true` if both nodes set exactly the same keys.
///
/// A copy for another host only has different values, whereas a variant, such as one for TLS, also needs other keys.
pub(crate) fn have_same_keys(a: &Node, b: &Node) -> bool {
    let shared = count_shared_keys(a, b);
    shared == a.settings.iter().count() && shared == b.settings.iter().count()
}

/// Returns `true` if both nodes have the same settings, except for the values of their addresses, directories and rack.
pub(crate) fn have_same_tuning(a: &Node, b: &Node) -> bool {
    const LOCATION_KEYS: [&str; 5] =
        ["listeners", "advertised.listeners", "log.dirs", "metadata.log.dir", "broker.rack"];
    let mut tuning = a.settings.iter().filter(|setting| !LOCATION_KEYS.contains(&setting.key()));
    have_same_keys(a, b)
        && tuning.all(|setting| a.lookup(setting.key()).known() == b.lookup(setting.key()).known())
}

/// Returns `true` if at least half of the keys of each node are shared. This fails for a few lines that override a whole file.
pub(crate) fn have_similar_keys(a: &Node, b: &Node) -> bool {
    2 * count_shared_keys(a, b) >= a.settings.iter().count().max(b.settings.iter().count())
}

fn count_shared_keys(a: &Node, b: &Node) -> usize {
    a.settings.iter().filter(|setting| b.settings.get(setting.key()).is_some()).count()
}
