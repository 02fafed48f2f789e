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
    pub component: Option<&'static str>,
    /// The key pattern of the bootstrap servers.
    pub servers_key: &'static str,
    pub login: LoginKeys,
}

impl ProgramConnection {
    /// A connection that is configured with Kafka's standard keys, below each of `prefixes`.
    pub(super) const fn with_kafka_keys(
        servers_key: &'static str,
        prefixes: &'static [&'static str],
    ) -> ProgramConnection {
        ProgramConnection { component: None, servers_key, login: LoginKeys::Kafka(prefixes) }
    }

    /// A connection that is configured with the program's own keys for SASL and TLS.
    pub(super) const fn with_own_keys(servers_key: &'static str, keys: OwnLoginKeys) -> ProgramConnection {
        ProgramConnection { component: None, servers_key, login: LoginKeys::Own(keys) }
    }

    /// A connection whose credentials are unknown if a key with one of `prefixes` is set.
    pub(super) const fn with_opaque_login(
        servers_key: &'static str,
        prefixes: &'static [&'static str],
    ) -> ProgramConnection {
        ProgramConnection { component: None, servers_key, login: LoginKeys::Opaque(prefixes) }
    }

    /// Attributes the connection to a component of the program.
    pub(super) const fn for_component(self, component: &'static str) -> ProgramConnection {
        ProgramConnection { component: Some(component), ..self }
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
    pub alternative_key: &'static str,
    pub if_missing: WithoutVariable,
}

/// A condition for [`RequiredVariables::if_set`]: `variable` is set to any value.
pub(super) const fn when_set(variable: &'static str) -> Option<(&'static str, &'static str)> {
    when_contains(variable, "")
}

/// A condition for [`RequiredVariables::if_set`]: the value of `variable` contains `substring`.
pub(super) const fn when_contains(
    variable: &'static str,
    substring: &'static str,
) -> Option<(&'static str, &'static str)> {
    Some((variable, substring))
}

/// What happens if a required variable is missing.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum WithoutVariable {
    /// The start script exits.
    ScriptExits,
    /// The program itself exits with this message.
    FailsWith(&'static str),
    /// The program connects to this default address.
    ConnectsTo(&'static str),
    /// The program does not use Kafka, as this sentence explains.
    DoesNotUseKafka(&'static str),
}

/// Requires one of `variables` in all releases. Without any, the start script exits.
pub(super) const fn require_one_of(variables: &'static [&'static str]) -> RequiredVariables {
    RequiredVariables {
        variables,
        if_set: None,
        releases: ReleaseRange::ALL,
        alternative_key: "",
        if_missing: WithoutVariable::ScriptExits,
    }
}

/// A setting with which the program does not start.
#[derive(Debug)]
pub struct RefusedSetting {
    pub key: &'static str,
    /// The refused values, or [`EVERY_VALUE`]. An entry that ends with a dot is a prefix.
    pub values: &'static [&'static str],
    /// The releases that refuse the setting.
    pub releases: ReleaseRange,
    /// The program's error message.
    pub error_message: &'static str,
    /// What to do instead.
    pub remedy: &'static str,
}

/// The [`RefusedSetting::values`] of a key that is refused whatever its value is.
pub(super) const EVERY_VALUE: &[&str] = &[];

/// A condition under which a program needs ZooKeeper.
#[derive(Debug)]
pub struct ZooKeeperRequirement {
    /// The key that makes the program look for ZooKeeper; `None` if it always does.
    pub key: Option<&'static str>,
    /// The program is not reported if this key is set to anything but `PLAINTEXT`.
    pub exempting_protocol_key: Option<&'static str>,
    /// The releases that need ZooKeeper.
    pub releases: ReleaseRange,
    /// Whether any running ZooKeeper will do, even one that the brokers do not use.
    pub accepts_any_zookeeper: bool,
    /// What happens without ZooKeeper, as a sentence.
    pub effect: &'static str,
    /// What to do instead, as a sentence.
    pub remedy: &'static str,
}

/// Topics that a program creates.
#[derive(Debug)]
pub struct ProgramTopic {
    pub created: TopicCreationTime,
    /// The key with the replication factor of the topics.
    pub factor_key: &'static str,
    /// The replication factor if the key is not set; `None` if that is unknown or never too high.
    pub default_factor: Option<u32>,
}

/// When and where a program creates topics.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TopicCreationTime {
    Always,
    /// Always, but with no more replicas than there are brokers.
    CappedAtBrokerCount,
    /// Only if this key is set.
    IfKeySet(&'static str),
    /// In each cluster from which the program mirrors topics.
    AtSource,
    /// In each cluster to which the program mirrors topics.
    AtTarget,
}

/// The settings with which several instances of a program form one group.
#[derive(Debug)]
pub struct WorkerGroup {
    /// The group as a noun phrase, for messages: `one Connect cluster`.
    pub description: &'static str,
    /// The key with the name of the group, and its default.
    pub id: (&'static str, Option<&'static str>),
    /// The keys with the topics that belong to the group, and their defaults.
    pub topics: &'static [(&'static str, Option<&'static str>)],
    /// The key with the host name or URL that each member advertises to the others; empty if there is none.
    pub advertised_host_key: &'static str,
    /// What fails if the other members cannot reach the advertised host, as a sentence.
    pub unreachable_effect: &'static str,
    /// The usual plugin folders. Workers with different plugins are taken to be separate groups.
    pub plugin_folders: &'static [&'static str],
    /// Keys whose values differ only between separate groups.
    pub distinguishing_keys: &'static [&'static str],
}

/// The setting that selects the version of Kafka's protocol that a program uses.
#[derive(Debug)]
pub struct ProtocolVersionKey {
    /// The keys, in order of precedence.
    pub keys: &'static [&'static str],
    /// The lowest value that works with Kafka 4.
    pub lowest_supported: &'static [u32],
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
