//! Which controller each entry of the agreed list is meant for. That entry is its *seat*.
//!
//! The id or the address of a node may be the very slip, so no single sign decides.

use super::outlier::{ComparableNodes, is_filed_under};
use super::quorum_list::{AgreedEntry, QuorumList};
use crate::base::prelude::*;

pub(super) struct VoterSeats<'m> {
    pub(super) list: QuorumList<'m>,
    taken: HashMap<NodeRef, SeatEvidence<'m>>,
}

/// What speaks for a node having an entry.
#[derive(Clone, Copy)]
pub(super) struct SeatEvidence<'m> {
    pub(super) node: &'m Node,
    pub(super) entry: AgreedEntry<'m>,
    /// No other entry has this address.
    pub(super) has_own_address: bool,
    pub(super) by_id: bool,
    /// Its container has that name.
    by_container: bool,
    /// Its inventory, its folder or its file has that name.
    by_path: bool,
    by_listener: bool,
    /// The nodes are numbered like the entries.
    pub(super) by_number: bool,
    /// The node has the id of no entry, or the same as another node.
    has_bad_id: bool,
}

impl SeatEvidence<'_> {
    pub(super) fn by_address(&self) -> bool {
        self.by_container || self.by_path || self.by_listener
    }
}

/// The strongest first. A sign only counts if it pairs one free node with one free entry.
const SIGNS: [fn(&SeatEvidence<'_>) -> bool; 8] = [
    |seat| seat.by_container && seat.by_id,
    |seat| seat.by_container,
    |seat| seat.by_listener && seat.by_id,
    |seat| seat.by_path,
    |seat| seat.by_listener || seat.by_id,
    |seat| (seat.by_listener || seat.by_id) && seat.by_number,
    |seat| seat.by_listener && seat.has_bad_id,
    |seat| seat.by_listener || seat.by_id,
];

impl<'m> VoterSeats<'m> {
    pub(super) fn assign(peers: &ComparableNodes<'_, 'm>, list: QuorumList<'m>) -> VoterSeats<'m> {
        let controllers = Vec::from_iter(peers.iter().filter(|node| node.is_meant_as_controller()));
        let mut open = candidates(peers, &controllers, &list);
        let is_whole = controllers.len() == list.entries.len();
        let shows_addresses = open.iter().any(SeatEvidence::by_address);
        let mut seats = VoterSeats { list, taken: HashMap::default() };

        // If two nodes are at each other's address, either their ids or the entries are swapped.
        if is_whole && open.iter().all(|seat| !seat.has_bad_id) {
            let elsewhere = open.iter().filter(|seat| !seat.by_id && (seat.by_container || seat.by_path));
            let elsewhere = HashSet::from_iter(elsewhere.map(|seat| seat.node.node_ref));
            seats.take(&mut open, |seat| {
                seat.by_id && (seat.by_address() || !elsewhere.contains(&seat.node.node_ref))
            });
            return seats;
        }

        for sign in SIGNS {
            seats.take(&mut open, sign);
        }
        if !seats.taken.is_empty() && seats.iter().all(|seat| seat.by_number) {
            seats.take(&mut open, |seat| seat.by_number);
        }
        if is_whole && !shows_addresses && !seats.taken.is_empty() {
            seats.take(&mut open, |_| true);
        }
        seats
    }

    fn take(&mut self, open: &mut Vec<SeatEvidence<'m>>, sign: impl Fn(&SeatEvidence<'m>) -> bool) {
        let mut by_entry = Groups::default();
        let mut choices: HashMap<NodeRef, usize> = HashMap::default();
        for seat in open.iter().filter(|seat| sign(seat)) {
            by_entry.add(seat.entry, *seat);
            *choices.entry(seat.node.node_ref).or_default() += 1;
        }

        let mut filled = std::collections::BTreeSet::new();
        for (entry, rivals) in by_entry {
            if let [only] = *rivals
                && choices.get(&only.node.node_ref) == Some(&1)
            {
                self.taken.insert(only.node.node_ref, only);
                filled.insert(entry);
            }
        }
        open.retain(|seat| !self.taken.contains_key(&seat.node.node_ref) && !filled.contains(&seat.entry));
    }

    pub(super) fn get(&self, node: &Node) -> Option<&SeatEvidence<'m>> {
        self.taken.get(&node.node_ref)
    }

    /// In no order.
    pub(super) fn iter(&self) -> impl Iterator<Item = &SeatEvidence<'m>> {
        self.taken.values()
    }

    /// Where the others look for the node. An address that is listed twice is an error, and so no witness.
    pub(super) fn address(&self, node: &Node) -> Option<(&'m str, u16)> {
        let entry = self.get(node).filter(|seat| seat.has_own_address)?.entry;
        entry.host.filter(|host| !address::is_wildcard(host)).zip(entry.port)
    }
}

