//! Follows the steps, and counts the voters and replicas that are left during each.

use std::collections::BTreeMap;

use super::{Outage, copies};
use crate::base::changes::transition::{ClusterTransition, RolloutAction, RolloutStep};
use crate::base::prelude::*;
use crate::rules::changes::values::EffectiveNumber;

/// The nodes that run at one moment.
#[derive(Default)]
struct Running {
    brokers: usize,
    controllers: usize,
    /// The ids of the static voters, each with the list that it runs with.
    voters: BTreeMap<i32, Vec<i32>>,
}

/// What decides whether there is a majority.
enum Quorum {
    /// The list of each voter.
    Listed,
    /// The log or a template has the list, and at most this many controllers can be down.
    Spare(usize),
    /// ZooKeeper, or controllers that are not in the files.
    Elsewhere,
}

impl ClusterTransition<'_> {
    /// What does not work during each step. Without `has_all_nodes`, other nodes are taken to keep running.
    pub fn outages(self, steps: &[RolloutStep<'_>], has_all_nodes: bool) -> Vec<Vec<Outage>> {
        // A cluster that is created or deleted has no service to keep up.
        if self.earlier().next().is_none() || self.later().next().is_none() {
            return vec![Vec::new(); steps.len()];
        }
        let (quorum, replicas) = (self.quorum(has_all_nodes), self.fewest_replicas());
        let mut running = self.at_the_start();

        let mut all = Vec::new();
        for step in steps {
            let mut down = Running::default();
            if matches!(step.action, RolloutAction::Stop | RolloutAction::Restart) {
                step.nodes.iter().filter_map(|node| node.before).for_each(|old| running.stop(old));
            }
            if step.action == RolloutAction::Restart {
                step.nodes.iter().filter_map(|node| node.before).for_each(|old| down.start(old, 1));
            }

            let mut outages = Vec::new();
            if has_all_nodes && running.brokers == 0 && replicas.is_some() {
                outages.push(Outage::Brokers);
            } else if let Some(Replicas { factor, needed }) = replicas
                && down.brokers + needed > factor
            {
                outages.push(Outage::Replicas { factor, needed });
            }
            if !running.has_majority(&quorum, &down) {
                outages.push(Outage::Quorum);
            }
            all.push(outages);

            if matches!(step.action, RolloutAction::Start | RolloutAction::Restart) {
                step.latest().for_each(|new| running.start(new, 1));
            }
        }
        all
    }

    fn at_the_start(self) -> Running {
        let mut running = Running::default();
        for old in self.earlier() {
            running.start(old, copies(&self.before.model, old));
        }

        let listed = self.earlier().find_map(Node::voter_ids).unwrap_or_default();
        for id in &listed {
            running.voters.entry(*id).or_insert_with(|| listed.clone());
        }
        running
    }

    fn quorum(self, has_all_nodes: bool) -> Quorum {
        let voters: usize = self.staying_controllers().map(|new| copies(self.model, new)).sum();
        let mut controllers = self.earlier().chain(self.later()).filter(|node| node.is_controller());
        if voters == 0 {
            Quorum::Elsewhere
        } else if controllers.all(|node| node.id().is_some() && node.voter_ids().is_some()) {
            Quorum::Listed
        } else if has_all_nodes {
            Quorum::Spare((voters - 1) / 2)
        } else {
            Quorum::Elsewhere
        }
    }

    /// The fewest spare replicas that the defaults give a topic. `None` without brokers.
    fn fewest_replicas(self) -> Option<Replicas> {
        let number = |node: &Node, key| usize::try_from(EffectiveNumber::of(node, key)?.value).ok();
        let brokers: Vec<&Node> = self.earlier().filter(|old| old.serves_clients()).collect();
        if brokers.is_empty() {
            return None;
        }

        let keys = ["default.replication.factor", "offsets.topic.replication.factor"];
        let factors = brokers.iter().flat_map(|old| keys.map(|key| number(old, key))).flatten();
        let factor = factors.min().unwrap_or(usize::MAX);

        let minimums =
            self.earlier().chain(self.later()).filter_map(|node| number(node, "min.insync.replicas"));
        Some(Replicas { factor, needed: minimums.max().unwrap_or(1).min(factor) })
    }
}

#[derive(Clone, Copy)]
struct Replicas {
    factor: usize,
    needed: usize,
}

impl Running {
    fn start(&mut self, node: &Node, copies: usize) {
        if node.serves_clients() {
            self.brokers += copies;
        }
        if node.is_controller() {
            self.controllers += copies;
            self.voters.extend(node.id().zip(node.voter_ids()));
        }
    }

    fn stop(&mut self, node: &Node) {
        if node.serves_clients() {
            self.brokers = self.brokers.saturating_sub(1);
        }
        if node.is_controller() {
            self.controllers = self.controllers.saturating_sub(1);
            self.voters.retain(|id, _| Some(*id) != node.id());
        }
    }

    fn has_majority(&self, quorum: &Quorum, down: &Running) -> bool {
        match quorum {
            Quorum::Listed => self.voters.values().any(|listed| self.can_elect(listed)),
            Quorum::Spare(spare) => self.controllers > 0 && down.controllers <= *spare,
            Quorum::Elsewhere => true,
        }
    }

    fn can_elect(&self, listed: &[i32]) -> bool {
        listed.iter().filter(|id| self.voters.contains_key(id)).count() * 2 > listed.len()
    }
}
