//! Finds the commits to compare with when a range of commits is pushed.

use super::revision::resolve_commit;
use super::shallow::is_shallow;
use crate::source::git_command::{run_git, to_trimmed_text};

/// Returns the hash of the merge base of `from` and `to`, in the repository of the working directory. `to` must resolve to `HEAD`.
///
/// # Errors
/// A clause that explains why the checked-out files cannot show what the range changes.
pub fn merge_base_of_range(from: &str, to: &str) -> Result<String, &'static str> {
    let head = resolve_commit(".", "HEAD");
    if head.is_none() || resolve_commit(".", to) != head {
        return Err("they do not end at HEAD; check out their last commit, and run the hook again");
    }

    match run_git(".", &["merge-base", "--end-of-options", from, "HEAD"]) {
        Ok(base) => Ok(to_trimmed_text(&base)),
        Err(_) if is_shallow(".") => Err("this clone is shallow; run `git fetch --unshallow` first"),
        Err(_) => Err("the two revisions have no common commit"),
    }
}

/// Returns the newest commit that `HEAD` shares with the main branch of `remote`, if a merge or a rebase has brought it in since `base`.
///
/// Returns `None` if the main branch already contains `HEAD` itself, which is then being pushed to another branch.
pub fn newly_merged_main_commit(remote: &str, base: &str) -> Option<String> {
    let names = ["HEAD", "main", "master"].map(|branch| format!("refs/remotes/{remote}/{branch}"));
    let main = names.iter().find_map(|name| resolve_commit(".", name))?;
    let merge_base = to_trimmed_text(&run_git(".", &["merge-base", &main, "HEAD"]).ok()?);

    let was_in_base = run_git(".", &["merge-base", "--is-ancestor", &merge_base, base]).is_ok();
    if was_in_base || resolve_commit(".", "HEAD")? == merge_base {
        return None;
    }
    Some(merge_base)
}
