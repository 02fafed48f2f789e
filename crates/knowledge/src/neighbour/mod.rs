//! Programs that run next to Kafka, such as Kafka Connect or a UI: which settings each one reads and requires, and what it advertises
//! and creates.
//!
//! [`PROGRAMS`] is a table. To support another program, add a file with its facts and a row. However a program is configured
//! (variables, options or a file), its settings become one list of keys: `kafka.sasl.enabled`. The tables name these keys, where
//! `*` stands for one part: `kafka.clusters.*.name`.

mod akhq;
mod apicurio;
pub mod application;
mod beats;
pub mod burrow;
pub mod clients;
mod cmak;
mod conduktor;
pub mod connect;
pub mod control_center;
mod cruise_control;
mod debezium_server;
mod fluent_bit;
mod jaeger;
mod kafdrop;
mod kafka_exporter;
mod kafka_streams;
mod kafka_ui;
pub mod karapace;
mod ksqldb;
pub mod library;
pub mod login;
mod logstash;
pub mod mirror_maker;
mod mqtt_proxy;
mod open_telemetry;
pub mod packed;
pub mod proxy;
mod redpanda_console;
pub mod release;
mod rest_proxy;
mod schema_registry;
mod spring;
mod telegraf;
pub mod topic_keys;
pub mod variables;
mod vector;

use crate::image::reference::ImageReference;
use clients::EmbeddedClients;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::path;
use login::LoginKeys;
use release::ReleaseRange;
use std::sync::LazyLock;

/// The table of programs. The first match counts, so frameworks come before programs that may run inside them, and specific programs
/// before general ones.
const PROGRAMS: [&KnownProgram; 40] = [
    &debezium_server::PROGRAM,
    &application::QUARKUS,
    &application::MICRONAUT,
    &spring::PROGRAM,
    &connect::CONNECTOR,
    &mirror_maker::PROGRAM,
    &connect::DEBEZIUM,
    &connect::SERVER_CONNECT,
    &connect::CONNECT,
    &ksqldb::PROGRAM,
    &ksqldb::OTHER_IMAGES,
    &schema_registry::PROGRAM,
    &schema_registry::BITNAMI,
    &control_center::PROGRAM,
    &rest_proxy::PROGRAM,
    &mqtt_proxy::PROGRAM,
    &cruise_control::PROGRAM,
    &kafka_streams::PROGRAM,
    &application::LIBRDKAFKA,
    &karapace::PROGRAM,
    &apicurio::PROGRAM,
    &kafka_ui::PROVECTUS,
    &kafka_ui::PROGRAM,
    &akhq::PROGRAM,
    &kafdrop::PROGRAM,
    &redpanda_console::PROGRAM,
    &redpanda_console::KMINION,
    &conduktor::PROGRAM,
    &cmak::PROGRAM,
    &kafka_exporter::PROGRAM,
    &burrow::PROGRAM,
    &telegraf::PROGRAM,
    &vector::PROGRAM,
    &fluent_bit::PROGRAM,
    &open_telemetry::CONTRIB,
    &open_telemetry::PROGRAM,
    &beats::PROGRAM,
    &logstash::PROGRAM,
    &jaeger::COLLECTOR,
    &jaeger::INGESTER,
];

