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

fn start(s: &mut EntrypointRun<'_>) {
    s.cluster_id();
    s.write(PropertyWriter::Lines, property);
    s.note_more_variables();
}

/// `KAFKA_X`, without escapes.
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
