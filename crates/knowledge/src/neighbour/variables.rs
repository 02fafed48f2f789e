//! The names of the variables, keys and options that hold a client's bootstrap servers or message size limit, in any program,
//! and the conversions with which such names are compared.
//!
//! For the variables of a Kafka server, see [`crate::image::variable`].

use super::{kafdrop, karapace};
use kraftlint_reading::words::{contains_any, ends_with_any};

/// The end of the variable with the brokers of Spring Cloud Stream's Kafka binder.
const BINDER_SUFFIX: &str = "KAFKA_BINDER_BROKERS";

/// The endings of the variables that contain bootstrap servers.
const SERVERS_SUFFIXES: [&str; 11] = [
    // Kafka's own name, in nearly every program.
    "BOOTSTRAP_SERVERS",
    // kafka-ui, Conduktor, Spring.
    "BOOTSTRAPSERVERS",
    // Redpanda Console, Benthos and many applications.
    "KAFKA_BROKERS",
    // Jaeger.
    "KAFKA_PRODUCER_BROKERS",
    "KAFKA_CONSUMER_BROKERS",
    BINDER_SUFFIX,
    // librdkafka's old name.
    "KAFKA_BROKER_LIST",
    "METADATA_BROKER_LIST",
    kafdrop::SERVERS,
    kafdrop::SERVERS_IN_WORDS,
    karapace::SERVERS,
];

/// Lowercases a key or variable and removes `.`, `-` and `_`, to compare names as Spring's relaxed binding does.
pub fn relaxed_name(name: &str) -> String {
    let mut bytes = name.to_lowercase().into_bytes();
    bytes.retain(|byte| !matches!(byte, b'.' | b'-' | b'_'));
    String::from_utf8(bytes).unwrap_or_default()
}

/// Returns `true` if the key or variable may limit the size of a producer's messages.
///
/// Applications build their own names around the keys of Kafka, librdkafka and Sarama, such as `APP_MAX_REQUEST_SIZE_MB`.
pub fn is_message_size_limit(name: &str) -> bool {
    let name = relaxed_name(name);
    ["maxrequestsize", "messagemaxbytes", "maxmessagebytes"].iter().any(|key| name.contains(key))
}

/// Returns the keys that are set inside a value, as in `-Dkey=1`, `{"key": 1}` or `--key 1`, with their dashes and quotes.
pub fn keys_in(value: &str) -> impl Iterator<Item = &str> {
    let before_separators = value.rsplit(['=', ':']).skip(1);
    let assigned = before_separators.filter_map(|text| text.split_whitespace().next_back());
    let options = value.split_whitespace().filter(|word| word.starts_with('-'));
    assigned.chain(options)
}

/// Removes the list index from a key such as `servers[0]`, or from a Spring variable such as `SPRING_…_SERVERS_0`.
pub fn without_index(name: &str) -> &str {
    let parts = match name.strip_suffix(']') {
        Some(name) => name.rsplit_once('['),
        None if name.starts_with("SPRING_") => name.trim_end_matches('_').rsplit_once('_'),
        None => None,
    };
    parts.filter(|(_, index)| index.parse::<u16>().is_ok()).map_or(name, |(list, _)| list)
}

/// Returns `true` if the variable or key `name` may contain bootstrap servers.
///
/// Case is ignored, and `_`, `-` and `.` are equivalent, as in Spring's relaxed binding, kafka-ui and Conduktor.
pub fn may_hold_servers(name: &str) -> bool {
    let name = without_index(name);
    // Fast path: each of `SERVERS_SUFFIXES` ends with one of these letters.
    if !name.ends_with(['S', 's', 'T', 't', 'I', 'i']) {
        return false;
    }
    let variable = to_variable_name(name);
    // `KAFKA_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS` is a server setting.
    ends_with_any(&variable, &SERVERS_SUFFIXES) && !contains_any(&variable, &["QUORUM"])
}

/// Returns `true` if the program that reads the variable or key `name` uses port 9092 for an address without a port.
///
/// Spring Cloud Stream does so, in both `…_KAFKA_BINDER_BROKERS` and `…_KAFKA_STREAMS_BINDER_BROKERS`.
pub fn has_default_port(name: &str) -> bool {
    to_variable_name(without_index(name)).replace("_STREAMS_", "_").ends_with(BINDER_SUFFIX)
}

/// Like [`may_hold_servers`], for an option with or without its value: `--brokers`, `--bootstrap-servers=kafka:9092`.
pub fn is_servers_option(word: &str) -> bool {
    let name = word.strip_prefix("--").and_then(|option| option.split('=').next());
    name.is_some_and(|name| name == "brokers" || may_hold_servers(name))
}

/// Spells a name as an environment variable: `kafka.bootstrap-servers` becomes `KAFKA_BOOTSTRAP_SERVERS`.
pub(super) fn to_variable_name(name: &str) -> String {
    // Mapping bytes is ten times as fast as mapping characters.
    let bytes = name.bytes().map(|b| if matches!(b, b'-' | b'.') { b'_' } else { b.to_ascii_uppercase() });
    String::from_utf8(bytes.collect()).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn knows_where_the_brokers_are_named() {
        for name in [
            "KAFKA_BOOTSTRAP_SERVERS",
            "KAFKA_BOOTSTRAP-SERVERS",
            "SPRING_KAFKA_BOOTSTRAPSERVERS",
            "spring.kafka.bootstrap-servers",
            "kafka.clusters.0.bootstrapServers",
            "SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS",
            "KAFKA_BROKERCONNECT",
            "SPRING_CLOUD_STREAM_KAFKA_BINDER_BROKERS",
        ] {
            assert!(may_hold_servers(name), "{name}");
        }
        for name in ["KAFKA_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS", "BROKERS", "KAFKA_HEAP_OPTS", "SERVERS"] {
            assert!(!may_hold_servers(name), "{name}");
        }
    }
}
