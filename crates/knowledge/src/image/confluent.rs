//! Confluent's images: `cp-kafka`, `cp-server` and `confluent-local`.
//!
//! From confluentinc/kafka-images, branches 7.4.x to 8.1.x: `configure` and `configureDefaults` in
//! `include/etc/confluent/docker`, `kafka.properties.template` and `kafka-propertiesSpec.json`.

use super::Family;
use super::apache::{everywhere, key_stores};
use super::contents::{ConfigFolder, ImageContents, USUAL};
use super::facts::{ImageFacts, WrittenFolders};
use super::java::ImageJvm;
use super::required_variables::{CONTROLLER_SECRETS, EVER, FIRST, RequiredVariable, RequiredWhen, SECRETS};
use super::start::{EntrypointRun, MissingId, PropertyWriter};
use super::storage::{DataFolder, DataKind, EntrypointFormatting};
use super::tools::ToolPaths;
use super::variable::{FOR_SCRIPTS, dotted, escaped};
use crate::kafka::version::{NamedReleases, VersionSet};
use kraftlint_reading::by_name;
use kraftlint_reading::text::Text;

pub(super) const KAFKA: ImageFacts = ImageFacts {
    family: Family::Confluent,
    name: "confluent",
    title: "cp-kafka",
    official: &[("confluentinc", "cp-kafka"), ("confluentinc", "cp-enterprise-kafka")],
    others: &[("*", "cp-kafka"), ("*", "cp-enterprise-kafka")],
    release: |image| NamedReleases::parse_confluent(image.version()),
    unnamed: |image| match image.name {
        // Without a tag, it is the last one that was released, long before cp-server replaced it in 4.0.
        "cp-enterprise-kafka" => VersionSet::all(),
        _ if image.is_latest() => VersionSet::since((4, 0, 0)),
        _ => VersionSet::all(),
    },
    prefix: Some("KAFKA_"),
    property,
    variable: escaped,
    demands: &[&DEMANDS, &SECRETS],
    refused_variables: &REFUSED,
    refuses_advertised_on_controller: || VersionSet::since((3, 4, 0)),
    start,
    entrypoint: &["/etc/confluent/docker/launch", "/etc/confluent/docker/run"],
    whole_entrypoint: Some("/etc/confluent/docker/run"),
    script_folders: &["/etc/confluent"],
    has_no_kraft_defaults: true,
    opens_only_kafkas_ports: true,
    writes_no_jaas_file: true,
    ignores_other_files: true,
    written_folders: Some(WrittenFolders { config: "/etc/kafka", logs: "/var/log/kafka" }),
    data: Some(DataFolder { folder: "/var/lib/kafka/data", user: CONTENTS.user, kind: DataKind::Volume }),
    formatting: EntrypointFormatting::Plain,
    tools: ToolPaths {
        folder: None,
        suffix: "",
        is_wrong: |program| by_name::is_sh(program),
        shared_title: Some("Confluent's images"),
    },
    java: ImageJvm {
        oldest_since_kafka_3: 11,
        has_usual_heap: true,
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
    official: &[("confluentinc", "cp-server")],
    others: &[("*", "cp-server")],
    property: property_of_server,
    demands: &[&DEMANDS, &SECRETS, &CONTROLLER_SECRETS],
    start: start_server,
    has_own_keys: true,
    has_only_kafkas_classes: false,
    has_only_kafkas_connectors: false,
    ..KAFKA
};

pub(super) const LOCAL: ImageFacts = ImageFacts {
    family: Family::ConfluentLocal,
    name: "confluent-local",
    title: "confluent-local",
    official: &[("confluentinc", "confluent-local")],
    others: &[("*", "confluent-local")],
    property: property_of_local,
    demands: &[],
    refused_variables: &[],
    refuses_advertised_on_controller: || VersionSet::NONE,
    start: start_local,
    has_built_in_id: true,
    has_no_kraft_defaults: false,
    opens_only_kafkas_ports: false,
    writes_no_jaas_file: false,
    tools: ToolPaths { suffix: "", ..ToolPaths::UNKNOWN },
    java: ImageJvm { reads_jmx_variables: false, log_folder: None, ..KAFKA.java },
    has_own_keys: true,
    has_only_kafkas_classes: false,
    has_only_kafkas_connectors: false,
    package_managers: &[],
    contents: |_, _| Some(&CONTENTS_OF_LOCAL),
    ..KAFKA
};

/// confluentinc/kafka-images `kafka/Dockerfile.ubi*`, `server/Dockerfile.ubi*`; confluentinc/common-docker `base*/Dockerfile.ubi*`; 7.0
/// to 8.3. 8.1 is based on a smaller image, 8.3 on an even smaller one.
const CONTENTS: ImageContents = ImageContents {
    user: 1000,
    folders: &[
        "/var/lib/kafka",
        "/var/lib/kafka/data",
        "/etc/kafka",
        "/etc/kafka/secrets",
        "/var/log/kafka",
        "/home/appuser",
        "/tmp",
    ],
    data: Some("/var/lib/kafka/data"),
    programs: &[],
    sh_is_bash: true,
    config: Some(ConfigFolder { folder: "/etc/kafka", owner: 1000, group: 0 }),
    missing: &[
        (FIRST, &["netstat", "ss"]),
        ((4, 1, 0), &["nc", "wget", "jps", "cub", "dub"]),
        ((4, 3, 0), &["curl"]),
    ],
    ..USUAL
};

/// confluentinc/kafka-images `local/Dockerfile.ubi*`, 7.4 to 8.3.
const CONTENTS_OF_LOCAL: ImageContents = ImageContents {
    missing: &[(FIRST, &["nc", "wget", "netstat", "ss", "jps", "cub", "dub"]), ((4, 3, 0), &["curl"])],
    ..CONTENTS
};

pub(super) const DATA: (&str, &str) = ("KAFKA_LOG_DIRS", "/var/lib/kafka/data");

/// The cluster id that confluent-local gives to every container without one.
pub(super) const CLUSTER_ID_OF_LOCAL: &str = "4L6g3nShT-eMCtK--X86sw";

/// From `configureDefaults` of confluent-local, without those of the REST proxy.
pub(super) const DEFAULTS_OF_LOCAL: [(&str, &str); 13] = [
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

/// Variables at which the entrypoint stops, with the names that it uses for them.
pub(super) const REFUSED: [(&str, &str); 4] = [
    ("KAFKA_ADVERTISED_PORT", "advertised.port"),
    ("KAFKA_ADVERTISED_HOST", "advertised.host"),
    ("KAFKA_HOST", "host"),
    ("KAFKA_PORT", "port"),
];

fn start(s: &mut EntrypointRun<'_>) {
    cluster_id(s);
    s.defaults(&[DATA]);
    // Since 8.0, it keeps the empty variable.
    if !s.versions.within(VersionSet::since((4, 0, 0))) {
        unset_advertised(s);
    }
    derive_listeners(s);
    if advertises_tls(s) {
        key_stores(s);
    }
    write(s, property);
}

fn start_server(s: &mut EntrypointRun<'_>) {
    cluster_id(s);
    s.defaults(&[DATA, ("KAFKA_CONFLUENT_BALANCER_ENABLE", "true")]);
    unset_advertised(s);
    derive_listeners(s);
    let map = s.filled("KAFKA_LISTENER_SECURITY_PROTOCOL_MAP").map_or("", Text::as_str);
    let maps_tls = s.versions.within(VersionSet::since((4, 0, 0)))
        && s.filled("KAFKA_PROCESS_ROLES").is_some()
        && ["CONTROLLER:SSL", "CONTROLLER:SASL_SSL"].iter().any(|entry| map.contains(entry));
    if maps_tls || advertises_tls(s) {
        key_stores(s);
    }
    write(s, property_of_server);
}

fn start_local(s: &mut EntrypointRun<'_>) {
    s.out.is_server = true;
    s.cluster_id_or(CLUSTER_ID_OF_LOCAL);
    for (name, value) in DEFAULTS_OF_LOCAL {
        if s.filled(name).is_none() {
            let value = Text::decoded(value, s.anchor);
            s.set(name, if name == "KAFKA_LOG_DIRS" { value } else { s.fallback(value) });
        }
    }
    unset_advertised(s);
    if advertises_tls(s) {
        key_stores(s);
    }
    s.write(PropertyWriter::Lines, property_of_local);
    s.note_more_variables();
}

fn cluster_id(s: &mut EntrypointRun<'_>) {
    // Up to 7.3, the images did not format at all.
    if !s.cluster_id() && s.versions.within(VersionSet::since((3, 4, 0))) {
        // From 8.1 on, the scripts only look whether the variable exists, and the image sets it to nothing.
        let passes = s.versions.meets(VersionSet::since((4, 1, 0)));
        s.out.missing_id = if passes { MissingId::Empty } else { MissingId::Refused };
    }
}

/// True for a node that is only a controller. The images do not support roles before 7.4.
fn is_controller(s: &EntrypointRun<'_>) -> bool {
    s.filled("KAFKA_PROCESS_ROLES").is_some_and(|r| r.as_str() == "controller")
        && !s.versions.within(VersionSet::before((3, 4, 0)))
}

fn unset_advertised(s: &mut EntrypointRun<'_>) {
    if is_controller(s) && s.filled("KAFKA_ADVERTISED_LISTENERS").is_none() {
        s.unset("KAFKA_ADVERTISED_LISTENERS");
    }
}

fn derive_listeners(s: &mut EntrypointRun<'_>) {
    if is_controller(s) || s.filled("KAFKA_LISTENERS").is_some() {
        return;
    }
    let Some(advertised) = s.filled("KAFKA_ADVERTISED_LISTENERS") else { return };
    // `ub listeners`, used since 8.1, converts it differently, and the result is not known for certain.
    let is_by_tool = s.versions.meets(VersionSet::since((4, 1, 0)));
    let listeners = if is_by_tool { Text::hole(advertised.span()) } else { everywhere(advertised) };
    s.set("KAFKA_LISTENERS", s.fallback(listeners));
}

fn advertises_tls(s: &EntrypointRun<'_>) -> bool {
    s.filled("KAFKA_ADVERTISED_LISTENERS").is_some_and(|a| a.as_str().contains("SSL://"))
}

fn write(s: &mut EntrypointRun<'_>, property: fn(&str, VersionSet) -> Option<String>) {
    s.write(
        if has_spaced_lines(s.versions) { PropertyWriter::SpacedLines } else { PropertyWriter::Lines },
        property,
    );
    s.note_more_variables();
}

/// The Go templates of 8.1 and later write a blank line after each property.
pub(super) fn has_spaced_lines(versions: VersionSet) -> bool {
    versions.within(VersionSet::since((4, 1, 0)))
}

fn property(name: &str, versions: VersionSet) -> Option<String> {
    let is_go = versions.within(VersionSet::since((4, 1, 0)));
    if let Some(rest) = name.strip_prefix("CONFLUENT_SUPPORT_") {
        return Some(format!("confluent.support.{}", key(rest, is_go)));
    }
    let rest = name.strip_prefix("KAFKA_")?;
    // Up to 8.0, a comma is missing between the last two, so neither is in the list.
    if FOR_SCRIPTS.contains(&rest) || is_go && matches!(rest, "HEAP_OPTS" | "LOG4J_OPTS") {
        return None;
    }
    Some(excepted(rest, versions).unwrap_or_else(|| key(rest, is_go)))
}

fn property_of_server(name: &str, versions: VersionSet) -> Option<String> {
    let is_go = versions.within(VersionSet::since((4, 1, 0)));
    match name.strip_prefix("CONFLUENT_METRICS_") {
        Some(rest) => Some(format!("confluent.metrics.{}", key(rest, is_go))),
        None => property(name, versions),
    }
}

/// confluent-local always uses `ub`.
fn property_of_local(name: &str, versions: VersionSet) -> Option<String> {
    // Its list has the prefixes without an underscore, and skips one more character.
    let rest = match name {
        _ if name.starts_with("KAFKA") => name.get(6..)?,
        _ if name.starts_with("CONFLUENT") => name,
        _ => return None,
    };
    let is_left_out =
        FOR_SCRIPTS.contains(&rest) || matches!(rest, "HEAP_OPT" | "LOG4J_OPTS") || rest.starts_with("REST_");
    (!is_left_out).then(|| excepted(rest, versions).unwrap_or_else(|| key(rest, true)))
}

/// The only exception, in the 7.x images.
fn excepted(rest: &str, versions: VersionSet) -> Option<String> {
    (rest == "ZOOKEEPER_CLIENT_CNXN_SOCKET" && versions.within(VersionSet::before((4, 0, 0))))
        .then(|| "zookeeper.clientCnxnSocket".to_owned())
}

/// The key in the rest of a name, as `dub` in Python converts it up to 8.0, and `ub` in Go since then.
fn key(rest: &str, is_go: bool) -> String {
    let is_plain = !is_go && !rest.contains("__") && !rest.starts_with('_') && !rest.ends_with('_');
    if is_plain { dotted(rest) } else { unescaped(&rest.to_lowercase(), is_go) }
}

/// Confluent's rule: a single underscore between other characters becomes a dot, `___` a dash, and `__` an
/// underscore. The Go tool (8.1 and later) looks at three characters at a time, so it keeps the underscore
/// after a one-letter word.
fn unescaped(rest: &str, go: bool) -> String {
    let chars: Vec<char> = rest.chars().collect();
    let at = |i: usize| chars.get(i).copied();
    let mut dotted = String::with_capacity(rest.len());
    let mut consumed = 0usize;
    for (i, c) in chars.iter().enumerate() {
        let single = *c == '_'
            && i.checked_sub(1).and_then(at).is_some_and(|p| p != '_')
            && at(i + 1).is_some_and(|n| n != '_');
        if single && !(go && consumed > i.saturating_sub(1) && consumed != 0) {
            dotted.push('.');
            consumed = i + 2;
        } else {
            dotted.push(*c);
        }
    }
    dotted.replace("___", "-").replace("__", "_")
}

pub(super) const DEMANDS: [RequiredVariable; 4] = [
    RequiredVariable {
        from: (4, 0, 0),
        until: EVER,
        when: RequiredWhen::Always,
        variable: "KAFKA_PROCESS_ROLES",
        others: &[],
        key: "process.roles",
    },
    RequiredVariable {
        from: (3, 4, 0),
        until: (4, 0, 0),
        when: RequiredWhen::Always,
        variable: "KAFKA_PROCESS_ROLES",
        others: &["KAFKA_ZOOKEEPER_CONNECT"],
        key: "process.roles",
    },
    RequiredVariable {
        from: (3, 4, 0),
        // Since 8.1, the image sets it to an empty string, and the new tool only checks that it exists.
        until: (4, 1, 0),
        when: RequiredWhen::NotController,
        variable: "KAFKA_ADVERTISED_LISTENERS",
        others: &[],
        key: "advertised.listeners",
    },
    RequiredVariable {
        // `ub listeners` derives it from the advertised listeners without their protocols, and Kafka rejects
        // `kafka:9092`.
        from: (4, 1, 0),
        until: EVER,
        when: RequiredWhen::NotController,
        variable: "KAFKA_LISTENERS",
        others: &[],
        key: "listeners",
    },
];
