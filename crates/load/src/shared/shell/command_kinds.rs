//! Sorts the commands of a script or a container by what they do.

use kraftlint_knowledge::kafka::cluster_id::{IdSource, IdValue, NodeClusterId};
use kraftlint_knowledge::script::{
    self, BrokerToolCall, ConnectRequest, CreateTopic, DockerRun, FormatCall, ScramUser, Script, ScriptEdit,
    ServerStart,
};
use kraftlint_model::JaasFile;
use kraftlint_reading::source::{Sources, Span};
use kraftlint_reading::text::{Slice, Text};

/// The commands that matter for a cluster.
#[derive(Debug, Default)]
pub(crate) struct ClusterCommands {
    pub(crate) formats: Vec<FormatCall>,
    pub(crate) topics: Vec<CreateTopic>,
    pub(crate) calls: Vec<BrokerToolCall>,
    pub(crate) requests: Vec<ConnectRequest>,
    pub(crate) scram_users: Vec<ScramUser>,
    pub(crate) starts: Vec<ServerStart>,
    pub(crate) docker_runs: Vec<DockerRun>,
    pub(crate) edits: Vec<ScriptEdit>,
    /// See [`Script::possible_edits`]. Only filled for a script on a host.
    pub(crate) possible_edits: Vec<ScriptEdit>,
    /// `export NAME=value`, in order.
    pub(crate) exports: Vec<(Text, Text)>,
    /// See [`Script::uncertain`].
    pub(crate) uncertain: Vec<Text>,
    /// See [`Script::random_cluster_id`].
    pub(crate) random_id: Option<Span>,
    /// The JAAS file with which it starts servers.
    pub(crate) jaas: Option<String>,
}

impl ClusterCommands {
    pub(crate) fn of(script: &Script) -> ClusterCommands {
        ClusterCommands {
            formats: script.formats(),
            topics: script.created_topics().into_iter().chain(altered_topics(script)).collect(),
            calls: script.calls(),
            requests: script.requests(),
            scram_users: script.scram_users(),
            starts: script.server_starts(),
            docker_runs: script.docker_runs(),
            edits: script.edits(),
            possible_edits: Vec::new(),
            exports: script.exports().cloned().collect(),
            uncertain: script.uncertain().cloned().collect(),
            random_id: script.random_cluster_id(),
            jaas: jaas(script),
        }
    }
}

/// The JAAS file that the JVM of a server is given. Of several, it is unclear which one is for the server.
pub(crate) fn jaas(script: &Script) -> Option<String> {
    let last = script.commands.iter().rposition(script::starts_server)?;
    let commands = script.commands.iter().take(last + 1).filter(|c| c.is_export || script::starts_server(c));
    let options = commands.flat_map(|c| &c.assignments).filter(|(name, _)| name.as_str() == "KAFKA_OPTS");
    let mut files = options.map(|(_, value)| JaasFile::named_in(value.as_str())).skip_while(Option::is_none);
    let first = files.next()??;
    files.all(|other| other == Some(first)).then(|| first.to_owned())
}

/// `kafka-configs --alter --entity-type topics`: its settings belong to the topic, as if it had been created
/// with them.
fn altered_topics(script: &Script) -> Vec<CreateTopic> {
    let mut out = Vec::new();
    for command in &script.commands {
        if !matches!(command.program(), "kafka-configs" | "kafka-configs.sh") {
            continue;
        }
        let has = |word: &str| command.has_word(word);
        let value = |option: &str| command.value(option).map(Slice::to_text);
        if !has("--alter") || !(has("topics") || has("--entity-type=topics") || value("--topic").is_some()) {
            continue;
        }
        let added = value("--add-config").unwrap_or_else(|| Text::at(command.span));
        let configs = added
            .slice()
            .split(b',')
            .filter_map(|pair| pair.split_once(b'='))
            .map(|(k, v)| (k.trim().to_text(), v.trim().to_text()));
        // The keys of a file are unknown until `topic_files` has found it by this path.
        let of_file = value("--add-config-file").map(|file| (Text::hole(file.span()), file));
        out.push(CreateTopic {
            name: value("--entity-name").or_else(|| value("--topic")),
            partitions: None,
            replication_factor: None,
            configs: configs.chain(of_file).collect(),
            bootstrap: value("--bootstrap-server"),
            is_remote: false,
            host: command.hosts.first().cloned(),

            open: false,
            span: command.span,
        });
    }
    out
}

/// The cluster id of a format command, if it has one.
pub(crate) fn cluster_id(format: &FormatCall) -> Option<NodeClusterId> {
    let (value, span) = match format.cluster_id.as_ref()? {
        script::FormatClusterId::Known(text) => (IdValue::Known(text.clone()), text.span()),
        script::FormatClusterId::Random(span) => (IdValue::Random, *span),
        script::FormatClusterId::Unknown(span) => (IdValue::Unknown, *span),
    };
    Some(NodeClusterId { value, source: IdSource::Format, span })
}

/// The variable that an unknown id is written as: `$ID`, `${ID}`, `${ID:?}`.
pub(crate) fn id_variable(sources: &Sources, id: &NodeClusterId) -> Option<String> {
    let written = sources.text(id.span);
    let inside = written.trim_matches('"').strip_prefix('$')?.trim_start_matches(['$', '{']);
    let rest = inside.trim_start_matches(|c: char| c.is_ascii_alphanumeric() || c == '_');
    let is_whole = matches!(rest, "" | "}") || rest.starts_with(":?") || rest.starts_with(":-");
    let name = inside.strip_suffix(rest).filter(|_| is_whole && matches!(id.value, IdValue::Unknown))?;
    Some(name.to_owned())
}

/// An id that a format command gets from a variable, if its `value` is known.
pub(crate) fn id_with_value(value: &Text) -> Option<NodeClusterId> {
    value.known()?;
    Some(NodeClusterId { value: IdValue::Known(value.clone()), source: IdSource::Format, span: value.span() })
}

/// The contents of a script, and its place.
pub(crate) struct LocatedScript {
    pub(crate) folder: String,
    pub(crate) script: ClusterCommands,
}
