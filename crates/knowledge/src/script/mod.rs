//! Shell scripts and the command strings of compose files: which commands they run, as far as the text shows.
//!
//! This covers as much of the shell as needed to find `kafka-storage format -t ID -c FILE`, `kafka-topics
//! --create` and similar commands where people write them: after `&&`, in loops, in `ssh host "…"`, `docker
//! exec` and `bash -c`. Variables that the script sets to a literal value are expanded; everything else is a
//! hole. Nothing is executed, and no branch is chosen.
//!
//! This file has the result of parsing, [`Script`] and [`Command`], and the entry points, such as [`parse_script`] and [`walk`].
//! Whatever cannot be parsed is skipped; [`syntax_error`] says whether a shell would refuse it.

mod argparse;
mod arithmetic;
mod calls;
mod disk;
mod docker_run;
mod dynamic;
mod edit;
mod effect;
mod environment;
mod exports;
mod file_kinds;
mod filter;
mod folder_copies;
mod format_calls;
pub mod harm;
mod heredoc;
mod kafka_tools;
mod keytool;
mod line_filter;
mod lines;
pub mod makefile;
mod parse;
mod paths;
mod pattern;
mod possible_edits;
mod print;
mod programs;
mod prose;
mod quadlet;
mod questions;
mod requests;
mod run_options;
mod scram;
mod sed;
mod syntax;
mod topics;
mod unit;
mod wrapper;
mod writes;

pub use argparse::{GivenOption, ParsedArguments, ToolGrammar, ToolOption, UsageError};
pub use calls::BrokerToolCall;
pub use disk::{
    FileUncertainty, OriginalFiles, SimulatedDisk, SimulatedFile, begin_shell, is_template, last_known,
    record_mount, size_limit_gap,
};
pub use docker_run::{docker_run, misplaced_run_option};
pub use dynamic::{DynamicSetting, dynamic_settings};
pub use edit::{AffectedSettings, ScriptEdit};
pub use effect::files_written_by;
pub use exports::computed_exports;
pub use file_kinds::{
    DropIns, comment_lines, is_shell_script, parse_file, parse_makefile, parse_source, parse_unit,
    parse_with_defaults, unit_of_drop_in, unit_settings,
};
pub use folder_copies::{FolderCopy, folder_copies};
pub use heredoc::{HereDocument, here_document_written_to, here_documents, here_documents_in};
pub use kafka_tools::{
    CreateTopic, DeletingCall, FormatCall, FormatClusterId, RETENTION_KEYS, ServerStart, changes_cluster,
    create_topic, deleting_calls, may_change_cluster, produced_topic, server_start,
};
pub use keytool::KeytoolCertificate;
pub(crate) use paths::has_extension;
pub use paths::{is_archive_that_may_hold_settings, may_be_same, may_expand_to};
pub use possible_edits::PossibleEdits;
pub use programs::{is_installer, is_kafka_tool, is_utility, only_waits, unknown_wrapper_span};
pub use prose::{effective_code, without_preamble, without_prose};
pub use requests::{ConnectRequest, ConnectorJsonShape};
pub use run_options::DockerRun;
pub use scram::{ScramUser, scram_users_of_format};
pub use syntax::{ShellSyntaxError, SyntaxErrorKind, syntax_error};
pub use unit::{script as unit_script, settings as unit_lines};
pub use wrapper::{called_script, entered_container, inline_script, is_shell, without_wrappers};
pub use writes::CreatedFiles;

use std::ops::Range;
use std::sync::Arc;

use kraftlint_reading::budget::{BudgetLimit, over_limit_gap};
use kraftlint_reading::gap::InputGap;
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::source::{FileId, Span};
use kraftlint_reading::text::{FileGrammar, Slice, Text, ValueEncoding};

/// A word of a command, with quotes and variables resolved.
#[derive(Debug, Clone)]
pub struct ShellWord {
    pub text: Text,
    /// The span of the word as it is written, including quotes.
    pub span: Span,
    /// Part of the word is the output of `kafka-storage random-uuid`: unknown, and different each time.
    pub has_random_uuid: bool,
}