/// What is known about a program.
#[derive(Debug)]
pub struct KnownProgram {
    /// Its name, for messages.
    pub name: &'static str,
    /// The last parts of its images' names. A namespace before it must match too: `debezium/connect`.
    images: &'static [&'static str],
    /// Variables that only this program has, whatever its image is called; a start of a name ends with `_`.
    told_by: &'static [&'static str],
    /// Keys that only its property files have. One of them is enough; `x.` matches all keys that start like that, and `->` keys
    /// that contain it.
    marks: &'static [&'static str],
    /// If the file has one of these keys, it is for another program.
    unless: &'static [&'static str],
    /// What parses its property files.
    pub parser: PropertiesParser,
    /// Where it has the settings of the Kafka clients inside it; later entries override earlier ones.
    pub clients: &'static [EmbeddedClients],
    /// Which keys its variables set: the start of a variable's name, and what replaces it. A whole name has no `_` at the end.
    variables: &'static [(&'static str, &'static str)],
    /// Keys whose value is a whole property file for its Kafka client.
    pub packed: &'static [&'static str],
    /// The variable with the options for its Java machine; empty if that is unknown, or if it is not written in Java.
    pub java_options: &'static str,
    /// It takes its settings as options: `--sasl.enabled`.
    pub takes_options: bool,
    /// Its options that take no value, not even `true`.
    pub switches: &'static [&'static str],
    /// How the names of its configuration files end; none if it is configured with variables or options only.
    pub formats: &'static [&'static str],
    /// Where the image looks for its configuration file.
    pub files: &'static [&'static str],
    /// Variables with a whole configuration file in YAML.
    pub file_variables: &'static [&'static str],
    /// The variable with which the program can write its configuration file. That file then overrides its variables.
    pub writes_file_with: &'static str,
    /// It writes the user's own messages, which may be large.
    pub carries_data: bool,
    /// It uses port 9092 for an address without one.
    pub adds_port: bool,
    /// Its option for the brokers takes no list, but may be repeated.
    pub takes_one_address: bool,
    /// The port at which other programs ask it over HTTP, unless `listeners` says otherwise.
    pub web_port: Option<u16>,
    /// The variable with the host on which it listens, and its default, if that is its own container only.
    pub own_host: Option<(&'static str, &'static str)>,
    /// What it does with a scheme before an address.
    pub scheme: SchemeHandling,
    /// How it connects to Kafka.
    pub connections: &'static [ProgramConnection],
    /// What its start script demands.
    pub demands: &'static [RequiredVariables],
    /// Variables with its own port. In Kubernetes, a Service of that name sets them to something else.
    pub port_variables: &'static [(&'static str, ReleaseRange)],
    /// The classes that its image has for connectors and converters, by the start of their names; empty if that is unknown.
    pub plugins: &'static [(&'static str, ReleaseRange)],
    /// What it says when it ends because Kafka does not answer yet; empty if it keeps trying.
    pub gives_up: &'static str,
    /// What its start script refuses.
    pub refusals: &'static [RefusedSetting],
    /// What it needs ZooKeeper for.
    pub zookeeper: &'static [ZooKeeper],
    /// If it knows several clusters, each needs this key, with a value of its own; empty if it does not matter.
    pub names_each: &'static str,
    /// The topics that it creates, if their replication factor matters.
    pub topics: &'static [ProgramTopic],
    /// How several of them become one group.
    pub group: Option<WorkerGroup>,
    /// The release of the protocol that it speaks.
    pub protocol: Option<ProtocolVersionKey>,
    /// The first release that can talk to Kafka 4 over the first of its connections; empty if all of them can, or if that is unknown.
    pub for_kafka_4: &'static [u32],
    /// Settings that look as if they were for the login, but that it does not read, and what to use instead. `*` stands for one part.
    pub ignored: &'static [(&'static str, &'static str)],
    /// Its variables that some releases call by another name.
    pub renamed: &'static [RenamedVariables],
    /// What changes a value before the program uses it.
    pub changes: &'static [ValueRewrite],
    /// Its most important keys, for finding those that are misspelt.
    pub main_keys: &'static [&'static str],
    /// Keys that look right, but have no effect: their start, what replaces it, and why. Of a whole key with `*`, what follows that part is
    /// replaced.
    pub unread: &'static [(&'static str, &'static str, &'static str)],
}

/// A program about which nothing is known; each table starts from it.
const UNKNOWN: KnownProgram = KnownProgram {
    name: "",
    images: &[],
    told_by: &[],
    marks: &[],
    unless: &[],
    parser: PropertiesParser::Own,
    clients: &[],
    variables: &[],
    packed: &[],
    java_options: "",
    takes_options: false,
    switches: &[],
    formats: &[],
    files: &[],
    file_variables: &[],
    writes_file_with: "",
    carries_data: false,
    adds_port: false,
    takes_one_address: false,
    web_port: None,
    own_host: None,
    scheme: SchemeHandling::Skipped,
    connections: &[],
    demands: &[],
    port_variables: &[],
    plugins: &[],
    gives_up: "",
    refusals: &[],
    zookeeper: &[],
    names_each: "",
    topics: &[],
    group: None,
    protocol: None,
    for_kafka_4: &[],
    ignored: &[],
    renamed: &[],
    changes: &[],
    main_keys: &[],
    unread: &[],
};

