//! Runs `git`, and parses what it prints.

use std::process::{Command, Stdio};

/// The variables that git sets for hooks, or that would select another repository (`git rev-parse --local-env-vars`).
const REPOSITORY_VARIABLES: [&str; 15] = [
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

/// Runs git in `folder`, and returns its standard output.
///
/// # Errors
/// git's error message, as one line.
pub(super) fn run_git(folder: &str, arguments: &[&str]) -> Result<Vec<u8>, String> {
    run_command(command_in(folder), arguments)
}

/// Prepares a git command for `folder` that does not prompt, fetch, or start the repository's file system monitor.
pub(super) fn command_in(folder: &str) -> Command {
    let mut command = Command::new("git");
    command
        .args(["-C", if folder.is_empty() { "." } else { folder }, "-c", "core.fsmonitor=false"])
        .env("GIT_NO_LAZY_FETCH", "1")
        .env("GIT_TERMINAL_PROMPT", "0")
        .env("GIT_OPTIONAL_LOCKS", "0")
        .stdin(Stdio::null());
    for name in REPOSITORY_VARIABLES {
        command.env_remove(name);
    }
    command
}

/// Runs a prepared git command with further `arguments`, and returns its standard output.
///
/// # Errors
/// git's error message, as one line.
pub(super) fn run_command(mut git: Command, arguments: &[&str]) -> Result<Vec<u8>, String> {
    let output = git.args(arguments).output().map_err(|error| format!("cannot run git: {error}"))?;
    // With `-z`, complete output ends with a NUL byte.
    let is_truncated = arguments.contains(&"-z") && output.stdout.last().is_some_and(|last| *last != 0);
    if output.status.success() && !is_truncated {
        return Ok(output.stdout);
    }

    let subcommand = arguments.first().unwrap_or(&"");
    Err(error_message(&output.stderr).unwrap_or_else(|| format!("git {subcommand} failed")))
}

/// Returns the text after git's last `fatal: `, or else its last line, joined into one line. Returns `None` if that text is blank.
fn error_message(stderr: &[u8]) -> Option<String> {
    let text = to_trimmed_text(stderr);
    let cause = match text.rsplit_once("fatal: ") {
        Some((_, cause)) => cause,
        None => text.lines().next_back()?,
    };

    // Advice may follow the cause, and must stay with it: "dubious ownership", and then how to allow the folder.
    let lines: Vec<&str> = cause.lines().map(str::trim).filter(|line| !line.is_empty()).collect();
    match lines.as_slice() {
        [] => None,
        [only] => Some((*only).to_owned()),
        [first, advice @ ..] => Some(format!("{}. {}", first.trim_end_matches('.'), advice.join(" "))),
    }
}

/// Splits the output of `-z` at its NUL bytes. Records that are empty or not UTF-8 are skipped.
pub(super) fn split_records(output: &[u8]) -> impl Iterator<Item = &str> {
    let records = output.split(|byte| *byte == 0);
    records.filter_map(|record| std::str::from_utf8(record).ok()).filter(|record| !record.is_empty())
}

/// Decodes `bytes` as UTF-8, and removes trailing line ends.
pub(super) fn to_trimmed_text(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).trim_end_matches(['\n', '\r']).to_owned()
}

/// Returns `true` if git reads this value of a setting as `true`.
pub(super) fn is_true_value(value: &str) -> bool {
    matches!(value.to_lowercase().as_str(), "true" | "yes" | "on" | "1")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_error_keeps_its_advice() {
        let stderr = b"warning: slow\nfatal: dubious ownership\nTo allow it, call:\n\n\tgit config\n";
        assert_eq!(error_message(stderr).unwrap(), "dubious ownership. To allow it, call: git config");
        assert_eq!(error_message(b"\n"), None);
    }
}
