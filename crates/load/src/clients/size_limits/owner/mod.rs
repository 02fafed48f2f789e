//! Infers whether a size limit belongs to a producer, to a topic or broker, or to something else.
//!
//! A few keys and contexts decide on their own. Otherwise the [`words`] around the limit decide, or else the other settings around it.
//!
//! A *shared stem* is a name such as `message.max.bytes`, which both producers and brokers have.

mod limit_owner;
mod words;

use super::clues::OwnerClues;
use super::outline::FileOutline;
use crate::shared::prelude::*;
use crate::shared::programs::limit_names::{LimitName, REQUEST_SIZE_STEM, split_into_words};
pub(super) use limit_owner::LimitOwner;
use words::{PRODUCER_WORDS, WordContext, has_kafka_spelling, has_word};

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
    let is_for_client = clues.names_brokers && context.mentions_producer();
    let is_misplaced = clues.configures_server && !is_for_client;
    if is_misplaced || is_library_name_out_of_context(name, &clues) {
        LimitOwner::Unclear
    } else {
        LimitOwner::Producer
    }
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
    // A prefix, as in `proxy.max.request.size`, may name another component, so the key alone is not enough.
    let is_client_key = if name.has_prefix {
        has_kafka_spelling(name) && clues.mentions_kafka
    } else {
        is_among_client_settings || has_kafka_spelling(name)
    };
    let is_for_kafka = context.mentions_kafka || is_client_key;

    if !is_for_kafka {
        return LimitOwner::Unclear;
    }
    if !name.has_shared_stem() {
        return LimitOwner::Producer;
    }
    // A block with `group.id`, and without the producer's `acks`, configures a consumer.
    if outline.has_sibling(offset, &["groupid"]) && !outline.has_sibling(offset, &["acks"]) {
        return LimitOwner::Unrelated;
    }
    if clues.configures_server {
        return LimitOwner::Cluster;
    }

    let is_producer = clues.produces || (clues.names_brokers && !clues.consumes);
    if is_producer { LimitOwner::Producer } else { LimitOwner::Unclear }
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

/// Returns `true` for one of Kafka's own keys in a block that has broker settings and no sign of a producer.
fn is_among_broker_settings(name: &LimitName, outline: &FileOutline<'_>) -> bool {
    let offset = name.range.start;
    matches!(name.written.as_str(), "max.request.size" | "message.max.bytes")
        && outline.headings(offset).next().is_some()
        && outline.has_sibling(offset, &["replicafetchmaxbytes", "socketrequestmaxbytes"])
        && !outline.has_sibling(offset, &["bootstrapservers", "acks"])
        && !outline.headings(offset).any(|heading| has_word(&split_into_words(heading), PRODUCER_WORDS))
}

/// Returns `true` if the name ends with a topic's `max.message.bytes`, unless it is for a producer, as in `producer.max.message.bytes`.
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
        before.ends_with(['"', '\'']) && has_word(&split_into_words(previous_token), &["header", "headers"]);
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
