//! kafka_exporter (danielqsj/kafka_exporter), which is configured with command-line options.

use super::login::OwnLoginKeys;
use super::release::ReleaseRange;
use super::{
    KnownProgram, ProgramConnection, ProtocolVersionKey, RefusedSetting, RequiredVariables, SchemeHandling,
    UNKNOWN, WithoutVariable, ZooKeeper, demand,
};

pub(crate) const PROGRAM: KnownProgram = KnownProgram {
    name: "kafka_exporter",
    images: &["kafka-exporter", "kafka_exporter"],
    variables: &[("SASL_USER_PASSWORD", "sasl.password")],
    takes_options: true,
    // danielqsj/kafka_exporter#369
    switches: &["sasl.enabled", "sasl.handshake", "tls.enabled", "tls.insecure-skip-tls-verify"],
    web_port: Some(9308),
    // The client library is sarama.
    scheme: SchemeHandling::Invalid,
    connections: &[ProgramConnection::own(
        "kafka.server",
        OwnLoginKeys {
            switch: "sasl.enabled",
            user: "sasl.username",
            password: "sasl.password",
            mechanism: ("sasl.mechanism", ""),
            tls_switch: "tls.enabled",
            tls: &["tls.ca-file", "tls.cert-file", "tls.key-file"],
        },
    )],
    demands: &[
        RequiredVariables { without: WithoutVariable::Asks("kafka:9092"), ..demand(&["--kafka.server"]) },
        RequiredVariables {
            if_set: Some(("--sasl.enabled", "")),
            releases: ReleaseRange::since(&[1, 3]),
            without: WithoutVariable::Says("invalid sasl mechanism \"\""),
            ..demand(&["--sasl.mechanism"])
        },
    ],
    takes_one_address: true,
    gives_up: "kafka: client has run out of available brokers to talk to",
    refusals: &[RefusedSetting {
        key: "sasl.mechanism",
        values: &["scram-sha-256", "scram-sha-512"],
        releases: ReleaseRange::ALL,
        says: "invalid sasl mechanism",
        instead: "Write scram-sha256 or scram-sha512.",
    }],
    zookeeper: &[ZooKeeper {
        key: Some("use.consumelag.zookeeper"),
        unless_secured: None,
        releases: ReleaseRange::ALL,
        is_content_with_any: false,
        effect: "It reads the offsets of consumer groups from ZooKeeper, and a KRaft cluster has none.",
        instead: "Remove this option: the exporter gets the offsets from the brokers.",
    }],
    protocol: Some(ProtocolVersionKey {
        keys: &["kafka.version"],
        lowest: &[0, 10, 1],
        default: None,
        example: "--kafka.version=2.0.0",
    }),
    ..UNKNOWN
};
