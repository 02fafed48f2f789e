//! Shell scripts and the command strings of compose files: which commands they run, as far as the text shows.
//!
//! This covers as much of the shell as needed to find `kafka-storage format -t ID -c FILE`, `kafka-topics
//! --create` and similar commands where people write them: after `&&`, in loops, in `ssh host "…"`, `docker
//! exec` and `bash -c`. Variables that the script sets to a literal value are expanded; everything else is a
//! hole. Nothing is executed, and no branch is chosen.
//!
//! Whatever cannot be parsed is skipped; [`syntax_error`] says whether a shell would refuse it. Here-documents are read on their own.
//!
//! [`makefile`] is the only reader of makefiles.

mod argparse;
mod arithmetic;
mod calls;
mod disk;
mod docker_run;
mod dynamic;
mod edit;
mod effect;
mod environment;
mod filter;
mod folder_copies;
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
    overgrown, place,
};
pub use docker_run::{docker_run, late_option};
pub use dynamic::{DynamicSetting, dynamic_settings};
pub use edit::{AffectedSettings, ScriptEdit};
pub use effect::written_by;
pub use folder_copies::{FolderCopy, folder_copies};
pub use heredoc::{HereDocument, here_documents, here_documents_in, written_to};
pub use kafka_tools::{
    CreateTopic, DeleteTopic, FormatCall, FormatClusterId, ServerStart, create_topic, delete_topic,
    produced_topic, server_start,
};
pub use keytool::KeytoolCertificate;
pub(crate) use paths::has_extension;
pub use paths::{fits, may_be_same, may_hold_settings};
pub use possible_edits::PossibleEdits;
pub use programs::{installs, is_kafka_tool, is_utility, only_waits, unread_wrapper};
pub use prose::{effective_code, without_preamble, without_prose};
pub use requests::{ConnectRequest, ConnectorJsonShape};
pub use run_options::DockerRun;
pub use scram::{ScramUser, formatted_users};
pub use syntax::{ShellSyntaxError, SyntaxErrorKind, syntax_error};
pub use unit::{script as unit_script, settings as unit_lines};
pub use wrapper::{bare as without_wrappers, called_script, entered_container, inline_script, is_shell};
pub use writes::CreatedFiles;

use std::ops::Range;
use std::sync::Arc;

use kraftlint_reading::budget::{BudgetLimit, beyond};
use kraftlint_reading::gap::InputGap;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::source::{FileId, Sources, Span, is_makefile, path};
use kraftlint_reading::text::{FileGrammar, Slice, Text, ValueEncoding};

/// A word of a command, with quotes and variables resolved.
#[derive(Debug, Clone)]
pub struct ShellWord {
    /// Its text.
    pub text: Text,
    /// Its place in the command, including quotes.
    pub span: Span,
    /// Part of it is the output of `kafka-storage random-uuid`: unknown, and different each time.
    pub random_uuid: bool,
}

