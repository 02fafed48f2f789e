//! Calls that create a topic, produce to one, or delete its messages.

use super::arguments::{OptionSpec, ToolArgument, has_unknown_option, parse_arguments, split_key_value};
use super::{find_any_tool, find_tool};
use crate::script::{Command, ShellWord};
use kraftlint_reading::source::Span;
use kraftlint_reading::text::{Slice, Text};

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
    /// The outermost host or container in which the call runs, or `None` for the script's own host.
    pub host: Option<Text>,
    /// An argument is completely unknown and may be any option.
    pub has_unknown_argument: bool,
    /// Whether the call runs through `ssh`, `kubectl` or `oc`.
    pub is_remote: bool,
    /// The whole command.
    pub span: Span,
}

/// A way in which a call deletes messages, or may make Kafka delete them.
#[derive(Debug, Clone)]
pub enum DeletingCall<'c> {
    /// `kafka-topics --delete`, with the word `--delete`.
    Topic { name: Text, option: &'c ShellWord },
    /// `kafka-delete-records`, with the word that names the tool.
    Records(&'c ShellWord),
    /// One of the [`RETENTION_KEYS`] in `kafka-configs --alter`. It has no `topic` for brokers, and no `value` if it is deleted.
    Retention { topic: Option<Slice<'c>>, key: &'static str, value: Option<Slice<'c>>, entry: Span },
}

/// The settings that decide which messages a topic keeps. A broker has them with the prefix `log.`.
pub const RETENTION_KEYS: [&str; 3] = ["cleanup.policy", "retention.bytes", "retention.ms"];

const TOPICS_OPTIONS: &[OptionSpec] = &[
    OptionSpec::flag("alter"),
    OptionSpec::flag("at-min-isr-partitions"),
    OptionSpec::with_value("bootstrap-server"),
    OptionSpec::with_value("command-config"),
    OptionSpec::with_value("config"),
    OptionSpec::flag("create"),
    OptionSpec::flag("delete"),
    OptionSpec::with_value("delete-config"),
    OptionSpec::flag("describe"),
    OptionSpec::flag("disable-rack-aware"),
    OptionSpec::flag("exclude-internal"),
    OptionSpec::flag("help"),
    OptionSpec::flag("if-exists"),
    OptionSpec::flag("if-not-exists"),
    OptionSpec::flag("list"),
    OptionSpec::with_value("partitions"),
    OptionSpec::with_value("replica-assignment"),
    OptionSpec::with_value("replication-factor"),
    OptionSpec::with_value("topic"),
    OptionSpec::with_value("topic-id"),
    OptionSpec::flag("topics-with-overrides"),
    OptionSpec::flag("version"),
    OptionSpec::with_value("zookeeper"),
];

/// Parses `command` if it is a call of `kafka-topics --create`.
pub fn create_topic(command: &Command) -> Option<CreateTopic> {
    let (_, rest) = find_tool(command, "kafka-topics")?;
    let arguments = parse_arguments(rest, TOPICS_OPTIONS);
    if !arguments.iter().any(|argument| argument.name == Some("create")) {
        return None;
    }
    let mut topic = CreateTopic {
        name: None,
        partitions: None,
        replication_factor: None,
        configs: Vec::new(),
        bootstrap: None,
        is_remote: false,
        host: command.hosts.first().cloned(),
        has_unknown_argument: has_unknown_option(rest),
        span: command.span,
    };
    for ToolArgument { name, value, .. } in arguments {
        match (name, value) {
            (Some("topic"), value) => topic.name = value,
            (Some("partitions"), value) => topic.partitions = value,
            (Some("replication-factor"), value) => topic.replication_factor = value,
            (Some("bootstrap-server"), value) => topic.bootstrap = value,
            (Some("config"), Some(value)) => topic.configs.push(split_key_value(&value)),
            _ => {}
        }
    }
    Some(topic)
}

/// Returns the ways in which `command` may delete messages.
pub fn deleting_calls(command: &Command) -> Vec<DeletingCall<'_>> {
    if let Some((tool, _)) = find_tool(command, "kafka-delete-records") {
        return vec![DeletingCall::Records(tool)];
    }
    if find_tool(command, "kafka-configs").is_some() && command.has_word("--alter") {
        return retention_settings(command);
    }
    Vec::from_iter(topic_deletion(command))
}

fn topic_deletion(command: &Command) -> Option<DeletingCall<'_>> {
    let (_, rest) = find_tool(command, "kafka-topics")?;
    let option = rest.iter().find(|word| word.text.as_str() == "--delete")?;
    let topic =
        parse_arguments(rest, TOPICS_OPTIONS).into_iter().find(|argument| argument.name == Some("topic"))?;
    Some(DeletingCall::Topic { name: topic.value?, option })
}

/// Returns the retention settings that a call of `kafka-configs --alter` adds or deletes.
fn retention_settings(command: &Command) -> Vec<DeletingCall<'_>> {
    let topic = match command.value("--entity-type").map(Slice::as_str) {
        Some("topics") => command.value("--entity-name"),
        _ => command.value("--topic"),
    };
    let prefix = if topic.is_some() { "" } else { "log." };

    let mut settings = Vec::new();
    for list in ["--add-config", "--delete-config"].into_iter().filter_map(|option| command.value(option)) {
        for entry in list_entries(list) {
            let (name, value) =
                entry.split_once(b'=').map_or((entry, None), |(name, value)| (name, Some(value.trim())));
            let name = name.trim().as_str().strip_prefix(prefix);
            if let Some(key) = RETENTION_KEYS.into_iter().find(|key| name == Some(key)) {
                settings.push(DeletingCall::Retention { topic, key, value, entry: entry.span() });
            }
        }
    }
    settings
}

/// Splits `a=1,b=[x,y]` at the commas outside brackets.
fn list_entries(list: Slice<'_>) -> Vec<Slice<'_>> {
    let (mut entries, mut start, mut is_in_brackets) = (Vec::new(), 0, false);
    for (offset, character) in list.as_str().char_indices() {
        match character {
            '[' | ']' => is_in_brackets = character == '[',
            ',' if !is_in_brackets => {
                entries.push(list.range(start..offset));
                start = offset + 1;
            }
            _ => {}
        }
    }
    entries.push(list.range(start..list.as_str().len()));
    entries
}

/// Returns the topic that `command` writes to, if it is one of Kafka's producers or `kcat -P`.
pub fn produced_topic(command: &Command) -> Option<Slice<'_>> {
    let option_for_topic = |tool: &str| match tool {
        "kcat" | "kafkacat" => command.has_word("-P").then_some("-t"),
        _ => (tool.starts_with("kafka-") && tool.contains("-producer")).then_some("--topic"),
    };
    let (option, ..) = find_any_tool(command, option_for_topic)?;
    command.value(option)
}
