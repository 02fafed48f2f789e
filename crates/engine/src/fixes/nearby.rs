//! A part of the files, so that trying a fix in one cluster does not read all others again.

use reading::hash::HashSet;
use reading::source::{Candidate, Files, Kind, ReadError, path};

/// Finds only the files in some folders. Whatever they refer to can still be read.
pub(super) struct Nearby<'f> {
    all: &'f dyn Files,
    folders: HashSet<&'f str>,
}

impl<'f> Nearby<'f> {
    /// The folders of the files with these `names`, and those above them.
    pub(super) fn new(all: &'f dyn Files, names: impl Iterator<Item = &'f str>) -> Nearby<'f> {
        Nearby { all, folders: names.flat_map(path::folders_above).collect() }
    }
}

impl Files for Nearby<'_> {
    fn discover(&self, root: &str) -> (Vec<Candidate>, Vec<(String, ReadError)>) {
        let (mut found, failed) = self.all.discover(root);
        found.retain(|candidate| self.folders.contains(path::parent(&candidate.path)));
        (found, failed)
    }

    fn listed(&self, wanted: &dyn Fn(&str) -> bool) -> Vec<String> {
        let mut listed = self.all.listed(wanted);
        listed.retain(|name| self.folders.contains(path::parent(name)));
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
