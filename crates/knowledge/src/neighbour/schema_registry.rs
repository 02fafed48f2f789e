//! Confluent's Schema Registry (confluentinc/schema-registry, confluentinc/schema-registry-images).

use super::clients::all_clients;
use super::facts::EVERY_VALUE;
use super::release::ReleaseRange;
use super::table::{NO_PREFIX, maps_prefix, sets_key, unread, with_default};
use super::{
    DEFAULTS, KnownProgram, ProgramConnection, ProgramTopic, PropertiesParser, RefusedSetting,
    RequiredVariables, SchemeHandling, TopicCreationTime, WithoutVariable, WorkerGroup, ZooKeeperRequirement,
    require_one_of,
};

const LOOKS_FOR_ZOOKEEPER: ZooKeeperRequirement = ZooKeeperRequirement {
    key: Some("kafkastore.connection.url"),
    exempting_protocol_key: None,
    releases: ReleaseRange::before(&[8]),
    accepts_any_zookeeper: true,
    effect: "The container waits 40 seconds for ZooKeeper, then exits.",
    remedy: "Remove it, and set SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS to the brokers' address.",
};

/// Schema Registry in Confluent's image, or configured with a property file.
pub(crate) const PROGRAM: KnownProgram = KnownProgram {
    name: "Schema Registry",
    images: &["cp-schema-registry"],
    identifying_variables: &["SCHEMA_REGISTRY_KAFKASTORE_"],
    identifying_keys: &["kafkastore.", "schema.registry.group.id"],
    parser: PropertiesParser::Java,
    clients: &[all_clients("kafkastore.")],
    variables: &[maps_prefix("SCHEMA_REGISTRY_", NO_PREFIX)],
    java_options_variable: "SCHEMA_REGISTRY_OPTS",
    web_port: Some(8081),
    scheme: SchemeHandling::MustMatch,
    connections: &[ProgramConnection::with_kafka_keys("kafkastore.bootstrap.servers", &["kafkastore."])],
    required_variables: &[
        require_one_of(&["SCHEMA_REGISTRY_HOST_NAME"]),
        require_one_of(&[
            "SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS",
            "SCHEMA_REGISTRY_KAFKASTORE_CONNECTION_URL",
        ]),
    ],
    refused_settings: &[RefusedSetting {
        key: "port",
        values: EVERY_VALUE,
        releases: ReleaseRange::ALL,
        error_message: "PORT is deprecated. Please use SCHEMA_REGISTRY_LISTENERS instead",
        remedy: "Remove it, and set SCHEMA_REGISTRY_LISTENERS to http://0.0.0.0:8081.",
    }],
    // See `KafkaStore.createSchemaTopic`.
    topics: &[ProgramTopic {
        created: TopicCreationTime::CappedAtBrokerCount,
        factor_key: "kafkastore.topic.replication.factor",
        default_factor: Some(3),
    }],
    ignored_login_keys: &[unread("security.protocol").use_instead("kafkastore.security.protocol")],
    needs_zookeeper: &[
        LOOKS_FOR_ZOOKEEPER,
        ZooKeeperRequirement {
            // With `PLAINTEXT`, the image's startup check ignores the bootstrap servers.
            exempting_protocol_key: Some("kafkastore.security.protocol"),
            releases: ReleaseRange::since(&[8]),
            accepts_any_zookeeper: false,
            effect: "The container exits immediately with `Bootstrap servers should be provided`.",
            ..LOOKS_FOR_ZOOKEEPER
        },
    ],
    group: Some(WorkerGroup {
        description: "one Schema Registry",
        id: with_default("schema.registry.group.id", "schema-registry"),
        topics: &[with_default("kafkastore.topic", "_schemas")],
        advertised_host_key: "host.name",
        unreachable_effect: "New schemas can only be registered on the leader: the others fail with `Error while \
             forwarding register schema request to the leader`.",
        plugin_folders: &[],
        distinguishing_keys: &[],
    }),
    ..DEFAULTS
};

/// Bitnami's image (bitnami/containers `libschemaregistry.sh`), which reads a few variables of its own and no others.
pub(crate) const BITNAMI: KnownProgram = KnownProgram {
    name: "Bitnami's Schema Registry",
    images: &["bitnami/schema-registry", "bitnamilegacy/schema-registry"],
    variables: &[
        sets_key("SCHEMA_REGISTRY_KAFKA_BROKERS", "kafkastore.bootstrap.servers"),
        sets_key("SCHEMA_REGISTRY_LISTENERS", "listeners"),
    ],
    file_extensions: &[".properties"],
    config_paths: &["/bitnami/schema-registry/etc/schema-registry/schema-registry.properties"],
    web_port: Some(8081),
    // The scheme of the address selects the security protocol.
    scheme: SchemeHandling::Unknown,
    connections: &[ProgramConnection::with_opaque_login("kafkastore.bootstrap.servers", &["kafkastore."])],
    required_variables: &[RequiredVariables {
        alternative_key: "kafkastore.bootstrap.servers",
        if_missing: WithoutVariable::ConnectsTo("localhost:9092"),
        ..require_one_of(&["SCHEMA_REGISTRY_KAFKA_BROKERS"])
    }],
    ..DEFAULTS
};
