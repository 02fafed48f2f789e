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

/// The image with the components of all contributors.
pub(crate) const CONTRIB: KnownProgram = KnownProgram {
    images: &["opentelemetry-collector-contrib"],
    files: &["/etc/otelcol-contrib/config.yaml"],
    ..PROGRAM
};

/// The image with a few components.
pub(crate) const PROGRAM: KnownProgram = KnownProgram {
    name: "OpenTelemetry Collector",
    images: &["opentelemetry-collector"],
    formats: &[".yaml", ".yml"],
    files: &["/etc/otelcol/config.yaml"],
    // franz-go, earlier sarama
    scheme: SchemeHandling::Invalid,
    // franz-go, `pkg/kgo/client.go`.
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