/// A simple command.
#[derive(Debug, Clone)]
pub struct Command {
    /// The command and its arguments, without redirections. Empty if there are only assignments.
    pub words: Vec<ShellWord>,
    /// `NAME=value` before the command, on its own, or after `export`.
    pub assignments: Vec<(Text, Text)>,
    /// The command is `export` or similar, so the assignments apply to everything that is started later.
    pub is_export: bool,
    /// Where the command runs, from the outside in: the host of `ssh`, the container of `docker exec`. Empty for the
    /// script's own host.
    pub hosts: Vec<Text>,
    /// The span from the first word to the last.
    pub span: Span,
    /// The files that the command's output goes to.
    pub writes: Vec<Text>,
    /// The output is appended to its file, as with `>>`.
    pub appends: bool,
    /// The standard input. The text of a here-document is only known with [`ShellOptions::unrolls`].
    pub input: Option<CommandInput>,
    /// The command only starts other commands (`ssh`, `docker exec`, `bash -c`), which are also in the list.
    pub only_starts_commands: bool,
    /// If the command fails, the commands after it do not run: `&&` follows, or `set -e` applies.
    pub stops_on_failure: bool,
    /// The command may not run: it is in a branch, a loop or a function, or follows a test.
    pub is_conditional: bool,
    /// The command is in a loop.
    pub is_repeated: bool,
    /// The parser drops the command at the end, for example from the definition of a function whose calls it lists.
    pub(crate) is_skipped: bool,
    output: Output,
    /// The number of substitutions, piped blocks, and piped or redirected nested scripts around the command.
    substitutions: u32,
    /// The subshells around the command; see [`subshells_of`].
    subshells: Vec<u32>,
    /// The undecided branches around the command; see [`branches_of`].
    branches: Vec<ScriptBranch>,
    /// The command only shows text to a person.
    is_message: bool,
    /// The range of the `words` that make up the commands which this command starts.
    started_words: Range<usize>,
    /// The variables and here-documents that the command reads, as they are written.
    reads: Vec<Text>,
    /// Set if the command is the condition of a `while` or `until` loop.
    loop_test: Option<LoopTest>,
    /// The outermost function that contains the command.
    function: Option<Arc<str>>,
    /// Set if only the last `grep` decides whether the command runs: `true` if it must find a line, `false` if it must not.
    guard: Option<bool>,
    /// The output of a command in a substitution, if it is known.
    printed: Option<Box<Text>>,
    /// The variables that `envsubst` gets in a container.
    environment: Option<Box<environment::InheritedVariables>>,
    /// The command is in a script that ends before Kafka starts, so what it exports is lost.
    pub(crate) has_own_shell: bool,
    /// Set if the command runs a file that the user copies or mounts, and that was not read. Its name then says nothing about what it does.
    unread: Option<Unread>,
    /// `&` follows the command.
    is_in_background: bool,
    /// The number of `&` and `|` before the command in its script. Each runs what it follows in a subshell.
    pub(crate) forks: u32,
    /// For a command in a systemd unit: the first piece of syntax that only a shell would understand.
    pub shell_syntax: Option<Text>,
}

impl Command {
    /// Returns the name of the program, without its folder. Empty if the command only has assignments.
    pub fn program(&self) -> &str {
        self.words.first().map_or("", |word| wrapper::program(&word.text))
    }

    /// Returns the text of each word, starting with the program.
    pub fn texts(&self) -> impl DoubleEndedIterator<Item = &str> + Clone {
        self.words.iter().map(|word| word.text.as_str())
    }

    /// Returns `true` if one of the command's words is exactly `word`.
    pub fn has_word(&self, word: &str) -> bool {
        self.texts().any(|text| text == word)
    }

    /// Returns `true` if one of the command's words contains `part`.
    pub fn has_word_with(&self, part: &str) -> bool {
        self.words.iter().any(|word| word.text.as_str().contains(part))
    }

    fn arguments(&self) -> Vec<&Text> {
        self.words.iter().skip(1).map(|word| &word.text).collect()
    }

