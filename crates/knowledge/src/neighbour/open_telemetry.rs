//! The OpenTelemetry Collector (open-telemetry/opentelemetry-collector-contrib `internal/kafka`).

use super::login::Own;
use super::{Connection, Program, Protocol, Scheme, UNKNOWN};

const fn component(servers: &'static str) -> Connection {
    Connection::own(
        servers,
        Own {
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
pub(crate) const CONTRIB: Program = Program {
    images: &["opentelemetry-collector-contrib"],
    files: &["/etc/otelcol-contrib/config.yaml"],
    ..PROGRAM
};

/// The image with a few components.
pub(crate) const PROGRAM: Program = Program {
    name: "OpenTelemetry Collector",
    images: &["opentelemetry-collector"],
    formats: &[".yaml", ".yml"],
    files: &["/etc/otelcol/config.yaml"],
    // franz-go, earlier sarama
    scheme: Scheme::Invalid,
    // franz-go, `pkg/kgo/client.go`.
    adds_port: true,
    connections: &[component("receivers.*.brokers"), component("exporters.*.brokers")],
    protocol: Some(Protocol {
        keys: &["protocol_version"],
        lowest: &[0, 11],
        default: None,
        example: "protocol_version: 2.1.0",
    }),
    ..UNKNOWN
};
