//! Finds out which files git tracks. Discovery reads a tracked file even if a `.gitignore` matches it.
//!
//! git is asked once for each work tree, and only after a pattern has matched. If git fails, no file is treated as tracked,
//! and discovery reports the files that it has skipped.

use std::sync::{Arc, Mutex, OnceLock};

use gix_glob::pattern::Case;

use super::git_command::{command_in, run_command, split_records};
use super::locking::locked;
use super::names::path_exists;
use super::{ReadError, path};
use crate::hash::HashMap;
use crate::sort::distinct;

/// A cache that maps the real path of a folder to the index of the work tree around it.
#[derive(Debug, Default)]
pub(super) struct TrackedFiles(Mutex<HashMap<String, Arc<Index>>>);

impl TrackedFiles {
    /// Returns `true` if git tracks the file at `real_path`, or any file in the folder at that path.
    pub(super) fn is_tracked(&self, real_path: &str, case: Case) -> bool {
        let index = self.index_around(path::parent(real_path));
        let Some(relative_path) = real_path.strip_prefix(&index.top) else { return false };
        let relative_path = relative_path.trim_start_matches('/');
        if case == Case::Sensitive {
            return path::all_below(&index.files, relative_path).next().is_some();
        }
        path::all_below(index.lowercase_files(), &relative_path.to_ascii_lowercase()).next().is_some()
    }

    /// Returns `true` if `real_path` is in a work tree whose files git has failed to list.
    pub(super) fn is_tracking_unknown(&self, real_path: &str) -> bool {
        self.index_around(path::parent(real_path)).has_failed
    }

    /// Returns the index of the work tree that contains `folder`. Outside a work tree, the index is empty.
    fn index_around(&self, folder: &str) -> Arc<Index> {
        let mut cache = locked(&self.0);
        let is_top = |folder: &str| path_exists(&path::child(folder, ".git"));

        let index = match path::upwards(folder).find(|above| cache.contains_key(*above) || is_top(above)) {
            Some(above) => {
                Arc::clone(cache.entry(above.to_owned()).or_insert_with(|| Arc::new(Index::read(above))))
            }
            None => Arc::default(),
        };
        cache.insert(folder.to_owned(), Arc::clone(&index));
        index
    }
}

/// The tracked files of one work tree.
#[derive(Debug, Default)]
struct Index {
    /// The real path of the top-level folder.
    top: String,
    /// The sorted paths, relative to `top`.
    files: Vec<String>,
    /// `files` in lower case, for `core.ignoreCase`.
    lowercase_files: OnceLock<Vec<String>>,
    /// Whether git is missing, or refuses the repository.
    has_failed: bool,
}

impl Index {
    fn read(top: &str) -> Index {
        if cfg!(target_family = "wasm") {
            return Index::default();
        }
        // To expand a sparse index, an older git would fetch trees, with a program that the repository's settings name.
        let mut git = command_in(top);
        git.env("GIT_ALLOW_PROTOCOL", "");

        let Ok(output) = run_command(git, &["ls-files", "-z"]) else {
            return Index { has_failed: true, ..Index::default() };
        };
        Index {
            top: top.to_owned(),
            files: split_records(&output).map(str::to_owned).collect(),
            ..Index::default()
        }
    }

    fn lowercase_files(&self) -> &[String] {
        self.lowercase_files.get_or_init(|| distinct(self.files.iter().map(|file| file.to_ascii_lowercase())))
    }
}

/// Returns the error with which discovery reports an ignored file when git cannot say whether it tracks that file.
pub fn tracking_unknown_error() -> ReadError {
    ReadError::Other(
        "git ignores this file unless it tracks it, and git is missing or refuses the repository".to_owned(),
    )
}
