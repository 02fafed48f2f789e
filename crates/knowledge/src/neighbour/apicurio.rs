//! Apicurio Registry (Apicurio/apicurio-registry). It only needs Kafka for the `kafkasql` storage.

use super::release::ReleaseRange;
use super::{
    KnownProgram, ProgramConnection, RenamedVariables, RequiredVariables, UNKNOWN, WithoutVariable, demand,
};

const SINCE_3: ReleaseRange = ReleaseRange::since(&[3]);

const SERVERS: &str = "APICURIO_KAFKASQL_BOOTSTRAP_SERVERS";

pub(crate) const PROGRAM: KnownProgram = KnownProgram {
    name: "Apicurio Registry",
    images: &["apicurio-registry", "apicurio-registry-kafkasql"],
    variables: &[
        ("KAFKA_BOOTSTRAP_SERVERS", "kafka.bootstrap.servers"),
        ("KAFKA_SECURITY_PROTOCOL", "kafka.security.protocol"),
        ("ENABLE_KAFKA_SASL", "kafka.sasl.enabled"),
        ("APICURIO_", "apicurio."),
        ("REGISTRY_KAFKA_", "kafka.registry."),
    ],
    connections: &[
        ProgramConnection::elsewhere("apicurio.kafkasql.bootstrap.servers", &["apicurio.kafkasql.security."]),
        ProgramConnection::elsewhere(
            "kafka.bootstrap.servers",
            &["kafka.security.protocol", "kafka.sasl.enabled", "kafka.registry."],
        ),
    ],
    demands: &[
        RequiredVariables {
            if_set: Some((SERVERS, "")),
            releases: SINCE_3,
            without: WithoutVariable::Ignores(
                "Unless this variable is `kafkasql`, the registry keeps its data in a database (`sql`).",
            ),
            ..demand(&["APICURIO_STORAGE_KIND"])
        },
        RequiredVariables {
            if_set: Some(("APICURIO_STORAGE_KIND", "kafkasql")),
            releases: SINCE_3,
            without: WithoutVariable::Asks("localhost:9092"),
            ..demand(&[SERVERS])
        },
    ],
    renamed: &[
        RenamedVariables { from: "KAFKA_BOOTSTRAP_SERVERS", to: SERVERS, releases: SINCE_3 },
        RenamedVariables {
            from: SERVERS,
            to: "KAFKA_BOOTSTRAP_SERVERS",
            releases: ReleaseRange::before(&[3]),
        },
    ],
    ..UNKNOWN
};
