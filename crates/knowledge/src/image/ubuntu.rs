//! `ubuntu/kafka` from 4.3 on, which passes its variables to Apache's `KafkaDockerWrapper`. Earlier ones only read a file.
//!
//! From `rock/local/usr/local/bin/kafka-start.sh` of canonical/kafka-artifacts.

use super::apache::property;
use super::facts::Facts;
use super::reference::Reference;
use super::start::{MissingId, Start, Writer};
use super::variable::escaped;
use crate::kafka::version::Named;

pub(super) const KAFKA: Facts = Facts {
    name: "ubuntu",
    title: "ubuntu/kafka",
    release: |image| Named::parse(image.version()),
    config_files: &["/etc/kafka/server.properties"],
    start,
    property,
    variable: escaped,
    ..Facts::NONE
};

pub(super) fn is_it(image: &Reference<'_>) -> bool {
    (image.space, image.name) == ("ubuntu", "kafka") && image.numbers().as_slice() >= [4, 3].as_slice()
}

fn start(s: &mut Start<'_>) {
    s.cluster_id(&["CLUSTER_ID"]);
    s.out.missing_id = MissingId::Random;
    s.write(Writer::Lines, property);
    s.note_more_variables();
}
