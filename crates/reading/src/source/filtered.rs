//! A part of the files, so that a question about one cluster does not read all others again.

use super::{Candidate, Files, Kind, ReadError};

/// Finds only some of the files. Whatever they refer to can still be read.
pub struct FilteredFiles<'f, F> {
    all: &'f dyn Files,
    is_wanted: F,
}

impl<'f, F: Fn(&str) -> bool + Sync> FilteredFiles<'f, F> {
    /// Those of `all` whose path `is_wanted`.
    pub fn new(all: &'f dyn Files, is_wanted: F) -> FilteredFiles<'f, F> {
        FilteredFiles { all, is_wanted }
    }
}

impl<F: Fn(&str) -> bool + Sync> Files for FilteredFiles<'_, F> {
    fn discover(&self, root: &str) -> (Vec<Candidate>, Vec<(String, ReadError)>) {
        let (mut found, mut failed) = self.all.discover(root);
        found.retain(|candidate| (self.is_wanted)(&candidate.path));
        failed.retain(|(name, _)| (self.is_wanted)(name));
        (found, failed)
    }

    fn listed(&self, wanted: &dyn Fn(&str) -> bool) -> Vec<String> {
        let mut listed = self.all.listed(wanted);
        listed.retain(|name| (self.is_wanted)(name));
        listed
    }

    fn read(&self, name: &str) -> Result<Vec<u8>, ReadError> {
        self.all.read(name)
    }

    fn kind(&self, name: &str) -> Kind {
        self.all.kind(name)
    }

    fn lacks(&self, folder: &str, names: &[&str]) -> bool {
        self.all.lacks(folder, names)
    }

    fn target(&self, name: &str) -> Option<String> {
        self.all.target(name)
    }

    fn is_executable(&self, name: &str) -> bool {
        self.all.is_executable(name)
    }

    fn is_ignored(&self, name: &str) -> bool {
        self.all.is_ignored(name)
    }
}
