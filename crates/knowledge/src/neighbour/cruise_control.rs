//! Cruise Control (linkedin/cruise-control).

use super::table::NO_PREFIX;
use super::{DEFAULTS, KnownProgram, ProgramConnection, PropertiesParser};

pub(crate) const PROGRAM: KnownProgram = KnownProgram {
    name: "Cruise Control",
    identifying_keys: &[
        "capacity.config.file",
        "metric.sampler.class",
        "partition.metric.sample.store.topic",
    ],
    parser: PropertiesParser::Java,
    connections: &[ProgramConnection::with_kafka_keys("bootstrap.servers", &[NO_PREFIX])],
    ..DEFAULTS
};
