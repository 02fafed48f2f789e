//! What each supported Kafka release knows about configuration: keys, types, defaults and validators, with one
//! row for each distinct definition. Also lists the keys that can change without a restart, the server key behind each topic key, and
//! the classes that a setting may name.
//!
//! Sources: `catalog/configs.tsv`, `classes.tsv` and `dynamic.tsv`, exported from the jars by `oracle/kafka`;
//! `extra.tsv` and `key-changes.tsv` beside them, maintained by hand. `build.rs` turns them into static
//! tables.

use std::ops::Range;
use std::sync::OnceLock;

use kraftlint_reading::hash::HashMap;

mod descriptions;
mod extra;
mod key_changes;
mod letter_bag;
mod nearest;
pub mod units;

pub use descriptions::description;
pub use extra::{has_mechanism_prefix, is_extra, strip_listener_prefix, why_extra};
pub use key_changes::{ChangeKind, KeyChange, deprecated_in, key_changes, unchanged_in};
pub use nearest::{NearestKey, nearest, nearest_of_mechanism, similar_keys};

use key_changes::KeySuccessor;
use nearest::PreparedKey;

include!(concat!(env!("OUT_DIR"), "/catalog.rs"));

/// A string in the generated tables. It is half the size of a `&str` and needs no relocation when the binary starts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct TableStr {
    start: u32,
    length: u16,
}

impl TableStr {
    pub fn get(self) -> &'static str {
        TEXTS.get(self.range()).unwrap_or("")
    }

    fn range(self) -> Range<usize> {
        let start = self.start as usize;
        start..start + usize::from(self.length)
    }
}

/// The Kafka configuration class (`ConfigDef`) that a key belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ConfigScope {
    /// `KafkaConfig`: brokers and controllers.
    Server,
    /// `LogConfig`: the configuration of one topic.
    Topic,
    /// `ProducerConfig`.
    Producer,
    /// `ConsumerConfig`.
    Consumer,
    /// `AdminClientConfig`.
    Admin,
}

impl ConfigScope {
    /// Returns the lower-case name that the catalog's files use, such as `server`.
    pub fn name(self) -> &'static str {
        match self {
            ConfigScope::Server => "server",
            ConfigScope::Topic => "topic",
            ConfigScope::Producer => "producer",
            ConfigScope::Consumer => "consumer",
            ConfigScope::Admin => "admin",
        }
    }

    /// Every scope, in the order of the catalog.
    pub const ALL: [ConfigScope; 5] = [
        ConfigScope::Server,
        ConfigScope::Topic,
        ConfigScope::Producer,
        ConfigScope::Consumer,
        ConfigScope::Admin,
    ];

    fn table(self) -> &'static [ConfigDef] {
        match self {
            ConfigScope::Server => SERVER,
            ConfigScope::Topic => TOPIC,
            ConfigScope::Producer => PRODUCER,
            ConfigScope::Consumer => CONSUMER,
            ConfigScope::Admin => ADMIN,
        }
    }
}

/// `ConfigDef.Type`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ConfigType {
    Boolean,
    Int,
    Short,
    Long,
    Double,
    String,
    List,
    Class,
    Password,
}

impl ConfigType {
    /// Returns the name that Kafka uses, such as `BOOLEAN`.
    pub fn name(self) -> &'static str {
        match self {
            ConfigType::Boolean => "BOOLEAN",
            ConfigType::Int => "INT",
            ConfigType::Short => "SHORT",
            ConfigType::Long => "LONG",
            ConfigType::Double => "DOUBLE",
            ConfigType::String => "STRING",
            ConfigType::List => "LIST",
            ConfigType::Class => "CLASS",
            ConfigType::Password => "PASSWORD",
        }
    }
}

/// `ConfigDef.Importance`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ConfigImportance {
    High,
    Medium,
    Low,
}

/// The value that Kafka uses if the key is not set.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum DefaultValue {
    /// `NO_DEFAULT_VALUE`: Kafka rejects a configuration that lacks the key.
    Required,
    /// `null`.
    Null,
    /// The default as `ConfigDef.convertToString` formats it.
    Value(TableStr),
}

impl DefaultValue {
    /// Returns the default as a string, unless the key is required or defaults to null.
    pub fn value(self) -> Option<&'static str> {
        match self {
            DefaultValue::Value(text) => Some(text.get()),
            DefaultValue::Required | DefaultValue::Null => None,
        }
    }
}

