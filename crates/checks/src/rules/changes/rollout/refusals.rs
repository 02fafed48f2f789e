//! Follows the steps, and lets each node that starts meet the old ones that still run.

use std::fmt;

use super::broken_links::BrokenLinks;
use super::copies;
use super::peer::{CallFailure, CallingNode};
use crate::base::changes::transition::{ClusterTransition, RolloutStep};
use crate::base::lookups::calls::CalledRole;
use crate::base::lookups::dynamic_quorum::bootstrap_servers;
use crate::base::prelude::*;
use kraftlint_model::diff::change::NodeChange;

/// With one of these wrong, the earlier files do not show how a node that runs connects.
const LISTENER_KEYS: [&str; 6] = [
    "advertised.listeners",
    "controller.listener.names",
    "controller.quorum.voters",
    "inter.broker.listener.name",
    "listener.security.protocol.map",
    "listeners",
];

/// The first old and new node that run together and cannot connect.
#[derive(Debug)]
pub struct IncompatiblePair<'m> {
    pub(crate) side: CalledRole,
    /// The node that has just started with the later files.
    pub(crate) new: &'m Node,
    /// `None` for another copy of the same files.
    old: Option<&'m Node>,
    is_caller_new: bool,
    pub(crate) obstacle: CallFailure,
}

/// A node in both revisions.
struct Member<'m> {
    old: Option<CallingNode<'m>>,
    new: Option<CallingNode<'m>>,
    /// The step at which the one replaces the other.
    step: usize,
}

/// The step of a node that keeps running.
const NEVER: usize = usize::MAX;

