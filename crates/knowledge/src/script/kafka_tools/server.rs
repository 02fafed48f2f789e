//! Calls that start a Kafka server.

use super::arguments::{OptionSpec, has_unknown_option, parse_arguments, split_key_value};
use super::find_tool;
use crate::script::{Command, ShellWord};
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;

/// A call of `kafka-server-start`.
#[derive(Debug, Clone)]
pub struct ServerStart {
    /// The path of the program, which may name the Kafka release.
    pub program: Text,
    /// The properties file.
    pub config: Option<Text>,
    /// Each `--override`, split at its first `=`. For a repeated key, the last value takes effect.
    pub overrides: Vec<(Text, Text)>,
    /// The arguments that reach Kafka: all but a leading `-daemon`.
    pub words: Vec<Text>,
    /// The outermost host or container in which the call runs, or `None` for the script's own host.
    pub host: Option<Text>,
    /// An argument is completely unknown and may be any option.
    pub has_unknown_argument: bool,
    /// Whether the call may be skipped, as in a branch or a function.
    pub is_conditional: bool,
    /// The whole command.
    pub span: Span,
}

impl ServerStart {
    /// Returns the value that `--override` gives to `key`.
    pub fn override_value(&self, key: &str) -> Option<&Text> {
        self.overrides.iter().rfind(|(name, _)| name.as_str() == key).map(|(_, value)| value)
    }

    /// Returns the node id that `--override` sets, or `None` if the id in the properties file applies.
    pub fn overridden_id(&self) -> Option<&Text> {
        self.override_value("node.id").or_else(|| self.override_value("broker.id"))
    }
}

const SERVER_OPTIONS: &[OptionSpec] =
    &[OptionSpec::with_value("override"), OptionSpec::flag("version"), OptionSpec::flag("help")];

/// Finds `kafka-run-class kafka.Kafka`, which `kafka-server-start` calls itself. Returns the tool's word and the server's arguments.
fn run_class_start(command: &Command) -> Option<(&ShellWord, &[ShellWord])> {
    let (tool, rest) = find_tool(command, "kafka-run-class")?;
    let class = rest.iter().position(|word| word.text.as_str() == "kafka.Kafka")?;
    Some((tool, rest.get(class + 1..)?))
}

/// Parses `command` if it is a call of `kafka-server-start` or `kafka-run-class kafka.Kafka`.
pub fn server_start(command: &Command) -> Option<ServerStart> {
    let (tool, mut rest) = find_tool(command, "kafka-server-start").or_else(|| run_class_start(command))?;
    // The start script only accepts `-daemon` as its first argument.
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
    let overrides = parse_arguments(rest, SERVER_OPTIONS)
        .iter()
        .filter(|argument| argument.name == Some("override"))
        .filter_map(|argument| argument.value.as_ref().map(split_key_value))
        .collect();
    Some(ServerStart {
        program: tool.text.clone(),
        config,
        overrides,
        words,
        host: command.hosts.first().cloned(),
        has_unknown_argument: has_unknown_option(rest),
        is_conditional: command.is_conditional,
        span: command.span,
    })
}
