//! kafka-ui: kafbat/kafka-ui and its predecessor provectus/kafka-ui.

use super::clients::all_clients;
use super::facts::when_set;
use super::table::{maps_prefix, sets_key, unread};
use super::{
    DEFAULTS, KnownProgram, ProgramConnection, RequiredVariables, ValueRewrite, WithoutVariable,
    require_one_of,
};

const fn cluster_connection(servers_key: &'static str) -> ProgramConnection {
    ProgramConnection::with_kafka_keys(servers_key, &["properties."])
}

/// Requires kafka-ui's own variable for the bootstrap servers if `foreign_variable`, which only other programs read, is set.
const fn required_instead_of(foreign_variable: &'static str) -> RequiredVariables {
    RequiredVariables {
        if_set: when_set(foreign_variable),
        alternative_key: "kafka.clusters.0.bootstrapservers",
        if_missing: WithoutVariable::DoesNotUseKafka("It starts without a cluster."),
        ..require_one_of(&["KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS"])
    }
}

const NO_SCHEMAS: &str = "It shows no schemas.";
const NO_KSQLDB: &str = "It does not show ksqlDB.";

pub(crate) const PROGRAM: KnownProgram = KnownProgram {
    name: "kafka-ui",
    images: &["kafka-ui"],
    identifying_variables: &["KAFKA_CLUSTERS_0", "KAFKA_CLUSTERS_1", "KAFKA_CLUSTERS_BOOTSTRAP"],
    clients: &[all_clients("kafka.clusters.*.properties.")],
    variables: &[
        maps_prefix("KAFKA_CLUSTERS_", "kafka.clusters."),
        sets_key("DYNAMIC_CONFIG_ENABLED", "dynamic.config.enabled"),
        sets_key("SERVER_PORT", "port"),
        sets_key("KAFKA_BOOTSTRAP_SERVERS", "kafka.bootstrap.servers"),
        sets_key("KAFKA_BROKERS", "kafka.brokers"),
    ],
    web_port: Some(8080),
    file_extensions: &[".yaml", ".yml"],
    config_paths: &["/etc/kafkaui/dynamic_config.yaml"],
    // See `DynamicConfigOperations`.
    dynamic_config_variable: "DYNAMIC_CONFIG_ENABLED",
    connections: &[
        cluster_connection("kafka.clusters.*.bootstrapservers"),
        cluster_connection("kafka.clusters.*.bootstrap.servers"),
    ],
    required_variables: &[
        required_instead_of("KAFKA_BOOTSTRAP_SERVERS"),
        required_instead_of("KAFKA_BROKERS"),
    ],
    ignored_login_keys: &[
        unread("kafka.clusters.*.security.protocol").use_instead("properties.security.protocol"),
        unread("kafka.clusters.*.sasl.").use_instead("properties.sasl."),
    ],
    // See `ClustersProperties`.
    cluster_name_key: "kafka.clusters.*.name",
    ineffective_keys: &[
        unread("kafka.clusters.*.schemaregistry.url").use_instead_because("schemaregistry", NO_SCHEMAS),
        unread("kafka.clusters.*.schemaregistryurl").use_instead_because("schemaregistry", NO_SCHEMAS),
        unread("kafka.clusters.*.schema.registry.url").use_instead_because("schemaregistry", NO_SCHEMAS),
        unread("kafka.clusters.*.kafkaconnect.*.url")
            .use_instead_because("address", "It does not find the worker."),
        unread("kafka.clusters.*.ksqldbserver.url").use_instead_because("ksqldbserver", NO_KSQLDB),
        unread("kafka.clusters.*.ksqldb.url").use_instead_because("ksqldbserver", NO_KSQLDB),
        unread("kafka.clusters.*.ksqldb").use_instead_because("ksqldbserver", NO_KSQLDB),
    ],
    ..DEFAULTS
};

/// The Provectus image, which is no longer maintained.
pub(crate) const PROVECTUS: KnownProgram = KnownProgram {
    images: &["provectuslabs/kafka-ui"],
    identifying_variables: &[],
    // provectus/kafka-ui#2116, #1928
    value_rewrites: &[ValueRewrite::CommaInPassword("kafka.clusters.*.properties.sasl.jaas.config")],
    ..PROGRAM
};