/// A simple command.
#[derive(Debug, Clone)]
pub struct Command {
    /// The command and its arguments, without redirections. Empty if there are only assignments.
    pub words: Vec<ShellWord>,
    /// `NAME=value` before the command, on its own, or after `export`.
    pub assignments: Vec<(Text, Text)>,
    /// `export` or similar: the assignments apply to everything that is started later.
    pub is_export: bool,
    /// Where it runs, from the outside in: the host of `ssh`, the container of `docker exec`. Empty for the
    /// script's own host.
    pub hosts: Vec<Text>,
    /// From its first word to its last.
    pub span: Span,
    /// The files that its output goes to.
    pub writes: Vec<Text>,
    /// Its output is added to the end of its file.
    pub appends: bool,
    /// What it reads. A text is only known if the [`ShellOptions`] repeats commands.
    pub input: Option<CommandInput>,
    /// It only starts other commands (`ssh`, `docker exec`, `bash -c`), which are also in the list.
    pub delegates: bool,
    /// If it fails, the commands after it do not run: `&&` follows, or `set -e` applies.
    pub is_needed: bool,
    /// It may not run: it is in a branch, a loop or a function, or behind a test.
    pub is_conditional: bool,
    /// It is in a loop.
    pub is_repeated: bool,
    /// The parser leaves it out in the end.
    pub(crate) is_skipped: bool,
    output: Output,
    /// How many `$(…)` are around it.
    substitutions: u32,
    /// See [`subshells_of`].
    subshells: Vec<u32>,
    /// See [`branches_of`].
    branches: Vec<ScriptBranch>,
    /// It only shows text to a person.
    is_message: bool,
    /// Those of its words that make up the commands which it starts.
    passed_on: Range<usize>,
    /// What it reads besides its words, as written: variables and here-documents.
    reads: Vec<Text>,
    /// How it decides whether a loop goes on.
    loop_test: Option<LoopTest>,
    /// The outermost function in whose body it is.
    function: Option<Arc<str>>,
    /// It runs exactly if the last `grep` has found a line, or exactly if not.
    guard: Option<bool>,
    /// In a substitution: what it prints, if that is known.
    printed: Option<Box<Text>>,
    /// For `envsubst` in a container: the variables that it gets.
    environment: Option<Box<environment::InheritedVariables>>,
    /// It is in a script that ends before Kafka starts, so what it exports is lost.
    pub(crate) has_own_shell: bool,
    /// It runs a file that the user copies or mounts, and that was not followed. Its name then says nothing.
    unread: Option<Unread>,
    /// `&` follows it.
    is_in_background: bool,
    /// How many `&` and `|` come before it in its script. Each runs what it follows in a shell of its own.
    pub(crate) forks: u32,
    /// In a systemd unit: the first sign in it that only a shell would understand.
    pub shell_sign: Option<Text>,
}

/// A part of a script that may or may not run.
#[derive(Debug, Clone)]
pub struct ScriptBranch {
    /// Tells it from the other branches of its script.
    pub number: u32,
    /// The name of a function, or the patterns of a `case`.
    pub name: Option<Arc<str>>,
}

/// Why a program of the user's was not followed.
#[derive(Debug, Clone, Copy)]
enum Unread {
    NotShell,
    Beyond(BudgetLimit),
}

/// The result of a command with which a loop goes on.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum LoopTest {
    Success,
    Failure,
}

/// The standard output of a command.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
enum Output {
    /// That of the commands around it.
    #[default]
    Inherited,
    Pipe,
    /// This one of the files that it writes.
    File(usize),
}

impl Output {
    fn file(self, writes: &[Text]) -> Option<&Text> {
        if let Output::File(at) = self { writes.get(at) } else { None }
    }
}

/// Do the `draws`, which are sorted by place, make more than one id at this `place`?
fn is_drawn_again(place: Span, draws: &[&Command]) -> bool {
    let first = draws.partition_point(|draw| (draw.span.file, draw.span.start) < (place.file, place.start));
    let mut own = draws.iter().skip(first).take_while(|draw| place.contains(draw.span));
    own.next().is_some_and(|draw| draw.is_repeated || own.next().is_some())
}

/// The commands up to the one whose output the last of `commands` reads.
fn before_pipe(commands: &[Command]) -> Option<&[Command]> {
    const LONGEST_PIPELINE: usize = 32;
    let (last, before) = commands.get(commands.len().saturating_sub(LONGEST_PIPELINE)..)?.split_last()?;
    // `… | sudo tee "$(pwd)/file"`
    let is_part = |other: &Command| {
        other.substitutions > last.substitutions || other.delegates && other.span.contains(last.span)
    };
    let end = before.iter().rposition(|other| !is_part(other))?;
    before.get(..=end).filter(|before| before.last().is_some_and(|writer| writer.output == Output::Pipe))
}

/// The standard input of a command.
#[derive(Debug, Clone)]
pub enum CommandInput {
    /// The output of the command before it.
    Pipe,
    /// `< FILE`
    File(Text),
    /// A here-document.
    Text(Text),
}

impl Command {
    /// The name of its program, without the folder. Empty if it only has assignments.
    pub fn program(&self) -> &str {
        self.words.first().map_or("", |word| wrapper::program(&word.text))
    }

    /// Its words as they read.
    pub fn texts(&self) -> impl DoubleEndedIterator<Item = &str> + Clone {
        self.words.iter().map(|word| word.text.as_str())
    }

