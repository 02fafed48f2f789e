//! [`Files`] that discover only a subset, so that loading one cluster does not read the files of all other clusters again.

use super::files::DiscoveredFiles;
use super::{Files, Kind, ReadError};

/// Restricts discovery and listing to some paths. Any file can still be read, since the wanted files may refer to others.
pub struct FilteredFiles<'f, F> {
    inner: &'f dyn Files,
    is_wanted: F,
}

impl<'f, F: Fn(&str) -> bool + Sync> FilteredFiles<'f, F> {
    /// Wraps `inner`, so that only the paths for which `is_wanted` returns `true` are found.
    pub fn new(inner: &'f dyn Files, is_wanted: F) -> FilteredFiles<'f, F> {
        FilteredFiles { inner, is_wanted }
    }
}

impl<F: Fn(&str) -> bool + Sync> Files for FilteredFiles<'_, F> {
    fn discover(&self, root: &str) -> DiscoveredFiles {
        let (mut candidates, mut failed) = self.inner.discover(root);
        candidates.retain(|candidate| (self.is_wanted)(&candidate.path));
        failed.retain(|(name, _)| (self.is_wanted)(name));
        (candidates, failed)
    }

    fn listed(&self, wanted: &dyn Fn(&str) -> bool) -> Vec<String> {
        let mut listed = self.inner.listed(wanted);
        listed.retain(|name| (self.is_wanted)(name));
        listed
    }

    fn read(&self, name: &str) -> Result<Vec<u8>, ReadError> {
        self.inner.read(name)
    }

    fn is_small_text(&self, name: &str) -> bool {
        self.inner.is_small_text(name)
    }

    fn kind(&self, name: &str) -> Kind {
        self.inner.kind(name)
    }

    fn lacks(&self, folder: &str, names: &[&str]) -> bool {
        self.inner.lacks(folder, names)
    }

    fn target(&self, name: &str) -> Option<String> {
        self.inner.target(name)
    }

    fn is_executable(&self, name: &str) -> bool {
        self.inner.is_executable(name)
    }

    fn is_ignored(&self, name: &str) -> bool {
        self.inner.is_ignored(name)
    }
}
