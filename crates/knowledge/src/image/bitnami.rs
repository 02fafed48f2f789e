//! `bitnami/kafka` and its forks.
//!
//! From `libkafka.sh` and `kafka-env.sh` of bitnami/containers, `bitnami/kafka` (3.6 to 4.0).

use super::Family;
use super::apache::{SAMPLE, SAMPLE_OF_4};
use super::contents::{ConfigFolder, ImageContents, USUAL};
use super::facts::{ImageFacts, WrittenFolders};
use super::java::ImageJvm;
use super::required_variables::{EVER, FIRST, RequiredVariable, RequiredWhen};
use super::start::{EntrypointRun, MissingId, PropertyWriter};
use super::storage::{DataFolder, DataKind, EntrypointFormatting};
use super::tools::ToolPaths;
use super::variable::{dotted, plain};
use crate::kafka::cluster_id::{IdSource, IdValue, NodeClusterId};
use crate::kafka::jaas::JaasEntry;
use crate::kafka::version::VersionSet;
use crate::script::ShellOptions;
use crate::secret::is_secret_key;
use kraftlint_reading::by_name;
use kraftlint_reading::gap::GapCause;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;

pub(super) const KAFKA: ImageFacts = ImageFacts {
    family: Family::Bitnami,
    name: "bitnami",
    title: "the Bitnami image",
    official: &[
        ("bitnami", "kafka"),
        ("bitnamilegacy", "kafka"),
        ("bitnamisecure", "kafka"),
        ("soldevelo", "kafka"),
    ],
    // AutoMQ also publishes its broker with Bitnami's scripts.
    claims: Some(|image| image.name == "automq" && image.tag.is_some_and(|tag| tag.ends_with("-bitnami"))),
    release: |image| image.kafka_release(),
    // The archive gets no new images.
    unnamed: |image| {
        if image.space == "bitnamilegacy" && image.is_latest() {
            VersionSet::parse("4.0.0")
        } else {
            VersionSet::all()
        }
    },
    prefix: Some("KAFKA_CFG_"),
    property,
    variable: |key| plain("KAFKA_CFG_", key),
    cluster_id_variable: |versions| {
        let is_late = versions.within(VersionSet::since((4, 0, 0)));
        if is_late { "KAFKA_CLUSTER_ID" } else { "KAFKA_KRAFT_CLUSTER_ID" }
    },
    log_dirs_variable: "KAFKA_CFG_LOG_DIRS",
    demands: &[&DEMANDS],
    start,
    entrypoint: &["/opt/bitnami/scripts/kafka/run.sh", "/opt/bitnami/scripts/kafka/entrypoint.sh"],
    whole_entrypoint: Some("/opt/bitnami/scripts/kafka/run.sh"),
    script_folders: &["/opt/bitnami/scripts", "/opt/bitnami/kafka/bin", "/docker-entrypoint-preinitdb.d"],
    opens_only_kafkas_ports: true,
    creates_scram_users: true,
    config_files: &["/bitnami/kafka/config/server.properties", "/opt/bitnami/kafka/config/server.properties"],
    config_folder: Some("KAFKA_MOUNTED_CONF_DIR"),
    file_replaces_variables: true,
    written_folders: Some(WrittenFolders {
        config: "/opt/bitnami/kafka/config",
        logs: "/opt/bitnami/kafka/logs",
    }),
    data: Some(DataFolder { folder: "/bitnami/kafka/data", user: CONTENTS.user, kind: DataKind::Folder }),
    formatting: EntrypointFormatting::SkipsFormatted,
    tools: ToolPaths { is_wrong: |program| !by_name::is_sh(program), ..ToolPaths::UNKNOWN },
    java: ImageJvm { oldest_since_kafka_3: 11, has_usual_heap: true, ..ImageJvm::UNKNOWN },
    has_only_kafkas_classes: true,
    user_name: Some("1001"),
    is_in_root_group: true,
    package_managers: &["apt-get", "apt", "install_packages"],
    contents: |image, _| {
        matches!(image.space, "bitnami" | "bitnamilegacy" | "soldevelo").then_some(&CONTENTS)
    },
    ..ImageFacts::NONE
};

