//! Infers whether a size limit belongs to a producer, to a topic or broker, or to something else.
//!
//! The nearest word that suggests an owner decides: first in the limit's name, then in its statement, then in the headings
//! above it. Without such a word, the other settings around the limit decide.
//!
//! A *shared stem* is a name such as `message.max.bytes`, which both producers and brokers have. The word lists are separated by spaces.

use super::clues::{KAFKA_WORDS, OwnerClues};
use super::outline::FileOutline;
use crate::shared::prelude::*;
use crate::shared::programs::limit_names::{LimitName, REQUEST_SIZE_STEM, split_into_words};

/// Other servers and protocols that have limits with the same names.
const OTHER_SYSTEM_WORDS: &str = "multipart servlet http https tomcat jetty undertow netty kestrel nginx ingress body \
    grpc rpc websocket ws graphql smtp mqtt amqp rabbitmq nats pulsar rocketmq sqs redis etcd elasticsearch";

/// Words that suggest a web server, unless the context mentions Kafka.
const WEB_SERVER_WORDS: &str = "server web api upload uploads rest";

/// Words that introduce a message or an assertion, which only talks about a limit.
const MESSAGE_WORDS: &str = "print println printf logger assert expect raise throw grep description";

const CONSUMER_WORDS: &str = "consumer consumers fetch receive receivers reader incoming";
const PRODUCER_WORDS: &str = "producer producers outgoing";

/// Words that mean a producer if the context mentions Kafka.
const OUTPUT_WORDS: &str = "output outputs sink sinks exporters writer publisher match";

/// The limits in a connector's configuration that never reach its producer. Connect only passes on `producer.override.max.request.size`.
pub(super) const IGNORED_IN_CONNECTOR: [&str; 7] = [
    "max.request.size",
    "message.max.bytes",
    "producer.max.request.size",
    "producer.message.max.bytes",
    "producer.max.message.bytes",
    "producer.override.message.max.bytes",
    "producer.override.max.message.bytes",
];

/// The index of the limit's own name in [`WordContext::levels`]. The rest of its statement comes next.
const NAME_LEVEL: usize = 0;

/// The index of the innermost heading in [`WordContext::levels`].
const HEADING_LEVEL: usize = 2;

/// What a size limit applies to.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum LimitOwner {
    Producer,
    /// A topic or a broker.
    Cluster,
    Unclear,
    /// A consumer, something other than Kafka, or nothing at all.
    Unrelated,
}

/// Infers the owner of the limit at `name` in `file`.
pub(super) fn infer(name: &LimitName, outline: &FileOutline<'_>, file: &str) -> LimitOwner {
    let before = outline.text_before(name.range.start);
    if is_unrelated_to_records(name) || is_http_header(name, before) {
        return LimitOwner::Unrelated;
    }
    if by_name::is_source_code_or_sql(file) && is_import_or_prose(before) {
        return LimitOwner::Unrelated;
    }
    if name.has_shared_stem() && is_topic_key(name) {
        return LimitOwner::Cluster;
    }
    if is_among_broker_settings(name, outline) {
        // A producer's key has no effect on a broker.
        return if name.has_shared_stem() { LimitOwner::Cluster } else { LimitOwner::Unrelated };
    }

    let context = WordContext::new(name, outline, file);
    let owner = context.owner(name).unwrap_or_else(|| owner_from_settings(name, outline, &context));
    if owner != LimitOwner::Producer {
        return owner;
    }

    // People often put a producer's key among the settings of a broker.
    let clues = outline.clues_at(name.range.start);
    let is_for_client =
        clues.names_brokers && context.levels.iter().any(|level| has_word(level, PRODUCER_WORDS));
    let is_misplaced = clues.configures_server && !is_for_client;
    if is_misplaced || is_library_name_out_of_context(name, &clues) {
        LimitOwner::Unclear
    } else {
        LimitOwner::Producer
    }
}

/// The lower-case words around a limit.
struct WordContext {
    /// The words of the name, of the statement before the name, and of each heading from the inside out.
    levels: Vec<Vec<String>>,
    /// Whether any level mentions Kafka.
    mentions_kafka: bool,
    /// The result of [`owner_from_pipeline_section`], which takes precedence over single words.
    pipeline_owner: Option<LimitOwner>,
}

