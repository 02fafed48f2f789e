//! Kafka Connect: Confluent's images (confluentinc/kafka-images `kafka-connect-base`), Debezium's (debezium/container-images
//! `connect-base`), and its own property files.

use super::clients::{admin, consumer, producer};
use super::facts::when_contains;
use super::release::ReleaseRange;
use super::table::{NO_PREFIX, maps_prefix, sets_key, with_default, without_default};
use super::{
    DEFAULTS, KnownProgram, ProgramConnection, ProgramTopic, PropertiesParser, RequiredVariables,
    TopicCreationTime, WithoutVariable, WorkerGroup, require_one_of,
};

const WORKER: ProgramConnection = ProgramConnection::with_kafka_keys("bootstrap.servers", &[NO_PREFIX]);

/// The producers and consumers of connectors only get the settings with their own prefix (`Worker.java`).
const CONNECTIONS: &[ProgramConnection] = &[
    WORKER,
    ProgramConnection::with_kafka_keys("bootstrap.servers", &["producer."]).for_component("its connectors"),
    ProgramConnection::with_kafka_keys("bootstrap.servers", &["consumer."]).for_component("its connectors"),
];

/// An internal topic, which is only created if `name_key` is set. `key` has its replication factor, and `default` applies without it.
const fn internal_topic(name_key: &'static str, key: &'static str, default: u32) -> ProgramTopic {
    ProgramTopic {
        created: TopicCreationTime::IfKeySet(name_key),
        factor_key: key,
        default_factor: Some(default),
    }
}

/// A variable that is only required if the variable `converter` names the Avro converter.
const fn required_with_avro(variable: &'static [&'static str], converter: &'static str) -> RequiredVariables {
    RequiredVariables { if_set: when_contains(converter, "AvroConverter"), ..require_one_of(variable) }
}

const BUILT_IN_PLUGINS: (&str, ReleaseRange) = ("org.apache.kafka.connect.", ReleaseRange::ALL);

/// The most common converters of Kafka and Confluent.
pub const CONVERTERS: [&str; 6] = [
    "org.apache.kafka.connect.json.JsonConverter",
    "org.apache.kafka.connect.storage.StringConverter",
    "org.apache.kafka.connect.converters.ByteArrayConverter",
    "io.confluent.connect.avro.AvroConverter",
    "io.confluent.connect.json.JsonSchemaConverter",
    "io.confluent.connect.protobuf.ProtobufConverter",
];

/// The [`WorkerGroup::description`] of Connect workers.
pub const CLUSTER: &str = "one Connect cluster";

const GROUP: WorkerGroup = WorkerGroup {
    description: CLUSTER,
    id: without_default("group.id"),
    topics: &[
        without_default("config.storage.topic"),
        without_default("offset.storage.topic"),
        without_default("status.storage.topic"),
    ],
    advertised_host_key: "rest.advertised.host.name",
    unreachable_effect: "Requests to any worker but the leader fail: `IO Error trying to forward REST request`.",
    plugin_folders: &[
        "/usr/share/java",
        "/usr/share/confluent-hub-components",
        "/kafka/connect",
        "/plugins",
        "/connectors",
    ],
    distinguishing_keys: &[],
};

/// Kafka Connect in Confluent's images, or configured with a property file.
pub const CONNECT: KnownProgram = KnownProgram {
    name: "Kafka Connect",
    produces_user_messages: true,
    images: &["cp-kafka-connect", "cp-kafka-connect-base"],
    identifying_variables: &["CONNECT_GROUP_ID", "CONNECT_CONFIG_STORAGE_TOPIC"],
    identifying_keys: &[
        "key.converter",
        "value.converter",
        "offset.storage.topic",
        "config.storage.topic",
        "offset.storage.file.filename",
    ],
    parser: PropertiesParser::Java,
    clients: &[producer("producer."), consumer("consumer."), admin("admin.")],
    variables: &[maps_prefix("CONNECT_", NO_PREFIX)],
    java_options_variable: "KAFKA_OPTS",
    web_port: Some(8083),
    connections: CONNECTIONS,
    required_variables: &[
        require_one_of(&["CONNECT_BOOTSTRAP_SERVERS"]),
        require_one_of(&["CONNECT_GROUP_ID"]),
        require_one_of(&["CONNECT_CONFIG_STORAGE_TOPIC"]),
        require_one_of(&["CONNECT_OFFSET_STORAGE_TOPIC"]),
        require_one_of(&["CONNECT_STATUS_STORAGE_TOPIC"]),
        require_one_of(&["CONNECT_KEY_CONVERTER"]),
        require_one_of(&["CONNECT_VALUE_CONVERTER"]),
        require_one_of(&["CONNECT_REST_ADVERTISED_HOST_NAME"]),
        required_with_avro(&["CONNECT_KEY_CONVERTER_SCHEMA_REGISTRY_URL"], "CONNECT_KEY_CONVERTER"),
        required_with_avro(&["CONNECT_VALUE_CONVERTER_SCHEMA_REGISTRY_URL"], "CONNECT_VALUE_CONVERTER"),
    ],
    // The defaults come from Connect's `DistributedConfig`, not from the broker.
    topics: &[
        internal_topic("config.storage.topic", "config.storage.replication.factor", 3),
        internal_topic("offset.storage.topic", "offset.storage.replication.factor", 3),
        internal_topic("status.storage.topic", "status.storage.replication.factor", 3),
    ],
    group: Some(GROUP),
    // Up to 5.5, the image included several of Confluent's connectors.
    bundled_plugins: &[
        BUILT_IN_PLUGINS,
        ("io.confluent.", ReleaseRange::before(&[6])),
        ("io.confluent.connect.avro.", ReleaseRange::ALL),
        ("io.confluent.connect.json.", ReleaseRange::ALL),
        ("io.confluent.connect.protobuf.", ReleaseRange::ALL),
    ],
    // Confluent Platform 5.1 is the first with the clients of Kafka 2.1.
    first_release_for_kafka_4: &[5, 1],
    ..DEFAULTS
};

