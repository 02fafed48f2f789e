//! How the nodes of a cluster get a change, given the state that the cluster may be in.

use kraftlint_model::storage::disks::DataDir;
use kraftlint_model::{Node, NodeRef};
use kraftlint_reading::hash::HashSet;

/// The order in which the nodes get a change.
#[derive(Debug)]
pub enum RolloutOrder<'m> {
    /// Half or more of several voters get another metadata directory. Only the disks show which directories hold the
    /// cluster, and every fixed order damages data in some situation.
    Undecided(Vec<MovedLog<'m>>),
    /// The only voter gets another metadata directory, so all nodes stop before any starts.
    AllAtOnce(Vec<MovedLog<'m>>),
    /// Node by node, as long as old and new nodes can connect.
    NodeByNode(SpecialNodes),
}

impl RolloutOrder<'_> {
    /// Whether a node of the later revision restarts before the others.
    pub fn goes_first(&self, new: &Node) -> bool {
        let RolloutOrder::NodeByNode(special) = self else { return false };
        special.repaired.contains(&new.node_ref) || special.losing_vote.contains(&new.node_ref)
    }
}

/// A node that gets another metadata directory.
#[derive(Debug)]
pub struct MovedLog<'m> {
    pub(crate) old: &'m Node,
    /// The node in the later revision.
    pub new: &'m Node,
    pub(crate) from: DataDir<'m>,
    pub(crate) to: DataDir<'m>,
    /// The old directory is still one of the node's, so it must not be copied.
    pub(crate) keeps_old_dir: bool,
}

/// The nodes that need more than the usual steps of a rolling restart, by their refs in the later revision.
#[derive(Debug, Default)]
pub struct SpecialNodes {
    /// The earlier files may keep these nodes down or unreachable, and the change repairs that.
    pub(crate) repaired: HashSet<NodeRef>,
    /// The repaired nodes whose fault keeps replicas out of sync.
    pub(crate) without_replication: HashSet<NodeRef>,
    /// These voters get another disk, which a dynamic quorum only accepts as an observer.
    pub(crate) losing_vote: HashSet<NodeRef>,
}
