//! CMAK, earlier Kafka Manager (yahoo/CMAK).

use super::release::Releases;
use super::{Program, UNKNOWN, ZooKeeper};

/// The facts.
pub(crate) const PROGRAM: Program = Program {
    name: "CMAK",
    images: &["cmak", "kafka-manager"],
    zookeeper: &[ZooKeeper {
        key: None,
        unless_secured: None,
        releases: Releases::ALL,
        is_content_with_any: false,
        effect: "It finds brokers and topics in ZooKeeper only, and a KRaft cluster has none.",
        instead: "Use a tool that connects to the brokers, such as kafka-ui or AKHQ.",
    }],
    ..UNKNOWN
};
