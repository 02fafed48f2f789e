//! `bitnami/kafka` and its forks.
//!
//! From `libkafka.sh` and `kafka-env.sh` of bitnami/containers, `bitnami/kafka` (3.6 to 4.0).

use super::Family;
use super::bitnami_keys::property_for_variable;
use super::bitnami_security::{DEFAULT_MECHANISMS, security_properties};
use super::contents::{ConfigFolder, DEFAULT_CONTENTS, ImageContents};
use super::facts::{ImageFacts, WrittenFolders};
use super::java::ImageJvm;
use super::required_variables::{FIRST_RELEASE, NO_LAST_RELEASE, RequiredVariable, RequiredWhen};
use super::sample_settings::{ADDED_IN_KAFKA_4, COMMON_SETTINGS};
use super::start::{EntrypointRun, MissingId, PropertyWriter};
use super::storage::{DataFolder, DataKind, EntrypointFormatting};
use super::tools::ToolPaths;
use super::variable::to_unescaped_name;
use crate::kafka::cluster_id::{IdSource, IdValue, NodeClusterId};
use crate::kafka::version::{VersionNumbers, VersionSet};
use crate::script::ShellOptions;
use crate::secret::is_secret_key;
use kraftlint_reading::by_name;
use kraftlint_reading::gap::GapCause;
use kraftlint_reading::text::Text;

/// The directory in which the image stores Kafka's data. Its documentation mounts the volume one level higher.
pub const DATA_FOLDER: &str = "/bitnami/kafka/data";

pub(super) const KAFKA: ImageFacts = ImageFacts {
    family: Family::Bitnami,
    name: "bitnami",
    title: "the Bitnami image",
    official_repositories: &[
        ("bitnami", "kafka"),
        ("bitnamilegacy", "kafka"),
        ("bitnamisecure", "kafka"),
        ("soldevelo", "kafka"),
    ],
    // AutoMQ also publishes its broker with Bitnami's scripts.
    claims_tag: Some(|image| {
        image.name == "automq" && image.tag.is_some_and(|tag| tag.ends_with("-bitnami"))
    }),
    release_of_tag: |image| image.kafka_release(),
    // `bitnamilegacy` is an archive, so its `latest` tag no longer moves.
    releases_without_tag: |image| {
        if image.namespace == "bitnamilegacy" && image.is_latest() {
            VersionSet::parse("4.0.0")
        } else {
            VersionSet::all()
        }
    },
    prefix: Some("KAFKA_CFG_"),
    variable_to_key: property_for_variable,
    key_to_variable: |key| to_unescaped_name("KAFKA_CFG_", key),
    cluster_id_variable: |versions| {
        let is_since_4 = versions.is_subset_of(VersionSet::since((4, 0, 0)));
        if is_since_4 { "KAFKA_CLUSTER_ID" } else { "KAFKA_KRAFT_CLUSTER_ID" }
    },
    log_dirs_variable: "KAFKA_CFG_LOG_DIRS",
    required_variables: &[&REQUIRED_VARIABLES],
    simulate_entrypoint: start,
    entrypoint_scripts: &["/opt/bitnami/scripts/kafka/run.sh", "/opt/bitnami/scripts/kafka/entrypoint.sh"],
    whole_entrypoint: Some("/opt/bitnami/scripts/kafka/run.sh"),
    script_folders: &["/opt/bitnami/scripts", "/opt/bitnami/kafka/bin", "/docker-entrypoint-preinitdb.d"],
    opens_only_kafkas_ports: true,
    creates_scram_users: true,
    config_files: &["/bitnami/kafka/config/server.properties", "/opt/bitnami/kafka/config/server.properties"],
    config_folder_variable: Some("KAFKA_MOUNTED_CONF_DIR"),
    file_replaces_variables: true,
    written_folders: Some(WrittenFolders {
        config: "/opt/bitnami/kafka/config",
        logs: "/opt/bitnami/kafka/logs",
    }),
    data_folder: Some(DataFolder { folder: DATA_FOLDER, user: CONTENTS.user, kind: DataKind::Folder }),
    formatting: EntrypointFormatting::SkipsFormatted,
    tools: ToolPaths { is_wrong_call: |program| !by_name::has_sh_extension(program), ..ToolPaths::UNKNOWN },
    java: ImageJvm { oldest_since_kafka_3: 11, uses_kafka_heap_defaults: true, ..ImageJvm::UNKNOWN },
    has_only_kafkas_classes: true,
    user_name: Some("1001"),
    is_in_root_group: true,
    package_managers: &["apt-get", "apt", "install_packages"],
    contents: |image, _| {
        matches!(image.namespace, "bitnami" | "bitnamilegacy" | "soldevelo").then_some(&CONTENTS)
    },
    ..ImageFacts::NONE
};