/// One definition of one key, and the releases that have it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ConfigDef {
    /// The key, as Kafka spells it.
    pub name: TableStr,
    pub scope: ConfigScope,
    /// The type that Kafka parses the value as.
    pub ty: ConfigType,
    pub default: DefaultValue,
    /// The validator's own description; empty if there is no validator. List validators of 4.2 or later end in
    /// "(no empty elements)" or "(not empty, no empty elements)"; "(undescribed)" is a validator without a
    /// description.
    pub validator: TableStr,
    /// The key's importance in Kafka's documentation.
    pub importance: ConfigImportance,
    /// Whether Kafka accepts the key without documenting it.
    pub internal: bool,
    /// Whether the jars mark the key as deprecated: in its documentation, or with `@Deprecated` on every constant that
    /// names the key.
    pub deprecated: bool,
    /// The releases that have this definition. Bit i is for release i of [`RELEASES`].
    pub releases: u64,
}

/// Returns the bit mask of all releases.
pub fn all_releases() -> u64 {
    u64::MAX >> (64 - RELEASES.len().clamp(1, 64))
}

/// Returns the index of a release such as `3.9.1` in [`RELEASES`].
pub fn release_index(release: &str) -> Option<usize> {
    RELEASES.iter().position(|known| *known == release)
}

/// The definitions in one scope, by key.
type DefsByKey = HashMap<&'static str, &'static [ConfigDef]>;

/// Returns all distinct definitions of a key, oldest first.
pub fn defs(scope: ConfigScope, name: &str) -> &'static [ConfigDef] {
    static INDEXES: [OnceLock<DefsByKey>; ConfigScope::ALL.len()] =
        [const { OnceLock::new() }; ConfigScope::ALL.len()];
    let Some(index) = INDEXES.get(scope as usize) else { return &[] };
    index.get_or_init(|| index_by_key(scope)).get(name).copied().unwrap_or_default()
}

fn index_by_key(scope: ConfigScope) -> DefsByKey {
    let mut index = HashMap::default();
    index.reserve(group_by_key(scope).count());
    index.extend(group_by_key(scope).filter_map(|group| Some((group.first()?.name.get(), group))));
    index
}

/// Splits the table of a scope into one slice of definitions for each key.
fn group_by_key(scope: ConfigScope) -> impl Iterator<Item = &'static [ConfigDef]> {
    // Equal strings are stored once, so comparing two `TableStr`s compares their texts.
    scope.table().chunk_by(|a, b| a.name == b.name)
}

/// Returns the definition of a key in one release.
pub fn def_at(scope: ConfigScope, name: &str, release_index: usize) -> Option<&'static ConfigDef> {
    let bit = 1_u64.checked_shl(u32::try_from(release_index).ok()?)?;
    defs(scope, name).iter().find(|def| def.releases & bit != 0)
}

/// Returns the bit mask of the releases that know a key.
pub fn known_in(scope: ConfigScope, name: &str) -> u64 {
    defs(scope, name).iter().fold(0, |mask, def| mask | def.releases)
}

/// Returns every key that a scope has in any release, in byte order.
pub fn keys(scope: ConfigScope) -> impl Iterator<Item = &'static str> {
    group_by_key(scope).filter_map(|group| group.first().map(|def| def.name.get()))
}

/// Returns the bit mask of the releases in which a server key can be changed without a restart.
pub fn dynamic_in(key: &str) -> u64 {
    DYNAMIC.iter().find(|(name, _)| name.get() == key).map_or(0, |(_, releases)| *releases)
}

/// Returns the server key that sets the default for a topic key, such as `log.retention.ms` for `retention.ms`.
///
/// Sources: `TopicConfig`, `ServerTopicConfigSynonyms`.
pub fn server_key_for_topic_key(topic_key: &str) -> Option<&'static str> {
    let server_key = match topic_key {
        "max.message.bytes" => "message.max.bytes",
        "segment.ms" => "log.roll.ms",
        "segment.jitter.ms" => "log.roll.jitter.ms",
        "flush.messages" => "log.flush.interval.messages",
        "flush.ms" => "log.flush.interval.ms",
        "delete.retention.ms" => "log.cleaner.delete.retention.ms",
        "min.compaction.lag.ms" => "log.cleaner.min.compaction.lag.ms",
        "max.compaction.lag.ms" => "log.cleaner.max.compaction.lag.ms",
        "min.cleanable.dirty.ratio" => "log.cleaner.min.cleanable.ratio",
        "file.delete.delay.ms" => "log.segment.delete.delay.ms",
        "segment.index.bytes" => "log.index.size.max.bytes",
        "min.insync.replicas"
        | "compression.type"
        | "compression.gzip.level"
        | "compression.lz4.level"
        | "compression.zstd.level"
        | "unclean.leader.election.enable" => topic_key,
        _ => &format!("log.{topic_key}"),
    };
    defs(ConfigScope::Server, server_key).first().map(|def| def.name.get())
}