/// bitnami/containers `bitnami/kafka/*/debian-*/{Dockerfile,rootfs/opt/bitnami/scripts/kafka/postunpack.sh}`, 3.1 to 4.1; SolDevelo's fork.
/// The user is in group 0, which can write to these folders.
const CONTENTS: ImageContents = ImageContents {
    user: 1001,
    folders: &[
        "/bitnami",
        "/bitnami/kafka",
        "/bitnami/kafka/data",
        "/bitnami/kafka/config",
        // `postunpack.sh` lets group 0 write to all of it.
        "/opt/bitnami/kafka",
        "/opt/bitnami/kafka/config",
        "/opt/bitnami/kafka/logs",
        "/opt/bitnami/kafka/tmp",
        "/tmp",
    ],
    data: Some("/bitnami/kafka/data"),
    programs: &["/opt/bitnami", "/opt/bitnami/kafka"],
    config: Some(ConfigFolder { folder: "/opt/bitnami/kafka/config", owner: 0, group: 0 }),
    missing: &[(FIRST, &["nc", "wget", "netstat", "ss"])],
    ..USUAL
};

/// The mechanisms that `kafka-env.sh` enables.
pub(super) const MECHANISMS: &str = "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512";

fn start(s: &mut EntrypointRun<'_>) {
    cluster_id(s);
    // With a mounted file, it ignores the variables.
    if !s.has_file {
        configure(s);
    }
    s.add_overrides();
}

fn cluster_id(s: &mut EntrypointRun<'_>) {
    let is_late = s.versions.meets(VersionSet::since((4, 0, 0)));
    let names: &[&str] =
        if is_late { &["KAFKA_CLUSTER_ID", "KAFKA_KRAFT_CLUSTER_ID"] } else { &["KAFKA_KRAFT_CLUSTER_ID"] };
    let may_have_one = s.cluster_id_from(names);

    // The scripts read a variable's value from the file in the variable with the suffix _FILE.
    let is_file = |name: &Text| name.as_str().strip_suffix("_FILE").is_some_and(|name| names.contains(&name));
    let file = s.received().map(|v| &v.name).find(|name| is_file(name));
    if let Some(name) = file
        && s.out.cluster_id.is_none()
    {
        let (value, source) = (IdValue::Unknown, IdSource::Variable);
        s.out.cluster_id = Some(NodeClusterId { value, source, span: name.span() });
    } else if !may_have_one {
        s.out.missing_id = MissingId::Random;
    }
}

fn configure(s: &mut EntrypointRun<'_>) {
    let versions = s.versions;
    s.add_file(&kept_file(versions));
    for (key, value) in listener_properties(s) {
        s.add(&key, value);
    }
    s.defaults(&[("KAFKA_CFG_SASL_ENABLED_MECHANISMS", MECHANISMS)]);
    run_commands(s);
    bootstrap(s);

    // A plain alias is copied to its KAFKA_CFG_ counterpart, and overrides it.
    s.write(PropertyWriter::Sed, |name, versions| {
        if name.starts_with("KAFKA_CFG_") { property(name, versions) } else { None }
    });
    s.write(PropertyWriter::Sed, property);
    s.note_more_variables();

    let lacks = |key: &str| s.out.settings.get(key).is_none();
    // Older revisions (until August 2023) have default listeners, roles, ids and voters. A tag does not show the revision, but that of 3.5.1
    // was moved to later ones.
    let may_be_old = versions.meets(VersionSet::before((3, 5, 1)));
    let lacks_defaults =
        lacks("listeners") || lacks("controller.quorum.voters") || lacks("node.id") && lacks("broker.id");
    if lacks("zookeeper.connect") && (lacks("process.roles") || may_be_old && lacks_defaults) {
        s.out.is_server = true;
        s.note_gap(s.anchor, GapCause::FileInImage, "the defaults of this image depend on its revision");
    }
}