    /// Is this one of its words?
    pub fn has_word(&self, word: &str) -> bool {
        self.texts().any(|own| own == word)
    }

    /// Does one of its words contain `part`?
    pub fn has_word_with(&self, part: &str) -> bool {
        self.words.iter().any(|word| word.text.as_str().contains(part))
    }

    fn arguments(&self) -> Vec<&Text> {
        self.words.iter().skip(1).map(|word| &word.text).collect()
    }

    /// The value of the first option with this name: `--name value` or `--name=value`.
    pub fn value(&self, option: &str) -> Option<Slice<'_>> {
        self.words.iter().enumerate().find_map(|(i, word)| match word.text.as_str().strip_prefix(option)? {
            "" => Some(self.words.get(i + 1)?.text.slice()),
            rest if rest.starts_with('=') => Some(word.text.slice().split_once(b'=')?.1),
            _ => None,
        })
    }
}

/// The contents of a script.
#[derive(Debug, Clone, Default)]
pub struct Script {
    /// Every simple command, in text order. Commands in `$(…)` come before the one that uses their output.
    pub commands: Vec<Command>,
    /// From the `#` to the end of the line.
    pub comments: Vec<Span>,
    /// The names of its functions.
    pub functions: HashSet<String>,
    /// The places of the text that it only shows to a person.
    pub messages: Vec<Span>,
    /// The words that belong to no command: those of arrays, and those after `for` and `case`.
    pub items: Vec<Text>,
}

/// What is known about the shell that runs a script, and how closely it is followed.
#[derive(Debug, Clone, Copy, Default)]
pub struct ShellOptions<'v> {
    /// The variables in its environment. A name with a `/` in front is a file, with what `$(cat FILE)` gives.
    pub variables: &'v [(Text, Text)],
    /// Nobody sets others, so `${NAME:-default}` has its default.
    pub has_no_others: bool,
    /// The commands of a loop are listed for each item, and those of a function for each call. If that takes long, none are.
    pub repeats: bool,
}

impl ShellOptions<'_> {
    /// See [`parse_words`].
    pub fn words(self, text: Slice<'_>) -> Script {
        topics::one_by_one(parse::run(text, self), text, self)
    }

    /// The commands of `text`, repeated unless that takes too long.
    pub fn unrolled(self, text: Slice<'_>) -> Script {
        let script = ShellOptions { repeats: true, ..self }.words(text);
        if script.commands.is_empty() { ShellOptions { repeats: false, ..self }.words(text) } else { script }
    }

    /// What `$(command)` gives, if that is known.
    pub(crate) fn output(self, command: &Text) -> Option<Text> {
        let line = Text::decoded(format!("OUTPUT=$({})", command.known()?.trim()), command.span());
        let (_, output) = self.unrolled(line.slice()).commands.pop()?.assignments.pop()?;
        Some(Text::decoded(output.known()?, command.span()))
    }

    /// See [`parse_argv`].
    pub fn argv(self, words: &[Text]) -> Script {
        words
            .iter()
            .fold(parse::run_argv(words, self), |script, word| topics::one_by_one(script, word.slice(), self))
    }
}

/// How a command runs a script.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ScriptLaunch {
    /// By its name alone, so it must be executable.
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
    /// Any other.
    Other,
}

/// The files of a container, as its shell finds them. A path is relative if the working directory is unknown.
pub trait ScriptFiles {
    /// The user's program at `path`, which a command names with this `word`.
    fn program(&mut self, path: &str, word: &Text, launch: ScriptLaunch) -> Option<OwnProgram>;
    /// May the user copy or mount a file to `path`?
    fn may_have_file(&self, path: &str) -> bool;
    /// May its `sh` lack `[[`, `==` and `source`?
    fn sh_may_be_dash(&self) -> bool;
    /// Is there certainly a file at `path`?
    fn has_file(&self, path: &str) -> bool;
    /// Does the image have no variables but those in its Dockerfile, and the usual ones of a system?
    fn shows_all_variables(&self) -> bool;
    /// Does this word name the entrypoint of the vendor's image?
    fn is_entrypoint(&self, word: &str) -> bool;
}

