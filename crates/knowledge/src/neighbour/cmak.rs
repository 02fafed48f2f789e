//! CMAK, formerly Kafka Manager (yahoo/CMAK).

use super::release::ReleaseRange;
use super::{DEFAULTS, KnownProgram, ZooKeeperRequirement};

pub(crate) const PROGRAM: KnownProgram = KnownProgram {
    name: "CMAK",
    images: &["cmak", "kafka-manager"],
    needs_zookeeper: &[ZooKeeperRequirement {
        key: None,
        exempting_protocol_key: None,
        releases: ReleaseRange::ALL,
        accepts_any_zookeeper: false,
        effect: "It finds brokers and topics in ZooKeeper only, and a KRaft cluster has none.",
        remedy: "Use a tool that connects to the brokers, such as kafka-ui or AKHQ.",
    }],
    ..DEFAULTS
};
