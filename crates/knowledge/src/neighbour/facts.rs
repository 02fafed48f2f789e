//! The types that describe one aspect of a [`KnownProgram`](super::KnownProgram), such as a connection or a required variable.

use super::login::{LoginKeys, OwnLoginKeys};
use super::release::ReleaseRange;

/// The parser with which a program reads its property files.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PropertiesParser {
    /// `java.util.Properties`, as in Kafka.
    Java,
    /// An application framework, which reads properties or YAML, with profiles.
    Framework,
    /// The program's own parser.
    Own,
}

/// What a program does with a scheme before a broker's address: `PLAINTEXT://kafka:9092`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SchemeHandling {
    /// The program skips the scheme, as Kafka's own clients do.
    Skipped,
    /// The program drops an address whose scheme is not its security protocol (librdkafka, Schema Registry).
    MustMatch,
    /// The program treats the scheme as part of the host name, or rejects the address (franz-go, sarama).
    Invalid,
    Unknown,
}

/// One way in which a program connects to Kafka.
#[derive(Debug)]
pub struct ProgramConnection {
    /// The component that connects, for messages: `its connectors`. `None` for the program itself.
    // RENAME component
    pub who: Option<&'static str>,
    /// The key pattern of the bootstrap servers.
    // RENAME servers_key
    pub servers: &'static str,
    pub login: LoginKeys,
}