/// The commands that run for these `words`, with those of the scripts that they call. Loops and functions are repeated unless that takes too long.
pub fn walk(words: &[Text], shell: ShellOptions<'_>, files: &mut dyn ScriptFiles) -> Script {
    let script = parse::walk(words, ShellOptions { repeats: true, ..shell }, files);
    if script.commands.is_empty() {
        parse::walk(words, ShellOptions { repeats: false, ..shell }, files)
    } else {
        script
    }
}

/// Names the limit, if one of these commands calls a script that [`walk`] has left out.
pub fn left_out_script(commands: &[Command]) -> Option<InputGap> {
    commands.iter().find_map(|command| match command.unread? {
        Unread::Beyond(limit) => {
            Some(beyond(limit, command.span, "the script that this command calls was not read"))
        }
        Unread::NotShell => None,
    })
}

/// Parses a makefile with the variables of the files that it includes. `read` gives the text for a name.
pub fn parse_makefile(makefile: &Text, read: &dyn Fn(&str) -> Option<String>) -> Script {
    makefile::script(makefile.slice(), read)
}

/// The commands of a shell script or a makefile if each unknown `${NAME:-default}` has its default.
///
/// A command is listed as it is written, and again for each round of a loop and each call of a function.
pub fn parse_with_defaults(file: FileId, name: &str, source: &str) -> Script {
    let text = text_of(file, source);
    let run = if is_makefile(name) { makefile::script_with_defaults } else { parse::run_with_defaults };
    let mut script = run(text.slice(), ShellOptions::default());
    script
        .commands
        .extend(run(text.slice(), ShellOptions { repeats: true, ..ShellOptions::default() }).commands);
    script
}

/// Parses a shell script, a systemd unit, a Quadlet or a makefile, which its `name` tells.
pub fn parse_file(file: FileId, name: &str, source: &str) -> Script {
    if name.ends_with(".service") || unit_of_drop_in(name).is_some() {
        parse_unit(file, source)
    } else if name.ends_with(".container") {
        let words = quadlet::command(name, text_of(file, source).slice());
        Script {
            comments: comment_lines(file, source),
            ..parse::run_argv(&words.unwrap_or_default(), ShellOptions::default())
        }
    } else if is_makefile(name) {
        let mut script = parse_makefile(&text_of(file, source), &|_| None);
        script.comments = comment_lines(file, source);
        script
    } else {
        parse_script(file, source)
    }
}

