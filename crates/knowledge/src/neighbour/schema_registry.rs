//! Confluent's Schema Registry (confluentinc/schema-registry, confluentinc/schema-registry-images).

use super::clients::all;
use super::release::ReleaseRange;
use super::{
    KnownProgram, ProgramConnection, ProgramTopic, PropertiesParser, RefusedSetting, RequiredVariables,
    SchemeHandling, TopicCreationTime, UNKNOWN, WithoutVariable, WorkerGroup, ZooKeeper, demand,
};

const LOOKS_FOR_ZOOKEEPER: ZooKeeper = ZooKeeper {
    key: Some("kafkastore.connection.url"),
    unless_secured: None,
    releases: ReleaseRange::before(&[8]),
    is_content_with_any: true,
    effect: "The container waits 40 seconds for ZooKeeper, then exits.",
    instead: "Remove it, and set SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS to the brokers' address.",
};

/// Schema Registry in Confluent's image, or configured with a property file.
pub(crate) const PROGRAM: KnownProgram = KnownProgram {
    name: "Schema Registry",
    images: &["cp-schema-registry"],
    identifying_variables: &["SCHEMA_REGISTRY_KAFKASTORE_"],
    identifying_keys: &["kafkastore.", "schema.registry.group.id"],
    parser: PropertiesParser::Java,
    clients: &[all("kafkastore.")],
    variables: &[("SCHEMA_REGISTRY_", "")],
    java_options: "SCHEMA_REGISTRY_OPTS",
    web_port: Some(8081),
    scheme: SchemeHandling::MustMatch,
    connections: &[ProgramConnection::kafka("kafkastore.bootstrap.servers", &["kafkastore."])],
    demands: &[
        demand(&["SCHEMA_REGISTRY_HOST_NAME"]),
        demand(&[
            "SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS",
            "SCHEMA_REGISTRY_KAFKASTORE_CONNECTION_URL",
        ]),
    ],
    refusals: &[RefusedSetting {
        key: "port",
        values: &[],
        releases: ReleaseRange::ALL,
        says: "PORT is deprecated. Please use SCHEMA_REGISTRY_LISTENERS instead",
        instead: "Remove it, and set SCHEMA_REGISTRY_LISTENERS to http://0.0.0.0:8081.",
    }],
    // See `KafkaStore.createSchemaTopic`.
    topics: &[ProgramTopic {
        created: TopicCreationTime::Capped,
        key: "kafkastore.topic.replication.factor",
        default: Some(3),
    }],
    ignored: &[("security.protocol", "kafkastore.security.protocol")],
    zookeeper: &[
        LOOKS_FOR_ZOOKEEPER,
        ZooKeeper {
            // With `PLAINTEXT`, the image's startup check ignores the bootstrap servers.
            unless_secured: Some("kafkastore.security.protocol"),
            releases: ReleaseRange::since(&[8]),
            is_content_with_any: false,
            effect: "The container exits immediately with `Bootstrap servers should be provided`.",
            ..LOOKS_FOR_ZOOKEEPER
        },
    ],
    group: Some(WorkerGroup {
        what: "one Schema Registry",
        id: ("schema.registry.group.id", Some("schema-registry")),
        topics: &[("kafkastore.topic", Some("_schemas"))],
        host: "host.name",
        unreachable: "New schemas can only be registered on the leader: the others fail with `Error while \
             forwarding register schema request to the leader`.",
        plugins: &[],
        differs: &[],
    }),
    ..UNKNOWN
};

/// Bitnami's image (bitnami/containers `libschemaregistry.sh`), which reads a few variables of its own and no others.
pub(crate) const BITNAMI: KnownProgram = KnownProgram {
    name: "Bitnami's Schema Registry",
    images: &["bitnami/schema-registry", "bitnamilegacy/schema-registry"],
    variables: &[
        ("SCHEMA_REGISTRY_KAFKA_BROKERS", "kafkastore.bootstrap.servers"),
        ("SCHEMA_REGISTRY_LISTENERS", "listeners"),
    ],
    formats: &[".properties"],
    files: &["/bitnami/schema-registry/etc/schema-registry/schema-registry.properties"],
    web_port: Some(8081),
    // The scheme of the address selects the security protocol.
    scheme: SchemeHandling::Unknown,
    connections: &[ProgramConnection::elsewhere("kafkastore.bootstrap.servers", &["kafkastore."])],
    demands: &[RequiredVariables {
        or_file: "kafkastore.bootstrap.servers",
        without: WithoutVariable::Asks("localhost:9092"),
        ..demand(&["SCHEMA_REGISTRY_KAFKA_BROKERS"])
    }],
    ..UNKNOWN
};