impl WordContext {
    fn new(name: &LimitName, outline: &FileOutline<'_>, file: &str) -> WordContext {
        let offset = name.range.start;
        let mut levels = vec![
            split_into_words(&name.written),
            split_into_words(&strip_sibling_entries(outline.text_before(offset))),
        ];
        levels.extend(
            outline.headings(offset).map(|heading| split_into_words(&strip_sibling_entries(heading))),
        );

        let mut pipeline_owner = None;
        if !by_name::is_source_code_or_sql(file) {
            pipeline_owner = owner_from_pipeline_section(&levels);
            // At the top level, a file name such as `producer.properties` serves as the heading.
            if levels.len() == HEADING_LEVEL {
                levels.push(split_into_words(path::file_name(file)));
            }
        } else if !name.has_shared_stem() && has_kafka_spelling(name) {
            // Any class or function may create a producer, so its name says nothing about `max.request.size`.
            levels.truncate(HEADING_LEVEL);
        }

        let mentions_kafka = levels.iter().any(|level| has_kafka_word(level));
        WordContext { levels, mentions_kafka, pipeline_owner }
    }

    /// Returns the owner from the nearest level that suggests one.
    fn owner(&self, name: &LimitName) -> Option<LimitOwner> {
        if self.pipeline_owner.is_some() {
            return self.pipeline_owner;
        }
        self.levels.iter().enumerate().find_map(|(level, words)| self.owner_at_level(name, words, level))
    }

    /// Returns the owner that the `words` of one level suggest. Of two conflicting words, the later one wins.
    fn owner_at_level(&self, name: &LimitName, words: &[String], level: usize) -> Option<LimitOwner> {
        let last = |list| last_position(words, list);
        let has = |list| has_word(words, list);

        // Kafka's own key also appears in an HTTP request to Connect, or in a service with any name.
        let may_be_other_system = !has_kafka_spelling(name) || level == NAME_LEVEL || level == HEADING_LEVEL;
        if may_be_other_system && last(OTHER_SYSTEM_WORDS) > last(PRODUCER_WORDS).max(last("kafka")) {
            return Some(LimitOwner::Unrelated);
        }
        if last(PRODUCER_WORDS) > last(CONSUMER_WORDS) {
            return Some(LimitOwner::Producer);
        }

        // `sources.orders.config` configures a consumer.
        let is_in_sources = name.has_shared_stem()
            && level >= HEADING_LEVEL
            && words.first().is_some_and(|word| word == "sources");
        if is_in_sources || has(CONSUMER_WORDS) || (level <= HEADING_LEVEL && has(MESSAGE_WORDS)) {
            return Some(LimitOwner::Unrelated);
        }
        if has(OUTPUT_WORDS) && self.mentions_kafka {
            return Some(LimitOwner::Producer);
        }

        if name.has_shared_stem() {
            // kcat is a client, even if its command line names a topic or a broker.
            return (has("topic topics broker") && !has("kcat kafkacat")).then_some(LimitOwner::Cluster);
        }
        if has_kafka_word(words) {
            return Some(LimitOwner::Producer);
        }
        if has(WEB_SERVER_WORDS) && (level == NAME_LEVEL || !has_kafka_spelling(name)) {
            // A service called `api` may well have a producer.
            let may_have_producer = self.mentions_kafka || level > HEADING_LEVEL;
            return Some(if may_have_producer { LimitOwner::Unclear } else { LimitOwner::Unrelated });
        }
        None
    }
}

/// Returns the owner of a librdkafka option in Vector or Fluent Bit, where the outermost section decides.
///
/// The user names the components in between, so `sources.producer_logs` is a consumer.
fn owner_from_pipeline_section(levels: &[Vec<String>]) -> Option<LimitOwner> {
    if !levels.iter().take(HEADING_LEVEL + 1).flatten().any(|word| word.ends_with("rdkafka")) {
        return None;
    }
    // A key such as `fetch.message.max.bytes`, or a heading that is only `producer`, says more than the section.
    let is_consumer_key = levels.first().is_some_and(|key| has_word(key, CONSUMER_WORDS));
    if is_consumer_key || levels.iter().any(|level| matches!(level.as_slice(), [word] if word == "producer"))
    {
        return None;
    }
    levels.iter().rev().find_map(|level| match level.first()?.as_str() {
        "sources" | "input" | "inputs" => Some(LimitOwner::Unrelated),
        "sinks" | "output" | "outputs" => Some(LimitOwner::Producer),
        _ => None,
    })
}

/// Infers the owner from the other settings in the limit's block and in its part of the file.
fn owner_from_settings(name: &LimitName, outline: &FileOutline<'_>, context: &WordContext) -> LimitOwner {
    let offset = name.range.start;
    let clues = outline.clues_at(offset);
    // A flat list, such as an env file, has the brokers' address next to all other settings.
    let may_be_for_web_server = name.stem == REQUEST_SIZE_STEM && outline.is_in_web_server_block(offset);
    let is_among_client_settings = outline.has_sibling(offset, &["acks", "lingerms"])
        || (!may_be_for_web_server
            && outline.has_sibling(offset, &["bootstrapservers", "brokers", "metadatabrokerlist"]));
    let is_for_kafka = context.mentions_kafka
        || (is_among_client_settings && !name.has_prefix)
        || (has_kafka_spelling(name) && (clues.mentions_kafka || !name.has_prefix));

    if !is_for_kafka {
        return LimitOwner::Unclear;
    }
    if !name.has_shared_stem() {
        return LimitOwner::Producer;
    }
    if outline.has_sibling(offset, &["groupid"]) && !outline.has_sibling(offset, &["acks"]) {
        return LimitOwner::Unrelated;
    }
    if clues.configures_server {
        return LimitOwner::Cluster;
    }

    let is_producer = clues.produces || (clues.names_brokers && !clues.consumes);
    if is_producer { LimitOwner::Producer } else { LimitOwner::Unclear }
}

