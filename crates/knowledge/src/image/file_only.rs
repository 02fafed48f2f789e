//! Kafka images that do not read settings from the environment: Ubuntu's before 4.3, Strimzi's, and Docker Hardened Images.

use super::Family;
use super::contents::{DEFAULT_CONTENTS, ImageContents};
use super::facts::ImageFacts;
use super::reference::ImageReference;
use super::required_variables::FIRST_RELEASE;
use super::start::EntrypointRun;
use super::storage::EntrypointFormatting;
use super::tools::ToolPaths;
use crate::kafka::version::{NamedReleases, VersionSet};

pub(super) const KAFKA: ImageFacts = ImageFacts {
    family: Family::FileOnly,
    name: "file-only",
    official_repositories: &[("ubuntu", "kafka"), ("strimzi", "kafka")],
    other_repositories: &[("dhi.io", "kafka")],
    release_of_tag: kafka_release,
    simulate_entrypoint: start,
    // Ubuntu's image starts the server with the words of its command.
    command_starts_server: |word| word.ends_with(".properties").then_some(true),
    config_files: &["/etc/kafka/server.properties"],
    file_replaces_variables: true,
    formatting: EntrypointFormatting::AllOrNone,
    tools: ToolPaths { folder: Some("/opt/kafka/bin/"), ..ToolPaths::UNKNOWN },
    contents,
    ..ImageFacts::NONE
};

/// strimzi/strimzi-kafka-operator `docker-images/{base,kafka-based/kafka}/Dockerfile`, 0.28 to 1.2.
const STRIMZI: ImageContents = ImageContents {
    user: 1001,
    writable_folders: &["/home/kafka", "/tmp"],
    sh_is_bash: true,
    missing_tools: &[(FIRST_RELEASE, &["wget", "ss", "jps"])],
    ..DEFAULT_CONTENTS
};

/// Strimzi's image from 1.0 on, which also lacks `nc`.
const STRIMZI_1: ImageContents =
    ImageContents { missing_tools: &[(FIRST_RELEASE, &["nc", "wget", "ss", "jps"])], ..STRIMZI };

/// canonical/kafka-rock `rockcraft.yaml`, 3.9.
const UBUNTU_3: ImageContents = ImageContents {
    user: 1000,
    writable_folders: &["/var/lib/kafka", "/tmp"],
    data_folder: Some("/var/lib/kafka"),
    ..DEFAULT_CONTENTS
};

fn start(run: &mut EntrypointRun<'_>) {
    run.read_cluster_id();
    run.add_overrides();
}

/// Returns the Kafka release in the tag. Strimzi's tags start with the operator's version, so `0.11.0` is not an early Kafka.
fn kafka_release(image: &ImageReference<'_>) -> Option<NamedReleases> {
    let names_kafka = image.tag.is_some_and(|tag| tag.contains("-kafka-"));
    image.kafka_release().filter(|named| names_kafka || !named.is_before_catalog)
}

/// Returns the contents of Strimzi's images and of Ubuntu's for Kafka 3.9. Those of the others are unknown.
fn contents(image: &ImageReference<'_>, versions: VersionSet) -> Option<&'static ImageContents> {
    match image.namespace {
        "strimzi" if image.version_numbers().first().is_some_and(|major| *major >= 1) => Some(&STRIMZI_1),
        "strimzi" => Some(&STRIMZI),
        "ubuntu" if versions.is_subset_of(VersionSet::minor(3, 9)) => Some(&UBUNTU_3),
        _ => None,
    }
}
