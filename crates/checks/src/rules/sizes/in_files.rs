//! Every message size limit of a cluster, with the key that changes it. `kraftlint explain` compares them with a log.

use super::accepted::{AcceptedSizes, AppliedLimit, LimitHolder, LimitSource, UNKNOWN};
use super::producers::{LimitBasis, Producers, UnknownLimitReason};
use crate::base::advice::key_spelling::spelled;
use crate::base::lookups::client_limits::{DEFAULT_BUFFER, DEFAULT_REQUEST, MAX_REQUEST_SIZE};
use crate::base::lookups::size_limits::{MAX_MESSAGE_BYTES, MESSAGE_MAX_BYTES, number, possible_brokers};
use crate::base::prelude::*;
use kraftlint_knowledge::neighbour::variables::relaxed_name;
use kraftlint_knowledge::neighbour::{SPRING, connect};

pub(crate) const BUFFER_MEMORY: &str = "buffer.memory";

/// What a limit applies to.
#[derive(Clone, PartialEq)]
pub(crate) enum LimitLevel {
    /// A request of a producer.
    Request,
    /// The buffer of a producer.
    Buffer,
    /// The topics that have no limit of their own.
    Broker,
    /// One topic, with its name if that is known.
    Topic(Option<String>),
}

/// A limit that the files set, or leave at its default.
pub(crate) struct SizeLimit {
    pub(crate) cluster: ClusterRef,
    pub(crate) level: LimitLevel,
    /// The producer, brokers or topic that the limit belongs to.
    pub(crate) owner: String,
    /// The key as the owner's file spells it.
    pub(crate) key: String,
    /// `None` if the value is not known.
    pub(crate) bytes: Option<i64>,
    pub(crate) is_default: bool,
    /// Whether the limit was only found by its name, so that it may belong to any client library.
    pub(crate) is_by_name: bool,
    /// The name under which the brokers have a topic's limit, which they ignore.
    pub(crate) ignored_key: Option<String>,
    pub(crate) place: Span,
}

impl SizeLimit {
    /// A limit whose value is not known.
    fn new(cx: &OneCluster<'_>, level: LimitLevel, owner: &str, key: &str, place: Span) -> SizeLimit {
        SizeLimit {
            cluster: cx.at,
            level,
            owner: owner.to_owned(),
            key: key.to_owned(),
            bytes: None,
            is_default: false,
            is_by_name: false,
            ignored_key: None,
            place,
        }
    }

    fn with_default(self, bytes: i64) -> SizeLimit {
        SizeLimit { bytes: Some(bytes), is_default: true, ..self }
    }

    fn with_setting(self, setting: &Setting) -> SizeLimit {
        SizeLimit { bytes: setting.value.known_str().and_then(number), place: setting.value.span(), ..self }
    }

    fn with_cap(self, cap: AppliedLimit<'_>) -> SizeLimit {
        let bytes = (cap.bytes != UNKNOWN).then_some(cap.bytes);
        SizeLimit {
            bytes,
            is_default: matches!(cap.source, LimitSource::Default(_)),
            place: cap.place(),
            ..self
        }
    }
}

/// The limits of the cluster's producers, brokers and topics, in this order.
pub(crate) fn limits(cx: &OneCluster<'_>) -> Vec<SizeLimit> {
    let mut requests = of_java_producers(cx, &LimitLevel::Request, MAX_REQUEST_SIZE, DEFAULT_REQUEST);
    let mut all = set_by_producers(cx);
    // Both may find the same line. `requests` has the full key there, but KL401 can work out more values.
    for limit in &mut all {
        let is_same = |other: &SizeLimit| cx.sources.line(other.place) == cx.sources.line(limit.place);
        if let Some(position) = requests.iter().position(is_same) {
            limit.key = requests.remove(position).key;
        }
    }
    all.extend(requests);
    all.extend(of_java_producers(cx, &LimitLevel::Buffer, BUFFER_MEMORY, DEFAULT_BUFFER));

    let accepted = AcceptedSizes::new(cx, cx.cluster, cx.state());
    all.extend(of_brokers(cx, &accepted));
    all.extend(of_topics(cx, &accepted));
    all
}

/// The limits that KL401 compares, and the default of a producer in code.
fn set_by_producers(cx: &OneCluster<'_>) -> Vec<SizeLimit> {
    let producers = Producers::of(cx);
    let new = |owner: &str, key: &str, place| SizeLimit::new(cx, LimitLevel::Request, owner, key, place);

    let mut all = Vec::new();
    for producer in producers.known.iter().filter(|producer| producer.value.is_some()) {
        let limit = new(&join_names(&producer.names), producer.key, producer.place());
        all.push(SizeLimit {
            bytes: Some(producer.bytes),
            is_by_name: producer.basis == LimitBasis::Name,
            ..limit
        });
    }
    for (name, unknown) in &producers.unknown {
        if let UnknownLimitReason::Value(value) = unknown {
            all.push(new(name, MAX_REQUEST_SIZE, value.span()));
        }
    }
    if let Some(found) = cx.model.size_limits.default_producers.get(&cx.at) {
        let limit = new(&found.name, found.key, found.place).with_default(DEFAULT_REQUEST);
        all.push(SizeLimit { is_by_name: true, ..limit });
    }
    all
}