/// Variables whose value is a command or a file (`kafka_dynamic_environment_variables`, `kafka-env.sh`).
fn run_commands(s: &mut EntrypointRun<'_>) {
    const COMMANDS: [(&str, &str); 5] = [
        // The contents of a file. The other variables with such a counterpart do not become properties by name.
        ("KAFKA_CFG_SASL_ENABLED_MECHANISMS", "KAFKA_CFG_SASL_ENABLED_MECHANISMS_FILE"),
        ("KAFKA_CFG_NODE_ID", "KAFKA_NODE_ID_COMMAND"),
        ("KAFKA_CFG_CONTROLLER_QUORUM_VOTERS", "KAFKA_CONTROLLER_QUORUM_VOTERS_COMMAND"),
        ("KAFKA_CFG_BROKER_ID", "BROKER_ID_COMMAND"),
        ("KAFKA_CFG_BROKER_ID", "KAFKA_BROKER_ID_COMMAND"),
    ];
    for (name, command) in COMMANDS {
        let Some(written) = s.filled(command) else { continue };
        let printed = if command.ends_with("_COMMAND") { output(s, written) } else { None };
        s.set(name, printed.unwrap_or_else(|| Text::hole(written.span())));
    }
    s.unset("KAFKA_CFG_SASL_ENABLED_MECHANISMS_FILE");
}

/// What a command prints, if that is known without any secret.
fn output(s: &EntrypointRun<'_>, command: &Text) -> Option<Text> {
    let open = s.received().filter(|variable| !is_secret_key(variable.name.as_str()));
    let variables = Vec::from_iter(open.filter_map(|one| Some((one.name.clone(), one.value.clone()?))));
    ShellOptions { variables: &variables, ..ShellOptions::default() }.output(command)
}

/// Images of 4.1 and later set every node's bootstrap server to the node itself (`kafka-env.sh`); in 4.1, only since a certain revision.
fn bootstrap(s: &mut EntrypointRun<'_>) {
    const NAME: &str = "KAFKA_CFG_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS";
    if s.filled(NAME).is_some() || !s.versions.within(VersionSet::since((4, 1, 0))) {
        return;
    }
    let is_certain = s.versions.within(VersionSet::since((4, 2, 0)));
    let own = if is_certain { Text::decoded("localhost:9093", s.anchor) } else { Text::hole(s.anchor) };
    s.set(NAME, own);
}

/// The settings of Kafka's sample file that the scripts keep (`kafka_server_unify_conf` removes those that differ between nodes). They
/// are written before the properties from the environment, which override them.
pub(super) fn kept_file(versions: VersionSet) -> Vec<(&'static str, &'static str)> {
    let mut file = vec![("log.dirs", "/bitnami/kafka/data")];
    // In the ZooKeeper-mode samples, the segment size is in a comment.
    file.extend(SAMPLE.iter().filter(|(key, _)| *key != "log.segment.bytes"));
    if versions.within(VersionSet::before((4, 0, 0))) {
        file.push(("num.recovery.threads.per.data.dir", "1"));
    }
    if versions.within(VersionSet::since((4, 0, 0))) {
        file.push(("log.segment.bytes", "1073741824"));
        file.extend(SAMPLE_OF_4);
    }
    file
}

