//! Karapace, Aiven's schema registry and REST proxy (Aiven-Open/karapace `config.py`, `start.sh`).

use super::release::ReleaseRange;
use super::table::{NO_PREFIX, maps_prefix, sets_key, with_default};
use super::{
    DEFAULTS, KnownProgram, ProgramConnection, ProgramTopic, RenamedVariables, RequiredVariables,
    SchemeHandling, TopicCreationTime, WithoutVariable, WorkerGroup, require_one_of,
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
        sets_key(SERVERS, "bootstrap.uri"),
        sets_key("KARAPACE_ADVERTISED_HOSTNAME", "advertised.hostname"),
        sets_key("KARAPACE_GROUP_ID", "group.id"),
        sets_key("KARAPACE_TOPIC_NAME", "topic.name"),
        // Up to 4.x, the start script also accepts variables for the registry or the REST proxy alone.
        sets_key(REGISTRY_SERVERS, "bootstrap.uri"),
        sets_key(REST_SERVERS, "bootstrap.uri"),
        sets_key("KARAPACE_REGISTRY_ADVERTISED_HOSTNAME", "advertised.hostname"),
        sets_key("KARAPACE_REGISTRY_GROUP_ID", "group.id"),
        sets_key("KARAPACE_REGISTRY_TOPIC_NAME", "topic.name"),
        maps_prefix("KARAPACE_", NO_PREFIX),
    ],
    web_port: Some(8081),
    // By default, Karapace only listens on the loopback address.
    listen_host_variable: Some(("KARAPACE_HOST", "127.0.0.1")),
    scheme: SchemeHandling::Unknown,
    connections: &[ProgramConnection::with_kafka_keys("bootstrap.uri", &[NO_PREFIX])],
    required_variables: &[
        RequiredVariables {
            releases: BEFORE_5,
            if_missing: WithoutVariable::ConnectsTo("127.0.0.1:9092"),
            ..require_one_of(&[SERVERS, REGISTRY_SERVERS, REST_SERVERS])
        },
        RequiredVariables {
            releases: SINCE_5,
            if_missing: WithoutVariable::ConnectsTo("kafka:29092"),
            ..require_one_of(&[SERVERS])
        },
    ],
    renamed_variables: &[
        RenamedVariables { from: REGISTRY_SERVERS, to: SERVERS, releases: SINCE_5 },
        RenamedVariables { from: REST_SERVERS, to: SERVERS, releases: SINCE_5 },
    ],
    topics: &[ProgramTopic {
        created: TopicCreationTime::Always,
        factor_key: "replication.factor",
        default_factor: None,
    }],
    port_variables: &[
        ("KARAPACE_PORT", ReleaseRange::ALL),
        ("KARAPACE_REGISTRY_PORT", ReleaseRange::ALL),
        ("KARAPACE_REST_PORT", BEFORE_5),
    ],
    group: Some(WorkerGroup {
        description: "one schema registry",
        id: with_default("group.id", "schema-registry"),
        topics: &[with_default("topic.name", "_schemas")],
        advertised_host_key: "advertised.hostname",
        unreachable_effect: "New schemas can only be registered on the leader, because the others cannot forward requests \
             to it.",
        plugin_folders: &[],
        distinguishing_keys: &[],
    }),
    ..DEFAULTS
};

/// Returns `true` if a container only runs the REST proxy, which joins no group. `is_enabled` tells whether a boolean setting is true.
pub fn is_only_proxy<'w>(
    mut command: impl Iterator<Item = &'w str>,
    is_enabled: impl Fn(&str) -> bool,
) -> bool {
    if is_enabled("karapace.registry") {
        return false;
    }
    is_enabled("karapace.rest") || command.any(|word| matches!(word, "rest" | "karapace.kafka_rest_apis"))
}
