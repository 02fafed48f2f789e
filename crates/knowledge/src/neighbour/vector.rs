//! Vector's source and sink for Kafka (vectordotdev/vector `src/kafka.rs`).

use super::login::Own;
use super::{Change, Connection, Program, Scheme, UNKNOWN};

const fn component(servers: &'static str) -> Connection {
    Connection::own(
        servers,
        Own {
            switch: "sasl.enabled",
            user: "sasl.username",
            password: "sasl.password",
            mechanism: ("sasl.mechanism", "GSSAPI"),
            tls_switch: "tls.enabled",
            tls: &["tls.ca_file", "tls.crt_file", "tls.key_file"],
        },
    )
}

/// The facts.
pub(crate) const PROGRAM: Program = Program {
    name: "Vector",
    images: &["timberio/vector"],
    formats: &[".toml", ".yaml", ".yml"],
    files: &["/etc/vector/vector.toml", "/etc/vector/vector.yaml", "/etc/vector/vector.yml"],
    // librdkafka
    scheme: Scheme::MustMatch,
    connections: &[component("sources.*.bootstrap_servers"), component("sinks.*.bootstrap_servers")],
    changes: &[Change::DollarInFile],
    ..UNKNOWN
};
