//! Sorts the entries of one folder tree into candidates, links and failures.

use std::io;
use std::ops::ControlFlow;
use std::path::Path;

use super::SearchResults;
use crate::source::disk::listing::FolderListing;
use crate::source::disk::walk::{EntryVisibility, FolderEntry, WalkVisitor};
use crate::source::disk::{DiskFiles, FolderFacts};
use crate::source::glob::EntryType;
use crate::source::locking::locked;
use crate::source::{Candidate, ReadError, Role, native, tracking_unknown_error};

/// Adds the files below the folder `root` to `results`, and returns the links there, which are not followed.
pub(super) fn collect_tree(
    disk: &DiskFiles,
    root: &str,
    real_root: &Path,
    results: &mut SearchResults,
) -> Vec<String> {
    let mut collector = TreeCollector {
        disk,
        root,
        is_inside_roots: disk.is_inside_roots(real_root),
        results,
        links: Vec::new(),
        unreadable_folders: Vec::new(),
    };
    disk.walk(root, disk.ignored_root_around(&native::from_system(real_root)), &mut collector);

    for (folder, error) in &collector.unreadable_folders {
        disk.failures.add(folder, error);
    }
    collector.results.failed.append(&mut collector.unreadable_folders);
    collector.links
}

/// The state of [`collect_tree`] during its walk.
struct TreeCollector<'a> {
    disk: &'a DiskFiles,
    root: &'a str,
    /// Whether `root` is inside the roots of the run. The same holds for every folder of the walk, which follows no links.
    is_inside_roots: bool,
    results: &'a mut SearchResults,
    links: Vec<String>,
    unreadable_folders: Vec<(String, ReadError)>,
}

impl WalkVisitor for TreeCollector<'_> {
    fn should_skip(&self, path: &str, entry_type: EntryType) -> bool {
        is_left_out(self.disk, self.root, path, entry_type)
    }

    fn visit(&mut self, entry: FolderEntry<'_>) {
        if entry.visibility == EntryVisibility::TrackingUnknown {
            SkippedFileReporter { disk: self.disk, root: self.root, failed: &mut self.results.failed }
                .visit(entry);
            return;
        }
        if entry.file_type.is_symlink() {
            self.links.push(entry.path.to_owned());
            return;
        }

        let Some(candidate) = Candidate::found_in_folder(entry.path) else { return };
        if entry.visibility == EntryVisibility::HiddenByUser {
            self.results.hidden_by_user.push(candidate);
        } else if entry.file_type.is_file() {
            self.results.candidates.push(candidate);
        } else if !entry.file_type.is_dir() {
            self.results.failed.push((entry.path.to_owned(), ReadError::NotRegular));
        } else if candidate.role == Role::Properties {
            // A folder named `server.properties` is reported. Other folders, such as `kafka.service`, are only searched.
            self.results.failed.push((entry.path.to_owned(), ReadError::Directory));
        }
    }

    fn finish_folder(&mut self, folder: &str, listing: FolderListing) -> ControlFlow<()> {
        let mut folders = locked(&self.disk.folders);
        let facts = FolderFacts { is_inside_roots: self.is_inside_roots, listing: Some(listing) };
        folders.insert(folder.to_owned(), facts);
        // The index of file names lacks this folder, so it must be rebuilt.
        *locked(&self.disk.files_by_name) = None;
        ControlFlow::Continue(())
    }

    fn report_unreadable(&mut self, folder: &str, error: io::Error) {
        self.unreadable_folders.push((folder.to_owned(), ReadError::from_io(error)));
    }
}

/// Reports the files that were skipped because git failed to say whether it tracks them. Loading decides which of them may be nodes.
struct SkippedFileReporter<'a> {
    disk: &'a DiskFiles,
    root: &'a str,
    failed: &'a mut Vec<(String, ReadError)>,
}

impl WalkVisitor for SkippedFileReporter<'_> {
    fn should_skip(&self, path: &str, entry_type: EntryType) -> bool {
        is_left_out(self.disk, self.root, path, entry_type)
    }

    fn visit(&mut self, entry: FolderEntry<'_>) {
        if entry.file_type.is_file() {
            self.failed.push((entry.path.to_owned(), tracking_unknown_error()));
        } else if entry.file_type.is_dir() && entry.visibility == EntryVisibility::TrackingUnknown {
            // The walk that found this folder does not enter it.
            self.disk.walk(entry.path, None, self);
        }
    }
}

/// Returns `true` if the user excludes the entry `path` below `root`, or only wants the files of a commit that will not have it.
fn is_left_out(disk: &DiskFiles, root: &str, path: &str, entry_type: EntryType) -> bool {
    disk.excluded.matches_entry(root, path, entry_type)
        || disk
            .untracked
            .as_ref()
            .is_some_and(|untracked| untracked.is_skipped_by_discovery(root, path, entry_type))
}
