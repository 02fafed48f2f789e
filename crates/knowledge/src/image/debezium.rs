//! `debezium/kafka`.
//!
//! From debezium/container-images, `kafka/2.7` to `kafka/3.7`.

use super::Family;
use super::contents::{DEFAULT_CONTENTS, ImageContents};
use super::facts::ImageFacts;
use super::java::ImageJvm;
use super::reference::ImageReference;
use super::required_variables::FIRST_RELEASE;
use super::sample_settings::default_file;
use super::start::{EntrypointRun, PropertyWriter};
use super::storage::{DataFolder, DataKind, LogDirs};
use super::tools::ToolPaths;
use super::variable::to_unescaped_name;
use super::wurstmeister::property_for_variable;
use crate::kafka::version::{NamedReleases, VersionSet};
use crate::version_number;
use kraftlint_reading::gap::GapCause;
use kraftlint_reading::text::Text;

pub(super) const KAFKA: ImageFacts = ImageFacts {
    family: Family::Debezium,
    name: "debezium",
    title: "debezium/kafka",
    official_repositories: &[("debezium", "kafka")],
    release_of_tag: bundled_kafka_release,
    prefix: Some("KAFKA_"),
    variable_to_key: property_for_variable,
    key_to_variable: |key| to_unescaped_name("KAFKA_", key),
    log_dirs_variable: "KAFKA_DATA",
    simulate_entrypoint: start,
    command_starts_server: |word| match word {
        "start" => Some(true),
        "watch-topic" | "create-topic" | "list-topics" => Some(false),
        _ => None,
    },
    entrypoint_scripts: &["docker-entrypoint.sh"],
    starts_from_sample: true,
    binds_own_address_without: Some(&["KAFKA_LISTENERS", "HOST_NAME", "KAFKA_HOST_NAME"]),
    data_folder: Some(DataFolder { folder: "/kafka/data", user: CONTENTS.user, kind: DataKind::Volume }),
    log_dirs: LogDirs::Overwritten,
    tools: ToolPaths::in_folder("/kafka/bin/"),
    // The variable HEAP_OPTS also sets the heap, so KAFKA_HEAP_OPTS alone does not decide it.
    java: ImageJvm { oldest_since_kafka_3: 11, ..ImageJvm::UNKNOWN },
    contents: |_, _| Some(&CONTENTS),
    ..ImageFacts::NONE
};

/// debezium/container-images `kafka/*/Dockerfile`, 2.7 to 3.7.
const CONTENTS: ImageContents = ImageContents {
    user: 1001,
    writable_folders: &["/kafka", "/kafka/data", "/kafka/logs", "/kafka/config", "/tmp"],
    data_folder: Some("/kafka/data"),
    program_folders: &["/kafka"],
    sh_is_bash: true,
    missing_tools: &[(FIRST_RELEASE, &["nc", "wget", "netstat"])],
    ..DEFAULT_CONTENTS
};

/// The cluster id that images of Debezium 3.2 and later give to every container without one.
const CLUSTER_ID: &str = "ldlg5yhkQeWtnUrZrC6edg";

/// The mode in which the entrypoint starts a node.
#[derive(Clone, Copy, PartialEq, Eq)]
enum StartMode {
    Kraft,
    ZooKeeper,
    /// The image may contain releases that choose differently.
    DependsOnRelease,
}

/// Simulates the entrypoint, which edits one of Kafka's sample files. Records a gap if the settings of that sample are unknown.
fn start(run: &mut EntrypointRun<'_>) {
    if run.versions.is_subset_of(VersionSet::since((4, 0, 0))) {
        run.read_cluster_id_or(CLUSTER_ID);
    } else {
        run.read_cluster_id();
    }

    let mode = start_mode(run);
    configure(run, mode);
    let has_known_sample =
        mode == StartMode::Kraft && is_single_combined_node(run) && run.variables_gap.is_none();
    run.write(PropertyWriter::Lines, property_for_variable);
    // The sample file provides the settings that no variable has set.
    if has_known_sample {
        let mut sample = default_file(run.versions);
        sample.retain(|(key, _)| run.result.settings.get(key).is_none());
        run.add_file(&sample);
    }

    run.result.is_server |= mode == StartMode::Kraft;
    if mode != StartMode::ZooKeeper && !has_known_sample {
        run.note_gap(
            run.anchor,
            GapCause::FileInImage,
            "the image has its own server.properties, which kraftlint cannot read",
        );
    }
    run.note_variables_gap();
}

