//! Whose limit a name is. The nearest word that tells decides: in the name, in its statement, or in a heading above.

use super::clues::{KAFKA, OwnerClues};
use super::outline::FileOutline;
use crate::shared::prelude::*;
use crate::shared::programs::limit_names::{LimitName, REQUEST, words};

/// Other servers and protocols that have limits with the same names.
const FOREIGN: &str = "multipart servlet http https tomcat jetty undertow netty kestrel nginx ingress body \
    grpc rpc websocket ws graphql smtp mqtt amqp rabbitmq nats pulsar rocketmq sqs redis etcd elasticsearch";

/// These suggest a web server, unless something speaks of Kafka.
const OF_WEB: &str = "server web api upload uploads rest";

/// Text for people, and checks.
const PROSE: &str = "print println printf logger assert expect raise throw grep description";

const CONSUMER: &str = "consumer consumers fetch receive receivers reader incoming";
const PRODUCER: &str = "producer producers outgoing";

/// These mean a producer if something else speaks of Kafka.
const OUTPUT: &str = "output outputs sink sinks exporters writer publisher match";

/// Connect only gives `producer.override.max.request.size` to the producer of a connector.
pub(super) const IGNORED_IN_CONNECTOR: [&str; 7] = [
    "max.request.size",
    "message.max.bytes",
    "producer.max.request.size",
    "producer.message.max.bytes",
    "producer.max.message.bytes",
    "producer.override.message.max.bytes",
    "producer.override.max.message.bytes",
];

/// The distance of the nearest heading. The name and its statement come before it.
const HEADING: usize = 2;

#[derive(Clone, Copy, PartialEq)]
pub(super) enum LimitOwner {
    Producer,
    /// A topic or a broker.
    Cluster,
    Unclear,
    /// A consumer, or something else than Kafka.
    Other,
}

pub(super) fn of(name: &LimitName, outline: &FileOutline<'_>, file: &str) -> LimitOwner {
    let at = name.range.start;
    let (clues, before) = (outline.clues(at), outline.before(at));
    let is_source = by_name::is_program(file);
    if is_not_for_records(name) || is_header(name, before) || (is_source && only_names_it(before)) {
        return LimitOwner::Other;
    }
    if name.is_shared() && is_of_topic(name) {
        return LimitOwner::Cluster;
    }

    if is_among_keys_of_broker(name, outline) {
        return if name.is_shared() { LimitOwner::Cluster } else { LimitOwner::Other };
    }

    let mut levels = vec![words(&name.written), words(&without_other_entries(before))];
    levels.extend(outline.headings(at).map(|heading| words(&without_other_entries(heading))));
    let of_pipeline = if is_source { None } else { by_side_of_pipeline(&levels) };
    if !is_source && levels.len() == HEADING {
        levels.push(words(path::file_name(file)));
    }
    // Any class or function may have a producer.
    if is_source && !name.is_shared() && is_spelled_as_in_kafka(name) {
        levels.truncate(HEADING);
    }

    let is_below_kafka = levels.iter().any(|level| says_kafka(level));
    let told = of_pipeline.or_else(|| {
        levels
            .iter()
            .enumerate()
            .find_map(|(distance, level)| by_words(name, level, distance, is_below_kafka))
    });
    let owner = told.unwrap_or_else(|| by_other_settings(name, outline, is_below_kafka));
    if owner != LimitOwner::Producer {
        return owner;
    }

    // Many put the key of a producer among those of a broker.
    let is_for_client = clues.names_brokers && levels.iter().any(|level| last_of(PRODUCER, level).is_some());
    let is_misplaced = clues.configures_server && !is_for_client;
    if is_misplaced || lacks_library(name, &clues) { LimitOwner::Unclear } else { LimitOwner::Producer }
}

