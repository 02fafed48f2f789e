//! Infers the owner of a size limit from the words around it, such as `producer`, `topic` or `nginx`.
//!
//! The nearest word that suggests an owner decides: first in the limit's name, then in its statement, then in the headings above it.
//! A *shared stem* is a name such as `message.max.bytes`, which both producers and brokers have.

use super::limit_owner::LimitOwner;
use crate::clients::size_limits::clues::KAFKA_WORDS;
use crate::clients::size_limits::outline::FileOutline;
use crate::shared::prelude::*;
use crate::shared::programs::limit_names::{LimitName, split_into_words};

/// Other servers and protocols that have limits with the same names.
const OTHER_SYSTEM_WORDS: &[&str] = &[
    "multipart",
    "servlet",
    "http",
    "https",
    "tomcat",
    "jetty",
    "undertow",
    "netty",
    "kestrel",
    "nginx",
    "ingress",
    "body",
    "grpc",
    "rpc",
    "websocket",
    "ws",
    "graphql",
    "smtp",
    "mqtt",
    "amqp",
    "rabbitmq",
    "nats",
    "pulsar",
    "rocketmq",
    "sqs",
    "redis",
    "etcd",
    "elasticsearch",
];

/// Words that suggest a web server, unless the context mentions Kafka.
const WEB_SERVER_WORDS: &[&str] = &["server", "web", "api", "upload", "uploads", "rest"];

/// Words that introduce a message or an assertion, which only talks about a limit.
const MESSAGE_WORDS: &[&str] =
    &["print", "println", "printf", "logger", "assert", "expect", "raise", "throw", "grep", "description"];

const CONSUMER_WORDS: &[&str] =
    &["consumer", "consumers", "fetch", "receive", "receivers", "reader", "incoming"];
pub(super) const PRODUCER_WORDS: &[&str] = &["producer", "producers", "outgoing"];

/// Words that mean a producer if the context mentions Kafka.
const OUTPUT_WORDS: &[&str] =
    &["output", "outputs", "sink", "sinks", "exporters", "writer", "publisher", "match"];

/// Where a group of words is written, relative to the limit.
#[derive(Clone, Copy, PartialEq)]
enum ContextLevel {
    Name,
    Statement,
    InnermostHeading,
    OuterHeading,
}

/// The lower-case words around a limit.
pub(super) struct WordContext {
    name_words: Vec<String>,
    /// The words before the name in its statement.
    statement_words: Vec<String>,
    /// The words of each heading, from the inside out.
    heading_words: Vec<Vec<String>>,
    /// Whether any of the words mentions Kafka.
    pub(super) mentions_kafka: bool,
    /// The result of [`Self::owner_from_pipeline_section`], which takes precedence over single words.
    pipeline_owner: Option<LimitOwner>,
}

impl WordContext {
    pub(super) fn new(name: &LimitName, outline: &FileOutline<'_>, file: &str) -> WordContext {
        let offset = name.range.start;
        let words_in = |text: &str| split_into_words(&strip_sibling_entries(text));
        let mut context = WordContext {
            name_words: split_into_words(&name.written),
            statement_words: words_in(outline.text_before(offset)),
            heading_words: outline.headings(offset).map(words_in).collect(),
            mentions_kafka: false,
            pipeline_owner: None,
        };

        if !by_name::is_source_code_or_sql(file) {
            context.pipeline_owner = context.owner_from_pipeline_section();
            // At the top level, a file name such as `producer.properties` serves as the heading.
            if context.heading_words.is_empty() {
                context.heading_words.push(split_into_words(path::file_name(file)));
            }
        } else if !name.has_shared_stem() && has_kafka_spelling(name) {
            // Any class or function may create a producer, so its name says nothing about `max.request.size`.
            context.heading_words.clear();
        }

        let mentions_kafka = context.levels().any(|(_, words)| has_kafka_word(words));
        WordContext { mentions_kafka, ..context }
    }

    /// Returns the words of each level, nearest first.
    fn levels(&self) -> impl DoubleEndedIterator<Item = (ContextLevel, &[String])> {
        let headings = self.heading_words.iter().enumerate().map(|(index, words)| {
            let level = if index == 0 { ContextLevel::InnermostHeading } else { ContextLevel::OuterHeading };
            (level, words.as_slice())
        });
        [
            (ContextLevel::Name, self.name_words.as_slice()),
            (ContextLevel::Statement, self.statement_words.as_slice()),
        ]
        .into_iter()
        .chain(headings)
    }

    pub(super) fn mentions_producer(&self) -> bool {
        self.levels().any(|(_, words)| has_word(words, PRODUCER_WORDS))
    }

    /// Returns the owner from the section of a log pipeline, or else from the nearest level that suggests one.
    pub(super) fn owner(&self, name: &LimitName) -> Option<LimitOwner> {
        self.pipeline_owner
            .or_else(|| self.levels().find_map(|(level, words)| self.owner_at_level(name, words, level)))
    }

