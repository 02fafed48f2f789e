//! Settings in application code that belong to another client library, such as `sasl.jaas.config` with librdkafka.

use kraftlint_reading::words::starts_with_any;
use std::ops::Range;

/// A setting that a client rejects, because it belongs to another client library.
#[derive(Debug)]
pub struct MisplacedClientSetting {
    /// The name of the client, for messages.
    pub client: &'static str,
    /// A file uses the client if it contains one of these strings.
    markers: &'static [&'static str],
    /// Strings that show that the setting may be meant for another client in the same file.
    excluding_markers: &'static [&'static str],
    key: &'static str,
    /// The help text, as a sentence.
    pub remedy: &'static str,
    /// The client's error message.
    pub error_message: &'static str,
}

impl MisplacedClientSetting {
    /// Returns `true` if `code` uses the client, and no other client for which the setting may be meant.
    fn applies_to(&self, code: &str) -> bool {
        let has_any = |markers: &[&str]| markers.iter().any(|marker| code.contains(marker));
        has_any(self.markers) && !has_any(self.excluding_markers)
    }

    /// Returns the range of the first occurrence of the key to which `code` gives a value.
    fn find_assignment(&self, code: &str) -> Option<Range<usize>> {
        for (start, key) in code.match_indices(self.key) {
            if key == KAFKA_PYTHON_SERVERS && may_be_application_setting(code, start, key) {
                continue;
            }
            if is_quoted(code, start, key) && is_given_value(code, start, key) {
                return Some(start..start + key.len());
            }
        }
        None
    }
}

const LIBRDKAFKA_MARKERS: &[&str] =
    &["confluent_kafka", "confluent-kafka", "node-rdkafka", "RdKafka", "Confluent.Kafka"];

const fn unknown_to_librdkafka(key: &'static str, remedy: &'static str) -> MisplacedClientSetting {
    MisplacedClientSetting {
        client: "librdkafka",
        markers: LIBRDKAFKA_MARKERS,
        excluding_markers: &["KafkaProducer(", "KafkaConsumer(", "KafkaAdminClient("],
        key,
        remedy,
        error_message: "No such configuration property",
    }
}

/// kafka-python's name for `bootstrap.servers`.
const KAFKA_PYTHON_SERVERS: &str = "bootstrap_servers";

const NO_JAAS: &str = "Java JAAS configuration is not supported";

/// Unless noted otherwise, the messages of librdkafka are from kcat 1.7.1 with librdkafka 2.0.2.
static MISPLACED: [MisplacedClientSetting; 8] = [
    unknown_to_librdkafka(
        KAFKA_PYTHON_SERVERS,
        "Write bootstrap.servers: in librdkafka, all names have dots.",
    ),
    MisplacedClientSetting {
        error_message: NO_JAAS,
        ..unknown_to_librdkafka("sasl.jaas.config", "Use sasl.username and sasl.password.")
    },
    MisplacedClientSetting {
        error_message: "Java TrustStores are not supported",
        ..unknown_to_librdkafka("ssl.truststore.location", "Use ssl.ca.location, with a file in PEM format.")
    },
    // Seen with librdkafka 2.16.0.
    unknown_to_librdkafka("max.request.size", "Write message.max.bytes."),
    // confluent-kafka 2.14.0 for Python rejects this key, and 2.15.0 accepts it.
    MisplacedClientSetting {
        client: "librdkafka before 2.15",
        excluding_markers: &["KafkaProducer(", "KafkaConsumer(", "KafkaAdminClient(", "ShareConsumer"],
        ..unknown_to_librdkafka(
            "max.poll.records",
            "Pass the number of messages to the call that reads them.",
        )
    },
    MisplacedClientSetting {
        client: "ClickHouse",
        markers: &["<kafka>"],
        excluding_markers: &[],
        key: "sasl_jaas_config",
        remedy: "Remove it: sasl_username and sasl_password are enough.",
        error_message: NO_JAAS,
    },
    MisplacedClientSetting {
        client: "Spark",
        markers: &["format(\"kafka\")", "format('kafka')"],
        excluding_markers: &["kafka.bootstrap.servers", "confluent_kafka"],
        key: "bootstrap.servers",
        remedy: "Write kafka.bootstrap.servers: Kafka client options need this prefix.",
        error_message: "Option 'kafka.bootstrap.servers' must be specified",
    },
    MisplacedClientSetting {
        client: "Flink SQL",
        markers: &["'connector' = 'kafka'", "'connector'='kafka'"],
        excluding_markers: &["properties.bootstrap.servers", "confluent_kafka"],
        key: "bootstrap.servers",
        remedy: "Write properties.bootstrap.servers: Kafka client options need this prefix.",
        error_message: "Unsupported options found for 'kafka'",
    },
];

