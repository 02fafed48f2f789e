//! Debezium Server (debezium/debezium-server), which runs connectors without a Connect worker.

use super::clients::producer;
use super::{DEFAULTS, KnownProgram, ProgramConnection, PropertiesParser};

pub(crate) const PROGRAM: KnownProgram = KnownProgram {
    name: "a Debezium server",
    identifying_keys: &["debezium.sink.", "debezium.source."],
    clients: &[producer("debezium.sink.kafka.producer.")],
    connections: &[ProgramConnection::with_kafka_keys(
        "debezium.sink.kafka.producer.bootstrap.servers",
        &["debezium.sink.kafka.producer."],
    )],
    parser: PropertiesParser::Framework,
    ..DEFAULTS
};
