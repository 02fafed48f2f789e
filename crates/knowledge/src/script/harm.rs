//! Classifies commands by what they can do to the data of a node: remove it, leave it alone, or something unknown.

use super::pattern::ShellPattern;
use super::{Command, kafka_tools, programs};
use kraftlint_reading::text::{Holes as _, Text};

/// Programs and builtins that only read, wait or control the shell.
const READ_ONLY_PROGRAMS: &[&str] = &[
    "(", ")", ":", "[", "[[", "basename", "break", "cat", "cd", "continue", "cut", "date", "declare", "df",
    "dirname", "du", "echo", "env", "exit", "export", "expr", "false", "free", "getent", "grep", "head",
    "hostname", "id", "local", "ls", "nc", "netstat", "nslookup", "pgrep", "printenv", "printf", "ps", "pwd",
    "read", "readonly", "return", "seq", "set", "shift", "sleep", "ss", "stat", "tail", "test", "tr", "true",
    "ulimit", "umask", "uname", "unset", "uptime", "wait", "wc", "which", "whoami",
];

/// Returns the folders that `rm -rf …` or `find … -delete` removes. `xargs rm -rf` has no operands, and gives one hole.
pub fn removed_folders(command: &Command) -> Vec<Text> {
    let (options, operands): (Vec<&Text>, Vec<&Text>) =
        command.arguments().into_iter().partition(|word| word.as_str().starts_with('-'));
    let options = Vec::from_iter(options.into_iter().map(Text::as_str));

    match command.program() {
        "rm" if !options.iter().any(|option| is_recursive(option)) => Vec::new(),
        "rm" if operands.is_empty() => vec![Text::hole(command.span)],
        "rm" => operands.into_iter().cloned().collect(),
        // Any other option, such as `-name`, may select only some of the files.
        "find" if matches!(options.as_slice(), ["-delete"] | ["-mindepth", "-delete"]) => {
            operands.into_iter().take(1).cloned().collect()
        }
        _ => Vec::new(),
    }
}

/// Returns `true` if `rm -r` with the path or shell pattern `pattern` deletes everything in `folder`.
///
/// Both must be normalised. The first `{a,b}` is expanded, and `${NAME}` only matches itself.
pub fn removes_folder(pattern: &str, folder: &str) -> bool {
    let brace = pattern
        .match_indices('{')
        .map(|(at, _)| pattern.split_at(at))
        .find(|(start, _)| !start.ends_with('$'));
    let Some((start, rest)) = brace else { return covers_folder(pattern, folder) };
    let Some((choices, end)) = rest.trim_start_matches('{').split_once('}') else { return false };
    choices.split(',').any(|choice| covers_folder(&format!("{start}{choice}{end}"), folder))
}

/// Returns `true` if `pattern` matches `folder`, all of its entries, or a folder above it.
fn covers_folder(pattern: &str, folder: &str) -> bool {
    let pattern = pattern.trim_end_matches("/*");
    if pattern.is_empty() || pattern.has_hole() || pattern.starts_with('/') != folder.starts_with('/') {
        return false;
    }
    let mut names = folder.split('/');
    pattern.split('/').all(|part| {
        let Some(name) = names.next() else { return false };
        part == name || ShellPattern::parse(part).is_some_and(|part| part.matches(name))
    })
}

/// Returns `true` if `program` can delete, move or overwrite the files of a folder.
pub fn can_destroy(program: &str) -> bool {
    matches!(program, "dd" | "find" | "mv" | "rm" | "rsync" | "shred" | "truncate" | "unlink" | "wipefs")
        || program.starts_with("mkfs")
}

fn is_recursive(option: &str) -> bool {
    option == "--recursive" || (!option.starts_with("--") && option.contains(['r', 'R']))
}

/// Returns `true` if `command` changes nothing on the machine where it runs.
pub fn only_reads(command: &Command) -> bool {
    runs_read_only_program(command) && command.writes.iter().all(is_stream)
}

/// Returns `true` if `command` is harmless, or if the model already includes its effect, as it does for an edit of a property file.
pub fn is_understood(command: &Command) -> bool {
    if command.is_message
        || kafka_tools::server_start(command).is_some()
        || kafka_tools::parse_format_call(command).is_some()
    {
        return true;
    }
    if !command.writes.iter().all(|file| is_stream(file) || is_settings_file(file.as_str())) {
        return false;
    }

    let mut operands = command.texts().skip(1).filter(|word| !word.starts_with('-'));
    match command.program() {
        "mkdir" => true,
        // Kafka refuses a log directory that contains `lost+found`, so scripts often remove that folder.
        "rm" | "rmdir" => operands.clone().next().is_some() && operands.all(is_lost_and_found),
        "cp" | "tee" => operands.last().is_some_and(is_settings_file),
        "sed" if command.texts().any(|word| word.contains("meta.properties")) => {
            sed_only_prints(command.texts())
        }
        "sed" => sed_only_prints(command.texts()) || operands.last().is_some_and(is_settings_file),
        _ => runs_read_only_program(command),
    }
}

/// Returns `true` if a call of `sed` with these `words` has only options that are known to leave its files alone, and no `w FILE`.
pub fn sed_only_prints<'w>(mut words: impl Iterator<Item = &'w str>) -> bool {
    words.all(|word| match word.strip_prefix('-') {
        Some("-expression" | "-quiet" | "-regexp-extended" | "-silent") => true,
        Some(letters) => letters.chars().all(|letter| "Eenrsuz".contains(letter)),
        None => !word.starts_with("w ") && !word.contains("/w "),
    })
}

/// Returns `true` if the program of `command` changes nothing. Redirections are not considered.
fn runs_read_only_program(command: &Command) -> bool {
    let asks_version =
        command.words.len() == 2 && (command.has_word("-version") || command.has_word("--version"));
    let program = command.program();
    let is_kafka_query = programs::is_kafka_tool(program)
        // A program of the user's may do anything, whatever its name.
        && command.unread.is_none()
        && ["--describe", "--list", "describe", "random-uuid"].iter().any(|word| command.has_word(word));

    command.words.is_empty()
        || command.only_starts_commands
        || asks_version
        || is_kafka_query
        || READ_ONLY_PROGRAMS.contains(&program)
}

fn is_stream(file: &Text) -> bool {
    matches!(file.as_str(), "/dev/null" | "/dev/stderr" | "/dev/stdout")
}

/// Returns `true` for a property file other than `meta.properties`, which is part of a node's data.
fn is_settings_file(file: &str) -> bool {
    file.ends_with(".properties") && !file.ends_with("meta.properties")
}

fn is_lost_and_found(folder: &str) -> bool {
    folder.trim_end_matches('/').ends_with("/lost+found")
}
