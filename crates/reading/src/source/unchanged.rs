//! The source files that are the same in the revisions of a run. What a search has learnt in one holds for the other.

use std::sync::atomic::{AtomicBool, Ordering};

use crate::hash::HashMap;

/// By their names. Each has a mark for "it has nothing that matters".
#[derive(Debug, Default)]
pub struct UnchangedFiles(HashMap<String, AtomicBool>);

impl FromIterator<String> for UnchangedFiles {
    fn from_iter<I: IntoIterator<Item = String>>(names: I) -> UnchangedFiles {
        UnchangedFiles(names.into_iter().map(|name| (name, AtomicBool::default())).collect())
    }
}

impl UnchangedFiles {
    /// Is it one of them?
    pub fn has(&self, name: &str) -> bool {
        self.0.contains_key(name)
    }

    /// Records that a search has found nothing in this file, if it is one of them.
    pub fn rule_out(&self, name: &str) {
        if let Some(mark) = self.0.get(name) {
            mark.store(true, Ordering::Relaxed);
        }
    }

    /// Was that recorded?
    pub fn is_ruled_out(&self, name: &str) -> bool {
        self.0.get(name).is_some_and(|mark| mark.load(Ordering::Relaxed))
    }
}
