//! The deletions that the user has accepted. Something that was deleted has no line for an ignore comment, so a separate file lists it.

use kraftlint_reading::source::path;

/// The name of the file that lists accepted deletions. Its lines read `KL971 prod/orders: reason`.
pub const DELETIONS_FILE_NAME: &str = ".kraftlint-deletions";

/// The accepted deletions of a run.
#[derive(Debug, Default)]
pub struct AcceptedDeletions {
    /// The entries of all lists.
    pub accepted: Vec<AcceptedDeletion>,
    /// The checked folders. A newly accepted deletion is added to the list in one of them.
    pub folders: Vec<String>,
}

/// One line of a list.
#[derive(Debug, PartialEq, Eq, Hash)]
pub struct AcceptedDeletion {
    /// The code of the rule.
    pub code: String,
    /// The name of what is deleted, joined to the folder of the list, such as `prod/orders`.
    pub subject: String,
    /// Why the deletion is safe.
    pub reason: String,
}

impl AcceptedDeletion {
    /// Parses a line of the list in `folder`. Returns `None` if the line lacks a code, a name or a reason.
    pub fn parse(line: &str, folder: &str) -> Option<AcceptedDeletion> {
        let (entry, reason) = line.trim().split_once(": ")?;
        let (code, name) = entry.split_once(' ')?;
        Some(AcceptedDeletion {
            code: code.to_owned(),
            subject: path::join(folder, name.trim()),
            reason: reason.trim().to_owned(),
        })
    }
}
