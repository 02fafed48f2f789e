//! What git and pre-commit tell a hook about the commits that it is to check.

use super::CommandError;
use crate::input::first_folder;
use kraftlint_reading::source::{
    UntrackedFiles, merge_base_of_range, newly_merged_main_commit, untracked_files_around,
};

/// The files that the commit will not have.
pub(super) fn untracked(roots: &[String]) -> Result<UntrackedFiles, CommandError> {
    // `git commit --all` and `git commit FILE` give their hooks an index of its own.
    let named = std::env::var_os("GIT_INDEX_FILE").and_then(|file| std::path::absolute(file).ok());
    let index_of_hook = named.filter(|file| file.is_file());
    untracked_files_around(&first_folder(roots), index_of_hook)
        .map_err(|why| CommandError(format!("--tracked: {why}")))
}

/// The names of its other parents. They only exist during a merge.
pub(super) fn merged_revisions() -> Vec<String> {
    // `git merge` runs `pre-merge-commit` before it writes `MERGE_HEAD`, but sets a variable for each commit.
    let variables = std::env::vars_os().filter_map(|(name, _)| name.into_string().ok());
    let commits =
        Vec::from_iter(variables.filter_map(|name| Some(name.strip_prefix("GITHEAD_")?.to_owned())));
    if commits.is_empty() { vec!["MERGE_HEAD".to_owned()] } else { commits }
}

/// The commit to compare with, if pre-commit gives the hook a range, as it does before a push and with `--from-ref`.
///
/// # Errors
/// A remark that says why the range cannot be compared.
pub(super) fn base_of_range() -> Result<Option<String>, String> {
    let (Some(from), Some(to)) = (variable("PRE_COMMIT_FROM_REF"), variable("PRE_COMMIT_TO_REF")) else {
        return Ok(None);
    };
    // After a checkout, the two are the old and the new HEAD. Nobody has changed anything.
    if variable("PRE_COMMIT_CHECKOUT_TYPE").is_some() {
        return Ok(None);
    }

    let base = merge_base_of_range(&from, &to)
        .map_err(|why| format!("the commits from {from} to {to} were not compared, because {why}"))?;
    // The push of a branch also has the commits that it has merged from main, and those were reviewed there.
    let of_main =
        variable("PRE_COMMIT_REMOTE_NAME").and_then(|remote| newly_merged_main_commit(&remote, &base));
    Ok(Some(of_main.unwrap_or(base)))
}

fn variable(name: &str) -> Option<String> {
    std::env::var(name).ok().filter(|value| !value.is_empty())
}

/// How to commit without the hook for changes. pre-commit can keep the other hooks running.
pub(super) fn how_to_skip() -> &'static str {
    match std::env::var_os("PRE_COMMIT") {
        Some(_) => "commit with SKIP=kraftlint-changes,kraftlint-changes-system",
        None => "commit with --no-verify",
    }
}
