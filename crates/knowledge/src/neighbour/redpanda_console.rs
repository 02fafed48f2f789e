//! Redpanda Console, formerly Kowl (redpanda-data/console), and the exporter kminion (redpanda-data/kminion), which have the same
//! settings for Kafka.

use super::login::OwnLoginKeys;
use super::release::ReleaseRange;
use super::{
    KnownProgram, ProgramConnection, RenamedVariables, RequiredVariables, SchemeHandling, UNKNOWN,
    ValueRewrite, demand,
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
    variables: &[("KAFKA_", "kafka."), ("CONFIG_FILEPATH", "config.filepath")],
    formats: &[".yaml", ".yml"],
    // The examples in Redpanda's documentation write this variable to a file.
    file_variables: &["CONSOLE_CONFIG_FILE"],
    // The client library is franz-go.
    scheme: SchemeHandling::Invalid,
    // See `pkg/kgo/client.go` in franz-go.
    adds_port: true,
    connections: &[ProgramConnection::own(
        "kafka.brokers",
        OwnLoginKeys {
            switch: "kafka.sasl.enabled",
            user: "kafka.sasl.username",
            password: "kafka.sasl.password",
            mechanism: ("kafka.sasl.mechanism", "PLAIN"),
            tls_switch: "kafka.tls.enabled",
            tls: &["kafka.tls.cafilepath", "kafka.tls.certfilepath", "kafka.tls.keyfilepath"],
        },
    )],
    demands: &[RequiredVariables { or_file: "config.filepath", ..demand(&["KAFKA_BROKERS"]) }],
    renamed: &[
        removed_in_3("KAFKA_SCHEMAREGISTRY_", "SCHEMAREGISTRY_"),
        removed_in_3("CONNECT_", "KAFKACONNECT_"),
        added_in_3("SCHEMAREGISTRY_", "KAFKA_SCHEMAREGISTRY_"),
        added_in_3("KAFKACONNECT_", "CONNECT_"),
    ],
    changes: &[ValueRewrite::CommaMakesList],
    unread: &[(
        "kafka.bootstrapservers",
        "kafka.brokers",
        "The console fails to start if its file has an unknown key.",
    )],
    ..UNKNOWN
};

pub(crate) const KMINION: KnownProgram =
    KnownProgram { name: "kminion", images: &["kminion"], renamed: &[], ..PROGRAM };
