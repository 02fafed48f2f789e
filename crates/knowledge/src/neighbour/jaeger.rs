//! Jaeger's collector and ingester, version 1 (jaegertracing/jaeger `cmd/collector`, `cmd/ingester`, `plugin/storage/kafka`).

use super::release::ReleaseRange;
use super::{KnownProgram, ProgramConnection, RenamedVariables, SchemeHandling, UNKNOWN};

const fn renamed(from: &'static str, to: &'static str) -> RenamedVariables {
    RenamedVariables { from, to, releases: ReleaseRange::ALL }
}

/// The collector, which writes spans to Kafka.
pub(crate) const COLLECTOR: KnownProgram = KnownProgram {
    name: "Jaeger's collector",
    images: &["jaeger-collector"],
    variables: &[("KAFKA_PRODUCER_", "kafka.producer.")],
    // The client library is sarama.
    scheme: SchemeHandling::Invalid,
    connections: &[ProgramConnection::elsewhere(
        "kafka.producer.brokers",
        &["kafka.producer.authentication"],
    )],
    renamed: &[
        renamed("KAFKA_TOPIC", "KAFKA_PRODUCER_TOPIC"),
        renamed("KAFKA_BROKERS", "KAFKA_PRODUCER_BROKERS"),
        renamed("KAFKA_ENCODING", "KAFKA_PRODUCER_ENCODING"),
    ],
    ..UNKNOWN
};

/// The ingester, which reads spans from Kafka.
pub(crate) const INGESTER: KnownProgram = KnownProgram {
    name: "Jaeger's ingester",
    images: &["jaeger-ingester"],
    variables: &[("KAFKA_CONSUMER_", "kafka.consumer.")],
    connections: &[ProgramConnection::elsewhere(
        "kafka.consumer.brokers",
        &["kafka.consumer.authentication"],
    )],
    renamed: &[
        renamed("KAFKA_TOPIC", "KAFKA_CONSUMER_TOPIC"),
        renamed("KAFKA_BROKERS", "KAFKA_CONSUMER_BROKERS"),
        renamed("KAFKA_ENCODING", "KAFKA_CONSUMER_ENCODING"),
        renamed("INGESTER_TOPIC", "KAFKA_CONSUMER_TOPIC"),
        renamed("INGESTER_BROKERS", "KAFKA_CONSUMER_BROKERS"),
    ],
    ..COLLECTOR
};