/// Does [`parse_file`] read a file with this name as a shell script?
pub fn is_shell_script(name: &str) -> bool {
    !name.ends_with(".service") && !name.ends_with(".container") && !is_makefile(name)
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

/// Parses a systemd unit.
pub fn parse_unit(file: FileId, source: &str) -> Script {
    Script { comments: comment_lines(file, source), ..unit::script(&[text_of(file, source)]) }
}

/// Like [`parse_file`]. A unit goes on in its `drop_ins`.
pub fn parse_source(sources: &Sources, file: FileId, drop_ins: &DropIns) -> Script {
    let Some(others) = drop_ins.get(&file) else {
        return parse_file(file, sources.name(file), sources.file(file).as_str());
    };
    let all = || std::iter::once(&file).chain(others).map(|file| (*file, sources.file(*file).as_str()));
    let texts: Vec<Text> = all().map(|(file, source)| text_of(file, source)).collect();
    Script {
        comments: all().flat_map(|(file, source)| comment_lines(file, source)).collect(),
        ..unit::script(&texts)
    }
}

/// Each `key=value` of a unit or a drop-in file.
pub fn unit_settings(file: FileId, source: &str) -> Vec<(String, Text)> {
    unit::settings(text_of(file, source).slice())
}

/// The drop-in files of the units that have some, in the order in which systemd reads them.
pub type DropIns = HashMap<FileId, Vec<FileId>>;

/// `kafka.service` for `kafka.service.d/override.conf`.
pub fn unit_of_drop_in(name: &str) -> Option<&str> {
    path::parent(name).strip_suffix(".d").filter(|unit| unit.ends_with(".service") && name.ends_with(".conf"))
}

/// The lines of a unit or a Dockerfile that only have a comment.
pub fn comment_lines(file: FileId, source: &str) -> Vec<Span> {
    let text = text_of(file, source);
    let lines = text.slice().split(b'\n').map(Slice::trim);
    lines.filter(|l| l.as_str().starts_with(['#', ';'])).map(Slice::span).collect()
}

/// The `source` of a script after its byte order mark, with its place.
pub fn text_of(file: FileId, source: &str) -> Text {
    let body = kraftlint_reading::source::without_mark(source);
    Text::literal(body, Span::new(file, source.len() - body.len()..source.len()), SHELL)
}

/// The whole `source` of a template or a copied file: its byte order mark ends up in the result.
pub fn text_with_mark(file: FileId, source: &str) -> Text {
    Text::literal(source, Span::new(file, 0..source.len()), SHELL)
}

const SHELL: ValueEncoding = ValueEncoding { base: FileGrammar::Shell, dollar: false, properties: None };

/// Parses a script that is inside another file, after that file's own layers.
pub fn parse_words(text: Slice<'_>) -> Script {
    ShellOptions::default().words(text)
}

/// Parses a command that is already split into words: `["bash", "-c", "…"]`, or a `command:` string that
/// Compose split.
pub fn parse_argv(words: &[Text]) -> Script {
    ShellOptions::default().argv(words)
}

/// Does it end its script without a failure, or hand over to Kafka?
pub fn ends_well(command: &Command) -> bool {
    command.texts().eq(["exit"]) || command.texts().eq(["exit", "0"]) || starts_server(command)
}

/// The name of the function in whose body a command is.
pub fn function_of(command: &Command) -> Option<&str> {
    command.function.as_deref()
}

/// The shells around a command that its script has started, each with a number of its own, the innermost last.
///
/// `( … )`, `$( … )`, `sh -c` and `ssh` start one. Its folder and its variables end with it.
pub fn subshells_of(command: &Command) -> &[u32] {
    &command.subshells
}

/// The undecided branches around a command, the innermost last.
///
/// These are the parts of `if` and `case`, what follows a test or `||`, the rest of a function that may have returned, and the
/// definition of a function. Unlike [`Command::is_conditional`], this leaves out loops and `git pull && …`, which normally do run.
pub fn branches_of(command: &Command) -> &[ScriptBranch] {
    &command.branches
}

/// Whether a command is `test`, in one of its spellings.
pub fn is_test_command(command: &Command) -> bool {
    matches!(command.program(), "[" | "[[" | "test")
}

/// Does the shell go on without waiting for this command?
pub fn is_in_background(command: &Command) -> bool {
    command.is_in_background
}

/// The names in `export "$name=$value"` and `export $(cat FILE)`, as far as they are known.
pub fn computed_exports(script: &Script) -> impl Iterator<Item = Slice<'_>> {
    let exports = script.commands.iter().filter(|command| command.is_export && !command.has_own_shell);
    let words = exports.flat_map(|command| &command.words);
    words.filter_map(|word| word.text.slice().split(b'=').next()).filter(|name| name.has_hole())
}

/// True for a command that starts a Kafka server.
pub fn starts_server(command: &Command) -> bool {
    kafka_tools::server_start(command).is_some()
}

/// The options in a text such as `--name kafka --health-cmd "nc -z localhost 9092"`.
pub fn docker_options(text: &Text) -> Option<DockerRun> {
    let mut command = Text::decoded("docker run ", text.span());
    command.push(text.slice());
    command.push_decoded(" image", text.span());
    parse_words(command.slice()).docker_runs().pop()
}

impl Script {
    /// The variables that `export` sets, in order. The last one of the same name counts for the commands after
    /// it.
    pub fn exports(&self) -> impl Iterator<Item = &(Text, Text)> {
        self.commands.iter().filter(|c| c.is_export && !c.has_own_shell).flat_map(|c| &c.assignments)
    }

    /// The place of `export CLUSTER_ID=$(kafka-storage random-uuid)`, if it always runs.
    pub fn random_cluster_id(&self) -> Option<Span> {
        let mut words = self
            .commands
            .iter()
            .filter(|c| c.is_export && !c.is_conditional && !c.has_own_shell)
            .flat_map(|c| &c.words);
        let is_it = |word: &&ShellWord| {
            word.text.as_str().split_once('=').is_some_and(|(name, _)| name.ends_with("CLUSTER_ID"))
        };
        words.rfind(is_it).filter(|word| word.random_uuid).map(|word| word.span)
    }

