//! The names of the variables that images read, and helpers that convert between variable names and property keys.

use std::sync::LazyLock;

use super::IMAGES;
use crate::kafka::version::VersionSet;

/// Variables that only a Kafka server has, without their prefix. One is enough to guess that an unknown image reads `KAFKA_…` settings.
pub(super) const SERVER_VARIABLES: [&str; 6] = [
    "PROCESS_ROLES",
    "NODE_ID",
    "CONTROLLER_QUORUM_VOTERS",
    "CONTROLLER_LISTENER_NAMES",
    "LISTENER_SECURITY_PROTOCOL_MAP",
    "ADVERTISED_LISTENERS",
];

/// Returns `true` for a variable that only a Kafka server uses, whatever its image is called. Includes variables for
/// ZooKeeper mode.
pub fn is_server_variable(name: &str) -> bool {
    // These also mark a server, but are not used to guess the naming convention of an unknown image.
    const OTHER_SERVER_VARIABLES: [&str; 4] = ["BROKER_ID", "LISTENERS", "ZOOKEEPER_CONNECT", "LOG_DIRS"];
    without_prefix(name)
        .is_some_and(|rest| SERVER_VARIABLES.contains(&rest) || OTHER_SERVER_VARIABLES.contains(&rest))
}

/// The prefixes of all images: each one once, and the longest first.
pub fn prefixes() -> &'static [&'static str] {
    static PREFIXES: LazyLock<Vec<&str>> = LazyLock::new(|| {
        let mut prefixes: Vec<&str> = Vec::new();
        for prefix in IMAGES.iter().filter_map(|image| image.prefix) {
            if !prefixes.contains(&prefix) {
                prefixes.insert(prefixes.partition_point(|other| other.len() > prefix.len()), prefix);
            }
        }
        prefixes
    });
    &PREFIXES
}

/// Returns `NODE_ID` for `KAFKA_NODE_ID` and for `KAFKA_CFG_NODE_ID`. `None` if no image has such a prefix.
pub fn without_prefix(name: &str) -> Option<&str> {
    prefixes().iter().find_map(|prefix| name.strip_prefix(prefix))
}

/// Returns `true` if `name` starts with the prefix of any image.
pub fn has_prefix(name: &str) -> bool {
    without_prefix(name).is_some()
}

/// Returns `true` if any image may read a setting or the cluster id from this variable.
pub fn is_for_image(name: &str) -> bool {
    has_prefix(name) || IMAGES.iter().any(|image| image.cluster_id_variable(VersionSet::all()) == name)
}

/// Variables for the start scripts, without `KAFKA_`. Apache's and Confluent's images do not turn them into settings.
pub(super) const SCRIPT_VARIABLES: [&str; 8] = [
    "VERSION",
    "OPTS",
    "JMX_OPTS",
    "JVM_PERFORMANCE_OPTS",
    "GC_LOG_OPTS",
    "LOG4J_ROOT_LOGLEVEL",
    "LOG4J_LOGGERS",
    "TOOLS_LOG4J_LOGLEVEL",
];

/// Returns `true` for a `KAFKA_…` variable that is meant for the start scripts, such as `KAFKA_HEAP_OPTS`.
pub fn is_for_scripts(name: &str) -> bool {
    // These are not in `SCRIPT_VARIABLES`, because some images turn them into settings all the same.
    const NOT_ALWAYS_EXCLUDED: [&str; 4] = ["HEAP_OPTS", "LOG4J_OPTS", "JMX_PORT", "JMX_HOSTNAME"];
    name.strip_prefix("KAFKA_")
        .is_some_and(|rest| SCRIPT_VARIABLES.contains(&rest) || NOT_ALWAYS_EXCLUDED.contains(&rest))
}

/// Converts `NODE_ID` to `node.id`.
pub(super) fn to_dotted_key(name: &str) -> String {
    if !name.is_ascii() {
        return name.to_lowercase().replace('_', ".");
    }
    // Converting bytes is ten times as fast as converting characters.
    let key = name.bytes().map(|b| if b == b'_' { b'.' } else { b.to_ascii_lowercase() }).collect();
    String::from_utf8(key).unwrap_or_default()
}

