//! Maps environment variables to property names, and back, whatever the image.

use super::Family;
use crate::kafka::version::VersionSet;

/// The family whose variables a container has. For an unknown image, the variables themselves decide. `None` if they do not become
/// settings.
pub fn style<'a>(family: Family, mut names: impl Iterator<Item = &'a str>) -> Option<Family> {
    match family {
        Family::FileOnly | Family::NotKafka | Family::Tool => None,
        Family::Unknown => {
            let mut plain = false;
            loop {
                match names.next() {
                    Some(name) if name.starts_with("KAFKA_CFG_") => return Some(Family::Bitnami),
                    Some(name) => plain |= MARKS.contains(&name),
                    None => return plain.then_some(Family::Apache),
                }
            }
        }
        known => Some(known),
    }
}

/// The property that the variable `name` becomes, if any.
pub fn property(family: Family, name: &str, versions: VersionSet) -> Option<String> {
    (family.facts().property)(name, versions)
}

/// The variable that becomes `key`, if there is one.
pub fn variable(family: Family, key: &str, versions: VersionSet) -> Option<String> {
    let name = (family.facts().variable)(key);
    (property(family, &name, versions).as_deref() == Some(key)).then_some(name)
}

/// Variables that only a Kafka server has.
const MARKS: [&str; 6] = [
    "KAFKA_PROCESS_ROLES",
    "KAFKA_NODE_ID",
    "KAFKA_CONTROLLER_QUORUM_VOTERS",
    "KAFKA_CONTROLLER_LISTENER_NAMES",
    "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP",
    "KAFKA_ADVERTISED_LISTENERS",
];

/// True for a variable that only a Kafka server uses, whatever its image is called. Includes variables for
/// ZooKeeper mode.
pub fn names_server(name: &str) -> bool {
    const MORE: [&str; 4] =
        ["KAFKA_BROKER_ID", "KAFKA_LISTENERS", "KAFKA_ZOOKEEPER_CONNECT", "KAFKA_LOG_DIRS"];
    let plain = name.strip_prefix("KAFKA_CFG_").map(|rest| format!("KAFKA_{rest}"));
    let name = plain.as_deref().unwrap_or(name);
    MARKS.contains(&name) || MORE.contains(&name)
}

/// `KAFKA_…` variables for the start scripts, which are in every list of exceptions.
pub(super) const FOR_SCRIPTS: [&str; 8] = [
    "VERSION",
    "OPTS",
    "JMX_OPTS",
    "JVM_PERFORMANCE_OPTS",
    "GC_LOG_OPTS",
    "LOG4J_ROOT_LOGLEVEL",
    "LOG4J_LOGGERS",
    "TOOLS_LOG4J_LOGLEVEL",
];

/// True for a `KAFKA_…` variable that is not a setting in any image, because the start scripts read it.
pub fn is_for_scripts(name: &str) -> bool {
    const MORE: [&str; 4] = ["HEAP_OPTS", "LOG4J_OPTS", "JMX_PORT", "JMX_HOSTNAME"];
    name.strip_prefix("KAFKA_").is_some_and(|rest| FOR_SCRIPTS.contains(&rest) || MORE.contains(&rest))
}

/// In lower case, with dots for underscores.
pub(super) fn dotted(name: &str) -> String {
    if !name.is_ascii() {
        return name.to_lowercase().replace('_', ".");
    }
    // Bytes take a tenth of the time of characters.
    let key = name.bytes().map(|b| if b == b'_' { b'.' } else { b.to_ascii_lowercase() }).collect();
    String::from_utf8(key).unwrap_or_default()
}

/// The variable with this prefix that becomes `key` without escapes.
pub(super) fn plain(prefix: &str, key: &str) -> String {
    format!("{prefix}{}", key.replace('.', "_").to_uppercase())
}

/// The variable that becomes `key` if `__` stands for an underscore and `___` for a dash.
pub(super) fn escaped(key: &str) -> String {
    plain("KAFKA_", &key.replace('_', "__").replace('-', "___"))
}

#[cfg(test)]
mod tests {
    use super::*;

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
            assert_eq!(property(family, name, versions).as_deref(), key, "{family:?} {name}");
        }
    }
}
