//! Calls of `kafka-storage format`.

use super::arguments::{OptionSpec, ToolArgument, has_unknown_option, parse_arguments};
use super::find_tool;
use crate::script::{Command, ShellWord};
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;

/// The cluster id that `kafka-storage format` is called with.
#[derive(Debug, Clone)]
pub enum FormatClusterId {
    /// An id whose value is known.
    Known(Text),
    /// The output of `kafka-storage random-uuid`, which is different each time.
    Random(Span),
    /// An id whose value the script does not show.
    Unknown(Span),
}

/// A call of `kafka-storage format`.
#[derive(Debug, Clone)]
pub struct FormatCall {
    /// The span of the program's name.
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
    /// The value of each `-S` or `--add-scram`.
    pub add_scram: Vec<Text>,
    /// The value of each `-f` or `--feature`.
    pub features: Vec<Text>,
    /// The script mentions `meta.properties`, so it may only format directories that are not formatted yet.
    pub mentions_meta_properties: bool,
    /// The folders that the script removes before the call. A long list is replaced with a hole.
    pub removed_folders: Vec<Text>,
    /// The call always runs, no folder is removed before it, and the commands after it do not run if it fails.
    pub must_succeed: bool,
    /// The call may not run, or the script continues if it fails.
    pub is_optional: bool,
    /// The call runs several times, each time with a new random cluster id.
    pub repeats_with_random_id: bool,
    /// Every word after `format`.
    pub words: Vec<ShellWord>,
    /// The outermost host or container in which the call runs, or `None` for the script's own host.
    pub host: Option<Text>,
    /// An argument is completely unknown and may be any option.
    pub has_unknown_argument: bool,
    /// The whole command.
    pub span: Span,
}

impl FormatCall {
    /// Returns `true` if the call names the initial voters of a dynamic quorum.
    pub fn names_initial_voters(&self) -> bool {
        self.standalone.is_some() || self.initial_controllers.is_some()
    }
}

const FORMAT_OPTIONS: &[OptionSpec] = &[
    OptionSpec::with_value("cluster-id").short('t'),
    OptionSpec::with_value("config").short('c'),
    OptionSpec::flag("standalone").short('s'),
    OptionSpec::with_value("initial-controllers").short('I'),
    OptionSpec::flag("no-initial-controllers").short('N'),
    OptionSpec::flag("ignore-formatted").short('g'),
    OptionSpec::with_value("release-version").short('r'),
    OptionSpec::with_value("add-scram").short('S'),
    OptionSpec::with_value("feature").short('f'),
    OptionSpec::flag("help").short('h'),
];

/// Parses `command` if it is a call of `kafka-storage format`.
///
/// The fields that depend on the rest of the script are left for [`Script::format_calls`](crate::script::Script::format_calls) to fill in.
pub(in crate::script) fn parse_format_call(command: &Command) -> Option<FormatCall> {
    let (tool, rest) = find_tool(command, "kafka-storage")?;
    let (verb, rest) = rest.split_first()?;
    if verb.text.as_str() != "format" {
        return None;
    }
    let mut call = FormatCall {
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
        mentions_meta_properties: false,
        removed_folders: Vec::new(),
        must_succeed: false,
        is_optional: false,
        repeats_with_random_id: false,
        words: rest.to_vec(),
        host: command.hosts.first().cloned(),
        has_unknown_argument: has_unknown_option(rest),
        span: command.span,
    };
    for ToolArgument { name, value, is_random_uuid, span } in parse_arguments(rest, FORMAT_OPTIONS) {
        match (name, value) {
            (Some("cluster-id"), Some(value)) => {
                call.cluster_id = Some(match (is_random_uuid, value.known_str()) {
                    (true, _) => FormatClusterId::Random(value.span()),
                    (false, None) => FormatClusterId::Unknown(value.span()),
                    (false, Some(_)) => FormatClusterId::Known(value),
                });
            }
            (Some("config"), value) => call.config = value,
            (Some("standalone"), _) => call.standalone = Some(span),
            (Some("initial-controllers"), value) => call.initial_controllers = value,
            (Some("no-initial-controllers"), _) => call.no_initial_controllers = Some(span),
            (Some("ignore-formatted"), _) => call.ignore_formatted = Some(span),
            (Some("release-version"), value) => call.release_version = value,
            (Some("add-scram"), Some(value)) => call.add_scram.push(value),
            (Some("feature"), Some(value)) => call.features.push(value),
            _ => {}
        }
    }
    Some(call)
}