/// Each controller with each entry.
fn candidates<'m>(
    peers: &ComparableNodes<'_, 'm>,
    controllers: &[&'m Node],
    list: &QuorumList<'m>,
) -> Vec<SeatEvidence<'m>> {
    let numbered = numbered(peers, controllers, list).unwrap_or_default();
    let mut with_id: HashMap<Option<i32>, usize> = HashMap::default();
    for node in controllers {
        *with_id.entry(node.id()).or_default() += 1;
    }

    let mut all = Vec::new();
    for (position, &entry) in list.entries.iter().enumerate() {
        let on_host = Vec::from_iter(list.entries.iter().filter(|other| other.host == entry.host));
        let has_own_address = on_host.iter().filter(|other| other.port == entry.port).count() == 1;
        let own_host = entry.host.filter(|host| on_host.len() == 1 && !address::is_loopback(host));

        for &node in controllers {
            all.push(SeatEvidence {
                node,
                entry,
                has_own_address,
                by_id: entry.id.is_some() && entry.id == node.id(),
                by_container: own_host.is_some_and(|host| peers.is_container_name(node, host)),
                by_path: own_host.is_some_and(|host| is_filed_under(node, host)),
                by_listener: match own_host {
                    Some(host) => has_host(node, host),
                    None => on_host.len() > 1 && has_own_address && has_port(peers, node, entry),
                },
                by_number: numbered.get(position) == Some(&node),
                has_bad_id: node.id().is_none_or(|id| !list.has_id(id)) || with_id.get(&node.id()) > Some(&1),
            });
        }
    }
    all
}

/// The controllers in the order of the entries, if the numbers in their names go up like the ids.
fn numbered<'m>(
    peers: &ComparableNodes<'_, 'm>,
    controllers: &[&'m Node],
    list: &QuorumList<'m>,
) -> Option<Vec<&'m Node>> {
    let mut nodes = controllers.to_vec();
    nodes.sort_by_cached_key(|node| peers.number(node));

    let mut offsets = HashSet::default();
    for ((node, entry), position) in nodes.iter().zip(&list.entries).zip(0..) {
        offsets.insert(peers.number(node)? - entry.id.map_or(position, i64::from));
    }
    (nodes.len() > 1 && nodes.len() == list.entries.len() && offsets.len() == 1).then_some(nodes)
}

fn has_host(node: &Node, host: &str) -> bool {
    let mut all = node.advertised().into_iter().chain(node.listeners()).flat_map(|(_, all)| all.iter());
    all.any(|listener| listener.host.as_str().eq_ignore_ascii_case(host))
}

/// Where entries share a host, the port tells them apart.
fn has_port(peers: &ComparableNodes<'_, '_>, node: &Node, entry: AgreedEntry<'_>) -> bool {
    let Some((host, port)) = entry.host.zip(entry.port) else { return false };
    let Some(inner) = peers.inner_port(node, host, port) else { return false };
    node.listeners().is_some_and(|(_, all)| all.iter().any(|listener| listener.port() == Some(inner)))
}
