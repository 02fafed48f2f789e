//! Kafka Connect: Confluent's images (confluentinc/kafka-images `kafka-connect-base`), Debezium's (debezium/container-images
//! `connect-base`), and its own property files.

use super::clients::{admin, consumer, producer};
use super::release::ReleaseRange;
use super::{
    KnownProgram, ProgramConnection, ProgramTopic, PropertiesParser, RequiredVariables, TopicCreationTime,
    UNKNOWN, WithoutVariable, WorkerGroup, demand,
};

const WORKER: ProgramConnection = ProgramConnection::kafka("bootstrap.servers", &[""]);

/// The producers and consumers of connectors only get the settings with their own prefix (`Worker.java`).
const CONNECTIONS: &[ProgramConnection] = &[
    WORKER,
    ProgramConnection::kafka("bootstrap.servers", &["producer."]).of("its connectors"),
    ProgramConnection::kafka("bootstrap.servers", &["consumer."]).of("its connectors"),
];

/// An internal topic, which is only created if `name_key` is set. A standalone worker has none.
const fn topic(name_key: &'static str, key: &'static str, default: u32) -> ProgramTopic {
    ProgramTopic { created: TopicCreationTime::With(name_key), key, default: Some(default) }
}

/// A variable that is only required if the variable `converter` names the Avro converter.
const fn with_avro(variable: &'static [&'static str], converter: &'static str) -> RequiredVariables {
    RequiredVariables { if_set: Some((converter, "AvroConverter")), ..demand(variable) }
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

/// The [`WorkerGroup::what`] of Connect workers.
pub const CLUSTER: &str = "one Connect cluster";

const GROUP: WorkerGroup = WorkerGroup {
    what: CLUSTER,
    id: ("group.id", None),
    topics: &[("config.storage.topic", None), ("offset.storage.topic", None), ("status.storage.topic", None)],
    host: "rest.advertised.host.name",
    unreachable: "Requests to any worker but the leader fail: `IO Error trying to forward REST request`.",
    plugins: &[
        "/usr/share/java",
        "/usr/share/confluent-hub-components",
        "/kafka/connect",
        "/plugins",
        "/connectors",
    ],
    differs: &[],
};

/// Kafka Connect in Confluent's images, or configured with a property file.
pub const CONNECT: KnownProgram = KnownProgram {
    name: "Kafka Connect",
    carries_data: true,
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
    variables: &[("CONNECT_", "")],
    java_options: "KAFKA_OPTS",
    web_port: Some(8083),
    connections: CONNECTIONS,
    demands: &[
        demand(&["CONNECT_BOOTSTRAP_SERVERS"]),
        demand(&["CONNECT_GROUP_ID"]),
        demand(&["CONNECT_CONFIG_STORAGE_TOPIC"]),
        demand(&["CONNECT_OFFSET_STORAGE_TOPIC"]),
        demand(&["CONNECT_STATUS_STORAGE_TOPIC"]),
        demand(&["CONNECT_KEY_CONVERTER"]),
        demand(&["CONNECT_VALUE_CONVERTER"]),
        demand(&["CONNECT_REST_ADVERTISED_HOST_NAME"]),
        with_avro(&["CONNECT_KEY_CONVERTER_SCHEMA_REGISTRY_URL"], "CONNECT_KEY_CONVERTER"),
        with_avro(&["CONNECT_VALUE_CONVERTER_SCHEMA_REGISTRY_URL"], "CONNECT_VALUE_CONVERTER"),
    ],
    // The defaults come from Connect's `DistributedConfig`, not from the broker.
    topics: &[
        topic("config.storage.topic", "config.storage.replication.factor", 3),
        topic("offset.storage.topic", "offset.storage.replication.factor", 3),
        topic("status.storage.topic", "status.storage.replication.factor", 3),
    ],
    group: Some(GROUP),
    // Up to 5.5, the image included several of Confluent's connectors.
    plugins: &[
        BUILT_IN_PLUGINS,
        ("io.confluent.", ReleaseRange::before(&[6])),
        ("io.confluent.connect.avro.", ReleaseRange::ALL),
        ("io.confluent.connect.json.", ReleaseRange::ALL),
        ("io.confluent.connect.protobuf.", ReleaseRange::ALL),
    ],
    // 5.1 is the first with the clients of Kafka 2.1.
    for_kafka_4: &[5, 1],
    ..UNKNOWN
};

/// Confluent's images with its commercial connectors.
pub(crate) const SERVER_CONNECT: KnownProgram = KnownProgram {
    images: &["cp-server-connect", "cp-server-connect-base", "cp-server-connect-datagen"],
    identifying_variables: &[],
    identifying_keys: &[],
    plugins: &[],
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
    ..UNKNOWN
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
        ("BOOTSTRAP_SERVERS", "bootstrap.servers"),
        ("GROUP_ID", "group.id"),
        ("CONFIG_STORAGE_TOPIC", "config.storage.topic"),
        ("OFFSET_STORAGE_TOPIC", "offset.storage.topic"),
        ("STATUS_STORAGE_TOPIC", "status.storage.topic"),
        ("KEY_CONVERTER", "key.converter"),
        ("VALUE_CONVERTER", "value.converter"),
        ("ADVERTISED_HOST_NAME", "rest.advertised.host.name"),
        ("CONNECT_", ""),
    ],
    java_options: "KAFKA_OPTS",
    plugins: &[
        BUILT_IN_PLUGINS,
        ("io.debezium.", ReleaseRange::ALL),
        ("io.confluent.connect.avro.", ReleaseRange::before(&[2])),
        // Available with `ENABLE_APICURIO_CONVERTERS=true`.
        ("io.apicurio.", ReleaseRange::ALL),
    ],
    demands: &[
        demand(&["CONFIG_STORAGE_TOPIC"]),
        demand(&["OFFSET_STORAGE_TOPIC"]),
        RequiredVariables { releases: ReleaseRange::before(&[1, 4]), ..demand(&["BOOTSTRAP_SERVERS"]) },
        RequiredVariables {
            releases: ReleaseRange::since(&[1, 4]),
            without: WithoutVariable::Asks("0.0.0.0:9092"),
            ..demand(&["BOOTSTRAP_SERVERS"])
        },
    ],
    topics: &[
        topic("config.storage.topic", "config.storage.replication.factor", 1),
        topic("offset.storage.topic", "offset.storage.replication.factor", 1),
        topic("config.storage.topic", "status.storage.replication.factor", 1),
    ],
    group: Some(WorkerGroup {
        id: ("group.id", Some("1")),
        topics: &[
            ("config.storage.topic", None),
            ("offset.storage.topic", None),
            ("status.storage.topic", Some("connect-status")),
        ],
        ..GROUP
    }),
    for_kafka_4: &[0, 9],
    ..CONNECT
};

/// Returns `true` if the class name suggests a connector that copies between clusters, such as `MirrorSourceConnector`.
///
/// Such a connector creates its own Kafka clients, and reads `producer.…` and `consumer.…` itself.
pub fn has_own_clients(class: &str) -> bool {
    let simple_name = class.rsplit('.').next().unwrap_or(class);
    ["Mirror", "Replicator", "Kafka"].iter().any(|word| simple_name.contains(word))
}
