//! Programs that run next to Kafka, such as Kafka Connect or a UI: which settings each one reads and requires, and what it advertises
//! and creates.
//!
//! To support another program, add a file with its [`KnownProgram`], and list that in [`PROGRAMS`]. Whether a program is configured
//! with variables, options or a file, its settings become one list of dotted keys, such as `kafka.sasl.enabled`. The tables refer
//! to these keys, and `*` matches one segment: `kafka.clusters.*.name`.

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
mod facts;
mod fluent_bit;
mod jaeger;
mod kafdrop;
mod kafka_exporter;
mod kafka_streams;
mod kafka_ui;
pub mod karapace;
mod key_pattern;
mod ksqldb;
pub mod library;
pub mod login;
mod logstash;
pub mod mirror_maker;
mod mqtt_proxy;
mod open_telemetry;
pub mod packed;
pub mod proxy;
mod recognise;
mod redpanda_console;
pub mod release;
mod rest_proxy;
mod schema_registry;
mod spring;
mod table;
mod telegraf;
pub mod topic_keys;
pub mod variables;
mod vector;

pub use facts::{
    ProgramConnection, ProgramTopic, PropertiesParser, ProtocolVersionKey, RefusedSetting, RenamedVariables,
    RequiredVariables, SchemeHandling, TopicCreationTime, ValueRewrite, WithoutVariable, WorkerGroup,
    ZooKeeperRequirement,
};
pub use key_pattern::{matched_prefix, matches};
pub use recognise::{
    may_be_for_framework, may_configure_program, of_image, of_keys, of_servers, of_variables,
};

use clients::EmbeddedClients;
use facts::require_one_of;
use key_pattern::may_match;
use release::ReleaseRange;

/// All known programs. The first match wins, so frameworks come before programs that may run inside them, and specific programs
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
    /// The name to use in messages.
    pub name: &'static str,
    /// The names of the program's images, without the registry. If a name has a namespace, as in `debezium/connect`, that must match too.
    images: &'static [&'static str],
    /// Variables that identify the program, whatever its image is called. A name that ends with `_` is a prefix.
    identifying_variables: &'static [&'static str],
    /// Patterns for [`matches()`]. A property file is for this program if one of its keys matches.
    identifying_keys: &'static [&'static str],
    /// Patterns for [`matches()`]. A property file is for another program if one of its keys matches.
    excluding_keys: &'static [&'static str],
    pub parser: PropertiesParser,
    /// The key prefixes of the embedded Kafka clients. Later entries override earlier ones.
    pub clients: &'static [EmbeddedClients],
    /// Pairs of a variable and the key that it sets. If the variable ends with `_`, both are prefixes: `("CONNECT_", "")`.
    variables: &'static [(&'static str, &'static str)],
    /// Keys whose value is a whole property file for the Kafka client.
    pub property_file_keys: &'static [&'static str],
    /// The variable with the JVM options; empty if that is unknown, or if the program does not run on a JVM.
    pub java_options_variable: &'static str,
    /// Whether the program takes settings as command-line options, such as `--sasl.enabled`.
    pub takes_options: bool,
    /// The options that take no value, not even `true`.
    pub switches: &'static [&'static str],
    /// The extensions of the configuration files; empty if the program only has variables or options.
    pub file_extensions: &'static [&'static str],
    /// Where the image looks for its configuration file.
    pub config_paths: &'static [&'static str],
    /// Variables with a whole configuration file in YAML.
    pub file_variables: &'static [&'static str],
    /// The variable that lets the program write its own configuration file, which then overrides the variables; empty if there is none.
    pub dynamic_config_variable: &'static str,
    /// Whether the program produces the user's own messages, which may be large.
    pub produces_user_messages: bool,
    /// Whether the program uses port 9092 for an address without a port.
    pub has_default_port: bool,
    /// Whether the option for the brokers takes a single address, and must be repeated for more.
    pub takes_one_address: bool,
    /// The HTTP port, unless `listeners` sets another.
    pub web_port: Option<u16>,
    /// The variable with the host to listen on, and its default. Only set if other containers cannot reach that default.
    pub listen_host_variable: Option<(&'static str, &'static str)>,
    pub scheme: SchemeHandling,
    pub connections: &'static [ProgramConnection],
    /// The variables and options that the program or its start script requires.
    pub required_variables: &'static [RequiredVariables],
    /// Variables with the program's own port. Kubernetes sets them to something else if a Service has the matching name.
    pub port_variables: &'static [(&'static str, ReleaseRange)],
    /// The package prefixes of the connectors and converters in the image; empty if they are unknown.
    pub bundled_plugins: &'static [(&'static str, ReleaseRange)],
    /// The error with which the program exits if Kafka is not up yet; empty if it retries.
    pub startup_error: &'static str,
    /// The settings with which the program does not start.
    pub refused_settings: &'static [RefusedSetting],
    /// The conditions under which the program needs ZooKeeper.
    pub needs_zookeeper: &'static [ZooKeeperRequirement],
    /// The key pattern of a name that each configured cluster needs, and that must be unique; empty if there is none.
    pub cluster_name_key: &'static str,
    /// The topics that the program creates, if their replication factor matters.
    pub topics: &'static [ProgramTopic],
    /// How several instances form one group.
    pub group: Option<WorkerGroup>,
    /// The setting that selects the version of Kafka's protocol.
    pub protocol_version: Option<ProtocolVersionKey>,
    /// The first release whose first connection works with Kafka 4; empty if all releases do, or if that is unknown.
    pub first_release_for_kafka_4: &'static [u32],
    /// Pairs of an authentication key that the program does not read, and the key to use instead. A key that ends with a dot is a prefix.
    pub ignored_login_keys: &'static [(&'static str, &'static str)],
    /// Variables that some releases only read under another name.
    pub renamed_variables: &'static [RenamedVariables],
    /// The ways in which values are changed before the program uses them.
    pub value_rewrites: &'static [ValueRewrite],
    /// The most important keys, for detecting misspellings.
    pub spell_checked_keys: &'static [&'static str],
    /// Keys that look right but have no effect: the wrong prefix, its replacement, and an explanation. If the first field has a `*`,
    /// it is a whole key, and the replacement applies to what follows its [`matched_prefix`].
    pub ineffective_keys: &'static [(&'static str, &'static str, &'static str)],
}

