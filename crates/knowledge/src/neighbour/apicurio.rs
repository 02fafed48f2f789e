//! Apicurio Registry (Apicurio/apicurio-registry). It only needs Kafka for the `kafkasql` storage.

use super::facts::{when_contains, when_set};
use super::release::ReleaseRange;
use super::table::{maps_prefix, sets_key};
use super::{
    DEFAULTS, KnownProgram, ProgramConnection, RenamedVariables, RequiredVariables, WithoutVariable,
    require_one_of,
};

const SINCE_3: ReleaseRange = ReleaseRange::since(&[3]);

const SERVERS: &str = "APICURIO_KAFKASQL_BOOTSTRAP_SERVERS";

pub(crate) const PROGRAM: KnownProgram = KnownProgram {
    name: "Apicurio Registry",
    images: &["apicurio-registry", "apicurio-registry-kafkasql"],
    variables: &[
        sets_key("KAFKA_BOOTSTRAP_SERVERS", "kafka.bootstrap.servers"),
        sets_key("KAFKA_SECURITY_PROTOCOL", "kafka.security.protocol"),
        sets_key("ENABLE_KAFKA_SASL", "kafka.sasl.enabled"),
        maps_prefix("APICURIO_", "apicurio."),
        maps_prefix("REGISTRY_KAFKA_", "kafka.registry."),
    ],
    connections: &[
        ProgramConnection::with_opaque_login(
            "apicurio.kafkasql.bootstrap.servers",
            &["apicurio.kafkasql.security."],
        ),
        ProgramConnection::with_opaque_login(
            "kafka.bootstrap.servers",
            &["kafka.security.protocol", "kafka.sasl.enabled", "kafka.registry."],
        ),
    ],
    required_variables: &[
        RequiredVariables {
            if_set: when_set(SERVERS),
            releases: SINCE_3,
            if_missing: WithoutVariable::DoesNotUseKafka(
                "Unless this variable is `kafkasql`, the registry keeps its data in a database (`sql`).",
            ),
            ..require_one_of(&["APICURIO_STORAGE_KIND"])
        },
        RequiredVariables {
            if_set: when_contains("APICURIO_STORAGE_KIND", "kafkasql"),
            releases: SINCE_3,
            if_missing: WithoutVariable::ConnectsTo("localhost:9092"),
            ..require_one_of(&[SERVERS])
        },
    ],
    renamed_variables: &[
        RenamedVariables { from: "KAFKA_BOOTSTRAP_SERVERS", to: SERVERS, releases: SINCE_3 },
        RenamedVariables {
            from: SERVERS,
            to: "KAFKA_BOOTSTRAP_SERVERS",
            releases: ReleaseRange::before(&[3]),
        },
    ],
    ..DEFAULTS
};
