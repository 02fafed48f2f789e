//! Commands that start other commands: `sudo`, `ssh host "…"`, `docker exec`, `bash -c "…"`.

use super::run_options::run_options;
use super::{Command, CommandInput, ShellWord};
use kraftlint_reading::compose::CommandLine;
use kraftlint_reading::source::{FileId, Span};
use kraftlint_reading::text::Text;
use std::ops::Range;

/// The maximum number of words after `ssh host` that are read as a command.
const MAX_JOINED: usize = 500;

/// What a command starts.
pub(super) enum WrappedCommand {
    Nothing,
    /// A script in a word, on another host or the same one.
    Script {
        text: Text,
        host: Option<Text>,
    },
    Words {
        words: Vec<ShellWord>,
        host: Option<Text>,
    },
}

impl WrappedCommand {
    /// Where it is among the words of the command that starts it.
    pub(super) fn among(&self, all: &[ShellWord]) -> Range<usize> {
        match self {
            WrappedCommand::Nothing => 0..0,
            WrappedCommand::Words { words, .. } => all.len().saturating_sub(words.len())..all.len(),
            WrappedCommand::Script { text, .. } => match all
                .iter()
                .rposition(|word| word.text.as_str() == text.as_str())
            {
                Some(at) => at..at + 1,
                None => all.iter().take_while(|word| !text.place().contains(word.span)).count()..all.len(),
            },
        }
    }
}

/// The part of a path after its last `/`.
pub(super) fn program(word: &Text) -> &str {
    kraftlint_reading::source::path::file_name(word.as_str())
}

/// Is this the name of a shell?
pub fn is_shell(program: &str) -> bool {
    matches!(program, "ash" | "bash" | "dash" | "ksh" | "sh" | "zsh")
}

/// The file that a command runs: `stop.sh` in `sudo bash -e stop.sh`, in `. stop.sh` and in `stop.sh --all`. It may be any program.
///
/// `None` for one that only starts other commands, such as `bash -c`. Those follow it in its script.
pub fn called_script(command: &Command) -> Option<&Text> {
    if command.delegates {
        return None;
    }
    let (first, rest) = bare(&command.words).split_first()?;
    match program(&first.text) {
        "." | "source" => options(rest, &[]).first().map(|file| &file.text),
        name if is_shell(name) => ShellCall::new(rest).script(command.input.as_ref()),
        _ => Some(&first.text),
    }
}

/// The container, service or pod in which `exec` or `run` runs another command. For `docker run` without a name, it is the image.
pub fn entered_container(command: &Command) -> Option<Text> {
    match inner(&command.words) {
        WrappedCommand::Words { host, .. } => host,
        WrappedCommand::Nothing | WrappedCommand::Script { .. } => None,
    }
}

/// The script in `sh -c SCRIPT` or `bash -c SCRIPT`, if `words` are such a command.
pub fn inline_script(words: &[Text]) -> Option<Text> {
    let word = |text: &Text| ShellWord { text: text.clone(), span: text.place(), random_uuid: false };
    let words = Vec::from_iter(words.iter().map(word));
    let (shell, arguments) = bare(&words).split_first()?;
    let call = ShellCall::new(arguments);
    let is_inline =
        matches!(program(&shell.text), "ash" | "bash" | "dash" | "sh") && call.flags.contains('c');
    call.operand.filter(|_| is_inline).map(|script| script.text.clone())
}

/// The arguments of a shell.
struct ShellCall<'w> {
    /// The options of one letter that it turns on.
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
                    // `-euo pipefail`, `-O extglob`
                    if short.contains(['o', 'O']) {
                        words.next();
                    }
                }
                _ => return ShellCall { flags, operand: Some(word) },
            }
        }
        ShellCall { flags, operand: None }
    }

    fn script(&self, input: Option<&'w CommandInput>) -> Option<&'w Text> {
        // With `-n`, it only checks the syntax.
        if self.flags.contains(['c', 'n']) {
            return None;
        }
        match (self.operand, input) {
            (Some(file), _) if !self.flags.contains('s') => Some(&file.text),
            (_, Some(CommandInput::File(file))) => Some(file),
            _ => None,
        }
    }
}

/// `words` without commands that only start another one in the same place: `sudo`, `exec`, `env A=b` …
pub fn bare(mut words: &[ShellWord]) -> &[ShellWord] {
    while let Some((first, rest)) = words.split_first() {
        let takes_value: &[&str] = match program(&first.text) {
            "sudo" => &["-u", "--user", "-g", "--group", "-h", "-p", "-C", "-D", "-R", "-T", "-U"],
            "doas" => &["-u", "-C"],
            "runuser" if names_user(rest) => &["-u", "--user", "-g", "--group", "-G", "--supp-group"],
            "command" if rest.first().is_some_and(|word| matches!(word.text.as_str(), "-v" | "-V")) => {
                return words;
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
            _ => return words,
        };
        let skips = matches!(program(&first.text), "timeout" | "gosu" | "su-exec");
        words = options(rest, takes_value);
        while let Some((word, rest)) = words.split_first() {
            if !is_assignment(word.text.as_str()) {
                break;
            }
            words = rest;
        }
        if skips {
            words = words.get(1..).unwrap_or_default();
        }
    }
    words
}

/// `words` after the options at their start. The options in `takes_value` have their value in the next word.
fn options<'w>(mut words: &'w [ShellWord], takes_value: &[&str]) -> &'w [ShellWord] {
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

