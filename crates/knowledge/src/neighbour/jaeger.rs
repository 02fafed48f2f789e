//! Jaeger's collector and ingester, version 1 (jaegertracing/jaeger `cmd/collector`, `cmd/ingester`, `plugin/storage/kafka`).

use super::release::ReleaseRange;
use super::{KnownProgram, ProgramConnection, RenamedVariables, SchemeHandling, UNKNOWN};

const fn moved(from: &'static str, to: &'static str) -> RenamedVariables {
    RenamedVariables { from, to, releases: ReleaseRange::ALL }
}

const fn asks(servers: &'static str, authentication: &'static [&'static str]) -> ProgramConnection {
    ProgramConnection::elsewhere(servers, authentication)
}

/// The collector, which writes spans to Kafka.
pub(crate) const COLLECTOR: KnownProgram = KnownProgram {
    name: "Jaeger's collector",
    images: &["jaeger-collector"],
    variables: &[("KAFKA_PRODUCER_", "kafka.producer.")],
    // sarama
    scheme: SchemeHandling::Invalid,
    connections: &[asks("kafka.producer.brokers", &["kafka.producer.authentication"])],
    renamed: &[
        moved("KAFKA_TOPIC", "KAFKA_PRODUCER_TOPIC"),
        moved("KAFKA_BROKERS", "KAFKA_PRODUCER_BROKERS"),
        moved("KAFKA_ENCODING", "KAFKA_PRODUCER_ENCODING"),
    ],
    ..UNKNOWN
};

/// The ingester, which reads them.
pub(crate) const INGESTER: KnownProgram = KnownProgram {
    name: "Jaeger's ingester",
    images: &["jaeger-ingester"],
    variables: &[("KAFKA_CONSUMER_", "kafka.consumer.")],
    connections: &[asks("kafka.consumer.brokers", &["kafka.consumer.authentication"])],
    renamed: &[
        moved("KAFKA_TOPIC", "KAFKA_CONSUMER_TOPIC"),
        moved("KAFKA_BROKERS", "KAFKA_CONSUMER_BROKERS"),
        moved("KAFKA_ENCODING", "KAFKA_CONSUMER_ENCODING"),
        moved("INGESTER_TOPIC", "KAFKA_CONSUMER_TOPIC"),
        moved("INGESTER_BROKERS", "KAFKA_CONSUMER_BROKERS"),
    ],
    ..COLLECTOR
};
