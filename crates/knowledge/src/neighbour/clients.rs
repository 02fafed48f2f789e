//! Where a program has the settings of the Kafka clients inside it.

use super::PROGRAMS;
use crate::kafka::catalog::{self, ConfigScope};

/// Settings of certain clients in a program.
#[derive(Debug)]
pub struct EmbeddedClients {
    /// The start of their keys; the rest is Kafka's key. `*` stands for one part.
    below: &'static str,
    /// The clients that have these settings.
    pub kinds: &'static [ConfigScope],
    /// The program has its own names for some of Kafka's keys, in any spelling: `batch-size`, `batchSize`, `batch_size`.
    renamed: bool,
}

const ALL: &[ConfigScope] = &[ConfigScope::Producer, ConfigScope::Consumer, ConfigScope::Admin];

/// Settings that all clients have.
pub(super) const fn all(below: &'static str) -> EmbeddedClients {
    EmbeddedClients { below, kinds: ALL, renamed: false }
}

/// Settings of the producers.
pub(super) const fn producer(below: &'static str) -> EmbeddedClients {
    EmbeddedClients { below, kinds: &[ConfigScope::Producer], renamed: false }
}

/// Settings of the consumers.
pub(super) const fn consumer(below: &'static str) -> EmbeddedClients {
    EmbeddedClients { below, kinds: &[ConfigScope::Consumer], renamed: false }
}

/// Settings of the admin clients.
pub(super) const fn admin(below: &'static str) -> EmbeddedClients {
    EmbeddedClients { below, kinds: &[ConfigScope::Admin], renamed: false }
}

/// The same, with names of the program's own.
pub(super) const fn renamed(clients: EmbeddedClients) -> EmbeddedClients {
    EmbeddedClients { renamed: true, ..clients }
}

impl EmbeddedClients {
    /// Does the program have its own names for these settings?
    pub fn is_renamed(&self) -> bool {
        self.renamed
    }

    /// Kafka's key for the program's setting `key`. `None` if that is not one of these.
    pub fn key<'k>(&self, key: &'k str, value: &str) -> Option<&'k str> {
        if !super::may_fit(self.below, key) {
            return None;
        }
        let rest = match self.below.split_once('*') {
            None => key.strip_prefix(self.below)?,
            Some((before, after)) => {
                let rest = key.strip_prefix(before)?;
                rest.get(rest.find('.')?..)?.strip_prefix(after)?
            }
        };
        if self.renamed { kafkas_key(rest, value) } else { Some(rest).filter(|rest| !rest.is_empty()) }
    }

    /// Does one of these clients know `key`? Programs have settings of their own with similar names.
    pub fn knows(kind: ConfigScope, key: &str) -> bool {
        !catalog::defs(kind, key).is_empty()
    }
}

/// What a variable sets for the clients in a program, whatever the image of the program is called.
#[derive(Debug)]
pub struct ClientSetting {
    /// Kafka's key.
    pub key: String,
    /// The clients that it is for.
    pub kinds: &'static [ConfigScope],
    /// Settings with a higher rank override others.
    pub rank: usize,
}

/// What the variable `name` sets for such clients. As in the programs that read them, `_`, `-` and `.` are equal, and so are capitals.
pub fn of_variable(name: &str, value: &str) -> Option<ClientSetting> {
    let is_theirs = |c: char| c.is_ascii_lowercase() || matches!(c, '-' | '.');
    let plain = name.contains(is_theirs).then(|| super::variables::plain(name));
    let name = plain.as_deref().unwrap_or(name);
    PROGRAMS.into_iter().filter(|program| !program.clients.is_empty()).find_map(|program| {
        let key = program.key(name)?;
        program.clients.iter().enumerate().rev().find_map(|(rank, clients)| {
            let key = clients.key(&key, value)?;
            Some(ClientSetting { key: key.to_owned(), kinds: clients.kinds, rank })
        })
    })
}

/// Kafka's key for one of Spring's own properties (`KafkaProperties`), except those whose values have a different form: durations, `16KB`,
/// `read-committed`.
fn kafkas_key<'k>(name: &'k str, value: &str) -> Option<&'k str> {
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

    let is_number = value.trim().bytes().all(|b| b.is_ascii_digit());
    let sizes: &[&str] = if is_number { &SIZES } else { &[] };
    let key = KEYS.iter().chain(sizes).copied().find(|key| letters(key).eq(letters(name)))?;
    if is_converted(key, value.trim()) { None } else { Some(key) }
}

/// Does Spring change the value before Kafka gets it? It leaves out an empty one unless the property is a text, and has more words for
/// true and false (`StringToBooleanConverter`).
fn is_converted(key: &str, value: &str) -> bool {
    const SWITCH: &str = "enable.auto.commit";
    const TYPED: [&str; 5] = ["batch.size", "buffer.memory", SWITCH, "max.poll.records", "retries"];
    const WORDS: [&str; 6] = ["on", "off", "yes", "no", "1", "0"];

    if value.is_empty() {
        return TYPED.contains(&key) || key.ends_with("serializer");
    }
    key == SWITCH && WORDS.iter().any(|word| word.eq_ignore_ascii_case(value))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn knows_what_variables_set_for_clients() {
        let all = |name: &str| {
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
            assert_eq!(all(name).as_deref(), found, "{name}");
        }
    }
}
