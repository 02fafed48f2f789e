//! The releases of the Strimzi operator, and the Kafka releases that each one supports.
//!
//! Source: `kafka-versions.yaml` and `CHANGELOG.md` at each tag of strimzi/strimzi-kafka-operator.

use crate::version_number;

/// The label with which a pool, a topic or a user names its cluster.
pub const CLUSTER_LABEL: &str = "strimzi.io/cluster";

/// A release of the operator.
#[derive(Debug, Clone, Copy)]
pub struct StrimziRelease {
    /// `0.45.1`
    pub name: &'static str,
    kafka: &'static str,
}

/// Each release, with those of Kafka that it runs.
const RELEASES: [(&str, &str); 26] = [
    ("0.36.0", "3.4.0 3.4.1 3.5.0"),
    ("0.36.1", "3.4.0 3.4.1 3.5.0 3.5.1"),
    ("0.37.0", "3.4.0 3.4.1 3.5.0 3.5.1"),
    ("0.38.0", "3.5.0 3.5.1 3.6.0"),
    ("0.39.0", "3.5.0 3.5.1 3.5.2 3.6.0 3.6.1"),
    ("0.40.0", "3.6.0 3.6.1 3.7.0"),
    ("0.41.0", "3.6.0 3.6.1 3.6.2 3.7.0"),
    ("0.42.0", "3.6.0 3.6.1 3.6.2 3.7.0 3.7.1"),
    ("0.43.0", "3.7.0 3.7.1 3.8.0"),
    ("0.44.0", "3.7.0 3.7.1 3.8.0"),
    ("0.45.0", "3.8.0 3.8.1 3.9.0"),
    ("0.45.1", "3.8.0 3.8.1 3.9.0 3.9.1"),
    ("0.45.2", "3.8.0 3.8.1 3.9.0 3.9.1 3.9.2"),
    ("0.46.0", "3.9.0 4.0.0"),
    ("0.46.1", "3.9.0 4.0.0"),
    ("0.47.0", "3.9.0 3.9.1 4.0.0"),
    ("0.48.0", "4.0.0 4.1.0"),
    ("0.49.0", "4.0.0 4.0.1 4.1.0 4.1.1"),
    ("0.49.1", "4.0.0 4.0.1 4.1.0 4.1.1"),
    ("0.50.0", "4.0.0 4.0.1 4.1.0 4.1.1"),
    ("0.50.1", "4.0.0 4.0.1 4.1.0 4.1.1"),
    ("0.51.0", "4.1.0 4.1.1 4.2.0"),
    ("1.0.0", "4.1.0 4.1.1 4.1.2 4.2.0"),
    ("1.0.1", "4.1.0 4.1.1 4.1.2 4.2.0"),
    ("1.1.0", "4.2.0 4.2.1 4.3.0"),
    ("1.2.0", "4.2.0 4.2.1 4.3.0 4.3.1"),
];

/// The keys that count for a node that is only a controller, by how they begin.
///
/// Source: `CONTROLLER_RELEVANT_PROPERTIES` in `KafkaConfigurationDiff.java`.
const FOR_CONTROLLERS: &str = "\
    alter.config.policy.class authorizer. auto.create. background. broker. connection controlled. \
    controller. create. default. delete.topic. early. kafka.metrics. leader. listener log.dir max.connection \
    metadata. metric min.insync. num.io. num.network. num.partitions offsets.topic.replication. principal. \
    process. queued. replica.selector. reserved. sasl. security. server. socket. ssl. super. \
    transaction.state.log.min. transaction.state.log.replication. unclean.leader.election.enable";

/// Does Strimzi update a node that is only a controller when this key of Kafka changes?
pub fn concerns_controllers(key: &str) -> bool {
    FOR_CONTROLLERS.split(' ').any(|start| key.starts_with(start))
}

/// `[1, 3, 0]` for `1.3.0` and `1.3.0-rc1`.
fn numbers(name: &str) -> Option<[u32; 3]> {
    let name = name.replace('-', ".");
    let mut parts = version_number::parts(&name);
    Some([parts.next()??, parts.next()??, parts.next()??])
}

impl StrimziRelease {
    /// All that are known, oldest first.
    pub fn all() -> impl Iterator<Item = StrimziRelease> {
        RELEASES.into_iter().map(|(name, kafka)| StrimziRelease { name, kafka })
    }

    /// The one with exactly this name.
    pub fn named(name: &str) -> Option<StrimziRelease> {
        StrimziRelease::all().find(|release| release.name == name)
    }

    /// The newest known one that is not newer than `name`. What it has dropped does not come back.
    pub fn up_to(name: &str) -> Option<StrimziRelease> {
        let wanted = numbers(name)?;
        StrimziRelease::all().take_while(|release| numbers(release.name) <= Some(wanted)).last()
    }

    /// Is this release of Kafka older than all that it runs?
    pub fn has_dropped(self, kafka: &str) -> bool {
        numbers(kafka).is_some_and(|kafka| self.kafka().all(|own| Some(kafka) < numbers(own)))
    }

    /// Is this release of Kafka a later patch or a later series than those that it runs?
    pub fn is_too_old_for(self, kafka: &str) -> bool {
        let is_plain = !kafka.contains('-') && kafka.split('.').count() == 3 && numbers(kafka).is_some();
        is_plain && !self.runs(kafka) && !self.has_dropped(kafka)
    }

    /// The releases of Kafka that it runs, oldest first. The last one is its default.
    pub fn kafka(self) -> impl Iterator<Item = &'static str> {
        self.kafka.split(' ')
    }

    /// Does it run this release of Kafka?
    pub fn runs(self, kafka: &str) -> bool {
        self.kafka().any(|own| own == kafka)
    }

    /// Does it serve this version of its API?
    pub fn serves(self, api: &str) -> bool {
        if api == "v1" { self.name >= "0.49" } else { self.name < "1" }
    }

    /// Does it run clusters with ZooKeeper?
    pub fn has_zookeeper(self) -> bool {
        self.name < "0.46"
    }
}
