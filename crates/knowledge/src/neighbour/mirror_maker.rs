//! MirrorMaker 2 in dedicated mode, which has one property file for all clusters (Kafka's `connect/mirror`).

use super::TopicCreationTime::{self, AtSource, AtTarget};
use super::key_pattern::ARROW;
use super::login::TOP_LEVEL;
use super::table::NO_PREFIX;
use super::{DEFAULTS, KnownProgram, ProgramConnection, ProgramTopic, PropertiesParser};

/// Topics whose replication factor is in `key`, and is `default` without it.
const fn topics_with_factor(created: TopicCreationTime, key: &'static str, default: u32) -> ProgramTopic {
    ProgramTopic { created, factor_key: key, default_factor: Some(default) }
}

pub const PROGRAM: KnownProgram = KnownProgram {
    name: "MirrorMaker",
    produces_user_messages: true,
    identifying_keys: &["clusters", ARROW],
    parser: PropertiesParser::Java,
    // The keys below a cluster's alias override those at the top level (`MirrorMakerConfig.clusterProps`).
    connections: &[ProgramConnection::with_kafka_keys("*.bootstrap.servers", &[TOP_LEVEL, NO_PREFIX])],
    // See `MirrorSourceConfig`, `MirrorCheckpointConfig`, `MirrorHeartbeatConfig` and `DistributedConfig`.
    topics: &[
        topics_with_factor(AtTarget, "replication.factor", 2),
        topics_with_factor(AtTarget, "heartbeats.topic.replication.factor", 3),
        topics_with_factor(AtTarget, "checkpoints.topic.replication.factor", 3),
        topics_with_factor(AtSource, "offset-syncs.topic.replication.factor", 3),
        topics_with_factor(AtTarget, "config.storage.replication.factor", 3),
        topics_with_factor(AtTarget, "offset.storage.replication.factor", 3),
        topics_with_factor(AtTarget, "status.storage.replication.factor", 3),
    ],
    ..DEFAULTS
};
