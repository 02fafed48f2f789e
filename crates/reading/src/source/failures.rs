//! Records the files that exist, but could not be read.
//!
//! Many searches silently skip such a file. A comparison of revisions must not mistake it for a deleted file, so the failure is
//! recorded at the point where the file is opened.

use std::collections::BTreeMap;
use std::sync::Mutex;

use super::ReadError;
use super::locking::locked;

/// Why each file or folder could not be read, by its path.
pub type UnreadablePaths = BTreeMap<String, ReadError>;

/// A thread-safe record of failed reads.
#[derive(Debug, Default)]
pub(super) struct ReadFailures(Mutex<UnreadablePaths>);

impl ReadFailures {
    /// Records `error`, unless it only says that `path` is missing, is not a regular file, or is outside the roots.
    pub(super) fn add(&self, path: &str, error: &ReadError) {
        if matches!(error, ReadError::Denied | ReadError::TooLarge(_) | ReadError::Other(_)) {
            locked(&self.0).insert(path.to_owned(), error.clone());
        }
    }

    /// Returns a copy of the failures so far.
    pub(super) fn snapshot(&self) -> UnreadablePaths {
        locked(&self.0).clone()
    }
}
