//! Which folders a file speaks for. A repository may have many examples side by side.
//!
//! A file's *setup* is the nearest folder above it that has nodes below it. The file says nothing about other nodes.

use kraftlint_model::files::folders;
use kraftlint_reading::by_name;
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::source::path;

/// The folders that have one of the things in question, in them or below.
pub(crate) struct SetupFolders(HashSet<String>);

/// The setups of some files.
#[derive(Default)]
pub(crate) struct SetupReach(HashSet<String>);

impl SetupFolders {
    pub(crate) fn around<'f>(folders: impl IntoIterator<Item = &'f str>) -> SetupFolders {
        SetupFolders(folders.into_iter().flat_map(path::upwards).map(str::to_owned).collect())
    }

    /// A file in a folder such as `docker` also speaks for those beside it.
    pub(crate) fn reach<'f>(&self, files: impl IntoIterator<Item = &'f str>) -> SetupReach {
        let setup = |file| by_name::home(folders::setup(file, |folder| self.0.contains(folder))).to_owned();
        SetupReach(files.into_iter().map(setup).collect())
    }
}

impl SetupReach {
    pub(crate) fn covers(&self, path: &str) -> bool {
        path::upwards(path).chain([""]).any(|folder| self.0.contains(folder))
    }
}
