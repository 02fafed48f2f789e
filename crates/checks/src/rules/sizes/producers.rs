//! Finds the producers of a cluster, the largest message that each may send, and the topics that it writes to.

use crate::base::lookups::client_limits::{
    DEFAULT_BUFFER_MEMORY, DEFAULT_MAX_REQUEST_SIZE, MAX_REQUEST_SIZE, may_set_limit,
};
use crate::base::lookups::size_limits::parse_byte_count;
use crate::base::prelude::*;
use kraftlint_knowledge::neighbour::variables::relaxed_name;
use kraftlint_model::clients::size_limits::{LikelyProducer, LimitUse, ProducerReach};

/// The producers of one cluster.
#[derive(Default)]
pub(super) struct Producers<'m> {
    pub(super) known: Vec<Producer<'m>>,
    pub(super) unknown: Vec<UnknownProducer<'m>>,
    /// While clients are added: the index in `known` of the producer whose limit is at each location.
    index_by_place: HashMap<Span, usize>,
}

/// One producer with a known limit, or several that get their limit from the same line.
pub(super) struct Producer<'m> {
    pub(super) names: Vec<&'m str>,
    /// The limit, which is `max.request.size` in Java.
    pub(super) bytes: i64,
    pub(super) basis: LimitBasis,
    /// The name of the limit in the producer's file.
    pub(super) key: &'m str,
    /// The limit as it is written, or `None` for Kafka's default.
    pub(super) value: Option<Slice<'m>>,
    /// The location to show if there is no `value`.
    anchor: Span,
    /// Whether all producers in `names` compress their records.
    pub(super) compresses: bool,
    /// The `buffer.memory` of a Java producer, if it is known. No record may be larger.
    pub(super) buffer: Option<i64>,
    /// The topics that the producer writes to. Empty unless all of their names are known.
    pub(super) topics: Vec<&'m Text>,
    /// The topics in the producer's source code, if its settings name none. Code that was not read may add more.
    pub(super) topics_in_code: &'m [Text],
    pub(super) reach: &'m ProducerReach,
}

/// How the limit of a producer is known.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum LimitBasis {
    /// It is a setting of one of the cluster's clients.
    Setting,
    /// It was recognised by a name such as `max_request_size` in code or another file, and is assumed to be for this
    /// cluster.
    Name,
    /// Nothing can set a limit, so the default applies. This is only worked out for a cluster with a saved state.
    Default,
    /// The producer's file sets no limit, but something else may.
    LikelyDefault,
}

/// A producer whose limit is not known.
pub(super) struct UnknownProducer<'m> {
    pub(super) name: &'m str,
    pub(super) reason: UnknownLimitReason<'m>,
}

pub(super) enum UnknownLimitReason<'m> {
    /// The limit has this value, which is not a known number.
    Value(&'m Text),
    /// The producer gets more settings from something that was not read, which is named at this location.
    UnreadSettings(Span),
}

impl<'m> Producers<'m> {
    /// Collects the cluster's clients that produce, and the limits that were recognised by name in other files.
    pub(super) fn collect(cx: &OneCluster<'m>) -> Self {
        let console_topics = console_producer_topics(cx);
        let mut producers = Producers::default();
        for client in cx.clients() {
            producers.add_client(cx, client, &console_topics);
        }

        let named_limits = &cx.model.size_limits;
        producers.known.extend(
            named_limits.producers.get(&cx.cluster_ref).into_iter().flatten().map(Producer::from_named_limit),
        );
        producers.apply_overrides(cx);

        for producer in producers.known.iter_mut().filter(|producer| producer.topics.is_empty()) {
            producer.topics_in_code =
                named_limits.topics_by_file.get(&producer.place().file).map_or(&[], Vec::as_slice);
            producer.topics = all_known_or_empty(Vec::from_iter(producer.topics_in_code));
        }
        producers
    }

