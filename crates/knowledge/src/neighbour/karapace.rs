//! Karapace, Aiven's schema registry and REST proxy (Aiven-Open/karapace `config.py`, `start.sh`).

use super::release::ReleaseRange;
use super::{
    KnownProgram, ProgramConnection, ProgramTopic, RenamedVariables, RequiredVariables, SchemeHandling,
    TopicCreationTime, UNKNOWN, WithoutVariable, WorkerGroup, demand,
};

/// The variable with the brokers' addresses.
pub(super) const SERVERS: &str = "KARAPACE_BOOTSTRAP_URI";

const REGISTRY_SERVERS: &str = "KARAPACE_REGISTRY_BOOTSTRAP_URI";
const REST_SERVERS: &str = "KARAPACE_REST_BOOTSTRAP_URI";

const BEFORE_5: ReleaseRange = ReleaseRange::before(&[5]);
const SINCE_5: ReleaseRange = ReleaseRange::since(&[5]);

pub const PROGRAM: KnownProgram = KnownProgram {
    name: "Karapace",
    images: &["karapace"],
    variables: &[
        (SERVERS, "bootstrap.uri"),
        ("KARAPACE_ADVERTISED_HOSTNAME", "advertised.hostname"),
        ("KARAPACE_GROUP_ID", "group.id"),
        ("KARAPACE_TOPIC_NAME", "topic.name"),
        // Up to 4.x, the start script also accepts variables for the registry or the REST proxy alone.
        (REGISTRY_SERVERS, "bootstrap.uri"),
        (REST_SERVERS, "bootstrap.uri"),
        ("KARAPACE_REGISTRY_ADVERTISED_HOSTNAME", "advertised.hostname"),
        ("KARAPACE_REGISTRY_GROUP_ID", "group.id"),
        ("KARAPACE_REGISTRY_TOPIC_NAME", "topic.name"),
        ("KARAPACE_", ""),
    ],
    web_port: Some(8081),
    own_host: Some(("KARAPACE_HOST", "127.0.0.1")),
    scheme: SchemeHandling::Unknown,
    connections: &[ProgramConnection::kafka("bootstrap.uri", &[""])],
    demands: &[
        RequiredVariables {
            releases: BEFORE_5,
            without: WithoutVariable::Asks("127.0.0.1:9092"),
            ..demand(&[SERVERS, REGISTRY_SERVERS, REST_SERVERS])
        },
        RequiredVariables {
            releases: SINCE_5,
            without: WithoutVariable::Asks("kafka:29092"),
            ..demand(&[SERVERS])
        },
    ],
    renamed: &[
        RenamedVariables { from: REGISTRY_SERVERS, to: SERVERS, releases: SINCE_5 },
        RenamedVariables { from: REST_SERVERS, to: SERVERS, releases: SINCE_5 },
    ],
    topics: &[ProgramTopic { created: TopicCreationTime::Always, key: "replication.factor", default: None }],
    port_variables: &[
        ("KARAPACE_PORT", ReleaseRange::ALL),
        ("KARAPACE_REGISTRY_PORT", ReleaseRange::ALL),
        ("KARAPACE_REST_PORT", BEFORE_5),
    ],
    group: Some(WorkerGroup {
        what: "one schema registry",
        id: ("group.id", Some("schema-registry")),
        topics: &[("topic.name", Some("_schemas"))],
        host: "advertised.hostname",
        unreachable: "New schemas can only be registered on the leader, because the others cannot forward requests \
             to it.",
        plugins: &[],
        differs: &[],
    }),
    ..UNKNOWN
};

/// Returns `true` if a container only runs the REST proxy, which joins no group. `is_on` tells whether a boolean setting is true.
pub fn is_only_proxy<'w>(mut command: impl Iterator<Item = &'w str>, is_on: impl Fn(&str) -> bool) -> bool {
    !is_on("karapace.registry")
        && (is_on("karapace.rest") || command.any(|word| matches!(word, "rest" | "karapace.kafka_rest_apis")))
}
