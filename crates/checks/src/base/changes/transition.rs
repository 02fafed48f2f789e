//! A cluster between two revisions, and what a step does with its nodes.

use crate::base::context::revision::Revision;
use kraftlint_model::diff::change::NodeChange;
use kraftlint_model::{Model, Node};
use kraftlint_reading::state::ClusterState;

/// One cluster on its way from one revision to the next.
#[derive(Debug, Clone, Copy)]
pub struct ClusterTransition<'m> {
    /// The earlier revision.
    pub before: &'m Revision,
    /// What the later one defines.
    pub model: &'m Model,
    /// All nodes of the cluster.
    pub nodes: &'m [NodeChange<'m>],
    /// What Kafka's tools have said about it.
    pub state: Option<&'m ClusterState>,
}

/// What to do with nodes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RolloutAction {
    /// Stop them.
    Stop,
    /// Stop them, and start them with the later files.
    Restart,
    /// Start them with the later files.
    Start,
    /// Apply the new number of copies.
    Scale,
}

/// One step. Its nodes do not wait for each other.
#[derive(Debug)]
pub struct RolloutStep<'m> {
    /// What happens.
    pub action: RolloutAction,
    /// To whom.
    pub nodes: Vec<NodeChange<'m>>,
}

impl<'m> ClusterTransition<'m> {
    /// Its nodes before the change.
    pub fn earlier(self) -> impl Iterator<Item = &'m Node> {
        self.nodes.iter().filter_map(|node| node.before)
    }

    /// Its nodes after the change.
    pub fn later(self) -> impl Iterator<Item = &'m Node> {
        self.nodes.iter().filter_map(|node| node.after)
    }

    /// The later nodes that are controllers in both revisions.
    pub fn staying_controllers(self) -> impl Iterator<Item = &'m Node> {
        let former = self.nodes.iter().filter(|node| node.before.is_some_and(Node::is_controller));
        former.filter_map(|node| node.after).filter(|new| new.is_controller())
    }
}

impl<'m> RolloutStep<'m> {
    /// The ids of the nodes that are down meanwhile, as far as they are known.
    pub fn down(&self) -> Vec<i32> {
        match self.action {
            RolloutAction::Stop | RolloutAction::Restart => {
                self.nodes.iter().filter_map(|node| node.before?.id()).collect()
            }
            RolloutAction::Start | RolloutAction::Scale => Vec::new(),
        }
    }

    /// Its nodes as the later files have them, or else as they were.
    pub fn latest(&self) -> impl Iterator<Item = &'m Node> {
        self.nodes.iter().filter_map(|node| node.after.or(node.before))
    }
}
