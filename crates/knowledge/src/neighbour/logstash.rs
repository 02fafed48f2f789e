//! Logstash's plugins for Kafka (logstash-plugins/logstash-integration-kafka). They pass their settings to Kafka's own client.

use super::table::NO_PREFIX;
use super::{DEFAULTS, KnownProgram, ProgramConnection};

const fn plugin_connection(servers_key: &'static str) -> ProgramConnection {
    ProgramConnection::with_kafka_keys(servers_key, &[NO_PREFIX])
}

pub(crate) const PROGRAM: KnownProgram = KnownProgram {
    name: "Logstash",
    images: &["logstash"],
    file_extensions: &[".conf"],
    config_paths: &["/usr/share/logstash/pipeline/*.conf"],
    connections: &[
        plugin_connection("input.kafka.*.bootstrap.servers"),
        plugin_connection("output.kafka.*.bootstrap.servers"),
    ],
    ..DEFAULTS
};
