//! Filebeat and the other Beats (elastic/beats `libbeat/outputs/kafka`).

use super::login::OwnLoginKeys;
use super::release::ReleaseRange;
use super::table::unread;
use super::{DEFAULTS, KnownProgram, ProgramConnection, ProtocolVersionKey, RefusedSetting, SchemeHandling};

pub(crate) const PROGRAM: KnownProgram = KnownProgram {
    name: "Beats",
    images: &["filebeat", "metricbeat", "packetbeat", "heartbeat", "auditbeat"],
    file_extensions: &[".yml", ".yaml"],
    config_paths: &[
        "/usr/share/filebeat/filebeat.yml",
        "/usr/share/metricbeat/metricbeat.yml",
        "/usr/share/packetbeat/packetbeat.yml",
        "/usr/share/heartbeat/heartbeat.yml",
        "/usr/share/auditbeat/auditbeat.yml",
    ],
    // The client library is sarama.
    scheme: SchemeHandling::Invalid,
    connections: &[
        ProgramConnection::with_own_keys(
            "output.kafka.hosts",
            OwnLoginKeys {
                sasl_switch: None,
                user: "output.kafka.username",
                password: "output.kafka.password",
                mechanism: "output.kafka.sasl.mechanism",
                default_mechanism: Some("PLAIN"),
                tls_switch: None,
                tls: &["output.kafka.ssl."],
            },
        ),
        // See `filebeat/input/kafka`.
        ProgramConnection::with_own_keys(
            "filebeat.inputs.*.hosts",
            OwnLoginKeys {
                sasl_switch: None,
                user: "username",
                password: "password",
                mechanism: "sasl.mechanism",
                default_mechanism: Some("PLAIN"),
                tls_switch: None,
                tls: &["ssl."],
            },
        ),
    ],
    // See `libbeat/common/kafka/version.go`. Later releases have a newer sarama (elastic/beats#41654).
    refused_settings: &[RefusedSetting {
        key: "output.kafka.version",
        values: &["2.7", "2.7.", "2.8", "2.8.", "3.", "4."],
        releases: ReleaseRange::before(&[8, 18]),
        error_message: "unknown/unsupported kafka version",
        remedy: "Remove the setting: newer brokers also understand the default version.",
    }],
    ignored_login_keys: &[
        unread("output.kafka.sasl.username").use_instead("output.kafka.username"),
        unread("output.kafka.sasl.password").use_instead("output.kafka.password"),
    ],
    protocol_version: Some(ProtocolVersionKey {
        keys: &["output.kafka.version"],
        lowest_supported: &[0, 11],
        default: None,
        example: "version: \"2.1.0\"",
    }),
    ..DEFAULTS
};
