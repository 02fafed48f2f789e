//! ksqlDB's server (confluentinc/ksql, confluentinc/ksql-images).

use super::clients::{all, consumer, producer};
use super::{
    KnownProgram, ProgramConnection, ProgramTopic, PropertiesParser, RequiredVariables, TopicCreationTime,
    UNKNOWN, WorkerGroup, demand,
};

/// With a group id, the server starts a Connect worker, which has the same demands as a separate one.
const fn of_connect(variable: &'static [&'static str]) -> RequiredVariables {
    RequiredVariables { if_set: Some(("KSQL_CONNECT_GROUP_ID", "")), ..demand(variable) }
}

const TWICE: &str = "The image removes KSQL_ from each name, and the key itself begins with ksql.";

/// Confluent Platform's image.
pub(crate) const PROGRAM: KnownProgram = KnownProgram {
    name: "ksqlDB",
    images: &["cp-ksqldb-server"],
    told_by: &["KSQL_BOOTSTRAP_SERVERS"],
    marks: &["ksql."],
    parser: PropertiesParser::Java,
    clients: &[all("ksql.streams."), producer("ksql.streams.producer."), consumer("ksql.streams.consumer.")],
    variables: &[("KSQL_", "")],
    java_options: "KSQL_OPTS",
    unread: &[
        ("schema.registry.", "ksql.schema.registry.", TWICE),
        ("service.id", "ksql.service.id", TWICE),
        ("queries.file", "ksql.queries.file", TWICE),
        ("extension.dir", "ksql.extension.dir", TWICE),
        ("logging.processing.", "ksql.logging.processing.", TWICE),
        ("internal.topic.", "ksql.internal.topic.", TWICE),
    ],
    web_port: Some(8088),
    connections: &[
        ProgramConnection::kafka("bootstrap.servers", &["", "ksql.streams."]),
        ProgramConnection::kafka("bootstrap.servers", &[""]).of("its startup check"),
    ],
    demands: &[
        demand(&["KSQL_BOOTSTRAP_SERVERS", "KSQL_KSQL_STREAMS_BOOTSTRAP_SERVERS"]),
        of_connect(&["KSQL_CONNECT_BOOTSTRAP_SERVERS"]),
        of_connect(&["KSQL_CONNECT_CONFIG_STORAGE_TOPIC"]),
        of_connect(&["KSQL_CONNECT_OFFSET_STORAGE_TOPIC"]),
        of_connect(&["KSQL_CONNECT_STATUS_STORAGE_TOPIC"]),
        of_connect(&["KSQL_CONNECT_KEY_CONVERTER"]),
        of_connect(&["KSQL_CONNECT_VALUE_CONVERTER"]),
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

/// Images with other start scripts.
pub(crate) const OTHER_IMAGES: KnownProgram = KnownProgram {
    images: &["ksqldb-server", "cp-ksql-server"],
    told_by: &[],
    marks: &[],
    demands: &[],
    ..PROGRAM
};