/// `runuser -u kafka -- command`. Without `-u`, it starts a shell, as `su` does.
fn names_user(rest: &[ShellWord]) -> bool {
    let mut options = rest.iter().map(|w| w.text.as_str()).take_while(|word| *word != "--");
    options.any(|word| word == "-u" || word.starts_with("--user"))
}

fn is_assignment(word: &str) -> bool {
    word.split_once('=').is_some_and(|(name, _)| is_name(name))
}

pub(super) fn is_name(name: &str) -> bool {
    !name.starts_with(|c: char| c.is_ascii_digit())
        && !name.is_empty()
        && name.bytes().all(|b| b.is_ascii_alphanumeric() || b == b'_')
}

pub(super) fn inner(words: &[ShellWord]) -> WrappedCommand {
    let all = words;
    let words = bare(words);
    let Some((first, rest)) = words.split_first() else { return WrappedCommand::Nothing };
    match program(&first.text) {
        "ssh" => {
            let with_value = [
                "-p", "-i", "-l", "-o", "-F", "-J", "-b", "-c", "-D", "-E", "-e", "-I", "-L", "-m", "-O",
                "-Q", "-R", "-S", "-W", "-w", "-B", "-P",
            ];
            match options(rest, &with_value).split_first() {
                Some((host, command)) if !command.is_empty() && command.len() <= MAX_JOINED => {
                    // A user name before the host is not part of it.
                    let name = host.text.slice();
                    let name = name.rsplit_once(b'@').map_or(name, |(_, host)| host);
                    WrappedCommand::Script { text: joined(options(command, &[])), host: Some(name.to_text()) }
                }
                _ => WrappedCommand::Nothing,
            }
        }
        name if is_shell(name) => {
            let call = ShellCall::new(rest);
            if call.flags.contains('c') { script(call.operand) } else { WrappedCommand::Nothing }
        }
        "su" | "runuser" => match rest.iter().position(|w| matches!(w.text.as_str(), "-c" | "--command")) {
            Some(at) => script(rest.get(at + 1)),
            None => WrappedCommand::Nothing,
        },
        "eval" if !rest.is_empty() && rest.len() <= MAX_JOINED => {
            WrappedCommand::Script { text: joined(rest), host: None }
        }
        // Unlike that of Docker, this `create` only has a command behind `--`.
        "kubectl" | "oc" if !rest.iter().any(|word| matches!(word.text.as_str(), "exec" | "run" | "--")) => {
            WrappedCommand::Nothing
        }
        "docker" | "podman" | "nerdctl" | "docker-compose" | "podman-compose" | "kubectl" | "oc" => {
            let texts: Vec<&str> = words.iter().map(|word| word.text.as_str()).collect();
            container(CommandLine::of(&texts).and_then(|line| words.get(line.verb..)).unwrap_or(rest))
        }
        // `$COMPOSE exec kafka …`
        _ if first.text.slice().is_all_hole()
            && rest.first().is_some_and(|word| word.text.as_str() == "exec") =>
        {
            container(rest)
        }
        _ if words.len() < all.len() => WrappedCommand::Words { words: words.to_vec(), host: None },
        _ => WrappedCommand::Nothing,
    }
}

/// Does this command run what it reads as a script? With the host, if it names one.
pub(super) fn reads_script(words: &[ShellWord]) -> Option<Option<Text>> {
    let (first, rest) = bare(words).split_first()?;
    let is_option = |word: &ShellWord| word.text.as_str().starts_with('-');
    match program(&first.text) {
        name if is_shell(name) => rest.iter().all(is_option).then_some(None),
        // Without a command, the last word is the host.
        "ssh" => {
            let host = rest.last().filter(|word| !is_option(word))?.text.slice();
            let name = host.rsplit_once(b'@').map_or(host, |(_, host)| host);
            Some(Some(name.to_text()))
        }
        _ => None,
    }
}

fn script(word: Option<&ShellWord>) -> WrappedCommand {
    word.map_or(WrappedCommand::Nothing, |w| WrappedCommand::Script { text: w.text.clone(), host: None })
}

/// `docker exec NAME command`, `docker run IMAGE command` and similar.
fn container(rest: &[ShellWord]) -> WrappedCommand {
    let verb = rest.iter().position(|w| matches!(w.text.as_str(), "exec" | "run" | "create"));
    let Some((verb, rest)) = verb.and_then(|at| rest.get(at..)?.split_first()) else {
        return WrappedCommand::Nothing;
    };
    if verb.text.as_str() != "exec" {
        return match run_options(rest) {
            Some((run, words)) if !words.is_empty() => {
                WrappedCommand::Words { words: words.to_vec(), host: run.name.or(run.image) }
            }
            _ => WrappedCommand::Nothing,
        };
    }
    let with_value = [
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
    match options(rest, &with_value).split_first() {
        Some((host, command)) if !command.is_empty() => {
            // kubectl also takes its options behind the name of the pod.
            let command = options(command, &with_value);
            WrappedCommand::Words { words: command.to_vec(), host: Some(host.text.clone()) }
        }
        _ => WrappedCommand::Nothing,
    }
}

/// `words` joined by spaces, as ssh passes them on.
fn joined(words: &[ShellWord]) -> Text {
    let place = words.iter().map(|w| w.span).reduce(Span::cover);
    let mut text = match (words, place) {
        ([word], _) => return word.text.clone(),
        (_, Some(place)) => Text::at(place),
        (_, None) => return Text::at(Span::new(FileId(0), 0..0)),
    };
    for (i, word) in words.iter().enumerate() {
        if i > 0 {
            text.push_decoded(" ", Span { end: word.span.start, ..word.span });
        }
        text.push(word.text.slice());
    }
    text
}
