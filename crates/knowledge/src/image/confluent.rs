//! Confluent's images: `cp-kafka`, `cp-server` and `confluent-local`.
//!
//! From confluentinc/kafka-images, branches 7.4.x to 8.1.x: `configure` and `configureDefaults` in
//! `include/etc/confluent/docker`, `kafka.properties.template` and `kafka-propertiesSpec.json`.

use super::Family;
use super::configure_script::{set_key_stores, with_wildcard_hosts};
use super::confluent_keys::{TemplateTool, key_in_confluent_local, key_in_cp_kafka, key_in_cp_server};
use super::confluent_releases::{CP_7_4, CP_8_0, CP_8_1, CP_8_3};
use super::contents::{ConfigFolder, DEFAULT_CONTENTS, ImageContents};
use super::facts::{ImageFacts, WrittenFolders};
use super::java::ImageJvm;
use super::required_variables::{
    CONTROLLER_SECRETS, FIRST_RELEASE, NO_LAST_RELEASE, RequiredVariable, RequiredWhen, SECRETS,
};
use super::start::{EntrypointRun, MissingId, PropertyWriter};
use super::storage::{DataFolder, DataKind, EntrypointFormatting};
use super::tools::ToolPaths;
use super::variable::to_escaped_name;
use crate::kafka::version::{NamedReleases, VersionSet};
use kraftlint_reading::by_name;
use kraftlint_reading::text::Text;

pub(super) const KAFKA: ImageFacts = ImageFacts {
    family: Family::Confluent,
    name: "confluent",
    title: "cp-kafka",
    official_repositories: &[("confluentinc", "cp-kafka"), ("confluentinc", "cp-enterprise-kafka")],
    other_repositories: &[("*", "cp-kafka"), ("*", "cp-enterprise-kafka")],
    release_of_tag: |image| NamedReleases::parse_confluent(image.version()),
    releases_without_tag: |image| match image.name {
        // The `latest` tag of this image was released long before Kafka 4.0, and cp-server has replaced it.
        "cp-enterprise-kafka" => VersionSet::all(),
        _ if image.is_latest() => VersionSet::since(CP_8_0),
        _ => VersionSet::all(),
    },
    prefix: Some("KAFKA_"),
    variable_to_key: key_in_cp_kafka,
    key_to_variable: to_escaped_name,
    required_variables: &[&REQUIRED_VARIABLES, &SECRETS],
    refused_variables: &REFUSED_VARIABLES,
    refuses_advertised_on_controller: || VersionSet::since(CP_7_4),
    simulate_entrypoint: start,
    entrypoint_scripts: &["/etc/confluent/docker/launch", "/etc/confluent/docker/run"],
    whole_entrypoint: Some("/etc/confluent/docker/run"),
    script_folders: &["/etc/confluent"],
    has_no_kraft_defaults: true,
    opens_only_kafkas_ports: true,
    writes_no_jaas_file: true,
    ignores_other_files: true,
    written_folders: Some(WrittenFolders { config: "/etc/kafka", logs: "/var/log/kafka" }),
    data_folder: Some(DataFolder {
        folder: "/var/lib/kafka/data",
        user: CONTENTS.user,
        kind: DataKind::Volume,
    }),
    formatting: EntrypointFormatting::ClusterIdOnly,
    tools: ToolPaths {
        folder: None,
        suffix: "",
        is_wrong_call: |program| by_name::has_sh_extension(program),
        shared_title: Some("Confluent's images"),
    },
    java: ImageJvm {
        oldest_since_kafka_3: 11,
        uses_kafka_heap_defaults: true,
        reads_jmx_variables: true,
        log_folder: Some("/var/log/kafka"),
        ..ImageJvm::UNKNOWN
    },
    has_only_kafkas_classes: true,
    has_only_kafkas_connectors: true,
    user_name: Some("appuser"),
    package_managers: &["microdnf", "yum", "dnf"],
    contents: |_, _| Some(&CONTENTS),
    ..ImageFacts::NONE
};

