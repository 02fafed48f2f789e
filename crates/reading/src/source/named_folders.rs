//! The folders that the user names although git ignores them. They often have rendered files.
//!
//! Such a folder is searched like any other. So the patterns that hide all of it do not count there, but one such as `*.bak` still does.

use super::names::local;
use super::roots::DiskFiles;
use super::{fs, ignore, native, path};

impl DiskFiles {
    /// The nearest folder around this real path that the user has named and git ignores.
    pub(super) fn ignored_root_of(&self, real: &str) -> Option<&str> {
        let ignored = self.ignored_roots.get_or_init(|| self.find_ignored_roots());
        let around = ignored.iter().filter(|folder| path::is_below(real, folder));
        around.max_by_key(|folder| folder.len()).map(String::as_str)
    }

    fn find_ignored_roots(&self) -> Vec<String> {
        let mut ignored = Vec::new();
        for name in self.named.iter().filter(|name| fs::is_dir(local(name))) {
            // Beside the files of a commit, the ignored ones must not block it.
            if self.untracked.as_ref().is_some_and(|untracked| !untracked.ignores_all_of(name)) {
                continue;
            }
            let Ok(real) = fs::canonicalize(local(name)) else { continue };
            let real = native::from_system(&real);
            if self.is_ignored_folder(&real) {
                ignored.push(real);
            }
        }
        ignored
    }

    /// Whether git ignores the folder at this real path, or all that is in it.
    fn is_ignored_folder(&self, folder: &str) -> bool {
        let is_work_tree = fs::exists(local(&path::child(folder, ".git")));
        if is_work_tree || !self.matches_gitignore(&path::child(folder, ignore::ANY_NAME), false) {
            return false;
        }
        // `deploy/*` with `!deploy/compose.yml` picks files, so the others are unwanted.
        !self.has_kept_entry(folder)
    }

    /// Whether a pattern with `!` keeps a file or folder in `folder`. A placeholder such as `.gitkeep` does not count.
    fn has_kept_entry(&self, folder: &str) -> bool {
        let Ok(entries) = fs::read_dir(local(folder)) else { return false };
        for entry in entries.flatten() {
            let name = entry.file_name().to_string_lossy().into_owned();
            if is_placeholder(&name) {
                continue;
            }
            let is_dir = entry.file_type().is_ok_and(|kind| kind.is_dir());
            if !self.matches_gitignore(&path::child(folder, &name), is_dir) {
                return true;
            }
        }
        false
    }

    fn matches_gitignore(&self, real: &str, is_dir: bool) -> bool {
        ignore::is_ignored(real, is_dir, None, |folder| self.ignore_files(folder))
    }
}

/// Whether people commit a file of this name only so that its folder exists.
fn is_placeholder(name: &str) -> bool {
    name.starts_with(".git") || name == ".keep" || name.to_lowercase().starts_with("readme")
}
