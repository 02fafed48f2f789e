//! Lines that may affect a cluster, found by a text search in files that kraftlint does not interpret.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::sync::Arc;

use crate::table::NodeRef;
use kraftlint_reading::source::FileContent;

/// Every file that was searched, by its path.
pub type UnfollowedFiles = BTreeMap<String, SearchedFile>;

/// What the search found in one file.
#[derive(Debug)]
pub struct SearchedFile {
    /// A digest of the file's bytes.
    pub digest: u64,
    /// The lines that concern a node, in their order.
    pub lines: Vec<UnfollowedLine>,
    /// The content of the file, if `lines` is not empty.
    pub content: Option<FileContent>,
    /// The comments that accept an edit.
    pub reviews: Vec<ReviewComment>,
}

/// A comment `kraftlint: ignore[KL903] REASON`, which says that somebody has reviewed the edit of a command.
#[derive(Debug)]
pub struct ReviewComment {
    /// A digest of the comment's text.
    pub digest: u64,
    /// The 1-based line numbers of the reviewed command.
    pub lines: RangeInclusive<usize>,
}

/// A line that concerns a node.
#[derive(Debug)]
pub struct UnfollowedLine {
    /// The 1-based line number.
    pub number: usize,
    /// A digest of the line's words, which may contain a secret.
    pub digest: u64,
    /// A digest of each option such as `--wait`, which `digest` leaves out. Adding such an option is harmless, but removing one is not.
    pub harmless_options: Vec<u64>,
    pub reason: LineRelevance,
    /// The nodes that the line may affect.
    pub nodes: Arc<Vec<NodeRef>>,
}

/// What a line has to do with a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LineRelevance {
    /// The line calls one of Kafka's admin tools, to alter or delete something.
    RunsAdminTool,
    /// The line sets the retention or the cleanup policy of a topic in Terraform.
    SetsRetention,
    /// The line changes the working directory of a `docker run` that mounts the data by a relative path.
    ChangesFolder,
    /// The line runs Compose, or gives it options.
    RunsCompose,
    /// The line names a data directory, or its volume.
    NamesData,
    /// The line calls a task or a script that removes a data directory or its volume.
    CallsRemoval,
    /// The line sets a variable that a node uses, but no known `docker compose` command gets the variable from that line.
    SetsVariable,
    /// The line uses a variable whose value is too long to substitute, so it may do anything.
    LongValue,
}
