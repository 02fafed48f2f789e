//! [`Files`] in memory: for tests, rule pages and a language server.

use std::collections::{BTreeMap, BTreeSet};

use super::files::DiscoveredFiles;
use super::{Candidate, Files, Kind, ReadError, path};

/// A folder tree in memory, stored as a map from paths to bytes.
#[derive(Debug, Default, Clone)]
pub struct MemoryFiles {
    files: BTreeMap<String, Vec<u8>>,
    not_executable: BTreeSet<String>,
}

impl MemoryFiles {
    /// Stores `bytes` at `name`.
    pub fn insert(&mut self, name: &str, bytes: impl Into<Vec<u8>>) {
        self.files.insert(path::normalise(name), bytes.into());
    }

    /// Marks the file `name` as not executable. By default, every file is executable.
    pub fn forbid_execution(&mut self, name: &str) {
        self.not_executable.insert(path::normalise(name));
    }

    /// Returns every path with its bytes, in path order.
    pub fn iter(&self) -> impl Iterator<Item = (&str, &[u8])> {
        self.files.iter().map(|(name, bytes)| (name.as_str(), bytes.as_slice()))
    }
}

impl Files for MemoryFiles {
    fn read(&self, name: &str) -> Result<Vec<u8>, ReadError> {
        match self.kind(name) {
            Kind::Directory => Err(ReadError::Directory),
            _ => self.files.get(name).cloned().ok_or(ReadError::Missing),
        }
    }

    fn is_executable(&self, name: &str) -> bool {
        !self.not_executable.contains(name)
    }

    fn kind(&self, name: &str) -> Kind {
        if self.files.contains_key(name) {
            return Kind::File;
        }
        let prefix = if name.is_empty() || name == "." { String::new() } else { format!("{name}/") };
        if self.files.keys().any(|file| file.starts_with(&prefix)) { Kind::Directory } else { Kind::Missing }
    }

    fn listed(&self, wanted: &dyn Fn(&str) -> bool) -> Vec<String> {
        self.files.keys().filter(|name| wanted(path::file_name(name))).cloned().collect()
    }

    fn discover(&self, root: &str) -> DiscoveredFiles {
        let root = path::normalise(root);
        let candidates = self
            .files
            .keys()
            .filter(|name| path::is_below(name, &root))
            .filter_map(|name| Candidate::within_root(name, &root))
            .collect();
        (candidates, Vec::new())
    }
}