impl KnownProgram {
    /// Returns `true` if `name` is exactly one of the program's image names.
    pub fn has_image(&self, name: &str) -> bool {
        self.images.contains(&name)
    }

    /// Returns `true` if the value of `key` is a whole property file.
    pub fn holds_property_file(&self, key: &str) -> bool {
        self.property_file_keys.iter().any(|pattern| matched_prefix(pattern, key).is_some())
    }

    /// Returns `true` if `name` has the extension of a configuration file, and the default paths of such files are known.
    fn may_read_file(&self, name: &str) -> bool {
        !self.config_paths.is_empty()
            && self.file_extensions.iter().any(|extension| name.ends_with(extension))
    }

    /// Returns the key that the variable `name` sets.
    pub fn key_for_variable(&self, name: &str) -> Option<String> {
        if !self.variables.iter().any(|(variable, _)| may_match(variable, name)) {
            return None;
        }
        if let Some((_, key)) = self.exact_variables().find(|(variable, _)| *variable == name) {
            return Some(key.to_owned());
        }

        let (prefix, key_prefix) = self.variable_prefixes().find(|(prefix, _)| name.starts_with(prefix))?;
        let rest = variables::without_index(name).get(prefix.len()..).filter(|rest| !rest.is_empty())?;
        let key = format!("{key_prefix}{}", to_dotted_key(rest));
        // In Debezium's image, `CONNECT_GROUP_ID` has no effect, because the start script sets `group.id` from `GROUP_ID`.
        let is_overridden = self.exact_variable_for(&key).is_some();
        (!is_overridden).then_some(key)
    }

    /// Returns the variable or option that sets `key`, for messages. Returns the key itself if there is neither.
    pub fn variable_for_key(&self, key: &str) -> String {
        // For a key inside a packed property file: `sasl.mechanism in KAFKA_PROPERTIES`.
        for (dot, _) in key.match_indices('.') {
            let (outer, inner) = key.split_at(dot);
            if self.holds_property_file(outer) {
                return format!("{} in {}", inner.trim_start_matches('.'), self.variable_for_key(outer));
            }
        }
        if let Some(variable) = self.exact_variable_for(key) {
            return variable.to_owned();
        }
        for (prefix, key_prefix) in self.variable_prefixes() {
            if let Some(rest) = key.strip_prefix(key_prefix) {
                return format!("{prefix}{}", rest.replace(['.', '-'], "_").to_uppercase());
            }
        }
        if self.takes_options { format!("--{key}") } else { key.to_owned() }
    }

    /// Returns the entries of `variables` that map one variable to one key.
    fn exact_variables(&self) -> impl Iterator<Item = (&'static str, &'static str)> {
        self.variables.iter().copied().filter(|(variable, _)| !variable.ends_with('_'))
    }

    /// Returns the entries of `variables` that map a prefix of variables to a prefix of keys.
    fn variable_prefixes(&self) -> impl Iterator<Item = (&'static str, &'static str)> {
        self.variables.iter().copied().filter(|(variable, _)| variable.ends_with('_'))
    }

    fn exact_variable_for(&self, key: &str) -> Option<&'static str> {
        self.exact_variables().find(|(_, mapped)| *mapped == key).map(|(variable, _)| variable)
    }
}

/// The defaults for the fields that a program's entry leaves out.
const DEFAULTS: KnownProgram = KnownProgram {
    name: "",
    images: &[],
    identifying_variables: &[],
    identifying_keys: &[],
    excluding_keys: &[],
    parser: PropertiesParser::Own,
    clients: &[],
    variables: &[],
    property_file_keys: &[],
    java_options_variable: "",
    takes_options: false,
    switches: &[],
    file_extensions: &[],
    config_paths: &[],
    file_variables: &[],
    dynamic_config_variable: "",
    produces_user_messages: false,
    has_default_port: false,
    takes_one_address: false,
    web_port: None,
    listen_host_variable: None,
    scheme: SchemeHandling::Skipped,
    connections: &[],
    required_variables: &[],
    port_variables: &[],
    bundled_plugins: &[],
    startup_error: "",
    refused_settings: &[],
    needs_zookeeper: &[],
    cluster_name_key: "",
    topics: &[],
    group: None,
    protocol_version: None,
    first_release_for_kafka_4: &[],
    ignored_login_keys: &[],
    renamed_variables: &[],
    value_rewrites: &[],
    spell_checked_keys: &[],
    ineffective_keys: &[],
};

/// The name of Spring Boot applications.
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

/// Converts a variable name to a key: `GROUP_ID` becomes `group.id`. Two underscores stand for an underscore, and three for a dash.
fn to_dotted_key(name: &str) -> String {
    if !name.contains("__") {
        return name.to_lowercase().replace('_', ".");
    }
    // NUL protects the escaped underscores while the single ones become dots.
    name.to_lowercase().replace("___", "-").replace("__", "\0").replace('_', ".").replace('\0', "_")
}

#[cfg(test)]
mod tests {
    use super::*;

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
            assert_eq!(program.key_for_variable(variable).as_deref(), key, "{variable}");
            if let Some(key) = key {
                assert_eq!(program.variable_for_key(key), variable);
            }
        }
    }
}
