//! Redpanda Console, earlier Kowl (redpanda-data/console), and the exporter kminion (redpanda-data/kminion), which have the same
//! settings for Kafka.

use super::login::OwnLoginKeys;
use super::release::ReleaseRange;
use super::{
    KnownProgram, ProgramConnection, RenamedVariables, RequiredVariables, SchemeHandling, UNKNOWN,
    ValueRewrite, demand,
};

/// Release 3 moved these settings (`CHANGELOG.md`), and with them their variables.
const fn moved(from: &'static str, to: &'static str) -> RenamedVariables {
    RenamedVariables { from, to, releases: ReleaseRange::since(&[3]) }
}

const fn not_yet(from: &'static str, to: &'static str) -> RenamedVariables {
    RenamedVariables { from, to, releases: ReleaseRange::before(&[3]) }
}

/// Redpanda Console.
pub(crate) const PROGRAM: KnownProgram = KnownProgram {
    name: "Redpanda Console",
    images: &["redpandadata/console", "vectorized/console", "kowl"],
    variables: &[("KAFKA_", "kafka."), ("CONFIG_FILEPATH", "config.filepath")],
    formats: &[".yaml", ".yml"],
    // The examples of its documentation write this one to a file.
    file_variables: &["CONSOLE_CONFIG_FILE"],
    // franz-go
    scheme: SchemeHandling::Invalid,
    // franz-go, `pkg/kgo/client.go`.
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
        moved("KAFKA_SCHEMAREGISTRY_", "SCHEMAREGISTRY_"),
        moved("CONNECT_", "KAFKACONNECT_"),
        not_yet("SCHEMAREGISTRY_", "KAFKA_SCHEMAREGISTRY_"),
        not_yet("KAFKACONNECT_", "CONNECT_"),
    ],
    changes: &[ValueRewrite::CommaMakesList],
    unread: &[(
        "kafka.bootstrapservers",
        "kafka.brokers",
        "The console fails to start if its file has an unknown key.",
    )],
    ..UNKNOWN
};

/// kminion.
pub(crate) const KMINION: KnownProgram =
    KnownProgram { name: "kminion", images: &["kminion"], renamed: &[], ..PROGRAM };
