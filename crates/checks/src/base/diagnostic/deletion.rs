//! What a finding needs if nothing is left of its subject.

use super::code::Code;
use kraftlint_model::ClusterRef;
use kraftlint_model::diff::accepted_deletions::{AcceptedDeletions, DELETIONS_FILE_NAME};
use kraftlint_reading::source::{File, path};

/// Ends the name of a file that is shown as it was before the change. Its lines are not those of today.
pub(crate) const EARLIER: &str = " (before)";

/// The name of a file without that mark.
pub fn real_name(file: &File) -> &str {
    file.name().strip_suffix(EARLIER).unwrap_or(file.name())
}

/// Something that only the earlier files have. A line in a list accepts that, in place of a comment.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DeletedItem {
    /// The path of that list, which may not exist yet.
    pub list: String,
    /// The cluster of the earlier revision, if all of it is gone.
    pub cluster: Option<ClusterRef>,
    code: Code,
    /// What is deleted, as seen from the list.
    name: String,
    /// Its folder and name without the stage. A line about that accepts it in all stages.
    pub(crate) in_all_stages: Option<String>,
}

impl DeletedItem {
    /// `subject` is the folder of what is deleted, with its name.
    pub(crate) fn new(code: Code, subject: &str, lists: &AcceptedDeletions) -> DeletedItem {
        let folder = lists.folders.iter().find(|folder| path::is_below(subject, folder));
        let below = folder.and_then(|folder| subject.strip_prefix(folder.as_str()));
        let name = below.map_or(subject, |below| below.trim_start_matches('/'));
        DeletedItem {
            list: path::child(folder.map_or("", String::as_str), DELETIONS_FILE_NAME),
            cluster: None,
            in_all_stages: None,
            code,
            // It has to stay one entry on one line.
            name: name.replace(char::is_control, "").replace(": ", ":"),
        }
    }

    /// The line that accepts it.
    pub fn line(&self, reason: &str) -> String {
        format!("{} {}: {reason}", self.code.id(), self.name)
    }

    /// What that line is about, in whichever list it is.
    pub(crate) fn subject(&self) -> String {
        path::join(path::parent(&self.list), &self.name)
    }
}
