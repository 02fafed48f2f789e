//! [`Files`] with changes in memory, such as fixes that are not written yet, or an editor's unsaved buffers.

use super::files::DiscoveredFiles;
use super::{Candidate, Files, Kind, ReadError, SIZE_LIMIT, path};
use crate::hash::HashMap;
use crate::sort::StableSort as _;

/// Wraps other [`Files`], and replaces or adds the contents of some files.
pub struct OverlayFiles<'a> {
    base: &'a dyn Files,
    /// The new contents, by path.
    changed: HashMap<String, Vec<u8>>,
    /// The sorted paths in `changed` that do not exist in `base`.
    added: Vec<String>,
}

impl<'a> OverlayFiles<'a> {
    /// Puts the `changed` contents on top of `base`. Files that do not exist in `base` are added.
    pub fn new(base: &'a dyn Files, changed: HashMap<String, Vec<u8>>) -> OverlayFiles<'a> {
        let mut added: Vec<String> =
            changed.keys().filter(|name| base.kind(name) == Kind::Missing).cloned().collect();
        added.order();
        OverlayFiles { base, changed, added }
    }
}

impl Files for OverlayFiles<'_> {
    fn read(&self, name: &str) -> Result<Vec<u8>, ReadError> {
        let Some(bytes) = self.changed.get(name) else { return self.base.read(name) };
        let size = u64::try_from(bytes.len()).unwrap_or(u64::MAX);
        if size > SIZE_LIMIT {
            return Err(ReadError::TooLarge(size));
        }
        Ok(bytes.clone())
    }

    fn is_executable(&self, name: &str) -> bool {
        self.base.is_executable(name)
    }

    fn is_small_text(&self, name: &str) -> bool {
        self.changed.contains_key(name) || self.base.is_small_text(name)
    }

    fn kind(&self, name: &str) -> Kind {
        if self.added.iter().any(|added| added == name) { Kind::File } else { self.base.kind(name) }
    }

    fn discover(&self, root: &str) -> DiscoveredFiles {
        let (mut candidates, failed) = self.base.discover(root);
        let root = path::normalise(root);
        for name in self.added.iter().filter(|name| path::is_below(name, &root)) {
            let is_discovered = candidates.iter().any(|candidate| candidate.path == *name);
            if !is_discovered && !self.base.is_ignored(name) {
                candidates.extend(Candidate::within_root(name, &root));
            }
        }
        if !self.added.is_empty() {
            candidates.order();
        }
        (candidates, failed)
    }

    fn listed(&self, wanted: &dyn Fn(&str) -> bool) -> Vec<String> {
        let mut listed = self.base.listed(wanted);
        let added = self.added.iter().filter(|name| wanted(path::file_name(name)));
        let base_count = listed.len();
        listed.extend(added.cloned());
        if listed.len() > base_count {
            listed.order();
        }
        listed
    }

    fn lacks(&self, folder: &str, names: &[&str]) -> bool {
        let is_asked_for =
            |file: &String| path::parent(file) == folder && names.contains(&path::file_name(file));
        !self.added.iter().any(is_asked_for) && self.base.lacks(folder, names)
    }

    fn target(&self, path: &str) -> Option<String> {
        self.base.target(path)
    }

    fn is_ignored(&self, path: &str) -> bool {
        self.base.is_ignored(path)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::source::MemoryFiles;

    #[test]
    fn a_new_file_exists() {
        let mut disk = MemoryFiles::default();
        disk.insert("a/compose.yml", "old");
        let changed = ["a/compose.yml", "b/compose.yml"].map(|name| (name.to_owned(), b"new".to_vec()));
        let files = OverlayFiles::new(&disk, changed.into_iter().collect());
        let found: Vec<String> = files.discover(".").0.into_iter().map(|c| c.path).collect();
        assert_eq!(found, ["a/compose.yml", "b/compose.yml"]);
        assert_eq!(files.listed(&|name| name == "compose.yml"), found);
        assert_eq!((files.kind("b/compose.yml"), files.kind("c")), (Kind::File, Kind::Missing));
        assert_eq!(files.read("a/compose.yml"), Ok(b"new".to_vec()));
    }
}
