//! ksqlDB's server (confluentinc/ksql, confluentinc/ksql-images).

use super::clients::{all_clients, consumer, producer};
use super::facts::when_set;
use super::table::{NO_PREFIX, maps_prefix, unread, with_default};
use super::{
    DEFAULTS, KnownProgram, ProgramConnection, ProgramTopic, PropertiesParser, RequiredVariables,
    TopicCreationTime, WorkerGroup, require_one_of,
};

/// A variable of the embedded Connect worker, which the server starts if `KSQL_CONNECT_GROUP_ID` is set.
const fn for_embedded_connect(variable: &'static [&'static str]) -> RequiredVariables {
    RequiredVariables { if_set: when_set("KSQL_CONNECT_GROUP_ID"), ..require_one_of(variable) }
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
    clients: &[
        all_clients("ksql.streams."),
        producer("ksql.streams.producer."),
        consumer("ksql.streams.consumer."),
    ],
    variables: &[maps_prefix("KSQL_", NO_PREFIX)],
    java_options_variable: "KSQL_OPTS",
    ineffective_keys: &[
        unread("schema.registry.").use_instead_because("ksql.schema.registry.", NEEDS_PREFIX_TWICE),
        unread("service.id").use_instead_because("ksql.service.id", NEEDS_PREFIX_TWICE),
        unread("queries.file").use_instead_because("ksql.queries.file", NEEDS_PREFIX_TWICE),
        unread("extension.dir").use_instead_because("ksql.extension.dir", NEEDS_PREFIX_TWICE),
        unread("logging.processing.").use_instead_because("ksql.logging.processing.", NEEDS_PREFIX_TWICE),
        unread("internal.topic.").use_instead_because("ksql.internal.topic.", NEEDS_PREFIX_TWICE),
    ],
    web_port: Some(8088),
    connections: &[
        ProgramConnection::with_kafka_keys("bootstrap.servers", &[NO_PREFIX, "ksql.streams."]),
        ProgramConnection::with_kafka_keys("bootstrap.servers", &[NO_PREFIX])
            .for_component("its startup check"),
    ],
    required_variables: &[
        require_one_of(&["KSQL_BOOTSTRAP_SERVERS", "KSQL_KSQL_STREAMS_BOOTSTRAP_SERVERS"]),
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
            factor_key: "ksql.internal.topic.replicas",
            default_factor: Some(1),
        },
        ProgramTopic {
            created: TopicCreationTime::IfKeySet("ksql.logging.processing.topic.auto.create"),
            factor_key: "ksql.logging.processing.topic.replication.factor",
            default_factor: None,
        },
        ProgramTopic {
            created: TopicCreationTime::Always,
            factor_key: "ksql.streams.replication.factor",
            default_factor: None,
        },
    ],
    group: Some(WorkerGroup {
        description: "one ksqlDB cluster",
        id: with_default("ksql.service.id", "default_"),
        topics: &[],
        advertised_host_key: "ksql.advertised.listener",
        unreachable_effect: "The other servers cannot forward requests to it.",
        plugin_folders: &[],
        distinguishing_keys: &["ksql.queries.file"],
    }),
    ..DEFAULTS
};

/// Images with other start scripts, for which no required variables are known.
pub(crate) const OTHER_IMAGES: KnownProgram = KnownProgram {
    images: &["ksqldb-server", "cp-ksql-server"],
    identifying_variables: &[],
    identifying_keys: &[],
    required_variables: &[],
    ..PROGRAM
};
