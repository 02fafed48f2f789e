//! The differences between the files on the disk and the files of the next commit.

use std::collections::BTreeSet;
use std::path::PathBuf;

use super::glob::EntryType;
use super::{fs, path};

/// The files of a work tree that are not in its index, and the files of its index that may not be checked out.
///
/// All paths are absolute. The path of a folder covers everything in that folder.
#[derive(Debug)]
pub struct UntrackedFiles {
    pub(super) working_directory: String,
    /// The top-level folder of the work tree.
    pub(super) top: String,
    /// The index that git has prepared for this commit, if it is not the default one.
    pub(super) index_file: Option<PathBuf>,
    /// The paths that `git add` would add, including those announced with `git add -N`.
    pub(super) not_added: BTreeSet<String>,
    /// The untracked paths that git ignores.
    pub(super) ignored: BTreeSet<String>,
    /// The tracked files that a sparse checkout may leave out.
    pub(super) skip_worktree: BTreeSet<String>,
}

impl UntrackedFiles {
    /// Returns `true` if `name` is treated as missing, because the next commit will not have it.
    ///
    /// An ignored file, such as `.env`, is deployed along with the commit, so it stays readable, and so does its folder.
    pub fn is_treated_as_missing(&self, name: &str) -> bool {
        if self.not_added.is_empty() {
            return false;
        }
        let absolute = self.absolute(name);
        covers(&self.not_added, &absolute)
            && !covers(&self.ignored, &absolute)
            && !has_any_below(&self.ignored, &absolute)
    }

    /// Returns `true` if the commit has files that are not checked out.
    pub fn is_sparse(&self) -> bool {
        self.skip_worktree.iter().any(|file| !fs::exists(file))
    }

    /// Returns `true` if `name` is a file or folder of the commit that a sparse checkout has left out.
    pub fn is_outside_sparse_checkout(&self, name: &str) -> bool {
        let absolute = self.absolute(name);
        let may_be_left_out =
            covers(&self.skip_worktree, &absolute) || has_any_below(&self.skip_worktree, &absolute);
        may_be_left_out && !fs::exists(&absolute)
    }

    /// Returns `true` if discovery skips the entry `name` below `root`, because it is not part of the next commit.
    ///
    /// A file that git ignores is skipped even if `.ignore` includes it again, unless git ignores all of `root`.
    pub(super) fn is_skipped_by_discovery(&self, root: &str, name: &str, entry_type: EntryType) -> bool {
        let absolute = self.absolute(name);
        if covers(&self.not_added, &absolute) {
            return true;
        }
        entry_type == EntryType::File && covers(&self.ignored, &absolute) && !self.ignores_all_of(root)
    }

    /// Returns `true` if git ignores `folder`, and tracks nothing in it.
    pub(super) fn ignores_all_of(&self, folder: &str) -> bool {
        covers(&self.ignored, &self.absolute(folder))
    }

    fn absolute(&self, name: &str) -> String {
        path::join(&self.working_directory, name)
    }
}

/// Returns `true` if `paths` contains `absolute` or a folder above it.
fn covers(paths: &BTreeSet<String>, absolute: &str) -> bool {
    !paths.is_empty() && path::upwards(absolute).any(|above| paths.contains(above))
}

/// Returns `true` if `paths` contains a path inside `folder`.
fn has_any_below(paths: &BTreeSet<String>, folder: &str) -> bool {
    let prefix = path::child(folder, "");
    paths.range(prefix.clone()..).next().is_some_and(|next| next.starts_with(&prefix))
}
