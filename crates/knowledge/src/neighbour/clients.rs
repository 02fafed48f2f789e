//! The key prefixes with which a program configures its embedded Kafka clients, and the translation of its keys and variables,
//! including Spring's own property names, to Kafka's keys.

use super::{PROGRAMS, key_pattern, variables};
use crate::kafka::catalog::{self, ConfigScope};

/// The settings that a program passes to some of its Kafka clients, such as `producer.…` in Kafka Connect.
#[derive(Debug)]
pub struct EmbeddedClients {
    /// The part of the program's key that comes before Kafka's key. `*` matches one segment.
    prefix: &'static str,
    /// The kinds of client that get the settings.
    pub kinds: &'static [ConfigScope],
    /// Whether the program has its own names for some of Kafka's keys, in any spelling: `batch-size`, `batchSize`, `batch_size`.
    has_spring_names: bool,
}

const ALL_KINDS: &[ConfigScope] = &[ConfigScope::Producer, ConfigScope::Consumer, ConfigScope::Admin];

pub(super) const fn all_clients(prefix: &'static str) -> EmbeddedClients {
    EmbeddedClients { prefix, kinds: ALL_KINDS, has_spring_names: false }
}

pub(super) const fn producer(prefix: &'static str) -> EmbeddedClients {
    EmbeddedClients { prefix, kinds: &[ConfigScope::Producer], has_spring_names: false }
}

pub(super) const fn consumer(prefix: &'static str) -> EmbeddedClients {
    EmbeddedClients { prefix, kinds: &[ConfigScope::Consumer], has_spring_names: false }
}

pub(super) const fn admin(prefix: &'static str) -> EmbeddedClients {
    EmbeddedClients { prefix, kinds: &[ConfigScope::Admin], has_spring_names: false }
}

/// Marks `clients` as configured with Spring's own property names instead of Kafka's keys.
pub(super) const fn with_spring_names(clients: EmbeddedClients) -> EmbeddedClients {
    EmbeddedClients { has_spring_names: true, ..clients }
}

impl EmbeddedClients {
    /// Returns `true` if the program has its own names for Kafka's keys below this prefix.
    pub fn is_renamed(&self) -> bool {
        self.has_spring_names
    }

    /// Returns Kafka's key for the program's `key`, or `None` if the program does not pass the setting to these clients unchanged.
    pub fn kafka_key<'k>(&self, key: &'k str, value: &str) -> Option<&'k str> {
        if !key_pattern::may_match(self.prefix, key) {
            return None;
        }
        let rest = match self.prefix.split_once('*') {
            None => key.strip_prefix(self.prefix)?,
            Some((before, after)) => {
                let rest = key.strip_prefix(before)?;
                rest.get(rest.find('.')?..)?.strip_prefix(after)?
            }
        };
        if self.has_spring_names {
            kafka_key_of_spring_property(rest, value)
        } else {
            Some(rest).filter(|rest| !rest.is_empty())
        }
    }

    /// Returns `true` if Kafka defines `key` for this kind of client. Programs may have settings of their own with similar names.
    pub fn is_kafka_key(kind: ConfigScope, key: &str) -> bool {
        !catalog::defs(kind, key).is_empty()
    }
}

/// A Kafka client setting that comes from an environment variable of a known program.
#[derive(Debug)]
pub struct ClientSetting {
    /// Kafka's key.
    pub key: String,
    /// The kinds of client that get the setting.
    pub kinds: &'static [ConfigScope],
    /// Settings with a higher rank override others.
    pub rank: usize,
}

