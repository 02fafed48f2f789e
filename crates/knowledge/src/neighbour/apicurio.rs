//! Apicurio Registry (Apicurio/apicurio-registry). It needs Kafka only for the storage `kafkasql`.

use super::release::Releases;
use super::{Connection, Demand, Program, Renamed, UNKNOWN, Without, demand};

const SINCE_3: Releases = Releases::since(&[3]);

const SERVERS: &str = "APICURIO_KAFKASQL_BOOTSTRAP_SERVERS";

/// The facts.
pub(crate) const PROGRAM: Program = Program {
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
        Connection::elsewhere("apicurio.kafkasql.bootstrap.servers", &["apicurio.kafkasql.security."]),
        Connection::elsewhere(
            "kafka.bootstrap.servers",
            &["kafka.security.protocol", "kafka.sasl.enabled", "kafka.registry."],
        ),
    ],
    demands: &[
        Demand {
            if_set: Some((SERVERS, "")),
            releases: SINCE_3,
            without: Without::Ignores(
                "Unless this variable is `kafkasql`, the registry keeps its data in a database (`sql`).",
            ),
            ..demand(&["APICURIO_STORAGE_KIND"])
        },
        Demand {
            if_set: Some(("APICURIO_STORAGE_KIND", "kafkasql")),
            releases: SINCE_3,
            without: Without::Asks("localhost:9092"),
            ..demand(&[SERVERS])
        },
    ],
    renamed: &[
        Renamed { from: "KAFKA_BOOTSTRAP_SERVERS", to: SERVERS, releases: SINCE_3 },
        Renamed { from: SERVERS, to: "KAFKA_BOOTSTRAP_SERVERS", releases: Releases::before(&[3]) },
    ],
    ..UNKNOWN
};