/// The name of applications with Spring Boot.
pub const SPRING: &str = spring::PROGRAM.name;

/// The name of AKHQ.
pub const AKHQ: &str = akhq::PROGRAM.name;

/// The name of kafka_exporter.
pub const KAFKA_EXPORTER: &str = kafka_exporter::PROGRAM.name;

/// The name of ksqlDB.
pub const KSQLDB: &str = ksqldb::PROGRAM.name;

/// Confluent's REST proxy.
pub const REST_PROXY: &KnownProgram = &rest_proxy::PROGRAM;

/// The name of Apicurio Registry.
pub const APICURIO: &str = apicurio::PROGRAM.name;

/// The name of Logstash.
pub const LOGSTASH: &str = logstash::PROGRAM.name;

/// The name of Conduktor Console.
pub const CONDUKTOR: &str = conduktor::PROGRAM.name;

/// The name of the OpenTelemetry Collector.
pub const COLLECTOR: &str = open_telemetry::PROGRAM.name;

/// What parses the property files of a program.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PropertiesParser {
    /// `java.util.Properties`, as in Kafka.
    Java,
    /// The framework of an application: properties or YAML, with profiles.
    Framework,
    /// The program's own parser.
    Own,
}

/// What a program does with a scheme before a broker's address: `PLAINTEXT://kafka:9092`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SchemeHandling {
    /// It skips the scheme, as Kafka's own clients do.
    Skipped,
    /// It drops an address whose scheme is not its security protocol (librdkafka, Schema Registry).
    MustMatch,
    /// It takes the scheme for a part of the host's name, or rejects the address (franz-go, sarama).
    Invalid,
    /// Unknown.
    Unknown,
}

/// One way in which a program connects to Kafka.
#[derive(Debug)]
pub struct ProgramConnection {
    /// Who connects, if it is not simply the program: `its connectors`.
    pub who: Option<&'static str>,
    /// The key with the brokers' addresses.
    pub servers: &'static str,
    /// How it logs in.
    pub login: LoginKeys,
}

impl ProgramConnection {
    const fn kafka(servers: &'static str, prefixes: &'static [&'static str]) -> ProgramConnection {
        ProgramConnection { who: None, servers, login: LoginKeys::Kafka(prefixes) }
    }

    const fn own(servers: &'static str, keys: login::OwnLoginKeys) -> ProgramConnection {
        ProgramConnection { who: None, servers, login: LoginKeys::Own(keys) }
    }

    const fn elsewhere(servers: &'static str, keys: &'static [&'static str]) -> ProgramConnection {
        ProgramConnection { who: None, servers, login: LoginKeys::Elsewhere(keys) }
    }

    const fn of(self, who: &'static str) -> ProgramConnection {
        ProgramConnection { who: Some(who), ..self }
    }
}

/// Variables of which a start script demands one.
#[derive(Debug)]
pub struct RequiredVariables {
    /// One of these is enough; the first one is the recommended one.
    pub variables: &'static [&'static str],
    /// It is only needed if this variable is set to something that contains this text.
    pub if_set: Option<(&'static str, &'static str)>,
    /// The releases whose script demands it.
    pub releases: ReleaseRange,
    /// Its settings can also be in a configuration file, which this key may name; empty if they cannot.
    pub or_file: &'static str,
    /// What happens without it.
    pub without: WithoutVariable,
}

/// What a program does without a variable that it needs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum WithoutVariable {
    /// Its start script ends the container.
    Ends,
    /// The program itself ends, with this message.
    Says(&'static str),
    /// It asks for Kafka at this address.
    Asks(&'static str),
    /// It does not use Kafka, as this sentence explains.
    Ignores(&'static str),
}

const fn demand(variables: &'static [&'static str]) -> RequiredVariables {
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
    /// The key.
    pub key: &'static str,
    /// The values that it refuses, or their start if it ends with a dot; any value if there are none.
    pub values: &'static [&'static str],
    /// The releases that refuse it.
    pub releases: ReleaseRange,
    /// The text of its error message.
    pub says: &'static str,
    /// What to do instead.
    pub instead: &'static str,
}

/// What a program needs ZooKeeper for.
#[derive(Debug)]
pub struct ZooKeeper {
    /// The key that makes it look for ZooKeeper; `None` if it always does.
    pub key: Option<&'static str>,
    /// It has no effect if this key has another value than `PLAINTEXT`.
    pub unless_secured: Option<&'static str>,
    /// The releases that do.
    pub releases: ReleaseRange,
    /// A ZooKeeper that is there is all that it needs.
    pub is_content_with_any: bool,
    /// What happens without ZooKeeper, as a sentence.
    pub effect: &'static str,
    /// What to do instead, as a sentence.
    pub instead: &'static str,
}

/// Topics that a program creates.
#[derive(Debug)]
pub struct ProgramTopic {
    /// When and where they are created.
    pub created: TopicCreationTime,
    /// The key with their replication factor.
    pub key: &'static str,
    /// The factor if the key is not set; `None` if that is unknown or never too high.
    pub default: Option<u32>,
}

/// When a program creates topics.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TopicCreationTime {
    /// Always.
    Always,
    /// Always, but with no more replicas than there are brokers.
    Capped,
    /// If this key is set.
    With(&'static str),
    /// At each cluster from which it mirrors topics.
    AtSource,
    /// At each cluster to which it mirrors topics.
    AtTarget,
}

/// How several workers or servers become one group.
#[derive(Debug)]
pub struct WorkerGroup {
    /// What they are together: `one Connect cluster`.
    pub what: &'static str,
    /// The key with the name of the group, and its default.
    pub id: (&'static str, Option<&'static str>),
    /// The keys with the topics that belong to the group, and their defaults.
    pub topics: &'static [(&'static str, Option<&'static str>)],
    /// The key with the host name or URL that each of them gives the others; empty if there is none.
    pub host: &'static str,
    /// What fails if the others cannot reach it, as a sentence.
    pub unreachable: &'static str,
    /// Folders with plugins. Workers with different ones are meant to be separate groups.
    pub plugins: &'static [&'static str],
    /// Keys whose values differ only between separate groups.
    pub differs: &'static [&'static str],
}