/// `kafka_configure_from_environment_variables`.
pub(super) fn property(name: &str, versions: VersionSet) -> Option<String> {
    let rest = name.strip_prefix("KAFKA_")?;
    let rest = rest.strip_prefix("CFG_").or_else(|| twin(rest, versions)?.strip_prefix("CFG_"))?;
    // The shell only lists variables with names that are valid for it.
    if !rest.bytes().all(|b| b.is_ascii_alphanumeric() || b == b'_') {
        return None;
    }
    if rest == "ZOOKEEPER_CLIENTCNXNSOCKET" {
        return Some("zookeeper.clientCnxnSocket".to_owned());
    }
    // Two protocols with an underscore are hard-coded exceptions.
    let key = dotted(rest);
    let excepted = key.contains("sasl.ssl") || key.contains("sasl.plaintext");
    Some(if excepted {
        key.replace("sasl.ssl", "sasl_ssl").replace("sasl.plaintext", "sasl_plaintext")
    } else {
        key
    })
}

/// The `CFG_…` variable that Bitnami's scripts set to the value of `KAFKA_` + `rest`.
fn twin(rest: &str, versions: VersionSet) -> Option<&'static str> {
    // Since 4.1, one replaces the other in the list.
    let dynamic = versions.within(VersionSet::since((4, 1, 0)));
    match rest {
        "CONTROLLER_QUORUM_VOTERS" if dynamic => None,
        "CONTROLLER_QUORUM_BOOTSTRAP_SERVERS" if dynamic => Some("CFG_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS"),
        _ => ALIASES.iter().rfind(|(alias, _)| *alias == rest).map(|(_, twin)| *twin),
    }
}

/// `KAFKA_…` variables that Bitnami's scripts copy to a `KAFKA_CFG_…`, overriding it; a later one wins
/// (`kafka_create_alias_environment_variables`).
const ALIASES: [(&str, &str); 37] = [
    ("LOGS_DIRS", "CFG_LOG_DIRS"),
    ("SEGMENT_BYTES", "CFG_LOG_SEGMENT_BYTES"),
    ("MAX_MESSAGE_BYTES", "CFG_MESSAGE_MAX_BYTES"),
    ("ZOOKEEPER_CONNECT_TIMEOUT_MS", "CFG_ZOOKEEPER_CONNECTION_TIMEOUT_MS"),
    ("AUTO_CREATE_TOPICS_ENABLE", "CFG_AUTO_CREATE_TOPICS_ENABLE"),
    ("ADVERTISED_LISTENERS", "CFG_ADVERTISED_LISTENERS"),
    ("BROKER_ID", "CFG_BROKER_ID"),
    ("DEFAULT_REPLICATION_FACTOR", "CFG_DEFAULT_REPLICATION_FACTOR"),
    ("DELETE_TOPIC_ENABLE", "CFG_DELETE_TOPIC_ENABLE"),
    ("INTER_BROKER_LISTENER_NAME", "CFG_INTER_BROKER_LISTENER_NAME"),
    ("LISTENERS", "CFG_LISTENERS"),
    ("LISTENER_SECURITY_PROTOCOL_MAP", "CFG_LISTENER_SECURITY_PROTOCOL_MAP"),
    ("LOG_DIRS", "CFG_LOG_DIRS"),
    ("LOG_FLUSH_INTERVAL_MESSAGES", "CFG_LOG_FLUSH_INTERVAL_MESSAGES"),
    ("LOG_FLUSH_INTERVAL_MS", "CFG_LOG_FLUSH_INTERVAL_MS"),
    ("LOG_MESSAGE_FORMAT_VERSION", "CFG_LOG_MESSAGE_FORMAT_VERSION"),
    ("LOG_RETENTION_BYTES", "CFG_LOG_RETENTION_BYTES"),
    ("LOG_RETENTION_CHECK_INTERVALS_MS", "CFG_LOG_RETENTION_CHECK_INTERVALS_MS"),
    ("LOG_RETENTION_HOURS", "CFG_LOG_RETENTION_HOURS"),
    ("LOG_SEGMENT_BYTES", "CFG_LOG_SEGMENT_BYTES"),
    ("MESSAGE_MAX_BYTES", "CFG_MESSAGE_MAX_BYTES"),
    ("NUM_IO_THREADS", "CFG_NUM_IO_THREADS"),
    ("NUM_NETWORK_THREADS", "CFG_NUM_NETWORK_THREADS"),
    ("NUM_PARTITIONS", "CFG_NUM_PARTITIONS"),
    ("NUM_RECOVERY_THREADS_PER_DATA_DIR", "CFG_NUM_RECOVERY_THREADS_PER_DATA_DIR"),
    ("OFFSETS_TOPIC_REPLICATION_FACTOR", "CFG_OFFSETS_TOPIC_REPLICATION_FACTOR"),
    ("SOCKET_RECEIVE_BUFFER_BYTES", "CFG_SOCKET_RECEIVE_BUFFER_BYTES"),
    ("SOCKET_REQUEST_MAX_BYTES", "CFG_SOCKET_REQUEST_MAX_BYTES"),
    ("SOCKET_SEND_BUFFER_BYTES", "CFG_SOCKET_SEND_BUFFER_BYTES"),
    ("SSL_ENDPOINT_IDENTIFICATION_ALGORITHM", "CFG_SSL_ENDPOINT_IDENTIFICATION_ALGORITHM"),
    ("TRANSACTION_STATE_LOG_MIN_ISR", "CFG_TRANSACTION_STATE_LOG_MIN_ISR"),
    ("TRANSACTION_STATE_LOG_REPLICATION_FACTOR", "CFG_TRANSACTION_STATE_LOG_REPLICATION_FACTOR"),
    ("ZOOKEEPER_CONNECT", "CFG_ZOOKEEPER_CONNECT"),
    ("ZOOKEEPER_CONNECTION_TIMEOUT_MS", "CFG_ZOOKEEPER_CONNECTION_TIMEOUT_MS"),
    ("NODE_ID", "CFG_NODE_ID"),
    ("PROCESS_ROLES", "CFG_PROCESS_ROLES"),
    ("CONTROLLER_QUORUM_VOTERS", "CFG_CONTROLLER_QUORUM_VOTERS"),
];

