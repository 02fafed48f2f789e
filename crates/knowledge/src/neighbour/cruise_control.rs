//! Cruise Control (linkedin/cruise-control).

use super::{Connection, Parser, Program, UNKNOWN};

/// The facts.
pub(crate) const PROGRAM: Program = Program {
    name: "Cruise Control",
    marks: &["capacity.config.file", "metric.sampler.class", "partition.metric.sample.store.topic"],
    parser: Parser::Java,
    connections: &[Connection::kafka("bootstrap.servers", &[""])],
    ..UNKNOWN
};
