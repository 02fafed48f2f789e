//! Decides whether git ignores a file on the disk, with an exception for the folders that the user names.
//!
//! A named folder that git ignores often holds rendered files, and is searched like any other. The patterns that hide the whole folder
//! are therefore disregarded there, while a pattern such as `*.bak` still applies.

use std::ops::ControlFlow;
use std::path::Path;

use super::DiskFiles;
use super::listing::FolderListing;
use super::walk::{EntryVisibility, FolderEntry, WalkVisitor};
use crate::source::ignore::{IgnoreRules, IgnoreStatus, IgnoredRoot, UNLIKELY_FILE_NAME};
use crate::source::names::{path_exists, system_path};
use crate::source::{fs, native, path};

impl DiskFiles {
    /// Returns `true` if the repository's patterns match the normalised path `name`, and git does not track that file.
    pub(super) fn is_ignored_by_repository(&self, name: &str) -> bool {
        if self.is_on_foreign_share(name) {
            return false;
        }
        // Neither the file nor its folder need exist.
        let Some((real_folder, rest)) = self.existing_ancestor_in_roots(name) else { return false };
        let real_path = path::child(&native::from_system(&real_folder), rest);

        let rules = self.rules_for(&real_path, self.ignored_root_around(&real_path));
        rules.git_status_with_parents(&real_path) == IgnoreStatus::ByRepository
            && !self.tracked.is_tracked(&real_path, rules.case())
    }

    /// Returns the nearest folder around `real_path` that the user has named although git ignores it.
    pub(super) fn ignored_root_around(&self, real_path: &str) -> Option<&IgnoredRoot> {
        let ignored_roots = self
            .ignored_roots
            .get_or_init(|| self.named_paths.iter().filter_map(|name| self.as_ignored_root(name)).collect());
        ignored_roots
            .iter()
            .filter(|root| path::is_below(real_path, &root.real_path))
            .max_by_key(|root| root.real_path.len())
    }

    /// Returns the ignore files that apply to the file at `real_path`, up to the top of its work tree or to the nearest root.
    fn rules_for<'r>(&self, real_path: &str, ignored_root: Option<&'r IgnoredRoot>) -> IgnoreRules<'r> {
        let is_root = |folder: &&str| self.roots.iter().any(|root| root == Path::new(folder));
        let root = path::folders_above(real_path).find(is_root).unwrap_or_default();
        let folders = path::folders_above(real_path).take_while(|folder| folder.len() >= root.len());
        IgnoreRules::new(folders.map(|folder| self.ignore_files.in_folder(Path::new(folder))), ignored_root)
    }

    /// Returns `name` as an ignored root, if it is a folder in which git would ignore any new file, and is not itself a work tree.
    ///
    /// When the next commit is checked, git must also track nothing in the folder.
    fn as_ignored_root(&self, name: &str) -> Option<IgnoredRoot> {
        if !fs::is_dir(system_path(name)) || path_exists(&path::child(name, ".git")) {
            return None;
        }
        let real_path = native::from_system(&fs::canonicalize(system_path(name)).ok()?);
        let new_file = path::child(&real_path, UNLIKELY_FILE_NAME);
        if self.rules_for(&new_file, None).git_status_with_parents(&new_file) == IgnoreStatus::NotIgnored {
            return None;
        }

        // When the next commit is checked, ignored files next to committed ones stay hidden, so that they cannot block the commit.
        if let Some(untracked) = &self.untracked {
            return untracked
                .ignores_all_of(&real_path)
                .then_some(IgnoredRoot { real_path, is_all_hidden: false });
        }
        Some(IgnoredRoot { real_path, is_all_hidden: !self.has_unignored_file(name) })
    }

    /// Returns `true` if the ignored `folder` has a file that is exempt, through `!compose.yml` or `git add --force`.
    fn has_unignored_file(&self, folder: &str) -> bool {
        let mut search = UnignoredFileSearch { has_found_file: false };
        self.walk(folder, None, &mut search);
        search.has_found_file
    }
}

/// Ends a walk once it has found a visible file that is not a placeholder.
struct UnignoredFileSearch {
    has_found_file: bool,
}

impl WalkVisitor for UnignoredFileSearch {
    fn visit(&mut self, entry: FolderEntry<'_>) {
        let is_visible_file = entry.visibility == EntryVisibility::Visible && !entry.file_type.is_dir();
        if !self.has_found_file && is_visible_file {
            self.has_found_file = !is_placeholder(path::file_name(entry.path));
        }
    }

    fn finish_folder(&mut self, _: &str, _: FolderListing) -> ControlFlow<()> {
        if self.has_found_file { ControlFlow::Break(()) } else { ControlFlow::Continue(()) }
    }
}

/// Returns `true` for a file such as `.gitkeep` or a README, which people commit only so that the folder exists.
fn is_placeholder(file_name: &str) -> bool {
    file_name.starts_with('.') || file_name.to_lowercase().starts_with("readme")
}