    /// Returns the value of the first option with this name: `--name value` or `--name=value`.
    pub fn value(&self, option: &str) -> Option<Slice<'_>> {
        for (index, word) in self.words.iter().enumerate() {
            let value = match word.text.as_str().strip_prefix(option) {
                Some("") => self.words.get(index + 1).map(|next| next.text.slice()),
                Some(rest) if rest.starts_with('=') => {
                    word.text.slice().split_once(b'=').map(|(_, value)| value)
                }
                _ => None,
            };
            if value.is_some() {
                return value;
            }
        }
        None
    }
}

/// A part of a script that may or may not run.
#[derive(Debug, Clone)]
pub struct ScriptBranch {
    /// Identifies the branch within its script.
    pub number: u32,
    /// The name of a function, or the patterns of a `case`.
    pub name: Option<Arc<str>>,
}

/// Why a program that the user copies or mounts was not read.
#[derive(Debug, Clone, Copy)]
enum Unread {
    NotShell,
    /// Reading the script would exceed this limit.
    Beyond(BudgetLimit),
}

/// The exit status of a loop's condition with which the loop continues.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum LoopTest {
    Success,
    Failure,
}

/// The standard output of a command.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
enum Output {
    /// The output is not redirected.
    #[default]
    Inherited,
    Pipe,
    /// The file at this index of [`Command::writes`].
    File(usize),
}

impl Output {
    /// Returns the file that receives the output, given the command's `writes`.
    fn file(self, writes: &[Text]) -> Option<&Text> {
        if let Output::File(index) = self { writes.get(index) } else { None }
    }
}

/// Returns the commands up to and including the one that pipes its output into the last of `commands`.
fn before_pipe(commands: &[Command]) -> Option<&[Command]> {
    /// How many commands are searched, counting from the end.
    const LONGEST_PIPELINE: usize = 32;
    let (last, before) = commands.get(commands.len().saturating_sub(LONGEST_PIPELINE)..)?.split_last()?;
    // In `… | sudo tee "$(pwd)/file"`, `sudo` and `pwd` are listed between the two sides of the pipe.
    let belongs_to_last = |other: &Command| {
        other.substitutions > last.substitutions
            || (other.only_starts_commands && other.span.contains(last.span))
    };
    let end = before.iter().rposition(|other| !belongs_to_last(other))?;
    if before.get(end)?.output == Output::Pipe { before.get(..=end) } else { None }
}

/// The standard input of a command.
#[derive(Debug, Clone)]
pub enum CommandInput {
    /// The output of the previous command of a pipeline.
    Pipe,
    /// `< FILE`
    File(Text),
    /// A here-document.
    Text(Text),
}

/// The contents of a script.
#[derive(Debug, Clone, Default)]
pub struct Script {
    /// Every simple command, in text order. Commands in `$(…)` come before the one that uses their output.
    pub commands: Vec<Command>,
    /// The span of each comment, from the `#` to the end of the line.
    pub comments: Vec<Span>,
    /// The names of the functions that the script defines.
    pub functions: HashSet<String>,
    /// The spans of the text that the script only shows to a person.
    pub messages: Vec<Span>,
    /// The words that belong to no command: those of arrays, and those after `for` and `case`.
    pub items: Vec<Text>,
}

impl Script {
    /// Returns the calls of `kafka-topics --create`.
    pub fn created_topics(&self) -> Vec<CreateTopic> {
        let mut local_commands: Vec<&Command> =
            self.commands.iter().filter(|command| command.hosts.is_empty()).collect();
        local_commands.order_by_key(|command| command.span.start);
        let mut topics = Vec::new();
        for command in &self.commands {
            if let Some(topic) = kafka_tools::create_topic(command) {
                topics.push(CreateTopic { is_remote: runs_remotely(command, &local_commands), ..topic });
            }
        }
        topics
    }

    /// Returns the calls of `kafka-server-start`.
    pub fn server_starts(&self) -> Vec<ServerStart> {
        self.commands.iter().filter_map(kafka_tools::server_start).collect()
    }

    /// Returns the calls of `docker run` and `podman run`.
    pub fn docker_runs(&self) -> Vec<DockerRun> {
        self.commands.iter().filter_map(docker_run::docker_run).collect()
    }
}

