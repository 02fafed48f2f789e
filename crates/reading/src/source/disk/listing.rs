//! The entries of one folder. Discovery keeps these listings, so that later lookups of missing files need no disk access.

use std::io;

use crate::sort::StableSort as _;
use crate::source::fs::{self, FileType};
use crate::source::glob::EntryType;
use crate::source::names::{self, system_path};

/// The entries of one folder, sorted by name.
#[derive(Debug, Default)]
pub(super) struct FolderListing(Vec<ListedEntry>);

impl FolderListing {
    /// Reads the entries of `folder` from the disk.
    pub(super) fn read(folder: &str) -> io::Result<FolderListing> {
        let mut entries = Vec::new();
        for entry in fs::read_dir(system_path(folder))? {
            let entry = entry?;
            let name = names::to_text(entry.file_name()).into_boxed_str();
            entries.push(ListedEntry { name, file_type: entry.file_type()?, matches_dot_ignore: false });
        }
        entries.order_by(|a, b| a.name.cmp(&b.name));
        Ok(FolderListing(entries))
    }

    /// Returns the type of the entry `name`, without following links, or `None` if there is no such entry.
    pub(super) fn file_type(&self, name: &str) -> Option<FileType> {
        let index = self.0.binary_search_by(|entry| (*entry.name).cmp(name)).ok()?;
        self.0.get(index).map(|entry| entry.file_type)
    }

    /// Returns the names of the entries that are not folders, and that `.ignore` does not match.
    pub(super) fn file_names(&self) -> impl Iterator<Item = &str> {
        self.0
            .iter()
            .filter(|entry| !entry.file_type.is_dir() && !entry.matches_dot_ignore)
            .map(|entry| &*entry.name)
    }

    pub(super) fn entries_mut(&mut self) -> &mut [ListedEntry] {
        &mut self.0
    }
}

/// A file, folder or link in a [`FolderListing`].
#[derive(Debug)]
pub(super) struct ListedEntry {
    pub(super) name: Box<str>,
    pub(super) file_type: FileType,
    /// Whether a `.ignore` file hides the entry. The walk sets this when it reaches the entry.
    pub(super) matches_dot_ignore: bool,
}

impl ListedEntry {
    /// Returns how patterns treat the entry.
    pub(super) fn entry_type(&self) -> EntryType {
        if self.file_type.is_dir() { EntryType::Folder } else { EntryType::File }
    }
}