/// Returns the position of the last of the `words` that is in the space-separated `list`.
fn last_position(words: &[String], list: &str) -> Option<usize> {
    words.iter().rposition(|word| list.split(' ').any(|listed| listed == word))
}

fn has_word(words: &[String], list: &str) -> bool {
    last_position(words, list).is_some()
}

fn has_kafka_word(words: &[String]) -> bool {
    words.iter().any(|word| word.contains("kafka") || KAFKA_WORDS.contains(&word.as_str()))
}

/// Returns `true` for a name that only one library uses, such as `max_msg_bytes`, if nothing nearby mentions Kafka.
///
/// kafka-go's `BatchBytes` is so generic that it must also be spelled exactly.
fn is_library_name_out_of_context(name: &LimitName, clues: &OwnerClues) -> bool {
    match name.stem {
        "batchbytes" => !clues.mentions_kafka || name.identifier() != "BatchBytes",
        stem => stem != REQUEST_SIZE_STEM && !name.has_shared_stem() && !clues.mentions_kafka,
    }
}

/// Returns `true` if the name ends with a key exactly as Kafka or one of its clients spells it.
fn has_kafka_spelling(name: &LimitName) -> bool {
    const KEYS: [&str; 5] = [
        "max.request.size",
        "MAX_REQUEST_SIZE_CONFIG",
        "message.max.bytes",
        "MessageMaxBytes",
        "max_send_limit_bytes",
    ];
    ends_with_any(&name.written, &KEYS)
}

/// Returns `true` for one of Kafka's own keys in a block that has broker settings and no sign of a producer.
fn is_among_broker_settings(name: &LimitName, outline: &FileOutline<'_>) -> bool {
    let offset = name.range.start;
    matches!(name.written.as_str(), "max.request.size" | "message.max.bytes")
        && outline.headings(offset).next().is_some()
        && outline.has_sibling(offset, &["replicafetchmaxbytes", "socketrequestmaxbytes"])
        && !outline.has_sibling(offset, &["bootstrapservers", "acks"])
        && !outline.headings(offset).any(|heading| has_word(&split_into_words(heading), PRODUCER_WORDS))
}

fn is_topic_key(name: &LimitName) -> bool {
    ends_with_any(&name.written, &["max.message.bytes", "MAX_MESSAGE_BYTES_CONFIG"])
        && !name.written.contains("producer.max")
}

/// Returns `true` for a limit that does not affect the size of an application's records.
///
/// Confluent's metrics and telemetry go to topics of their own, with matching limits. Sarama's `MaxRequestSize` is for requests of any
/// kind, and raising it lets no larger record pass.
fn is_unrelated_to_records(name: &LimitName) -> bool {
    name.written == "sarama.MaxRequestSize"
        || contains_any(
            &split_into_words(&name.written).concat(),
            &["metricsreporter", "metricstopic", "telemetryexporter"],
        )
}

/// Returns `true` for `X-Max-Request-Size`, `curl -H "Max-Request-Size: …"` and `headers.set("max-request-size", …)`.
fn is_http_header(name: &LimitName, before: &str) -> bool {
    let previous_token =
        before.trim_end_matches([' ', '"', '\'']).rsplit([' ', ',']).next().unwrap_or_default();
    let is_header_argument =
        before.ends_with(['"', '\'']) && has_word(&split_into_words(previous_token), "header headers");
    name.written.starts_with("X-") || previous_token == "-H" || is_header_argument
}

/// Returns `true` if the name that follows `before` is imported, or is in the middle of a sentence in a string.
fn is_import_or_prose(before: &str) -> bool {
    if before.starts_with("import ") || before.starts_with("from ") {
        return true;
    }
    let is_in_string = ['"', '\'', '`'].iter().any(|quote| before.matches(*quote).count() % 2 == 1);
    // After `--option` or `key=value`, the string is a command or a list of settings.
    let previous_word = before.split_whitespace().next_back().unwrap_or_default();
    is_in_string && before.ends_with(' ') && !previous_word.starts_with('-') && !previous_word.contains('=')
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
