//! A range of commits, such as the one that is being pushed.

use super::revision::is_shallow;
use crate::source::git_command::{git, line};

/// The hash of the merge base of `from` and `to`, in the repository of the working directory.
///
/// # Errors
/// Why the checked-out files cannot show what that range changes, as a clause.
pub fn start_of_range(from: &str, to: &str) -> Result<String, &'static str> {
    let head = commit("HEAD");
    if head.is_none() || commit(to) != head {
        return Err("they do not end at HEAD; check out their last commit, and run the hook again");
    }

    match git(".", &["merge-base", "--end-of-options", from, "HEAD"]) {
        Ok(base) => Ok(line(&base)),
        Err(_) if is_shallow(".") => Err("this clone is shallow; run `git fetch --unshallow` first"),
        Err(_) => Err("the two revisions have no common commit"),
    }
}

/// The last commit that `HEAD` has from the main branch of `remote`, if `HEAD` has gained it since `base`, by a merge or a rebase.
///
/// `None` if the main branch already has `HEAD` itself, which is then being pushed to another branch.
pub fn newer_commit_of_main(remote: &str, base: &str) -> Option<String> {
    let names = ["HEAD", "main", "master"].map(|branch| format!("refs/remotes/{remote}/{branch}"));
    let main = names.iter().find_map(|name| commit(name))?;
    let shared = line(&git(".", &["merge-base", &main, "HEAD"]).ok()?);

    let was_in_base = git(".", &["merge-base", "--is-ancestor", &shared, base]).is_ok();
    (!was_in_base && commit("HEAD")? != shared).then_some(shared)
}

fn commit(name: &str) -> Option<String> {
    let wanted = format!("{name}^{{commit}}");
    let hash = git(".", &["rev-parse", "--verify", "--quiet", "--end-of-options", &wanted]).ok()?;
    Some(line(&hash))
}
