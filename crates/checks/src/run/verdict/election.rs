//! Tries each voter as the leader. Does it get a majority, and which nodes then reach it?
//!
//! A candidate asks the voters in its own list. Afterwards the others connect to the leader, each by its own list. So a
//! node that nobody reaches can still win, and then nobody follows it. What the files do not show is taken to work.

use super::fault::{self, FaultImpact, VerdictFault};
use super::link_summary::{LinkState, SummarisedLink};
use super::roster::{ClusterRoster, may_be_broker};
use super::start;
use crate::base::lookups::founders;
use crate::base::lookups::outliers::majority::Majority;
use crate::base::prelude::*;

pub(super) struct ElectionTrial<'m> {
    pub(super) leader: Option<&'m Node>,
    /// A broker has taken the port or the directory of a controller.
    pub(super) is_unlucky: bool,
    pub(super) ending: ElectionOutcome<'m>,
}

impl ElectionTrial<'_> {
    /// Whether the leader's own broker stays out. That is true, but reads like a contradiction.
    pub(super) fn leaves_out_leader(&self) -> bool {
        matches!((&self.ending, self.leader), (ElectionOutcome::Without(out), Some(leader)) if out.contains(&leader))
    }

    pub(super) fn describe(&self) -> String {
        match self.leader {
            Some(leader) if !self.is_unlucky => format!("if {leader} is elected, {}", self.ending.describe()),
            _ => format!("if the wrong node starts first, {}", self.ending.describe()),
        }
    }
}

pub(super) enum ElectionOutcome<'m> {
    AllJoin,
    /// There is a leader and a broker, but these nodes stay out.
    Without(Vec<&'m Node>),
    Fails(String),
}

impl<'m> ElectionOutcome<'m> {
    fn without(out: Vec<&'m Node>) -> ElectionOutcome<'m> {
        if out.is_empty() { ElectionOutcome::AllJoin } else { ElectionOutcome::Without(out) }
    }

    pub(super) fn badness(&self) -> usize {
        match self {
            ElectionOutcome::AllJoin => 0,
            ElectionOutcome::Without(out) => out.len(),
            ElectionOutcome::Fails(_) => usize::MAX,
        }
    }

    pub(super) fn describe(&self) -> String {
        match self {
            ElectionOutcome::AllJoin => "all nodes join".to_owned(),
            ElectionOutcome::Without(out) => {
                format!("{} cannot join", join_nodes(out.iter()))
            }
            ElectionOutcome::Fails(why) => why.clone(),
        }
    }
}

/// Each way in which the start can go, given those of the `faults` that are certain.
pub(super) fn try_each_leader<'m>(
    roster: &ClusterRoster<'m>,
    faults: &[VerdictFault<'m>],
) -> Vec<ElectionTrial<'m>> {
    let mut trials = Election::new(roster, faults, false).trials();
    if faults
        .iter()
        .any(|fault| fault.is_certain && matches!(fault.impact, FaultImpact::Clash { is_race: true, .. }))
    {
        trials.extend(Election::new(roster, faults, true).trials());
    }
    trials
}

struct Election<'e, 'm> {
    roster: &'e ClusterRoster<'m>,
    is_unlucky: bool,
    /// No error is about the start or the quorum.
    is_undisturbed: bool,
    fatal: Option<&'static str>,
    stopped: HashSet<NodeRef>,
    /// What keeps running nodes from talking to each other.
    rifts: Vec<&'e FaultImpact<'m>>,
    /// False unless an error reports a barrier on the links.
    are_barriers_certain: bool,
    /// The static or initial voters of each node whose ids are all known. If an id is listed twice, the last entry counts.
    lists: HashMap<NodeRef, HashMap<i32, &'m SummarisedLink>>,
    /// The voters for a node without such a list.
    founders: Vec<&'m Node>,
}

