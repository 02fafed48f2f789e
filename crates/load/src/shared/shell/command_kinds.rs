//! Extracts what a script does to a cluster: its commands by kind, its JAAS file, and the cluster ids that it formats storage with.

use kraftlint_knowledge::kafka::cluster_id::{IdSource, IdValue, NodeClusterId};
use kraftlint_knowledge::script::{
    self, BrokerToolCall, Command, ConnectRequest, CreateTopic, DockerRun, FormatCall, ScramUser, Script,
    ScriptEdit, ServerStart,
};
use kraftlint_model::JaasFile;
use kraftlint_reading::source::{Sources, Span};
use kraftlint_reading::text::{Slice, Text};

/// The commands of a script that affect a cluster, grouped by kind.
#[derive(Debug, Default)]
pub(crate) struct ClusterCommands {
    pub(crate) formats: Vec<FormatCall>,
    /// The topics that the script creates or reconfigures.
    pub(crate) topics: Vec<CreateTopic>,
    pub(crate) calls: Vec<BrokerToolCall>,
    pub(crate) requests: Vec<ConnectRequest>,
    pub(crate) scram_users: Vec<ScramUser>,
    pub(crate) starts: Vec<ServerStart>,
    pub(crate) docker_runs: Vec<DockerRun>,
    pub(crate) edits: Vec<ScriptEdit>,
    /// See [`Script::possible_edits`]. The constructor leaves this empty, as it is only needed for scripts on a host.
    pub(crate) possible_edits: Vec<ScriptEdit>,
    /// The name and value of each `export NAME=value`, in order.
    pub(crate) exports: Vec<(Text, Text)>,
    /// See [`Script::uncertain_variables`].
    pub(crate) uncertain: Vec<Text>,
    /// See [`Script::random_cluster_id`].
    pub(crate) random_id: Option<Span>,
    /// The path of the JAAS file with which the script starts servers.
    pub(crate) jaas: Option<String>,
}

impl ClusterCommands {
    pub(crate) fn from_script(script: &Script) -> ClusterCommands {
        let altered_topics = script.commands.iter().filter_map(altered_topic);
        ClusterCommands {
            formats: script.format_calls(),
            topics: script.created_topics().into_iter().chain(altered_topics).collect(),
            calls: script.calls(),
            requests: script.connect_requests(),
            scram_users: script.scram_users(),
            starts: script.server_starts(),
            docker_runs: script.docker_runs(),
            edits: script.edits(),
            possible_edits: Vec::new(),
            exports: script.exports().cloned().collect(),
            uncertain: script.uncertain_variables().cloned().collect(),
            random_id: script.random_cluster_id(),
            jaas: server_jaas_path(script),
        }
    }
}

/// The commands of a script, with the folder that the script belongs to.
pub(crate) struct LocatedScript {
    pub(crate) folder: String,
    pub(crate) script: ClusterCommands,
}

/// Returns the path of the JAAS file that `KAFKA_OPTS` names for the servers of `script`.
///
/// Returns `None` if a later value of `KAFKA_OPTS` names another file or none, since it is then unclear which value a server gets.
pub(crate) fn server_jaas_path(script: &Script) -> Option<String> {
    let last_start = script.commands.iter().rposition(script::starts_server)?;
    let up_to_last_start = script.commands.iter().take(last_start + 1);

    let mut jaas_path = None;
    for command in up_to_last_start.filter(|command| command.is_export || script::starts_server(command)) {
        for (_, value) in command.assignments.iter().filter(|(name, _)| name.as_str() == "KAFKA_OPTS") {
            let named_path = JaasFile::path_in_options(value.as_str());
            if jaas_path.is_some() && named_path != jaas_path {
                return None;
            }
            jaas_path = named_path;
        }
    }
    jaas_path.map(str::to_owned)
}

/// Converts `kafka-configs --alter --entity-type topics` to the creation of a topic with the added settings.
fn altered_topic(command: &Command) -> Option<CreateTopic> {
    if !matches!(command.program(), "kafka-configs" | "kafka-configs.sh") || !command.has_word("--alter") {
        return None;
    }
    let option = |name: &str| command.value(name).map(Slice::to_text);
    let is_for_topic =
        command.has_word("topics") || command.has_word("--entity-type=topics") || option("--topic").is_some();
    if !is_for_topic {
        return None;
    }

    let added = option("--add-config").unwrap_or_else(|| Text::empty_at(command.span));
    let mut configs = Vec::new();
    for (key, value) in added.slice().split(b',').filter_map(|pair| pair.split_once(b'=')) {
        configs.push((key.trim().to_text(), value.trim().to_text()));
    }
    // A file is recorded as an unknown key whose value is the path. The module `topic_files` later replaces it with the file's settings.
    if let Some(path) = option("--add-config-file") {
        configs.push((Text::hole(path.span()), path));
    }

    Some(CreateTopic {
        name: option("--entity-name").or_else(|| option("--topic")),
        partitions: None,
        replication_factor: None,
        configs,
        bootstrap: option("--bootstrap-server"),
        is_remote: false,
        host: command.hosts.first().cloned(),
        has_unknown_argument: false,
        span: command.span,
    })
}

/// Returns the cluster id that a format command is given, if any.
pub(crate) fn cluster_id(format: &FormatCall) -> Option<NodeClusterId> {
    let (value, span) = match format.cluster_id.as_ref()? {
        script::FormatClusterId::Known(text) => (IdValue::Known(text.clone()), text.span()),
        script::FormatClusterId::Random(span) => (IdValue::Random, *span),
        script::FormatClusterId::Unknown(span) => (IdValue::Unknown, *span),
    };
    Some(NodeClusterId { value, source: IdSource::Format, span })
}

/// Returns the name of the variable that an unknown cluster id is written as: `ID` for `$ID`, `${ID}`, `${ID:?}` or `${ID:-…}`.
pub(crate) fn variable_of_unknown_id(sources: &Sources, id: &NodeClusterId) -> Option<String> {
    if !matches!(id.value, IdValue::Unknown) {
        return None;
    }
    let written = sources.text(id.span);
    let reference = written.trim_matches('"').strip_prefix('$')?.trim_start_matches(['$', '{']);
    let after_name = reference.trim_start_matches(|c: char| c.is_ascii_alphanumeric() || c == '_');

    let is_single_variable =
        matches!(after_name, "" | "}") || after_name.starts_with(":?") || after_name.starts_with(":-");
    if !is_single_variable {
        return None;
    }
    reference.strip_suffix(after_name).map(str::to_owned)
}

/// Returns the cluster id that a format command gets from a variable with this `value`, or `None` if a part of the value is unknown.
pub(crate) fn cluster_id_from_value(value: &Text) -> Option<NodeClusterId> {
    value.known_str()?;
    Some(NodeClusterId { value: IdValue::Known(value.clone()), source: IdSource::Format, span: value.span() })
}
