//! `apache/kafka` and `apache/kafka-native`.
//!
//! From `docker/resources/common-scripts/configure` and `configureDefaults` of apache/kafka (unchanged since 3.7), and from
//! `KafkaDockerWrapper`.

use super::Family;
use super::configure_script::{set_key_stores, with_wildcard_hosts};
use super::contents::{ConfigFolder, DEFAULT_CONTENTS, ImageContents};
use super::facts::{ImageFacts, WrittenFolders};
use super::java::ImageJvm;
use super::required_variables::{FIRST_RELEASE, SECRETS};
use super::sample_settings::default_file;
use super::start::{EntrypointRun, PropertyWriter};
use super::storage::{DataFolder, DataKind, EntrypointFormatting, LogDirs};
use super::tools::ToolPaths;
use super::variable::{SCRIPT_VARIABLES, to_dotted_key, to_escaped_name};
use crate::kafka::version::VersionSet;
use kraftlint_reading::by_name;

pub(super) const KAFKA: ImageFacts = ImageFacts {
    family: Family::Apache,
    name: "apache",
    title: "apache/kafka",
    official_repositories: &[("apache", "kafka")],
    other_repositories: &[("*", "automq")],
    release_of_tag: |image| image.kafka_release(),
    // `latest` has been 4.0 or later since March 2025. The first image is 3.7.0.
    releases_without_tag: |image| VersionSet::since(if image.is_latest() { (4, 0, 0) } else { (3, 7, 0) }),
    prefix: Some("KAFKA_"),
    variable_to_key: property_for_variable,
    key_to_variable: to_escaped_name,
    required_variables: &[&SECRETS],
    refuses_advertised_on_controller: VersionSet::all,
    simulate_entrypoint: start,
    entrypoint_scripts: &["/etc/kafka/docker/launch", "/etc/kafka/docker/run", "/__cacert_entrypoint.sh"],
    whole_entrypoint: Some("/etc/kafka/docker/run"),
    script_folders: &["/etc/kafka/docker"],
    has_built_in_cluster_id: true,
    has_no_kraft_defaults: true,
    opens_only_kafkas_ports: true,
    writes_no_jaas_file: true,
    config_files: &["/mnt/shared/config/server.properties"],
    default_file: Some("/etc/kafka/docker/server.properties"),
    ignores_other_files: true,
    written_folders: Some(WrittenFolders { config: "/opt/kafka/config", logs: "/opt/kafka/logs" }),
    data_folder: Some(DATA),
    log_dirs: LogDirs::KafkasDefault,
    formatting: EntrypointFormatting::ClusterIdOnly,
    tools: ToolPaths {
        is_wrong_call: |program| {
            let relies_on_path = !program.contains('/');
            let lacks_extension = program.starts_with("/opt/kafka/") && !by_name::has_sh_extension(program);
            relies_on_path || lacks_extension
        },
        ..ToolPaths::in_folder("/opt/kafka/bin/")
    },
    java: ImageJvm {
        oldest_release: 17,
        uses_kafka_heap_defaults: true,
        jvm_chooses_collector: true,
        reads_jmx_variables: true,
        log_folder: Some("/opt/kafka/logs"),
        ..ImageJvm::UNKNOWN
    },
    has_only_kafkas_classes: true,
    has_only_kafkas_connectors: true,
    user_name: Some("appuser"),
    package_managers: &["apk"],
    contents: |image, _| (image.namespace == "apache").then_some(&CONTENTS),
    ..ImageFacts::NONE
};

pub(super) const NATIVE: ImageFacts = ImageFacts {
    family: Family::ApacheNative,
    name: "apache-native",
    title: "apache/kafka-native",
    // Other vendors have images of that name with different defaults.
    official_repositories: &[("apache", "kafka-native")],
    other_repositories: &[],
    data_folder: Some(DataFolder { kind: DataKind::Absent, ..DATA }),
    java: ImageJvm::UNKNOWN,
    is_native: true,
    has_only_kafkas_connectors: false,
    contents: |_, _| Some(&CONTENTS_OF_NATIVE),
    ..KAFKA
};

const DATA: DataFolder =
    DataFolder { folder: "/var/lib/kafka/data", user: CONTENTS.user, kind: DataKind::Volume };

