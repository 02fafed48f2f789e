//! The id that a node was meant to have.

use super::majority::Majority;
use super::outlier::{ComparableNodes, IntendedPart, Outlier, roles};
use super::saved::id_on_disk;
use super::seats::{SeatEvidence, VoterSeats};
use crate::base::diagnostic::rule_properties::OutlierMistake;
use crate::base::lookups::voter_lists::{free_id, lists_id_twice};
use crate::base::prelude::*;

/// If both are set, Kafka wants the same number in them.
const KEYS: [&str; 2] = ["node.id", "broker.id"];

struct Ids<'a, 'm> {
    peers: &'a ComparableNodes<'a, 'm>,
    seats: &'a VoterSeats<'m>,
    users: HashMap<i32, Vec<&'m Node>>,
    /// For the nodes with these roles: what is added to the number in a name to give the id.
    offsets: HashMap<(bool, bool), Majority<'m, Option<i64>>>,
    /// Some controller has the id of its seat, so the list is not wrong as a whole.
    is_list_confirmed: bool,
}

pub(super) fn find<'m>(peers: &ComparableNodes<'_, 'm>, seats: &VoterSeats<'m>) -> Vec<Outlier<'m>> {
    // An unknown id may be any id.
    if peers.iter().any(has_unknown_id) {
        return Vec::new();
    }

    let ids = Ids::new(peers, seats);
    let nodes = peers.iter().filter(|node| peers.has_own_lines(node));
    let meant = Vec::from_iter(nodes.filter_map(|node| Some((node, ids.meant(node)?))));

    let new_ids = HashMap::from_iter(meant.iter().map(|(node, (id, _))| (node.node_ref, *id)));
    let mut users_then: HashMap<Option<i32>, usize> = HashMap::default();
    for node in peers.cx.nodes(peers.cluster) {
        *users_then.entry(new_ids.get(&node.node_ref).copied().or(node.id())).or_default() += 1;
    }

    let free = meant.into_iter().filter(|(_, (id, _))| users_then.get(&Some(*id)) == Some(&1));
    let found = free.filter_map(|(node, (id, reason))| outlier(node, id, reason));
    found.map(|outlier| Outlier { changes_voters: ids.makes_voter_list(outlier.node), ..outlier }).collect()
}

fn has_unknown_id(node: &Node) -> bool {
    match node.id_setting() {
        Some(setting) => setting.value.known_str().is_none(),
        None => !node.lookup("node.id").is_unset(),
    }
}

fn outlier(node: &Node, id: i32, reason: String) -> Option<Outlier<'_>> {
    let mut changes = Vec::new();
    for key in KEYS {
        if let Some(setting) = node.settings.get(key).filter(|setting| setting.value.number() != Some(id)) {
            changes.push(IntendedPart::new(OutlierMistake::Id, key, setting.value.slice().trim(), id));
        }
    }
    if node.id_setting().is_none() {
        changes.push(IntendedPart {
            mistake: OutlierMistake::Id,
            key: "node.id",
            written: None,
            meant: id.to_string(),
        });
    }
    (!changes.is_empty()).then(|| Outlier::new(node, changes, reason))
}

impl<'a, 'm> Ids<'a, 'm> {
    fn new(peers: &'a ComparableNodes<'a, 'm>, seats: &'a VoterSeats<'m>) -> Ids<'a, 'm> {
        let mut users: HashMap<i32, Vec<&Node>> = HashMap::default();
        let mut votes = Groups::default();
        for node in peers.iter() {
            let Some(id) = node.id() else { continue };
            users.entry(id).or_default().push(node);
            votes.add(roles(node), (node, peers.number(node).map(|number| i64::from(id) - number)));
        }

        let offsets = votes.into_iter().filter_map(|(roles, votes)| Some((roles, Majority::among(votes)?)));
        let is_list_confirmed = seats.iter().any(|seat| seat.by_id);
        Ids { peers, seats, users, offsets: offsets.collect(), is_list_confirmed }
    }

