//! Vector's source and sink for Kafka (vectordotdev/vector `src/kafka.rs`).

use super::login::OwnLoginKeys;
use super::{KnownProgram, ProgramConnection, SchemeHandling, UNKNOWN, ValueRewrite};

const fn component(servers: &'static str) -> ProgramConnection {
    ProgramConnection::own(
        servers,
        OwnLoginKeys {
            switch: "sasl.enabled",
            user: "sasl.username",
            password: "sasl.password",
            mechanism: ("sasl.mechanism", "GSSAPI"),
            tls_switch: "tls.enabled",
            tls: &["tls.ca_file", "tls.crt_file", "tls.key_file"],
        },
    )
}

pub(crate) const PROGRAM: KnownProgram = KnownProgram {
    name: "Vector",
    images: &["timberio/vector"],
    formats: &[".toml", ".yaml", ".yml"],
    files: &["/etc/vector/vector.toml", "/etc/vector/vector.yaml", "/etc/vector/vector.yml"],
    // The client library is librdkafka.
    scheme: SchemeHandling::MustMatch,
    connections: &[component("sources.*.bootstrap_servers"), component("sinks.*.bootstrap_servers")],
    changes: &[ValueRewrite::DollarInFile],
    ..UNKNOWN
};
