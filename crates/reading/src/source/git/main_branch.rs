//! The branch into which others are merged.

use crate::source::git_command::{git, line};

/// The most likely first.
const NAMES: [&str; 5] = ["origin/HEAD", "origin/main", "origin/master", "main", "master"];

/// The main branch of the repository around `folder`, if it lacks commits that `HEAD` has.
pub fn main_branch_without_head(folder: &str) -> Option<String> {
    let ask = |arguments: &[&str]| git(folder, arguments).ok().map(|answer| line(&answer));
    let branch =
        NAMES.iter().find_map(|name| ask(&["rev-parse", "--verify", "--quiet", "--abbrev-ref", name]))?;
    let shared = ask(&["merge-base", "--end-of-options", &branch, "HEAD"])?;
    (shared != ask(&["rev-parse", "HEAD"])?).then_some(branch)
}
