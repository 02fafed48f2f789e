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
    /// Stands for its bytes.
    pub digest: u64,
    /// The lines that concern a node, in their order.
    pub lines: Vec<UnfollowedLine>,
    /// Its bytes, if it has such lines.
    pub content: Option<FileContent>,
    /// Its comments that accept an edit.
    pub reviews: Vec<ReviewComment>,
}

/// A comment `kraftlint: ignore[KL903] REASON`, which says that somebody has reviewed the edit of a command.
#[derive(Debug)]
pub struct ReviewComment {
    /// Stands for its text.
    pub digest: u64,
    /// The lines of that command, from 1.
    pub lines: RangeInclusive<usize>,
}

/// A line that concerns a node.
#[derive(Debug)]
pub struct UnfollowedLine {
    /// From 1.
    pub number: usize,
    /// Stands for its words, which may have a secret.
    pub digest: u64,
    /// Stands for each option such as `--wait`, which `digest` leaves out. It is harmless to add one, but not to remove it.
    pub harmless_options: Vec<u64>,
    /// Why it counts.
    pub reason: LineRelevance,
    /// The nodes that it may be for.
    pub nodes: Arc<Vec<NodeRef>>,
}

/// What a line has to do with a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LineRelevance {
    /// It runs Compose, or gives it options.
    RunsCompose,
    /// It names a data directory, or its volume.
    NamesData,
    /// It calls a task or a script that removes one of these.
    CallsRemoval,
    /// It sets a variable that a node uses, but no known start gets it from there.
    SetsVariable,
    /// It uses a variable whose value is too long to fill in, so it may do any of that.
    LongValue,
}
