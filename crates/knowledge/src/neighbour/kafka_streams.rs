//! Applications with Kafka Streams that pass a property file to it (Kafka's `StreamsConfig`).

use super::clients::{admin, all, consumer, producer};
use super::{KnownProgram, ProgramConnection, ProgramTopic, PropertiesParser, TopicCreationTime, UNKNOWN};

/// The facts.
pub(crate) const PROGRAM: KnownProgram = KnownProgram {
    name: "Kafka Streams",
    marks: &[
        "application.id",
        "num.stream.threads",
        "num.standby.replicas",
        "commit.interval.ms",
        "processing.guarantee",
        "state.dir",
        "cache.max.bytes.buffering",
        "statestore.cache.max.bytes",
        "default.key.serde",
        "default.value.serde",
        "main.consumer.",
        "restore.consumer.",
        "global.consumer.",
    ],
    parser: PropertiesParser::Java,
    clients: &[
        all(""),
        consumer("consumer."),
        consumer("main.consumer."),
        producer("producer."),
        admin("admin."),
    ],
    connections: &[ProgramConnection::kafka("bootstrap.servers", &[""])],
    // Up to 2.8 the default is 1, then that of the brokers.
    topics: &[ProgramTopic { created: TopicCreationTime::Always, key: "replication.factor", default: None }],
    ..UNKNOWN
};