    /// Adds each producer of the client. One client may have several groups of producer settings.
    fn add_client(&mut self, cx: &OneCluster<'m>, client: &'m Client, console_topics: &TopicsByFileName<'m>) {
        let with_default_limit = |basis, compresses| Producer {
            names: vec![&client.name],
            bytes: DEFAULT_MAX_REQUEST_SIZE,
            basis,
            key: MAX_REQUEST_SIZE,
            value: None,
            anchor: client.anchor,
            compresses,
            buffer: None,
            topics: client_topics(cx, client, console_topics),
            topics_in_code: &[],
            reach: &ProducerReach::Likely,
        };

        if cx.state().is_some() && certainly_keeps_default(cx, client) {
            let compresses = client.producer_settings().any(enables_compression);
            self.add(with_default_limit(LimitBasis::Default, compresses));
            return;
        }

        for settings in client.producer_settings() {
            if let Some(setting) = settings.get(MAX_REQUEST_SIZE) {
                match setting.value.known_str().and_then(parse_byte_count) {
                    Some(bytes) => self.add(Producer {
                        bytes,
                        key: setting.name.as_str(),
                        value: Some(setting.place()),
                        buffer: buffer_memory(cx, setting, settings),
                        ..with_default_limit(LimitBasis::Setting, enables_compression(settings))
                    }),
                    // The result of an expression such as `10 * 1024 * 1024` is among the limits recognised by name.
                    None if cx.model.size_limits.evaluated_expressions.contains(&setting.value.span()) => {}
                    None => self.add_unknown(client, UnknownLimitReason::Value(&setting.value)),
                }
            } else if client.kind == ClientKind::Producer {
                // Other kinds of client may set a limit in their code, or may not produce at all.
                match &client.settings_gap {
                    Some(gap) => self.add_unknown(client, UnknownLimitReason::UnreadSettings(gap.span)),
                    None => {
                        self.add(with_default_limit(LimitBasis::LikelyDefault, enables_compression(settings)))
                    }
                }
            }
        }
    }

    /// Adds the producer, or merges it with an earlier one whose limit is at the same location.
    fn add(&mut self, producer: Producer<'m>) {
        let index = *self.index_by_place.entry(producer.place()).or_insert(self.known.len());
        match self.known.get_mut(index) {
            Some(earlier) => earlier.merge(producer),
            None => self.known.push(producer),
        }
    }

    fn add_unknown(&mut self, client: &'m Client, reason: UnknownLimitReason<'m>) {
        self.unknown.push(UnknownProducer { name: &client.name, reason });
    }

    /// Removes the limits that an active Spring profile or a variable overrides, and applies overrides of compression.
    fn apply_overrides(&mut self, cx: &OneCluster<'m>) {
        let use_of = |place| cx.model.size_limits.use_of(cx.sources, cx.cluster_ref, place);
        self.known.retain(|producer| use_of(producer.place()) != LimitUse::Replaced);
        self.unknown.retain(|producer| match producer.reason {
            UnknownLimitReason::Value(value) => use_of(value.span()) != LimitUse::Replaced,
            UnknownLimitReason::UnreadSettings(_) => true,
        });

        for producer in &mut self.known {
            match use_of(producer.place()) {
                LimitUse::Compressed => producer.compresses = true,
                LimitUse::Uncompressed => producer.compresses = false,
                LimitUse::Replaced | LimitUse::AsWritten => {}
            }
        }
    }
}

impl<'m> Producer<'m> {
    fn from_named_limit(likely: &'m LikelyProducer) -> Self {
        Producer {
            names: vec![&likely.name],
            bytes: likely.bytes,
            basis: LimitBasis::Name,
            key: &likely.key,
            value: Some(likely.value.slice()),
            anchor: likely.value.span(),
            compresses: likely.compresses,
            buffer: None,
            topics: all_known_or_empty(Vec::from_iter(&likely.topics)),
            topics_in_code: &[],
            reach: &likely.reach,
        }
    }

    /// Returns the location of the limit, or that of the producer if it has the default limit.
    pub(super) fn place(&self) -> Span {
        self.value.map_or(self.anchor, Slice::span)
    }

    /// Returns a clause such as "uploads allows messages of up to 8 MiB (8388608 bytes)".
    pub(super) fn describe_limit(&self) -> String {
        let names = join_nodes(self.names.iter().copied().map(mention));
        let verb = if self.names.len() == 1 { "allows" } else { "allow" };
        format!("{names} {verb} messages of up to {}", format_size(self.bytes))
    }

