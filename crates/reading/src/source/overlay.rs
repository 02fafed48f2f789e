//! [`Files`] with changes in memory: to see their effect before they are written, and for what an editor has not saved.

use crate::hash::HashMap;
use crate::sort::StableSort as _;

use super::discovery::candidate;
use super::{Candidate, Files, Kind, ReadError, SIZE_LIMIT, path};

/// Other files with changes on top.
pub struct OverlayFiles<'a> {
    under: &'a dyn Files,
    changed: HashMap<String, Vec<u8>>,
    /// Those of `changed` that do not exist without the change.
    new: Vec<String>,
}

impl<'a> OverlayFiles<'a> {
    /// `under`, with the contents of the files in `changed` replaced. Those that do not exist there are added.
    pub fn new(under: &'a dyn Files, changed: HashMap<String, Vec<u8>>) -> OverlayFiles<'a> {
        let mut new: Vec<String> =
            changed.keys().filter(|name| under.kind(name) == Kind::Missing).cloned().collect();
        new.order();
        OverlayFiles { under, changed, new }
    }
}

impl Files for OverlayFiles<'_> {
    fn read(&self, name: &str) -> Result<Vec<u8>, ReadError> {
        let size = |bytes: &Vec<u8>| u64::try_from(bytes.len()).unwrap_or(u64::MAX);
        match self.changed.get(name) {
            Some(bytes) if size(bytes) > SIZE_LIMIT => Err(ReadError::TooLarge(size(bytes))),
            Some(bytes) => Ok(bytes.clone()),
            None => self.under.read(name),
        }
    }

    fn is_executable(&self, name: &str) -> bool {
        self.under.is_executable(name)
    }

    fn kind(&self, name: &str) -> Kind {
        if self.new.iter().any(|new| new == name) { Kind::File } else { self.under.kind(name) }
    }

    fn discover(&self, root: &str) -> (Vec<Candidate>, Vec<(String, ReadError)>) {
        let (mut found, failed) = self.under.discover(root);
        let root = path::normalise(root);
        for name in self.new.iter().filter(|name| path::is_below(name, &root)) {
            let is_known = found.iter().any(|known| known.path == *name);
            if !is_known && !self.under.is_ignored(name) {
                found.extend(candidate(name, *name == root));
            }
        }
        if !self.new.is_empty() {
            found.order();
        }
        (found, failed)
    }

    fn listed(&self, wanted: &dyn Fn(&str) -> bool) -> Vec<String> {
        let mut listed = self.under.listed(wanted);
        let new = self.new.iter().filter(|name| wanted(path::file_name(name)));
        let before = listed.len();
        listed.extend(new.cloned());
        if listed.len() > before {
            listed.order();
        }
        listed
    }

    fn lacks(&self, folder: &str, names: &[&str]) -> bool {
        let is_one = |new: &String| path::parent(new) == folder && names.contains(&path::file_name(new));
        !self.new.iter().any(is_one) && self.under.lacks(folder, names)
    }

    fn target(&self, path: &str) -> Option<String> {
        self.under.target(path)
    }

    fn is_ignored(&self, path: &str) -> bool {
        self.under.is_ignored(path)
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
