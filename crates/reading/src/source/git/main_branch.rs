//! Finds the main branch of a repository.

use crate::source::git_command::{run_git, to_trimmed_text};

/// The names that the main branch may have, the most likely first.
const MAIN_BRANCH_NAMES: [&str; 5] = ["origin/HEAD", "origin/main", "origin/master", "main", "master"];

/// Returns the name of the main branch of the repository around `folder`, if `HEAD` has commits that this branch lacks.
pub fn main_branch_behind_head(folder: &str) -> Option<String> {
    let ask_git = |arguments: &[&str]| run_git(folder, arguments).ok().map(|output| to_trimmed_text(&output));
    let branch = MAIN_BRANCH_NAMES
        .iter()
        .find_map(|name| ask_git(&["rev-parse", "--verify", "--quiet", "--abbrev-ref", name]))?;

    let merge_base = ask_git(&["merge-base", "--end-of-options", &branch, "HEAD"])?;
    let head = ask_git(&["rev-parse", "HEAD"])?;
    (merge_base != head).then_some(branch)
}
