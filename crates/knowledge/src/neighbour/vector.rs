//! Vector's source and sink for Kafka (vectordotdev/vector `src/kafka.rs`).

use super::login::OwnLoginKeys;
use super::{DEFAULTS, KnownProgram, ProgramConnection, SchemeHandling, ValueRewrite};

const fn component_connection(servers_key: &'static str) -> ProgramConnection {
    ProgramConnection::with_own_keys(
        servers_key,
        OwnLoginKeys {
            sasl_switch: Some("sasl.enabled"),
            user: "sasl.username",
            password: "sasl.password",
            mechanism: "sasl.mechanism",
            default_mechanism: Some("GSSAPI"),
            tls_switch: Some("tls.enabled"),
            tls: &["tls.ca_file", "tls.crt_file", "tls.key_file"],
        },
    )
}

pub(crate) const PROGRAM: KnownProgram = KnownProgram {
    name: "Vector",
    images: &["timberio/vector"],
    file_extensions: &[".toml", ".yaml", ".yml"],
    config_paths: &["/etc/vector/vector.toml", "/etc/vector/vector.yaml", "/etc/vector/vector.yml"],
    // The client library is librdkafka.
    scheme: SchemeHandling::MustMatch,
    connections: &[
        component_connection("sources.*.bootstrap_servers"),
        component_connection("sinks.*.bootstrap_servers"),
    ],
    value_rewrites: &[ValueRewrite::DollarInFile],
    ..DEFAULTS
};
