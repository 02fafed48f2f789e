//! Converts the variables of `bitnami/kafka` to property keys: `KAFKA_CFG_…`, and the aliases without `CFG_`.
//!
//! From `libkafka.sh` of bitnami/containers, `bitnami/kafka`.

use super::variable::to_dotted_key;
use crate::kafka::version::VersionSet;

/// Converts a variable name to a property key, as `kafka_configure_from_environment_variables` does.
pub(super) fn property_for_variable(name: &str, versions: VersionSet) -> Option<String> {
    let rest = name.strip_prefix("KAFKA_")?;
    let rest = rest.strip_prefix("CFG_").or_else(|| alias_target(rest, versions)?.strip_prefix("CFG_"))?;
    // The shell only lists variables whose names are valid identifiers.
    if !rest.bytes().all(|b| b.is_ascii_alphanumeric() || b == b'_') {
        return None;
    }
    // The scripts hard-code this key, because it has capital letters.
    if rest == "ZOOKEEPER_CLIENTCNXNSOCKET" {
        return Some("zookeeper.clientCnxnSocket".to_owned());
    }
    // The scripts hard-code the two protocols whose names have an underscore.
    let key = to_dotted_key(rest);
    let has_protocol = key.contains("sasl.ssl") || key.contains("sasl.plaintext");
    Some(if has_protocol {
        key.replace("sasl.ssl", "sasl_ssl").replace("sasl.plaintext", "sasl_plaintext")
    } else {
        key
    })
}

/// Returns the variable that an alias sets, both without `KAFKA_`: `CFG_NODE_ID` for `NODE_ID`.
fn alias_target(rest: &str, versions: VersionSet) -> Option<&'static str> {
    // Since 4.1, the bootstrap servers have an alias instead of the voters.
    let is_since_4_1 = versions.is_subset_of(VersionSet::since((4, 1, 0)));
    match rest {
        "CONTROLLER_QUORUM_VOTERS" if is_since_4_1 => None,
        "CONTROLLER_QUORUM_BOOTSTRAP_SERVERS" if is_since_4_1 => {
            Some("CFG_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS")
        }
        _ => ALIASES.iter().rfind(|(alias, _)| *alias == rest).map(|(_, target)| *target),
    }
}

/// Pairs of an alias and the variable that it overrides, both without `KAFKA_`, spelt as in the scripts
/// (`kafka_create_alias_environment_variables`).
const ALIASES: [(&str, &str); 37] = [
    ("LOGS_DIRS", "CFG_LOG_DIRS"),
    ("SEGMENT_BYTES", "CFG_LOG_SEGMENT_BYTES"),
    ("MAX_MESSAGE_BYTES", "CFG_MESSAGE_MAX_BYTES"),
    ("ZOOKEEPER_CONNECT_TIMEOUT_MS", "CFG_ZOOKEEPER_CONNECTION_TIMEOUT_MS"),
    ("AUTO_CREATE_TOPICS_ENABLE", "CFG_AUTO_CREATE_TOPICS_ENABLE"),
    ("ADVERTISED_LISTENERS", "CFG_ADVERTISED_LISTENERS"),
    ("BROKER_ID", "CFG_BROKER_ID"),
    ("DEFAULT_REPLICATION_FACTOR", "CFG_DEFAULT_REPLICATION_FACTOR"),
    ("DELETE_TOPIC_ENABLE", "CFG_DELETE_TOPIC_ENABLE"),
    ("INTER_BROKER_LISTENER_NAME", "CFG_INTER_BROKER_LISTENER_NAME"),
    ("LISTENERS", "CFG_LISTENERS"),
    ("LISTENER_SECURITY_PROTOCOL_MAP", "CFG_LISTENER_SECURITY_PROTOCOL_MAP"),
    ("LOG_DIRS", "CFG_LOG_DIRS"),
    ("LOG_FLUSH_INTERVAL_MESSAGES", "CFG_LOG_FLUSH_INTERVAL_MESSAGES"),
    ("LOG_FLUSH_INTERVAL_MS", "CFG_LOG_FLUSH_INTERVAL_MS"),
    ("LOG_MESSAGE_FORMAT_VERSION", "CFG_LOG_MESSAGE_FORMAT_VERSION"),
    ("LOG_RETENTION_BYTES", "CFG_LOG_RETENTION_BYTES"),
    ("LOG_RETENTION_CHECK_INTERVALS_MS", "CFG_LOG_RETENTION_CHECK_INTERVALS_MS"),
    ("LOG_RETENTION_HOURS", "CFG_LOG_RETENTION_HOURS"),
    ("LOG_SEGMENT_BYTES", "CFG_LOG_SEGMENT_BYTES"),
    ("MESSAGE_MAX_BYTES", "CFG_MESSAGE_MAX_BYTES"),
    ("NUM_IO_THREADS", "CFG_NUM_IO_THREADS"),
    ("NUM_NETWORK_THREADS", "CFG_NUM_NETWORK_THREADS"),
    ("NUM_PARTITIONS", "CFG_NUM_PARTITIONS"),
    ("NUM_RECOVERY_THREADS_PER_DATA_DIR", "CFG_NUM_RECOVERY_THREADS_PER_DATA_DIR"),
    ("OFFSETS_TOPIC_REPLICATION_FACTOR", "CFG_OFFSETS_TOPIC_REPLICATION_FACTOR"),
    ("SOCKET_RECEIVE_BUFFER_BYTES", "CFG_SOCKET_RECEIVE_BUFFER_BYTES"),
    ("SOCKET_REQUEST_MAX_BYTES", "CFG_SOCKET_REQUEST_MAX_BYTES"),
    ("SOCKET_SEND_BUFFER_BYTES", "CFG_SOCKET_SEND_BUFFER_BYTES"),
    ("SSL_ENDPOINT_IDENTIFICATION_ALGORITHM", "CFG_SSL_ENDPOINT_IDENTIFICATION_ALGORITHM"),
    ("TRANSACTION_STATE_LOG_MIN_ISR", "CFG_TRANSACTION_STATE_LOG_MIN_ISR"),
    ("TRANSACTION_STATE_LOG_REPLICATION_FACTOR", "CFG_TRANSACTION_STATE_LOG_REPLICATION_FACTOR"),
    ("ZOOKEEPER_CONNECT", "CFG_ZOOKEEPER_CONNECT"),
    ("ZOOKEEPER_CONNECTION_TIMEOUT_MS", "CFG_ZOOKEEPER_CONNECTION_TIMEOUT_MS"),
    ("NODE_ID", "CFG_NODE_ID"),
    ("PROCESS_ROLES", "CFG_PROCESS_ROLES"),
    ("CONTROLLER_QUORUM_VOTERS", "CFG_CONTROLLER_QUORUM_VOTERS"),
];
