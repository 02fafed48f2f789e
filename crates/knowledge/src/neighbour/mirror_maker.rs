//! MirrorMaker 2 in dedicated mode, which has one property file for all clusters (Kafka's `connect/mirror`).

use super::TopicCreationTime::{self, AtSource, AtTarget};
use super::login::TOP;
use super::{KnownProgram, ProgramConnection, ProgramTopic, PropertiesParser, UNKNOWN};

const fn topic(created: TopicCreationTime, key: &'static str, default: u32) -> ProgramTopic {
    ProgramTopic { created, key, default: Some(default) }
}

pub const PROGRAM: KnownProgram = KnownProgram {
    name: "MirrorMaker",
    carries_data: true,
    identifying_keys: &["clusters", "->"],
    parser: PropertiesParser::Java,
    // See `MirrorMakerConfig.clusterProps`.
    connections: &[ProgramConnection::kafka("*.bootstrap.servers", &[TOP, ""])],
    // See `MirrorSourceConfig`, `MirrorCheckpointConfig`, `MirrorHeartbeatConfig` and `DistributedConfig`.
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