/// The properties that the scripts add for listeners with TLS and SASL, and that no variable is named after. Variables that become
/// properties by their names override these (`kafka_initialize`, `kafka_configure_ssl`, `kafka_configure_server_jaas`).
fn listener_properties(s: &EntrypointRun<'_>) -> Vec<(String, Text)> {
    // By the name without `KAFKA_`. An alias comes first.
    let get = |name: &str| {
        let plain = name.strip_prefix("CFG_").map(|name| format!("KAFKA_{name}"));
        let aliased = plain.filter(|p| property(p, s.versions).is_some());
        aliased.and_then(|p| s.get(&p)).or_else(|| s.get(&format!("KAFKA_{name}")))
    };
    security_properties(s.anchor, get)
}

/// The same, for the variables that `get` gives by their names without `KAFKA_`.
pub(super) fn security_properties<'t>(
    anchor: Span,
    get: impl Fn(&str) -> Option<&'t Text>,
) -> Vec<(String, Text)> {
    let filled = |name: &str| get(name).filter(|v| !v.as_str().is_empty());
    let or =
        |name: &str, default: &str| filled(name).cloned().unwrap_or_else(|| Text::decoded(default, anchor));
    let Some(map) = filled("CFG_LISTENER_SECURITY_PROTOCOL_MAP") else { return Vec::new() };
    let listeners = filled("CFG_LISTENERS").map_or("", |l| l.as_str());
    let mut out = Vec::new();
    let mut tls = false;
    let entries = map.as_str().split([',', ' ', '\t', '\n']).filter_map(|entry| {
        let mut parts = entry.split(':');
        Some((parts.next().filter(|l| !l.is_empty())?, parts.next()?))
    });
    for (listener, protocol) in entries {
        let prefix = format!("listener.name.{}", listener.to_ascii_lowercase());
        if matches!(protocol, "SSL" | "SASL_SSL") {
            tls |= listeners.contains(listener);
            let auth = format!("TLS_{}_CLIENT_AUTH", listener.to_ascii_uppercase());
            out.extend(filled(&auth).map(|a| (format!("{prefix}.ssl.client.auth"), a.clone())));
        }
        if !matches!(protocol, "SASL_PLAINTEXT" | "SASL_SSL") {
            continue;
        }
        // The line contains passwords.
        let jaas = |mechanism: &str| {
            let key = format!("{prefix}.{}.sasl.jaas.config", mechanism.to_ascii_lowercase());
            (key, Text::hole(anchor))
        };
        let inter_broker = or("CFG_INTER_BROKER_LISTENER_NAME", "INTERNAL").as_str() == listener;
        if !inter_broker && or("CFG_CONTROLLER_LISTENER_NAMES", "CONTROLLER").as_str().contains(listener) {
            if let Some(mechanism) = filled("CFG_SASL_MECHANISM_CONTROLLER_PROTOCOL") {
                out.push((format!("{prefix}.sasl.enabled.mechanisms"), mechanism.clone()));
                out.push(jaas(mechanism.as_str()));
            }
        } else {
            let mechanisms = or("CFG_SASL_ENABLED_MECHANISMS", MECHANISMS);
            let words = mechanisms.as_str().split([',', ' ']).filter(|m| !m.is_empty());
            out.extend(words.map(jaas));
        }
    }
    if tls {
        stores(&mut out, anchor, filled, or);
    }
    out
}

