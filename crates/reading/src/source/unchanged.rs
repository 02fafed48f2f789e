//! The source code files that are identical in both revisions of a run, so that a fruitless search in one need not be repeated.

use std::sync::atomic::{AtomicBool, Ordering};

use crate::hash::HashMap;

/// The names of the unchanged files. The flag of a file is set once a search has found nothing relevant in it.
#[derive(Debug, Default)]
pub struct UnchangedFiles(HashMap<String, AtomicBool>);

impl FromIterator<String> for UnchangedFiles {
    fn from_iter<I: IntoIterator<Item = String>>(names: I) -> UnchangedFiles {
        UnchangedFiles(names.into_iter().map(|name| (name, AtomicBool::default())).collect())
    }
}

impl UnchangedFiles {
    /// Returns `true` if the file `name` is the same in both revisions.
    pub fn contains(&self, name: &str) -> bool {
        self.0.contains_key(name)
    }

    /// Records that a search has found nothing relevant in the file `name`. Does nothing if the file has changed.
    pub fn rule_out(&self, name: &str) {
        if let Some(is_ruled_out) = self.0.get(name) {
            is_ruled_out.store(true, Ordering::Relaxed);
        }
    }

    /// Returns `true` if the file `name` is unchanged, and a search has already found nothing relevant in it.
    pub fn is_ruled_out(&self, name: &str) -> bool {
        self.0.get(name).is_some_and(|is_ruled_out| is_ruled_out.load(Ordering::Relaxed))
    }
}