    /// Returns the owner that the `words` of one level suggest. If they name a producer and also a consumer or another system, the later
    /// word wins.
    fn owner_at_level(&self, name: &LimitName, words: &[String], level: ContextLevel) -> Option<LimitOwner> {
        let has = |list: &[&str]| has_word(words, list);

        // Kafka's own key also appears in an HTTP request to Connect, or in a service with any name.
        let may_be_other_system =
            !has_kafka_spelling(name) || matches!(level, ContextLevel::Name | ContextLevel::InnermostHeading);
        if may_be_other_system
            && has_later_word(words, OTHER_SYSTEM_WORDS, PRODUCER_WORDS)
            && has_later_word(words, OTHER_SYSTEM_WORDS, &["kafka"])
        {
            return Some(LimitOwner::Unrelated);
        }
        if has_later_word(words, PRODUCER_WORDS, CONSUMER_WORDS) {
            return Some(LimitOwner::Producer);
        }

        // `sources.orders.config` configures a consumer.
        let is_in_sources = name.has_shared_stem()
            && matches!(level, ContextLevel::InnermostHeading | ContextLevel::OuterHeading)
            && words.first().is_some_and(|word| word == "sources");
        let is_in_message = || level != ContextLevel::OuterHeading && has(MESSAGE_WORDS);
        if is_in_sources || has(CONSUMER_WORDS) || is_in_message() {
            return Some(LimitOwner::Unrelated);
        }
        if has(OUTPUT_WORDS) && self.mentions_kafka {
            return Some(LimitOwner::Producer);
        }

        if name.has_shared_stem() {
            // kcat is a client, even if its command line names a topic or a broker.
            let is_for_cluster = has(&["topic", "topics", "broker"]) && !has(&["kcat", "kafkacat"]);
            return is_for_cluster.then_some(LimitOwner::Cluster);
        }
        if has_kafka_word(words) {
            return Some(LimitOwner::Producer);
        }
        if has(WEB_SERVER_WORDS) && (level == ContextLevel::Name || !has_kafka_spelling(name)) {
            // A service called `api` may well have a producer.
            let may_have_producer = self.mentions_kafka || level == ContextLevel::OuterHeading;
            return Some(if may_have_producer { LimitOwner::Unclear } else { LimitOwner::Unrelated });
        }
        None
    }

    /// Returns the owner of a librdkafka option in Vector or Fluent Bit, where the outermost section decides.
    ///
    /// The user names the components in between, so `sources.producer_logs` is a consumer.
    fn owner_from_pipeline_section(&self) -> Option<LimitOwner> {
        let near_levels = self.levels().take_while(|(level, _)| *level != ContextLevel::OuterHeading);
        if !near_levels.flat_map(|(_, words)| words).any(|word| word.ends_with("rdkafka")) {
            return None;
        }
        // A key such as `fetch.message.max.bytes`, or a heading that is only `producer`, says more than the section.
        let is_consumer_key = has_word(&self.name_words, CONSUMER_WORDS);
        if is_consumer_key || self.levels().any(|(_, words)| matches!(words, [word] if word == "producer")) {
            return None;
        }
        self.levels().rev().find_map(|(_, words)| match words.first()?.as_str() {
            "sources" | "input" | "inputs" => Some(LimitOwner::Unrelated),
            "sinks" | "output" | "outputs" => Some(LimitOwner::Producer),
            _ => None,
        })
    }
}

/// Returns `true` if one of the `words` is in `list`, and no word from `rivals` follows the last such word.
fn has_later_word(words: &[String], list: &[&str], rivals: &[&str]) -> bool {
    let last_position = |list: &[&str]| words.iter().rposition(|word| list.contains(&word.as_str()));
    last_position(list).is_some_and(|position| last_position(rivals).is_none_or(|rival| rival < position))
}

pub(super) fn has_word(words: &[String], list: &[&str]) -> bool {
    words.iter().any(|word| list.contains(&word.as_str()))
}

fn has_kafka_word(words: &[String]) -> bool {
    words.iter().any(|word| word.contains("kafka") || KAFKA_WORDS.contains(&word.as_str()))
}

/// Returns `true` if the name ends with a key exactly as Kafka or one of its clients spells it.
pub(super) fn has_kafka_spelling(name: &LimitName) -> bool {
    const KEYS: [&str; 5] = [
        "max.request.size",
        "MAX_REQUEST_SIZE_CONFIG",
        "message.max.bytes",
        "MessageMaxBytes",
        "max_send_limit_bytes",
    ];
    ends_with_any(&name.written, &KEYS)
}

/// Removes the finished entries from the text before a name, and keeps what opens the brackets around the name.
///
/// `Producer(topic=a, ` keeps only `Producer`, and `{"http": {}, "kafka": {` keeps only `"kafka":`.
fn strip_sibling_entries(before: &str) -> String {
    let mut kept = String::new();
    let mut bracket_starts = Vec::new();
    for character in before.chars() {
        match character {
            '(' | '{' | '[' => {
                kept.push(' ');
                bracket_starts.push(kept.len());
            }
            ')' | '}' => kept.truncate(bracket_starts.pop().unwrap_or_default()),
            // The content of `[section]` or `config["kafka"]` is kept.
            ']' => _ = bracket_starts.pop(),
            ',' => kept.truncate(bracket_starts.last().copied().unwrap_or(kept.len())),
            _ => kept.push(character),
        }
    }

    // The host in an address such as `broker:9092` says nothing about the limit.
    let is_address =
        |word: &&str| word.rsplit_once(':').is_some_and(|(_, port)| port.starts_with(char::is_numeric));
    Vec::from_iter(kept.split(' ').filter(|word| !is_address(word))).join(" ")
}