pub(super) const SERVER: ImageFacts = ImageFacts {
    family: Family::ConfluentServer,
    name: "confluent-server",
    title: "cp-server",
    official_repositories: &[("confluentinc", "cp-server")],
    other_repositories: &[("*", "cp-server")],
    variable_to_key: key_in_cp_server,
    required_variables: &[&REQUIRED_VARIABLES, &SECRETS, &CONTROLLER_SECRETS],
    simulate_entrypoint: start_server,
    accepts_vendor_keys: true,
    has_only_kafkas_classes: false,
    has_only_kafkas_connectors: false,
    ..KAFKA
};

pub(super) const LOCAL: ImageFacts = ImageFacts {
    family: Family::ConfluentLocal,
    name: "confluent-local",
    title: "confluent-local",
    official_repositories: &[("confluentinc", "confluent-local")],
    other_repositories: &[("*", "confluent-local")],
    variable_to_key: key_in_confluent_local,
    required_variables: &[],
    refused_variables: &[],
    refuses_advertised_on_controller: || VersionSet::NONE,
    simulate_entrypoint: start_local,
    has_built_in_cluster_id: true,
    has_no_kraft_defaults: false,
    opens_only_kafkas_ports: false,
    writes_no_jaas_file: false,
    tools: ToolPaths { suffix: "", ..ToolPaths::UNKNOWN },
    java: ImageJvm { reads_jmx_variables: false, log_folder: None, ..KAFKA.java },
    accepts_vendor_keys: true,
    has_only_kafkas_classes: false,
    has_only_kafkas_connectors: false,
    package_managers: &[],
    contents: |_, _| Some(&CONTENTS_OF_LOCAL),
    ..KAFKA
};

/// confluentinc/kafka-images `kafka/Dockerfile.ubi*`, `server/Dockerfile.ubi*`; confluentinc/common-docker `base*/Dockerfile.ubi*`; 7.0
/// to 8.3. The base image has fewer tools in 8.1, and fewer still in 8.3.
const CONTENTS: ImageContents = ImageContents {
    user: 1000,
    writable_folders: &[
        "/var/lib/kafka",
        "/var/lib/kafka/data",
        "/etc/kafka",
        "/etc/kafka/secrets",
        "/var/log/kafka",
        "/home/appuser",
        "/tmp",
    ],
    data_folder: Some("/var/lib/kafka/data"),
    program_folders: &[],
    sh_is_bash: true,
    config_folder: Some(ConfigFolder { folder: "/etc/kafka", owner: 1000, group: 0 }),
    missing_tools: &[
        (FIRST_RELEASE, &["netstat", "ss"]),
        (CP_8_1, &["nc", "wget", "jps", "cub", "dub"]),
        (CP_8_3, &["curl"]),
    ],
    ..DEFAULT_CONTENTS
};

/// confluentinc/kafka-images `local/Dockerfile.ubi*`, 7.4 to 8.3.
const CONTENTS_OF_LOCAL: ImageContents = ImageContents {
    missing_tools: &[
        (FIRST_RELEASE, &["nc", "wget", "netstat", "ss", "jps", "cub", "dub"]),
        (CP_8_3, &["curl"]),
    ],
    ..CONTENTS
};

const DEFAULT_LOG_DIRS: (&str, &str) = ("KAFKA_LOG_DIRS", "/var/lib/kafka/data");

/// The cluster id that confluent-local gives to every container without one.
const CLUSTER_ID_OF_LOCAL: &str = "4L6g3nShT-eMCtK--X86sw";

