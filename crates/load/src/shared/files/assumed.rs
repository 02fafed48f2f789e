//! Where platforms have assumed which files a node gets. The nodes come later, and with them the doubts.

use kraftlint_model::ProcessRef;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::{FileId, Span};

#[derive(Default)]
pub(crate) struct AssumedFiles {
    /// The folders of the inventories whose hosts were chosen for a play, each with that assumption.
    pub(crate) inventories: HashMap<String, &'static str>,
    /// The containers that mount their settings by a path on the host, each with the end of that path.
    pub(crate) mounts: HashMap<ProcessRef, String>,
    /// The processes and anchors of the nodes whose settings an unread program may change.
    pub(crate) rewritten: HashSet<(Option<ProcessRef>, Span)>,
    /// The keys to which a start script gives an empty value.
    pub(crate) left_empty: HashSet<Span>,
    /// The files that such a path may mean, although it was not followed.
    pub(crate) perhaps_mounted: HashSet<String>,
    /// The containers with settings that only stand in for a file which was not read.
    pub(crate) provisional: HashMap<ProcessRef, Vec<ProvisionalSettings>>,
}

/// Settings that a node is checked with, although a file that was not read may have others.
pub(crate) struct ProvisionalSettings {
    /// The example that has them. Without one, they are all variables of the container.
    pub(crate) file: Option<FileId>,
    /// The `env_file` or the mount that leads to the unread file.
    pub(crate) place: Span,
    /// `kraftlint assumes that …`
    pub(crate) assumption: String,
}