impl ProgramConnection {
    // RENAME with_kafka_keys
    pub(super) const fn kafka(servers: &'static str, prefixes: &'static [&'static str]) -> ProgramConnection {
        ProgramConnection { who: None, servers, login: LoginKeys::Kafka(prefixes) }
    }

    // RENAME with_own_keys
    pub(super) const fn own(servers: &'static str, keys: OwnLoginKeys) -> ProgramConnection {
        ProgramConnection { who: None, servers, login: LoginKeys::Own(keys) }
    }

    pub(super) const fn elsewhere(servers: &'static str, keys: &'static [&'static str]) -> ProgramConnection {
        ProgramConnection { who: None, servers, login: LoginKeys::Elsewhere(keys) }
    }

    /// Attributes the connection to a component of the program.
    // RENAME for_component
    pub(super) const fn of(self, who: &'static str) -> ProgramConnection {
        ProgramConnection { who: Some(who), ..self }
    }
}

/// Variables or options of which a program or its start script requires one.
#[derive(Debug)]
pub struct RequiredVariables {
    /// The alternatives, with the recommended one first.
    pub variables: &'static [&'static str],
    /// A variable and a substring. The requirement only applies if that variable is set to a value with the substring.
    pub if_set: Option<(&'static str, &'static str)>,
    /// The releases that have the requirement.
    pub releases: ReleaseRange,
    /// A key that makes the variables unnecessary, such as the path of a configuration file; empty if no file can replace them.
    // RENAME alternative_key
    pub or_file: &'static str,
    // RENAME if_missing
    pub without: WithoutVariable,
}

/// What happens if a required variable is missing.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum WithoutVariable {
    /// The start script exits.
    Ends,
    /// The program itself exits with this message.
    Says(&'static str),
    /// The program connects to this default address.
    Asks(&'static str),
    /// The program does not use Kafka, as this sentence explains.
    Ignores(&'static str),
}

/// Requires one of `variables` in all releases. Without any, the start script exits.
// RENAME require_one_of
pub(super) const fn demand(variables: &'static [&'static str]) -> RequiredVariables {
    RequiredVariables {
        variables,
        if_set: None,
        releases: ReleaseRange::ALL,
        or_file: "",
        without: WithoutVariable::Ends,
    }
}

/// A setting with which the program does not start.
#[derive(Debug)]
pub struct RefusedSetting {
    pub key: &'static str,
    /// The refused values, of which one that ends with a dot is a prefix. If the list is empty, every value is refused.
    pub values: &'static [&'static str],
    /// The releases that refuse the setting.
    pub releases: ReleaseRange,
    /// The program's error message.
    // RENAME error_message
    pub says: &'static str,
    /// What to do instead.
    // RENAME remedy
    pub instead: &'static str,
}

/// A condition under which a program needs ZooKeeper.
#[derive(Debug)]
pub struct ZooKeeper {
    /// The key that makes the program look for ZooKeeper; `None` if it always does.
    pub key: Option<&'static str>,
    /// The program is not reported if this key is set to anything but `PLAINTEXT`.
    // RENAME exempting_protocol_key
    pub unless_secured: Option<&'static str>,
    /// The releases that need ZooKeeper.
    pub releases: ReleaseRange,
    /// Whether any running ZooKeeper will do, even one that the brokers do not use.
    pub is_content_with_any: bool,
    /// What happens without ZooKeeper, as a sentence.
    pub effect: &'static str,
    /// What to do instead, as a sentence.
    // RENAME remedy
    pub instead: &'static str,
}

/// Topics that a program creates.
#[derive(Debug)]
pub struct ProgramTopic {
    pub created: TopicCreationTime,
    /// The key with the replication factor of the topics.
    pub key: &'static str,
    /// The replication factor if the key is not set; `None` if that is unknown or never too high.
    pub default: Option<u32>,
}

/// When and where a program creates topics.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TopicCreationTime {
    Always,
    /// Always, but with no more replicas than there are brokers.
    Capped,
    /// Only if this key is set.
    With(&'static str),
    /// In each cluster from which the program mirrors topics.
    AtSource,
    /// In each cluster to which the program mirrors topics.
    AtTarget,
}

/// The settings with which several instances of a program form one group.
#[derive(Debug)]
pub struct WorkerGroup {
    /// The group as a noun phrase, for messages: `one Connect cluster`.
    // RENAME description
    pub what: &'static str,
    /// The key with the name of the group, and its default.
    pub id: (&'static str, Option<&'static str>),
    /// The keys with the topics that belong to the group, and their defaults.
    pub topics: &'static [(&'static str, Option<&'static str>)],
    /// The key with the host name or URL that each member advertises to the others; empty if there is none.
    // RENAME advertised_host_key
    pub host: &'static str,
    /// What fails if the other members cannot reach the advertised host, as a sentence.
    // RENAME unreachable_effect
    pub unreachable: &'static str,
    /// The usual plugin folders. Workers with different plugins are taken to be separate groups.
    // RENAME plugin_folders
    pub plugins: &'static [&'static str],
    /// Keys whose values differ only between separate groups.
    // RENAME distinguishing_keys
    pub differs: &'static [&'static str],
}

/// The setting that selects the version of Kafka's protocol that a program uses.
#[derive(Debug)]
pub struct ProtocolVersionKey {
    /// The keys, in order of precedence.
    pub keys: &'static [&'static str],
    /// The lowest value that works with Kafka 4.
    // RENAME lowest_supported
    pub lowest: &'static [u32],
    /// A default that is too low, and the releases of the program that have it.
    pub default: Option<(&'static str, ReleaseRange)>,
    /// A valid setting, for help text.
    pub example: &'static str,
}

/// Variables that some releases of a program only read under another name.
#[derive(Debug)]
pub struct RenamedVariables {
    /// The name that is not read. A name that ends with `_` is a prefix.
    pub from: &'static str,
    /// The name or prefix that is read instead.
    pub to: &'static str,
    /// The releases that do not read `from`.
    pub releases: ReleaseRange,
}

/// Something that changes a value before the program uses it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ValueRewrite {
    /// A comma in a variable makes the value a list, which the program refuses.
    CommaMakesList,
    /// A comma in the password in this JAAS setting makes authentication fail.
    CommaInPassword(&'static str),
    /// `$name` in the configuration file is replaced by an environment variable, up to Vector 0.56.
    DollarInFile,
    /// The value of this key must be base64.
    Base64(&'static str),
}
