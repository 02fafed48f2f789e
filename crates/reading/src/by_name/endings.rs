//! Lists of file extensions. Each was chosen for one question, so similar lists differ on purpose.

/// Files that people write by hand, unlike keys and other files that are generated on a host.
pub const HANDWRITTEN: [&str; 8] =
    [".properties", ".conf", ".cfg", ".xml", ".yml", ".yaml", ".sh", ".config"];

/// The endings that are left out when a node or client is named after its file.
pub const LEFT_OUT_OF_NAMES: [&str; 4] = [".properties", ".yml", ".yaml", ".json"];

/// Files that may have settings in the form `key=value`.
pub const PLAIN_SETTINGS: [&str; 4] = [".properties", ".conf", ".config", ".cfg"];

/// The settings of proxies such as nginx and HAProxy.
pub const PROXY_SETTINGS: [&str; 2] = [".conf", ".cfg"];

/// The settings of proxies, and JAAS files.
pub const PROXY_OR_JAAS_SETTINGS: [&str; 4] = [".conf", ".config", ".cfg", ".jaas"];

/// The source code of JVM and .NET programs, and their start scripts.
pub const FRAMEWORK_CODE: [&str; 4] = [".java", ".kt", ".cs", ".sh"];

/// The text files of an Ansible role that may have settings.
pub const ANSIBLE_TEXTS: [&str; 4] = [".j2", ".yml", ".yaml", ".properties"];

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
    // Flink, ClickHouse, ksqlDB.
    "sql",
];
