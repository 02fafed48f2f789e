//! Confluent's REST proxy (confluentinc/kafka-rest, confluentinc/kafka-rest-images).

use super::clients::{admin, all_clients, consumer, producer};
use super::facts::EVERY_VALUE;
use super::release::ReleaseRange;
use super::table::{NO_PREFIX, maps_prefix, unread};
use super::{
    DEFAULTS, KnownProgram, ProgramConnection, PropertiesParser, RefusedSetting, ZooKeeperRequirement,
    require_one_of,
};

pub(crate) const PROGRAM: KnownProgram = KnownProgram {
    name: "Kafka's REST proxy",
    produces_user_messages: true,
    images: &["cp-kafka-rest"],
    identifying_variables: &["KAFKA_REST_BOOTSTRAP_SERVERS"],
    identifying_keys: &["client.bootstrap.servers", "client.security.", "client.sasl.", "client.ssl."],
    parser: PropertiesParser::Java,
    clients: &[all_clients("client."), producer("producer."), consumer("consumer."), admin("admin.")],
    variables: &[maps_prefix("KAFKA_REST_", NO_PREFIX)],
    java_options_variable: "KAFKAREST_OPTS",
    web_port: Some(8082),
    connections: &[ProgramConnection::with_kafka_keys("bootstrap.servers", &["client."])],
    ignored_login_keys: &[
        unread("security.protocol").use_instead("client.security.protocol"),
        unread("sasl.").use_instead("client.sasl."),
    ],
    required_variables: &[require_one_of(&["KAFKA_REST_BOOTSTRAP_SERVERS", "KAFKA_REST_ZOOKEEPER_CONNECT"])],
    refused_settings: &[RefusedSetting {
        key: "port",
        values: EVERY_VALUE,
        releases: ReleaseRange::ALL,
        error_message: "PORT is deprecated. Please use KAFKA_REST_LISTENERS instead",
        remedy: "Remove it, and set KAFKA_REST_LISTENERS: http://0.0.0.0:8082.",
    }],
    needs_zookeeper: &[ZooKeeperRequirement {
        key: Some("zookeeper.connect"),
        exempting_protocol_key: None,
        releases: ReleaseRange::before(&[8]),
        accepts_any_zookeeper: true,
        effect: "The container waits 40 seconds for ZooKeeper, then exits.",
        remedy: "Remove it, and set KAFKA_REST_BOOTSTRAP_SERVERS to the brokers' address.",
    }],
    ..DEFAULTS
};
