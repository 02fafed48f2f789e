//! `ubuntu/kafka` from 4.3 on, which passes its variables to Apache's `KafkaDockerWrapper`. Earlier tags only read a file.
//!
//! From `rock/local/usr/local/bin/kafka-start.sh` of canonical/kafka-artifacts.

use super::Family;
use super::apache::property_for_variable;
use super::contents::{DEFAULT_CONTENTS, ImageContents};
use super::facts::ImageFacts;
use super::reference::ImageReference;
use super::required_variables::FIRST_RELEASE;
use super::start::{EntrypointRun, MissingId, PropertyWriter};
use super::storage::EntrypointFormatting;
use super::tools::ToolPaths;
use super::variable::to_escaped_name;
use crate::kafka::version::NamedReleases;

pub(super) const KAFKA: ImageFacts = ImageFacts {
    family: Family::Ubuntu,
    name: "ubuntu",
    title: "ubuntu/kafka",
    claims_tag: Some(is_ubuntu_since_4_3),
    release_of_tag: |image| NamedReleases::parse(image.version()),
    prefix: Some("KAFKA_"),
    variable_to_key: property_for_variable,
    key_to_variable: to_escaped_name,
    simulate_entrypoint: start,
    config_files: &["/etc/kafka/server.properties"],
    formatting: EntrypointFormatting::AllOrNone,
    tools: ToolPaths { folder: Some("/opt/kafka/bin/"), ..ToolPaths::UNKNOWN },
    contents: |_, _| Some(&CONTENTS),
    ..ImageFacts::NONE
};

/// canonical/kafka-artifacts `rock/`, 4.3.
const CONTENTS: ImageContents = ImageContents {
    user: 584_792,
    writable_folders: &["/var/lib/kafka/data", "/tmp"],
    data_folder: Some("/var/lib/kafka/data"),
    missing_tools: &[(FIRST_RELEASE, &["nc", "curl", "wget", "netstat", "ss"])],
    ..DEFAULT_CONTENTS
};

fn is_ubuntu_since_4_3(image: &ImageReference<'_>) -> bool {
    (image.namespace, image.name) == ("ubuntu", "kafka")
        && image.version_numbers().as_slice() >= [4, 3].as_slice()
}

fn start(run: &mut EntrypointRun<'_>) {
    run.read_cluster_id();
    run.result.missing_id = MissingId::Random;
    run.write(PropertyWriter::Lines, property_for_variable);
    run.note_variables_gap();
}
