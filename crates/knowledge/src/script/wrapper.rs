//! Looks through commands that start other commands: `sudo`, `ssh host "…"`, `docker exec`, `bash -c "…"`.

use super::run_options::parse_run_arguments;
use super::{Command, CommandInput, ShellWord};
use kraftlint_reading::compose::CommandLine;
use kraftlint_reading::source::{FileId, Span};
use kraftlint_reading::text::Text;
use std::ops::Range;

/// The maximum number of words after `ssh host` or `eval` that are read as a command.
const MAX_JOINED_WORDS: usize = 500;

/// The command or script that a wrapper starts. `host` is the machine or container in which it runs, or `None` for the wrapper's own.
pub(super) enum WrappedCommand {
    Nothing,
    /// A text that a shell parses, as in `bash -c "…"`.
    Script {
        text: Text,
        host: Option<Text>,
    },
    /// A program and its arguments, as in `docker exec kafka ls /`.
    Words {
        words: Vec<ShellWord>,
        host: Option<Text>,
    },
}

impl WrappedCommand {
    /// Returns the range that the wrapped command takes up in `wrapper_words`.
    pub(super) fn range_in(&self, wrapper_words: &[ShellWord]) -> Range<usize> {
        match self {
            WrappedCommand::Nothing => 0..0,
            WrappedCommand::Words { words, .. } => {
                wrapper_words.len().saturating_sub(words.len())..wrapper_words.len()
            }
            WrappedCommand::Script { text, .. } => {
                if let Some(at) = wrapper_words.iter().rposition(|word| word.text.as_str() == text.as_str()) {
                    return at..at + 1;
                }
                // The script was joined from several words: `ssh host ls /`.
                wrapper_words.iter().take_while(|word| !text.place().contains(word.span)).count()
                    ..wrapper_words.len()
            }
        }
    }
}

/// Returns the command or script that the command in `all_words` starts.
pub(super) fn wrapped_command(all_words: &[ShellWord]) -> WrappedCommand {
    let words = without_wrappers(all_words);
    let Some((first, rest)) = words.split_first() else { return WrappedCommand::Nothing };
    match program(&first.text) {
        "ssh" => ssh_command(rest),
        name if is_shell(name) => {
            let call = ShellCall::new(rest);
            if call.flags.contains('c') { local_script(call.operand) } else { WrappedCommand::Nothing }
        }
        "su" | "runuser" => {
            match rest.iter().position(|word| matches!(word.text.as_str(), "-c" | "--command")) {
                Some(at) => local_script(rest.get(at + 1)),
                None => WrappedCommand::Nothing,
            }
        }
        "eval" if !rest.is_empty() && rest.len() <= MAX_JOINED_WORDS => {
            WrappedCommand::Script { text: join_words(rest), host: None }
        }
        // Unlike `docker create`, `kubectl create` only has a command after `--`.
        "kubectl" | "oc" if !rest.iter().any(|word| matches!(word.text.as_str(), "exec" | "run" | "--")) => {
            WrappedCommand::Nothing
        }
        "docker" | "podman" | "nerdctl" | "docker-compose" | "podman-compose" | "kubectl" | "oc" => {
            let texts: Vec<&str> = words.iter().map(|word| word.text.as_str()).collect();
            // If this is a call of Compose, the options before its subcommand are skipped.
            let from_subcommand = CommandLine::parse(&texts).and_then(|line| words.get(line.verb_index..));
            container_command(from_subcommand.unwrap_or(rest))
        }
        // The program is in an unknown variable: `$COMPOSE exec kafka …`.
        _ if first.text.slice().is_all_hole()
            && rest.first().is_some_and(|word| word.text.as_str() == "exec") =>
        {
            container_command(rest)
        }
        // A wrapper such as `sudo` was stripped, and starts the remaining words.
        _ if words.len() < all_words.len() => WrappedCommand::Words { words: words.to_vec(), host: None },
        _ => WrappedCommand::Nothing,
    }
}

/// Returns the name of the program in `word`, without its folder.
pub(super) fn program(word: &Text) -> &str {
    kraftlint_reading::source::path::file_name(word.as_str())
}

pub fn is_shell(program: &str) -> bool {
    matches!(program, "ash" | "bash" | "dash" | "ksh" | "sh" | "zsh")
}

/// Returns the file that a command runs, which may be any program: `stop.sh` in `sudo bash -e stop.sh`, `. stop.sh` and `stop.sh --all`.
///
/// Returns `None` for a command that only starts other commands, such as `bash -c`. The script lists these commands separately.
pub fn called_script(command: &Command) -> Option<&Text> {
    if command.only_starts_commands {
        return None;
    }
    let (first, rest) = without_wrappers(&command.words).split_first()?;
    match program(&first.text) {
        "." | "source" => skip_options(rest, &[]).first().map(|file| &file.text),
        name if is_shell(name) => ShellCall::new(rest).script_file(command.input.as_ref()),
        _ => Some(&first.text),
    }
}

