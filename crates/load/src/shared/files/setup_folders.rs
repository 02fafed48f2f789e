//! Decides which folders a file can affect, because a repository may have many independent examples side by side.
//!
//! A file's *setup* is the nearest folder above it that has nodes in or below it. The file is assumed not to affect other nodes.

use kraftlint_model::files::folders;
use kraftlint_reading::by_name;
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::source::path;

/// The folders that contain an item of interest, such as a node, directly or in a subfolder.
pub(crate) struct SetupFolders(HashSet<String>);

/// The folders that a set of files can affect, including their subfolders.
#[derive(Default)]
pub(crate) struct SetupReach(HashSet<String>);

impl SetupFolders {
    /// Collects the `folders` of the items of interest, and all of their parents.
    pub(crate) fn from_item_folders<'f>(folders: impl IntoIterator<Item = &'f str>) -> SetupFolders {
        SetupFolders(folders.into_iter().flat_map(path::upwards).map(str::to_owned).collect())
    }

    /// Returns the folders that `files` can affect. A file in a folder such as `docker` also affects the folders next to that one.
    pub(crate) fn affected_by<'f>(&self, files: impl IntoIterator<Item = &'f str>) -> SetupReach {
        let setup = |file| {
            by_name::application_root(folders::setup(file, |folder| self.0.contains(folder))).to_owned()
        };
        SetupReach(files.into_iter().map(setup).collect())
    }
}

impl SetupReach {
    /// Returns `true` if `path` is in or below an affected folder.
    pub(crate) fn covers(&self, path: &str) -> bool {
        path::upwards(path).chain([""]).any(|folder| self.0.contains(folder))
    }
}
