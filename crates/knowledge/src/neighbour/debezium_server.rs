//! Debezium Server (debezium/debezium-server), which runs connectors without a Connect worker.

use super::clients::producer;
use super::{Connection, Login, Parser, Program, UNKNOWN};

/// The facts.
pub(crate) const PROGRAM: Program = Program {
    name: "a Debezium server",
    marks: &["debezium.sink.", "debezium.source."],
    clients: &[producer("debezium.sink.kafka.producer.")],
    connections: &[Connection {
        who: None,
        servers: "debezium.sink.kafka.producer.bootstrap.servers",
        login: Login::Kafka(&["debezium.sink.kafka.producer."]),
    }],
    parser: Parser::Framework,
    ..UNKNOWN
};