/// Returns `true` for a combined node with known listeners that is the only voter. Only then are the sample's settings known, because
/// the samples of different releases differ in how a node finds other nodes.
fn is_single_combined_node(run: &EntrypointRun<'_>) -> bool {
    let voters = run.non_empty("KAFKA_CONTROLLER_QUORUM_VOTERS").and_then(Text::known_str);
    voters.is_some_and(|list| !list.contains(','))
        && run.non_empty("KAFKA_LISTENERS").and_then(Text::known_str).is_some()
        && run.non_empty("NODE_ROLE").is_none_or(|role| role.as_str() == "combined")
}

/// Returns the node's mode. It is always KRaft since Debezium 3.2, which has Kafka 4.0, and before that only with a CLUSTER_ID.
fn start_mode(run: &EntrypointRun<'_>) -> StartMode {
    let since_4 = VersionSet::since((4, 0, 0));
    if run.non_empty("CLUSTER_ID").is_some() || run.versions.is_subset_of(since_4) {
        return StartMode::Kraft;
    }
    if run.versions.intersects(since_4) { StartMode::DependsOnRelease } else { StartMode::ZooKeeper }
}

/// Sets and unsets the `KAFKA_…` variables as the script does before it writes Kafka's file.
fn configure(run: &mut EntrypointRun<'_>, mode: StartMode) {
    const NOT_SETTINGS: [&str; 5] = [
        "KAFKA_PORT",
        "KAFKA_HOST_NAME",
        "KAFKA_ADVERTISED_PORT",
        "KAFKA_ADVERTISED_HOST_NAME",
        "KAFKA_DATA",
    ];

    set_id_and_data_folder(run);
    match mode {
        StartMode::Kraft if run.non_empty("KAFKA_PROCESS_ROLES").is_none() => {
            run.set("KAFKA_PROCESS_ROLES", roles_of_sample(run));
        }
        StartMode::ZooKeeper => {
            // Without ZOOKEEPER_CONNECT, the script uses the address of a linked container.
            let address =
                run.non_empty("ZOOKEEPER_CONNECT").cloned().unwrap_or_else(|| Text::hole(run.anchor));
            run.set("KAFKA_ZOOKEEPER_CONNECT", address);
        }
        _ => {}
    }
    // The default listeners contain the container's own address, which is unknown.
    for name in ["KAFKA_LISTENERS", "KAFKA_ADVERTISED_LISTENERS"] {
        if run.non_empty(name).is_none() {
            run.set(name, Text::hole(run.anchor));
        }
    }
    for name in NOT_SETTINGS {
        run.unset(name);
    }
}

/// Takes the id from NODE_ID or BROKER_ID, and puts the data in `$KAFKA_DATA/<id>`. This overrides the user's KAFKA_NODE_ID,
/// KAFKA_BROKER_ID and KAFKA_LOG_DIRS.
fn set_id_and_data_folder(run: &mut EntrypointRun<'_>) {
    let given_id = run.non_empty("NODE_ID").or_else(|| run.non_empty("BROKER_ID"));
    let id = given_id.cloned().unwrap_or_else(|| Text::decoded("1", run.anchor));
    let mut data = Text::empty_at(id.span());
    match run.non_empty("KAFKA_DATA") {
        Some(folder) => data.push(folder.slice()),
        None => data.push_decoded("/kafka/data", id.span()),
    }
    data.push_decoded("/", id.span());
    data.push(id.slice());
    let id = if given_id.is_some() { id } else { run.default_or_unknown(id) };
    run.set("KAFKA_NODE_ID", id.clone());
    run.set("KAFKA_BROKER_ID", id);
    run.set("KAFKA_LOG_DIRS", data);
}

/// Returns the `process.roles` of the sample file that NODE_ROLE selects.
fn roles_of_sample(run: &EntrypointRun<'_>) -> Text {
    let Some(role) = run.non_empty("NODE_ROLE") else {
        return run.default_or_unknown(Text::decoded("broker,controller", run.anchor));
    };
    if role.slice().has_hole() {
        return Text::hole(role.span());
    }
    let roles = match role.as_str() {
        single @ ("broker" | "controller") => single,
        _ => "broker,controller",
    };
    Text::decoded(roles, role.span())
}

/// Maps Debezium's version, which is in the tag, to the Kafka release in the image.
fn bundled_kafka_release(image: &ImageReference<'_>) -> Option<NamedReleases> {
    let kafka = match version_number::major_minor(image.version())? {
        (0, _) | (1, 0..=7) => return Some(NamedReleases::before_catalog()),
        (1, _) | (2, 0..=6) => "3.0..3.7",
        (2, _) => "3.7",
        (3, 0..=1) => "3.9",
        (3, 2) => "4.0",
        (3, 3..=4) => "4.1",
        (3, 5) => "4.2",
        (3, 6..=7) => "4.3",
        // Later images have later releases.
        _ => return Some(NamedReleases::of(VersionSet::since((4, 3, 0)))),
    };
    Some(NamedReleases::of(VersionSet::parse_range(kafka)))
}