/// The owner of an option for librdkafka in Vector or Fluent Bit, where the outermost section decides. The user names the
/// components in between, so `sources.producer_logs` is a consumer.
fn by_side_of_pipeline(levels: &[Vec<String>]) -> Option<LimitOwner> {
    if !levels.iter().take(HEADING + 1).flatten().any(|word| word.ends_with("rdkafka")) {
        return None;
    }
    // A key such as `fetch.message.max.bytes`, or a heading that is only `producer`, says more than the section.
    let is_for_consumer = levels.first().is_some_and(|key| last_of(CONSUMER, key).is_some());
    if is_for_consumer || levels.iter().any(|level| matches!(level.as_slice(), [word] if word == "producer"))
    {
        return None;
    }
    levels.iter().rev().find_map(|level| match level.first()?.as_str() {
        "sources" | "input" | "inputs" => Some(LimitOwner::Other),
        "sinks" | "output" | "outputs" => Some(LimitOwner::Producer),
        _ => None,
    })
}

fn by_words(name: &LimitName, level: &[String], distance: usize, is_below_kafka: bool) -> Option<LimitOwner> {
    let has = |list: &str| last_of(list, level).is_some();
    // Kafka's own key also turns up in a request to Connect, or in a service with any name.
    let may_be_foreign = !is_spelled_as_in_kafka(name) || distance == 0 || distance == HEADING;

    if may_be_foreign && last_of(FOREIGN, level) > last_of(PRODUCER, level).max(last_of("kafka", level)) {
        return Some(LimitOwner::Other);
    }
    if last_of(PRODUCER, level) > last_of(CONSUMER, level) {
        return Some(LimitOwner::Producer);
    }
    // `sources.orders.config` configures a consumer.
    let is_source =
        name.is_shared() && distance >= HEADING && level.first().is_some_and(|word| word == "sources");
    if is_source || has(CONSUMER) || (distance <= HEADING && has(PROSE)) {
        return Some(LimitOwner::Other);
    }
    if has(OUTPUT) && is_below_kafka {
        return Some(LimitOwner::Producer);
    }

    if name.is_shared() {
        return (has("topic topics broker") && !has("kcat kafkacat")).then_some(LimitOwner::Cluster);
    }
    if says_kafka(level) {
        return Some(LimitOwner::Producer);
    }
    if has(OF_WEB) && (distance == 0 || !is_spelled_as_in_kafka(name)) {
        // A service called `api` may well have a producer.
        return Some(if is_below_kafka || distance > HEADING {
            LimitOwner::Unclear
        } else {
            LimitOwner::Other
        });
    }
    None
}

/// The position of the last of these `words` that is in the `list`.
fn last_of(list: &str, words: &[String]) -> Option<usize> {
    words.iter().rposition(|word| list.split(' ').any(|listed| listed == word))
}

fn by_other_settings(name: &LimitName, outline: &FileOutline<'_>, is_below_kafka: bool) -> LimitOwner {
    let at = name.range.start;
    let clues = outline.clues(at);
    // A flat list, such as an env file, has the address of the brokers beside all other settings.
    let may_be_for_web = name.stem == REQUEST && outline.is_beside_web_server(at);
    let is_among_kafkas_keys = outline.has_sibling(at, &["acks", "lingerms"])
        || (!may_be_for_web
            && outline.has_sibling(at, &["bootstrapservers", "brokers", "metadatabrokerlist"]));
    let is_for_kafka = is_below_kafka
        || (is_among_kafkas_keys && !name.has_prefix)
        || (is_spelled_as_in_kafka(name) && (clues.says_kafka || !name.has_prefix));

    if !is_for_kafka {
        return LimitOwner::Unclear;
    }
    if !name.is_shared() {
        return LimitOwner::Producer;
    }
    if outline.has_sibling(at, &["groupid"]) && !outline.has_sibling(at, &["acks"]) {
        return LimitOwner::Other;
    }
    if clues.configures_server {
        return LimitOwner::Cluster;
    }

    let is_client = clues.produces || (clues.names_brokers && !clues.consumes);
    if is_client { LimitOwner::Producer } else { LimitOwner::Unclear }
}

