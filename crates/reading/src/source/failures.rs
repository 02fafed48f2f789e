//! The files that are there, but could not be read.
//!
//! Dozens of searches skip such a file. A comparison must not take it for absent, so it is recorded where it is opened.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

use super::ReadError;

/// Why each file or folder could not be read, by its path.
pub type UnreadablePaths = BTreeMap<String, ReadError>;

#[derive(Debug, Default)]
pub(super) struct ReadFailures(Mutex<UnreadablePaths>);

impl ReadFailures {
    pub(super) fn add(&self, path: &str, why: &ReadError) {
        if matches!(why, ReadError::Denied | ReadError::TooLarge(_) | ReadError::Other(_)) {
            self.0.lock().unwrap_or_else(PoisonError::into_inner).insert(path.to_owned(), why.clone());
        }
    }

    pub(super) fn all(&self) -> UnreadablePaths {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }
}