/// Returns the client setting that the variable `name` sets. The name alone identifies the program, whatever its image is called.
///
/// Case is ignored, and `_`, `-` and `.` are equivalent.
pub fn of_variable(name: &str, value: &str) -> Option<ClientSetting> {
    let needs_respelling = |c: char| c.is_ascii_lowercase() || matches!(c, '-' | '.');
    let respelled = name.contains(needs_respelling).then(|| variables::to_variable_name(name));
    let name = respelled.as_deref().unwrap_or(name);
    for program in PROGRAMS {
        if program.clients.is_empty() {
            continue;
        }
        let Some(program_key) = program.key_for_variable(name) else { continue };
        for (rank, clients) in program.clients.iter().enumerate().rev() {
            if let Some(key) = clients.kafka_key(&program_key, value) {
                return Some(ClientSetting { key: key.to_owned(), kinds: clients.kinds, rank });
            }
        }
    }
    None
}

/// Returns Kafka's key for a property of Spring's `KafkaProperties`.
///
/// Returns `None` if Spring converts the value before Kafka gets it, as with durations, `16KB` and `read-committed`.
fn kafka_key_of_spring_property<'k>(name: &'k str, value: &str) -> Option<&'k str> {
    const KEYS: [&str; 14] = [
        "acks",
        "auto.offset.reset",
        "bootstrap.servers",
        "client.id",
        "compression.type",
        "enable.auto.commit",
        "group.id",
        "key.deserializer",
        "key.serializer",
        "max.poll.records",
        "retries",
        "security.protocol",
        "value.deserializer",
        "value.serializer",
    ];
    const SIZES: [&str; 2] = ["batch.size", "buffer.memory"];

    fn letters(key: &str) -> impl Iterator<Item = u8> {
        key.bytes().filter(|b| !matches!(b, b'.' | b'-' | b'_')).map(|b| b.to_ascii_lowercase())
    }

    // A size only reaches Kafka unchanged if it has no unit.
    let is_number = value.trim().bytes().all(|b| b.is_ascii_digit());
    let sizes: &[&str] = if is_number { &SIZES } else { &[] };
    let key = KEYS.iter().chain(sizes).copied().find(|key| letters(key).eq(letters(name)))?;
    if is_converted_by_spring(key, value.trim()) { None } else { Some(key) }
}

/// Returns `true` if Spring changes the value before Kafka gets it.
///
/// Spring omits an empty value unless the property is a string, and accepts more words for booleans (`StringToBooleanConverter`).
fn is_converted_by_spring(key: &str, value: &str) -> bool {
    const AUTO_COMMIT: &str = "enable.auto.commit";
    const NOT_STRINGS: [&str; 5] =
        ["batch.size", "buffer.memory", AUTO_COMMIT, "max.poll.records", "retries"];
    const BOOLEAN_ALIASES: [&str; 6] = ["on", "off", "yes", "no", "1", "0"];

    if value.is_empty() {
        return NOT_STRINGS.contains(&key) || key.ends_with("serializer");
    }
    key == AUTO_COMMIT && BOOLEAN_ALIASES.iter().any(|word| word.eq_ignore_ascii_case(value))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn knows_what_variables_set_for_clients() {
        let describe_setting = |name: &str| {
            of_variable(name, "").map(|found| {
                let kinds: Vec<&str> = found.kinds.iter().map(|kind| kind.name()).collect();
                format!("{} {}", kinds.join(" "), found.key)
            })
        };
        for (name, found) in [
            ("CONNECT_PRODUCER_MAX_REQUEST_SIZE", Some("producer max.request.size")),
            ("spring.kafka.consumer.properties.fetch.max.bytes", Some("consumer fetch.max.bytes")),
            ("SPRING_KAFKA_CONSUMER_GROUP_ID", Some("consumer group.id")),
            ("KAFKA_CLUSTERS_0_PROPERTIES_SASL_MECHANISM", Some("producer consumer admin sasl.mechanism")),
            ("KSQL_KSQL_STREAMS_PRODUCER_ACKS", Some("producer acks")),
            ("CONTROL_CENTER_STREAMS_SECURITY_PROTOCOL", Some("producer consumer admin security.protocol")),
            ("CONNECT_BOOTSTRAP_SERVERS", None),
            ("CONNECT_PRODUCER_", None),
        ] {
            assert_eq!(describe_setting(name).as_deref(), found, "{name}");
        }
    }
}