impl<'e, 'm> Election<'e, 'm> {
    fn new(
        roster: &'e ClusterRoster<'m>,
        faults: &'e [VerdictFault<'m>],
        is_unlucky: bool,
    ) -> Election<'e, 'm> {
        let impacts =
            Vec::from_iter(faults.iter().filter(|fault| fault.is_certain).map(|fault| &fault.impact));
        let mut election = Election {
            roster,
            is_unlucky,
            is_undisturbed: !faults.iter().any(|fault| fault.is_certain && fault.is_about_joining()),
            fatal: None,
            stopped: fault::refused(faults, roster),
            rifts: Vec::new(),
            are_barriers_certain: false,
            lists: voter_lists(roster),
            founders: first_voters(roster),
        };
        for &impact in &impacts {
            match impact {
                FaultImpact::Fatal(why) => election.fatal = Some(why),
                FaultImpact::Stops(nodes) => election.stopped.extend(nodes.iter().map(|node| node.node_ref)),
                FaultImpact::Divides(_) | FaultImpact::Refuses { .. } => election.rifts.push(impact),
                FaultImpact::Links => election.are_barriers_certain = true,
                FaultImpact::Clash { .. }
                | FaultImpact::Unusable(_)
                | FaultImpact::NoImage
                | FaultImpact::Unclear => {}
            }
        }

        // A node that does not start takes nothing from another.
        for impact in impacts {
            let FaultImpact::Clash { rivals, is_race } = impact else { continue };
            let running = rivals.iter().copied().filter(|node| election.runs(node)).collect();
            election.stopped.extend(start::losers(roster, running, is_unlucky && *is_race));
        }
        election
    }

    fn trials(&self) -> Vec<ElectionTrial<'m>> {
        let trial = |leader, ending| ElectionTrial { leader, is_unlucky: self.is_unlucky, ending };
        if let Some(ending) = self.without_vote() {
            return vec![trial(None, ending)];
        }

        let mut candidates =
            Vec::from_iter(self.roster.controllers().filter(|node| self.runs(node) && self.is_voter(node)));
        // Without rifts, all voters that have the same list and can be reached fare the same.
        if self.rifts.is_empty()
            && self.lists.is_empty()
            && candidates.iter().all(|node| node.has_static_voters() == Some(false))
        {
            candidates.dedup_by_key(|node| self.advertises_well(node));
        } else if self.is_undisturbed
            && self.roster.wiring.initial.iter().all(|wire| wire.state != LinkState::Blocked)
        {
            candidates.truncate(1);
        }
        let leaders = Vec::from_iter(
            candidates.iter().copied().filter(|node| self.is_majority(node, &self.votes(node))),
        );
        if leaders.is_empty() {
            return vec![trial(None, ElectionOutcome::Fails(self.why_no_leader(&candidates)))];
        }
        if let Some((first, rival)) = self.two_majorities(&leaders) {
            // Those that list the first one follow it, until they hold an election without it.
            if matches!(self.under(first), ElectionOutcome::AllJoin) {
                let split = ElectionOutcome::Fails("there are two leaders at once".to_owned());
                return vec![trial(Some(first), ElectionOutcome::AllJoin), trial(Some(rival), split)];
            }
            return vec![trial(
                None,
                ElectionOutcome::Fails("its voter lists allow two leaders at once".to_owned()),
            )];
        }
        leaders.into_iter().map(|leader| trial(Some(leader), self.under(leader))).collect()
    }

    /// The ending, if the start of the nodes decides it, or if the voters are not all here to be asked.
    fn without_vote(&self) -> Option<ElectionOutcome<'m>> {
        let roster = self.roster;
        let stopped = Vec::from_iter(roster.nodes.iter().copied().filter(|node| !self.runs(node)));
        let are_all_here = roster.is_whole || roster.uses_zookeeper();

        if let Some(why) = self.fatal {
            return Some(ElectionOutcome::Fails(why.to_owned()));
        }
        if are_all_here && stopped.len() == roster.nodes.len() {
            let is_single = roster.count(stopped.into_iter()) == 1;
            return Some(ElectionOutcome::Fails(
                if is_single { "its only node fails" } else { "none of its nodes will come up" }.to_owned(),
            ));
        }
        if roster.is_whole && !roster.uses_zookeeper() {
            return None;
        }

        let Some(mut voters) = roster.voters() else { return Some(ElectionOutcome::without(stopped)) };
        let made_up = self.made_up_voters();
        if !made_up.is_empty() {
            let others = roster.nodes.iter().filter(|node| !made_up.contains(&node.node_ref));
            voters =
                others.filter_map(|node| Some(self.lists.get(&node.node_ref)?.len())).max().unwrap_or(voters);
        }

        // A broker that has taken the id of a running controller costs the quorum no vote.
        let running = HashSet::from_iter(roster.controllers().filter(|node| self.runs(node)).map(Node::id));
        let is_lost =
            |node: &&Node| self.is_voter(node) && (node.may_be_controller() || !running.contains(&node.id()));
        let lost = match stopped.iter().any(|node| node.is_template_for_all_voters()) {
            true => voters,
            false => roster.count(
                stopped.iter().copied().filter(is_lost).filter(|node| !made_up.contains(&node.node_ref)),
            ),
        };
        let left = voters.saturating_sub(lost);
        Some(if left > voters / 2 {
            ElectionOutcome::without(stopped)
        } else {
            ElectionOutcome::Fails(too_few(left, voters))
        })
    }

    /// The brokers that list themselves as voters, although the controllers' lists do not have them.
    fn made_up_voters(&self) -> HashSet<NodeRef> {
        let lists = self.roster.controllers().filter_map(|node| self.lists.get(&node.node_ref));
        let listed = HashSet::from_iter(lists.flat_map(HashMap::keys));
        let mut found = HashSet::default();
        for node in self.roster.nodes.iter().filter(|node| !node.may_be_controller() && self.is_voter(node)) {
            if !listed.is_empty() && node.id().is_some_and(|id| !listed.contains(&id)) {
                found.insert(node.node_ref);
            }
        }
        found
    }

    fn runs(&self, node: &Node) -> bool {
        !self.stopped.contains(&node.node_ref)
    }

    fn is_founder(&self, node: &Node) -> bool {
        self.founders.binary_search_by_key(&node.node_ref, |founder| founder.node_ref).is_ok()
    }

    fn is_voter(&self, node: &Node) -> bool {
        match self.lists.get(&node.node_ref).zip(node.id()) {
            Some((list, id)) => list.contains_key(&id),
            None => self.is_founder(node),
        }
    }

    /// The voters that `candidate` can ask, itself included.
    fn votes(&self, candidate: &'m Node) -> Vec<&'m Node> {
        let mut voters = Vec::new();
        if let Some(list) = self.lists.get(&candidate.node_ref) {
            let is_static = self.roster.wiring.initial_on(candidate).is_empty();
            for (id, wire) in list {
                if candidate.id() == Some(*id) {
                    voters.push(candidate);
                } else if let Some(voter) =
                    self.end_of(wire).filter(|_| is_static || self.is_open_at_first(wire))
                {
                    voters.push(voter);
                }
            }
        } else {
            voters.extend(
                self.founders.iter().filter(|voter| **voter == candidate || self.advertises_well(voter)),
            );
        }
        voters.retain(|voter| *voter == candidate || self.runs(voter) && self.is_heard(candidate, voter));
        voters
    }

    /// How many voters there are in the eyes of `candidate`.
    fn size(&self, candidate: &Node) -> usize {
        match self.lists.get(&candidate.node_ref) {
            Some(list) => list.len(),
            None => self.founders.len(),
        }
    }

    fn is_majority(&self, candidate: &Node, voters: &[&Node]) -> bool {
        voters.len() > self.size(candidate) / 2
    }

    fn why_no_leader(&self, candidates: &[&'m Node]) -> String {
        let best = candidates.iter().min_by_key(|node| std::cmp::Reverse(self.votes(node).len()));
        match best {
            Some(candidate) => self.too_few_for(candidate, self.votes(candidate).len()),
            None if self.roster.controllers().next().is_none() => "it has no controller".to_owned(),
            None if self.founders.len() < self.roster.controllers().count() => {
                format!("its initial quorum consists of {}, which cannot run", join_nodes(&self.founders))
            }
            None => too_few(0, self.roster.controllers().count()),
        }
    }

    /// The list of `candidate` may be the one that lacks a voter, so that of most nodes counts if it is longer.
    fn too_few_for(&self, candidate: &Node, left: usize) -> String {
        let usual = Majority::among(self.roster.controllers().map(|node| (node, self.size(node))));
        too_few(left, self.size(candidate).max(usual.map_or(0, |most| most.value)))
    }

    /// The leader with the shortest list, and another node that can win without its voters.
    fn two_majorities(&self, leaders: &[&'m Node]) -> Option<(&'m Node, &'m Node)> {
        let first = *leaders.iter().min_by_key(|leader| self.size(leader))?;
        let taken: HashSet<NodeRef> = self.votes(first).iter().map(|voter| voter.node_ref).collect();

        for &other in leaders.iter().filter(|other| {
            !taken.contains(&other.node_ref) && self.roster.cx.model.run_together(first, other)
        }) {
            let mut votes = self.votes(other);
            votes.retain(|voter| !taken.contains(&voter.node_ref));
            if self.is_majority(other, &votes) {
                return Some((first, other));
            }
        }
        None
    }

    /// What becomes of the cluster if this node wins.
    fn under(&self, leader: &'m Node) -> ElectionOutcome<'m> {
        let nodes =
            self.roster.nodes.iter().copied().filter(|node| self.roster.cx.model.run_together(leader, node));
        let informed = self.informed(leader);
        let (joined, out): (Vec<&Node>, Vec<&Node>) =
            nodes.partition(|node| self.follows(node, leader, informed.as_ref()));

        let voters = joined.iter().copied().filter(|node| *node != leader && self.has_vote(node, leader));
        let (following, size) = (self.roster.count(voters.chain([leader])), self.size(leader));
        if following <= size / 2 && !out.is_empty() {
            return ElectionOutcome::Fails(match self.votes(leader).len() < size {
                true => self.too_few_for(leader, following),
                false => "the other voters cannot reach the leader".to_owned(),
            });
        }
        if out.iter().any(|node| may_be_broker(node)) && !joined.iter().any(|node| may_be_broker(node)) {
            return ElectionOutcome::Fails("no broker can join it".to_owned());
        }
        // A broker that cannot register takes the controller in its process down with it.
        if out.contains(&leader) && size < 3 {
            return ElectionOutcome::Fails("its leader cannot reach its own controller listener".to_owned());
        }
        ElectionOutcome::without(out)
    }

    /// Does `leader` count on this node?
    fn has_vote(&self, node: &Node, leader: &Node) -> bool {
        match self.lists.get(&leader.node_ref).zip(node.id()) {
            Some((list, id)) => list.contains_key(&id),
            None => self.is_founder(node),
        }
    }

    fn follows(&self, node: &Node, leader: &Node, informed: Option<&HashSet<NodeRef>>) -> bool {
        // Only a broker connects to the controller in its own process.
        if node == leader && !node.is_broker() {
            return true;
        }
        if !self.runs(node) || !self.is_heard(node, leader) {
            return false;
        }

        if let Some(informed) = informed {
            let finds_itself = node == leader
                && self.roster.wiring.to_controller(leader).is_some_and(|wire| wire.is_loopback);
            return (finds_itself || self.advertises_well(leader)) && informed.contains(&node.node_ref);
        }
        match self.lists.get(&node.node_ref).zip(leader.id()) {
            Some((list, id)) => list.get(&id).is_some_and(|wire| self.is_open(wire)),
            None => self
                .roster
                .wiring
                .listed_on(node)
                .iter()
                .all(|wire| wire.to != Some(leader.node_ref) || self.is_open(wire)),
        }
    }

    /// In a dynamic quorum: the voters, and the nodes that learn of `leader` through their bootstrap servers.
    fn informed(&self, leader: &Node) -> Option<HashSet<NodeRef>> {
        if leader.has_static_voters() != Some(false) {
            return None;
        }

        let (mut knowing, mut asks) = (Vec::new(), Vec::new());
        for node in self.roster.nodes.iter().filter(|node| self.runs(node) && self.is_heard(node, leader)) {
            let servers = self.roster.wiring.listed_on(node);
            let open = servers.iter().filter(|wire| self.is_open_at_first(wire));
            let is_voter = node.may_be_controller() && self.has_vote(node, leader);
            if is_voter || servers.is_empty() || open.clone().any(|wire| !wire.is_identified) {
                knowing.push(node.node_ref);
            }
            asks.extend(open.filter_map(|wire| Some((node.node_ref, wire.to?))));
        }
        Some(founders::spread(knowing.into_iter(), asks.into_iter()))
    }

    fn advertises_well(&self, controller: &Node) -> bool {
        self.roster.wiring.to_controller(controller).is_none_or(|wire| self.is_open(wire))
    }

    /// The controller with the id of this voter, if the connection gets there.
    fn end_of(&self, wire: &SummarisedLink) -> Option<&'m Node> {
        let node = self.roster.get(wire.to?)?;
        let has_id = node.id().is_none() || node.id() == wire.id;
        (has_id && node.may_be_controller() && self.is_open(wire)).then_some(node)
    }

    fn is_open(&self, wire: &SummarisedLink) -> bool {
        wire.state != LinkState::Blocked || !self.are_barriers_certain
    }

    /// One wrong bootstrap server or initial voter among several is only a warning, but it is wrong for certain.
    fn is_open_at_first(&self, wire: &SummarisedLink) -> bool {
        if wire.is_identified { wire.state != LinkState::Blocked } else { self.is_open(wire) }
    }

    /// Does `server` accept the cluster id, the protocol and the login of `caller`?
    fn is_heard(&self, caller: &Node, server: &Node) -> bool {
        self.rifts.iter().all(|rift| match rift {
            FaultImpact::Divides(camps) => camps
                .get(&caller.node_ref)
                .zip(camps.get(&server.node_ref))
                .is_none_or(|(own, other)| own == other),
            FaultImpact::Refuses { callers, servers } => {
                !callers.contains(&caller.node_ref) || !servers.contains(&server.node_ref)
            }
            _ => true,
        })
    }
}

fn voter_lists<'m>(roster: &ClusterRoster<'m>) -> HashMap<NodeRef, HashMap<i32, &'m SummarisedLink>> {
    let mut lists = HashMap::default();
    for node in roster.nodes.iter().filter(|node| node.needs_controllers()) {
        let wires = match node.voter_ids() {
            Some(_) => roster.wiring.listed_on(node),
            None => roster.wiring.initial_on(node),
        };
        if !wires.is_empty() {
            lists.insert(node.node_ref, wires.iter().filter_map(|wire| Some((wire.id?, wire))).collect());
        }
    }
    lists
}

/// The controllers that were formatted as voters. If the files show none, it may be all of them.
fn first_voters<'m>(roster: &ClusterRoster<'m>) -> Vec<&'m Node> {
    let known = Vec::from_iter(roster.controllers().filter(|node| founders::is_founder(node) == Some(true)));
    if known.is_empty() { roster.controllers().collect() } else { known }
}

fn too_few(left: usize, voters: usize) -> String {
    match (left, voters) {
        (0, 1) => "its only controller fails".to_owned(),
        (0, _) => "all of its controllers fail".to_owned(),
        _ => format!("the quorum needs {} of {voters} voters, but at most {left} can join", voters / 2 + 1),
    }
}