/// What is known about the shell that runs a script, and how closely it is followed.
#[derive(Debug, Clone, Copy, Default)]
pub struct ShellOptions<'v> {
    /// The environment variables. A name that starts with `/` is a file, and its value is the result of `$(cat FILE)`.
    pub variables: &'v [(Text, Text)],
    /// No other variables are set, so `${NAME:-default}` has its default.
    pub has_no_other_variables: bool,
    /// Lists the commands of a loop for each item, and those of a function for each call. If that takes too long, the script is empty.
    pub unrolls: bool,
}

impl ShellOptions<'_> {
    /// Like [`parse_words`], with these options.
    pub fn words(self, text: Slice<'_>) -> Script {
        topics::unroll_creations(parse::run(text, self), text, self)
    }

    /// Parses `text` with its loops and function calls unrolled, or as it is written if that takes too long.
    pub fn unrolled(self, text: Slice<'_>) -> Script {
        let script = ShellOptions { unrolls: true, ..self }.words(text);
        if script.commands.is_empty() { ShellOptions { unrolls: false, ..self }.words(text) } else { script }
    }

    /// Returns the result of `$(command)`, if it is known.
    pub(crate) fn output(self, command: &Text) -> Option<Text> {
        // The parser only evaluates output that is used, so the command is wrapped in an assignment.
        let line = Text::decoded(format!("OUTPUT=$({})", command.known_str()?.trim()), command.span());
        let (_, output) = self.unrolled(line.slice()).commands.pop()?.assignments.pop()?;
        Some(Text::decoded(output.known_str()?, command.span()))
    }

    /// Like [`parse_argv`], with these options.
    pub fn argv(self, words: &[Text]) -> Script {
        let mut script = parse::run_argv(words, self);
        for word in words {
            script = topics::unroll_creations(script, word.slice(), self);
        }
        script
    }
}

/// How a command runs a script.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ScriptLaunch {
    /// `./FILE`, for which the script must be executable.
    Direct,
    /// `bash FILE`
    ByShell,
    /// `source FILE`
    Sourced,
}

/// A program that the user copies or mounts.
#[derive(Debug)]
pub enum OwnProgram {
    /// A shell script, with its text.
    Script(Text),
    /// A program that is not a shell script.
    Other,
}

/// The files of a container, as its shell finds them. A path is relative if the working directory is unknown.
pub trait ScriptFiles {
    /// Returns the user's program at `path`, which a command names with `word`.
    fn program(&mut self, path: &str, word: &Text, launch: ScriptLaunch) -> Option<OwnProgram>;
    /// Returns `true` if the user may copy or mount a file to `path`.
    fn may_have_file(&self, path: &str) -> bool;
    /// Returns `true` if the container's `sh` may lack `[[`, `==` and `source`.
    fn sh_may_be_dash(&self) -> bool;
    /// Returns `true` if there is certainly a file at `path`.
    fn has_file(&self, path: &str) -> bool;
    /// Returns `true` if the image only has the variables in its Dockerfile and the usual system variables.
    fn shows_all_variables(&self) -> bool;
    /// Returns `true` if `word` names the entrypoint of the vendor's image.
    fn is_entrypoint(&self, word: &str) -> bool;
}

/// Returns the commands that run for the command line `words`, including those of the scripts that it calls.
///
/// Loops and function calls are unrolled, unless that takes too long.
pub fn walk(words: &[Text], shell: ShellOptions<'_>, files: &mut dyn ScriptFiles) -> Script {
    let script = parse::walk(words, ShellOptions { unrolls: true, ..shell }, files);
    if script.commands.is_empty() {
        parse::walk(words, ShellOptions { unrolls: false, ..shell }, files)
    } else {
        script
    }
}

/// Returns a gap that names the limit, if one of the commands calls a script that [`walk`] skipped because of a limit.
pub fn left_out_script(commands: &[Command]) -> Option<InputGap> {
    commands.iter().find_map(|command| match command.unread? {
        Unread::Beyond(limit) => {
            Some(over_limit_gap(limit, command.span, "the script that this command calls was not read"))
        }
        Unread::NotShell => None,
    })
}

/// Parses a shell script.
pub fn parse_script(file: FileId, source: &str) -> Script {
    parse_words(text_of(file, source).slice())
}

