//! Estimates whether a folder is too large to search, without walking all of it.

use std::io::Read as _;
use std::ops::ControlFlow;

use super::DiskFiles;
use super::listing::FolderListing;
use super::walk::{FolderEntry, WalkVisitor};
use crate::source::names::{path_exists, system_path};
use crate::source::{fs, path};

/// Returns `true` if discovery would visit more than `limit` files and folders below `folder`.
pub fn has_more_entries_than(disk: &DiskFiles, folder: &str, limit: usize) -> bool {
    if tracked_file_count(folder).is_some_and(|count| count > limit) {
        return true;
    }

    let mut counter = EntryCounter { count: 0, limit };
    disk.walk(folder, None, &mut counter);
    counter.count > limit
}

/// Returns the number of entries in git's index, if `folder` is the top of a work tree that is fully checked out.
fn tracked_file_count(folder: &str) -> Option<usize> {
    // A sparse checkout has fewer files on the disk than in the index.
    if path_exists(&path::child(folder, ".git/info/sparse-checkout")) {
        return None;
    }

    // The header has a signature, a version and the number of entries, of four bytes each (gitformat-index(5)).
    let mut header = [0; 12];
    fs::File::open(system_path(&path::child(folder, ".git/index"))).ok()?.read_exact(&mut header).ok()?;
    let [b'D', b'I', b'R', b'C', _, _, _, _, count @ ..] = header else { return None };
    usize::try_from(u32::from_be_bytes(count)).ok()
}

/// Counts the entries of a walk, and ends the walk after the folder in which the count exceeds `limit`.
struct EntryCounter {
    count: usize,
    limit: usize,
}

impl WalkVisitor for EntryCounter {
    fn visit(&mut self, _: FolderEntry<'_>) {
        self.count += 1;
    }

    fn finish_folder(&mut self, _: &str, _: FolderListing) -> ControlFlow<()> {
        if self.count > self.limit { ControlFlow::Break(()) } else { ControlFlow::Continue(()) }
    }
}
