//! Fluent Bit's plugins for Kafka (fluent/fluent-bit `src/flb_kafka.c`). Keys are named as in its YAML format.

use super::{DEFAULTS, KnownProgram, ProgramConnection, SchemeHandling};

const fn plugin(servers: &'static str) -> ProgramConnection {
    ProgramConnection::with_kafka_keys(servers, &["rdkafka."])
}

pub(crate) const PROGRAM: KnownProgram = KnownProgram {
    name: "Fluent Bit",
    images: &["fluent-bit"],
    file_extensions: &[".yaml", ".yml", ".conf"],
    config_paths: &["/fluent-bit/etc/fluent-bit.yaml", "/fluent-bit/etc/fluent-bit.conf"],
    // The client library is librdkafka.
    scheme: SchemeHandling::MustMatch,
    connections: &[plugin("pipeline.inputs.*.brokers"), plugin("pipeline.outputs.*.brokers")],
    first_release_for_kafka_4: &[2],
    ..DEFAULTS
};
