//! Determines which program a property file is for: a server, a client, a topic, another known program, or none.
//!
//! The keys decide. The name of the file mostly matters when they are ambiguous.

use std::cmp::Ordering;

use kraftlint_knowledge::kafka::catalog::{self, ConfigScope};
use kraftlint_knowledge::neighbour::variables::may_hold_servers;
use kraftlint_knowledge::neighbour::{self, KnownProgram, application};
use kraftlint_model::ClientKind;
use kraftlint_reading::by_name;
use kraftlint_reading::properties::{Properties, Property};
use kraftlint_reading::source::path;

/// The program that a property file is for.
#[derive(Debug, Clone, Copy)]
pub(crate) enum PropertyFileOwner {
    /// A broker or controller.
    Server,
    /// One of Kafka's Java clients, or a program that passes the whole file to one.
    Client(ClientKind),
    /// Another program that contains clients.
    Program(&'static KnownProgram),
    /// A topic, as `kafka-configs --add-config-file` takes it.
    Topic,
    /// A formatted log directory.
    Directory,
    /// A template whose lines depend on conditions, such as `{% if … %}`.
    Template,
}

/// The prefixes of lines that only occur in templates.
const TEMPLATE_MARKERS: [&str; 5] = ["{%", "{{", "{#", "<%", "<#"];

/// Keys that only servers have.
const SERVER_ONLY_KEYS: [&str; 5] = [
    "process.roles",
    "controller.quorum.voters",
    "controller.quorum.bootstrap.servers",
    "controller.listener.names",
    "inter.broker.listener.name",
];

/// Keys that servers have, but other programs as well.
const LIKELY_SERVER_KEYS: [&str; 3] = ["node.id", "broker.id", "advertised.listeners"];

/// The size limits of a broker, a topic and a producer. People write all three into a server's file.
const SIZE_LIMIT_KEYS: [&str; 3] = ["message.max.bytes", "max.message.bytes", "max.request.size"];

/// Keys that give the name of the topic in a topic's file.
pub(crate) const TOPIC_NAME_KEYS: [&str; 3] = ["topic.name", "topic", "name"];

/// Keys for the other options of `kafka-topics`.
const TOPIC_OPTION_KEYS: [&str; 5] =
    ["partitions", "num.partitions", "replicas", "replication.factor", "replication-factor"];

/// How many keys that no producer or consumer knows are needed to treat a file without a decisive key as a server's.
const MIN_SERVER_KEYS: usize = 3;

/// Returns the program that the file `name` with these `properties` is for, or `None` if nothing in it is for Kafka.
pub(crate) fn detect_owner(name: &str, properties: &Properties) -> Option<PropertyFileOwner> {
    let name = path::file_name(name).to_lowercase();
    // Even an empty `meta.properties` makes Kafka treat its directory as formatted.
    if name == "meta.properties" {
        return Some(PropertyFileOwner::Directory);
    }

    let keys: Vec<&str> = properties.properties.iter().map(|property| property.key.as_str()).collect();
    if keys.iter().any(|key| TEMPLATE_MARKERS.iter().any(|marker| key.starts_with(marker))) {
        return Some(PropertyFileOwner::Template);
    }
    // A backup of `meta.properties` does not describe a directory that is in use.
    if are_meta_keys(&keys) && !by_name::is_backup_name(&name) {
        return Some(PropertyFileOwner::Directory);
    }
    if SERVER_ONLY_KEYS.iter().any(|key| keys.contains(key)) {
        return Some(PropertyFileOwner::Server);
    }

    let names_brokers = keys.iter().any(|key| may_hold_servers(key));
    // Kafka's own files have no sections, so such a file can only be for another program.
    if properties.properties.iter().any(is_ini_section) {
        return names_brokers.then_some(PropertyFileOwner::Program(&application::INI));
    }
    if let Some(program) = neighbour::of_keys(&keys) {
        return Some(PropertyFileOwner::Program(program));
    }
    // The file of the REST Proxy may have no key that is specific to it.
    if name.starts_with("kafka-rest") && (names_brokers || keys.contains(&"zookeeper.connect")) {
        return Some(PropertyFileOwner::Program(neighbour::REST_PROXY));
    }

    // A `server.properties` with only `message.max.bytes` is a part of a server's configuration, unless it connects to brokers.
    let is_server_excerpt =
        || has_size_limit_or_cluster_id(&keys) && !names_brokers && has_server_name(&name);
    let has_server_sign = LIKELY_SERVER_KEYS.iter().any(|key| keys.contains(key)) || is_server_excerpt();
    if has_server_sign && has_mostly_server_keys(&keys) {
        return Some(PropertyFileOwner::Server);
    }
    if is_topic(&name, &keys) {
        return Some(PropertyFileOwner::Topic);
    }
    guess_from_key_counts(&name, &keys)
        .or_else(|| names_brokers.then_some(PropertyFileOwner::Program(&application::OTHER)))
}

/// Returns `true` for a line such as `[kafka]`. With a space in it, as in `[my kafka]`, the closing bracket is parsed as the value.
fn is_ini_section(property: &Property) -> bool {
    let end = if property.value.as_str().is_empty() { &property.key } else { &property.value };
    property.key.as_str().starts_with('[') && end.as_str().trim_end().ends_with(']')
}

fn has_size_limit_or_cluster_id(keys: &[&str]) -> bool {
    ["message.max.bytes", "max.message.bytes", "cluster.id"].iter().any(|key| keys.contains(key))
}

fn has_mostly_server_keys(keys: &[&str]) -> bool {
    most_keys_match(keys, |key| {
        // Kafka ignores `cluster.id`, but people note it in the server's file. With `version`, it is from a copy of `meta.properties`.
        let is_noted_cluster_id = key == "cluster.id" && !keys.contains(&"version");
        is_known_key(ConfigScope::Server, key)
            || catalog::is_extra(key)
            || SIZE_LIMIT_KEYS.contains(&key)
            || is_noted_cluster_id
    })
}

/// Returns `true` if the `keys` are those of a `meta.properties`. People rename that file when they collect it from several hosts.
fn are_meta_keys(keys: &[&str]) -> bool {
    const KEYS: [&str; 5] = ["version", "cluster.id", "node.id", "broker.id", "directory.id"];
    keys.contains(&"version") && keys.contains(&"cluster.id") && keys.iter().all(|key| KEYS.contains(key))
}

fn is_known_key(scope: ConfigScope, key: &str) -> bool {
    !catalog::defs(scope, key).is_empty()
}

fn most_keys_match(keys: &[&str], matches: impl Fn(&str) -> bool) -> bool {
    2 * keys.iter().filter(|key| matches(key)).count() > keys.len()
}

/// Returns `true` for a file name such as `server.properties` or `broker-2.properties`.
fn has_server_name(name: &str) -> bool {
    let stem = name.split('.').next().unwrap_or_default();
    matches!(stem.trim_end_matches(|c: char| !c.is_alphabetic()), "server" | "broker" | "kafka" | "node")
}

/// Returns `true` if most keys are for a topic, at least one of them is unknown to servers, and nothing suggests a client.
fn is_topic(name: &str, keys: &[&str]) -> bool {
    let is_for_client = ["producer", "consumer"].iter().any(|word| name.contains(word))
        || keys.iter().any(|key| matches!(*key, "max.request.size" | "bootstrap.servers"));
    let is_topic_key = |key: &str| {
        is_known_key(ConfigScope::Topic, key)
            || TOPIC_NAME_KEYS.contains(&key)
            || TOPIC_OPTION_KEYS.contains(&key)
    };

    !is_for_client
        && keys
            .iter()
            .any(|key| is_known_key(ConfigScope::Topic, key) && !is_known_key(ConfigScope::Server, key))
        && most_keys_match(keys, is_topic_key)
}

/// Returns `true` if `properties` are the settings of a server, whatever their file is called.
pub(crate) fn is_server(properties: &Properties) -> bool {
    let is_server_key = |key: &str| {
        SERVER_ONLY_KEYS.contains(&key)
            || LIKELY_SERVER_KEYS.contains(&key)
            || is_known_key(ConfigScope::Server, key)
    };
    properties.properties.iter().any(|property| is_server_key(property.key.as_str()))
        && matches!(detect_owner("", properties), Some(PropertyFileOwner::Server))
}

/// Guesses the owner of a file without a decisive key, from its name and from the keys that only one kind of program has.
fn guess_from_key_counts(name: &str, keys: &[&str]) -> Option<PropertyFileOwner> {
    if let Some(kind) = client_with_standard_name(name, keys) {
        return Some(PropertyFileOwner::Client(kind));
    }

    let counts = ExclusiveKeyCounts::new(keys);
    let has_bootstrap_servers = keys.contains(&"bootstrap.servers");
    if counts.server >= MIN_SERVER_KEYS
        && !has_bootstrap_servers
        && counts.server > counts.producer + counts.consumer
    {
        return Some(PropertyFileOwner::Server);
    }

    let name_matches_keys = (name.contains("producer") && counts.producer > 0)
        || (name.contains("consumer") && counts.consumer > 0);
    let is_client_key = |key: &str| {
        is_known_key(ConfigScope::Producer, key)
            || is_known_key(ConfigScope::Consumer, key)
            || TOPIC_NAME_KEYS.contains(&key)
    };
    // A file with `max.request.size` and mostly client keys is a client's, even without an address or a telling name.
    let limits_requests = keys.contains(&"max.request.size") && most_keys_match(keys, is_client_key);
    if !has_bootstrap_servers && !name_matches_keys && !limits_requests {
        return None;
    }
    Some(PropertyFileOwner::Client(counts.client_kind(name)))
}

/// Returns the kind of client for a standard name such as `producer.properties`, if the file is empty or has a key of that client.
fn client_with_standard_name(name: &str, keys: &[&str]) -> Option<ClientKind> {
    let (kind, scope) = match name {
        "producer.properties" => (ClientKind::Producer, ConfigScope::Producer),
        "consumer.properties" => (ClientKind::Consumer, ConfigScope::Consumer),
        "admin.properties" => (ClientKind::Admin, ConfigScope::Admin),
        _ => return None,
    };
    let has_matching_keys = keys.is_empty() || keys.iter().any(|key| is_known_key(scope, key));
    has_matching_keys.then_some(kind)
}

/// The number of keys in a file that only servers, only producers or only consumers know.
#[derive(Default)]
struct ExclusiveKeyCounts {
    server: usize,
    producer: usize,
    consumer: usize,
}

impl ExclusiveKeyCounts {
    fn new(keys: &[&str]) -> Self {
        let mut counts = Self::default();
        for key in keys {
            match [ConfigScope::Server, ConfigScope::Producer, ConfigScope::Consumer]
                .map(|scope| is_known_key(scope, key))
            {
                [true, false, false] => counts.server += 1,
                [false, true, false] => counts.producer += 1,
                [false, false, true] => counts.consumer += 1,
                _ => {}
            }
        }
        counts
    }

    /// Returns the kind of client with the most keys, and lets the file `name` break a tie. `Admin` stands for neither kind.
    fn client_kind(&self, name: &str) -> ClientKind {
        let (is_named_producer, is_named_consumer) = (name.contains("producer"), name.contains("consumer"));
        let is_for_both = self.producer > 0 && self.consumer > 0 && !is_named_producer && !is_named_consumer;
        if is_for_both {
            return ClientKind::Admin;
        }

        match self.producer.cmp(&self.consumer) {
            Ordering::Greater => ClientKind::Producer,
            Ordering::Less => ClientKind::Consumer,
            Ordering::Equal if is_named_producer => ClientKind::Producer,
            Ordering::Equal if is_named_consumer => ClientKind::Consumer,
            Ordering::Equal => ClientKind::Admin,
        }
    }
}