/// The defaults in `configureDefaults` of confluent-local, apart from those for the REST proxy.
const DEFAULTS_OF_LOCAL: [(&str, &str); 13] = [
    ("KAFKA_NODE_ID", "1"),
    (
        "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP",
        "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT",
    ),
    (
        "KAFKA_LISTENERS",
        "PLAINTEXT://localhost:29092,CONTROLLER://localhost:29093,PLAINTEXT_HOST://0.0.0.0:9092",
    ),
    ("KAFKA_ADVERTISED_LISTENERS", "PLAINTEXT://localhost:29092,PLAINTEXT_HOST://localhost:9092"),
    ("KAFKA_PROCESS_ROLES", "broker,controller"),
    ("KAFKA_CONTROLLER_QUORUM_VOTERS", "1@localhost:29093"),
    ("KAFKA_INTER_BROKER_LISTENER_NAME", "PLAINTEXT"),
    ("KAFKA_CONTROLLER_LISTENER_NAMES", "CONTROLLER"),
    ("KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR", "1"),
    ("KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS", "0"),
    ("KAFKA_TRANSACTION_STATE_LOG_MIN_ISR", "1"),
    ("KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR", "1"),
    ("KAFKA_LOG_DIRS", "/tmp/kraft-combined-logs"),
];

/// Variables that stop the entrypoint, each with the entrypoint's name for it.
const REFUSED_VARIABLES: [(&str, &str); 4] = [
    ("KAFKA_ADVERTISED_PORT", "advertised.port"),
    ("KAFKA_ADVERTISED_HOST", "advertised.host"),
    ("KAFKA_HOST", "host"),
    ("KAFKA_PORT", "port"),
];

/// Simulates the entrypoint of cp-kafka.
fn start(run: &mut EntrypointRun<'_>) {
    resolve_cluster_id(run);
    run.set_defaults(&[DEFAULT_LOG_DIRS]);
    // Since 8.0, cp-kafka keeps an empty KAFKA_ADVERTISED_LISTENERS.
    if !run.versions.is_subset_of(VersionSet::since(CP_8_0)) {
        unset_empty_advertised_listeners(run);
    }
    derive_listeners(run);
    if advertises_tls(run) {
        set_key_stores(run);
    }
    write_properties(run, key_in_cp_kafka);
}

/// Simulates the entrypoint of cp-server. Since 8.0, it also sets the key stores for a controller listener with TLS.
fn start_server(run: &mut EntrypointRun<'_>) {
    resolve_cluster_id(run);
    run.set_defaults(&[DEFAULT_LOG_DIRS, ("KAFKA_CONFLUENT_BALANCER_ENABLE", "true")]);
    unset_empty_advertised_listeners(run);
    derive_listeners(run);
    let map = run.non_empty("KAFKA_LISTENER_SECURITY_PROTOCOL_MAP").map_or("", Text::as_str);
    let has_controller_tls = run.versions.is_subset_of(VersionSet::since(CP_8_0))
        && run.non_empty("KAFKA_PROCESS_ROLES").is_some()
        && ["CONTROLLER:SSL", "CONTROLLER:SASL_SSL"].iter().any(|entry| map.contains(entry));
    if has_controller_tls || advertises_tls(run) {
        set_key_stores(run);
    }
    write_properties(run, key_in_cp_server);
}

/// Simulates the entrypoint of confluent-local, which has defaults for a single combined node.
fn start_local(run: &mut EntrypointRun<'_>) {
    run.result.is_server = true;
    run.read_cluster_id_or(CLUSTER_ID_OF_LOCAL);
    for (name, value) in DEFAULTS_OF_LOCAL {
        if run.non_empty(name).is_none() {
            let value = Text::decoded(value, run.anchor);
            // The data directory stays known even if the container may receive more variables.
            run.set(name, if name == "KAFKA_LOG_DIRS" { value } else { run.default_or_unknown(value) });
        }
    }
    unset_empty_advertised_listeners(run);
    if advertises_tls(run) {
        set_key_stores(run);
    }
    run.write(PropertyWriter::Lines, key_in_confluent_local);
    run.note_variables_gap();
}

