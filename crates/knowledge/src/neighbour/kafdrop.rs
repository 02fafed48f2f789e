//! Kafdrop (obsidiandynamics/kafdrop).

use super::{
    KnownProgram, ProgramConnection, RequiredVariables, UNKNOWN, ValueRewrite, WithoutVariable, demand,
};

/// The variable with the brokers' addresses.
pub(super) const SERVERS: &str = "KAFKA_BROKERCONNECT";

/// Spring Boot also binds `kafka.brokerConnect` to a name with an underscore between its words.
pub(super) const SERVERS_IN_WORDS: &str = "KAFKA_BROKER_CONNECT";

pub(crate) const PROGRAM: KnownProgram = KnownProgram {
    name: "Kafdrop",
    images: &["kafdrop"],
    variables: &[
        (SERVERS, "kafka.brokerconnect"),
        (SERVERS_IN_WORDS, "kafka.brokerconnect"),
        ("KAFKA_SECURITYPROTOCOL", "kafka.properties.security.protocol"),
        ("KAFKA_SECURITY_PROTOCOL", "kafka.properties.security.protocol"),
        ("KAFKA_", "kafka."),
        ("SERVER_PORT", "port"),
    ],
    packed: &["kafka.properties"],
    takes_options: true,
    web_port: Some(9000),
    connections: &[ProgramConnection::kafka("kafka.brokerconnect", &["kafka.properties."])],
    demands: &[RequiredVariables {
        or_file: "kafka.brokerconnect",
        without: WithoutVariable::Asks("localhost:9092"),
        ..demand(&[SERVERS])
    }],
    for_kafka_4: &[3, 2],
    // Kafdrop's `KafkaConfiguration` reads neither key, and only recognises the protocol `SSL`.
    ignored: &[("kafka.saslmechanism", "kafka.properties"), ("kafka.sasl.mechanism", "kafka.properties")],
    changes: &[
        ValueRewrite::Base64("kafka.properties"),
        ValueRewrite::Base64("kafka.truststore"),
        ValueRewrite::Base64("kafka.keystore"),
    ],
    ..UNKNOWN
};
