//! Records the assumptions that loaders make about the files of a node. They become doubts later, once the nodes exist.

use kraftlint_model::ProcessRef;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::Span;

/// The assumptions made so far.
#[derive(Default)]
pub(crate) struct AssumedFiles {
    /// The inventories whose hosts were assumed to run a play, by folder, each with the text of that assumption.
    pub(crate) inventories: HashMap<String, &'static str>,
    /// The containers that mount their settings from a host path, each with the file that this path is assumed to refer to.
    pub(crate) mounted_files: HashMap<ProcessRef, String>,
    /// The process and anchor of each node whose settings may be changed by a program that was not read.
    pub(crate) rewritten_nodes: HashSet<(Option<ProcessRef>, Span)>,
    /// The locations of the keys that a start script sets to an empty value.
    pub(crate) keys_left_empty: HashSet<Span>,
    /// The files that a mounted host path may refer to, but that were not used because the match is ambiguous.
    pub(crate) perhaps_mounted: HashSet<String>,
    /// The containers whose settings are only a substitute for a file that was not read.
    pub(crate) provisional: HashMap<ProcessRef, ProvisionalSettings>,
}

/// The assumption that a node runs with its variables, although an unread file may replace them.
pub(crate) struct ProvisionalSettings {
    /// The mount that leads to the unread file.
    pub(crate) place: Span,
    /// The text for the user, which starts with "kraftlint assumes that".
    pub(crate) assumption: String,
}
