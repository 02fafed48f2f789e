//! CMAK, formerly Kafka Manager (yahoo/CMAK).

use super::release::ReleaseRange;
use super::{KnownProgram, UNKNOWN, ZooKeeper};

pub(crate) const PROGRAM: KnownProgram = KnownProgram {
    name: "CMAK",
    images: &["cmak", "kafka-manager"],
    zookeeper: &[ZooKeeper {
        key: None,
        unless_secured: None,
        releases: ReleaseRange::ALL,
        is_content_with_any: false,
        effect: "It finds brokers and topics in ZooKeeper only, and a KRaft cluster has none.",
        instead: "Use a tool that connects to the brokers, such as kafka-ui or AKHQ.",
    }],
    ..UNKNOWN
};
