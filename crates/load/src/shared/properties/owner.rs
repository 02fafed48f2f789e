//! Which program a property file is for: a server, a client, a topic, another known program, or none. The keys in it
//! decide; its name only matters if they are ambiguous.

use kraftlint_knowledge::kafka::catalog::{self, ConfigScope};
use kraftlint_knowledge::neighbour::variables::names_servers;
use kraftlint_knowledge::neighbour::{self, KnownProgram, application};
use kraftlint_model::ClientKind;
use kraftlint_reading::by_name;
use kraftlint_reading::properties::Properties;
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
    /// A template in which another program decides by conditions which lines to include: `{% if … %}`.
    Template,
}

/// The start of a line that only occurs in templates.
const TEMPLATE: [&str; 5] = ["{%", "{{", "{#", "<%", "<#"];

/// Keys that only servers have.
const SERVER: [&str; 5] = [
    "process.roles",
    "controller.quorum.voters",
    "controller.quorum.bootstrap.servers",
    "controller.listener.names",
    "inter.broker.listener.name",
];

/// Keys that servers have, but other programs as well.
const PERHAPS_SERVER: [&str; 3] = ["node.id", "broker.id", "advertised.listeners"];

/// The size limits of a broker, a topic and a producer. People write all three into a server's file.
const LIMITS: [&str; 3] = ["message.max.bytes", "max.message.bytes", "max.request.size"];

/// Keys that name the topic in its file.
pub(crate) const TOPIC_NAMES: [&str; 3] = ["topic.name", "topic", "name"];

/// Keys for the other options of `kafka-topics`.
const TOPIC_OPTIONS: [&str; 5] =
    ["partitions", "num.partitions", "replicas", "replication.factor", "replication-factor"];

/// The program that the file `name` with these `properties` is for; `None` if nothing in it is for Kafka.
pub(crate) fn of(name: &str, properties: &Properties) -> Option<PropertyFileOwner> {
    let name = path::file_name(name).to_lowercase();
    // Even an empty one makes its directory count as formatted.
    if name == "meta.properties" {
        return Some(PropertyFileOwner::Directory);
    }
    let keys: Vec<&str> = properties.properties.iter().map(|p| p.key.as_str()).collect();
    let has = |key: &str| keys.contains(&key);
    if keys.iter().any(|key| TEMPLATE.iter().any(|start| key.starts_with(start))) {
        return Some(PropertyFileOwner::Template);
    }
    if is_meta(&keys) && !by_name::is_of_backup(&name) {
        return Some(PropertyFileOwner::Directory);
    }
    if SERVER.iter().any(|key| has(key)) {
        return Some(PropertyFileOwner::Server);
    }
    let is_ini = properties.properties.iter().any(|p| {
        let end = if p.value.as_str().is_empty() { &p.key } else { &p.value };
        p.key.as_str().starts_with('[') && end.as_str().trim_end().ends_with(']')
    });
    let names_brokers = keys.iter().any(|key| names_servers(key));
    if is_ini {
        return names_brokers.then_some(PropertyFileOwner::Program(&application::INI));
    }
    // Its file may have no key that only it knows.
    let is_rest_proxy = name.starts_with("kafka-rest") && names_brokers | has("zookeeper.connect");
    if let Some(program) = neighbour::of_keys(&keys).or(is_rest_proxy.then_some(neighbour::REST_PROXY)) {
        return Some(PropertyFileOwner::Program(program));
    }
    // Kafka ignores `cluster.id`, but people write it down. With `version`, it is a copy of `meta.properties`.
    let is_noted = |key: &str| key == "cluster.id" && !has("version");
    let is_compared = has("message.max.bytes") || has("max.message.bytes") || has("cluster.id");
    let may_be_server =
        PERHAPS_SERVER.iter().any(|key| has(key)) || is_compared && !names_brokers && is_named_server(&name);
    let is_of_server = |key: &str| {
        is_in(ConfigScope::Server, key) || catalog::is_extra(key) || LIMITS.contains(&key) || is_noted(key)
    };
    if may_be_server && are_most(&keys, is_of_server) {
        return Some(PropertyFileOwner::Server);
    }
    if is_topic(&name, &keys) {
        return Some(PropertyFileOwner::Topic);
    }
    by_counting(&name, &keys)
        .or_else(|| names_brokers.then_some(PropertyFileOwner::Program(&application::OTHER)))
}

