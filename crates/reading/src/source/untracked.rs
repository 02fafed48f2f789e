//! The files on the disk that the next commit will not have.

use std::collections::BTreeSet;
use std::path::PathBuf;

use super::{fs, path};

/// What a work tree has beside the files in its index. All paths are absolute, and one of a folder covers all that is in it.
#[derive(Debug)]
pub struct UntrackedFiles {
    pub(super) working_directory: String,
    pub(super) top: String,
    /// The index that git has prepared for this commit, if it is not the usual one.
    pub(super) index_file: Option<PathBuf>,
    /// What `git add` would add, even after `git add -N`.
    pub(super) new: BTreeSet<String>,
    pub(super) ignored: BTreeSet<String>,
    /// The other way round: the files of the commit that a sparse checkout may leave out.
    pub(super) skipped: BTreeSet<String>,
}

impl UntrackedFiles {
    /// Does it count as missing? What git ignores, such as a `.env`, is deployed beside the commit, so it can still be read.
    pub fn hides(&self, name: &str) -> bool {
        if self.new.is_empty() {
            return false;
        }
        let whole = self.whole(name);
        covers(&self.new, &whole) && !covers(&self.ignored, &whole) && !has_any_below(&self.ignored, &whole)
    }

    /// Does the commit have files that are not checked out?
    pub fn is_sparse(&self) -> bool {
        self.skipped.iter().any(|file| !fs::exists(file))
    }

    /// Is this such a file, or a folder of which nothing is checked out?
    pub fn is_left_out(&self, name: &str) -> bool {
        let whole = self.whole(name);
        (covers(&self.skipped, &whole) || has_any_below(&self.skipped, &whole)) && !fs::exists(&whole)
    }

    /// Does discovery skip this entry below `root`? A file that git ignores is skipped even if `.ignore` spares it.
    pub(super) fn skips(&self, root: &str, name: &str, is_dir: bool) -> bool {
        let whole = self.whole(name);
        covers(&self.new, &whole) || (!is_dir && covers(&self.ignored, &whole) && !self.ignores_all_of(root))
    }

    /// Whether git ignores this folder, and tracks nothing in it.
    pub(super) fn ignores_all_of(&self, folder: &str) -> bool {
        covers(&self.ignored, &self.whole(folder))
    }

    fn whole(&self, name: &str) -> String {
        path::join(&self.working_directory, name)
    }
}

fn covers(paths: &BTreeSet<String>, whole: &str) -> bool {
    !paths.is_empty() && path::upwards(whole).any(|above| paths.contains(above))
}

fn has_any_below(paths: &BTreeSet<String>, folder: &str) -> bool {
    let start = path::child(folder, "");
    paths.range(start.clone()..).next().is_some_and(|next| next.starts_with(&start))
}
