//! Calls of Kafka's own tools: `kafka-storage format`, `kafka-topics --create` and `kafka-server-start`.

use super::wrapper::program;
use super::{Command, ShellWord};
use kraftlint_reading::source::Span;
use kraftlint_reading::text::{HOLE, Slice, Text};

/// The cluster id that `kafka-storage format` is called with.
#[derive(Debug, Clone)]
pub enum FormatClusterId {
    /// This id.
    Known(Text),
    /// The output of `kafka-storage random-uuid`, which is different each time.
    Random(Span),
    /// A value from elsewhere.
    Unknown(Span),
}

/// A call of `kafka-storage format`.
#[derive(Debug, Clone)]
pub struct FormatCall {
    /// The program's name.
    pub tool: Span,
    /// `-t`, `--cluster-id`.
    pub cluster_id: Option<FormatClusterId>,
    /// `-c`, `--config`: the properties file.
    pub config: Option<Text>,
    /// `-s`, `--standalone`.
    pub standalone: Option<Span>,
    /// `-I`, `--initial-controllers`.
    pub initial_controllers: Option<Text>,
    /// `-N`, `--no-initial-controllers`.
    pub no_initial_controllers: Option<Span>,
    /// `-g`, `--ignore-formatted`.
    pub ignore_formatted: Option<Span>,
    /// `-r`, `--release-version`.
    pub release_version: Option<Text>,
    /// `-S`, `--add-scram`, each.
    pub add_scram: Vec<Text>,
    /// `-f`, `--feature`, each.
    pub features: Vec<Text>,
    /// The script mentions `meta.properties`, so it may only format directories that are not formatted yet.
    pub looks_for_meta: bool,
    /// The folders that the script removes before; only the first few.
    pub removed: Vec<Text>,
    /// It runs at each start of the script, and if it fails, nothing after it does.
    pub is_final: bool,
    /// It may not run, or the script goes on if it fails.
    pub is_optional: bool,
    /// It runs several times, each time with a new random cluster id.
    pub draws_again: bool,
    /// Every word after `format`.
    pub words: Vec<ShellWord>,
    /// The outermost host or container in which it runs; `None` for the script's own.
    pub host: Option<Text>,
    /// An argument is completely unknown and may be any option.
    pub open: bool,
    /// The whole command.
    pub span: Span,
}

impl FormatCall {
    /// Does it name the first voters of a dynamic quorum?
    pub fn makes_voters(&self) -> bool {
        self.standalone.is_some() || self.initial_controllers.is_some()
    }
}

/// A call of `kafka-topics --create`.
#[derive(Debug, Clone)]
pub struct CreateTopic {
    /// `--topic`.
    pub name: Option<Text>,
    /// `--partitions`.
    pub partitions: Option<Text>,
    /// `--replication-factor`.
    pub replication_factor: Option<Text>,
    /// `--config`, each split at its first `=`.
    pub configs: Vec<(Text, Text)>,
    /// `--bootstrap-server`.
    pub bootstrap: Option<Text>,

    /// The outermost host or container in which it runs; `None` for the script's own.
    pub host: Option<Text>,
    /// An argument is completely unknown and may be any option.
    pub open: bool,
    /// `ssh` or `kubectl` runs it.
    pub is_remote: bool,
    /// The whole command.
    pub span: Span,
}

/// A call of `kafka-topics --delete`.
#[derive(Debug, Clone)]
pub struct DeleteTopic {
    /// `--topic`.
    pub name: Text,
    /// `--bootstrap-server`.
    pub bootstrap: Text,
    /// The word `--delete`.
    pub option: ShellWord,
}

/// A call of `kafka-server-start`.
#[derive(Debug, Clone)]
pub struct ServerStart {
    /// The program: its path may name the release.
    pub program: Text,
    /// The properties file.
    pub config: Option<Text>,
    /// `--override`, each split at its first `=`; the last one with the same key counts.
    pub overrides: Vec<(Text, Text)>,
    /// The arguments that reach Kafka: all but a leading `-daemon`.
    pub words: Vec<Text>,
    /// The outermost host or container in which it runs; `None` for the script's own.
    pub host: Option<Text>,
    /// An argument is completely unknown and may be any option.
    pub open: bool,
    /// It may not run.
    pub is_conditional: bool,
    /// The whole command.
    pub span: Span,
}