/// `kafka_configure_ssl`.
fn stores<'t>(
    out: &mut Vec<(String, Text)>,
    anchor: Span,
    filled: impl Fn(&str) -> Option<&'t Text>,
    or: impl Fn(&str, &str) -> Text,
) {
    let kind = or("TLS_TYPE", "JKS");
    // The script refuses any other type.
    if kind.known().is_some_and(|kind| !matches!(kind, "JKS" | "PEM")) {
        return;
    }
    let mut set = |key: &str, value: Text| out.push((key.to_owned(), value));
    let password = filled("CERTIFICATE_PASSWORD").cloned();
    let is_jks = kind.as_str() == "JKS";
    set("ssl.client.auth", or("TLS_CLIENT_AUTH", "required"));
    set("ssl.keystore.type", kind.clone());
    set("ssl.truststore.type", kind);
    if let Some(password) = &password {
        set("ssl.key.password", password.clone());
    }
    if !is_jks {
        for key in ["ssl.keystore.key", "ssl.keystore.certificate.chain", "ssl.truststore.certificates"] {
            set(key, Text::hole(anchor));
        }
        return;
    }
    let certificate = |name: &str| Text::decoded(format!("/opt/bitnami/kafka/config/certs/{name}"), anchor);
    set("ssl.keystore.location", certificate("kafka.keystore.jks"));
    let trust = or("TLS_TRUSTSTORE_FILE", "kafka.truststore.jks");
    set("ssl.truststore.location", certificate(kraftlint_reading::source::path::file_name(trust.as_str())));
    if let Some(password) = password {
        set("ssl.keystore.password", password.clone());
        set("ssl.truststore.password", password);
    }
}

