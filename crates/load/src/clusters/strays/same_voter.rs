//! Decides whether property files that list the same voter are nodes of one cluster, or alternative setups of one node.

use super::signs::{are_siblings, member_nodes};
use crate::shared::prelude::*;
use crate::shared::properties::same_node;
use kraftlint_model::{Cluster, NodeNameParts};

/// The lowest number in a file name that may be a Kafka release, as in `kafka-37`, rather than the number of a node.
const MIN_RELEASE_NUMBER: u32 = 10;

/// Returns `true` if the cluster `stray` should be merged into `home`. `node` is in `stray`, `peer` is in `home`, and both list the
/// same voter.
///
/// Backups and alternative setups stay apart. Otherwise, the files must show two different nodes: by their hosts, by the numbers in their
/// names or, if either cluster lacks a voter, by their ids or by being able to fill two voters.
pub(super) fn belongs_to(model: &Model, stray: &Cluster, home: &Cluster, [node, peer]: [&Node; 2]) -> bool {
    // Two whole clusters stay apart, even if one of their files has the list of the other.
    let is_whole = |cluster: &Cluster| cluster.is_complete && cluster.nodes.len() > 1;
    if stray.nodes.is_empty() || (is_whole(stray) && is_whole(home)) {
        return false;
    }

    // `node` can only be a backup or an alternative of the member with its own id, so that member is compared if there is one.
    let peer = member_nodes(model, home).find(|other| other.id() == node.id()).unwrap_or(peer);
    let (ours, theirs) = (path::file_name(&node.name), path::file_name(&peer.name));
    if by_name::is_backup_name(ours)
        || by_name::is_backup_name(theirs)
        || by_name::are_alternatives(ours, theirs)
    {
        return false;
    }

    let lacks_voter = !stray.is_complete || !home.is_complete;
    if !lacks_voter && node.id() == peer.id() && are_alternatives_of_one_node(node, peer) {
        return false;
    }
    if same_node::have_disjoint_hosts(node, peer) || have_different_node_numbers(node, peer) {
        return true;
    }
    lacks_voter && (node.id() != peer.id() || same_node::may_be_two_voters(node, peer))
}

/// Returns `true` if two files with one id and a whole quorum each are two ways to run one node.
///
/// That is so if they advertise the same host, or if their names do not suggest two nodes, as with `server-aws` and `server-gcp`.
/// Files that are named like the first nodes of a series, or that both expect other brokers, are never alternatives.
fn are_alternatives_of_one_node(a: &Node, b: &Node) -> bool {
    // `broker1` and `broker2` may be unedited copies, while `kafka-37` and `kafka-40` are releases.
    let are_first_nodes = are_siblings(a, b) && !may_name_release(a) && !may_name_release(b);
    if are_first_nodes || (asks_for_replicas(a) && asks_for_replicas(b)) {
        return false;
    }

    // Two nodes can share a host if they have different ports.
    if advertise_same_remote_host(a, b) && !same_node::have_disjoint_ports(a, b) {
        return true;
    }
    !names_suggest_two_nodes(a, b)
}

/// Returns `true` if the first number in the node's name is high enough to be a Kafka release.
fn may_name_release(node: &Node) -> bool {
    by_name::number_in_file_name(path::file_name(&node.name))
        .is_some_and(|number| number >= MIN_RELEASE_NUMBER)
}

/// Returns `true` if both nodes advertise the same host, other than a loopback address.
fn advertise_same_remote_host(a: &Node, b: &Node) -> bool {
    let hosts = HashSet::from_iter(same_node::advertised_addresses(a).map(|(host, _)| host));
    same_node::advertised_addresses(b).any(|(host, _)| hosts.contains(&host) && !address::is_loopback(&host))
}

/// Returns `true` if the names of two files form a series, if one is named like a copy, or if each is named after its host.
fn names_suggest_two_nodes(a: &Node, b: &Node) -> bool {
    let (ours, theirs) = (path::file_name(&a.name), path::file_name(&b.name));
    // Single characters form a series too, as in `a.properties` and `b.properties`.
    let are_single_characters = ours.len().max(theirs.len()) == 1;
    let form_series = by_name::differ_in_number(ours, theirs) || are_siblings(a, b) || are_single_characters;

    let is_copy = |name: &str| by_name::original_of_copy(name).is_some();
    form_series || is_copy(ours) || is_copy(theirs) || (names_its_host(a) && names_its_host(b))
}

/// Returns `true` if a node sets a replication factor above 1, and so expects other brokers.
fn asks_for_replicas(node: &Node) -> bool {
    let factors = node.settings.iter().filter(|setting| setting.key().ends_with(".replication.factor"));
    factors.filter_map(|setting| setting.value.as_str().trim().parse::<i32>().ok()).any(|factor| factor > 1)
}

/// Returns `true` if a node's file is named after one of its hosts, as `oak.properties` is for `oak.example.com`.
fn names_its_host(node: &Node) -> bool {
    let name = path::file_name(&node.name);
    same_node::listener_hosts(node).any(|host| {
        let first_label = host.split('.').next().unwrap_or_default();
        name.contains(&*host)
            || name.split(['-', '_', '.']).any(|word| word == first_label)
            || name == first_label
    })
}

/// Returns `true` if the names of two nodes are numbered like `broker1` and `broker2`.
fn have_different_node_numbers(a: &Node, b: &Node) -> bool {
    let (ours, theirs) = (path::file_name(&a.name), path::file_name(&b.name));
    if NodeNameParts::of_path(ours).is_numbered()
        && NodeNameParts::of_path(ours).is_sibling_of(&NodeNameParts::of_path(theirs))
    {
        return true;
    }

    // Other words may name hosts, as `hadoop102` does, or several tries at one node, as `run1` and `test2` do.
    let numbers = by_name::host_number(ours).zip(by_name::host_number(theirs));
    numbers.is_some_and(|(own, other)| own != other)
        && by_name::differ_in_number(ours, theirs)
        && by_name::variant_words(ours).is_empty()
        && !same_node::have_same_host(a, b)
}
