//! What the files that the user has saved from running nodes (`kraftlint-nodes/`) add to the model. They replace what kraftlint could
//! not read. A saved file has the final settings, with no template or variable left.

use std::collections::BTreeMap;

use crate::table::NodeRef;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::{FileId, Span};

/// The name of the folder with the saved files, which has one subfolder for each node.
pub const SNAPSHOT_FOLDER: &str = "kraftlint-nodes";

/// The settings that decide whether a cluster forms and accepts messages. Saved files are compared with the source files on these keys.
pub const CORE_KEYS: [&str; 8] = [
    "node.id",
    "process.roles",
    "controller.quorum.voters",
    "controller.quorum.bootstrap.servers",
    "controller.listener.names",
    "inter.broker.listener.name",
    "message.max.bytes",
    "listeners",
];

/// What the saved files have added to the model.
#[derive(Debug, Default)]
pub struct NodeSnapshots {
    /// All saved files. They are copies, so editing them changes no node.
    pub files: HashSet<FileId>,
    /// The settings in which the saved files contradict the other files.
    pub differences: Vec<SnapshotDifference>,
    /// The locations of the Bitnami releases that saved files stand in for.
    pub charts: HashSet<Span>,
    /// For each folder with a deployment that was not read, or only in part: a saved node that takes its place.
    pub successors: HashMap<String, NodeRef>,
    /// The hashes of saved files and their sources, by the path of each [`SNAPSHOT_FOLDER`]. Only collected when two revisions are
    /// compared.
    pub digests: HashMap<String, FileDigests>,
    /// The saved files that have not changed since the earlier revision, each with the name of a source file that has.
    pub outdated: HashMap<FileId, String>,
}

/// Which files the nodes get their values from.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SnapshotView {
    /// The saved files fill in what the source files leave unknown. The report is about this view.
    Both,
    /// The saved files are left out.
    Source,
    /// The saved files override the source files.
    Saved,
}

/// Hashes of the contents of files, by their names.
#[derive(Debug, Default)]
pub struct FileDigests {
    /// The saved files.
    pub saved: BTreeMap<String, u64>,
    /// The files from which the saved nodes may have been deployed.
    pub sources: BTreeMap<String, u64>,
}

/// A setting among the [`CORE_KEYS`] whose value in the saved file of a node differs from that in the source files.
#[derive(Debug)]
pub struct SnapshotDifference {
    pub node: NodeRef,
    pub key: &'static str,
    /// The value in the source files, or the node's anchor if they do not set the key.
    pub written: Span,
    /// The value in the saved file, or the file's first setting if it does not set the key.
    pub saved: Span,
}
