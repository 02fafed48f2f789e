//! `bitnami/kafka` and its forks.
//!
//! From `libkafka.sh` and `kafka-env.sh` of bitnami/containers, `bitnami/kafka` (3.6 to 4.0).

use super::Family;
use super::apache::{SAMPLE, SAMPLE_OF_4};
use super::bitnami_security::{DEFAULT_MECHANISMS, security_properties};
use super::contents::{ConfigFolder, ImageContents, USUAL};
use super::facts::{ImageFacts, WrittenFolders};
use super::java::ImageJvm;
use super::required_variables::{EVER, FIRST, RequiredVariable, RequiredWhen};
use super::start::{EntrypointRun, MissingId, PropertyWriter};
use super::storage::{DataFolder, DataKind, EntrypointFormatting};
use super::tools::ToolPaths;
use super::variable::{dotted, plain};
use crate::kafka::cluster_id::{IdSource, IdValue, NodeClusterId};
use crate::kafka::version::VersionSet;
use crate::script::ShellOptions;
use crate::secret::is_secret_key;
use kraftlint_reading::by_name;
use kraftlint_reading::gap::GapCause;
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
    // `bitnamilegacy` is an archive, so its `latest` tag no longer moves.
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
        let is_since_4 = versions.within(VersionSet::since((4, 0, 0)));
        if is_since_4 { "KAFKA_CLUSTER_ID" } else { "KAFKA_KRAFT_CLUSTER_ID" }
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
        // `postunpack.sh` lets group 0 write to this whole tree.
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

fn start(run: &mut EntrypointRun<'_>) {
    cluster_id(run);
    // With a mounted file, the scripts ignore the variables.
    if !run.has_file {
        configure(run);
    }
    run.add_overrides();
}

fn cluster_id(run: &mut EntrypointRun<'_>) {
    let may_be_4 = run.versions.meets(VersionSet::since((4, 0, 0)));
    let names: &[&str] =
        if may_be_4 { &["KAFKA_CLUSTER_ID", "KAFKA_KRAFT_CLUSTER_ID"] } else { &["KAFKA_KRAFT_CLUSTER_ID"] };
    let may_have_one = run.cluster_id_from(names);

    // The scripts also read the id from a file, such as the one that KAFKA_KRAFT_CLUSTER_ID_FILE names.
    let is_file = |name: &Text| name.as_str().strip_suffix("_FILE").is_some_and(|name| names.contains(&name));
    let file = run.received().map(|v| &v.name).find(|name| is_file(name));
    if let Some(name) = file
        && run.out.cluster_id.is_none()
    {
        let (value, source) = (IdValue::Unknown, IdSource::Variable);
        run.out.cluster_id = Some(NodeClusterId { value, source, span: name.span() });
    } else if !may_have_one {
        run.out.missing_id = MissingId::Random;
    }
}

fn configure(run: &mut EntrypointRun<'_>) {
    let versions = run.versions;
    run.add_file(&kept_sample_settings(versions));
    for (key, value) in listener_properties(run) {
        run.add(&key, value);
    }
    run.set_defaults(&[("KAFKA_CFG_SASL_ENABLED_MECHANISMS", DEFAULT_MECHANISMS)]);
    set_dynamic_variables(run);
    default_bootstrap_server(run);

    // An alias such as KAFKA_NODE_ID overrides KAFKA_CFG_NODE_ID, so the aliases are written second.
    run.write(PropertyWriter::Sed, |name, versions| {
        if name.starts_with("KAFKA_CFG_") { property(name, versions) } else { None }
    });
    run.write(PropertyWriter::Sed, property);
    run.note_more_variables();

    if may_use_unknown_defaults(run) {
        run.out.is_server = true;
        run.note_gap(run.anchor, GapCause::FileInImage, "the defaults of this image depend on its revision");
    }
}

/// Returns `true` if a node without ZooKeeper lacks a setting that some revisions of the image have a default for.
fn may_use_unknown_defaults(run: &EntrypointRun<'_>) -> bool {
    let lacks = |key: &str| run.out.settings.get(key).is_none();
    if !lacks("zookeeper.connect") {
        return false;
    }
    if lacks("process.roles") {
        return true;
    }
    // Revisions until August 2023 have default listeners, roles, ids and voters. A tag does not show the revision, but the tag 3.5.1
    // was moved to later ones.
    let may_be_old = run.versions.meets(VersionSet::before((3, 5, 1)));
    let lacks_id = lacks("node.id") && lacks("broker.id");
    may_be_old && (lacks("listeners") || lacks("controller.quorum.voters") || lacks_id)
}

