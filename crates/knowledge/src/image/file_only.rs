//! Kafka images that do not read settings from the environment: the earlier ones of Ubuntu, those of Strimzi, and Docker Hardened Images.

use super::Family;
use super::contents::{Contents, USUAL};
use super::demand::FIRST;
use super::facts::Facts;
use super::reference::Reference;
use super::start::Start;
use super::storage::Formatting;
use super::tools::ToolPaths;
use crate::kafka::version::{Named, VersionSet};

pub(super) const KAFKA: Facts = Facts {
    family: Family::FileOnly,
    name: "file-only",
    official: &[("ubuntu", "kafka"), ("strimzi", "kafka")],
    others: &[("dhi.io", "kafka")],
    release,
    start,
    // Ubuntu's image starts the server with the words of its command.
    command: |word| word.ends_with(".properties").then_some(true),
    config_files: &["/etc/kafka/server.properties"],
    file_replaces_variables: true,
    formatting: Formatting::AllOrNone,
    tools: ToolPaths { folder: Some("/opt/kafka/bin/"), ..ToolPaths::UNKNOWN },
    contents,
    ..Facts::NONE
};

/// strimzi/strimzi-kafka-operator `docker-images/{base,kafka-based/kafka}/Dockerfile`, 0.28 to 1.2.
const STRIMZI: Contents = Contents {
    user: 1001,
    folders: &["/home/kafka", "/tmp"],
    sh_is_bash: true,
    missing: &[(FIRST, &["wget", "ss", "jps"])],
    ..USUAL
};

/// The same from 1.0 on.
const STRIMZI_1: Contents = Contents { missing: &[(FIRST, &["nc", "wget", "ss", "jps"])], ..STRIMZI };

/// canonical/kafka-rock `rockcraft.yaml`, 3.9.
const UBUNTU_3: Contents =
    Contents { user: 1000, folders: &["/var/lib/kafka", "/tmp"], data: Some("/var/lib/kafka"), ..USUAL };

fn start(s: &mut Start<'_>) {
    s.cluster_id();
    s.add_overrides();
}

/// Strimzi's tags start with the operator's version.
fn release(image: &Reference<'_>) -> Option<Named> {
    let names_kafka = image.tag.is_some_and(|tag| tag.contains("-kafka-"));
    image.kafka_release().filter(|named| names_kafka || !named.early)
}

fn contents(image: &Reference<'_>, versions: VersionSet) -> Option<&'static Contents> {
    match image.space {
        "strimzi" if image.numbers().first().is_some_and(|major| *major >= 1) => Some(&STRIMZI_1),
        "strimzi" => Some(&STRIMZI),
        "ubuntu" if versions.within(VersionSet::minor(3, 9)) => Some(&UBUNTU_3),
        _ => None,
    }
}
