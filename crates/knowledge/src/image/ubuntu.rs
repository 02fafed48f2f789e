//! `ubuntu/kafka` from 4.3 on, which passes its variables to Apache's `KafkaDockerWrapper`. Earlier tags only read a file.
//!
//! From `rock/local/usr/local/bin/kafka-start.sh` of canonical/kafka-artifacts.

use super::Family;
use super::apache::property;
use super::contents::{ImageContents, USUAL};
use super::facts::ImageFacts;
use super::reference::ImageReference;
use super::required_variables::FIRST;
use super::start::{EntrypointRun, MissingId, PropertyWriter};
use super::storage::EntrypointFormatting;
use super::tools::ToolPaths;
use super::variable::escaped;
use crate::kafka::version::NamedReleases;

pub(super) const KAFKA: ImageFacts = ImageFacts {
    family: Family::Ubuntu,
    name: "ubuntu",
    title: "ubuntu/kafka",
    claims: Some(is_ubuntu_since_4_3),
    release: |image| NamedReleases::parse(image.version()),
    prefix: Some("KAFKA_"),
    property,
    variable: escaped,
    start,
    config_files: &["/etc/kafka/server.properties"],
    formatting: EntrypointFormatting::AllOrNone,
    tools: ToolPaths { folder: Some("/opt/kafka/bin/"), ..ToolPaths::UNKNOWN },
    contents: |_, _| Some(&CONTENTS),
    ..ImageFacts::NONE
};

/// canonical/kafka-artifacts `rock/`, 4.3.
const CONTENTS: ImageContents = ImageContents {
    user: 584_792,
    folders: &["/var/lib/kafka/data", "/tmp"],
    data: Some("/var/lib/kafka/data"),
    missing: &[(FIRST, &["nc", "curl", "wget", "netstat", "ss"])],
    ..USUAL
};

fn is_ubuntu_since_4_3(image: &ImageReference<'_>) -> bool {
    (image.space, image.name) == ("ubuntu", "kafka") && image.numbers().as_slice() >= [4, 3].as_slice()
}

fn start(run: &mut EntrypointRun<'_>) {
    run.cluster_id();
    run.out.missing_id = MissingId::Random;
    run.write(PropertyWriter::Lines, property);
    run.note_more_variables();
}