/// apache/kafka `docker/jvm/Dockerfile`, 3.7 to 4.1. The tools are those of Alpine's busybox.
const CONTENTS: ImageContents = ImageContents {
    user: 1000,
    writable_folders: &[
        "/var/lib/kafka",
        "/var/lib/kafka/data",
        "/etc/kafka",
        "/etc/kafka/secrets",
        "/mnt/shared/config",
        "/opt/kafka",
        "/opt/kafka/config",
        "/home/appuser",
        "/tmp",
    ],
    data_folder: Some("/var/lib/kafka/data"),
    config_folder: Some(ConfigFolder { folder: "/opt/kafka/config", owner: 1000, group: 1000 }),
    missing_tools: &[(FIRST_RELEASE, &["curl", "ss", "jps"])],
    ..DEFAULT_CONTENTS
};

/// apache/kafka `docker/native/Dockerfile`, 3.8 to 4.1.
const CONTENTS_OF_NATIVE: ImageContents = ImageContents {
    user: 1000,
    writable_folders: &[
        "/etc/kafka",
        "/etc/kafka/secrets",
        "/mnt/shared/config",
        "/opt/kafka",
        "/opt/kafka/config",
        "/home/appuser",
        "/tmp",
    ],
    config_folder: Some(ConfigFolder { folder: "/opt/kafka/config", owner: 1000, group: 0 }),
    missing_tools: &[(FIRST_RELEASE, &["curl", "ss", "jps", "java"])],
    ..DEFAULT_CONTENTS
};

/// The cluster id that `configureDefaults` gives to every container without one.
pub const CLUSTER_ID: &str = "5L6g3nShT-eMCtK--X86sw";

/// Simulates the entrypoint: resolves the cluster id, and writes the variables or else the default file.
fn start(run: &mut EntrypointRun<'_>) {
    // A blank file is treated as missing.
    run.result.is_server &= !run.has_blank_file;
    run.read_cluster_id_or(CLUSTER_ID);
    configure(run);
    run.write(PropertyWriter::Lines, property_for_variable);
    run.note_variables_gap();
    // Without any setting from the user, the image uses its default file.
    if !run.result.is_server && run.result.gap.is_none() {
        run.result.is_server = true;
        run.add_file(&default_file(run.versions));
    }
}

/// Follows the `configure` script, which derives the listeners and key stores from the advertised listeners.
/// On a node that is only a controller, it derives no listeners, and unsets empty advertised ones.
fn configure(run: &mut EntrypointRun<'_>) {
    let advertised = run.non_empty("KAFKA_ADVERTISED_LISTENERS");
    let is_controller = run.non_empty("KAFKA_PROCESS_ROLES").is_some_and(|r| r.as_str() == "controller");
    match advertised {
        None if is_controller => run.unset("KAFKA_ADVERTISED_LISTENERS"),
        Some(advertised) if !is_controller && run.non_empty("KAFKA_LISTENERS").is_none() => {
            run.set("KAFKA_LISTENERS", run.default_or_unknown(with_wildcard_hosts(advertised)));
        }
        _ => {}
    }
    if advertised.is_some_and(|a| a.as_str().contains("SSL://")) {
        set_key_stores(run);
    }
}

/// Converts a variable name to a property key, as `KafkaDockerWrapper` does: `_` becomes a dot, `__` an underscore, and `___` a dash.
pub(super) fn property_for_variable(name: &str, versions: VersionSet) -> Option<String> {
    let rest = name.strip_prefix("KAFKA_")?;
    let is_excluded = match rest {
        "LOG4J_OPTS" | "JMX_HOSTNAME" => true,
        // 3.7.0 has KAFKA_HEAP_OPT in its list, without the S.
        "HEAP_OPTS" => !versions.is_subset_of(VersionSet::before((3, 7, 1))),
        "HEAP_OPT" => versions.is_subset_of(VersionSet::before((3, 7, 1))),
        _ => SCRIPT_VARIABLES.contains(&rest),
    };
    if is_excluded {
        return None;
    }
    // Before 4.0, every `KAFKA_` in the name was removed (KAFKA-17911).
    let is_before_4 = versions.is_subset_of(VersionSet::before((4, 0, 0)));
    // Looking for one letter first is faster, and rules out most names.
    let rest = if is_before_4 && rest.contains('K') && rest.contains("KAFKA_") {
        &rest.replace("KAFKA_", "")
    } else {
        rest
    };
    let key = to_dotted_key(rest);
    Some(if has_two_dots(&key) { key.replace("...", "-").replace("..", "_") } else { key })
}

/// Like `key.contains("..")`, which takes ten times as long on short strings.
fn has_two_dots(key: &str) -> bool {
    let next = key.as_bytes().get(1..).unwrap_or_default();
    key.bytes().zip(next).fold(false, |any, (a, b)| any | ((a == b'.') & (*b == b'.')))
}