/// Returns the settings in `code` that its client does not know, each with the range of its key. `code` must have no comments.
pub fn find_misplaced_settings(
    code: &str,
) -> impl Iterator<Item = (&'static MisplacedClientSetting, Range<usize>)> + '_ {
    let applicable = MISPLACED.iter().filter(move |setting| setting.applies_to(code));
    applicable.filter_map(move |setting| Some((setting, setting.find_assignment(code)?)))
}

/// Returns `true` if the `key` at `start` is in quotes, or is an XML tag such as ClickHouse's `<sasl_jaas_config>`.
fn is_quoted(code: &str, start: usize, key: &str) -> bool {
    let before = code.get(..start).and_then(|text| text.chars().next_back());
    let after = code.get(start + key.len()..).and_then(|text| text.chars().next());
    matches!(before.zip(after), Some(('"', '"') | ('\'', '\'') | ('<', '>')))
}

/// Returns `true` if the `bootstrap_servers` at `start` may be the application's own name for the setting.
///
/// The key is only taken to reach librdkafka if a colon follows it, its line has no `extra=`, and the code has neither of
/// librdkafka's keys for the brokers.
fn may_be_application_setting(code: &str, start: usize, key: &str) -> bool {
    let after = code.get(start + key.len() + 1..).unwrap_or_default().trim_start();
    let line = code.get(..start).and_then(|before| before.rsplit('\n').next()).unwrap_or_default();
    let is_dictionary_key = after.starts_with(':');
    // Python's logging takes fields in this form: `extra={"bootstrap_servers": servers}`.
    let is_log_field = line.contains("extra=");
    let has_librdkafka_key = || code.contains("bootstrap.servers") || code.contains("metadata.broker.list");
    !is_dictionary_key || is_log_field || has_librdkafka_key()
}

/// Returns `true` if the code gives a value to the quoted `key` at `start`, rather than reading, removing or comparing it.
fn is_given_value(code: &str, start: usize, key: &str) -> bool {
    const READERS: [&str; 7] = ["get", "tryget", "pop", "remove", "delete", "contains", "has"];
    let before = code.get(..start.saturating_sub(1)).unwrap_or_default().trim_end();
    let after = code.get(start + key.len() + 1..).unwrap_or_default().trim_start();

    // `config["key"] = value`
    if let Some(rest) = after.strip_prefix(']').map(str::trim_start) {
        return rest.starts_with('=') && !rest.starts_with("==");
    }
    // A comparison, a membership test, or the last argument of a call.
    if before.ends_with("==") || starts_with_any(after, &[")", "==", "!=", "in ", "not in "]) {
        return false;
    }

    let Some(call) = before.strip_suffix('(') else { return true };
    let function = call.rsplit(|c: char| !c.is_alphanumeric()).next().unwrap_or_default().to_lowercase();
    // A setter such as `set("key", value)` only forwards its parameter.
    let forwards_parameter = after.trim_start_matches([',', ' ']).starts_with("value)");
    !forwards_parameter && !starts_with_any(&function, &READERS)
}

/// Returns `true` if the code uses librdkafka. Such code often passes all settings of a file to the library.
pub fn uses_librdkafka(code: &str) -> bool {
    LIBRDKAFKA_MARKERS.iter().any(|marker| code.contains(marker))
}

/// Returns the entry for `key` if librdkafka is known to reject it.
pub fn foreign_to_librdkafka(key: &str) -> Option<&'static MisplacedClientSetting> {
    MISPLACED.iter().find(|setting| setting.markers == LIBRDKAFKA_MARKERS && setting.key == key)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tells_assignments_from_reads() {
        let is_assigned =
            |code: &str| code.find("acks").is_some_and(|start| is_given_value(code, start, "acks"));
        assert!(is_assigned("{'acks': 1}"));
        assert!(is_assigned("config['acks'] = 1"));
        assert!(!is_assigned("config['acks'] == 1"));
        assert!(!is_assigned("config.get('acks', 1)"));
        assert!(!is_assigned("set('acks', value)"));
    }
}
