//! `wurstmeister/kafka`, which only has ZooKeeper mode.
//!
//! From its `start-kafka.sh`.

use super::Family;
use super::facts::ImageFacts;
use super::start::{EntrypointRun, PropertyWriter};
use super::storage::{EntrypointFormatting, LogDirs};
use super::variable::{dotted, plain};
use crate::kafka::version::{NamedReleases, VersionSet};

pub(super) const KAFKA: ImageFacts = ImageFacts {
    family: Family::Wurstmeister,
    name: "wurstmeister",
    title: "wurstmeister/kafka",
    official: &[("wurstmeister", "kafka")],
    // The newest of these images contains 2.8.1.
    release: |_| Some(NamedReleases::early()),
    prefix: Some("KAFKA_"),
    property,
    variable: |key| plain("KAFKA_", key),
    start,
    log_dirs: LogDirs::ChosenAtStart,
    formatting: EntrypointFormatting::AllOrNone,
    ..ImageFacts::NONE
};

fn start(run: &mut EntrypointRun<'_>) {
    run.cluster_id();
    run.write(PropertyWriter::Lines, property);
    run.note_more_variables();
}

/// Converts `KAFKA_BROKER_ID` to `broker.id`. There are no escapes for underscores or dashes.
// RENAME property_for_variable
pub(super) fn property(name: &str, _: VersionSet) -> Option<String> {
    const EXCEPTIONS: [&str; 11] = [
        "VERSION",
        "HOME",
        "DEBUG",
        "GC_LOG_OPTS",
        "HEAP_OPTS",
        "JMX_OPTS",
        "JVM_PERFORMANCE_OPTS",
        "LOG",
        "OPTS",
        "CREATE_TOPICS",
        "CREATE_TOPICS_SEPARATOR",
    ];
    let rest = name.strip_prefix("KAFKA_")?;
    (!EXCEPTIONS.contains(&rest)).then(|| dotted(rest))
}