/// The name that one library uses means something else without that library.
fn lacks_library(name: &LimitName, clues: &OwnerClues) -> bool {
    match name.stem {
        "batchbytes" => !clues.says_kafka || name.identifier() != "BatchBytes",
        stem => stem != REQUEST && !name.is_shared() && !clues.says_kafka,
    }
}

fn says_kafka(words: &[String]) -> bool {
    words.iter().any(|word| word.contains("kafka") || KAFKA.contains(&word.as_str()))
}

fn is_spelled_as_in_kafka(name: &LimitName) -> bool {
    const KEYS: [&str; 5] = [
        "max.request.size",
        "MAX_REQUEST_SIZE_CONFIG",
        "message.max.bytes",
        "MessageMaxBytes",
        "max_send_limit_bytes",
    ];
    ends_with_any(&name.written, &KEYS)
}

/// In a block with the settings of a broker, the key of a producer has no effect.
fn is_among_keys_of_broker(name: &LimitName, outline: &FileOutline<'_>) -> bool {
    let at = name.range.start;
    matches!(name.written.as_str(), "max.request.size" | "message.max.bytes")
        && outline.headings(at).next().is_some()
        && outline.has_sibling(at, &["replicafetchmaxbytes", "socketrequestmaxbytes"])
        && !outline.has_sibling(at, &["bootstrapservers", "acks"])
        && !outline.headings(at).any(|heading| last_of(PRODUCER, &words(heading)).is_some())
}

fn is_of_topic(name: &LimitName) -> bool {
    ends_with_any(&name.written, &["max.message.bytes", "MAX_MESSAGE_BYTES_CONFIG"])
        && !name.written.contains("producer.max")
}

/// Confluent's programs create their own topics, with limits that fit. Sarama's variable is for requests of
/// any kind, and lets no larger message pass.
fn is_not_for_records(name: &LimitName) -> bool {
    name.written == "sarama.MaxRequestSize"
        || contains_any(
            &words(&name.written).concat(),
            &["metricsreporter", "metricstopic", "telemetryexporter"],
        )
}

/// `X-Max-Request-Size`, `curl -H "Max-Request-Size: …"` or `headers.set("max-request-size", …)`
fn is_header(name: &LimitName, before: &str) -> bool {
    let call = before.trim_end_matches([' ', '"', '\'']).rsplit([' ', ',']).next().unwrap_or_default();
    let is_given = before.ends_with(['"', '\'']) && last_of("header headers", &words(call)).is_some();
    name.written.starts_with("X-") || call == "-H" || is_given
}

/// Is the name imported, or in the middle of a sentence?
fn only_names_it(before: &str) -> bool {
    if before.starts_with("import ") || before.starts_with("from ") {
        return true;
    }
    let is_in_string = ['"', '\'', '`'].iter().any(|quote| before.matches(*quote).count() % 2 == 1);
    let last = before.split_whitespace().next_back().unwrap_or_default();
    is_in_string && before.ends_with(' ') && !last.starts_with('-') && !last.contains('=')
}

/// In `Producer(topic=a, ` and `{"http": {}, "kafka": {`, only what opens the brackets around the name counts.
fn without_other_entries(before: &str) -> String {
    let mut kept = String::new();
    let mut starts = Vec::new();
    for sign in before.chars() {
        match sign {
            '(' | '{' | '[' => {
                kept.push(' ');
                starts.push(kept.len());
            }
            ')' | '}' => kept.truncate(starts.pop().unwrap_or_default()),
            ']' => _ = starts.pop(),
            ',' => kept.truncate(starts.last().copied().unwrap_or(kept.len())),
            _ => kept.push(sign),
        }
    }

    // Addresses have any names, such as `broker:9092`.
    let is_address =
        |word: &&str| word.rsplit_once(':').is_some_and(|(_, port)| port.starts_with(char::is_numeric));
    Vec::from_iter(kept.split(' ').filter(|word| !is_address(word))).join(" ")
}
