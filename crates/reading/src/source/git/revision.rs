//! Which commit of which repository the user means.

use crate::source::git_command::{git, line};
use crate::source::native;
use crate::source::path;

/// A commit, and the work tree to compare it with.
#[derive(Debug)]
pub(super) struct GitRevision {
    /// The top of the work tree, as an absolute real path.
    pub(super) top: String,
    /// `None` for `HEAD` before the first commit.
    pub(super) commit: Option<String>,
    /// It is `HEAD` or a merge base, so the branch has all of its commits.
    is_in_branch: bool,
}

impl GitRevision {
    /// The revision `name` of the repository that has `folder`.
    ///
    /// As for git, it is one of the project around a submodule if the user works `here` in that project.
    pub(super) fn named(name: &str, folder: &str, here: &str) -> Result<GitRevision, String> {
        let top = top_of(folder)?;
        if !path::is_below(here, &top)
            && let Some(project) = project_around(&top, here)
            && let Ok(revision) = GitRevision::of(project, name)
        {
            return Ok(revision);
        }
        GitRevision::of(top, name)
    }

    fn of(top: String, name: &str) -> Result<GitRevision, String> {
        let branch = name.strip_suffix("...").or_else(|| name.strip_suffix("...HEAD"));
        let commit = match branch {
            Some(branch) => merge_base(&top, branch)?,
            None => commit(&top, name)?,
        };
        Ok(GitRevision { top, commit, is_in_branch: branch.is_some() || name == "HEAD" })
    }

    /// Does it have commits that the current branch lacks?
    pub(super) fn is_ahead(&self) -> bool {
        let Some(commit) = &self.commit else { return false };
        // Without a common commit, as in a shallow clone, that is unknown.
        !self.is_in_branch && fork_point(&self.top, commit).is_some_and(|base| base != *commit)
    }
}

/// The top of the work tree that contains `folder`, as an absolute real path.
pub(super) fn top_of(folder: &str) -> Result<String, String> {
    let top = git(folder, &["rev-parse", "--show-toplevel"])
        .map_err(|e| format!("{}: {e}", if folder.is_empty() { "." } else { folder }))?;
    real(&line(&top))
}

/// The absolute path of `folder`, without links.
pub(super) fn real(folder: &str) -> Result<String, String> {
    let real = std::fs::canonicalize(folder).map_err(|e| e.to_string())?;
    Ok(native::from_system(&real))
}

/// The nearest project that has both the submodule at `top` and the folder `here`.
fn project_around(top: &str, here: &str) -> Option<String> {
    path::folders_above(top).find(|above| std::path::Path::new(above).join(".gitmodules").exists())?;
    let project = git(top, &["rev-parse", "--show-superproject-working-tree"]).ok()?;
    let project = real(&line(&project)).ok().filter(|project| project.len() < top.len())?;
    if path::is_below(here, &project) { Some(project) } else { project_around(&project, here) }
}

fn commit(top: &str, name: &str) -> Result<Option<String>, String> {
    let wanted = format!("{name}^{{commit}}");
    if let Ok(commit) = git(top, &["rev-parse", "--verify", "--quiet", "--end-of-options", &wanted]) {
        return Ok(Some(line(&commit)));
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
        _ if is_shallow(top) => &format!("this clone is shallow, so {}", how_to_fetch(name)),
        _ => "name a commit, a branch or a tag, such as HEAD~1 or origin/main",
    };
    Err(format!("this clone has no revision `{name}`; {hint}"))
}

/// What gets this very revision into a shallow clone. Any other one would hide a part of the change.
fn how_to_fetch(name: &str) -> String {
    let (start, way_back) = name.split_at(name.find(['~', '^']).unwrap_or(name.len()));
    let is_short_hash = start.len() < 40 && start.chars().all(|c| c.is_ascii_hexdigit());
    let is_plain = start.starts_with(char::is_alphanumeric)
        && start.chars().all(|c| c.is_alphanumeric() || "/._-".contains(c));

    match generations(way_back) {
        Some(back) if matches!(start, "HEAD" | "@") => format!("run `git fetch --deepen={back}` first"),
        Some(back) if is_plain && !is_short_hash && !start.ends_with("HEAD") => {
            let remote = start.trim_start_matches("refs/remotes/").trim_start_matches("origin/");
            let depth = back + 1;
            format!(
                "run `git fetch --depth={depth} origin {remote}`, and then use `--since FETCH_HEAD{way_back}`"
            )
        }
        _ => "run `git fetch --unshallow` first".to_owned(),
    }
}

/// How many commits an ending such as `~3` or `^2^` goes back.
fn generations(way_back: &str) -> Option<u64> {
    let numbers = way_back.split(['~', '^']).skip(1);
    let mut count = 0;
    for (sign, number) in way_back.matches(['~', '^']).zip(numbers) {
        let number: u32 = if number.is_empty() { 1 } else { number.parse().ok()? };
        // After `^`, the number chooses one of the parents.
        count += u64::from(if sign == "~" { number } else { 1 });
    }
    Some(count)
}

/// Does git confirm that the branch has no commit yet? A git that only fails must not make all files look new.
fn is_unborn(top: &str) -> bool {
    let Ok(branch) = git(top, &["symbolic-ref", "--quiet", "HEAD"]) else { return false };
    git(top, &["for-each-ref", &line(&branch)]).is_ok_and(|found| found.is_empty())
}

fn merge_base(top: &str, branch: &str) -> Result<Option<String>, String> {
    let Some(commit) = commit(top, branch)? else { return Ok(None) };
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

/// The last commit that the current branch shares with `commit`.
fn fork_point(top: &str, commit: &str) -> Option<String> {
    // During a merge, the files already have the changes of the other side.
    let merging = git(top, &["merge-base", commit, "HEAD", "MERGE_HEAD"]);
    let base = merging.or_else(|_| git(top, &["merge-base", commit, "HEAD"]));
    Some(line(&base.ok()?))
}

pub(super) fn is_shallow(top: &str) -> bool {
    git(top, &["rev-parse", "--is-shallow-repository"]).is_ok_and(|is| line(&is) == "true")
}
