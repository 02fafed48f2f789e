//! Debezium Server (debezium/debezium-server), which runs connectors without a Connect worker.

use super::clients::producer;
use super::{Connection, Parser, Program, UNKNOWN};

/// The facts.
pub(crate) const PROGRAM: Program = Program {
    name: "a Debezium server",
    marks: &["debezium.sink.", "debezium.source."],
    clients: &[producer("debezium.sink.kafka.producer.")],
    connections: &[Connection::kafka(
        "debezium.sink.kafka.producer.bootstrap.servers",
        &["debezium.sink.kafka.producer."],
    )],
    parser: Parser::Framework,
    ..UNKNOWN
};
