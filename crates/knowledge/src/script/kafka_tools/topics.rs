//! Calls that create or delete a topic, or produce to one.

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

/// Parses `command` if it is a call of `kafka-topics --delete`.
pub fn delete_topic(command: &Command) -> Option<DeleteTopic> {
    let (_, rest) = find_tool(command, "kafka-topics")?;
    let option = rest.iter().find(|word| word.text.as_str() == "--delete")?.clone();
    let arguments = parse_arguments(rest, TOPICS_OPTIONS);
    let value = |name| arguments.iter().find(|argument| argument.name == Some(name))?.value.clone();
    Some(DeleteTopic { name: value("topic")?, bootstrap: value("bootstrap-server")?, option })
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
