//! Redpanda Console, formerly Kowl (redpanda-data/console), and the exporter kminion (redpanda-data/kminion), which have the same
//! settings for Kafka.

use super::login::OwnLoginKeys;
use super::release::ReleaseRange;
use super::table::{maps_prefix, sets_key, unread};
use super::{
    DEFAULTS, KnownProgram, ProgramConnection, RenamedVariables, RequiredVariables, SchemeHandling,
    ValueRewrite, require_one_of,
};

/// Variables that release 3 no longer reads, because it moved their settings (see its `CHANGELOG.md`).
const fn removed_in_3(from: &'static str, to: &'static str) -> RenamedVariables {
    RenamedVariables { from, to, releases: ReleaseRange::since(&[3]) }
}

/// Variables that releases before 3 do not read yet.
const fn added_in_3(from: &'static str, to: &'static str) -> RenamedVariables {
    RenamedVariables { from, to, releases: ReleaseRange::before(&[3]) }
}

pub(crate) const PROGRAM: KnownProgram = KnownProgram {
    name: "Redpanda Console",
    images: &["redpandadata/console", "vectorized/console", "kowl"],
    variables: &[maps_prefix("KAFKA_", "kafka."), sets_key("CONFIG_FILEPATH", "config.filepath")],
    file_extensions: &[".yaml", ".yml"],
    // The examples in Redpanda's documentation write this variable to a file.
    file_variables: &["CONSOLE_CONFIG_FILE"],
    // The client library is franz-go.
    scheme: SchemeHandling::Invalid,
    // See `pkg/kgo/client.go` in franz-go.
    has_default_port: true,
    connections: &[ProgramConnection::with_own_keys(
        "kafka.brokers",
        OwnLoginKeys {
            sasl_switch: Some("kafka.sasl.enabled"),
            user: "kafka.sasl.username",
            password: "kafka.sasl.password",
            mechanism: "kafka.sasl.mechanism",
            default_mechanism: Some("PLAIN"),
            tls_switch: Some("kafka.tls.enabled"),
            tls: &["kafka.tls.cafilepath", "kafka.tls.certfilepath", "kafka.tls.keyfilepath"],
        },
    )],
    required_variables: &[RequiredVariables {
        alternative_key: "config.filepath",
        ..require_one_of(&["KAFKA_BROKERS"])
    }],
    renamed_variables: &[
        removed_in_3("KAFKA_SCHEMAREGISTRY_", "SCHEMAREGISTRY_"),
        removed_in_3("CONNECT_", "KAFKACONNECT_"),
        added_in_3("SCHEMAREGISTRY_", "KAFKA_SCHEMAREGISTRY_"),
        added_in_3("KAFKACONNECT_", "CONNECT_"),
    ],
    value_rewrites: &[ValueRewrite::CommaMakesList],
    ineffective_keys: &[unread("kafka.bootstrapservers")
        .use_instead_because("kafka.brokers", "The console fails to start if its file has an unknown key.")],
    ..DEFAULTS
};

pub(crate) const KMINION: KnownProgram =
    KnownProgram { name: "kminion", images: &["kminion"], renamed_variables: &[], ..PROGRAM };
