//! kafka-ui: kafbat/kafka-ui and its predecessor provectus/kafka-ui.

use super::clients::all;
use super::{
    KnownProgram, ProgramConnection, RequiredVariables, UNKNOWN, ValueRewrite, WithoutVariable, demand,
};

const fn cluster(servers: &'static str) -> ProgramConnection {
    ProgramConnection::kafka(servers, &["properties."])
}

/// Requires kafka-ui's own variable for the bootstrap servers if `other`, which only other programs read, is set.
const fn required_instead_of(other: &'static str) -> RequiredVariables {
    RequiredVariables {
        if_set: Some((other, "")),
        or_file: "kafka.clusters.0.bootstrapservers",
        without: WithoutVariable::Ignores("It starts without a cluster."),
        ..demand(&["KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS"])
    }
}

const NO_SCHEMAS: &str = "It shows no schemas.";
const NO_KSQLDB: &str = "It does not show ksqlDB.";

pub(crate) const PROGRAM: KnownProgram = KnownProgram {
    name: "kafka-ui",
    images: &["kafka-ui"],
    identifying_variables: &["KAFKA_CLUSTERS_0", "KAFKA_CLUSTERS_1", "KAFKA_CLUSTERS_BOOTSTRAP"],
    clients: &[all("kafka.clusters.*.properties.")],
    variables: &[
        ("KAFKA_CLUSTERS_", "kafka.clusters."),
        ("DYNAMIC_CONFIG_ENABLED", "dynamic.config.enabled"),
        ("SERVER_PORT", "port"),
        ("KAFKA_BOOTSTRAP_SERVERS", "kafka.bootstrap.servers"),
        ("KAFKA_BROKERS", "kafka.brokers"),
    ],
    web_port: Some(8080),
    formats: &[".yaml", ".yml"],
    files: &["/etc/kafkaui/dynamic_config.yaml"],
    // See `DynamicConfigOperations`.
    writes_file_with: "DYNAMIC_CONFIG_ENABLED",
    connections: &[
        cluster("kafka.clusters.*.bootstrapservers"),
        cluster("kafka.clusters.*.bootstrap.servers"),
    ],
    demands: &[required_instead_of("KAFKA_BOOTSTRAP_SERVERS"), required_instead_of("KAFKA_BROKERS")],
    ignored: &[
        ("kafka.clusters.*.security.protocol", "properties.security.protocol"),
        ("kafka.clusters.*.sasl.", "properties.sasl."),
    ],
    // See `ClustersProperties`.
    names_each: "kafka.clusters.*.name",
    unread: &[
        ("kafka.clusters.*.schemaregistry.url", "schemaregistry", NO_SCHEMAS),
        ("kafka.clusters.*.schemaregistryurl", "schemaregistry", NO_SCHEMAS),
        ("kafka.clusters.*.schema.registry.url", "schemaregistry", NO_SCHEMAS),
        ("kafka.clusters.*.kafkaconnect.*.url", "address", "It does not find the worker."),
        ("kafka.clusters.*.ksqldbserver.url", "ksqldbserver", NO_KSQLDB),
        ("kafka.clusters.*.ksqldb.url", "ksqldbserver", NO_KSQLDB),
        ("kafka.clusters.*.ksqldb", "ksqldbserver", NO_KSQLDB),
    ],
    ..UNKNOWN
};

/// The Provectus image, which is no longer maintained.
pub(crate) const PROVECTUS: KnownProgram = KnownProgram {
    images: &["provectuslabs/kafka-ui"],
    identifying_variables: &[],
    // provectus/kafka-ui#2116, #1928
    changes: &[ValueRewrite::CommaInPassword("kafka.clusters.*.properties.sasl.jaas.config")],
    ..PROGRAM
};
