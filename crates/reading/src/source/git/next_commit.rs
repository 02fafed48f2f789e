//! Asks git which files the next commit will not have.

use std::path::PathBuf;

use super::revision::{real_path, top_of_work_tree};
use super::work_tree::{LIST_IGNORED, LIST_NOT_ADDED, WorkTree};
use crate::source::{UntrackedFiles, path};

/// Returns the untracked files of the work tree that contains `folder`. `index_of_hook` is the index file that git has passed to a hook.
///
/// # Errors
/// The reason in one line: git is missing or fails, or there is no work tree.
pub fn untracked_files_around(
    folder: &str,
    index_of_hook: Option<PathBuf>,
) -> Result<UntrackedFiles, String> {
    let top = top_of_work_tree(folder)?;
    // A hook starts in the repository of the commit, even if `folder` is in one of its submodules.
    let (top, index_file) = match top_of_work_tree(".") {
        Ok(current_top) if path::is_below(&top, &current_top) => (current_top, index_of_hook),
        _ => (top, None),
    };

    let tree = WorkTree::open(&top, index_file.as_deref())?;
    let mut not_added = tree.list_with_submodules(LIST_NOT_ADDED);
    let ignored = tree.list_with_submodules(LIST_IGNORED);
    not_added.extend(tree.intent_to_add_paths()?.into_iter().map(|file| path::child(&top, file)));
    tree.check_for_failures()?;

    // This saves a lookup for each file if the checkout is complete.
    let is_sparse = tree.skip_worktree_files.is_some();
    let skip_worktree = tree
        .index_paths()
        .filter(|file| is_sparse && tree.has_skip_worktree(file))
        .map(|file| path::child(&top, file))
        .collect();
    Ok(UntrackedFiles {
        working_directory: real_path(".")?,
        top,
        index_file,
        not_added,
        ignored,
        skip_worktree,
    })
}
