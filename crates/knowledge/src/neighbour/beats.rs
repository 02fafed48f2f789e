//! Filebeat and the other Beats (elastic/beats `libbeat/outputs/kafka`).

use super::login::OwnLoginKeys;
use super::release::ReleaseRange;
use super::{KnownProgram, ProgramConnection, ProtocolVersionKey, RefusedSetting, SchemeHandling, UNKNOWN};

pub(crate) const PROGRAM: KnownProgram = KnownProgram {
    name: "Beats",
    images: &["filebeat", "metricbeat", "packetbeat", "heartbeat", "auditbeat"],
    formats: &[".yml", ".yaml"],
    files: &[
        "/usr/share/filebeat/filebeat.yml",
        "/usr/share/metricbeat/metricbeat.yml",
        "/usr/share/packetbeat/packetbeat.yml",
        "/usr/share/heartbeat/heartbeat.yml",
        "/usr/share/auditbeat/auditbeat.yml",
    ],
    // The client library is sarama.
    scheme: SchemeHandling::Invalid,
    connections: &[
        ProgramConnection::own(
            "output.kafka.hosts",
            OwnLoginKeys {
                switch: "",
                user: "output.kafka.username",
                password: "output.kafka.password",
                mechanism: ("output.kafka.sasl.mechanism", "PLAIN"),
                tls_switch: "",
                tls: &["output.kafka.ssl."],
            },
        ),
        // See `filebeat/input/kafka`.
        ProgramConnection::own(
            "filebeat.inputs.*.hosts",
            OwnLoginKeys {
                switch: "",
                user: "username",
                password: "password",
                mechanism: ("sasl.mechanism", "PLAIN"),
                tls_switch: "",
                tls: &["ssl."],
            },
        ),
    ],
    // See `libbeat/common/kafka/version.go`. Later releases have a newer sarama (elastic/beats#41654).
    refusals: &[RefusedSetting {
        key: "output.kafka.version",
        values: &["2.7", "2.7.", "2.8", "2.8.", "3.", "4."],
        releases: ReleaseRange::before(&[8, 18]),
        says: "unknown/unsupported kafka version",
        instead: "Remove the setting: newer brokers also understand the default version.",
    }],
    ignored: &[
        ("output.kafka.sasl.username", "output.kafka.username"),
        ("output.kafka.sasl.password", "output.kafka.password"),
    ],
    protocol: Some(ProtocolVersionKey {
        keys: &["output.kafka.version"],
        lowest: &[0, 11],
        default: None,
        example: "version: \"2.1.0\"",
    }),
    ..UNKNOWN
};
