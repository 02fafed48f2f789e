//! The Strimzi operator: its releases, the Kafka releases and APIs that each one supports, its cluster label, and the settings that
//! it considers relevant to controllers.
//!
//! Source: `kafka-versions.yaml` and `CHANGELOG.md` at each tag of strimzi/strimzi-kafka-operator.

use crate::version_number;

/// The label with which a pool, a topic or a user names its cluster.
pub const CLUSTER_LABEL: &str = "strimzi.io/cluster";

/// Each Strimzi release, oldest first, with the Kafka releases that it supports.
const RELEASES: [(&str, &[&str]); 26] = [
    ("0.36.0", &["3.4.0", "3.4.1", "3.5.0"]),
    ("0.36.1", &["3.4.0", "3.4.1", "3.5.0", "3.5.1"]),
    ("0.37.0", &["3.4.0", "3.4.1", "3.5.0", "3.5.1"]),
    ("0.38.0", &["3.5.0", "3.5.1", "3.6.0"]),
    ("0.39.0", &["3.5.0", "3.5.1", "3.5.2", "3.6.0", "3.6.1"]),
    ("0.40.0", &["3.6.0", "3.6.1", "3.7.0"]),
    ("0.41.0", &["3.6.0", "3.6.1", "3.6.2", "3.7.0"]),
    ("0.42.0", &["3.6.0", "3.6.1", "3.6.2", "3.7.0", "3.7.1"]),
    ("0.43.0", &["3.7.0", "3.7.1", "3.8.0"]),
    ("0.44.0", &["3.7.0", "3.7.1", "3.8.0"]),
    ("0.45.0", &["3.8.0", "3.8.1", "3.9.0"]),
    ("0.45.1", &["3.8.0", "3.8.1", "3.9.0", "3.9.1"]),
    ("0.45.2", &["3.8.0", "3.8.1", "3.9.0", "3.9.1", "3.9.2"]),
    ("0.46.0", &["3.9.0", "4.0.0"]),
    ("0.46.1", &["3.9.0", "4.0.0"]),
    ("0.47.0", &["3.9.0", "3.9.1", "4.0.0"]),
    ("0.48.0", &["4.0.0", "4.1.0"]),
    ("0.49.0", &["4.0.0", "4.0.1", "4.1.0", "4.1.1"]),
    ("0.49.1", &["4.0.0", "4.0.1", "4.1.0", "4.1.1"]),
    ("0.50.0", &["4.0.0", "4.0.1", "4.1.0", "4.1.1"]),
    ("0.50.1", &["4.0.0", "4.0.1", "4.1.0", "4.1.1"]),
    ("0.51.0", &["4.1.0", "4.1.1", "4.2.0"]),
    ("1.0.0", &["4.1.0", "4.1.1", "4.1.2", "4.2.0"]),
    ("1.0.1", &["4.1.0", "4.1.1", "4.1.2", "4.2.0"]),
    ("1.1.0", &["4.2.0", "4.2.1", "4.3.0"]),
    ("1.2.0", &["4.2.0", "4.2.1", "4.3.0", "4.3.1"]),
];

// These are compared with the names in `RELEASES` as text, which orders those names correctly.
const FIRST_WITHOUT_ZOOKEEPER: &str = "0.46";
const FIRST_WITH_V1: &str = "0.49";
const FIRST_WITH_ONLY_V1: &str = "1";

