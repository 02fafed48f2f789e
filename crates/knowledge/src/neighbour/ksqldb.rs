//! ksqlDB's server (confluentinc/ksql, confluentinc/ksql-images).

use super::clients::{all, consumer, producer};
use super::{
    KnownProgram, ProgramConnection, ProgramTopic, PropertiesParser, RequiredVariables, TopicCreationTime,
    UNKNOWN, WorkerGroup, demand,
};

/// A variable of the embedded Connect worker, which the server starts if `KSQL_CONNECT_GROUP_ID` is set.
const fn for_embedded_connect(variable: &'static [&'static str]) -> RequiredVariables {
    RequiredVariables { if_set: Some(("KSQL_CONNECT_GROUP_ID", "")), ..demand(variable) }
}

const NEEDS_PREFIX_TWICE: &str =
    "The image removes KSQL_ from each name, and the key itself begins with ksql.";

/// Confluent Platform's image.
pub(crate) const PROGRAM: KnownProgram = KnownProgram {
    name: "ksqlDB",
    images: &["cp-ksqldb-server"],
    identifying_variables: &["KSQL_BOOTSTRAP_SERVERS"],
    identifying_keys: &["ksql."],
    parser: PropertiesParser::Java,
    clients: &[all("ksql.streams."), producer("ksql.streams.producer."), consumer("ksql.streams.consumer.")],
    variables: &[("KSQL_", "")],
    java_options: "KSQL_OPTS",
    unread: &[
        ("schema.registry.", "ksql.schema.registry.", NEEDS_PREFIX_TWICE),
        ("service.id", "ksql.service.id", NEEDS_PREFIX_TWICE),
        ("queries.file", "ksql.queries.file", NEEDS_PREFIX_TWICE),
        ("extension.dir", "ksql.extension.dir", NEEDS_PREFIX_TWICE),
        ("logging.processing.", "ksql.logging.processing.", NEEDS_PREFIX_TWICE),
        ("internal.topic.", "ksql.internal.topic.", NEEDS_PREFIX_TWICE),
    ],
    web_port: Some(8088),
    connections: &[
        ProgramConnection::kafka("bootstrap.servers", &["", "ksql.streams."]),
        ProgramConnection::kafka("bootstrap.servers", &[""]).of("its startup check"),
    ],
    demands: &[
        demand(&["KSQL_BOOTSTRAP_SERVERS", "KSQL_KSQL_STREAMS_BOOTSTRAP_SERVERS"]),
        for_embedded_connect(&["KSQL_CONNECT_BOOTSTRAP_SERVERS"]),
        for_embedded_connect(&["KSQL_CONNECT_CONFIG_STORAGE_TOPIC"]),
        for_embedded_connect(&["KSQL_CONNECT_OFFSET_STORAGE_TOPIC"]),
        for_embedded_connect(&["KSQL_CONNECT_STATUS_STORAGE_TOPIC"]),
        for_embedded_connect(&["KSQL_CONNECT_KEY_CONVERTER"]),
        for_embedded_connect(&["KSQL_CONNECT_VALUE_CONVERTER"]),
    ],
    topics: &[
        ProgramTopic {
            created: TopicCreationTime::Always,
            key: "ksql.internal.topic.replicas",
            default: Some(1),
        },
        ProgramTopic {
            created: TopicCreationTime::With("ksql.logging.processing.topic.auto.create"),
            key: "ksql.logging.processing.topic.replication.factor",
            default: None,
        },
        ProgramTopic {
            created: TopicCreationTime::Always,
            key: "ksql.streams.replication.factor",
            default: None,
        },
    ],
    group: Some(WorkerGroup {
        what: "one ksqlDB cluster",
        id: ("ksql.service.id", Some("default_")),
        topics: &[],
        host: "ksql.advertised.listener",
        unreachable: "The other servers cannot forward requests to it.",
        plugins: &[],
        differs: &["ksql.queries.file"],
    }),
    ..UNKNOWN
};

/// Images with other start scripts, for which no required variables are known.
pub(crate) const OTHER_IMAGES: KnownProgram = KnownProgram {
    images: &["ksqldb-server", "cp-ksql-server"],
    identifying_variables: &[],
    identifying_keys: &[],
    demands: &[],
    ..PROGRAM
};
