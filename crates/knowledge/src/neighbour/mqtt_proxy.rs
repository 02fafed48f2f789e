//! Confluent's MQTT proxy (confluentinc/kafka-mqtt-images, confluentinc/cp-docker-images#710).

use super::clients::producer;
use super::{Connection, Created, Parser, Program, Topic, UNKNOWN};

/// The facts.
pub(crate) const PROGRAM: Program = Program {
    name: "Kafka's MQTT proxy",
    images: &["cp-kafka-mqtt"],
    parser: Parser::Java,
    clients: &[producer("producer.")],
    variables: &[("KAFKA_MQTT_", "")],
    connections: &[Connection::elsewhere("bootstrap.servers", &["producer.s"])],
    // For its licence.
    topics: &[Topic {
        created: Created::Always,
        key: "confluent.topic.replication.factor",
        default: Some(3),
    }],
    ..UNKNOWN
};
