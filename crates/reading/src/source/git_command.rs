//! Runs `git`, and splits what it prints.

use std::process::{Command, Stdio};

/// Variables that git sets for hooks, or that would select another repository (`git rev-parse
/// --local-env-vars`).
const LOCAL: [&str; 15] = [
    "GIT_ALTERNATE_OBJECT_DIRECTORIES",
    "GIT_COMMON_DIR",
    "GIT_CONFIG",
    "GIT_CONFIG_COUNT",
    "GIT_CONFIG_PARAMETERS",
    "GIT_DIR",
    "GIT_GRAFT_FILE",
    "GIT_IMPLICIT_WORK_TREE",
    "GIT_INDEX_FILE",
    "GIT_NO_REPLACE_OBJECTS",
    "GIT_OBJECT_DIRECTORY",
    "GIT_PREFIX",
    "GIT_REPLACE_REF_BASE",
    "GIT_SHALLOW_FILE",
    "GIT_WORK_TREE",
];

/// A git command that does not prompt, fetch, or start any program from a repository's settings.
pub(super) fn command(folder: &str) -> Command {
    let mut command = Command::new("git");
    command
        .args(["-C", if folder.is_empty() { "." } else { folder }, "-c", "core.fsmonitor=false"])
        .env("GIT_NO_LAZY_FETCH", "1")
        .env("GIT_TERMINAL_PROMPT", "0")
        .env("GIT_OPTIONAL_LOCKS", "0")
        .stdin(Stdio::null());
    for name in LOCAL {
        command.env_remove(name);
    }
    command
}

/// The output of `git` in `folder`.
pub(super) fn git(folder: &str, arguments: &[&str]) -> Result<Vec<u8>, String> {
    output(command(folder), arguments)
}

/// The output of a git command; if it fails, its error as one line.
pub(super) fn output(mut git: Command, arguments: &[&str]) -> Result<Vec<u8>, String> {
    let output = git.args(arguments).output().map_err(|e| format!("cannot run git: {e}"))?;
    let is_cut_off = arguments.contains(&"-z") && output.stdout.last().is_some_and(|last| *last != 0);
    if output.status.success() && !is_cut_off {
        return Ok(output.stdout);
    }
    let text = line(&output.stderr);
    // Advice may follow the cause, and must stay with it: "dubious ownership", and then how to allow the folder.
    let cause =
        text.rsplit_once("fatal: ").map(|(_, cause)| cause).or(text.lines().next_back()).unwrap_or("");
    let cause = Vec::from_iter(cause.lines().map(str::trim).filter(|line| !line.is_empty()));
    Err(match cause.as_slice() {
        [] => format!("git {} failed", arguments.first().unwrap_or(&"")),
        [only] => (*only).to_owned(),
        [first, advice @ ..] => format!("{}. {}", first.trim_end_matches('.'), advice.join(" ")),
    })
}

/// The records between NUL bytes. Names that are not UTF-8 are skipped, as on disk.
pub(super) fn records(text: &[u8]) -> impl Iterator<Item = &str> {
    text.split(|b| *b == 0).filter_map(|record| std::str::from_utf8(record).ok()).filter(|r| !r.is_empty())
}

pub(super) fn line(text: &[u8]) -> String {
    String::from_utf8_lossy(text).trim_end_matches(['\n', '\r']).to_owned()
}

/// Whether git reads this value of a setting as `true`.
pub(super) fn is_true(value: &str) -> bool {
    matches!(value.to_lowercase().as_str(), "true" | "yes" | "on" | "1")
}

/// For `a/b/c`: `a`, `a/b` and `a/b/c`, each with the rest.
pub(super) fn prefixes(path: &str) -> impl Iterator<Item = (&str, &str)> {
    let ends = path.match_indices('/').map(|(i, _)| i).chain([path.len()]);
    ends.map(|end| (path.get(..end).unwrap_or(""), path.get(end..).unwrap_or("").trim_start_matches('/')))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_path_has_prefixes() {
        let all: Vec<_> = prefixes("a/b/c").collect();
        assert_eq!(all, [("a", "b/c"), ("a/b", "c"), ("a/b/c", "")]);
    }
}