/// Sets the variables whose value comes from a command or a file (`kafka_dynamic_environment_variables`, `kafka-env.sh`).
fn set_dynamic_variables(run: &mut EntrypointRun<'_>) {
    const SOURCES: [(&str, &str); 5] = [
        // Other variables have a `_FILE` counterpart too, but only this one becomes a property by its name.
        ("KAFKA_CFG_SASL_ENABLED_MECHANISMS", "KAFKA_CFG_SASL_ENABLED_MECHANISMS_FILE"),
        ("KAFKA_CFG_NODE_ID", "KAFKA_NODE_ID_COMMAND"),
        ("KAFKA_CFG_CONTROLLER_QUORUM_VOTERS", "KAFKA_CONTROLLER_QUORUM_VOTERS_COMMAND"),
        ("KAFKA_CFG_BROKER_ID", "BROKER_ID_COMMAND"),
        ("KAFKA_CFG_BROKER_ID", "KAFKA_BROKER_ID_COMMAND"),
    ];
    for (name, source) in SOURCES {
        let Some(written) = run.non_empty(source) else { continue };
        let printed = if source.ends_with("_COMMAND") { command_output(run, written) } else { None };
        run.set(name, printed.unwrap_or_else(|| Text::hole(written.span())));
    }
    run.unset("KAFKA_CFG_SASL_ENABLED_MECHANISMS_FILE");
}

/// Returns what `command` prints, if that can be worked out without using a secret.
fn command_output(run: &EntrypointRun<'_>, command: &Text) -> Option<Text> {
    let non_secret = run.received().filter(|variable| !is_secret_key(variable.name.as_str()));
    let variables = Vec::from_iter(non_secret.filter_map(|one| Some((one.name.clone(), one.value.clone()?))));
    ShellOptions { variables: &variables, ..ShellOptions::default() }.output(command)
}

/// Images of 4.1 and later set every node's bootstrap server to the node itself (`kafka-env.sh`); in 4.1, only since a certain revision.
fn default_bootstrap_server(run: &mut EntrypointRun<'_>) {
    const NAME: &str = "KAFKA_CFG_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS";
    if run.non_empty(NAME).is_some() || !run.versions.within(VersionSet::since((4, 1, 0))) {
        return;
    }
    let is_certain = run.versions.within(VersionSet::since((4, 2, 0)));
    let own = if is_certain { Text::decoded("localhost:9093", run.anchor) } else { Text::hole(run.anchor) };
    run.set(NAME, own);
}

/// The settings of Kafka's sample file that the scripts keep (`kafka_server_unify_conf` removes those that differ between nodes). They
/// are written before the properties from the environment, which override them.
fn kept_sample_settings(versions: VersionSet) -> Vec<(&'static str, &'static str)> {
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

/// Converts a variable name to a property key, as `kafka_configure_from_environment_variables` does.
// RENAME property_for_variable
pub(super) fn property(name: &str, versions: VersionSet) -> Option<String> {
    let rest = name.strip_prefix("KAFKA_")?;
    let rest = rest.strip_prefix("CFG_").or_else(|| alias_target(rest, versions)?.strip_prefix("CFG_"))?;
    // The shell only lists variables whose names are valid identifiers.
    if !rest.bytes().all(|b| b.is_ascii_alphanumeric() || b == b'_') {
        return None;
    }
    if rest == "ZOOKEEPER_CLIENTCNXNSOCKET" {
        return Some("zookeeper.clientCnxnSocket".to_owned());
    }
    // The scripts hard-code the two protocols whose names have an underscore.
    let key = dotted(rest);
    let has_protocol = key.contains("sasl.ssl") || key.contains("sasl.plaintext");
    Some(if has_protocol {
        key.replace("sasl.ssl", "sasl_ssl").replace("sasl.plaintext", "sasl_plaintext")
    } else {
        key
    })
}

/// The `CFG_…` variable that Bitnami's scripts set to the value of `KAFKA_` + `rest`.
fn alias_target(rest: &str, versions: VersionSet) -> Option<&'static str> {
    // Since 4.1, the bootstrap servers have an alias instead of the voters.
    let is_since_4_1 = versions.within(VersionSet::since((4, 1, 0)));
    match rest {
        "CONTROLLER_QUORUM_VOTERS" if is_since_4_1 => None,
        "CONTROLLER_QUORUM_BOOTSTRAP_SERVERS" if is_since_4_1 => {
            Some("CFG_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS")
        }
        _ => ALIASES.iter().rfind(|(alias, _)| *alias == rest).map(|(_, target)| *target),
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
fn listener_properties(run: &EntrypointRun<'_>) -> Vec<(String, Text)> {
    // An alias takes precedence: `CFG_LISTENERS` is read from KAFKA_LISTENERS, and only then from KAFKA_CFG_LISTENERS.
    let get = |name: &str| {
        let alias = name.strip_prefix("CFG_").map(|name| format!("KAFKA_{name}"));
        let alias = alias.filter(|alias| property(alias, run.versions).is_some());
        alias.and_then(|alias| run.get(&alias)).or_else(|| run.get(&format!("KAFKA_{name}")))
    };
    security_properties(run.anchor, get)
}

const DEMANDS: [RequiredVariable; 6] = [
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
