//! Cruise Control (linkedin/cruise-control).

use super::{KnownProgram, ProgramConnection, PropertiesParser, UNKNOWN};

pub(crate) const PROGRAM: KnownProgram = KnownProgram {
    name: "Cruise Control",
    identifying_keys: &[
        "capacity.config.file",
        "metric.sampler.class",
        "partition.metric.sample.store.topic",
    ],
    parser: PropertiesParser::Java,
    connections: &[ProgramConnection::kafka("bootstrap.servers", &[""])],
    ..UNKNOWN
};