/// bitnami/containers `bitnami/kafka/*/debian-*/{Dockerfile,rootfs/opt/bitnami/scripts/kafka/postunpack.sh}`, 3.1 to 4.1; SolDevelo's fork.
/// The user is in group 0, which can write to these folders.
const CONTENTS: ImageContents = ImageContents {
    user: 1001,
    writable_folders: &[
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
    data_folder: Some("/bitnami/kafka/data"),
    program_folders: &["/opt/bitnami", "/opt/bitnami/kafka"],
    config_folder: Some(ConfigFolder { folder: "/opt/bitnami/kafka/config", owner: 0, group: 0 }),
    missing_tools: &[(FIRST_RELEASE, &["nc", "wget", "netstat", "ss"])],
    ..DEFAULT_CONTENTS
};

/// The first release whose tag has no default listeners, roles, id or voters. Revisions until August 2023 have these defaults, but the
/// tag 3.5.1 was moved to later ones.
const WITHOUT_DEFAULTS_SINCE: VersionNumbers = (3, 5, 1);

fn start(run: &mut EntrypointRun<'_>) {
    resolve_cluster_id(run);
    // With a mounted file, the scripts ignore the variables.
    if !run.has_file {
        configure(run);
    }
    run.add_overrides();
}

/// Records the cluster id from a variable or a file. Without one, the scripts generate a random id.
fn resolve_cluster_id(run: &mut EntrypointRun<'_>) {
    let may_be_4 = run.versions.intersects(VersionSet::since((4, 0, 0)));
    let names: &[&str] =
        if may_be_4 { &["KAFKA_CLUSTER_ID", "KAFKA_KRAFT_CLUSTER_ID"] } else { &["KAFKA_KRAFT_CLUSTER_ID"] };
    let may_have_id = run.read_cluster_id_from(names);

    // The scripts also read the id from a file, such as the one that KAFKA_KRAFT_CLUSTER_ID_FILE names.
    let names_id_file =
        |name: &Text| name.as_str().strip_suffix("_FILE").is_some_and(|name| names.contains(&name));
    let file = run.received().map(|v| &v.name).find(|name| names_id_file(name));
    if let Some(name) = file
        && run.result.cluster_id.is_none()
    {
        let (value, source) = (IdValue::Unknown, IdSource::Variable);
        run.result.cluster_id = Some(NodeClusterId { value, source, span: name.span() });
    } else if !may_have_id {
        run.result.missing_id = MissingId::Random;
    }
}

/// Writes the properties that the scripts derive from the sample file and the variables.
///
/// If the image may have further defaults, the container counts as a server, and a gap is recorded.
fn configure(run: &mut EntrypointRun<'_>) {
    let versions = run.versions;
    run.add_file(&kept_sample_settings(versions));
    for (key, value) in listener_properties(run) {
        run.add(&key, value);
    }
    run.set_defaults(&[("KAFKA_CFG_SASL_ENABLED_MECHANISMS", DEFAULT_MECHANISMS)]);
    set_dynamic_variables(run);
    set_default_bootstrap_server(run);

    // An alias such as KAFKA_NODE_ID overrides KAFKA_CFG_NODE_ID, so the aliases are written second.
    run.write(PropertyWriter::Sed, |name, versions| {
        if name.starts_with("KAFKA_CFG_") { property_for_variable(name, versions) } else { None }
    });
    run.write(PropertyWriter::Sed, property_for_variable);
    run.note_variables_gap();

    if may_use_unknown_defaults(run) {
        run.result.is_server = true;
        run.note_gap(run.anchor, GapCause::FileInImage, "the defaults of this image depend on its revision");
    }
}

/// Returns `true` if a node without ZooKeeper lacks a setting that some revisions of the image have a default for.
fn may_use_unknown_defaults(run: &EntrypointRun<'_>) -> bool {
    let lacks = |key: &str| run.result.settings.get(key).is_none();
    if !lacks("zookeeper.connect") {
        return false;
    }
    if lacks("process.roles") {
        return true;
    }
    let may_be_old = run.versions.intersects(VersionSet::before(WITHOUT_DEFAULTS_SINCE));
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
    let variables = Vec::from_iter(non_secret.filter_map(|v| Some((v.name.clone(), v.value.clone()?))));
    ShellOptions { variables: &variables, ..ShellOptions::default() }.output(command)
}

/// Images of 4.1 and later set every node's bootstrap server to the node itself (`kafka-env.sh`); in 4.1, only since a certain revision.
fn set_default_bootstrap_server(run: &mut EntrypointRun<'_>) {
    const NAME: &str = "KAFKA_CFG_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS";
    if run.non_empty(NAME).is_some() || !run.versions.is_subset_of(VersionSet::since((4, 1, 0))) {
        return;
    }
    let is_certain = run.versions.is_subset_of(VersionSet::since((4, 2, 0)));
    let address =
        if is_certain { Text::decoded("localhost:9093", run.anchor) } else { Text::hole(run.anchor) };
    run.set(NAME, address);
}

/// The settings of Kafka's sample file that the scripts keep (`kafka_server_unify_conf` removes those that differ between nodes). They
/// are written before the properties from the environment, which override them.
fn kept_sample_settings(versions: VersionSet) -> Vec<(&'static str, &'static str)> {
    let mut file = vec![("log.dirs", "/bitnami/kafka/data")];
    // In the ZooKeeper-mode samples, the segment size is in a comment.
    file.extend(COMMON_SETTINGS.iter().filter(|(key, _)| *key != "log.segment.bytes"));
    if versions.is_subset_of(VersionSet::before((4, 0, 0))) {
        file.push(("num.recovery.threads.per.data.dir", "1"));
    }
    if versions.is_subset_of(VersionSet::since((4, 0, 0))) {
        file.push(("log.segment.bytes", "1073741824"));
        file.extend(ADDED_IN_KAFKA_4);
    }
    file
}

/// The properties that the scripts generate for TLS and SASL listeners. A `KAFKA_CFG_…` variable for the same key
/// overrides them (`kafka_initialize`, `kafka_configure_ssl`, `kafka_configure_server_jaas`).
fn listener_properties(run: &EntrypointRun<'_>) -> Vec<(String, Text)> {
    // An alias takes precedence: `CFG_LISTENERS` is read from KAFKA_LISTENERS, and only then from KAFKA_CFG_LISTENERS.
    let get = |name: &str| {
        let alias = name.strip_prefix("CFG_").map(|name| format!("KAFKA_{name}"));
        let alias = alias.filter(|alias| property_for_variable(alias, run.versions).is_some());
        alias.and_then(|alias| run.get(&alias)).or_else(|| run.get(&format!("KAFKA_{name}")))
    };
    security_properties(run.anchor, get)
}

/// The variables without which the scripts stop.
const REQUIRED_VARIABLES: [RequiredVariable; 6] = [
    RequiredVariable {
        from: WITHOUT_DEFAULTS_SINCE,
        until: (4, 0, 0),
        when: RequiredWhen::Always,
        variable: "KAFKA_CFG_PROCESS_ROLES",
        alternatives: &["KAFKA_PROCESS_ROLES", "KAFKA_CFG_ZOOKEEPER_CONNECT", "KAFKA_ZOOKEEPER_CONNECT"],
        key: "process.roles",
    },
    RequiredVariable {
        from: (4, 0, 0),
        until: NO_LAST_RELEASE,
        when: RequiredWhen::Always,
        variable: "KAFKA_CFG_PROCESS_ROLES",
        alternatives: &["KAFKA_PROCESS_ROLES"],
        key: "process.roles",
    },
    RequiredVariable {
        from: WITHOUT_DEFAULTS_SINCE,
        until: NO_LAST_RELEASE,
        when: RequiredWhen::Roles,
        variable: "KAFKA_CFG_NODE_ID",
        alternatives: &["KAFKA_NODE_ID", "KAFKA_NODE_ID_COMMAND"],
        key: "node.id",
    },
    RequiredVariable {
        from: WITHOUT_DEFAULTS_SINCE,
        until: NO_LAST_RELEASE,
        when: RequiredWhen::Controller,
        variable: "KAFKA_CFG_CONTROLLER_LISTENER_NAMES",
        alternatives: &[],
        key: "controller.listener.names",
    },
    RequiredVariable {
        from: WITHOUT_DEFAULTS_SINCE,
        until: (4, 0, 0),
        when: RequiredWhen::Roles,
        variable: "KAFKA_CFG_CONTROLLER_QUORUM_VOTERS",
        alternatives: &["KAFKA_CONTROLLER_QUORUM_VOTERS", "KAFKA_CONTROLLER_QUORUM_VOTERS_COMMAND"],
        key: "controller.quorum.voters",
    },
    RequiredVariable {
        from: (4, 0, 0),
        until: (4, 1, 0),
        when: RequiredWhen::Controller,
        variable: "KAFKA_CFG_CONTROLLER_QUORUM_VOTERS",
        alternatives: &["KAFKA_CONTROLLER_QUORUM_VOTERS", "KAFKA_CONTROLLER_QUORUM_VOTERS_COMMAND"],
        key: "controller.quorum.voters",
    },
];
