//! `wurstmeister/kafka`, which only has ZooKeeper mode.
//!
//! From its `start-kafka.sh`.

use super::Family;
use super::facts::Facts;
use super::start::{Start, Writer};
use super::storage::{Formatting, LogDirs};
use super::variable::{dotted, plain};
use crate::kafka::version::{Named, VersionSet};

pub(super) const KAFKA: Facts = Facts {
    family: Family::Wurstmeister,
    name: "wurstmeister",
    title: "wurstmeister/kafka",
    official: &[("wurstmeister", "kafka")],
    // The newest of these images contains 2.8.1.
    release: |_| Some(Named::early()),
    prefix: Some("KAFKA_"),
    property,
    variable: |key| plain("KAFKA_", key),
    start,
    log_dirs: LogDirs::ChosenAtStart,
    formatting: Formatting::AllOrNone,
    ..Facts::NONE
};

fn start(s: &mut Start<'_>) {
    s.cluster_id();
    s.write(Writer::Lines, property);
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