/// The setting that decides which release of Kafka's protocol a program speaks.
#[derive(Debug)]
pub struct ProtocolVersionKey {
    /// The keys; the first one that is set counts.
    pub keys: &'static [&'static str],
    /// Below this release, Kafka 4 no longer answers.
    pub lowest: &'static [u32],
    /// The default, for releases of the program where it is too low.
    pub default: Option<(&'static str, ReleaseRange)>,
    /// What to write.
    pub example: &'static str,
}

/// Variables that a program no longer reads.
#[derive(Debug)]
pub struct RenamedVariables {
    /// The old name, or its start, which ends with `_`.
    pub from: &'static str,
    /// What replaces it.
    pub to: &'static str,
    /// The first releases that do not read the old name.
    pub releases: ReleaseRange,
}

/// Something that changes a value before the program uses it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ValueRewrite {
    /// A comma in a variable makes the value a list, which the program refuses.
    CommaMakesList,
    /// A comma in a password of this key makes the login fail.
    CommaInPassword(&'static str),
    /// `$name` in its file is replaced by a variable, up to Vector 0.56.
    DollarInFile,
    /// The value of this key must be base64.
    Base64(&'static str),
}

/// The program in an image.
pub fn of_image(reference: &str) -> Option<&'static KnownProgram> {
    static BY_NAME: LazyLock<HashMap<&str, Vec<(&str, &KnownProgram)>>> = LazyLock::new(|| {
        let mut by_name: HashMap<_, Vec<_>> = HashMap::default();
        for program in PROGRAMS {
            for image in program.images {
                by_name.entry(path::file_name(image)).or_default().push((path::parent(image), program));
            }
        }
        by_name
    });
    let image = ImageReference::parse(reference);
    // `cmak-3.0.0.5`
    let numbered = image
        .name
        .rsplit_once('-')
        .filter(|(_, end)| end.contains('.') && end.starts_with(|c: char| c.is_ascii_digit()));
    let mut named = BY_NAME.get(numbered.map_or(image.name, |(name, _)| name))?.iter();
    named.find(|(space, _)| space.is_empty() || *space == image.space).map(|(_, program)| *program)
}

