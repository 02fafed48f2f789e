//! Built-in behaviour of Kubernetes and Strimzi: the labels that pods get, how Secrets are encoded, and which settings Strimzi drops.

use crate::kafka::base64;
use crate::kafka::version::{VersionNumbers, VersionSet};

/// The label that holds the name of a StatefulSet's pod.
pub const POD_NAME_LABEL: &str = "statefulset.kubernetes.io/pod-name";

/// The label that holds the ordinal of a StatefulSet's pod.
pub const POD_INDEX_LABEL: &str = "apps.kubernetes.io/pod-index";

/// The labels with which a Service can select a single pod of a StatefulSet.
pub const POD_LABELS: [&str; 2] = [POD_NAME_LABEL, POD_INDEX_LABEL];

/// Decodes a base64 value under `data` in a Secret. Returns `None` unless the result is valid UTF-8.
pub fn decode_secret_value(value: &str) -> Option<String> {
    String::from_utf8(base64::decode(&base64::BASIC, &value.replace(['\r', '\n'], ""))?).ok()
}

/// The prefixes of the settings that Strimzi drops from `spec.kafka.config`.
const DROPPED_PREFIXES: [&str; 24] = [
    "advertised.",
    "authorizer.",
    "broker.",
    "controller.",
    "cruise.control.metrics.reporter.bootstrap.servers",
    "cruise.control.metrics.topic",
    "host.name",
    "inter.broker.listener.name",
    "listener.",
    "listeners",
    "log.dir",
    "metadata.log.dir",
    "node.id",
    "password.",
    "port",
    "process.roles",
    "sasl.",
    "security.",
    "ssl.",
    "super.user",
    "zookeeper.clientCnxnSocket",
    "zookeeper.connect",
    "zookeeper.set.acl",
    "zookeeper.ssl",
];

/// The exceptions to [`DROPPED_PREFIXES`].
const KEPT_PREFIXES: [&str; 15] = [
    "controller.quorum.election.backoff.max.ms",
    "controller.quorum.election.timeout.ms",
    "controller.quorum.fetch.timeout.ms",
    "cruise.control.metrics.topic.auto.create.retries",
    "cruise.control.metrics.topic.auto.create.timeout.ms",
    "cruise.control.metrics.topic.min.insync.replicas",
    "cruise.control.metrics.topic.num.partitions",
    "cruise.control.metrics.topic.replication.factor",
    "cruise.control.metrics.topic.retention.ms",
    "sasl.server.max.receive.size",
    "ssl.cipher.suites",
    "ssl.enabled.protocols",
    "ssl.protocol",
    "ssl.secure.random.implementation",
    "zookeeper.connection.timeout.ms",
];

/// The settings that Strimzi keeps since 0.48.
const KEPT_SINCE_0_48: [&str; 3] =
    ["broker.heartbeat.interval.ms", "broker.session.timeout.ms", "controller.socket.timeout.ms"];

/// The suffixes of the listener settings that Strimzi keeps since 0.51.
const LISTENER_LIMITS: [&str; 3] =
    [".max.connections", ".max.connection.creation.rate", ".connections.max.reauth.ms"];

/// The oldest Kafka release that Strimzi 0.48 runs.
const OLDEST_KAFKA_OF_0_48: VersionNumbers = (4, 0, 0);
/// The oldest Kafka release that Strimzi 0.51 runs.
const OLDEST_KAFKA_OF_0_51: VersionNumbers = (4, 1, 0);

/// The prefixes that only later Strimzi releases drop, each with the first Kafka release that needs such a Strimzi release.
const DROPPED_LATER: [(&str, VersionNumbers); 8] = [
    ("zookeeper.metadata.migration.enable", (3, 7, 0)),
    ("client.quota.callback.static.kafka.admin.", (3, 7, 1)),
    ("client.quota.callback.static.produce", (3, 7, 1)),
    ("client.quota.callback.static.fetch", (3, 7, 1)),
    ("client.quota.callback.static.storage.per.volume.limit.min.available.", (3, 7, 1)),
    ("client.quota.callback.static.excluded.principal.name.list", (3, 7, 1)),
    ("prometheus.metrics.reporter.", (4, 0, 1)),
    ("cordoned.log.dirs", (4, 3, 1)),
];

/// Returns `true` if Strimzi drops the user's setting `key` for all of the Kafka `versions`, because the operator manages that setting.
pub fn is_dropped_by_strimzi(key: &str, versions: VersionSet) -> bool {
    if KEPT_SINCE_0_48.contains(&key) {
        return versions.is_subset_of(VersionSet::before(OLDEST_KAFKA_OF_0_48));
    }
    if key.starts_with("listener.name.") && LISTENER_LIMITS.iter().any(|limit| key.ends_with(limit)) {
        return versions.is_subset_of(VersionSet::before(OLDEST_KAFKA_OF_0_51));
    }
    if let Some((_, since)) = DROPPED_LATER.iter().find(|(prefix, _)| key.starts_with(prefix)) {
        return versions.is_subset_of(VersionSet::since(*since));
    }
    DROPPED_PREFIXES.iter().any(|prefix| key.starts_with(prefix))
        && !KEPT_PREFIXES.iter().any(|kept| key.starts_with(kept))
}
