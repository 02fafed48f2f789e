//! AKHQ, formerly KafkaHQ (tchiotludo/akhq).

use super::table::{maps_prefix, sets_key, unread};
use super::{DEFAULTS, KnownProgram, ProgramConnection, RequiredVariables, WithoutVariable, require_one_of};

const fn cluster_connection(servers_key: &'static str) -> ProgramConnection {
    ProgramConnection::with_kafka_keys(servers_key, &["properties."])
}

const NOT_INDENTED: &str = "The Kafka client only gets the settings that are indented below `properties`.";

pub(crate) const PROGRAM: KnownProgram = KnownProgram {
    name: "AKHQ",
    images: &["akhq", "kafkahq"],
    variables: &[
        sets_key("AKHQ_CONFIGURATION", "akhq.configuration"),
        sets_key("MICRONAUT_CONFIG_FILES", "micronaut.config.files"),
        maps_prefix("AKHQ_CONNECTIONS_", "akhq.connections."),
    ],
    file_extensions: &[".yaml", ".yml"],
    config_paths: &["/app/application.yml"],
    file_variables: &["AKHQ_CONFIGURATION"],
    connections: &[
        cluster_connection("akhq.connections.*.properties.bootstrap.servers"),
        cluster_connection("kafkahq.connections.*.properties.bootstrap.servers"),
    ],
    required_variables: &[RequiredVariables {
        alternative_key: "akhq.configuration",
        if_missing: WithoutVariable::DoesNotUseKafka(
            "It shows no cluster: AKHQ takes its connections from a file, or from this variable.",
        ),
        ..require_one_of(&["AKHQ_CONFIGURATION", "MICRONAUT_CONFIG_FILES"])
    }],
    ineffective_keys: &[
        unread("connections.").use_instead_because(
            "akhq.connections.",
            "It shows no cluster: all of its settings belong below the key akhq.",
        ),
        unread("akhq.connections.*.bootstrap.servers")
            .use_instead_because("properties.bootstrap.servers", NOT_INDENTED),
        unread("akhq.connections.*.security.protocol")
            .use_instead_because("properties.security.protocol", NOT_INDENTED),
    ],
    ..DEFAULTS
};
