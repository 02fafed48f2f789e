//! What Kubernetes and Strimzi do on their own.

use crate::kafka::version::VersionSet;

/// Each pod of a StatefulSet has its name in this label.
pub const POD_NAME_LABEL: &str = "statefulset.kubernetes.io/pod-name";

/// By these labels, each pod can have a Service of its own.
pub const POD_LABELS: [&str; 2] = [POD_NAME_LABEL, "apps.kubernetes.io/pod-index"];

/// Does Strimzi leave this setting out, because it makes it itself?
pub fn is_dropped(key: &str, versions: VersionSet) -> bool {
    const PREFIXES: [&str; 21] = [
        "advertised.",
        "authorizer.",
        "broker.",
        "controller.",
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
        "zookeeper.connect",
        "zookeeper.set.acl",
        "zookeeper.ssl",
    ];
    const KEPT: [&str; 9] = [
        "controller.quorum.election.backoff.max.ms",
        "controller.quorum.election.timeout.ms",
        "controller.quorum.fetch.timeout.ms",
        "sasl.server.max.receive.size",
        "ssl.cipher.suites",
        "ssl.enabled.protocols",
        "ssl.protocol",
        "ssl.secure.random.implementation",
        "zookeeper.connection.timeout.ms",
    ];
    // Strimzi 0.48, which runs Kafka 4.0 and 4.1.
    const KEPT_LATER: [&str; 3] =
        ["broker.heartbeat.interval.ms", "broker.session.timeout.ms", "controller.socket.timeout.ms"];
    if KEPT_LATER.contains(&key) {
        return versions.within(VersionSet::before((4, 0, 0)));
    }
    PREFIXES.iter().any(|prefix| key.starts_with(prefix)) && !KEPT.iter().any(|kept| key.starts_with(kept))
}
