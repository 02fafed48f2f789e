//! The OpenTelemetry Collector (open-telemetry/opentelemetry-collector-contrib `internal/kafka`).

use super::login::OwnLoginKeys;
use super::{DEFAULTS, KnownProgram, ProgramConnection, ProtocolVersionKey, SchemeHandling};

const fn component_connection(servers_key: &'static str) -> ProgramConnection {
    ProgramConnection::with_own_keys(
        servers_key,
        OwnLoginKeys {
            sasl_switch: None,
            user: "auth.sasl.username",
            password: "auth.sasl.password",
            mechanism: "auth.sasl.mechanism",
            default_mechanism: None,
            tls_switch: None,
            tls: &["tls.", "auth.tls."],
        },
    )
}

/// The contrib distribution, which has all components.
pub(crate) const CONTRIB: KnownProgram = KnownProgram {
    images: &["opentelemetry-collector-contrib"],
    config_paths: &["/etc/otelcol-contrib/config.yaml"],
    ..PROGRAM
};

/// The core distribution, which has few components.
pub(crate) const PROGRAM: KnownProgram = KnownProgram {
    name: "OpenTelemetry Collector",
    images: &["opentelemetry-collector"],
    file_extensions: &[".yaml", ".yml"],
    config_paths: &["/etc/otelcol/config.yaml"],
    // The client library is franz-go, or sarama in older releases.
    scheme: SchemeHandling::Invalid,
    // See `pkg/kgo/client.go` in franz-go.
    has_default_port: true,
    connections: &[component_connection("receivers.*.brokers"), component_connection("exporters.*.brokers")],
    protocol_version: Some(ProtocolVersionKey {
        keys: &["protocol_version"],
        lowest_supported: &[0, 11],
        default: None,
        example: "protocol_version: 2.1.0",
    }),
    ..DEFAULTS
};
