//! Kafdrop (obsidiandynamics/kafdrop).

use super::table::{maps_prefix, sets_key, unread};
use super::{
    DEFAULTS, KnownProgram, ProgramConnection, RequiredVariables, ValueRewrite, WithoutVariable,
    require_one_of,
};

/// The variable with the brokers' addresses.
pub(super) const SERVERS: &str = "KAFKA_BROKERCONNECT";

/// Spring Boot also binds `kafka.brokerConnect` to a name with an underscore between its words.
pub(super) const SERVERS_IN_WORDS: &str = "KAFKA_BROKER_CONNECT";

pub(crate) const PROGRAM: KnownProgram = KnownProgram {
    name: "Kafdrop",
    images: &["kafdrop"],
    variables: &[
        sets_key(SERVERS, "kafka.brokerconnect"),
        sets_key(SERVERS_IN_WORDS, "kafka.brokerconnect"),
        sets_key("KAFKA_SECURITYPROTOCOL", "kafka.properties.security.protocol"),
        sets_key("KAFKA_SECURITY_PROTOCOL", "kafka.properties.security.protocol"),
        maps_prefix("KAFKA_", "kafka."),
        sets_key("SERVER_PORT", "port"),
    ],
    property_file_keys: &["kafka.properties"],
    takes_options: true,
    web_port: Some(9000),
    connections: &[ProgramConnection::with_kafka_keys("kafka.brokerconnect", &["kafka.properties."])],
    required_variables: &[RequiredVariables {
        alternative_key: "kafka.brokerconnect",
        if_missing: WithoutVariable::ConnectsTo("localhost:9092"),
        ..require_one_of(&[SERVERS])
    }],
    first_release_for_kafka_4: &[3, 2],
    // Kafdrop's `KafkaConfiguration` reads neither key, and only recognises the protocol `SSL`.
    ignored_login_keys: &[
        unread("kafka.saslmechanism").use_instead("kafka.properties"),
        unread("kafka.sasl.mechanism").use_instead("kafka.properties"),
    ],
    value_rewrites: &[
        ValueRewrite::Base64("kafka.properties"),
        ValueRewrite::Base64("kafka.truststore"),
        ValueRewrite::Base64("kafka.keystore"),
    ],
    ..DEFAULTS
};
