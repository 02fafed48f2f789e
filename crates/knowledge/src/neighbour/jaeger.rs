//! Jaeger's collector and ingester, version 1 (jaegertracing/jaeger `cmd/collector`, `cmd/ingester`, `plugin/storage/kafka`).

use super::release::ReleaseRange;
use super::table::maps_prefix;
use super::{DEFAULTS, KnownProgram, ProgramConnection, RenamedVariables, SchemeHandling};

const fn renamed(from: &'static str, to: &'static str) -> RenamedVariables {
    RenamedVariables { from, to, releases: ReleaseRange::ALL }
}

/// The collector, which writes spans to Kafka.
pub(crate) const COLLECTOR: KnownProgram = KnownProgram {
    name: "Jaeger's collector",
    images: &["jaeger-collector"],
    variables: &[maps_prefix("KAFKA_PRODUCER_", "kafka.producer.")],
    // The client library is sarama.
    scheme: SchemeHandling::Invalid,
    connections: &[ProgramConnection::with_opaque_login(
        "kafka.producer.brokers",
        &["kafka.producer.authentication"],
    )],
    renamed_variables: &[
        renamed("KAFKA_TOPIC", "KAFKA_PRODUCER_TOPIC"),
        renamed("KAFKA_BROKERS", "KAFKA_PRODUCER_BROKERS"),
        renamed("KAFKA_ENCODING", "KAFKA_PRODUCER_ENCODING"),
    ],
    ..DEFAULTS
};

/// The ingester, which reads spans from Kafka.
pub(crate) const INGESTER: KnownProgram = KnownProgram {
    name: "Jaeger's ingester",
    images: &["jaeger-ingester"],
    variables: &[maps_prefix("KAFKA_CONSUMER_", "kafka.consumer.")],
    connections: &[ProgramConnection::with_opaque_login(
        "kafka.consumer.brokers",
        &["kafka.consumer.authentication"],
    )],
    renamed_variables: &[
        renamed("KAFKA_TOPIC", "KAFKA_CONSUMER_TOPIC"),
        renamed("KAFKA_BROKERS", "KAFKA_CONSUMER_BROKERS"),
        renamed("KAFKA_ENCODING", "KAFKA_CONSUMER_ENCODING"),
        renamed("INGESTER_TOPIC", "KAFKA_CONSUMER_TOPIC"),
        renamed("INGESTER_BROKERS", "KAFKA_CONSUMER_BROKERS"),
    ],
    ..COLLECTOR
};