    /// With the reason. It may be the id that the node has.
    fn meant(&self, node: &Node) -> Option<(i32, String)> {
        let is_listed = node.voters().is_some() && node.is_meant_as_controller();
        let seat = self.seats.get(node).filter(|seat| seat.entry.id.is_some());

        if let Some(id) = id_on_disk(node) {
            let fits = seat.map_or(is_listed == self.seats.list.has_id(id), |seat| seat.entry.id == Some(id));
            return fits.then(|| (id, format!("The data directory of {node} was formatted with id {id}")));
        }
        if self.rivals(node).any(|one| self.has_run_with_id(one)) {
            if self.has_run_with_id(node) {
                return None;
            }
            if seat.is_none() && !is_listed {
                return self.for_newcomer(node);
            }
        }
        if self.makes_voter_list(node) {
            return self.next_in_series(node);
        }
        if let Some(seat) = seat {
            return self.by_seat(seat);
        }
        if is_listed || !self.is_unusable(node) {
            return None;
        }
        self.next_in_series(node)
    }

    /// For a node that a change gives the id of another.
    fn for_newcomer(&self, node: &Node) -> Option<(i32, String)> {
        if let Some(&id) = self.peers.earlier_ids.get(&node.node_ref) {
            return Some((id, format!("{node} had the id {id} before this change")));
        }
        let (keeper, shared) = self.rivals(node).find(|one| self.has_run_with_id(one)).zip(node.id())?;
        let id = free_id(self.peers.iter(), shared)?;
        Some((
            id,
            format!(
                "{keeper} had the id {shared} before this change, and keeps it. The id {id} is free for {node}"
            ),
        ))
    }

    fn has_run_with_id(&self, node: &Node) -> bool {
        self.peers.earlier_ids.get(&node.node_ref).is_some_and(|id| node.id() == Some(*id))
    }

    /// All nodes with its id, if there are several and an earlier revision can decide between them.
    fn rivals(&self, node: &Node) -> impl Iterator<Item = &'m Node> {
        let users = node.id().and_then(|id| self.users.get(&id));
        users.filter(|all| all.len() > 1 && !self.peers.earlier_ids.is_empty()).into_iter().flatten().copied()
    }

    /// Is its shared id in the list because a template copies it there? Then the list says nothing about it.
    fn makes_voter_list(&self, node: &Node) -> bool {
        let Some((id, (_, voters))) = node.id_setting().zip(node.voters()) else { return false };
        let source = |value: Slice<'_>| self.peers.cx.sources.origin(value.trim().span());
        lists_id_twice(node) && voters.iter().any(|voter| source(voter.id_text) == source(id.value.slice()))
    }

    fn next_in_series(&self, node: &Node) -> Option<(i32, String)> {
        let (id, others) = self.by_number(node).filter(|(id, _)| !self.seats.list.has_id(*id))?;
        let examples = others.iter().filter_map(|other| Some(format!("{other} has id {}", other.id()?)));
        Some((id, format!("{}. That suggests id {id} for {node}", join_nodes(examples.take(2)))))
    }

    fn by_seat(&self, seat: &SeatEvidence<'_>) -> Option<(i32, String)> {
        let (node, id, list) = (seat.node, seat.entry.id?, &self.seats.list);
        if !seat.by_id && !self.is_shared(node) {
            let is_only_controller = self.seats.iter().nth(1).is_none();
            let has_witness =
                self.is_list_confirmed || is_only_controller && list.copies.max(list.entries.len()) > 2;
            let is_named_so = self.by_number(node).is_some_and(|(own, _)| Some(own) == node.id());
            if !has_witness || is_named_so {
                return None;
            }
        }

        let name = list.name;
        let reason = if seat.by_address() || seat.by_id {
            format!("The {name} expects {node} to have id {id}")
        } else if seat.by_number {
            format!("Based on its name, {node} should have id {id}")
        } else {
            format!("The only id in the {name} that is left for {node} is {id}")
        };
        Some((id, reason))
    }

    /// The id that continues the series of its peers, and those peers.
    fn by_number(&self, node: &Node) -> Option<(i32, &[&'m Node])> {
        let offset = self.offsets.get(&roles(node)).filter(|most| most.has_several())?;
        let id = i32::try_from(self.peers.number(node)? + offset.value?).ok()?;
        (id >= 0).then_some((id, &offset.nodes))
    }

    fn is_shared(&self, node: &Node) -> bool {
        node.id().and_then(|id| self.users.get(&id)).is_some_and(|users| users.len() > 1)
    }

    /// For a node that is not a voter.
    fn is_unusable(&self, node: &Node) -> bool {
        let Some(id @ 0..) = node.id() else { return true };
        let has_two = node.settings.get("broker.id").is_some_and(|other| other.value.number() != Some(id));
        has_two || self.is_shared(node)
    }
}
