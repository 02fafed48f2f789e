//! What git tells its hooks about the commit that it is making.

use super::Failure;
use crate::input::first_folder;
use reading::source::{Untracked, untracked_around};

/// The files that the commit will not have.
pub(super) fn untracked(roots: &[String]) -> Result<Untracked, Failure> {
    // `git commit --all` and `git commit FILE` give their hooks an index of its own.
    let named = std::env::var_os("GIT_INDEX_FILE").and_then(|file| std::path::absolute(file).ok());
    let index_of_hook = named.filter(|file| file.is_file());
    untracked_around(&first_folder(roots), index_of_hook).map_err(|why| Failure(format!("--tracked: {why}")))
}

/// The names of its other parents. They only exist during a merge.
pub(super) fn merged_revisions() -> Vec<String> {
    // `git merge` runs `pre-merge-commit` before it writes `MERGE_HEAD`, but sets a variable for each commit.
    let variables = std::env::vars_os().filter_map(|(name, _)| name.into_string().ok());
    let commits =
        Vec::from_iter(variables.filter_map(|name| Some(name.strip_prefix("GITHEAD_")?.to_owned())));
    if commits.is_empty() { vec!["MERGE_HEAD".to_owned()] } else { commits }
}

/// How to commit without the hook for changes. pre-commit can keep the other hooks running.
pub(super) fn how_to_skip() -> &'static str {
    match std::env::var_os("PRE_COMMIT") {
        Some(_) => "commit with SKIP=kraftlint-changes,kraftlint-changes-system",
        None => "commit with --no-verify",
    }
}