impl ServerStart {
    /// The value that overrides `key`.
    pub fn value(&self, key: &str) -> Option<&Text> {
        self.overrides.iter().rfind(|(k, _)| k.as_str() == key).map(|(_, value)| value)
    }

    /// The node id that it sets; `None` for that of the file.
    pub fn id(&self) -> Option<&Text> {
        self.value("node.id").or_else(|| self.value("broker.id"))
    }
}

/// An option's long name, its letter, and whether it takes a value.
type Known = (&'static str, Option<char>, bool);

const FORMAT: &[Known] = &[
    ("cluster-id", Some('t'), true),
    ("config", Some('c'), true),
    ("standalone", Some('s'), false),
    ("initial-controllers", Some('I'), true),
    ("no-initial-controllers", Some('N'), false),
    ("ignore-formatted", Some('g'), false),
    ("release-version", Some('r'), true),
    ("add-scram", Some('S'), true),
    ("feature", Some('f'), true),
    ("help", Some('h'), false),
];

const TOPICS: &[Known] = &[
    ("alter", None, false),
    ("at-min-isr-partitions", None, false),
    ("bootstrap-server", None, true),
    ("command-config", None, true),
    ("config", None, true),
    ("create", None, false),
    ("delete", None, false),
    ("delete-config", None, true),
    ("describe", None, false),
    ("disable-rack-aware", None, false),
    ("exclude-internal", None, false),
    ("help", None, false),
    ("if-exists", None, false),
    ("if-not-exists", None, false),
    ("list", None, false),
    ("partitions", None, true),
    ("replica-assignment", None, true),
    ("replication-factor", None, true),
    ("topic", None, true),
    ("topic-id", None, true),
    ("topics-with-overrides", None, false),
    ("version", None, false),
    ("zookeeper", None, true),
];

/// An argument: an option with its value, or anything else.
struct Argument {
    name: Option<&'static str>,
    value: Option<Text>,
    random: bool,
    span: Span,
}

/// Parses the arguments. Long options may be abbreviated if that is unambiguous, as in the tools' parsers
/// (argparse4j, jopt-simple).
fn arguments(words: &[ShellWord], known: &[Known]) -> Vec<Argument> {
    let mut found = Vec::new();
    let mut rest = words.iter();
    while let Some(word) = rest.next() {
        let text = word.text.as_str();
        let (option, mut value) = if let Some(long) = text.strip_prefix("--").filter(|l| !l.is_empty()) {
            let (name, value) = match word.text.slice().split_once(b'=') {
                Some((name, value)) => (name.as_str().get(2..).unwrap_or(""), Some(value.to_text())),
                None => (long, None),
            };
            let mut candidates = known.iter().filter(|k| k.0.starts_with(name));
            let option = match (candidates.next(), candidates.next()) {
                (Some(only), None) => Some(only),
                _ => known.iter().find(|k| k.0 == name),
            };
            (option, value)
        } else if let Some(short) = text.strip_prefix('-').filter(|s| !s.is_empty()) {
            let letter = short.chars().next();
            let option = known.iter().find(|k| k.1.is_some() && k.1 == letter);
            let from = if short.get(1..).is_some_and(|s| s.starts_with('=')) { 3 } else { 2 };
            let value = word.text.slice().range(from..text.len());
            (option, (!value.is_empty() && option.is_some_and(|o| o.2)).then(|| value.to_text()))
        } else {
            (None, Some(word.text.clone()))
        };

        let (mut random, mut span) = (word.random_uuid, word.span);
        if let Some((_, _, true)) = option
            && value.is_none()
            && let Some(next) = rest.next()
        {
            value = Some(next.text.clone());
            random = next.random_uuid;
            span = span.cover(next.span);
        }
        found.push(Argument { name: option.map(|o| o.0), value, random, span });
    }
    found
}

/// The first word whose program is `tool`, and the words after it.
pub(super) fn behind<'c>(command: &'c Command, tool: &str) -> Option<(&'c ShellWord, &'c [ShellWord])> {
    // This is a shortcut: most commands have no word that is long enough.
    if command.words.iter().all(|word| word.text.as_str().len() < tool.len()) {
        return None;
    }

    let ((), word, rest) = behind_any(command, |name| if name == tool { Some(()) } else { None })?;
    Some((word, rest))
}

