//! Confluent's REST proxy (confluentinc/kafka-rest, confluentinc/kafka-rest-images).

use super::clients::{admin, all, consumer, producer};
use super::release::ReleaseRange;
use super::{KnownProgram, ProgramConnection, PropertiesParser, RefusedSetting, UNKNOWN, ZooKeeper, demand};

pub(crate) const PROGRAM: KnownProgram = KnownProgram {
    name: "Kafka's REST proxy",
    carries_data: true,
    images: &["cp-kafka-rest"],
    identifying_variables: &["KAFKA_REST_BOOTSTRAP_SERVERS"],
    identifying_keys: &["client.bootstrap.servers", "client.security.", "client.sasl.", "client.ssl."],
    parser: PropertiesParser::Java,
    clients: &[all("client."), producer("producer."), consumer("consumer."), admin("admin.")],
    variables: &[("KAFKA_REST_", "")],
    java_options: "KAFKAREST_OPTS",
    web_port: Some(8082),
    connections: &[ProgramConnection::kafka("bootstrap.servers", &["client."])],
    ignored: &[("security.protocol", "client.security.protocol"), ("sasl.", "client.sasl.")],
    demands: &[demand(&["KAFKA_REST_BOOTSTRAP_SERVERS", "KAFKA_REST_ZOOKEEPER_CONNECT"])],
    refusals: &[RefusedSetting {
        key: "port",
        values: &[],
        releases: ReleaseRange::ALL,
        says: "PORT is deprecated. Please use KAFKA_REST_LISTENERS instead",
        instead: "Remove it, and set KAFKA_REST_LISTENERS: http://0.0.0.0:8082.",
    }],
    zookeeper: &[ZooKeeper {
        key: Some("zookeeper.connect"),
        unless_secured: None,
        releases: ReleaseRange::before(&[8]),
        is_content_with_any: true,
        effect: "The container waits 40 seconds for ZooKeeper, then exits.",
        instead: "Remove it, and set KAFKA_REST_BOOTSTRAP_SERVERS to the brokers' address.",
    }],
    ..UNKNOWN
};
