//! The OpenTelemetry Collector (open-telemetry/opentelemetry-collector-contrib `internal/kafka`).

use super::login::OwnLoginKeys;
use super::{KnownProgram, ProgramConnection, ProtocolVersionKey, SchemeHandling, UNKNOWN};

const fn component(servers: &'static str) -> ProgramConnection {
    ProgramConnection::own(
        servers,
        OwnLoginKeys {
            switch: "",
            user: "auth.sasl.username",
            password: "auth.sasl.password",
            mechanism: ("auth.sasl.mechanism", ""),
            tls_switch: "",
            tls: &["tls.", "auth.tls."],
        },
    )
}

/// The contrib distribution, which has all components.
pub(crate) const CONTRIB: KnownProgram = KnownProgram {
    images: &["opentelemetry-collector-contrib"],
    files: &["/etc/otelcol-contrib/config.yaml"],
    ..PROGRAM
};

/// The core distribution, which has few components.
pub(crate) const PROGRAM: KnownProgram = KnownProgram {
    name: "OpenTelemetry Collector",
    images: &["opentelemetry-collector"],
    formats: &[".yaml", ".yml"],
    files: &["/etc/otelcol/config.yaml"],
    // The client library is franz-go, or sarama in older releases.
    scheme: SchemeHandling::Invalid,
    // See `pkg/kgo/client.go` in franz-go.
    adds_port: true,
    connections: &[component("receivers.*.brokers"), component("exporters.*.brokers")],
    protocol: Some(ProtocolVersionKey {
        keys: &["protocol_version"],
        lowest: &[0, 11],
        default: None,
        example: "protocol_version: 2.1.0",
    }),
    ..UNKNOWN
};
