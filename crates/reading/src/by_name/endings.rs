//! Lists of file extensions. Each list answers one question, so similar lists differ on purpose.

/// The extensions of files that people write by hand, unlike keys and other files that are generated on a host.
pub const HANDWRITTEN_EXTENSIONS: [&str; 8] =
    [".properties", ".conf", ".cfg", ".xml", ".yml", ".yaml", ".sh", ".config"];

/// The extensions that are removed when a node or client is named after its file.
pub const EXTENSIONS_OMITTED_FROM_NAMES: [&str; 4] = [".properties", ".yml", ".yaml", ".json"];

/// The extensions of files that may have settings in the form `key=value`.
pub const KEY_VALUE_EXTENSIONS: [&str; 4] = [".properties", ".conf", ".config", ".cfg"];

/// The extensions of the configuration files of proxies such as nginx and HAProxy.
pub const PROXY_EXTENSIONS: [&str; 2] = [".conf", ".cfg"];

/// The extensions of proxy configuration files and of JAAS files.
pub const PROXY_OR_JAAS_EXTENSIONS: [&str; 4] = [".conf", ".config", ".cfg", ".jaas"];

/// The extensions of the source code and start scripts of JVM and .NET programs.
pub const FRAMEWORK_CODE_EXTENSIONS: [&str; 4] = [".java", ".kt", ".cs", ".sh"];

/// The extensions of the text files in an Ansible role that may have settings.
pub const ANSIBLE_TEXT_EXTENSIONS: [&str; 4] = [".j2", ".yml", ".yaml", ".properties"];

/// The extensions of the settings of Spring and similar frameworks, without the dot.
pub const APPLICATION_FORMATS: [&str; 3] = ["properties", "yml", "yaml"];

/// The extensions of the files that are always searched for nodes, without the dot.
pub const FORMATS_WITH_READER: [&str; 4] = ["yml", "yaml", "properties", "sh"];

/// The extensions of files that people mount one by one, without the dot.
pub const MOUNTED_FORMATS: [&str; 10] =
    ["conf", "config", "jks", "json", "p12", "pem", "properties", "toml", "yaml", "yml"];

/// The extensions of files that programs read their settings from, without the dot.
pub const SETTINGS_FORMATS: [&str; 14] = [
    "yml",
    "yaml",
    "json",
    "toml",
    "conf",
    "cfg",
    "ini",
    "properties",
    "xml",
    "env",
    "config",
    "hcl",
    "alloy",
    // Flink, ClickHouse and ksqlDB configure their Kafka clients in SQL.
    "sql",
];
