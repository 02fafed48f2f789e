//! The producers of a cluster: how much each may send, and to which topics.

use crate::rules::prelude::*;
use crate::rules::sizes::client_limits::{DEFAULT_REQUEST, MAX_REQUEST_SIZE, may_set_limit};
use crate::rules::sizes::limits::number;

/// One producer, or several that share the line with their limit.
pub(super) struct Producer<'m> {
    pub(super) names: Vec<&'m str>,
    pub(super) bytes: i64,
    /// `None` for Kafka's default.
    pub(super) setting: Option<&'m Setting>,
    pub(super) anchor: Span,
    /// Each of them compresses its records.
    pub(super) compresses: bool,
    /// Empty unless all are known.
    pub(super) topics: Vec<&'m Text>,
}

/// Those that keep the default only count with a state.
pub(super) fn all<'m>(cx: &OneCluster<'m>) -> Vec<Producer<'m>> {
    let consoles = console_topics(cx);
    let mut all: Vec<Producer<'_>> = Vec::new();
    let mut positions: HashMap<Span, usize> = HashMap::default();

    for client in cx.clients() {
        for producer in of_client(cx, client, &consoles) {
            let place = producer.setting.map_or(producer.anchor, |setting| setting.value.span());
            let position = *positions.entry(place).or_insert(all.len());
            match all.get_mut(position) {
                Some(shared) => shared.join(producer),
                None => all.push(producer),
            }
        }
    }
    all
}

impl<'m> Producer<'m> {
    pub(super) fn topic_names(&self) -> Vec<&'m str> {
        self.topics.iter().map(|topic| topic.as_str()).collect()
    }

    fn join(&mut self, other: Producer<'m>) {
        self.names.extend(other.names);
        self.compresses &= other.compresses;
        if self.topics.is_empty() || other.topics.is_empty() {
            self.topics.clear();
        } else {
            self.topics.extend(other.topics);
        }
    }
}

/// The topics of console producers, by the name of the file with their settings.
type Consoles<'m> = HashMap<&'m str, Vec<&'m Text>>;

fn console_topics<'m>(cx: &OneCluster<'m>) -> Consoles<'m> {
    let mut topics = Consoles::default();
    for tool in cx.cluster.tools.iter().filter_map(|at| cx.model.tools.get(*at)) {
        if let (Some(file), Some(topic)) = (&tool.call.file, &tool.call.topic)
            && tool.call.tool.contains("producer")
        {
            topics.entry(path::file_name(file.as_str())).or_default().push(topic);
        }
    }
    topics
}

fn of_client<'m>(cx: &OneCluster<'m>, client: &'m Client, consoles: &Consoles<'m>) -> Vec<Producer<'m>> {
    let producer = |bytes, setting, compresses| Producer {
        names: vec![&client.name],
        bytes,
        setting,
        anchor: client.anchor,
        compresses,
        topics: topics(cx, client, consoles),
    };

    let mut parts = model::producer_settings(client);
    if cx.state().is_some() && keeps_default(cx, client) {
        return vec![producer(DEFAULT_REQUEST, None, parts.any(compresses))];
    }

    let mut all = Vec::new();
    for settings in parts {
        let Some(setting) = settings.get(MAX_REQUEST_SIZE) else { continue };
        let Some(bytes) = setting.value.known().and_then(number) else { continue };
        all.push(producer(bytes, Some(setting), compresses(settings)));
    }
    all
}

fn keeps_default(cx: &Context<'_>, client: &Client) -> bool {
    let is_producer = client.kind == ClientKind::Producer || client.output.has_java_producer;
    is_producer && client.incomplete.is_none() && !client.output.names_limit && !may_set_limit(cx, client)
}

fn compresses(settings: &KafkaSettings) -> bool {
    let codec = settings.get("compression.type").and_then(|setting| setting.value.known());
    !matches!(codec.map(str::trim), None | Some("" | "none"))
}

fn topics<'m>(cx: &Context<'_>, client: &'m Client, consoles: &Consoles<'m>) -> Vec<&'m Text> {
    let of_console = consoles.get(path::file_name(cx.sources.name(client.anchor.file)));
    let mut topics = Vec::from_iter(&client.output.topics);
    topics.extend(of_console.into_iter().flatten().copied());

    if topics.iter().all(|topic| topic.known().is_some()) { topics } else { Vec::new() }
}