/// A class in Kafka's own jars that a setting may name.
#[derive(Clone, Copy, Debug)]
pub struct KafkaClass {
    name: TableStr,
    /// What the class can be used as, separated by commas.
    kinds: TableStr,
    /// The releases whose jars contain the class: bit i is for `RELEASES[i]`.
    pub releases: u64,
}

impl KafkaClass {
    /// Returns `true` if the class is of this kind, such as `principal-builder` or `assignor`. `oracle/kafka` defines the kinds.
    pub fn is_of_kind(&self, kind: &str) -> bool {
        self.kinds.get().split(',').any(|k| k == kind)
    }
}

/// Returns Kafka's own class with this name. A name that is not found may still be a plugin's class.
pub fn class(name: &str) -> Option<&'static KafkaClass> {
    let index = CLASSES.binary_search_by(|class| class.name.get().cmp(name)).ok()?;
    CLASSES.get(index)
}

/// Returns the names of all classes in Kafka's own jars that a setting may name.
pub fn classes() -> impl Iterator<Item = &'static str> {
    CLASSES.iter().map(|class| class.name.get())
}

#[cfg(test)]
pub(crate) mod tests {
    use super::*;

    /// Returns the definition of a server key in `release`.
    pub(crate) fn server(name: &str, release: &str) -> &'static ConfigDef {
        let index = release_index(release).unwrap_or_else(|| panic!("{release} is not in the catalog"));
        def_at(ConfigScope::Server, name, index).unwrap_or_else(|| panic!("{release} has no {name}"))
    }

    #[test]
    fn tables_are_sorted_and_whole() {
        assert_eq!(RELEASES, Vec::from_iter(include_str!("../../../catalog/releases.txt").lines()));
        assert_eq!(RELEASES.first(), Some(&"3.0.0"));
        assert!(NUMBERS.is_sorted());
        assert_eq!(all_releases().count_ones() as usize, RELEASES.len());
        for scope in ConfigScope::ALL {
            for pair in scope.table().windows(2) {
                let [a, b] = pair else { continue };
                let (first, second) = (a.name.get(), b.name.get());
                assert!(first <= second, "{first} {second}");
                assert!(first != second || a.releases & b.releases == 0, "{first} twice in one release");
            }
            for name in keys(scope) {
                let Some(index) = NAMES.iter().position(|entry| entry.name.get() == name) else {
                    panic!("no {name} in NAMES")
                };
                assert_eq!(NAMES[index].releases[scope as usize], known_in(scope, name), "{name}");
            }
        }
        assert!(NAMES.windows(2).all(|pair| pair[0].lower.get() < pair[1].lower.get()));
    }

    /// The number of keys in each release. A difference means that the export has changed.
    #[test]
    fn counts_of_server_keys() {
        for (release, count) in
            [("3.0.0", 248), ("3.4.0", 270), ("3.9.0", 328), ("3.9.2", 329), ("4.0.0", 306), ("4.4.0", 379)]
        {
            let index = release_index(release).unwrap();
            let found = keys(ConfigScope::Server)
                .filter(|name| def_at(ConfigScope::Server, name, index).is_some())
                .count();
            assert_eq!(found, count, "{release}");
        }
    }

    #[test]
    fn definitions_by_release() {
        assert_eq!(server("node.id", "3.9.2").default.value(), Some("-1"));
        assert_eq!(server("node.id", "4.0.0").default, DefaultValue::Required);
        assert_eq!(server("advertised.listeners", "4.1.2").ty, ConfigType::String);
        assert_eq!(server("advertised.listeners", "4.2.0").ty, ConfigType::List);
        assert_eq!(server("advertised.listeners", "4.2.0").default, DefaultValue::Null);
        assert_eq!(server("log.segment.bytes", "4.0.0").validator.get(), "[1048576,...]");
        assert!(server("controller.quorum.bootstrap.servers", "3.8.1").internal);
        assert!(!server("broker.id", "4.3.1").deprecated);
        assert!(server("broker.id", "4.4.0").deprecated);
        assert_eq!(
            known_in(ConfigScope::Server, "alter.config.policy.kraft.compatibility.enable"),
            (1 << release_index("4.0.0").unwrap()) - (1 << release_index("3.9.2").unwrap())
        );
        assert!(defs(ConfigScope::Server, "max.request.size").is_empty());
        assert_eq!(defs(ConfigScope::Producer, "max.request.size").len(), 1);
        assert!(defs(ConfigScope::Server, "").is_empty());
        assert_eq!(def_at(ConfigScope::Server, "node.id", RELEASES.len()), None);
        assert_eq!(def_at(ConfigScope::Server, "node.id", 4000), None);
    }
}