/// Parses a health check: a list starts with CMD or CMD-SHELL, a string goes to the shell.
pub fn parse_health_test(words: &[Text]) -> Script {
    match words {
        [first, rest @ ..] if first.as_str() == "CMD" => parse_argv(rest),
        [first, text, ..] if first.as_str() == "CMD-SHELL" => parse_words(text.slice()),
        [text] => parse_words(text.slice()),
        _ => Script::default(),
    }
}

/// Returns the `source` of a script as a [`Text`], without its byte order mark.
pub fn text_of(file: FileId, source: &str) -> Text {
    let body = kraftlint_reading::source::without_byte_order_mark(source);
    Text::literal(body, Span::new(file, source.len() - body.len()..source.len()), SHELL)
}

/// Like [`text_of`], but keeps the byte order mark, as rendering a template or copying a file does.
pub fn text_with_mark(file: FileId, source: &str) -> Text {
    Text::literal(source, Span::new(file, 0..source.len()), SHELL)
}

/// The encoding of text that is written directly in a shell script.
const SHELL: ValueEncoding =
    ValueEncoding { base: FileGrammar::Shell, is_interpolated: false, properties: None };

/// Parses a script that is embedded in another file. That file's quoting and escapes must already be decoded.
pub fn parse_words(text: Slice<'_>) -> Script {
    ShellOptions::default().words(text)
}

/// Parses a command that is already split into words: `["bash", "-c", "…"]`, or a `command:` string that
/// Compose split.
pub fn parse_argv(words: &[Text]) -> Script {
    ShellOptions::default().argv(words)
}

/// Returns `true` for `exit`, `exit 0` and a command that starts a Kafka server.
pub fn is_successful_end(command: &Command) -> bool {
    command.texts().eq(["exit"]) || command.texts().eq(["exit", "0"]) || starts_server(command)
}

/// Returns the name of the outermost function that contains a command.
pub fn function_of(command: &Command) -> Option<&str> {
    command.function.as_deref()
}

/// Returns the subshells around a command, each identified by a number, the innermost last.
///
/// `( … )`, `$( … )`, `sh -c` and `ssh` start a subshell. Its changes to the working directory and the variables end with it.
pub fn subshells_of(command: &Command) -> &[u32] {
    &command.subshells
}

/// Returns the undecided branches around a command, the innermost last.
///
/// These are the parts of `if` and `case`, what follows a test or `||`, the rest of a function that may have returned, and the
/// definition of a function. Unlike [`Command::is_conditional`], this leaves out loops and `git pull && …`, which normally do run.
pub fn branches_of(command: &Command) -> &[ScriptBranch] {
    &command.branches
}

/// Returns `true` if a command is `test`, in one of its spellings.
pub fn is_test_command(command: &Command) -> bool {
    matches!(command.program(), "[" | "[[" | "test")
}

/// Returns `true` if the shell continues without waiting for the command.
pub fn is_in_background(command: &Command) -> bool {
    command.is_in_background
}

/// Returns `true` for a command that starts a Kafka server.
pub fn starts_server(command: &Command) -> bool {
    kafka_tools::server_start(command).is_some()
}

/// Parses the options of `docker run` in a text such as `--name kafka --health-cmd "nc -z localhost 9092"`.
pub fn docker_options(text: &Text) -> Option<DockerRun> {
    let mut command = Text::decoded("docker run ", text.span());
    command.push(text.slice());
    // A call without an image is not recognised, so a placeholder is added.
    command.push_decoded(" image", text.span());
    parse_words(command.slice()).docker_runs().pop()
}

/// Returns `true` if `ssh`, `kubectl` or `oc` runs `command` directly, without a further step such as `docker exec`.
///
/// `local_commands` are those that run on the script's own host, sorted by position.
fn runs_remotely(command: &Command, local_commands: &[&Command]) -> bool {
    let end = local_commands.partition_point(|local| local.span.start <= command.span.start);
    let Some(launcher) = local_commands.get(..end).and_then(<[_]>::last) else { return false };
    command.hosts.len() == 1 && launcher.texts().any(|word| matches!(word, "ssh" | "kubectl" | "oc"))
}

#[cfg(test)]
mod tests;