/// The program that a property file with these keys is for.
pub fn of_keys(keys: &[&str]) -> Option<&'static KnownProgram> {
    // Most marks start with other letters than all keys.
    let starts = HashSet::from_iter(keys.iter().map(|key| key.as_bytes().first_chunk::<2>()));
    let has = |mark: &&str| {
        (*mark == "->" || starts.contains(&mark.as_bytes().first_chunk()))
            && keys.iter().any(|key| fits(key, mark))
    };
    PROGRAMS.into_iter().find(|program| program.marks.iter().any(has) && !program.unless.iter().any(has))
}

/// May this key at the top of a YAML file show that the file is for a framework?
pub fn may_be_for_framework(top: &str) -> bool {
    let frameworks = PROGRAMS.into_iter().filter(|program| program.parser == PropertiesParser::Framework);
    frameworks.flat_map(|program| program.marks).any(|mark| mark.starts_with(top) || top.starts_with(mark))
}

/// May a file with this name and text configure a known program?
pub fn may_read(file: &str, text: &str) -> bool {
    // In YAML, the first part of a key is in the text. Other formats may write it differently.
    let first = |connection: &ProgramConnection| {
        file.ends_with(".conf")
            || connection.servers.split('.').next().is_some_and(|part| text.contains(part))
    };
    PROGRAMS.into_iter().any(|program| program.has_file(file) && program.connections.iter().any(first))
}

/// The program whose configuration file this is, because the keys have the brokers' addresses of one of its connections.
pub fn of_servers(file: &str, keys: &[&str]) -> Option<&'static KnownProgram> {
    let has = |connection: &ProgramConnection| keys.iter().any(|key| base(connection.servers, key).is_some());
    PROGRAMS.into_iter().find(|program| program.has_file(file) && program.connections.iter().any(has))
}

/// The program that has these variables.
pub fn of_variables<'v>(mut names: impl Iterator<Item = &'v str>) -> Option<&'static KnownProgram> {
    let is_of = |program: &&KnownProgram, name: &str| {
        program.told_by.iter().any(|told| *told == name || told.ends_with('_') && name.starts_with(told))
    };
    names.find_map(|name| PROGRAMS.into_iter().find(|program| is_of(program, name)))
}

/// Is `key` one that `mark` describes? See [`KnownProgram::marks`].
pub fn fits(key: &str, mark: &str) -> bool {
    match mark {
        "->" => key.contains("->"),
        _ if mark.ends_with('.') => key.starts_with(mark),
        _ => key == mark,
    }
}

impl KnownProgram {
    /// Is this the last part of the name of one of its images?
    pub fn has_image(&self, name: &str) -> bool {
        self.images.contains(&name)
    }

    /// Is the value of `key` a whole property file?
    pub fn is_packed(&self, key: &str) -> bool {
        self.packed.iter().any(|pattern| base(pattern, key).is_some())
    }

    /// Can it have a configuration file with this name? Only for programs whose files are known.
    fn has_file(&self, name: &str) -> bool {
        !self.files.is_empty() && self.formats.iter().any(|format| name.ends_with(format))
    }

    /// The key that the variable `name` sets.
    pub fn key(&self, name: &str) -> Option<String> {
        if !self.variables.iter().any(|(start, _)| may_fit(start, name)) {
            return None;
        }
        let whole = |(variable, _): &&(&str, &str)| !variable.ends_with('_') && *variable == name;
        if let Some((_, key)) = self.variables.iter().find(whole) {
            return Some((*key).to_owned());
        }
        let starts = |(start, _): &&(&str, &str)| start.ends_with('_') && name.starts_with(start);
        let (start, above) = self.variables.iter().find(starts)?;
        let rest = variables::without_index(name).get(start.len()..).filter(|rest| !rest.is_empty())?;
        let key = format!("{above}{}", dotted(rest));
        // The script sets it from a variable of its own.
        let is_overridden = self.variables.iter().any(|(variable, k)| !variable.ends_with('_') && *k == key);
        (!is_overridden).then_some(key)
    }

