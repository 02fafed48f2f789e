//! Kafka Connect: Confluent's images (confluentinc/kafka-images `kafka-connect-base`), Debezium's (debezium/container-images
//! `connect-base`), and its own property files.

use super::clients::{admin, consumer, producer};
use super::release::ReleaseRange;
use super::{
    KnownProgram, ProgramConnection, ProgramTopic, PropertiesParser, RequiredVariables, TopicCreationTime,
    UNKNOWN, WithoutVariable, WorkerGroup, demand,
};

const WORKER: ProgramConnection = ProgramConnection::kafka("bootstrap.servers", &[""]);

/// `Worker.java`: the clients of connectors get only the settings with their own prefix.
const CONNECTIONS: &[ProgramConnection] = &[
    WORKER,
    ProgramConnection::kafka("bootstrap.servers", &["producer."]).of("its connectors"),
    ProgramConnection::kafka("bootstrap.servers", &["consumer."]).of("its connectors"),
];

/// A standalone worker has none of these topics.
const fn topic(of: &'static str, key: &'static str, default: u32) -> ProgramTopic {
    ProgramTopic { created: TopicCreationTime::With(of), key, default: Some(default) }
}

/// A variable that its embedded and separate workers demand only with the converter that needs it.
const fn with_avro(variable: &'static [&'static str], converter: &'static str) -> RequiredVariables {
    RequiredVariables { if_set: Some((converter, "AvroConverter")), ..demand(variable) }
}

const KAFKAS_OWN: (&str, ReleaseRange) = ("org.apache.kafka.connect.", ReleaseRange::ALL);

/// The converters of Kafka and Confluent that people use most.
pub const CONVERTERS: [&str; 6] = [
    "org.apache.kafka.connect.json.JsonConverter",
    "org.apache.kafka.connect.storage.StringConverter",
    "org.apache.kafka.connect.converters.ByteArrayConverter",
    "io.confluent.connect.avro.AvroConverter",
    "io.confluent.connect.json.JsonSchemaConverter",
    "io.confluent.connect.protobuf.ProtobufConverter",
];

/// What workers of one group are together.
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

/// Confluent's images, and property files.
pub const CONNECT: KnownProgram = KnownProgram {
    name: "Kafka Connect",
    carries_data: true,
    images: &["cp-kafka-connect", "cp-kafka-connect-base"],
    told_by: &["CONNECT_GROUP_ID", "CONNECT_CONFIG_STORAGE_TOPIC"],
    marks: &[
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
    // `DistributedConfig`: these are its own defaults, not the broker's.
    topics: &[
        topic("config.storage.topic", "config.storage.replication.factor", 3),
        topic("offset.storage.topic", "offset.storage.replication.factor", 3),
        topic("status.storage.topic", "status.storage.replication.factor", 3),
    ],
    group: Some(GROUP),
    // Up to 5.5, there were several connectors.
    plugins: &[
        KAFKAS_OWN,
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
    told_by: &[],
    marks: &[],
    plugins: &[],
    ..CONNECT
};

/// Does this program run connectors?
pub fn is_worker(program: &KnownProgram) -> bool {
    [CONNECT.name, DEBEZIUM.name].contains(&program.name)
}

/// The file of a connector, which the worker runs.
pub const CONNECTOR: KnownProgram = KnownProgram {
    name: "a connector",
    marks: &["connector.class"],
    parser: PropertiesParser::Java,
    clients: &[producer("producer.override."), consumer("consumer.override."), admin("admin.override.")],
    ..UNKNOWN
};

/// Settings of Debezium's connectors that release 2 calls by another name (`CommonConnectorConfig`, `KafkaSchemaHistory`).
pub const RENAMED_IN_DEBEZIUM_2: [(&str, &str); 7] = [
    ("database.history.kafka.bootstrap.servers", "schema.history.internal.kafka.bootstrap.servers"),
    ("database.history.kafka.topic", "schema.history.internal.kafka.topic"),
    ("database.server.name", "topic.prefix"),
    ("table.whitelist", "table.include.list"),
    ("database.whitelist", "database.include.list"),
    ("schema.whitelist", "schema.include.list"),
    ("table.blacklist", "table.exclude.list"),
];

/// Debezium's image. Its start script writes some settings from variables without a prefix, over those with the prefix.
pub const DEBEZIUM: KnownProgram = KnownProgram {
    name: "Debezium's Kafka Connect",
    images: &["debezium/connect", "debezium/connect-base"],
    told_by: &[],
    marks: &[],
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
        KAFKAS_OWN,
        ("io.debezium.", ReleaseRange::ALL),
        ("io.confluent.connect.avro.", ReleaseRange::before(&[2])),
        // With ENABLE_APICURIO_CONVERTERS=true.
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

/// Does a connector of this class copy from one cluster to another? Those read `producer.…` and `consumer.…` themselves.
pub fn has_own_clients(class: &str) -> bool {
    let simple = class.rsplit('.').next().unwrap_or(class);
    ["Mirror", "Replicator", "Kafka"].iter().any(|word| simple.contains(word))
}