    /// The variables whose values are unknown at the end, if they are in the environment: `export` in a branch, `NAME=…` without it, `read` and `unset`.
    pub fn uncertain(&self) -> impl Iterator<Item = &Text> {
        let mut last: HashMap<&str, (&Text, bool)> = HashMap::default();
        for command in self.commands.iter().filter(|command| !command.has_own_shell) {
            if matches!(command.program(), "read" | "unset") {
                last.extend(command.arguments().into_iter().map(|name| (name.as_str(), (name, false))));
            }
            if !command.is_export && !matches!(command.program(), "" | "declare" | "local" | "readonly") {
                continue;
            }
            let is_certain = command.is_export && !command.is_conditional;
            last.extend(command.assignments.iter().map(|(name, _)| (name.as_str(), (name, is_certain))));
        }
        last.into_values().filter(|(_, is_certain)| !is_certain).map(|(name, _)| name)
    }

    /// The calls of `kafka-storage format`.
    pub fn formats(&self) -> Vec<FormatCall> {
        let looks_for_meta = self.mentions("meta.properties");
        let draws = |c: &&Command| c.has_word("random-uuid");
        let mut draws: Vec<&Command> = self.commands.iter().filter(draws).collect();
        draws.order_by_key(|draw| (draw.span.file, draw.span.start));
        // Each call gets a copy of the list, so one unknown folder stands for more than these.
        const MOST_REMOVED: usize = 16;
        let mut removed: Vec<Text> = Vec::new();
        let mut may_have_left = false;
        let last = self.commands.last().map(|command| command.span);
        let found = self.commands.iter().filter_map(|command| {
            may_have_left |= command.is_conditional && ends_well(command);
            removed.extend(harm::removed_folders(command));
            if removed.len() > MOST_REMOVED {
                removed = vec![Text::hole(command.span)];
            }
            let format = kafka_tools::format(command)?;
            let always_runs = !command.is_conditional && !may_have_left;
            let is_final = command.is_needed && always_runs && removed.is_empty();
            let is_optional = !always_runs || (!command.is_needed && last != Some(command.span));
            let draws_again =
                matches!(format.cluster_id, Some(FormatClusterId::Random(id)) if is_drawn_again(id, &draws));
            Some(FormatCall {
                looks_for_meta,
                removed: removed.clone(),
                is_final,
                is_optional,
                draws_again,
                ..format
            })
        });
        let mut found: Vec<FormatCall> = found.collect();
        // One id for several commands is that of a whole cluster.
        if found.iter().any(|format| found.first().is_some_and(|first| first.span != format.span)) {
            found.iter_mut().for_each(|format| format.draws_again = false);
        }
        found
    }

    /// The calls of `kafka-topics --create`.
    pub fn created_topics(&self) -> Vec<CreateTopic> {
        let mut outer: Vec<&Command> = self.commands.iter().filter(|c| c.hosts.is_empty()).collect();
        outer.order_by_key(|c| c.span.start);
        // Does `ssh` or `kubectl` run the command, and not in a container of Docker there?
        let is_remote = |command: &Command| {
            let before = outer.partition_point(|c| c.span.start <= command.span.start);
            let words = outer.get(..before).and_then(<[_]>::last).map_or(&[][..], |c| &c.words);
            command.hosts.len() == 1
                && words.iter().any(|word| matches!(word.text.as_str(), "ssh" | "kubectl" | "oc"))
        };
        let topic = |command: &Command| {
            let topic = kafka_tools::create_topic(command)?;
            Some(CreateTopic { is_remote: is_remote(command), ..topic })
        };
        self.commands.iter().filter_map(topic).collect()
    }

    /// The calls of `kafka-server-start`.
    pub fn server_starts(&self) -> Vec<ServerStart> {
        self.commands.iter().filter_map(kafka_tools::server_start).collect()
    }

    /// The calls of `docker run` and `podman run`.
    pub fn docker_runs(&self) -> Vec<DockerRun> {
        self.commands.iter().filter_map(docker_run::docker_run).collect()
    }
}

#[cfg(test)]
mod tests;
