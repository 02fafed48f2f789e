//! The files that git tracks. They are the user's, whatever its ignore files say.
//!
//! git is asked once for each work tree, and only after a pattern has matched. Without an answer, nothing counts as tracked,
//! and discovery names the files that it has skipped.

use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use gix_glob::pattern::Case;

use super::git_command::{command, output, records};
use super::names::local;
use super::{ReadError, fs, path};
use crate::hash::HashMap;
use crate::sort::distinct;

/// The index of the work tree around each folder that was asked for.
#[derive(Debug, Default)]
pub(super) struct TrackedFiles(Mutex<HashMap<String, Arc<Index>>>);

#[derive(Debug, Default)]
struct Index {
    top: String,
    /// They start at the top, and are sorted.
    files: Vec<String>,
    /// The same in lower case, for `core.ignoreCase`.
    folded: OnceLock<Vec<String>>,
    /// git is missing, or refuses the repository.
    has_failed: bool,
}

/// Why discovery has skipped a file that git may track.
pub fn may_be_tracked() -> ReadError {
    ReadError::Other(
        "git ignores this file unless it tracks it, and git is missing or refuses the repository".to_owned(),
    )
}

impl TrackedFiles {
    /// Does git track the file at this real path, or anything in this folder?
    pub(super) fn has(&self, real: &str, case: Case) -> bool {
        let index = self.index_around(path::parent(real));
        let Some(below) = real.strip_prefix(&index.top) else { return false };
        let below = below.trim_start_matches('/');
        if case == Case::Sensitive {
            return path::all_below(&index.files, below).next().is_some();
        }
        let fold = || distinct(index.files.iter().map(|file| file.to_ascii_lowercase()));
        path::all_below(index.folded.get_or_init(fold), &below.to_ascii_lowercase()).next().is_some()
    }

    /// Is this real path in a work tree about which git gives no answer?
    pub(super) fn is_unknown(&self, real: &str) -> bool {
        self.index_around(path::parent(real)).has_failed
    }

    fn index_around(&self, folder: &str) -> Arc<Index> {
        let mut known = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let is_top = |folder: &str| fs::exists(local(&path::child(folder, ".git")));

        let index = match path::upwards(folder).find(|above| known.contains_key(*above) || is_top(above)) {
            Some(above) => {
                Arc::clone(known.entry(above.to_owned()).or_insert_with(|| Arc::new(Index::at(above))))
            }
            None => Arc::default(),
        };
        known.insert(folder.to_owned(), Arc::clone(&index));
        index
    }
}

impl Index {
    fn at(top: &str) -> Index {
        if cfg!(target_family = "wasm") {
            return Index::default();
        }
        // To expand a sparse index, an older git would fetch trees, with a program that the repository's settings name.
        let mut git = command(top);
        git.env("GIT_ALLOW_PROTOCOL", "");

        let Ok(list) = output(git, &["ls-files", "-z"]) else {
            return Index { has_failed: true, ..Index::default() };
        };
        Index { top: top.to_owned(), files: records(&list).map(str::to_owned).collect(), ..Index::default() }
    }
}
