//! The variables in which programs expect the brokers' addresses, whatever the program is. Those of a Kafka server are in
//! [`crate::image::variable`].

use super::{kafdrop, karapace};
use kraftlint_reading::words::{contains_any, ends_with_any};

/// How the variable of Spring Cloud Stream ends.
const OF_BINDER: &str = "KAFKA_BINDER_BROKERS";

/// Variables whose names end like this contain bootstrap servers.
const SERVERS: [&str; 11] = [
    // Kafka's own name, in nearly every program.
    "BOOTSTRAP_SERVERS",
    // kafka-ui, Conduktor, Spring.
    "BOOTSTRAPSERVERS",
    // Redpanda Console, Benthos and many applications.
    "KAFKA_BROKERS",
    // Jaeger.
    "KAFKA_PRODUCER_BROKERS",
    "KAFKA_CONSUMER_BROKERS",
    OF_BINDER,
    // librdkafka's old name.
    "KAFKA_BROKER_LIST",
    "METADATA_BROKER_LIST",
    kafdrop::SERVERS,
    kafdrop::SERVERS_IN_WORDS,
    karapace::SERVERS,
];

/// A key or variable without what Spring's relaxed binding and similar programs ignore: letter case, `.`, `-` and `_`.
pub fn bare(name: &str) -> String {
    let mut bare = name.to_lowercase().into_bytes();
    bare.retain(|byte| !matches!(byte, b'.' | b'-' | b'_'));
    String::from_utf8(bare).unwrap_or_default()
}

/// May this key or variable limit the messages of a producer? Programs build their own names around those
/// of Kafka, librdkafka and Sarama: `APP_MAX_REQUEST_SIZE_MB`.
pub fn is_message_size_limit(name: &str) -> bool {
    let name = bare(name);
    ["maxrequestsize", "messagemaxbytes", "maxmessagebytes"].iter().any(|key| name.contains(key))
}

/// The keys that the value of a variable sets in turn, as in `-Dkey=1`, `{"key": 1}` or `--key 1`. They keep
/// their dashes and quotes.
pub fn keys_in(value: &str) -> impl Iterator<Item = &str> {
    let before_signs = value.rsplit(['=', ':']).skip(1);
    let assigned = before_signs.filter_map(|text| text.split_whitespace().next_back());
    let options = value.split_whitespace().filter(|word| word.starts_with('-'));
    assigned.chain(options)
}

/// The list of which this is an item: `servers[0]`, or `SPRING_…_SERVERS_0` as a variable. Any other name stays as it is.
pub fn without_index(name: &str) -> &str {
    let parts = match name.strip_suffix(']') {
        Some(name) => name.rsplit_once('['),
        None if name.starts_with("SPRING_") => name.trim_end_matches('_').rsplit_once('_'),
        None => None,
    };
    parts.filter(|(_, index)| index.parse::<u16>().is_ok()).map_or(name, |(list, _)| list)
}

/// True if the variable or key `name` may contain bootstrap servers. `_`, `-` and `.` are equal and letter case is ignored, as in the
/// programs that read them (Spring's relaxed binding, kafka-ui, Conduktor).
pub fn names_servers(name: &str) -> bool {
    let name = without_index(name);
    // Excludes nearly all variables.
    if !name.ends_with(['S', 's', 'T', 't', 'I', 'i']) {
        return false;
    }
    let plain = plain(name);
    // `KAFKA_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS` is a server setting.
    ends_with_any(&plain, &SERVERS) && !contains_any(&plain, &["QUORUM"])
}

/// Does what reads the variable or key `name` use port 9092 for an address without one?
pub fn adds_port(name: &str) -> bool {
    plain(without_index(name)).replace("_STREAMS_", "_").ends_with(OF_BINDER)
}

/// As [`names_servers`] for an option, with or without its value: `--brokers`, `--bootstrap-servers=kafka:9092`.
pub fn is_servers_option(word: &str) -> bool {
    let name = word.strip_prefix("--").and_then(|option| option.split('=').next());
    name.is_some_and(|name| name == "brokers" || names_servers(name))
}

/// The name of a variable in the usual spelling.
pub(super) fn plain(name: &str) -> String {
    // Bytes take a tenth of the time of characters.
    let plain = name.bytes().map(|b| if matches!(b, b'-' | b'.') { b'_' } else { b.to_ascii_uppercase() });
    String::from_utf8(plain.collect()).unwrap_or_default()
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
            assert!(names_servers(name), "{name}");
        }
        for name in ["KAFKA_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS", "BROKERS", "KAFKA_HEAP_OPTS", "SERVERS"] {
            assert!(!names_servers(name), "{name}");
        }
    }
}