/// Confluent's images with its commercial connectors.
pub(crate) const SERVER_CONNECT: KnownProgram = KnownProgram {
    images: &["cp-server-connect", "cp-server-connect-base", "cp-server-connect-datagen"],
    identifying_variables: &[],
    identifying_keys: &[],
    bundled_plugins: &[],
    ..CONNECT
};

/// Returns `true` if the program is a Connect worker.
pub fn is_worker(program: &KnownProgram) -> bool {
    [CONNECT.name, DEBEZIUM.name].contains(&program.name)
}

/// The property file of a connector.
pub const CONNECTOR: KnownProgram = KnownProgram {
    name: "a connector",
    identifying_keys: &["connector.class"],
    parser: PropertiesParser::Java,
    clients: &[producer("producer.override."), consumer("consumer.override."), admin("admin.override.")],
    ..DEFAULTS
};

/// The old and new names of the connector settings that Debezium 2 renamed (`CommonConnectorConfig`, `KafkaSchemaHistory`).
pub const RENAMED_IN_DEBEZIUM_2: [(&str, &str); 7] = [
    ("database.history.kafka.bootstrap.servers", "schema.history.internal.kafka.bootstrap.servers"),
    ("database.history.kafka.topic", "schema.history.internal.kafka.topic"),
    ("database.server.name", "topic.prefix"),
    ("table.whitelist", "table.include.list"),
    ("database.whitelist", "database.include.list"),
    ("schema.whitelist", "schema.include.list"),
    ("table.blacklist", "table.exclude.list"),
];

/// Debezium's image. In its start script, variables such as `GROUP_ID` override those with a prefix, such as `CONNECT_GROUP_ID`.
pub const DEBEZIUM: KnownProgram = KnownProgram {
    name: "Debezium's Kafka Connect",
    images: &["debezium/connect", "debezium/connect-base"],
    identifying_variables: &[],
    identifying_keys: &[],
    variables: &[
        sets_key("BOOTSTRAP_SERVERS", "bootstrap.servers"),
        sets_key("GROUP_ID", "group.id"),
        sets_key("CONFIG_STORAGE_TOPIC", "config.storage.topic"),
        sets_key("OFFSET_STORAGE_TOPIC", "offset.storage.topic"),
        sets_key("STATUS_STORAGE_TOPIC", "status.storage.topic"),
        sets_key("KEY_CONVERTER", "key.converter"),
        sets_key("VALUE_CONVERTER", "value.converter"),
        sets_key("ADVERTISED_HOST_NAME", "rest.advertised.host.name"),
        maps_prefix("CONNECT_", NO_PREFIX),
    ],
    java_options_variable: "KAFKA_OPTS",
    bundled_plugins: &[
        BUILT_IN_PLUGINS,
        ("io.debezium.", ReleaseRange::ALL),
        ("io.confluent.connect.avro.", ReleaseRange::before(&[2])),
        // Available with `ENABLE_APICURIO_CONVERTERS=true`.
        ("io.apicurio.", ReleaseRange::ALL),
    ],
    required_variables: &[
        require_one_of(&["CONFIG_STORAGE_TOPIC"]),
        require_one_of(&["OFFSET_STORAGE_TOPIC"]),
        RequiredVariables {
            releases: ReleaseRange::before(&[1, 4]),
            ..require_one_of(&["BOOTSTRAP_SERVERS"])
        },
        RequiredVariables {
            releases: ReleaseRange::since(&[1, 4]),
            if_missing: WithoutVariable::ConnectsTo("0.0.0.0:9092"),
            ..require_one_of(&["BOOTSTRAP_SERVERS"])
        },
    ],
    topics: &[
        internal_topic("config.storage.topic", "config.storage.replication.factor", 1),
        internal_topic("offset.storage.topic", "offset.storage.replication.factor", 1),
        // The status topic has a default name, so it is created whenever the config topic is.
        internal_topic("config.storage.topic", "status.storage.replication.factor", 1),
    ],
    group: Some(WorkerGroup {
        id: with_default("group.id", "1"),
        topics: &[
            without_default("config.storage.topic"),
            without_default("offset.storage.topic"),
            with_default("status.storage.topic", "connect-status"),
        ],
        ..GROUP
    }),
    first_release_for_kafka_4: &[0, 9],
    ..CONNECT
};

/// Returns `true` if the class name suggests a connector that copies between clusters, such as `MirrorSourceConnector`.
///
/// Such a connector creates its own Kafka clients, and reads `producer.…` and `consumer.…` itself.
pub fn has_own_clients(class: &str) -> bool {
    let simple_name = class.rsplit('.').next().unwrap_or(class);
    ["Mirror", "Replicator", "Kafka"].iter().any(|word| simple_name.contains(word))
}
