//! Finds the node that an entry in a list of controllers, such as `1@kafka1:9093`, is meant to reach, even if the entry is wrong.

use super::members::LinkMembers;
use super::reachability::LinkTracer;
use super::{LinkAddress, LinkBarrier, LinkOutcome};
use crate::network::client_connections::{AddressTarget, WantedRole};
use crate::{Node, ResolvedHost};
use kraftlint_knowledge::kafka::address;
use kraftlint_reading::hash::HashMap;

/// The node that an entry refers to.
#[derive(Clone, Copy)]
pub(super) struct IntendedNode<'m> {
    /// The node, if it is in the files.
    pub(super) to: Option<&'m Node>,
    /// Whether the id or the address identifies `to`. Otherwise `to` represents any of the controllers.
    pub(super) is_identified: bool,
}

/// Search results, by the text of the entry. A search among many nodes gives the same result for each node that lists the entry.
pub(super) type IntendedNodeCache<'m> = HashMap<&'m str, IntendedNode<'m>>;

/// An entry in the list of controllers of the node `from`.
pub(super) struct ListedController<'e, 'm> {
    pub(super) members: &'e LinkMembers<'m>,
    pub(super) from: &'m Node,
    /// The address in the entry.
    pub(super) asked: &'e LinkAddress<'m>,
    /// All entries of the list, including `asked`.
    pub(super) list: &'e [LinkAddress<'m>],
}

