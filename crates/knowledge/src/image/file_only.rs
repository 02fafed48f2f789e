//! Kafka images that do not read settings from the environment: the earlier ones of Ubuntu, those of Strimzi, and Docker Hardened Images.

use super::facts::Facts;
use super::reference::Reference;
use super::start::Start;
use crate::kafka::version::Named;

pub(super) const KAFKA: Facts = Facts {
    name: "file-only",
    official: &[("ubuntu", "kafka"), ("strimzi", "kafka")],
    others: &[("dhi.io", "kafka")],
    release,
    config_files: &["/etc/kafka/server.properties"],
    // Ubuntu's image starts the server with the words of its command.
    command: |word| word.ends_with(".properties").then_some(true),
    start,
    ..Facts::NONE
};

fn start(s: &mut Start<'_>) {
    s.cluster_id(&["CLUSTER_ID"]);
    s.add_overrides();
}

/// Strimzi's tags start with the operator's version.
fn release(image: &Reference<'_>) -> Option<Named> {
    let names_kafka = image.tag.is_some_and(|tag| tag.contains("-kafka-"));
    Named::parse(image.version()).filter(|named| names_kafka || !named.early)
}
