//! The producers of a cluster: how much each may send, and to which topics.

use crate::base::lookups::client_limits::{DEFAULT_BUFFER, DEFAULT_REQUEST, MAX_REQUEST_SIZE, may_set_limit};
use crate::base::lookups::size_limits::number;
use crate::base::prelude::*;
use kraftlint_knowledge::neighbour::variables::relaxed_name;
use kraftlint_model::clients::size_limits::{LikelyProducer, LimitUse, ProducerReach};

/// One producer, or several that share the line with their limit.
pub(super) struct Producer<'m> {
    pub(super) names: Vec<&'m str>,
    pub(super) bytes: i64,
    pub(super) basis: LimitBasis,
    /// What it calls its limit.
    pub(super) key: &'m str,
    /// `None` for Kafka's default.
    pub(super) value: Option<Slice<'m>>,
    anchor: Span,
    /// Each of them compresses its records.
    pub(super) compresses: bool,
    /// The `buffer.memory` of a Java producer, if it is known. No record may be larger.
    pub(super) buffer: Option<i64>,
    /// Empty unless all are known.
    pub(super) topics: Vec<&'m Text>,
    /// Only calls in code name them, so code that was not read may add more.
    pub(super) has_topics_from_code: bool,
    pub(super) reach: &'m ProducerReach,
}

/// How the limit of a producer is known.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum LimitBasis {
    /// It is a setting of one of the cluster's clients.
    Setting,
    /// Loading has found it by its name, and guesses that it is for this cluster.
    Name,
    Default,
    /// Its file sets none, but something else may.
    LikelyDefault,
}

/// Why the limit of a producer is not known.
pub(super) enum UnknownLimitReason<'m> {
    Value(&'m Text),
    /// It may have more settings.
    Settings(Span),
}

#[derive(Default)]
pub(super) struct Producers<'m> {
    pub(super) known: Vec<Producer<'m>>,
    pub(super) unknown: Vec<(&'m str, UnknownLimitReason<'m>)>,
    /// The position in `known` of the limit at each place.
    positions: HashMap<Span, usize>,
}

impl<'m> Producers<'m> {
    pub(super) fn of(cx: &OneCluster<'m>) -> Producers<'m> {
        let consoles = console_topics(cx);
        let mut all = Producers::default();
        for client in cx.clients() {
            all.add_client(cx, client, &consoles);
        }
        let found = &cx.model.size_limits;
        all.known.extend(found.producers.get(&cx.at).into_iter().flatten().map(Producer::likely));
        all.keep_running_values(cx);

        for producer in all.known.iter_mut().filter(|producer| producer.topics.is_empty()) {
            let in_code = found.topics_by_file.get(&producer.place().file).into_iter().flatten();
            (producer.topics, producer.has_topics_from_code) = (if_all_known(in_code.collect()), true);
        }
        all
    }

    /// Drops the limits that no running application has, and takes the compression from those that have them.
    fn keep_running_values(&mut self, cx: &OneCluster<'m>) {
        let found = &cx.model.size_limits;
        let use_of = |place| found.use_of(cx.sources, cx.at, place);
        self.known.retain(|producer| use_of(producer.place()) != LimitUse::Replaced);
        self.unknown.retain(|(_, unknown)| match unknown {
            UnknownLimitReason::Value(value) => use_of(value.span()) != LimitUse::Replaced,
            UnknownLimitReason::Settings(_) => true,
        });

        for producer in &mut self.known {
            match use_of(producer.place()) {
                LimitUse::Compressed => producer.compresses = true,
                LimitUse::Uncompressed => producer.compresses = false,
                LimitUse::Replaced | LimitUse::AsWritten => {}
            }
        }
    }

    fn add(&mut self, producer: Producer<'m>) {
        let position = *self.positions.entry(producer.place()).or_insert(self.known.len());
        match self.known.get_mut(position) {
            Some(shared) => shared.join(producer),
            None => self.known.push(producer),
        }
    }

    fn add_client(&mut self, cx: &OneCluster<'m>, client: &'m Client, consoles: &Consoles<'m>) {
        let with_default = |basis, compresses| Producer {
            names: vec![&client.name],
            bytes: DEFAULT_REQUEST,
            basis,
            key: MAX_REQUEST_SIZE,
            value: None,
            anchor: client.anchor,
            compresses,
            buffer: None,
            topics: topics(cx, client, consoles),
            has_topics_from_code: false,
            reach: &ProducerReach::Likely,
        };

        let mut parts = client.producer_settings();
        if cx.state().is_some() && keeps_default(cx, client) {
            return self.add(with_default(LimitBasis::Default, parts.any(compresses)));
        }

        let worked_out = &cx.model.size_limits.evaluated_expressions;
        for settings in parts {
            match (settings.get(MAX_REQUEST_SIZE), &client.settings_gap) {
                (Some(setting), _) => match setting.value.known_str().and_then(number) {
                    Some(bytes) => self.add(Producer {
                        bytes,
                        key: setting.name.as_str(),
                        value: Some(setting.place()),
                        buffer: buffer(cx, setting, settings),
                        ..with_default(LimitBasis::Setting, compresses(settings))
                    }),
                    None if worked_out.contains(&setting.value.span()) => {}
                    None => self.unknown.push((&client.name, UnknownLimitReason::Value(&setting.value))),
                },
                // Its code may set a limit, or it may not produce at all.
                (None, _) if client.kind != ClientKind::Producer => {}
                (None, Some(gap)) => {
                    self.unknown.push((&client.name, UnknownLimitReason::Settings(gap.span)))
                }
                (None, None) => self.add(with_default(LimitBasis::LikelyDefault, compresses(settings))),
            }
        }
    }
}

impl<'m> Producer<'m> {
    fn likely(found: &'m LikelyProducer) -> Producer<'m> {
        Producer {
            names: vec![&found.name],
            bytes: found.bytes,
            basis: LimitBasis::Name,
            key: &found.key,
            value: Some(found.value.slice()),
            anchor: found.value.span(),
            compresses: found.compresses,
            buffer: None,
            topics: if_all_known(Vec::from_iter(&found.topics)),
            has_topics_from_code: false,
            reach: &found.reach,
        }
    }

    pub(super) fn place(&self) -> Span {
        self.value.map_or(self.anchor, Slice::span)
    }

    /// `uploads allows messages of up to 8 MiB (8388608 bytes)`
    pub(super) fn may_send(&self) -> String {
        let names = join_nodes(self.names.iter().copied().map(mention));
        let verb = if self.names.len() == 1 { "allows" } else { "allow" };
        format!("{names} {verb} messages of up to {}", size(self.bytes))
    }

    /// The topics that its settings name.
    pub(super) fn configured_topics(&self) -> Vec<&'m str> {
        if self.has_topics_from_code { Vec::new() } else { self.topic_names() }
    }