/// Are these the keys that formatting writes? People rename `meta.properties` when they collect it from several hosts.
fn is_meta(keys: &[&str]) -> bool {
    const KEYS: [&str; 5] = ["version", "cluster.id", "node.id", "broker.id", "directory.id"];
    keys.contains(&"version") && keys.contains(&"cluster.id") && keys.iter().all(|key| KEYS.contains(key))
}

fn is_in(scope: ConfigScope, key: &str) -> bool {
    !catalog::defs(scope, key).is_empty()
}

fn are_most(keys: &[&str], fits: impl Fn(&str) -> bool) -> bool {
    2 * keys.iter().filter(|key| fits(key)).count() > keys.len()
}

/// `server.properties`, `broker-2.properties`
fn is_named_server(name: &str) -> bool {
    let stem = name.split('.').next().unwrap_or_default();
    matches!(stem.trim_end_matches(|c: char| !c.is_alphabetic()), "server" | "broker" | "kafka" | "node")
}

fn is_topic(name: &str, keys: &[&str]) -> bool {
    let is_for_client = ["producer", "consumer"].iter().any(|word| name.contains(word))
        || keys.iter().any(|key| matches!(*key, "max.request.size" | "bootstrap.servers"));
    let is_of_topic = |key: &str| {
        is_in(ConfigScope::Topic, key) || TOPIC_NAMES.contains(&key) || TOPIC_OPTIONS.contains(&key)
    };

    !is_for_client
        && keys.iter().any(|key| is_in(ConfigScope::Topic, key) && !is_in(ConfigScope::Server, key))
        && are_most(keys, is_of_topic)
}

/// Are these the settings of a server, whatever their file is called?
pub(crate) fn is_server(properties: &Properties) -> bool {
    let is_of_server = |key: &str| {
        SERVER.contains(&key)
            || PERHAPS_SERVER.contains(&key)
            || !catalog::defs(ConfigScope::Server, key).is_empty()
    };
    properties.properties.iter().any(|line| is_of_server(line.key.as_str()))
        && matches!(of("", properties), Some(PropertyFileOwner::Server))
}

/// For a file without a decisive key, counts the keys that only one kind of program has.
fn by_counting(name: &str, keys: &[&str]) -> Option<PropertyFileOwner> {
    // Kafka's own file names, which tell what the file is for.
    let called = match name {
        "producer.properties" => Some((ClientKind::Producer, ConfigScope::Producer)),
        "consumer.properties" => Some((ClientKind::Consumer, ConfigScope::Consumer)),
        "admin.properties" => Some((ClientKind::Admin, ConfigScope::Admin)),
        _ => None,
    };
    if let Some((kind, scope)) = called
        && (keys.is_empty() || keys.iter().any(|key| !catalog::defs(scope, key).is_empty()))
    {
        return Some(PropertyFileOwner::Client(kind));
    }
    let (mut server, mut producer, mut consumer) = (0, 0, 0);
    for key in keys {
        let known = |scope| !catalog::defs(scope, key).is_empty();
        let (s, p, c) =
            (known(ConfigScope::Server), known(ConfigScope::Producer), known(ConfigScope::Consumer));
        server += usize::from(s && !p && !c);
        producer += usize::from(p && !c && !s);
        consumer += usize::from(c && !p && !s);
    }
    let has_servers = keys.contains(&"bootstrap.servers");
    if server >= 3 && !has_servers && server > producer + consumer {
        return Some(PropertyFileOwner::Server);
    }
    let named = |part: &str| name.contains(part);
    let is_named_so = named("producer") && producer > 0 || named("consumer") && consumer > 0;
    let is_of_client = |key: &str| {
        is_in(ConfigScope::Producer, key) || is_in(ConfigScope::Consumer, key) || TOPIC_NAMES.contains(&key)
    };
    let limits_requests = keys.contains(&"max.request.size") && are_most(keys, is_of_client);
    if !has_servers && !is_named_so && !limits_requests {
        return None;
    }
    // A file for both programs is not specific to either.
    let both = producer > 0 && consumer > 0 && !named("producer") && !named("consumer");
    Some(PropertyFileOwner::Client(if both {
        ClientKind::Admin
    } else if producer > consumer || producer == consumer && named("producer") {
        ClientKind::Producer
    } else if consumer > producer || named("consumer") {
        ClientKind::Consumer
    } else {
        ClientKind::Admin
    }))
}
