//! Fluent Bit's plugins for Kafka (fluent/fluent-bit `src/flb_kafka.c`). Keys are named as in its YAML format.

use super::{DEFAULTS, KnownProgram, ProgramConnection, SchemeHandling};

const fn plugin_connection(servers_key: &'static str) -> ProgramConnection {
    ProgramConnection::with_kafka_keys(servers_key, &["rdkafka."])
}

pub(crate) const PROGRAM: KnownProgram = KnownProgram {
    name: "Fluent Bit",
    images: &["fluent-bit"],
    file_extensions: &[".yaml", ".yml", ".conf"],
    config_paths: &["/fluent-bit/etc/fluent-bit.yaml", "/fluent-bit/etc/fluent-bit.conf"],
    // The client library is librdkafka.
    scheme: SchemeHandling::MustMatch,
    connections: &[
        plugin_connection("pipeline.inputs.*.brokers"),
        plugin_connection("pipeline.outputs.*.brokers"),
    ],
    first_release_for_kafka_4: &[2],
    ..DEFAULTS
};