/// The same for any tool of which `facts` knows something. Excludes commands that only print, search or copy.
pub(super) fn behind_any<T>(
    command: &Command,
    facts: impl Fn(&str) -> Option<T>,
) -> Option<(T, &ShellWord, &[ShellWord])> {
    let first = command.words.first()?;
    let others = &[
        "echo", "printf", "cat", "ls", "grep", "egrep", "sed", "awk", "which", "type", "find", "test", "[",
        "rm", "cp", "mv", "ln", "chmod", "chown", "wget", "curl", "man", "alias", "export", "pgrep", "pkill",
        "kill", "command",
    ];
    let (at, found) = command.words.iter().enumerate().find_map(|(at, word)| {
        let name = program(&word.text);
        let name = name.strip_suffix(".sh").or_else(|| name.strip_suffix(".bat")).unwrap_or(name);
        Some((at, facts(name)?))
    })?;
    if command.delegates || others.contains(&program(&first.text)) {
        return None;
    }
    if command.texts().take(at + 1).any(starts_comment) {
        return None;
    }
    command.words.get(at..)?.split_first().map(|(word, rest)| (found, word, rest))
}

/// A comment that no shell has removed: in a batch file, or in a command of Compose. What follows it does not run.
fn starts_comment(word: &str) -> bool {
    let word = word.trim_start_matches('@');
    word.starts_with('#') || word.starts_with("::") || word == "//" || word.eq_ignore_ascii_case("rem")
}

fn is_open(words: &[ShellWord]) -> bool {
    let unknown = |w: &ShellWord| {
        w.text.as_str().chars().all(|c| c == HOLE) && !w.random_uuid && !w.text.as_str().is_empty()
    };
    // The value of an option is one word; an unknown word where an option could be may be several.
    let mut previous_is_option = false;
    words.iter().any(|word| {
        let open = unknown(word) && !previous_is_option;
        previous_is_option = word.text.as_str().starts_with('-');
        open
    })
}

fn pair(text: &Text) -> (Text, Text) {
    match text.slice().split_once(b'=') {
        Some((key, value)) => (key.to_text(), value.to_text()),
        None => {
            let end = Span { start: text.span().end, ..text.span() };
            (text.clone(), Text::at(end))
        }
    }
}

fn host(command: &Command) -> Option<Text> {
    command.hosts.first().cloned()
}

pub(super) fn format(command: &Command) -> Option<FormatCall> {
    let (tool, rest) = behind(command, "kafka-storage")?;
    let (verb, rest) = rest.split_first()?;
    if verb.text.as_str() != "format" {
        return None;
    }
    let mut found = FormatCall {
        tool: tool.span,
        cluster_id: None,
        config: None,
        standalone: None,
        initial_controllers: None,
        no_initial_controllers: None,
        ignore_formatted: None,
        release_version: None,
        add_scram: Vec::new(),
        features: Vec::new(),
        looks_for_meta: false,
        removed: Vec::new(),
        is_final: false,
        is_optional: false,
        draws_again: false,
        words: rest.to_vec(),
        host: host(command),
        open: is_open(rest),
        span: command.span,
    };
    for Argument { name, value, random, span } in arguments(rest, FORMAT) {
        match (name, value) {
            (Some("cluster-id"), Some(value)) => {
                found.cluster_id = Some(match (random, value.known()) {
                    (true, _) => FormatClusterId::Random(value.span()),
                    (false, None) => FormatClusterId::Unknown(value.span()),
                    (false, Some(_)) => FormatClusterId::Known(value),
                });
            }
            (Some("config"), value) => found.config = value,
            (Some("standalone"), _) => found.standalone = Some(span),
            (Some("initial-controllers"), value) => found.initial_controllers = value,
            (Some("no-initial-controllers"), _) => found.no_initial_controllers = Some(span),
            (Some("ignore-formatted"), _) => found.ignore_formatted = Some(span),
            (Some("release-version"), value) => found.release_version = value,
            (Some("add-scram"), Some(value)) => found.add_scram.push(value),
            (Some("feature"), Some(value)) => found.features.push(value),
            _ => {}
        }
    }
    Some(found)
}

