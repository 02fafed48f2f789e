//! Asks git which files the next commit will not have.

use std::path::PathBuf;

use super::revision::{real, top_of};
use super::work_tree::{IGNORED, NEW, WorkTree};
use crate::source::{UntrackedFiles, path};

/// The untracked files of the work tree that contains `folder`. `index_of_hook` is the index that git gave a hook.
///
/// # Errors
/// The reason in one line: git is missing, or there is no work tree.
pub fn untracked_around(folder: &str, index_of_hook: Option<PathBuf>) -> Result<UntrackedFiles, String> {
    let top = top_of(folder)?;
    // A hook starts in the repository of the commit, also if `folder` is in one of its submodules.
    let (top, index_file) = match top_of(".") {
        Ok(own) if path::is_below(&top, &own) => (own, index_of_hook),
        _ => (top, None),
    };

    let tree = WorkTree::at(&top, index_file.as_deref())?;
    let (mut new, ignored) = (tree.list_all(NEW), tree.list_all(IGNORED));
    new.extend(tree.only_announced()?.into_iter().map(|file| path::child(&top, file)));
    tree.has_answered()?;
    let skipped = tree.in_index().filter(|file| tree.skipped.is_some() && tree.is_skipped(file));
    let skipped = skipped.map(|file| path::child(&top, file)).collect();
    Ok(UntrackedFiles { working_directory: real(".")?, top, index_file, new, ignored, skipped })
}