    /// The variable that sets `key`; the key itself if there is none.
    pub fn variable(&self, key: &str) -> String {
        let mut ends = key.match_indices('.').map(|(dot, _)| key.split_at(dot));
        if let Some((file, inner)) = ends.find(|(file, _)| self.is_packed(file)) {
            return format!("{} in {}", inner.trim_start_matches('.'), self.variable(file));
        }
        let whole = self.variables.iter().find(|(variable, k)| !variable.ends_with('_') && *k == key);
        if let Some((variable, _)) = whole {
            return (*variable).to_owned();
        }
        let above =
            self.variables.iter().find(|(start, above)| start.ends_with('_') && key.starts_with(above));
        match above {
            Some((start, above)) => {
                let rest = key.get(above.len()..).unwrap_or_default();
                format!("{start}{}", rest.replace(['.', '-'], "_").to_uppercase())
            }
            None if self.takes_options => format!("--{key}"),
            None => key.to_owned(),
        }
    }
}

/// `GROUP_ID` is `group.id`; two underscores are one, and three are a dash.
fn dotted(name: &str) -> String {
    if !name.contains("__") {
        return name.to_lowercase().replace('_', ".");
    }
    name.to_lowercase().replace("___", "-").replace("__", "\0").replace('_', ".").replace('\0', "_")
}

/// Does `key` agree with the start of the pattern? Most keys differ after a few letters.
fn may_fit(pattern: &str, key: &str) -> bool {
    let mut key = key.bytes();
    for own in pattern.bytes().take_while(|byte| *byte != b'*') {
        if key.next().is_some_and(|theirs| theirs != own) {
            return false;
        }
    }
    true
}

/// The part of `key` that the pattern covers up to its last `*`, with the dot behind it: `kafka.clusters.0.` for
/// `kafka.clusters.*.name`. Empty for a pattern without `*`. `None` if the key does not fit.
pub fn base<'k>(pattern: &str, key: &'k str) -> Option<&'k str> {
    if !may_fit(pattern, key) {
        return None;
    }
    let mut end = 0;
    let mut rest = key;
    let mut parts = pattern.split('*').peekable();
    while let Some(part) = parts.next() {
        rest = rest.strip_prefix(part)?;
        if parts.peek().is_some() {
            let dot = rest.find('.')?;
            rest = rest.get(dot..)?;
            end = key.len() - rest.len() + 1;
        }
    }
    rest.is_empty().then(|| key.get(..end).unwrap_or_default())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn recognises_programs() {
        for (image, name) in [
            ("confluentinc/cp-kafka-connect:7.6.1", "Kafka Connect"),
            ("quay.io/debezium/connect:3.0", "Debezium's Kafka Connect"),
            ("docker.redpanda.com/redpandadata/console:v2.7.2", "Redpanda Console"),
            ("telegraf", "Telegraf"),
        ] {
            assert_eq!(of_image(image).map(|p| p.name), Some(name), "{image}");
        }
        for image in ["corp/console:1", "apache/kafka", "grafana/grafana"] {
            assert!(of_image(image).is_none(), "{image}");
        }
        assert_eq!(of_keys(&["clusters", "a->b.enabled"]).map(|p| p.name), Some("MirrorMaker"));
    }

    #[test]
    fn maps_variables_both_ways() {
        for (program, variable, key) in [
            (&connect::CONNECT, "CONNECT_GROUP_ID", Some("group.id")),
            (&connect::DEBEZIUM, "GROUP_ID", Some("group.id")),
            (&connect::DEBEZIUM, "CONNECT_GROUP_ID", None),
            (&connect::DEBEZIUM, "CONNECT_SASL_MECHANISM", Some("sasl.mechanism")),
            (&redpanda_console::PROGRAM, "KAFKA_SASL_ENABLED", Some("kafka.sasl.enabled")),
            (&schema_registry::PROGRAM, "HOME", None),
        ] {
            assert_eq!(program.key(variable).as_deref(), key, "{variable}");
            if let Some(key) = key {
                assert_eq!(program.variable(key), variable);
            }
        }
    }

    #[test]
    fn finds_the_base_of_a_key() {
        assert_eq!(base("kafka.clusters.*.name", "kafka.clusters.0.name"), Some("kafka.clusters.0."));
        assert_eq!(base("kafka.clusters.*.name", "kafka.clusters.0.names"), None);
        assert_eq!(base("kafka.clusters.*.name", "kafka.clusters.name"), None);
        assert_eq!(base("bootstrap.servers", "bootstrap.servers"), Some(""));
        assert_eq!(base("*.bootstrap.servers", "a-b.bootstrap.servers"), Some("a-b."));
    }
}