    pub(super) fn topic_names(&self) -> Vec<&'m str> {
        self.topics.iter().map(|topic| topic.as_str()).collect()
    }

    /// Like [`Self::topic_names`], but empty if the names were only found in source code.
    pub(super) fn configured_topic_names(&self) -> Vec<&'m str> {
        if self.topics_in_code.is_empty() { self.topic_names() } else { Vec::new() }
    }

    /// Adds a producer that shares this one's limit. The buffer and the topics stay known only if both know theirs.
    fn merge(&mut self, other: Producer<'m>) {
        self.names.extend(other.names);
        self.compresses &= other.compresses;
        self.buffer = self.buffer.zip(other.buffer).map(|(first, second)| first.max(second));
        if self.topics.is_empty() || other.topics.is_empty() {
            self.topics.clear();
        } else {
            self.topics.extend(other.topics);
        }
    }
}

type TopicsByFileName<'m> = HashMap<&'m str, Vec<&'m Text>>;

/// Returns the topics of commands such as `kafka-console-producer --topic scans --producer.config big.properties`, by
/// the name of the configuration file.
fn console_producer_topics<'m>(cx: &OneCluster<'m>) -> TopicsByFileName<'m> {
    let mut topics = TopicsByFileName::default();
    for tool in cx.cluster.tools.iter().filter_map(|index| cx.model.tools.get(*index)) {
        if let (Some(file), Some(topic)) = (&tool.call.file, &tool.call.topic)
            && tool.call.tool.contains("producer")
        {
            topics.entry(path::file_name(file.as_str())).or_default().push(topic);
        }
    }
    topics
}

/// Returns the topics that the client names, and those of the console producers that use its file.
fn client_topics<'m>(
    cx: &Context<'_>,
    client: &'m Client,
    console_topics: &TopicsByFileName<'m>,
) -> Vec<&'m Text> {
    let file_name = path::file_name(cx.sources.name(client.anchor.file));
    let mut topics = Vec::from_iter(&client.output.topics);
    topics.extend(console_topics.get(file_name).into_iter().flatten().copied());
    all_known_or_empty(topics)
}

/// Returns the topics if all names are known. A name such as `$TOPIC` may be any topic, as an empty list may.
fn all_known_or_empty(topics: Vec<&Text>) -> Vec<&Text> {
    if topics.iter().all(|topic| topic.known_str().is_some()) { topics } else { Vec::new() }
}

/// Returns `true` if the client produces, all of its settings were read, and nothing may give it a limit.
fn certainly_keeps_default(cx: &Context<'_>, client: &Client) -> bool {
    let is_producer = client.kind == ClientKind::Producer || client.output.has_java_producer;
    is_producer
        && client.settings_gap.is_none()
        && !client.output.may_set_size_limit
        && !may_set_limit(cx, client)
}

fn enables_compression(settings: &KafkaSettings) -> bool {
    let codec = settings.get("compression.type").and_then(|setting| setting.value.known_str());
    !matches!(codec.map(str::trim), None | Some("" | "none"))
}

/// Returns the `buffer.memory` of the producer that sets `limit`, or `None` if it has none or the value is not known.
fn buffer_memory(cx: &OneCluster<'_>, limit: &Setting, settings: &KafkaSettings) -> Option<i64> {
    // A limit called `message.max.bytes` belongs to librdkafka, which has no `buffer.memory`.
    if relaxed_name(limit.name.as_str()).ends_with("messagemaxbytes") {
        return None;
    }
    if let Some(setting) = settings.get("buffer.memory") {
        return setting.value.known_str().and_then(parse_byte_count);
    }

    // `spring.kafka.producer.buffer-memory: 64MB` is not among `settings`, but still replaces the default.
    let programs = cx.cluster.neighbours.iter().filter_map(|index| cx.model.neighbours.get(*index));
    let mut program_settings = programs.flat_map(|program| program.settings.iter());
    let may_be_set = program_settings.any(|setting| relaxed_name(setting.key()).ends_with("buffermemory"));
    if may_be_set { None } else { Some(DEFAULT_BUFFER_MEMORY) }
}
