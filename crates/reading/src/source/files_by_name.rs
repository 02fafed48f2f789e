//! The listed files by their names. Dozens of readers ask for theirs, and many folders have the same names.

use super::path;
use super::walk::FolderListing;
use crate::hash::HashMap;

#[derive(Debug)]
pub(super) struct FilesByName {
    folders: Vec<Box<str>>,
    /// Each name, with the positions of the folders that have it.
    names: Vec<(Box<str>, Vec<usize>)>,
}

impl FilesByName {
    pub(super) fn of<'l>(listings: impl Iterator<Item = (&'l str, &'l FolderListing)>) -> FilesByName {
        let mut folders = Vec::new();
        let mut names: HashMap<&str, Vec<usize>> = HashMap::default();
        for (folder, listing) in listings {
            for name in listing.files() {
                names.entry(name).or_default().push(folders.len());
            }
            folders.push(folder.into());
        }
        FilesByName { folders, names: names.into_iter().map(|(name, all)| (name.into(), all)).collect() }
    }

    pub(super) fn paths(&self, wanted: &dyn Fn(&str) -> bool) -> Vec<String> {
        let mut paths = Vec::new();
        for (name, positions) in self.names.iter().filter(|(name, _)| wanted(name)) {
            let folders = positions.iter().filter_map(|at| self.folders.get(*at));
            paths.extend(folders.map(|folder| path::child(folder, name)));
        }
        paths
    }
}
