//! Reads the ignore files on the disk: `.ignore`, `.gitignore`, a repository's `info/exclude` and the user's global file.
//!
//! The last two may be outside the roots of the run. Nothing but their patterns is taken from them.

use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex};

use gix_glob::Pattern;

use super::git_config::{GitConfig, GitFolders};
use super::ignore::{self, FolderIgnoreFiles};
use super::locking::locked;
use super::{fs, native};
use crate::hash::HashMap;

/// A cache of the ignore files that were read so far, by the real path of their folder.
#[derive(Debug, Default)]
pub(super) struct IgnoreFiles(Mutex<HashMap<PathBuf, Arc<FolderIgnoreFiles>>>);

impl IgnoreFiles {
    /// The entries that can give a folder patterns. A folder without any of them need not be looked up.
    pub(super) const RELEVANT_ENTRIES: [&str; 3] = [".ignore", ".gitignore", ".git"];

    /// Returns the ignore files of the folder at `real_path`, reading them on first use.
    pub(super) fn in_folder(&self, real_path: &Path) -> Arc<FolderIgnoreFiles> {
        let mut cache = locked(&self.0);
        Arc::clone(cache.entry(real_path.to_owned()).or_insert_with(|| Arc::new(read_folder(real_path))))
    }
}

fn read_folder(folder: &Path) -> FolderIgnoreFiles {
    let mut files = FolderIgnoreFiles { path: native::from_system(folder), ..FolderIgnoreFiles::default() };
    if let Some(git_folders) = GitFolders::of_work_tree(folder) {
        let config = GitConfig::read(folder, &git_folders);
        files.user_patterns = config.global_ignore_file.as_deref().map(read_patterns).unwrap_or_default();
        files.repository_patterns = read_patterns(&git_folders.common.join("info/exclude"));
        files.work_tree_case = Some(config.case);
    }

    files.repository_patterns.extend(read_patterns_unless_link(&folder.join(".gitignore")));
    files.dot_ignore_patterns = read_patterns_unless_link(&folder.join(".ignore"));
    files
}

fn read_patterns(file: &Path) -> Vec<Pattern> {
    ignore::parse_patterns(&fs::read_regular(file))
}

/// Reads an ignore file inside the work tree, where git does not follow links.
fn read_patterns_unless_link(file: &Path) -> Vec<Pattern> {
    match fs::symlink_metadata(file) {
        Ok(metadata) if metadata.is_file() => read_patterns(file),
        _ => Vec::new(),
    }
}