/// Returns the container, service or pod in which `exec` or `run` starts a command. For `docker run` without a name, returns the image.
pub fn entered_container(command: &Command) -> Option<Text> {
    match wrapped_command(&command.words) {
        WrappedCommand::Words { host, .. } => host,
        WrappedCommand::Nothing | WrappedCommand::Script { .. } => None,
    }
}

/// Returns the script in `sh -c SCRIPT`, if `words` are such a command. The shell may also be `ash`, `bash` or `dash`.
pub fn inline_script(words: &[Text]) -> Option<Text> {
    let word = |text: &Text| ShellWord { text: text.clone(), span: text.place(), has_random_uuid: false };
    let words = Vec::from_iter(words.iter().map(word));
    let (shell, arguments) = without_wrappers(&words).split_first()?;
    let call = ShellCall::new(arguments);
    let is_inline =
        matches!(program(&shell.text), "ash" | "bash" | "dash" | "sh") && call.flags.contains('c');
    if is_inline { Some(call.operand?.text.clone()) } else { None }
}

/// The arguments of a shell.
struct ShellCall<'w> {
    /// The letters of the short options that are turned on.
    flags: String,
    /// The first word that is not an option, nor the value of one.
    operand: Option<&'w ShellWord>,
}

impl<'w> ShellCall<'w> {
    fn new(arguments: &'w [ShellWord]) -> ShellCall<'w> {
        let (mut flags, mut words) = (String::new(), arguments.iter());
        while let Some(word) = words.next() {
            match word.text.as_str() {
                "--rcfile" | "--init-file" => _ = words.next(),
                long if long.starts_with("--") => {}
                short if short.starts_with(['-', '+']) => {
                    flags.extend(short.strip_prefix('-'));
                    // The next word is the name of a shell option: `-euo pipefail`, `-O extglob`.
                    if short.contains(['o', 'O']) {
                        words.next();
                    }
                }
                _ => return ShellCall { flags, operand: Some(word) },
            }
        }
        ShellCall { flags, operand: None }
    }

    /// Returns the file that the shell runs: its operand, or the file on its standard input.
    fn script_file(&self, input: Option<&'w CommandInput>) -> Option<&'w Text> {
        // With `-c`, the operand is the script itself. With `-n`, the shell only checks the syntax.
        if self.flags.contains(['c', 'n']) {
            return None;
        }
        match (self.operand, input) {
            // With `-s`, the script comes from standard input, and the operands are its arguments.
            (Some(file), _) if !self.flags.contains('s') => Some(&file.text),
            (_, Some(CommandInput::File(file))) => Some(file),
            _ => None,
        }
    }
}

/// Strips the leading wrappers that only start another command on the same host, such as `sudo`, `exec` and `env A=b`.
pub fn without_wrappers(mut words: &[ShellWord]) -> &[ShellWord] {
    while let Some((first, arguments)) = words.split_first() {
        let name = program(&first.text);
        let Some(takes_value) = wrapper_options_with_value(name, arguments) else { break };
        words = skip_options(arguments, takes_value);
        while let Some((word, rest)) = words.split_first()
            && is_assignment(word.text.as_str())
        {
            words = rest;
        }
        // These programs take an operand before the command: `timeout 10 …`, `gosu kafka …`.
        if matches!(name, "timeout" | "gosu" | "su-exec") {
            words = words.get(1..).unwrap_or_default();
        }
    }
    words
}

/// Returns the options of the wrapper `name` that take a value, or `None` if the program is not a wrapper that [`without_wrappers`] strips.
fn wrapper_options_with_value(name: &str, arguments: &[ShellWord]) -> Option<&'static [&'static str]> {
    Some(match name {
        "sudo" => &["-u", "--user", "-g", "--group", "-h", "-p", "-C", "-D", "-R", "-T", "-U"],
        "doas" => &["-u", "-C"],
        "runuser" if names_user(arguments) => &["-u", "--user", "-g", "--group", "-G", "--supp-group"],
        // `command -v java` only looks the program up.
        "command" if arguments.first().is_some_and(|word| matches!(word.text.as_str(), "-v" | "-V")) => {
            return None;
        }
        "nohup" | "exec" | "time" | "command" | "builtin" | "setsid" | "winpty" | "then" => &[],
        "busybox" | "dumb-init" | "tini" => &[],
        "env" => &["-u", "-C", "-S"],
        "nice" => &["-n"],
        "ionice" => &["-c", "-n", "-p"],
        "stdbuf" => &["-e", "-i", "-o"],
        "sshpass" => &["-P", "-d", "-f", "-p"],
        "timeout" => &["-s", "-k"],
        "gosu" | "su-exec" => &[],
        _ => return None,
    })
}

/// Strips the options at the start of `words`. The options in `takes_value` have their value in the next word.
fn skip_options<'w>(mut words: &'w [ShellWord], takes_value: &[&str]) -> &'w [ShellWord] {
    while let Some((word, rest)) = words.split_first() {
        let option = word.text.as_str();
        if option == "--" {
            return rest;
        }
        if !option.starts_with('-') || option.len() < 2 {
            break;
        }
        let skip = usize::from(takes_value.contains(&option));
        words = rest.get(skip..).unwrap_or_default();
    }
    words
}