    pub(super) fn topic_names(&self) -> Vec<&'m str> {
        self.topics.iter().map(|topic| topic.as_str()).collect()
    }

    fn join(&mut self, other: Producer<'m>) {
        self.names.extend(other.names);
        self.compresses &= other.compresses;
        self.buffer = self.buffer.zip(other.buffer).map(|(own, other)| own.max(other));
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

fn keeps_default(cx: &Context<'_>, client: &Client) -> bool {
    let is_producer = client.kind == ClientKind::Producer || client.output.has_java_producer;
    is_producer
        && client.settings_gap.is_none()
        && !client.output.may_set_size_limit
        && !may_set_limit(cx, client)
}

fn compresses(settings: &KafkaSettings) -> bool {
    let codec = settings.get("compression.type").and_then(|setting| setting.value.known_str());
    !matches!(codec.map(str::trim), None | Some("" | "none"))
}

/// The `buffer.memory` beside this `limit`.
fn buffer(cx: &OneCluster<'_>, limit: &Setting, settings: &KafkaSettings) -> Option<i64> {
    // librdkafka has no such setting.
    if relaxed_name(limit.name.as_str()).ends_with("messagemaxbytes") {
        return None;
    }
    if let Some(setting) = settings.get("buffer.memory") {
        return setting.value.known_str().and_then(number);
    }

    // Spring also takes `64MB`, which does not become a setting of the producer here.
    let programs = cx.cluster.neighbours.iter().filter_map(|at| cx.model.neighbours.get(*at));
    let mut of_programs = programs.flat_map(|program| program.settings.iter());
    (!of_programs.any(|setting| relaxed_name(setting.key()).ends_with("buffermemory")))
        .then_some(DEFAULT_BUFFER)
}

fn topics<'m>(cx: &Context<'_>, client: &'m Client, consoles: &Consoles<'m>) -> Vec<&'m Text> {
    let of_console = consoles.get(path::file_name(cx.sources.name(client.anchor.file)));
    let mut topics = Vec::from_iter(&client.output.topics);
    topics.extend(of_console.into_iter().flatten().copied());
    if_all_known(topics)
}

fn if_all_known(topics: Vec<&Text>) -> Vec<&Text> {
    if topics.iter().all(|topic| topic.known_str().is_some()) { topics } else { Vec::new() }
}
