//! Resolves a revision that the user has typed, such as `HEAD~1` or `main...`, to a commit and its work tree.

use super::shallow::{fetch_advice, is_shallow};
use crate::source::git_command::{run_git, to_trimmed_text};
use crate::source::{native, path};

/// A commit, and the work tree to compare it with.
#[derive(Debug)]
pub(super) struct GitRevision {
    /// The top-level folder of the work tree, as an absolute real path.
    pub(super) top: String,
    /// The hash of the commit, or `None` for `HEAD` before the first commit.
    pub(super) commit: Option<String>,
    /// Whether the user asked for `HEAD` or a merge base, which the current branch is certain to contain.
    is_in_current_branch: bool,
}

impl GitRevision {
    /// Resolves the revision `name` in the repository that contains `folder`.
    ///
    /// If `folder` is in a submodule while `working_directory` is in its superproject, the superproject is tried first.
    pub(super) fn resolve(name: &str, folder: &str, working_directory: &str) -> Result<GitRevision, String> {
        let top = top_of_work_tree(folder)?;
        if !path::is_below(working_directory, &top)
            && let Some(superproject) = superproject_containing(&top, working_directory)
            && let Ok(revision) = GitRevision::resolve_in(superproject, name)
        {
            return Ok(revision);
        }
        GitRevision::resolve_in(top, name)
    }

    fn resolve_in(top: String, name: &str) -> Result<GitRevision, String> {
        let merge_base_branch = name.strip_suffix("...").or_else(|| name.strip_suffix("...HEAD"));
        let commit = match merge_base_branch {
            Some(branch) => require_merge_base(&top, branch)?,
            None => require_commit(&top, name)?,
        };
        Ok(GitRevision { top, commit, is_in_current_branch: merge_base_branch.is_some() || name == "HEAD" })
    }

    /// Returns `true` if the revision has commits that the current branch lacks.
    ///
    /// Returns `false` if that is unknown because the two have no common commit, as in a shallow clone.
    pub(super) fn is_ahead(&self) -> bool {
        let Some(commit) = &self.commit else { return false };
        !self.is_in_current_branch && fork_point(&self.top, commit).is_some_and(|base| base != *commit)
    }
}

/// Returns the top-level folder of the work tree that contains `folder`, as an absolute real path.
pub(super) fn top_of_work_tree(folder: &str) -> Result<String, String> {
    let top = run_git(folder, &["rev-parse", "--show-toplevel"])
        .map_err(|error| format!("{}: {error}", if folder.is_empty() { "." } else { folder }))?;
    real_path(&to_trimmed_text(&top))
}

/// Returns the absolute path of `folder`, with all links resolved.
pub(super) fn real_path(folder: &str) -> Result<String, String> {
    let resolved = std::fs::canonicalize(folder).map_err(|error| error.to_string())?;
    Ok(native::from_system(&resolved))
}

/// Returns the hash of the commit `name` in the repository around `folder`, if git can resolve it.
pub(super) fn resolve_commit(folder: &str, name: &str) -> Option<String> {
    let commit = format!("{name}^{{commit}}");
    let hash = run_git(folder, &["rev-parse", "--verify", "--quiet", "--end-of-options", &commit]).ok()?;
    Some(to_trimmed_text(&hash))
}

/// Returns the nearest superproject of the submodule at `top` that also contains `working_directory`.
fn superproject_containing(top: &str, working_directory: &str) -> Option<String> {
    let may_be_submodule =
        path::folders_above(top).any(|above| std::path::Path::new(above).join(".gitmodules").exists());
    if !may_be_submodule {
        return None;
    }

    let output = run_git(top, &["rev-parse", "--show-superproject-working-tree"]).ok()?;
    let superproject = real_path(&to_trimmed_text(&output)).ok()?;
    // Each step must lead upwards, so that the recursion ends.
    if superproject.len() >= top.len() {
        return None;
    }
    if path::is_below(working_directory, &superproject) {
        return Some(superproject);
    }
    superproject_containing(&superproject, working_directory)
}

/// Returns the hash of the commit `name`, or `None` for `HEAD` before the first commit. Fails with advice if there is no such commit.
fn require_commit(top: &str, name: &str) -> Result<Option<String>, String> {
    if let Some(hash) = resolve_commit(top, name) {
        return Ok(Some(hash));
    }

    let is_unborn = is_unborn(top);
    let hint = match name {
        "HEAD" if is_unborn => return Ok(None),
        "HEAD" => return Err("git cannot read HEAD; `git log -1` says why".to_owned()),
        _ if is_unborn => "it has no commit yet",
        _ if name.contains("..") => {
            "name one revision, or a merge base such as `main...`, not a range: the other side is the files \
             as they are now"
        }
        _ if is_shallow(top) => &format!("this clone is shallow, so {}", fetch_advice(name)),
        _ => "name a commit, a branch or a tag, such as HEAD~1 or origin/main",
    };
    Err(format!("this clone has no revision `{name}`; {hint}"))
}

/// Returns `true` if git confirms that the current branch has no commit yet. A mere failure of git must not make all files look new.
fn is_unborn(top: &str) -> bool {
    let Ok(branch) = run_git(top, &["symbolic-ref", "--quiet", "HEAD"]) else { return false };
    run_git(top, &["for-each-ref", &to_trimmed_text(&branch)]).is_ok_and(|refs| refs.is_empty())
}

/// Returns the merge base of `branch` and `HEAD`, or `None` before the first commit. Fails with advice if there is no merge base.
fn require_merge_base(top: &str, branch: &str) -> Result<Option<String>, String> {
    let Some(commit) = require_commit(top, branch)? else { return Ok(None) };
    if let Some(base) = fork_point(top, &commit) {
        return Ok(Some(base));
    }

    let hint = if is_shallow(top) {
        "this clone is shallow, so run `git fetch --unshallow` first"
    } else {
        "omit the dots to compare with its files"
    };
    Err(format!("`{branch}` and HEAD have no common commit; {hint}"))
}

/// Returns the last commit that the current branch shares with `commit`.
fn fork_point(top: &str, commit: &str) -> Option<String> {
    // During a merge, the files already have the changes of the other side.
    let base_during_merge = run_git(top, &["merge-base", commit, "HEAD", "MERGE_HEAD"]);
    let base = base_during_merge.or_else(|_| run_git(top, &["merge-base", commit, "HEAD"]));
    Some(to_trimmed_text(&base.ok()?))
}