/// The call, if the command is `kafka-topics --create`.
pub fn create_topic(command: &Command) -> Option<CreateTopic> {
    let (_, rest) = behind(command, "kafka-topics")?;
    let all = arguments(rest, TOPICS);
    if !all.iter().any(|a| a.name == Some("create")) {
        return None;
    }
    let mut found = CreateTopic {
        name: None,
        partitions: None,
        replication_factor: None,
        configs: Vec::new(),
        bootstrap: None,

        is_remote: false,
        host: host(command),
        open: is_open(rest),
        span: command.span,
    };
    for Argument { name, value, .. } in all {
        match (name, value) {
            (Some("topic"), value) => found.name = value,
            (Some("partitions"), value) => found.partitions = value,
            (Some("replication-factor"), value) => found.replication_factor = value,
            (Some("bootstrap-server"), value) => found.bootstrap = value,
            (Some("config"), Some(value)) => found.configs.push(pair(&value)),
            _ => {}
        }
    }
    Some(found)
}

/// The call, if the command is `kafka-topics --delete`.
pub fn delete_topic(command: &Command) -> Option<DeleteTopic> {
    let (_, rest) = behind(command, "kafka-topics")?;
    let option = rest.iter().find(|word| word.text.as_str() == "--delete")?.clone();
    let all = arguments(rest, TOPICS);
    let value = |name| all.iter().find(|argument| argument.name == Some(name))?.value.clone();
    Some(DeleteTopic { name: value("topic")?, bootstrap: value("bootstrap-server")?, option })
}

/// The topic to which a command writes, if it is one of Kafka's producers or `kcat -P`.
pub fn produced_topic(command: &Command) -> Option<Slice<'_>> {
    let option_for_topic = |tool: &str| match tool {
        "kcat" | "kafkacat" => command.has_word("-P").then_some("-t"),
        _ => (tool.starts_with("kafka-") && tool.contains("-producer")).then_some("--topic"),
    };
    let (option, ..) = behind_any(command, option_for_topic)?;
    command.value(option)
}

/// `kafka-run-class kafka.Kafka`, which the start script calls in the end.
fn by_class(command: &Command) -> Option<(&ShellWord, &[ShellWord])> {
    let (tool, rest) = behind(command, "kafka-run-class")?;
    let class = rest.iter().position(|w| w.text.as_str() == "kafka.Kafka")?;
    Some((tool, rest.get(class + 1..)?))
}

/// The call, if the command is one of `kafka-server-start`.
pub fn server_start(command: &Command) -> Option<ServerStart> {
    let (tool, mut rest) = behind(command, "kafka-server-start").or_else(|| by_class(command))?;
    // The script accepts this one, but only as the first argument.
    if let Some((first, others)) = rest.split_first()
        && first.text.as_str() == "-daemon"
    {
        rest = others;
    }
    let words = rest.iter().map(|word| word.text.clone()).collect();
    let (config, rest) = match rest.split_first() {
        Some((file, others)) if !file.text.as_str().starts_with('-') => (Some(file.text.clone()), others),
        _ => (None, rest),
    };
    let all = arguments(rest, &[("override", None, true), ("version", None, false), ("help", None, false)]);
    let overrides = all.iter().filter(|a| a.name == Some("override"));
    let overrides = overrides.filter_map(|a| a.value.as_ref().map(pair)).collect();
    let program = tool.text.clone();
    Some(ServerStart {
        program,
        config,
        overrides,
        words,
        host: host(command),
        open: is_open(rest),
        is_conditional: command.is_conditional,
        span: command.span,
    })
}