/// The value of `key` in each property file of a producer, Spring Boot application and Connect worker.
fn of_java_producers(cx: &OneCluster<'_>, level: &LimitLevel, key: &str, default: i64) -> Vec<SizeLimit> {
    let mut all = Vec::new();
    for client in cx.clients().filter(|client| client.kind == ClientKind::Producer) {
        let limit = SizeLimit::new(cx, level.clone(), &client.name, key, client.anchor);
        all.push(match client.settings.get(key) {
            Some(setting) => limit.with_setting(setting),
            None if client.settings_gap.is_some() => limit,
            None => limit.with_default(default),
        });
    }

    for program in cx.neighbours() {
        for names in names_in(program, key) {
            let found = names.iter().find_map(|name| Some((name, setting_of(program, name)?)));
            let sample = program.connections().next().map(|link| link.servers);
            let Some((name, sample)) = found.or(names.first().zip(sample)) else { continue };

            let key = program.key_spelled_like(sample, name);
            let limit = SizeLimit::new(cx, level.clone(), &program.name, &key, program.anchor);
            all.push(match found {
                Some((_, setting)) => limit.with_setting(setting),
                None => limit.with_default(default),
            });
        }
    }
    all
}

/// For each producer inside `program`, the names under which it reads `key`. The first name overrides the others.
fn names_in(program: &Neighbour, key: &str) -> Vec<Vec<String>> {
    if connect::is_worker(program.program) {
        return vec![vec![format!("producer.{key}")]];
    }
    if program.program.name != SPRING {
        return Vec::new();
    }

    let common = format!("spring.kafka.properties.{key}");
    let mut plain = vec![format!("spring.kafka.producer.properties.{key}"), common.clone()];
    if key == BUFFER_MEMORY {
        plain.insert(1, "spring.kafka.producer.buffer-memory".to_owned());
    }

    let mut all = vec![plain];
    if program.settings.iter().any(|setting| relaxed_name(setting.key()).starts_with("springkafkastreams")) {
        let streams = "spring.kafka.streams.properties";
        all.push(vec![format!("{streams}.{key}"), format!("{streams}.producer.{key}"), common]);
    }
    all
}

fn setting_of<'m>(program: &'m Neighbour, name: &str) -> Option<&'m Setting> {
    let name = relaxed_name(name);
    program.settings.iter().find(|setting| relaxed_name(setting.key()) == name)
}

/// One entry for all brokers that have the same limit.
fn of_brokers(cx: &OneCluster<'_>, accepted: &AcceptedSizes<'_>) -> Vec<SizeLimit> {
    let mut groups: Vec<(SizeLimit, Vec<&Node>)> = Vec::new();
    for node in possible_brokers(cx, cx.cluster) {
        let cap = accepted.brokers.iter().find(|(own, _)| *own == node).map(|(_, cap)| *cap);
        let limit = of_broker(cx, node, cap);
        let is_same = |other: &SizeLimit| {
            (other.bytes, other.is_default, &other.key) == (limit.bytes, limit.is_default, &limit.key)
        };
        match groups.iter_mut().find(|(other, _)| is_same(other)) {
            Some((_, nodes)) => nodes.push(node),
            None => groups.push((limit, vec![node])),
        }
    }
    Vec::from_iter(groups.into_iter().map(|(limit, nodes)| SizeLimit { owner: join_nodes(nodes), ..limit }))
}

fn of_broker(cx: &OneCluster<'_>, node: &Node, cap: Option<AppliedLimit<'_>>) -> SizeLimit {
    let setting = node.settings.get(MESSAGE_MAX_BYTES).filter(|own| own.origin != SettingOrigin::Image);
    let key = match setting {
        _ if cap.is_some_and(|cap| cap.is_dynamic()) => format!("the dynamic {MESSAGE_MAX_BYTES}"),
        Some(setting) => setting.name.as_str().to_owned(),
        None => spelled(node, MESSAGE_MAX_BYTES),
    };

    let place = setting.map_or(node.anchor, |setting| setting.value.span());
    let mut limit = SizeLimit::new(cx, LimitLevel::Broker, &node.name, &key, place);
    limit.ignored_key = node.settings.get(MAX_MESSAGE_BYTES).map(|own| own.name.as_str().to_owned());
    match cap {
        Some(cap) => limit.with_cap(cap),
        None => limit,
    }
}

fn of_topics(cx: &OneCluster<'_>, accepted: &AcceptedSizes<'_>) -> Vec<SizeLimit> {
    let new = |name: Option<&str>, place| {
        let owner = name.map_or("a topic".to_owned(), |name| format!("topic {name}"));
        SizeLimit::new(cx, LimitLevel::Topic(name.map(str::to_owned)), &owner, MAX_MESSAGE_BYTES, place)
    };

    let mut all = Vec::new();
    for cap in accepted.of_users().flatten() {
        let name = match cap.holder {
            LimitHolder::Topic(name) if !name.has_hole() => Some(name),
            _ => None,
        };
        all.push(new(name, cap.place()).with_cap(cap));
    }
    for topic in cx.model.size_limits.topics.get(&cx.at).into_iter().flatten() {
        all.push(SizeLimit { bytes: topic.limit.bytes, ..new(topic.name.as_deref(), topic.limit.place) });
    }
    all
}
