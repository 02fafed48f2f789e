//! `debezium/kafka`.
//!
//! From debezium/container-images, `kafka/2.7` to `kafka/3.7`.

use super::Family;
use super::apache::default_file;
use super::contents::{ImageContents, USUAL};
use super::facts::ImageFacts;
use super::java::ImageJvm;
use super::reference::ImageReference;
use super::required_variables::FIRST;
use super::start::{EntrypointRun, PropertyWriter};
use super::storage::{DataFolder, DataKind, LogDirs};
use super::tools::ToolPaths;
use super::variable::plain;
use super::wurstmeister::property;
use crate::kafka::version::{NamedReleases, VersionSet};
use crate::version_number;
use kraftlint_reading::gap::GapCause;
use kraftlint_reading::text::Text;

pub(super) const KAFKA: ImageFacts = ImageFacts {
    family: Family::Debezium,
    name: "debezium",
    title: "debezium/kafka",
    official: &[("debezium", "kafka")],
    release,
    prefix: Some("KAFKA_"),
    property,
    variable: |key| plain("KAFKA_", key),
    log_dirs_variable: "KAFKA_DATA",
    start,
    command: |word| match word {
        "start" => Some(true),
        "watch-topic" | "create-topic" | "list-topics" => Some(false),
        _ => None,
    },
    entrypoint: &["docker-entrypoint.sh"],
    starts_from_sample: true,
    binds_own_address_without: Some(&["KAFKA_LISTENERS", "HOST_NAME", "KAFKA_HOST_NAME"]),
    data: Some(DataFolder { folder: "/kafka/data", user: CONTENTS.user, kind: DataKind::Volume }),
    log_dirs: LogDirs::Overwritten,
    tools: ToolPaths::in_folder("/kafka/bin/"),
    // The heap is not the usual one, because HEAP_OPTS sets it.
    java: ImageJvm { oldest_since_kafka_3: 11, ..ImageJvm::UNKNOWN },
    contents: |_, _| Some(&CONTENTS),
    ..ImageFacts::NONE
};

/// debezium/container-images `kafka/*/Dockerfile`, 2.7 to 3.7.
const CONTENTS: ImageContents = ImageContents {
    user: 1001,
    folders: &["/kafka", "/kafka/data", "/kafka/logs", "/kafka/config", "/tmp"],
    data: Some("/kafka/data"),
    programs: &["/kafka"],
    sh_is_bash: true,
    missing: &[(FIRST, &["nc", "wget", "netstat"])],
    ..USUAL
};

/// The cluster id that images of 3.2 and later give to every container without one.
const CLUSTER_ID: &str = "ldlg5yhkQeWtnUrZrC6edg";

fn start(s: &mut EntrypointRun<'_>) {
    if s.versions.within(VersionSet::since((4, 0, 0))) {
        s.cluster_id_or(CLUSTER_ID);
    } else {
        s.cluster_id();
    }
    let runs_kraft = runs_kraft(s);
    configure(s, runs_kraft);
    let has_known_sample = runs_kraft == Some(true) && is_alone(s) && s.more_variables.is_none();
    s.write(PropertyWriter::Lines, property);
    if has_known_sample {
        let mut sample = default_file(s.versions);
        sample.retain(|(key, _)| s.out.settings.get(key).is_none());
        s.add_file(&sample);
    }
    s.out.is_server |= runs_kraft == Some(true);
    if runs_kraft != Some(false) && !has_known_sample {
        s.note_gap(
            s.anchor,
            GapCause::FileInImage,
            "the image has its own server.properties, which kraftlint cannot read",
        );
    }
    s.note_more_variables();
}

/// Is it a combined node with known listeners, and the only voter? The samples of the releases differ in how a node finds others.
fn is_alone(s: &EntrypointRun<'_>) -> bool {
    let voters = s.filled("KAFKA_CONTROLLER_QUORUM_VOTERS").and_then(Text::known);
    voters.is_some_and(|list| !list.contains(','))
        && s.filled("KAFKA_LISTENERS").and_then(Text::known).is_some()
        && s.filled("NODE_ROLE").is_none_or(|role| role.as_str() == "combined")
}

/// Whether it starts in KRaft mode: always since Debezium 3.2, which has Kafka 4.0, and before that only with a CLUSTER_ID. `None`
/// if that depends on the release.
fn runs_kraft(s: &EntrypointRun<'_>) -> Option<bool> {
    let four = VersionSet::since((4, 0, 0));
    match s.filled("CLUSTER_ID").is_some() {
        true => Some(true),
        false if s.versions.within(four) => Some(true),
        false if !s.versions.meets(four) => Some(false),
        false => None,
    }
}

/// The script takes ids and directories from its own variables and ignores the `KAFKA_` ones.
fn configure(s: &mut EntrypointRun<'_>, runs_kraft: Option<bool>) {
    let written = s.filled("NODE_ID").or_else(|| s.filled("BROKER_ID"));
    let id = written.cloned().unwrap_or_else(|| Text::decoded("1", s.anchor));
    let mut data = Text::at(id.span());
    match s.filled("KAFKA_DATA") {
        Some(folder) => data.push(folder.slice()),
        None => data.push_decoded("/kafka/data", id.span()),
    }
    data.push_decoded("/", id.span());
    data.push(id.slice());
    let id = if written.is_some() { id } else { s.fallback(id) };
    s.set("KAFKA_NODE_ID", id.clone());
    s.set("KAFKA_BROKER_ID", id);
    s.set("KAFKA_LOG_DIRS", data);
    match runs_kraft {
        // The role selects a sample file of Kafka, which sets `process.roles`.
        Some(true) if s.filled("KAFKA_PROCESS_ROLES").is_none() => {
            let role = s.filled("NODE_ROLE");
            let only = role.map(Text::as_str).filter(|role| matches!(*role, "broker" | "controller"));
            let roles = match role {
                Some(role) if role.slice().has_hole() => Text::hole(role.span()),
                Some(role) => Text::decoded(only.unwrap_or("broker,controller"), role.span()),
                None => s.fallback(Text::decoded("broker,controller", s.anchor)),
            };
            s.set("KAFKA_PROCESS_ROLES", roles);
        }
        // Without the variable, it is the address of a linked container.
        Some(false) => {
            let address = s.filled("ZOOKEEPER_CONNECT").cloned().unwrap_or_else(|| Text::hole(s.anchor));
            s.set("KAFKA_ZOOKEEPER_CONNECT", address);
        }
        _ => {}
    }
    // These contain the container's own address.
    for name in ["KAFKA_LISTENERS", "KAFKA_ADVERTISED_LISTENERS"] {
        if s.filled(name).is_none() {
            s.set(name, Text::hole(s.anchor));
        }
    }
    let used = [
        "KAFKA_PORT",
        "KAFKA_HOST_NAME",
        "KAFKA_ADVERTISED_PORT",
        "KAFKA_ADVERTISED_HOST_NAME",
        "KAFKA_DATA",
    ];
    for name in used {
        s.unset(name);
    }
}

/// The tag has Debezium's version.
fn release(image: &ImageReference<'_>) -> Option<NamedReleases> {
    let kafka = match version_number::major_minor(image.version())? {
        (0, _) | (1, 0..=7) => return Some(NamedReleases::early()),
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
