//! Calls of Kafka's own tools: `kafka-storage format`, `kafka-topics` and `kafka-server-start`.
//!
//! [`find_tool`] locates any tool among the words of a command.

mod admin;
mod arguments;
mod server;
mod storage;
mod topics;

pub use admin::{changes_cluster, may_change_cluster};
pub use server::{ServerStart, server_start};
pub(super) use storage::parse_format_call;
pub use storage::{FormatCall, FormatClusterId};
pub use topics::{CreateTopic, DeletingCall, RETENTION_KEYS, create_topic, deleting_calls, produced_topic};

use super::wrapper::program;
use super::{Command, ShellWord};

/// Programs that may have the name of a tool as an argument, but are assumed not to run the tool.
const PROGRAMS_THAT_ONLY_MENTION: &[&str] = &[
    "echo", "printf", "cat", "ls", "grep", "egrep", "sed", "awk", "which", "type", "find", "test", "[", "rm",
    "cp", "mv", "ln", "chmod", "chown", "wget", "curl", "man", "alias", "export", "pgrep", "pkill", "kill",
    "command",
];

/// Finds the first word of `command` that names `tool`, and returns that word and the words after it.
pub(super) fn find_tool<'c>(command: &'c Command, tool: &str) -> Option<(&'c ShellWord, &'c [ShellWord])> {
    // This is a shortcut: most commands have no word that is long enough.
    if command.words.iter().all(|word| word.text.as_str().len() < tool.len()) {
        return None;
    }

    let ((), word, rest) = find_any_tool(command, |name| if name == tool { Some(()) } else { None })?;
    Some((word, rest))
}

/// Finds the first word that names a tool known to `lookup`, and returns the result of `lookup`, that word and the words after it.
///
/// Returns `None` if the command only mentions the tool, as `echo` or `chmod` would, if it only starts other commands, or if
/// the tool is in a comment.
pub(super) fn find_any_tool<T>(
    command: &Command,
    lookup: impl Fn(&str) -> Option<T>,
) -> Option<(T, &ShellWord, &[ShellWord])> {
    let first = command.words.first()?;
    let (at, lookup_result) = command.words.iter().enumerate().find_map(|(at, word)| {
        let name = program(&word.text);
        let name = name.strip_suffix(".sh").or_else(|| name.strip_suffix(".bat")).unwrap_or(name);
        Some((at, lookup(name)?))
    })?;
    if command.only_starts_commands || PROGRAMS_THAT_ONLY_MENTION.contains(&program(&first.text)) {
        return None;
    }
    if command.texts().take(at + 1).any(starts_comment) {
        return None;
    }
    command.words.get(at..)?.split_first().map(|(word, rest)| (lookup_result, word, rest))
}

/// Returns `true` if `word` starts a comment that no shell has removed, as in a batch file or a Compose `command`.
fn starts_comment(word: &str) -> bool {
    let word = word.trim_start_matches('@');
    word.starts_with('#') || word.starts_with("::") || word == "//" || word.eq_ignore_ascii_case("rem")
}