/// Converts `key` to a variable name without escapes: `node.id` becomes `prefix` followed by `NODE_ID`.
pub(super) fn to_unescaped_name(prefix: &str, key: &str) -> String {
    format!("{prefix}{}", key.replace('.', "_").to_uppercase())
}

/// Converts `key` to a `KAFKA_…` variable name in which `__` stands for an underscore and `___` for a dash.
pub(super) fn to_escaped_name(key: &str) -> String {
    to_unescaped_name("KAFKA_", &key.replace('_', "__").replace('-', "___"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::image::{Family, of_family};

    #[test]
    fn maps_as_the_entrypoints_do() {
        let old = VersionSet::parse("3.8.0");
        let new = VersionSet::parse("4.1");
        for (family, versions, name, key) in [
            (Family::Apache, new, "KAFKA_NODE_ID", Some("node.id")),
            (
                Family::Apache,
                new,
                "KAFKA_LISTENER_NAME_SASL__SSL_SCRAM___SHA___512_SASL_JAAS_CONFIG",
                Some("listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config"),
            ),
            (Family::Apache, old, "KAFKA_KAFKA_METRICS_REPORTERS", Some("metrics.reporters")),
            (Family::Apache, new, "KAFKA_KAFKA_METRICS_REPORTERS", Some("kafka.metrics.reporters")),
            (Family::Apache, new, "KAFKA_HEAP_OPTS", None),
            (Family::Apache, new, "KAFKA_FOO____BAR", Some("foo-.bar")),
            (Family::Confluent, old, "KAFKA_FOO____BAR", Some("foo-_bar")),
            (Family::Confluent, old, "KAFKA_A_B_C_D", Some("a.b.c.d")),
            (Family::Confluent, new, "KAFKA_A_B_C_D", Some("a.b_c.d")),
            (Family::Confluent, new, "KAFKA_NODE_ID", Some("node.id")),
            (Family::Confluent, new, "KAFKA_CONTROLLER_QUORUM_VOTERS", Some("controller.quorum.voters")),
            (Family::Bitnami, old, "KAFKA_CFG_NODE_ID", Some("node.id")),
            (Family::Bitnami, old, "KAFKA_BROKER_ID", Some("broker.id")),
            (Family::Bitnami, old, "KAFKA_CONTROLLER_LISTENER_NAMES", None),
            (Family::Bitnami, old, "KAFKA_LOGS_DIRS", Some("log.dirs")),
            (Family::Bitnami, old, "KAFKA_CONTROLLER_QUORUM_VOTERS", Some("controller.quorum.voters")),
            (Family::Bitnami, new, "KAFKA_CONTROLLER_QUORUM_VOTERS", None),
            (Family::Apache, VersionSet::parse("3.9.1"), "KAFKA_KAFKA_X", Some("x")),
            (Family::Apache, VersionSet::parse("3.7.0"), "KAFKA_HEAP_OPTS", Some("heap.opts")),
            (Family::Confluent, old, "KAFKA_HEAP_OPTS", Some("heap.opts")),
            (Family::Confluent, new, "KAFKA_HEAP_OPTS", None),
            (
                Family::Confluent,
                old,
                "CONFLUENT_SUPPORT_METRICS_ENABLE",
                Some("confluent.support.metrics.enable"),
            ),
            (Family::Confluent, old, "CONFLUENT_METRICS_ENABLE", None),
            (Family::ConfluentServer, old, "CONFLUENT_METRICS_ENABLE", Some("confluent.metrics.enable")),
            (Family::ConfluentLocal, old, "CONFLUENT_METRICS_ENABLE", Some("confluent.metrics.enable")),
            (Family::ConfluentLocal, old, "KAFKA_REST_LISTENERS", None),
        ] {
            assert_eq!(
                of_family(family).key_for_variable(name, versions).as_deref(),
                key,
                "{family:?} {name}"
            );
        }
    }
}
