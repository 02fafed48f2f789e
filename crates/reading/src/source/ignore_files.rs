//! Reads the ignore files on the disk: `.ignore`, `.gitignore`, a repository's `info/exclude` and the user's global file.
//!
//! The last two may be outside the roots of the run. Nothing but their patterns is taken from them.

use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};

use super::git_config::{GitConfig, GitFolders};
use super::ignore::{self, FolderIgnoreFiles};
use super::{fs, native};
use crate::hash::HashMap;

/// The ignore files that were read so far, by the real path of their folder.
#[derive(Debug, Default)]
pub(super) struct IgnoreFiles(Mutex<HashMap<PathBuf, Arc<FolderIgnoreFiles>>>);

impl IgnoreFiles {
    /// A folder without any of these entries has no patterns.
    pub(super) const SIGNS: [&str; 3] = [".ignore", ".gitignore", ".git"];

    /// Those of the folder with this real path.
    pub(super) fn of(&self, folder: &Path) -> Arc<FolderIgnoreFiles> {
        let mut known = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        Arc::clone(known.entry(folder.to_owned()).or_insert_with(|| Arc::new(read(folder))))
    }
}

fn read(folder: &Path) -> FolderIgnoreFiles {
    let mut found = FolderIgnoreFiles { path: native::from_system(folder), ..FolderIgnoreFiles::default() };
    if let Some(git_folders) = GitFolders::of_work_tree(folder) {
        let config = GitConfig::read(folder, &git_folders);
        let patterns_in = |file: PathBuf| ignore::patterns(&fs::read_regular(&file));
        found.global = config.global_ignore_file.map(patterns_in).unwrap_or_default();
        found.git = patterns_in(git_folders.common.join("info/exclude"));
        found.work_tree = Some(config.case);
    }

    // git follows no link to an ignore file in the work tree.
    let in_folder = |name: &str| match fs::symlink_metadata(folder.join(name)) {
        Ok(file) if file.is_file() => ignore::patterns(&fs::read_regular(&folder.join(name))),
        _ => Vec::new(),
    };
    found.git.extend(in_folder(".gitignore"));
    found.own = in_folder(".ignore");
    found
}