/// Returns `true` if the arguments of `runuser` have `-u`, as in `runuser -u kafka -- command`. Otherwise it starts a shell, like `su`.
fn names_user(arguments: &[ShellWord]) -> bool {
    let mut options = arguments.iter().map(|word| word.text.as_str()).take_while(|word| *word != "--");
    options.any(|word| word == "-u" || word.starts_with("--user"))
}

fn is_assignment(word: &str) -> bool {
    word.split_once('=').is_some_and(|(name, _)| is_variable_name(name))
}

/// Returns `true` if `name` is a valid name for a shell variable.
pub(super) fn is_variable_name(name: &str) -> bool {
    !name.starts_with(|c: char| c.is_ascii_digit())
        && !name.is_empty()
        && name.bytes().all(|b| b.is_ascii_alphanumeric() || b == b'_')
}

/// Returns `Some` if the command runs its standard input as a script, as in `bash <<EOF`. The inner value is the host, for `ssh`.
pub(super) fn host_of_script_on_stdin(words: &[ShellWord]) -> Option<Option<Text>> {
    let (first, rest) = without_wrappers(words).split_first()?;
    let is_option = |word: &ShellWord| word.text.as_str().starts_with('-');
    match program(&first.text) {
        name if is_shell(name) => rest.iter().all(is_option).then_some(None),
        // Without a command, the last word is the destination.
        "ssh" => {
            let destination = rest.last().filter(|word| !is_option(word))?;
            Some(Some(ssh_host(destination)))
        }
        _ => None,
    }
}

/// Wraps `word`, if there is one, as a script that runs on the wrapper's own host.
fn local_script(word: Option<&ShellWord>) -> WrappedCommand {
    word.map_or(WrappedCommand::Nothing, |word| WrappedCommand::Script {
        text: word.text.clone(),
        host: None,
    })
}

/// Returns the remote command in the `arguments` of `ssh`.
fn ssh_command(arguments: &[ShellWord]) -> WrappedCommand {
    const TAKES_VALUE: &[&str] = &[
        "-p", "-i", "-l", "-o", "-F", "-J", "-b", "-c", "-D", "-E", "-e", "-I", "-L", "-m", "-O", "-Q", "-R",
        "-S", "-W", "-w", "-B", "-P",
    ];
    match skip_options(arguments, TAKES_VALUE).split_first() {
        Some((destination, command)) if !command.is_empty() && command.len() <= MAX_JOINED_WORDS => {
            WrappedCommand::Script {
                text: join_words(skip_options(command, &[])),
                host: Some(ssh_host(destination)),
            }
        }
        _ => WrappedCommand::Nothing,
    }
}

/// Returns `host` for the destination `user@host`.
fn ssh_host(destination: &ShellWord) -> Text {
    let destination = destination.text.slice();
    destination.rsplit_once(b'@').map_or(destination, |(_, host)| host).to_text()
}

/// Returns the command in `docker exec NAME command`, `docker run IMAGE command` or a similar call, given the `arguments` of the tool.
fn container_command(arguments: &[ShellWord]) -> WrappedCommand {
    let verb = arguments.iter().position(|word| matches!(word.text.as_str(), "exec" | "run" | "create"));
    let Some((verb, rest)) = verb.and_then(|at| arguments.get(at..)?.split_first()) else {
        return WrappedCommand::Nothing;
    };
    if verb.text.as_str() == "exec" {
        return exec_command(rest);
    }
    match parse_run_arguments(rest) {
        Some((run, words)) if !words.is_empty() => {
            WrappedCommand::Words { words: words.to_vec(), host: run.name.or(run.image) }
        }
        _ => WrappedCommand::Nothing,
    }
}

/// Returns the command in the `arguments` of `docker exec` or `kubectl exec`.
fn exec_command(arguments: &[ShellWord]) -> WrappedCommand {
    const TAKES_VALUE: &[&str] = &[
        "-e",
        "--env",
        "-u",
        "--user",
        "-w",
        "--workdir",
        "--env-file",
        "--index",
        "--detach-keys",
        "-n",
        "--namespace",
        "-c",
        "--container",
    ];
    match skip_options(arguments, TAKES_VALUE).split_first() {
        Some((container, command)) if !command.is_empty() => {
            // kubectl also takes options after the name of the pod: `kubectl exec kafka-0 -n prod -- ls`.
            let command = skip_options(command, TAKES_VALUE);
            WrappedCommand::Words { words: command.to_vec(), host: Some(container.text.clone()) }
        }
        _ => WrappedCommand::Nothing,
    }
}

/// Joins `words` with spaces, as `ssh` and `eval` do.
fn join_words(words: &[ShellWord]) -> Text {
    let place = words.iter().map(|word| word.span).reduce(Span::cover);
    let mut text = match (words, place) {
        ([word], _) => return word.text.clone(),
        (_, Some(place)) => Text::empty_at(place),
        (_, None) => return Text::empty_at(Span::new(FileId(0), 0..0)),
    };
    for (i, word) in words.iter().enumerate() {
        if i > 0 {
            text.push_decoded(" ", Span { end: word.span.start, ..word.span });
        }
        text.push(word.text.slice());
    }
    text
}
