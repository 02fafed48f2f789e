//! The steps of a rolling restart, and those of a full stop.

use super::refusals::IncompatiblePair;
use crate::base::changes::transition::{ClusterTransition, RolloutAction, RolloutStep};
use crate::base::platform::rolling;
use crate::base::prelude::*;
use kraftlint_model::diff::change::NodeChange;

/// Steps during which the cluster keeps running, if it can.
#[derive(Debug)]
pub struct RollingSteps<'m> {
    /// The steps.
    pub steps: Vec<RolloutStep<'m>>,
    /// Where they fail. No other order does better.
    pub refusals: Vec<IncompatiblePair<'m>>,
}

/// Who restarts first.
#[derive(Clone, Copy)]
enum First {
    Controllers,
    Brokers,
}

impl<'m> ClusterTransition<'m> {
    /// Tries the orders in which the later nodes that `must_restart` can do so, and gives one that holds.
    pub(crate) fn rolling(self, must_restart: impl Fn(&Node) -> bool) -> RollingSteps<'m> {
        self.rolling_with_priority(must_restart, &|_| false)
    }

    /// Like `rolling`, but each node that `goes_first` restarts before the other nodes.
    pub fn rolling_with_priority(
        self,
        must_restart: impl Fn(&Node) -> bool,
        goes_first: &dyn Fn(&Node) -> bool,
    ) -> RollingSteps<'m> {
        let mut restarts = self.nodes.to_vec();
        restarts.retain(|node| node.before.is_some() && node.after.is_some_and(&must_restart));

        // A broker only finds a leader that is in its voter list.
        let (best, other) = match self.nodes.iter().any(becomes_voter) {
            true => (First::Brokers, First::Controllers),
            false => (First::Controllers, First::Brokers),
        };
        let preferred = self.try_order(&restarts, best, goes_first);

        if let Some(waves) = rolling::waves(self.model, &restarts) {
            // Nobody chooses which workload is faster, so both orders must hold.
            let worst =
                if preferred.holds() { self.try_order(&restarts, other, goes_first) } else { preferred };
            return RollingSteps { steps: self.around(waves), refusals: worst.refusals };
        }
        if preferred.holds() {
            return preferred;
        }
        let second = self.try_order(&restarts, other, goes_first);
        if second.holds() { second } else { preferred }
    }

    /// Brokers stop first and start last, because they need the controllers for both.
    pub fn full_stop(self) -> Vec<RolloutStep<'m>> {
        let steps = [
            self.step(RolloutAction::Stop, |node| node.before.is_some_and(|old| !old.is_controller())),
            self.step(RolloutAction::Stop, |node| node.before.is_some_and(Node::is_controller)),
            self.step(RolloutAction::Start, |node| node.after.is_some_and(Node::is_controller)),
            self.step(RolloutAction::Start, |node| node.after.is_some_and(|new| !new.is_controller())),
        ];
        steps.into_iter().flatten().collect()
    }

    /// A step for the `chosen` nodes, unless there are none.
    pub fn step(
        self,
        action: RolloutAction,
        chosen: impl Fn(&NodeChange<'m>) -> bool,
    ) -> Option<RolloutStep<'m>> {
        let nodes: Vec<_> = self.nodes.iter().copied().filter(chosen).collect();
        (!nodes.is_empty()).then_some(RolloutStep { action, nodes })
    }

    fn try_order(
        self,
        restarts: &[NodeChange<'m>],
        first: First,
        goes_first: &dyn Fn(&Node) -> bool,
    ) -> RollingSteps<'m> {
        let mut order = restarts.to_vec();
        order.order_by_key(|node| {
            let has_priority = node.after.is_some_and(goes_first);
            (!becomes_voter(node), !has_priority, rank(node, first), node.after.and_then(Node::id))
        });

        let steps = self.around(order.into_iter().map(|node| vec![node]).collect());
        RollingSteps { refusals: self.refusals(&steps), steps }
    }

    /// Adds the nodes that come and go to the restarts. A voter list counts on its new voters at once.
    fn around(self, restarts: Vec<Vec<NodeChange<'m>>>) -> Vec<RolloutStep<'m>> {
        let is_new = |node: &NodeChange<'_>| node.before.is_none();
        let is_controller = |node: &NodeChange<'_>| node.after.is_some_and(Node::is_controller);
        let was_controller = |node: &NodeChange<'_>| node.before.is_some_and(Node::is_controller);

        let mut steps = Vec::new();
        steps.extend(self.step(RolloutAction::Start, |node| is_new(node) && is_controller(node)));
        steps.extend(restarts.into_iter().map(|nodes| RolloutStep { action: RolloutAction::Restart, nodes }));
        steps.extend(self.step(RolloutAction::Start, |node| is_new(node) && !is_controller(node)));
        steps.extend(self.step(RolloutAction::Stop, |node| node.after.is_none() && !was_controller(node)));
        steps.extend(self.step(RolloutAction::Stop, |node| node.after.is_none() && was_controller(node)));
        steps
    }
}

impl RollingSteps<'_> {
    fn holds(&self) -> bool {
        self.refusals.is_empty()
    }
}

fn becomes_voter(node: &NodeChange<'_>) -> bool {
    let is_voter = node.after.is_some_and(|new| new.is_controller() && new.voters().is_some());
    is_voter && !node.before.is_some_and(Node::is_controller)
}

/// Nodes with both roles are in the middle.
fn rank(node: &NodeChange<'_>, first: First) -> (bool, bool) {
    let is_controller = node.after.is_some_and(Node::is_controller);
    let is_broker = node.after.is_some_and(Node::is_broker);
    match first {
        First::Controllers => (!is_controller, is_broker),
        First::Brokers => (!is_broker, is_controller),
    }
}
