//! Confluent's MQTT proxy (confluentinc/kafka-mqtt-images, confluentinc/cp-docker-images#710).

use super::clients::producer;
use super::{KnownProgram, ProgramConnection, ProgramTopic, PropertiesParser, TopicCreationTime, UNKNOWN};

pub(crate) const PROGRAM: KnownProgram = KnownProgram {
    name: "Kafka's MQTT proxy",
    images: &["cp-kafka-mqtt"],
    parser: PropertiesParser::Java,
    clients: &[producer("producer.")],
    variables: &[("KAFKA_MQTT_", "")],
    connections: &[ProgramConnection::elsewhere("bootstrap.servers", &["producer.s"])],
    // The topic for Confluent's licence.
    topics: &[ProgramTopic {
        created: TopicCreationTime::Always,
        key: "confluent.topic.replication.factor",
        default: Some(3),
    }],
    ..UNKNOWN
};
