//! Confluent's images: `cp-kafka`, `cp-server` and `confluent-local`.
//!
//! From confluentinc/kafka-images, branches 7.4.x to 8.1.x: `configure` and `configureDefaults` in
//! `include/etc/confluent/docker`, `kafka.properties.template` and `kafka-propertiesSpec.json`.

use super::Family;
use super::apache::{set_key_stores, with_wildcard_hosts};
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
        // The `latest` tag of this image was released long before Kafka 4.0, and cp-server has replaced it.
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
const REFUSED: [(&str, &str); 4] = [
    ("KAFKA_ADVERTISED_PORT", "advertised.port"),
    ("KAFKA_ADVERTISED_HOST", "advertised.host"),
    ("KAFKA_HOST", "host"),
    ("KAFKA_PORT", "port"),
];

fn start(run: &mut EntrypointRun<'_>) {
    cluster_id(run);
    run.set_defaults(&[DEFAULT_LOG_DIRS]);
    // Since 8.0, cp-kafka keeps an empty KAFKA_ADVERTISED_LISTENERS.
    if !run.versions.within(VersionSet::since((4, 0, 0))) {
        unset_empty_advertised_listeners(run);
    }
    derive_listeners(run);
    if advertises_tls(run) {
        set_key_stores(run);
    }
    write(run, property);
}

fn start_server(run: &mut EntrypointRun<'_>) {
    cluster_id(run);
    run.set_defaults(&[DEFAULT_LOG_DIRS, ("KAFKA_CONFLUENT_BALANCER_ENABLE", "true")]);
    unset_empty_advertised_listeners(run);
    derive_listeners(run);
    let map = run.non_empty("KAFKA_LISTENER_SECURITY_PROTOCOL_MAP").map_or("", Text::as_str);
    let has_controller_tls = run.versions.within(VersionSet::since((4, 0, 0)))
        && run.non_empty("KAFKA_PROCESS_ROLES").is_some()
        && ["CONTROLLER:SSL", "CONTROLLER:SASL_SSL"].iter().any(|entry| map.contains(entry));
    if has_controller_tls || advertises_tls(run) {
        set_key_stores(run);
    }
    write(run, property_of_server);
}

fn start_local(run: &mut EntrypointRun<'_>) {
    run.out.is_server = true;
    run.cluster_id_or(CLUSTER_ID_OF_LOCAL);
    for (name, value) in DEFAULTS_OF_LOCAL {
        if run.non_empty(name).is_none() {
            let value = Text::decoded(value, run.anchor);
            // The data directory stays known even if the container may receive more variables.
            run.set(name, if name == "KAFKA_LOG_DIRS" { value } else { run.fallback(value) });
        }
    }
    unset_empty_advertised_listeners(run);
    if advertises_tls(run) {
        set_key_stores(run);
    }
    run.write(PropertyWriter::Lines, property_of_local);
    run.note_more_variables();
}

fn cluster_id(run: &mut EntrypointRun<'_>) {
    // Up to 7.3, the images did not format at all.
    if !run.cluster_id() && run.versions.within(VersionSet::since((3, 4, 0))) {
        // From 8.1 on, the scripts only check that the variable exists, and the image sets it to an empty string.
        let may_accept_empty = run.versions.meets(VersionSet::since((4, 1, 0)));
        run.out.missing_id = if may_accept_empty { MissingId::Empty } else { MissingId::Refused };
    }
}

/// True for a node that is only a controller. The images do not support roles before 7.4.
fn is_controller(run: &EntrypointRun<'_>) -> bool {
    run.non_empty("KAFKA_PROCESS_ROLES").is_some_and(|r| r.as_str() == "controller")
        && !run.versions.within(VersionSet::before((3, 4, 0)))
}

fn unset_empty_advertised_listeners(run: &mut EntrypointRun<'_>) {
    if is_controller(run) && run.non_empty("KAFKA_ADVERTISED_LISTENERS").is_none() {
        run.unset("KAFKA_ADVERTISED_LISTENERS");
    }
}

fn derive_listeners(run: &mut EntrypointRun<'_>) {
    if is_controller(run) || run.non_empty("KAFKA_LISTENERS").is_some() {
        return;
    }
    let Some(advertised) = run.non_empty("KAFKA_ADVERTISED_LISTENERS") else { return };
    // `ub listeners`, used since 8.1, converts the advertised listeners differently, and its result is not known for certain.
    let may_use_ub = run.versions.meets(VersionSet::since((4, 1, 0)));
    let listeners = if may_use_ub { Text::hole(advertised.span()) } else { with_wildcard_hosts(advertised) };
    run.set("KAFKA_LISTENERS", run.fallback(listeners));
}

fn advertises_tls(run: &EntrypointRun<'_>) -> bool {
    run.non_empty("KAFKA_ADVERTISED_LISTENERS").is_some_and(|a| a.as_str().contains("SSL://"))
}