/// Records the cluster id, or what the entrypoint does without one.
fn resolve_cluster_id(run: &mut EntrypointRun<'_>) {
    // Up to 7.3, the images did not format at all.
    if !run.read_cluster_id() && run.versions.is_subset_of(VersionSet::since(CP_7_4)) {
        // From 8.1 on, the scripts only check that the variable exists, and the image sets it to an empty string.
        let may_accept_empty = run.versions.intersects(VersionSet::since(CP_8_1));
        run.result.missing_id = if may_accept_empty { MissingId::Empty } else { MissingId::Refused };
    }
}

/// Returns `true` for a node that is only a controller. The images do not support roles before 7.4.
fn is_controller_only(run: &EntrypointRun<'_>) -> bool {
    run.non_empty("KAFKA_PROCESS_ROLES").is_some_and(|r| r.as_str() == "controller")
        && !run.versions.is_subset_of(VersionSet::before(CP_7_4))
}

/// Unsets an empty KAFKA_ADVERTISED_LISTENERS on a node that is only a controller.
fn unset_empty_advertised_listeners(run: &mut EntrypointRun<'_>) {
    if is_controller_only(run) && run.non_empty("KAFKA_ADVERTISED_LISTENERS").is_none() {
        run.unset("KAFKA_ADVERTISED_LISTENERS");
    }
}

/// Derives KAFKA_LISTENERS from the advertised listeners if it is not set, unless the node is only a controller.
fn derive_listeners(run: &mut EntrypointRun<'_>) {
    if is_controller_only(run) || run.non_empty("KAFKA_LISTENERS").is_some() {
        return;
    }
    let Some(advertised) = run.non_empty("KAFKA_ADVERTISED_LISTENERS") else { return };
    // `ub listeners`, used since 8.1, converts the advertised listeners differently, and its result is not known for certain.
    let may_use_ub = run.versions.intersects(VersionSet::since(CP_8_1));
    let listeners = if may_use_ub { Text::hole(advertised.span()) } else { with_wildcard_hosts(advertised) };
    run.set("KAFKA_LISTENERS", run.default_or_unknown(listeners));
}

fn advertises_tls(run: &EntrypointRun<'_>) -> bool {
    run.non_empty("KAFKA_ADVERTISED_LISTENERS").is_some_and(|a| a.as_str().contains("SSL://"))
}

fn write_properties(run: &mut EntrypointRun<'_>, variable_to_key: fn(&str, VersionSet) -> Option<String>) {
    let writer = match TemplateTool::of(run.versions) {
        TemplateTool::Dub => PropertyWriter::Lines,
        // The Go templates write a blank line after each property.
        TemplateTool::Ub => PropertyWriter::SpacedLines,
    };
    run.write(writer, variable_to_key);
    run.note_variables_gap();
}

const REQUIRED_VARIABLES: [RequiredVariable; 4] = [
    RequiredVariable {
        from: CP_8_0,
        until: NO_LAST_RELEASE,
        when: RequiredWhen::Always,
        variable: "KAFKA_PROCESS_ROLES",
        alternatives: &[],
        key: "process.roles",
    },
    RequiredVariable {
        from: CP_7_4,
        until: CP_8_0,
        when: RequiredWhen::Always,
        variable: "KAFKA_PROCESS_ROLES",
        alternatives: &["KAFKA_ZOOKEEPER_CONNECT"],
        key: "process.roles",
    },
    RequiredVariable {
        from: CP_7_4,
        // Since 8.1, the image sets the variable to an empty string, and `ub` only checks that it exists.
        until: CP_8_1,
        when: RequiredWhen::NotController,
        variable: "KAFKA_ADVERTISED_LISTENERS",
        alternatives: &[],
        key: "advertised.listeners",
    },
    RequiredVariable {
        // `ub listeners` derives the listeners from the advertised ones without their protocols, and Kafka rejects
        // `kafka:9092`.
        from: CP_8_1,
        until: NO_LAST_RELEASE,
        when: RequiredWhen::NotController,
        variable: "KAFKA_LISTENERS",
        alternatives: &[],
        key: "listeners",
    },
];