pub(super) const DEMANDS: [RequiredVariable; 6] = [
    RequiredVariable {
        from: (3, 5, 1),
        until: (4, 0, 0),
        when: RequiredWhen::Always,
        variable: "KAFKA_CFG_PROCESS_ROLES",
        others: &["KAFKA_PROCESS_ROLES", "KAFKA_CFG_ZOOKEEPER_CONNECT", "KAFKA_ZOOKEEPER_CONNECT"],
        key: "process.roles",
    },
    RequiredVariable {
        from: (4, 0, 0),
        until: EVER,
        when: RequiredWhen::Always,
        variable: "KAFKA_CFG_PROCESS_ROLES",
        others: &["KAFKA_PROCESS_ROLES"],
        key: "process.roles",
    },
    RequiredVariable {
        from: (3, 5, 1),
        until: EVER,
        when: RequiredWhen::Roles,
        variable: "KAFKA_CFG_NODE_ID",
        others: &["KAFKA_NODE_ID", "KAFKA_NODE_ID_COMMAND"],
        key: "node.id",
    },
    RequiredVariable {
        from: (3, 5, 1),
        until: EVER,
        when: RequiredWhen::Controller,
        variable: "KAFKA_CFG_CONTROLLER_LISTENER_NAMES",
        others: &[],
        key: "controller.listener.names",
    },
    RequiredVariable {
        from: (3, 5, 1),
        until: (4, 0, 0),
        when: RequiredWhen::Roles,
        variable: "KAFKA_CFG_CONTROLLER_QUORUM_VOTERS",
        others: &["KAFKA_CONTROLLER_QUORUM_VOTERS", "KAFKA_CONTROLLER_QUORUM_VOTERS_COMMAND"],
        key: "controller.quorum.voters",
    },
    RequiredVariable {
        from: (4, 0, 0),
        until: (4, 1, 0),
        when: RequiredWhen::Controller,
        variable: "KAFKA_CFG_CONTROLLER_QUORUM_VOTERS",
        others: &["KAFKA_CONTROLLER_QUORUM_VOTERS", "KAFKA_CONTROLLER_QUORUM_VOTERS_COMMAND"],
        key: "controller.quorum.voters",
    },
];

/// What a listener with SASL is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SaslListenerPurpose {
    /// For the controllers.
    Controllers,
    /// Between brokers.
    Brokers,
    /// For clients.
    Clients,
}

/// The login module for PLAIN that `kafka_configure_server_jaas` writes for a listener. `get` looks up a whole variable. `None` if a
/// variable is read from a file.
pub fn login_module<'t>(
    purpose: SaslListenerPurpose,
    get: impl Fn(&str) -> Option<&'t str>,
) -> Option<JaasEntry> {
    let or = |name: &str, default: &'t str| match get(&format!("{name}_FILE")) {
        Some(_) => None,
        None => Some(get(name).filter(|v| !v.is_empty()).unwrap_or(default)),
    };
    let mut users: Vec<(String, String)> = Vec::new();
    let mut own = None;
    if purpose != SaslListenerPurpose::Controllers {
        let words = |text: &str| -> Vec<String> {
            let words = text.split([',', ';', ' ']).filter(|w| !w.is_empty());
            words.map(str::to_owned).collect()
        };
        let passwords = words(or("KAFKA_CLIENT_PASSWORDS", "bitnami")?);
        let names = words(or("KAFKA_CLIENT_USERS", "user")?);
        let passwords = passwords.into_iter().chain(std::iter::repeat(String::new()));
        users.extend(names.into_iter().zip(passwords));
    }
    if purpose != SaslListenerPurpose::Clients {
        let (who, default) = match purpose {
            SaslListenerPurpose::Controllers => ("CONTROLLER", "controller_user"),
            _ => ("INTER_BROKER", "user"),
        };
        let user = or(&format!("KAFKA_{who}_USER"), default)?.to_owned();
        let password = or(&format!("KAFKA_{who}_PASSWORD"), "bitnami")?.to_owned();
        own = Some((user.clone(), password.clone()));
        users.push((user, password));
    }
    let own = own.into_iter().flat_map(|(user, password)| [("username", user), ("password", password)]);
    let own = own.map(|(key, value)| (Some(key.to_owned()), value));
    let users = users.into_iter().map(|(user, password)| (Some(format!("user_{user}")), password));
    Some(JaasEntry {
        module: "org.apache.kafka.common.security.plain.PlainLoginModule".to_owned(),
        options: own.chain(users).collect(),
    })
}