impl<'m> ClusterTransition<'m> {
    /// At most one for the calls to brokers, and one for those to controllers.
    pub(super) fn refusals(self, steps: &[RolloutStep<'m>]) -> Vec<IncompatiblePair<'m>> {
        let broken = BrokenLinks::of(self);
        let sides = [CalledRole::Brokers, CalledRole::Controllers].into_iter();
        sides.filter_map(|side| self.first_refusal(&self.members(side, steps), &broken)).collect()
    }

    /// Does it help to stop all nodes? Not if the cluster itself stores the old password or addresses.
    pub fn is_cured_by_full_stop(self, refusal: &IncompatiblePair<'_>) -> bool {
        let moves = |node: &NodeChange<'m>| {
            let old = self.old_peer(CalledRole::Controllers, node.before?)?;
            Some(
                old.endpoint()?
                    != CallingNode::of(self.model, CalledRole::Controllers, node.after?)?.endpoint()?,
            )
        };
        let moves_voters =
            self.has_voters_in_log() && self.nodes.iter().any(|node| moves(node) == Some(true));
        refusal.obstacle != CallFailure::ScramPassword && !moves_voters
    }

    /// Do several voters find each other by the addresses in the log of a dynamic quorum?
    pub(crate) fn has_voters_in_log(self) -> bool {
        let controllers: Vec<&Node> = self.earlier().filter(|old| old.is_controller()).collect();
        let count: usize = controllers.iter().map(|old| copies(&self.before.model, old)).sum();
        count > 1 && controllers.iter().all(|old| bootstrap_servers(old).is_some())
    }

    /// In the order of their steps.
    fn members(self, side: CalledRole, steps: &[RolloutStep<'m>]) -> Vec<Member<'m>> {
        let refs = |node: &NodeChange<'_>| [node.before, node.after].map(|one| one.map(|node| node.node_ref));
        let mut step_of = HashMap::default();
        for (number, step) in steps.iter().enumerate() {
            step_of.extend(step.nodes.iter().map(|node| (refs(node), number)));
        }

        let member = |node: &NodeChange<'m>| Member {
            old: node.before.and_then(|old| self.old_peer(side, old)),
            new: node.after.and_then(|new| CallingNode::of(self.model, side, new)),
            step: step_of.get(&refs(node)).copied().unwrap_or(NEVER),
        };
        let mut members: Vec<_> = self.nodes.iter().map(member).collect();
        members.order_by_key(|member| member.step);
        members
    }

    pub(crate) fn old_peer(self, side: CalledRole, old: &'m Node) -> Option<CallingNode<'m>> {
        if LISTENER_KEYS.iter().any(|key| self.before.health.fails_for(&old.name, key)) {
            return None;
        }
        CallingNode::of(&self.before.model, side, old)
    }

    fn first_refusal(self, members: &[Member<'m>], broken: &BrokenLinks) -> Option<IncompatiblePair<'m>> {
        let last_ones = last_of_each_kind(members, broken);
        let controllers = self.earlier().filter(|old| old.is_controller()).count();

        for starting in members.iter().take_while(|member| member.step != NEVER) {
            let mut waiting = last_ones.iter().filter(|other| other.step > starting.step);
            if let Some(refusal) = waiting.find_map(|other| meet(starting, other, broken)) {
                return Some(refusal);
            }
            if self.stands_for_several(starting, controllers)
                && let Some(refusal) = meet(starting, starting, broken)
            {
                return Some(IncompatiblePair { old: None, ..refusal });
            }
        }
        None
    }

    /// The voters that are not in the files are taken to be like those that are.
    fn stands_for_several(self, member: &Member<'_>, controllers: usize) -> bool {
        let Some(old) = member.old.as_ref().map(|peer| peer.call.node) else { return false };
        let voters = old.voters().map_or(0, |(_, voters)| voters.len());
        copies(&self.before.model, old) > 1 || (old.is_controller() && voters > controllers)
    }
}

/// Of the old nodes that are alike, the one that runs longest meets all that the others do.
fn last_of_each_kind<'a, 'm>(members: &'a [Member<'m>], broken: &BrokenLinks) -> Vec<&'a Member<'m>> {
    let (mut kinds, mut last_ones) = (HashSet::default(), Vec::new());
    for member in members.iter().rev() {
        let Some(old) = &member.old else { continue };
        // A node with a broken link cannot stand for the nodes whose links work.
        let with_broken_link = broken.involves(old).then_some(old.call.node.node_ref);
        if kinds.insert((old.likeness(), with_broken_link)) {
            last_ones.push(member);
        }
    }
    last_ones
}

/// Tries both directions. What did not work before is not the fault of the change.
fn meet<'m>(
    starting: &Member<'m>,
    waiting: &Member<'m>,
    broken: &BrokenLinks,
) -> Option<IncompatiblePair<'m>> {
    let (new, old) = (starting.new.as_ref()?, waiting.old.as_ref()?);
    for is_caller_new in [true, false] {
        // A node that is added has no past, so the old node stands in for it.
        let former = starting.old.as_ref().unwrap_or(old);
        let ((caller, server), (old_caller, old_server)) =
            if is_caller_new { ((new, old), (former, old)) } else { ((old, new), (old, former)) };
        let Some(obstacle) = caller.obstacle(server) else { continue };

        if old_caller.obstacle(old_server).is_none() && !broken.has(old_caller, old_server) {
            let (side, old) = (new.call.side, Some(old.call.node));
            return Some(IncompatiblePair { side, new: new.call.node, old, is_caller_new, obstacle });
        }
    }
    None
}

/// `once kafka-1 has the change, it cannot connect to kafka-3, because their passwords differ`
impl fmt::Display for IncompatiblePair<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let old = &*self.old.map_or("the other nodes".to_owned(), Node::to_string);
        let (caller, server) = if self.is_caller_new { ("it", old) } else { (old, "it") };
        write!(f, "once {} has the change, {caller} cannot connect to {server}, because ", self.new)?;

        match &self.obstacle {
            CallFailure::Network => f.write_str("their containers share no network"),
            CallFailure::Host(host) => write!(f, "the name {host} does not resolve"),
            CallFailure::Port(port) => write!(f, "no controller listens on port {port} there"),
            CallFailure::Listener(name) => write!(f, "the listener {name} does not exist there"),
            CallFailure::VoterListener(name) => {
                write!(f, "that one only accepts voters with a listener called {name}")
            }
            CallFailure::Protocol { spoken, expected } => {
                write!(f, "the listener expects {expected}, not {spoken}")
            }
            CallFailure::Mechanism(mechanism) => write!(f, "{mechanism} is not enabled there"),
            CallFailure::Certificate => f.write_str("the listener requires a certificate"),
            CallFailure::User => f.write_str("the user that it authenticates as does not exist there"),
            CallFailure::Password | CallFailure::ScramPassword => f.write_str("their passwords differ"),
            CallFailure::Rights => f.write_str("the user is not in super.users there"),
        }
    }
}