/// The prefixes of the keys that Strimzi considers relevant to a node that is only a controller.
///
/// Source: `CONTROLLER_RELEVANT_PROPERTIES` in `KafkaConfigurationDiff.java`.
const CONTROLLER_PREFIXES: &[&str] = &[
    "alter.config.policy.class",
    "authorizer.",
    "auto.create.",
    "background.",
    "broker.",
    "connection",
    "controlled.",
    "controller.",
    "create.",
    "default.",
    "delete.topic.",
    "early.",
    "kafka.metrics.",
    "leader.",
    "listener",
    "log.dir",
    "max.connection",
    "metadata.",
    "metric",
    "min.insync.",
    "num.io.",
    "num.network.",
    "num.partitions",
    "offsets.topic.replication.",
    "principal.",
    "process.",
    "queued.",
    "replica.selector.",
    "reserved.",
    "sasl.",
    "security.",
    "server.",
    "socket.",
    "ssl.",
    "super.",
    "transaction.state.log.min.",
    "transaction.state.log.replication.",
    "unclean.leader.election.enable",
];

/// Returns `true` if Strimzi updates a node that is only a controller when the Kafka setting `key` changes.
pub fn concerns_controllers(key: &str) -> bool {
    CONTROLLER_PREFIXES.iter().any(|prefix| key.starts_with(prefix))
}

/// Returns `[1, 3, 0]` for `1.3.0` and `1.3.0-rc1`.
fn parse_version(name: &str) -> Option<[u32; 3]> {
    let name = name.replace('-', ".");
    let mut parts = version_number::parts(&name);
    Some([parts.next()??, parts.next()??, parts.next()??])
}

/// A release of the operator.
#[derive(Debug, Clone, Copy)]
pub struct StrimziRelease {
    /// The version number, such as `0.45.1`.
    pub name: &'static str,
    /// The supported Kafka releases, oldest first.
    kafka: &'static [&'static str],
}

impl StrimziRelease {
    /// Returns all known releases, oldest first.
    pub fn all() -> impl Iterator<Item = StrimziRelease> {
        RELEASES.into_iter().map(|(name, kafka)| StrimziRelease { name, kafka })
    }

    /// Returns the release with exactly this name.
    pub fn named(name: &str) -> Option<StrimziRelease> {
        StrimziRelease::all().find(|release| release.name == name)
    }

    /// Returns the newest known release that is not newer than `name`. Support that this release has dropped is also missing in `name`.
    pub fn up_to(name: &str) -> Option<StrimziRelease> {
        let wanted = parse_version(name)?;
        let is_newer = |name| parse_version(name).is_some_and(|version| version > wanted);
        StrimziRelease::all().take_while(|release| !is_newer(release.name)).last()
    }

    /// Returns `true` if the release `kafka` is older than all Kafka releases that this operator supports.
    pub fn has_dropped(self, kafka: &str) -> bool {
        let Some(kafka) = parse_version(kafka) else { return false };
        self.kafka_releases()
            .all(|supported| parse_version(supported).is_some_and(|supported| kafka < supported))
    }

    /// Returns `true` if `kafka` is an unsupported `major.minor.patch` release that is newer than the oldest supported one.
    pub fn is_too_old_for(self, kafka: &str) -> bool {
        let is_full_version =
            !kafka.contains('-') && kafka.split('.').count() == 3 && parse_version(kafka).is_some();
        is_full_version && !self.supports_kafka(kafka) && !self.has_dropped(kafka)
    }

    /// Returns the supported Kafka releases, oldest first. The last one is the default.
    pub fn kafka_releases(self) -> impl Iterator<Item = &'static str> {
        self.kafka.iter().copied()
    }

    /// Returns `true` if this operator supports exactly the release `kafka`.
    pub fn supports_kafka(self, kafka: &str) -> bool {
        self.kafka_releases().any(|supported| supported == kafka)
    }

    /// Returns `true` if this operator serves the API version `api`, such as `v1` or `v1beta2`.
    pub fn serves_api(self, api: &str) -> bool {
        if api == "v1" { self.name >= FIRST_WITH_V1 } else { self.name < FIRST_WITH_ONLY_V1 }
    }

    /// Returns `true` if this operator supports clusters with ZooKeeper.
    pub fn has_zookeeper(self) -> bool {
        self.name < FIRST_WITHOUT_ZOOKEEPER
    }
}
