//! How the nodes of a cluster get a change, given the state that the cluster may be in.

use model::storage::disks::DataDir;
use model::{Node, NodeRef};
use reading::hash::HashSet;

/// The order in which the nodes get a change.
#[derive(Debug)]
pub enum Order<'m> {
    /// Half of the voters or more get another metadata directory, so all nodes stop before any starts.
    AllAtOnce(Vec<MovedLog<'m>>),
    /// Those that do not serve come first, together. The others go node by node.
    DownNodesFirst(DownNodes),
    /// Node by node, as long as old and new nodes can connect.
    NodeByNode,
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

/// The nodes that may not serve if the earlier files were deployed, by their refs in the later revision.
#[derive(Debug, Default)]
pub struct DownNodes {
    pub(crate) all: HashSet<NodeRef>,
    /// Those of them that may follow the quorum, and still fail to replicate.
    pub(crate) without_replication: HashSet<NodeRef>,
}
