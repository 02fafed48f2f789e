//! `wurstmeister/kafka`, which only has ZooKeeper mode.
//!
//! From its `start-kafka.sh`.

use super::Family;
use super::facts::ImageFacts;
use super::start::{EntrypointRun, PropertyWriter};
use super::storage::{EntrypointFormatting, LogDirs};
use super::variable::{to_dotted_key, to_unescaped_name};
use crate::kafka::version::{NamedReleases, VersionSet};

pub(super) const KAFKA: ImageFacts = ImageFacts {
    family: Family::Wurstmeister,
    name: "wurstmeister",
    title: "wurstmeister/kafka",
    official_repositories: &[("wurstmeister", "kafka")],
    // The newest of these images contains 2.8.1.
    release_of_tag: |_| Some(NamedReleases::before_catalog()),
    prefix: Some("KAFKA_"),
    variable_to_key: property_for_variable,
    key_to_variable: |key| to_unescaped_name("KAFKA_", key),
    simulate_entrypoint: start,
    log_dirs: LogDirs::ChosenAtStart,
    formatting: EntrypointFormatting::AllOrNone,
    ..ImageFacts::NONE
};

fn start(run: &mut EntrypointRun<'_>) {
    run.read_cluster_id();
    run.write(PropertyWriter::Lines, property_for_variable);
    run.note_variables_gap();
}

/// Converts `KAFKA_BROKER_ID` to `broker.id`. There are no escapes for underscores or dashes.
pub(super) fn property_for_variable(name: &str, _: VersionSet) -> Option<String> {
    const NOT_SETTINGS: [&str; 11] = [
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
    (!NOT_SETTINGS.contains(&rest)).then(|| to_dotted_key(rest))
}
