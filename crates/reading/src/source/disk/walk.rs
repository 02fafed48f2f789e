//! Walks a folder tree, skipping generated folders, the paths that `.ignore` matches, and the untracked files that git ignores.

use std::io;
use std::ops::ControlFlow;
use std::path::Path;

use super::DiskFiles;
use super::listing::{FolderListing, ListedEntry};
use crate::source::fs::{self, FileType};
use crate::source::generated::{is_generated, is_ignored_build_output};
use crate::source::glob::EntryType;
use crate::source::ignore::{IgnoreRules, IgnoreStatus, IgnoredRoot};
use crate::source::ignore_files::IgnoreFiles;
use crate::source::names::{path_exists, system_path};
use crate::source::{native, path};

/// Receives the entries and folders of a walk.
pub(super) trait WalkVisitor {
    /// Returns `true` to skip an entry, along with everything below it.
    fn should_skip(&self, _path: &str, _entry_type: EntryType) -> bool {
        false
    }

    /// Handles an entry that was not skipped.
    fn visit(&mut self, entry: FolderEntry<'_>);

    /// Takes the listing of a folder after its entries were visited. `Break` ends the walk.
    fn finish_folder(&mut self, _folder: &str, _listing: FolderListing) -> ControlFlow<()> {
        ControlFlow::Continue(())
    }

    /// Handles a folder that could not be listed.
    fn report_unreadable(&mut self, _folder: &str, _error: io::Error) {}
}

/// A file or folder that the repository is not known to ignore.
pub(super) struct FolderEntry<'a> {
    /// The normalised path.
    pub(super) path: &'a str,
    /// The type, without following links.
    pub(super) file_type: FileType,
    pub(super) visibility: EntryVisibility,
}

/// How git's ignore files affect an entry that the walk visits.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum EntryVisibility {
    /// The entry is not ignored.
    Visible,
    /// The repository ignores the entry unless git tracks it, and git has failed to say. The walk does not enter such a folder.
    TrackingUnknown,
    /// The entry is an untracked file that only the user's global ignore file hides.
    HiddenByUser,
}

/// A folder that the walk has found, with the ignore files that apply to it.
struct PendingFolder<'d> {
    path: String,
    rules: IgnoreRules<'d>,
    /// The status of the folder itself, which its entries inherit.
    status: IgnoreStatus,
}

impl DiskFiles {
    /// Passes everything below the folder `root` to `visitor`. Links are not followed.
    ///
    /// Patterns that hide all of `ignored_root` are disregarded.
    pub(super) fn walk(
        &self,
        root: &str,
        ignored_root: Option<&IgnoredRoot>,
        visitor: &mut impl WalkVisitor,
    ) {
        let real_root = fs::canonicalize(system_path(root)).unwrap_or_default();
        let rules = self.rules_above(&real_root, ignored_root);
        let mut pending =
            vec![PendingFolder { path: root.to_owned(), rules, status: IgnoreStatus::NotIgnored }];
        // The real path of the current entry. All entries share this buffer.
        let mut real_path = String::new();

        while let Some(mut folder) = pending.pop() {
            let mut listing = match FolderListing::read(&folder.path) {
                Ok(listing) => listing,
                Err(error) => {
                    visitor.report_unreadable(&folder.path, error);
                    continue;
                }
            };

            let below_root = folder.path.strip_prefix(root).unwrap_or(&folder.path).trim_start_matches('/');
            let real_folder = if below_root.is_empty() {
                real_root.clone()
            } else {
                real_root.join(system_path(below_root))
            };
            self.load_ignore_files(&mut folder, &real_folder, &listing);

            let real_folder = native::from_system(&real_folder);
            for entry in listing.entries_mut() {
                real_path.clear();
                real_path.extend([real_folder.trim_end_matches('/'), "/", &*entry.name]);
                if let Some(subfolder) = self.visit_entry(&folder, entry, &real_path, visitor) {
                    pending.push(subfolder);
                }
            }
            if visitor.finish_folder(&folder.path, listing).is_break() {
                return;
            }
        }
    }

    /// Returns the ignore files above `real_root`, up to the top of its git work tree. Outside a work tree, there are none.
    fn rules_above<'r>(&self, real_root: &Path, ignored_root: Option<&'r IgnoredRoot>) -> IgnoreRules<'r> {
        let levels_to_top = real_root.ancestors().position(|folder| fs::exists(folder.join(".git")));
        let above = real_root.ancestors().skip(1).take(levels_to_top.unwrap_or(0));
        IgnoreRules::new(above.map(|folder| self.ignore_files.in_folder(folder)), ignored_root)
    }

    /// Adds the ignore files in `folder` to its rules.
    fn load_ignore_files(&self, folder: &mut PendingFolder<'_>, real_folder: &Path, listing: &FolderListing) {
        if IgnoreFiles::RELEVANT_ENTRIES.iter().any(|name| listing.file_type(name).is_some()) {
            folder.rules.enter(self.ignore_files.in_folder(real_folder));
        }
        // The patterns of a project do not apply inside its submodules.
        if listing.file_type(".git").is_some() {
            folder.status = IgnoreStatus::NotIgnored;
        }
    }

    /// Passes `entry` to `visitor` unless it is skipped. Returns the entry if it is a subfolder that the walk must enter.
    fn visit_entry<'d>(
        &self,
        folder: &PendingFolder<'d>,
        entry: &mut ListedEntry,
        real_path: &str,
        visitor: &mut impl WalkVisitor,
    ) -> Option<PendingFolder<'d>> {
        let path = path::child(&folder.path, &entry.name);
        let is_folder = entry.file_type.is_dir();
        if is_folder && is_generated(&path, &path_exists) {
            return None;
        }

        let status = folder.rules.status(real_path, entry.entry_type()).max(folder.status);
        entry.matches_dot_ignore = status == IgnoreStatus::ByDotIgnore;
        if entry.matches_dot_ignore || visitor.should_skip(&path, entry.entry_type()) {
            return None;
        }
        if status == IgnoreStatus::ByRepository && is_folder && is_ignored_build_output(&path, &path_exists) {
            return None;
        }

        let visibility = self.visibility(real_path, entry.file_type, status, &folder.rules)?;
        visitor.visit(FolderEntry { path: &path, file_type: entry.file_type, visibility });

        let should_enter = is_folder && visibility == EntryVisibility::Visible;
        should_enter.then(|| PendingFolder { path, rules: folder.rules.clone(), status })
    }

    /// Combines the ignore `status` of an entry with whether git tracks it. Returns `None` if the entry must not be visited.
    fn visibility(
        &self,
        real_path: &str,
        file_type: FileType,
        status: IgnoreStatus,
        rules: &IgnoreRules<'_>,
    ) -> Option<EntryVisibility> {
        if status == IgnoreStatus::NotIgnored || self.tracked.is_tracked(real_path, rules.case()) {
            return Some(EntryVisibility::Visible);
        }

        let is_tracking_unknown = self.tracked.is_tracking_unknown(real_path);
        match status {
            IgnoreStatus::ByRepository if is_tracking_unknown => Some(EntryVisibility::TrackingUnknown),
            IgnoreStatus::ByUser if is_tracking_unknown => Some(EntryVisibility::Visible),
            IgnoreStatus::ByUser if file_type.is_file() => Some(EntryVisibility::HiddenByUser),
            _ => None,
        }
    }
}
