//! AKHQ, formerly KafkaHQ (tchiotludo/akhq).

use super::{KnownProgram, ProgramConnection, RequiredVariables, UNKNOWN, WithoutVariable, demand};

const fn connection(servers: &'static str) -> ProgramConnection {
    ProgramConnection::kafka(servers, &["properties."])
}

const NOT_INDENTED: &str = "The Kafka client only gets the settings that are indented below `properties`.";

pub(crate) const PROGRAM: KnownProgram = KnownProgram {
    name: "AKHQ",
    images: &["akhq", "kafkahq"],
    variables: &[
        ("AKHQ_CONFIGURATION", "akhq.configuration"),
        ("MICRONAUT_CONFIG_FILES", "micronaut.config.files"),
        ("AKHQ_CONNECTIONS_", "akhq.connections."),
    ],
    formats: &[".yaml", ".yml"],
    files: &["/app/application.yml"],
    file_variables: &["AKHQ_CONFIGURATION"],
    connections: &[
        connection("akhq.connections.*.properties.bootstrap.servers"),
        connection("kafkahq.connections.*.properties.bootstrap.servers"),
    ],
    demands: &[RequiredVariables {
        or_file: "akhq.configuration",
        without: WithoutVariable::Ignores(
            "It shows no cluster: AKHQ takes its connections from a file, or from this variable.",
        ),
        ..demand(&["AKHQ_CONFIGURATION", "MICRONAUT_CONFIG_FILES"])
    }],
    unread: &[
        (
            "connections.",
            "akhq.connections.",
            "It shows no cluster: all of its settings belong below the key akhq.",
        ),
        ("akhq.connections.*.bootstrap.servers", "properties.bootstrap.servers", NOT_INDENTED),
        ("akhq.connections.*.security.protocol", "properties.security.protocol", NOT_INDENTED),
    ],
    ..UNKNOWN
};
