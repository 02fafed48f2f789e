//! `kraftlint explain CLUSTER_ID`. The id is no key of Kafka, so the catalog does not know its variables.

use std::io;

use super::{Options, key};

const PARAGRAPHS: [&str; 3] = [
    "The id of the cluster. It is not a Kafka setting: the image passes it to `kafka-storage format`, which writes \
     it to meta.properties.",
    "All nodes of a cluster need the same id, and a node that has data must keep the one in its meta.properties. \
     For a new cluster, make one with `kafka-storage random-uuid`.",
    "Environment variable: CLUSTER_ID (Apache, Confluent), KAFKA_KRAFT_CLUSTER_ID (Bitnami before 4.0), \
     KAFKA_CLUSTER_ID (Bitnami 4.0).",
];

pub(crate) fn is_variable(name: &str) -> bool {
    matches!(name, "CLUSTER_ID" | "KAFKA_CLUSTER_ID" | "KAFKA_KRAFT_CLUSTER_ID")
}

pub(crate) fn write(name: &str, options: &Options, out: &mut dyn io::Write) -> io::Result<()> {
    key::write_variable(name, &PARAGRAPHS, options, out)
}
