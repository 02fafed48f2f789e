//! An index of the listed files by file name.
//!
//! Dozens of readers each search for their own file names, and many folders repeat the same names, so each name is tested only once.

use super::listing::FolderListing;
use crate::hash::HashMap;
use crate::source::path;

/// The distinct file names in a set of folders.
#[derive(Debug)]
pub(super) struct FilesByName {
    folders: Vec<Box<str>>,
    /// Each file name, with the indices into `folders` of the folders that contain it.
    names: Vec<(Box<str>, Vec<usize>)>,
}

impl FilesByName {
    /// Builds the index from the path and the listing of each folder.
    pub(super) fn new<'l>(listings: impl Iterator<Item = (&'l str, &'l FolderListing)>) -> FilesByName {
        let mut folders = Vec::new();
        let mut names: HashMap<&str, Vec<usize>> = HashMap::default();
        for (folder, listing) in listings {
            for name in listing.file_names() {
                names.entry(name).or_default().push(folders.len());
            }
            folders.push(folder.into());
        }
        FilesByName {
            folders,
            names: names.into_iter().map(|(name, indices)| (name.into(), indices)).collect(),
        }
    }

    /// Returns the paths of the files whose name is `wanted`, in no particular order.
    pub(super) fn paths(&self, wanted: &dyn Fn(&str) -> bool) -> Vec<String> {
        let mut paths = Vec::new();
        for (name, indices) in self.names.iter().filter(|(name, _)| wanted(name)) {
            let folders = indices.iter().filter_map(|index| self.folders.get(*index));
            paths.extend(folders.map(|folder| path::child(folder, name)));
        }
        paths
    }
}