fn write(run: &mut EntrypointRun<'_>, property: fn(&str, VersionSet) -> Option<String>) {
    let writer = match TemplateTool::of(run.versions) {
        TemplateTool::Dub => PropertyWriter::Lines,
        // The Go templates write a blank line after each property.
        TemplateTool::Ub => PropertyWriter::SpacedLines,
    };
    run.write(writer, property);
    run.note_more_variables();
}

/// The program that renders Kafka's configuration from the variables.
#[derive(Clone, Copy, PartialEq, Eq)]
enum TemplateTool {
    /// `dub`, written in Python: up to 8.0.
    Dub,
    /// `ub`, written in Go: since 8.1, and always in confluent-local.
    Ub,
}

impl TemplateTool {
    /// The tool of cp-kafka and cp-server. `Dub` unless all of `versions` have `ub`.
    fn of(versions: VersionSet) -> TemplateTool {
        if versions.within(VersionSet::since((4, 1, 0))) { TemplateTool::Ub } else { TemplateTool::Dub }
    }
}

fn property(name: &str, versions: VersionSet) -> Option<String> {
    let tool = TemplateTool::of(versions);
    if let Some(rest) = name.strip_prefix("CONFLUENT_SUPPORT_") {
        return Some(format!("confluent.support.{}", key(rest, tool)));
    }
    let rest = name.strip_prefix("KAFKA_")?;
    // Up to 8.0, the list of exclusions lacks the comma between HEAP_OPTS and LOG4J_OPTS, so both become properties.
    if FOR_SCRIPTS.contains(&rest) || (tool == TemplateTool::Ub && matches!(rest, "HEAP_OPTS" | "LOG4J_OPTS"))
    {
        return None;
    }
    Some(mixed_case_key(rest, versions).unwrap_or_else(|| key(rest, tool)))
}

fn property_of_server(name: &str, versions: VersionSet) -> Option<String> {
    match name.strip_prefix("CONFLUENT_METRICS_") {
        Some(rest) => Some(format!("confluent.metrics.{}", key(rest, TemplateTool::of(versions)))),
        None => property(name, versions),
    }
}

fn property_of_local(name: &str, versions: VersionSet) -> Option<String> {
    // confluent-local lists its prefixes without an underscore, and skips whichever character follows `KAFKA`.
    let rest = if name.starts_with("KAFKA") {
        name.get(6..)?
    } else if name.starts_with("CONFLUENT") {
        name
    } else {
        return None;
    };
    if FOR_SCRIPTS.contains(&rest) || matches!(rest, "HEAP_OPT" | "LOG4J_OPTS") || rest.starts_with("REST_") {
        return None;
    }
    Some(mixed_case_key(rest, versions).unwrap_or_else(|| key(rest, TemplateTool::Ub)))
}

/// Returns the one key with capital letters, which the images before 8.0 hard-code.
fn mixed_case_key(rest: &str, versions: VersionSet) -> Option<String> {
    (rest == "ZOOKEEPER_CLIENT_CNXN_SOCKET" && versions.within(VersionSet::before((4, 0, 0))))
        .then(|| "zookeeper.clientCnxnSocket".to_owned())
}

/// Converts `rest`, a variable name without its prefix, to a property key.
fn key(rest: &str, tool: TemplateTool) -> String {
    let is_plain =
        tool == TemplateTool::Dub && !rest.contains("__") && !rest.starts_with('_') && !rest.ends_with('_');
    if is_plain { dotted(rest) } else { unescaped(&rest.to_lowercase(), tool) }
}

/// Replaces a single underscore between other characters with a dot, `___` with a dash, and `__` with an underscore.
///
/// `ub` matches three characters at a time, without overlaps, so it keeps the underscore after a one-letter word: `a_b_c_d`
/// becomes `a.b_c.d`.
fn unescaped(rest: &str, tool: TemplateTool) -> String {
    let chars: Vec<char> = rest.chars().collect();
    let is_word_char = |index: usize| chars.get(index).is_some_and(|c| *c != '_');
    let mut dotted = String::with_capacity(rest.len());
    let mut match_end = 0;
    for (index, c) in chars.iter().enumerate() {
        let is_single_underscore =
            *c == '_' && index > 0 && is_word_char(index - 1) && is_word_char(index + 1);
        let overlaps_last_match = tool == TemplateTool::Ub && index <= match_end;
        if is_single_underscore && !overlaps_last_match {
            dotted.push('.');
            match_end = index + 2;
        } else {
            dotted.push(*c);
        }
    }
    dotted.replace("___", "-").replace("__", "_")
}

const DEMANDS: [RequiredVariable; 4] = [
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
        // Since 8.1, the image sets the variable to an empty string, and `ub` only checks that it exists.
        until: (4, 1, 0),
        when: RequiredWhen::NotController,
        variable: "KAFKA_ADVERTISED_LISTENERS",
        others: &[],
        key: "advertised.listeners",
    },
    RequiredVariable {
        // `ub listeners` derives the listeners from the advertised ones without their protocols, and Kafka rejects
        // `kafka:9092`.
        from: (4, 1, 0),
        until: EVER,
        when: RequiredWhen::NotController,
        variable: "KAFKA_LISTENERS",
        others: &[],
        key: "listeners",
    },
];
