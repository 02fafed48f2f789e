//! What loading has decided about which files run, where the files themselves leave that open.

use crate::table::NodeRef;
use reading::hash::HashMap;
use reading::source::Span;

/// The decisions that the user should hear of.
#[derive(Debug, Default)]
pub struct Selection {
    /// The files that have the settings of a server, but are not nodes.
    pub set_aside: Vec<SetAside>,
    /// The nodes that are only assumed to be in their cluster.
    pub assumptions: HashMap<NodeRef, Assumption>,
}

/// A sample or a backup.
#[derive(Debug)]
pub struct SetAside {
    /// Where it defines a node.
    pub place: Span,
    /// What it seems to be: `a copy of server.properties`.
    pub what: String,
    /// Only the name of its folder says so.
    pub is_by_folder: bool,
}

/// Why a node is taken for a member of its cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Assumption {
    /// It names no controllers, but is beside the other nodes.
    SideBySide,
    /// Its file is named like a copy and repeats a node, but seems to be meant for another one.
    CopyRuns,
}
