//! MirrorMaker 2 in dedicated mode, which has one property file for all clusters (Kafka's `connect/mirror`).

use super::TopicCreationTime::{self, AtSource, AtTarget};
use super::login::TOP;
use super::{KnownProgram, ProgramConnection, ProgramTopic, PropertiesParser, UNKNOWN};

const fn topic(created: TopicCreationTime, key: &'static str, default: u32) -> ProgramTopic {
    ProgramTopic { created, key, default: Some(default) }
}

/// The facts.
pub const PROGRAM: KnownProgram = KnownProgram {
    name: "MirrorMaker",
    carries_data: true,
    marks: &["clusters", "->"],
    parser: PropertiesParser::Java,
    // `MirrorMakerConfig.clusterProps`
    connections: &[ProgramConnection::kafka("*.bootstrap.servers", &[TOP, ""])],
    // `MirrorSourceConfig`, `MirrorCheckpointConfig`, `MirrorHeartbeatConfig`, `DistributedConfig`.
    topics: &[
        topic(AtTarget, "replication.factor", 2),
        topic(AtTarget, "heartbeats.topic.replication.factor", 3),
        topic(AtTarget, "checkpoints.topic.replication.factor", 3),
        topic(AtSource, "offset-syncs.topic.replication.factor", 3),
        topic(AtTarget, "config.storage.replication.factor", 3),
        topic(AtTarget, "offset.storage.replication.factor", 3),
        topic(AtTarget, "status.storage.replication.factor", 3),
    ],
    ..UNKNOWN
};
