//! Supports findings about something that a change has deleted.
//!
//! Such a finding points into a file of the earlier revision, where no ignore comment can be written. The user accepts
//! it with a line in a list of accepted deletions instead.

use super::code::Code;
use kraftlint_model::ClusterRef;
use kraftlint_model::diff::accepted_deletions::{AcceptedDeletions, DELETIONS_FILE_NAME};
use kraftlint_reading::source::{File, path};

/// The suffix on the name of a file that is shown as it was before the change, with its earlier line numbers.
pub(crate) const EARLIER_FILE_SUFFIX: &str = " (before)";

/// Returns the name of `file` without the suffix ` (before)`.
pub fn real_name(file: &File) -> &str {
    file.name().strip_suffix(EARLIER_FILE_SUFFIX).unwrap_or(file.name())
}

/// Something that only the earlier revision has, and how to accept its deletion.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DeletedItem {
    /// The path of the list of accepted deletions. The file may not exist yet.
    pub list: String,
    /// The cluster in the earlier revision, if the whole cluster is deleted.
    pub cluster: Option<ClusterRef>,
    code: Code,
    /// The path and name of the item, relative to the folder of the list.
    name: String,
    /// The path and name of the item without its stage. A line with this name accepts the deletion in all stages.
    pub(crate) in_all_stages: Option<String>,
    /// The path and name of the item in each [former stage](kraftlint_model::compose::stage::Stages::former_stages).
    pub(crate) in_former_stages: Vec<String>,
}

impl DeletedItem {
    /// Creates the item for `subject`, which is a folder followed by a name, such as `deploy/kafka3`. The item belongs
    /// to the first of the `lists` whose folder contains it, or else to a list in the root folder.
    pub(crate) fn new(code: Code, subject: &str, lists: &AcceptedDeletions) -> DeletedItem {
        let folder = lists.folders.iter().find(|folder| path::is_below(subject, folder));
        let relative = folder.and_then(|folder| subject.strip_prefix(folder.as_str()));
        let name = relative.map_or(subject, |relative| relative.trim_start_matches('/'));
        DeletedItem {
            list: path::child(folder.map_or("", String::as_str), DELETIONS_FILE_NAME),
            cluster: None,
            in_all_stages: None,
            in_former_stages: Vec::new(),
            code,
            // In the list, a line break would start another entry, and `: ` would start the reason.
            name: name.replace(char::is_control, "").replace(": ", ":"),
        }
    }

    /// Returns the line for the list that accepts the deletion: `CODE name: reason`.
    pub fn line(&self, reason: &str) -> String {
        format!("{} {}: {reason}", self.code.id(), self.name)
    }

    /// Returns the full path and name of the item, which do not depend on the list that it belongs to.
    pub(crate) fn subject(&self) -> String {
        path::join(path::parent(&self.list), &self.name)
    }
}
