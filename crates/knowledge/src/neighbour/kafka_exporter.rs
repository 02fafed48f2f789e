//! kafka_exporter (danielqsj/kafka_exporter), which is configured with command-line options.

use super::facts::when_set;
use super::login::OwnLoginKeys;
use super::release::ReleaseRange;
use super::table::sets_key;
use super::{
    DEFAULTS, KnownProgram, ProgramConnection, ProtocolVersionKey, RefusedSetting, RequiredVariables,
    SchemeHandling, WithoutVariable, ZooKeeperRequirement, require_one_of,
};

pub(crate) const PROGRAM: KnownProgram = KnownProgram {
    name: "kafka_exporter",
    images: &["kafka-exporter", "kafka_exporter"],
    variables: &[sets_key("SASL_USER_PASSWORD", "sasl.password")],
    takes_options: true,
    // These options reject a value such as `=true` (danielqsj/kafka_exporter#369).
    switches: &["sasl.enabled", "sasl.handshake", "tls.enabled", "tls.insecure-skip-tls-verify"],
    web_port: Some(9308),
    // The client library is sarama.
    scheme: SchemeHandling::Invalid,
    connections: &[ProgramConnection::with_own_keys(
        "kafka.server",
        OwnLoginKeys {
            sasl_switch: Some("sasl.enabled"),
            user: "sasl.username",
            password: "sasl.password",
            mechanism: "sasl.mechanism",
            default_mechanism: None,
            tls_switch: Some("tls.enabled"),
            tls: &["tls.ca-file", "tls.cert-file", "tls.key-file"],
        },
    )],
    required_variables: &[
        RequiredVariables {
            if_missing: WithoutVariable::ConnectsTo("kafka:9092"),
            ..require_one_of(&["--kafka.server"])
        },
        RequiredVariables {
            if_set: when_set("--sasl.enabled"),
            releases: ReleaseRange::since(&[1, 3]),
            if_missing: WithoutVariable::FailsWith("invalid sasl mechanism \"\""),
            ..require_one_of(&["--sasl.mechanism"])
        },
    ],
    takes_one_address: true,
    startup_error: "kafka: client has run out of available brokers to talk to",
    refused_settings: &[RefusedSetting {
        key: "sasl.mechanism",
        values: &["scram-sha-256", "scram-sha-512"],
        releases: ReleaseRange::ALL,
        error_message: "invalid sasl mechanism",
        remedy: "Write scram-sha256 or scram-sha512.",
    }],
    needs_zookeeper: &[ZooKeeperRequirement {
        key: Some("use.consumelag.zookeeper"),
        exempting_protocol_key: None,
        releases: ReleaseRange::ALL,
        accepts_any_zookeeper: false,
        effect: "It reads the offsets of consumer groups from ZooKeeper, and a KRaft cluster has none.",
        remedy: "Remove this option: the exporter gets the offsets from the brokers.",
    }],
    protocol_version: Some(ProtocolVersionKey {
        keys: &["kafka.version"],
        lowest_supported: &[0, 10, 1],
        default: None,
        example: "--kafka.version=2.0.0",
    }),
    ..DEFAULTS
};
