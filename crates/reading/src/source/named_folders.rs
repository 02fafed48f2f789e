//! The folders that the user names although git ignores them. They often have rendered files.
//!
//! Such a folder is searched like any other. So the patterns that hide all of it do not count there, but one such as `*.bak` still does.

use std::cell::Cell;
use std::ops::ControlFlow;

use super::ignore::{self, IgnoreStatus, IgnoredRoot};
use super::names::local;
use super::roots::DiskFiles;
use super::walk::FolderEntry;
use super::{fs, native, path};

impl DiskFiles {
    /// The nearest folder around this real path that the user has named and git ignores.
    pub(super) fn ignored_root_of(&self, real: &str) -> Option<&IgnoredRoot> {
        let find_all = || self.named.iter().filter_map(|name| self.as_ignored_root(name)).collect();
        let around = self.ignored_roots.get_or_init(find_all).iter();
        around.filter(|root| path::is_below(real, &root.folder)).max_by_key(|root| root.folder.len())
    }

    /// `None` unless `name` is a folder in which git ignores every new file.
    fn as_ignored_root(&self, name: &str) -> Option<IgnoredRoot> {
        let is_work_tree = || fs::exists(local(&path::child(name, ".git")));
        if !fs::is_dir(local(name)) || is_work_tree() {
            return None;
        }
        let folder = native::from_system(&fs::canonicalize(local(name)).ok()?);
        let new_file = path::child(&folder, ignore::ANY_NAME);
        if self.rules_for(&new_file, None).git_hides(&new_file) == IgnoreStatus::No {
            return None;
        }

        // Beside the files of a commit, the ignored ones must not block it.
        if let Some(untracked) = &self.untracked {
            return untracked.ignores_all_of(&folder).then_some(IgnoredRoot { folder, is_all_hidden: false });
        }
        Some(IgnoredRoot { folder, is_all_hidden: !self.has_chosen_file(name) })
    }

    /// Whether the patterns let discovery see a file in `folder`, as `!compose.yml` or `git add --force` does.
    fn has_chosen_file(&self, folder: &str) -> bool {
        let is_found = Cell::new(false);
        let visit = |entry: FolderEntry<'_>| {
            is_found.set(is_found.get() || !entry.is_hidden_by_user && is_chosen(&entry))
        };
        let until_found =
            |_: &str, _| if is_found.get() { ControlFlow::Break(()) } else { ControlFlow::Continue(()) };
        self.walker(None).walk(folder, |_, _| false, visit, until_found, |_, _| {});
        is_found.get()
    }
}

/// People commit a `.gitkeep` or a README only so that the folder exists.
fn is_chosen(entry: &FolderEntry<'_>) -> bool {
    let name = path::file_name(entry.path);
    let is_placeholder = name.starts_with('.') || name.to_lowercase().starts_with("readme");
    !entry.kind.is_dir() && !entry.is_undecided && !is_placeholder
}