impl<'m> ListedController<'_, 'm> {
    /// Returns where a connection to this entry ends if it is meant for `to`.
    pub(super) fn trace(&self, to: &'m Node) -> LinkOutcome<'m> {
        LinkTracer::follow(self.members, self.from, self.asked, to)
    }

    /// Finds the node by its id or name, or else by a search whose result is cached.
    pub(super) fn intended_node(&self, cache: &mut IntendedNodeCache<'m>) -> IntendedNode<'m> {
        let with_id = self.asked.id.map_or(&[][..], |id| self.members.with_id(id));
        let direct_match = match with_id {
            [] => self.find_by_name(),
            [only] => Some(*only),
            // Several nodes with this id are alternatives, or one of them has a wrong id.
            _ => self.find_by_name().filter(|node| node.id() == self.asked.id),
        };
        if direct_match.is_some() {
            return IntendedNode { to: direct_match, is_identified: true };
        }

        let cached = *cache.entry(self.asked.entry.as_str()).or_insert_with(|| self.search(with_id));
        // The cached result may be for a caller in another profile or project.
        match cached.to {
            Some(to) if !self.members.model.run_together(self.from, to) => self.search(with_id),
            _ => cached,
        }
    }

    /// Searches the cluster by machine, then among the controllers `with_id` of the entry, and finally by port.
    fn search(&self, with_id: &[&'m Node]) -> IntendedNode<'m> {
        let on_machine =
            self.find_by_machine().filter(|node| with_id.is_empty() || node.id() == self.asked.id);
        match on_machine.or_else(|| self.best_candidate(with_id.iter().copied())) {
            Some(node) => IntendedNode { to: Some(node), is_identified: true },
            None => IntendedNode { to: self.find_by_port(), is_identified: false },
        }
    }

    /// Finds the node by a host whose meaning depends on the caller: a container name, or `localhost`.
    fn find_by_name(&self) -> Option<&'m Node> {
        let ListedController { members, from, asked, .. } = *self;
        let host = asked.host()?;

        match members.model.resolve(from, host) {
            ResolvedHost::Node(node) => Some(node),
            ResolvedHost::OwnStack if !address::is_loopback(host) => Some(from),
            ResolvedHost::OwnStack => {
                let candidates = [from].into_iter().chain(members.at_port(asked.port()?).iter().copied());
                self.pick_on_machine(candidates.filter(|node| members.model.may_share_host(from, node)))
            }
            ResolvedHost::Outside(_) | ResolvedHost::OtherService | ResolvedHost::Unknown => None,
        }
    }

    /// Finds the node among the members of the cluster that claim the entry's host.
    fn find_by_machine(&self) -> Option<&'m Node> {
        let members = self.members;
        let ResolvedHost::Outside(host) = members.model.resolve(self.from, self.asked.host()?) else {
            return None;
        };
        self.pick_on_machine(
            members
                .model
                .cluster_nodes_claiming(members.cluster, &host)
                .into_iter()
                .filter(|node| members.contains(node)),
        )
    }

    /// Picks the intended node among the `nodes` on one machine. There may be none, because a node need not name its machine.
    fn pick_on_machine(&self, nodes: impl Iterator<Item = &'m Node>) -> Option<&'m Node> {
        let candidate = self.best_candidate(nodes)?;
        let is_intended = match self.trace(candidate) {
            LinkOutcome::Reaches(..)
            | LinkOutcome::Blocked(LinkBarrier::WrongPort { listener: Some(_), .. }) => true,
            _ => {
                // With `1@host:9093,2@host:9094`, a controller on `host` may be the one that the other entry means.
                let is_meant_by_other_entry =
                    || self.is_on_shared_machine() && self.has_other_entry(candidate);
                candidate.may_be_controller() && !is_meant_by_other_entry()
            }
        };
        is_intended.then_some(candidate)
    }

    /// Picks a controller by its port, when neither the id nor the host identifies one.
    fn find_by_port(&self) -> Option<&'m Node> {
        let members = self.members;
        let candidates =
            if self.asked.id.is_some() { members.with_unknown_id() } else { &members.controllers };
        let best = self.best_candidate(candidates.iter().copied())?;

        // If all entries have the same port, each controller must accept it, so pick the one with the worst outcome.
        let has_one_port = self.list.iter().all(|other| other.port() == self.asked.port());
        if has_one_port && self.list.len() >= members.controllers.len() {
            return candidates.iter().copied().min_by_key(|node| std::cmp::Reverse(rank(&self.trace(node))));
        }

        let are_all_in_files =
            members.controllers.len() >= self.list.len() || best.is_template_for_all_voters();
        // If some controllers are not in the files, an entry that cannot reach `best` may be for one of those.
        if !are_all_in_files && matches!(self.trace(best), LinkOutcome::Blocked(_)) {
            return None;
        }
        Some(best)
    }

    /// The candidate to which the connection gets furthest. Ties go to a controller, and then to a node that no other entry refers to.
    fn best_candidate(&self, candidates: impl Iterator<Item = &'m Node>) -> Option<&'m Node> {
        let mut missed = Vec::new();
        for node in candidates.filter(|node| self.members.model.run_together(self.from, node)) {
            match self.trace(node) {
                LinkOutcome::Reaches(..) => return Some(node),
                outcome => missed.push((node, rank(&outcome))),
            }
        }
        let best = missed
            .into_iter()
            .min_by_key(|(node, rank)| (*rank, !node.may_be_controller(), self.has_other_entry(node)));
        best.map(|(node, _)| node)
    }

    /// Whether another entry in the list has the same host.
    fn is_on_shared_machine(&self) -> bool {
        self.list.iter().filter(|other| other.host() == self.asked.host()).count() > 1
    }

    /// Whether the node's id, or else its controller port, suggests that it belongs to another entry.
    fn has_other_entry(&self, node: &Node) -> bool {
        if self.asked.id.is_some() && node.id().is_some() {
            return node.id() != self.asked.id;
        }
        let mut ports =
            self.list.iter().filter_map(LinkAddress::port).filter(|port| Some(*port) != self.asked.port());
        ports.any(|port| {
            matches!(
                WantedRole::Controller.on_host_port(self.members.model, node, port),
                AddressTarget::Controller(_)
            )
        })
    }
}

/// Ranks an outcome by how far the connection gets. A lower rank means that it gets further.
fn rank(outcome: &LinkOutcome<'_>) -> u8 {
    match outcome {
        LinkOutcome::Reaches(..) => 0,
        LinkOutcome::Unknown(_) => 1,
        LinkOutcome::Blocked(
            LinkBarrier::BoundToLoopback(_)
            | LinkBarrier::BoundElsewhere(_)
            | LinkBarrier::PublishedElsewhere(_),
        ) => 2,
        LinkOutcome::Blocked(LinkBarrier::WrongPort { through, listener })
            if through.is_some() || listener.is_some() =>
        {
            3
        }
        LinkOutcome::Blocked(_) => 4,
    }
}
