//! Kafka Streams applications that are configured with a property file (Kafka's `StreamsConfig`).

use super::clients::{admin, all_clients, consumer, producer};
use super::table::NO_PREFIX;
use super::{DEFAULTS, KnownProgram, ProgramConnection, ProgramTopic, PropertiesParser, TopicCreationTime};

pub(crate) const PROGRAM: KnownProgram = KnownProgram {
    name: "Kafka Streams",
    identifying_keys: &[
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
        all_clients(NO_PREFIX),
        consumer("consumer."),
        consumer("main.consumer."),
        producer("producer."),
        admin("admin."),
    ],
    connections: &[ProgramConnection::with_kafka_keys("bootstrap.servers", &[NO_PREFIX])],
    // Up to Kafka 2.8 the default is 1. Later releases use the brokers' default.
    topics: &[ProgramTopic {
        created: TopicCreationTime::Always,
        factor_key: "replication.factor",
        default_factor: None,
    }],
    ..DEFAULTS
};
