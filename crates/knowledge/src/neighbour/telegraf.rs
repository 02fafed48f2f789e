//! Telegraf's plugins for Kafka (influxdata/telegraf `plugins/common/kafka`).

use super::login::OwnLoginKeys;
use super::release::ReleaseRange;
use super::{DEFAULTS, KnownProgram, ProgramConnection, ProtocolVersionKey, SchemeHandling};

const fn plugin_connection(servers_key: &'static str) -> ProgramConnection {
    ProgramConnection::with_own_keys(
        servers_key,
        OwnLoginKeys {
            sasl_switch: None,
            user: "sasl_username",
            password: "sasl_password",
            mechanism: "sasl_mechanism",
            default_mechanism: Some("PLAIN"),
            tls_switch: None,
            tls: &["enable_tls", "tls_ca", "tls_cert", "tls_key", "tls_server_name", "insecure_skip_verify"],
        },
    )
}

pub(crate) const PROGRAM: KnownProgram = KnownProgram {
    name: "Telegraf",
    images: &["telegraf"],
    file_extensions: &[".conf"],
    config_paths: &["/etc/telegraf/telegraf.conf"],
    // The client library is sarama.
    scheme: SchemeHandling::Invalid,
    connections: &[
        plugin_connection("inputs.kafka_consumer.*.brokers"),
        plugin_connection("outputs.kafka.*.brokers"),
    ],
    protocol_version: Some(ProtocolVersionKey {
        keys: &["version", "kafka_version"],
        lowest_supported: &[0, 11],
        default: Some(("0.10.2.0", ReleaseRange::ALL)),
        example: "version = \"2.8.0\"",
    }),
    // Older releases join consumer groups with requests that Kafka 4 no longer supports, whatever `version` is set to.
    first_release_for_kafka_4: &[1, 29],
    ..DEFAULTS
};
