//! Confluent's MQTT proxy (confluentinc/kafka-mqtt-images, confluentinc/cp-docker-images#710).

use super::clients::producer;
use super::table::{NO_PREFIX, maps_prefix};
use super::{DEFAULTS, KnownProgram, ProgramConnection, ProgramTopic, PropertiesParser, TopicCreationTime};

pub(crate) const PROGRAM: KnownProgram = KnownProgram {
    name: "Kafka's MQTT proxy",
    images: &["cp-kafka-mqtt"],
    parser: PropertiesParser::Java,
    clients: &[producer("producer.")],
    variables: &[maps_prefix("KAFKA_MQTT_", NO_PREFIX)],
    // `producer.s` covers `producer.security.protocol`, `producer.sasl.…` and `producer.ssl.…`.
    connections: &[ProgramConnection::with_opaque_login("bootstrap.servers", &["producer.s"])],
    // The topic for Confluent's licence.
    topics: &[ProgramTopic {
        created: TopicCreationTime::Always,
        factor_key: "confluent.topic.replication.factor",
        default_factor: Some(3),
    }],
    ..DEFAULTS
};
