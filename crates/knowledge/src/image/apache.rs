//! `apache/kafka` and `apache/kafka-native`.
//!
//! From `docker/resources/common-scripts/configure` and `configureDefaults` of apache/kafka (unchanged since 3.7), and from
//! `KafkaDockerWrapper`.

use super::Family;
use super::contents::{ConfigFolder, ImageContents, USUAL};
use super::facts::{ImageFacts, WrittenFolders};
use super::java::ImageJvm;
use super::required_variables::{FIRST, SECRETS};
use super::start::{EntrypointRun, PropertyWriter};
use super::storage::{DataFolder, DataKind, EntrypointFormatting, LogDirs};
use super::tools::ToolPaths;
use super::variable::{FOR_SCRIPTS, dotted, escaped};
use crate::kafka::version::VersionSet;
use kraftlint_reading::by_name;
use kraftlint_reading::text::Text;

pub(super) const KAFKA: ImageFacts = ImageFacts {
    family: Family::Apache,
    name: "apache",
    title: "apache/kafka",
    official: &[("apache", "kafka")],
    others: &[("*", "automq")],
    release: |image| image.kafka_release(),
    // `latest` has been 4.0 or later since March 2025. The first image is 3.7.0.
    unnamed: |image| VersionSet::since(if image.is_latest() { (4, 0, 0) } else { (3, 7, 0) }),
    prefix: Some("KAFKA_"),
    property,
    variable: escaped,
    demands: &[&SECRETS],
    refuses_advertised_on_controller: VersionSet::all,
    start,
    entrypoint: &["/etc/kafka/docker/launch", "/etc/kafka/docker/run", "/__cacert_entrypoint.sh"],
    whole_entrypoint: Some("/etc/kafka/docker/run"),
    script_folders: &["/etc/kafka/docker"],
    has_built_in_id: true,
    has_no_kraft_defaults: true,
    opens_only_kafkas_ports: true,
    writes_no_jaas_file: true,
    config_files: &["/mnt/shared/config/server.properties"],
    default_file: Some("/etc/kafka/docker/server.properties"),
    ignores_other_files: true,
    written_folders: Some(WrittenFolders { config: "/opt/kafka/config", logs: "/opt/kafka/logs" }),
    data: Some(DATA),
    log_dirs: LogDirs::KafkasDefault,
    formatting: EntrypointFormatting::Plain,
    tools: ToolPaths {
        is_wrong: |program| {
            !program.contains('/') || program.starts_with("/opt/kafka/") && !by_name::is_sh(program)
        },
        ..ToolPaths::in_folder("/opt/kafka/bin/")
    },
    java: ImageJvm {
        oldest: 17,
        has_usual_heap: true,
        chooses_collector: true,
        reads_jmx_variables: true,
        log_folder: Some("/opt/kafka/logs"),
        ..ImageJvm::UNKNOWN
    },
    has_only_kafkas_classes: true,
    has_only_kafkas_connectors: true,
    user_name: Some("appuser"),
    package_managers: &["apk"],
    contents: |image, _| (image.space == "apache").then_some(&CONTENTS),
    ..ImageFacts::NONE
};

pub(super) const NATIVE: ImageFacts = ImageFacts {
    family: Family::ApacheNative,
    name: "apache-native",
    title: "apache/kafka-native",
    // Other vendors have images of that name with different defaults.
    official: &[("apache", "kafka-native")],
    others: &[],
    data: Some(DataFolder { kind: DataKind::Absent, ..DATA }),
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
    folders: &[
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
    data: Some("/var/lib/kafka/data"),
    config: Some(ConfigFolder { folder: "/opt/kafka/config", owner: 1000, group: 1000 }),
    missing: &[(FIRST, &["curl", "ss", "jps"])],
    ..USUAL
};

/// apache/kafka `docker/native/Dockerfile`, 3.8 to 4.1.
const CONTENTS_OF_NATIVE: ImageContents = ImageContents {
    user: 1000,
    folders: &[
        "/etc/kafka",
        "/etc/kafka/secrets",
        "/mnt/shared/config",
        "/opt/kafka",
        "/opt/kafka/config",
        "/home/appuser",
        "/tmp",
    ],
    config: Some(ConfigFolder { folder: "/opt/kafka/config", owner: 1000, group: 0 }),
    missing: &[(FIRST, &["curl", "ss", "jps", "java"])],
    ..USUAL
};

/// The cluster id that `configureDefaults` gives to every container without one.
pub const CLUSTER_ID: &str = "5L6g3nShT-eMCtK--X86sw";

fn start(run: &mut EntrypointRun<'_>) {
    // A blank file is treated as missing.
    run.out.is_server &= !run.has_blank_file;
    run.cluster_id_or(CLUSTER_ID);
    configure(run);
    run.write(PropertyWriter::Lines, property);
    run.note_more_variables();
    // Without any setting from the user, the image uses its default file.
    if !run.out.is_server && run.out.incomplete.is_none() {
        run.out.is_server = true;
        run.add_file(&default_file(run.versions));
    }
}

/// Follows the `configure` script, which derives the listeners and key stores from the advertised listeners.
fn configure(run: &mut EntrypointRun<'_>) {
    let advertised = run.non_empty("KAFKA_ADVERTISED_LISTENERS");
    let is_controller = run.non_empty("KAFKA_PROCESS_ROLES").is_some_and(|r| r.as_str() == "controller");
    match advertised {
        None if is_controller => run.unset("KAFKA_ADVERTISED_LISTENERS"),
        Some(advertised) if !is_controller && run.non_empty("KAFKA_LISTENERS").is_none() => {
            run.set("KAFKA_LISTENERS", run.fallback(with_wildcard_hosts(advertised)));
        }
        _ => {}
    }
    if advertised.is_some_and(|a| a.as_str().contains("SSL://")) {
        set_key_stores(run);
    }
}

/// Converts a variable name to a property key, as `KafkaDockerWrapper` does.
// RENAME property_for_variable
pub(super) fn property(name: &str, versions: VersionSet) -> Option<String> {
    let rest = name.strip_prefix("KAFKA_")?;
    let is_excluded = match rest {
        "LOG4J_OPTS" | "JMX_HOSTNAME" => true,
        // 3.7.0 has KAFKA_HEAP_OPT in its list, without the S.
        "HEAP_OPTS" => !versions.within(VersionSet::before((3, 7, 1))),
        "HEAP_OPT" => versions.within(VersionSet::before((3, 7, 1))),
        _ => FOR_SCRIPTS.contains(&rest),
    };
    if is_excluded {
        return None;
    }
    // Before 4.0, every `KAFKA_` in the name was removed (KAFKA-17911).
    let is_before_4 = versions.within(VersionSet::before((4, 0, 0)));
    let rest = if is_before_4 && rest.contains('K') && rest.contains("KAFKA_") {
        &rest.replace("KAFKA_", "")
    } else {
        rest
    };
    let key = dotted(rest);
    Some(if has_two_dots(&key) { key.replace("...", "-").replace("..", "_") } else { key })
}

/// Like `key.contains("..")`, which takes ten times as long on short strings.
fn has_two_dots(key: &str) -> bool {
    let next = key.as_bytes().get(1..).unwrap_or_default();
    key.bytes().zip(next).fold(false, |any, (a, b)| any | (a == b'.') & (*b == b'.'))
}

/// The file that the image uses if neither variables nor mounted files configure it: `config/kraft/server.properties` in 3.7 to
/// 3.9, `docker/server.properties` since 4.0.
pub(super) fn default_file(versions: VersionSet) -> Vec<(&'static str, &'static str)> {
    let is_since_4 = versions.within(VersionSet::since((4, 0, 0)));
    let is_3_9 = versions.within(VersionSet::minor(3, 9));
    let mut file = vec![
        ("process.roles", "broker,controller"),
        ("node.id", "1"),
        ("controller.quorum.voters", "1@localhost:9093"),
        ("listeners", "PLAINTEXT://:9092,CONTROLLER://:9093"),
        ("inter.broker.listener.name", "PLAINTEXT"),
        (
            "advertised.listeners",
            if is_3_9 {
                "PLAINTEXT://localhost:9092,CONTROLLER://localhost:9093"
            } else {
                "PLAINTEXT://localhost:9092"
            },
        ),
        ("controller.listener.names", "CONTROLLER"),
        (
            "listener.security.protocol.map",
            "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT,SASL_SSL:SASL_SSL",
        ),
        ("log.dirs", "/tmp/kraft-combined-logs"),
    ];
    file.extend(SAMPLE);
    file.push(("num.recovery.threads.per.data.dir", if is_since_4 { "2" } else { "1" }));
    if is_since_4 {
        file.extend(SAMPLE_OF_4);
    }
    file
}

/// Returns Kafka's sample file at `path`, without its explanatory comments. `None` unless all of `versions` have a KRaft sample there.
pub fn sample_file(path: &str, versions: VersionSet) -> Option<String> {
    const COMMENTED_OUT: &str =
        "#log.flush.interval.messages=10000\n#log.flush.interval.ms=1000\n#log.retention.bytes=1073741824\n";
    let mut text: String =
        sample_settings(path, versions)?.iter().flat_map(|(key, value)| [*key, "=", *value, "\n"]).collect();
    // Only some releases have this line, but a script that uncomments it shows that the user's release does.
    if versions.within(VersionSet::since((4, 0, 0))) {
        text += "#controller.quorum.voters=1@localhost:9093\n";
    }
    Some(text + COMMENTED_OUT)
}

fn sample_settings(path: &str, versions: VersionSet) -> Option<Vec<(&'static str, &'static str)>> {
    let is_kraft_3 = versions.within(VersionSet::between((3, 3, 0), (4, 0, 0)));
    let is_since_4 = versions.within(VersionSet::since((4, 0, 0)));
    if is_kraft_3 && path.ends_with("config/kraft/server.properties") {
        return Some(default_file(versions));
    }
    if !is_since_4 || !path.ends_with("config/server.properties") {
        return None;
    }
    let mut file = default_file(versions);
    file.retain(|(key, _)| !matches!(*key, "controller.quorum.voters" | "advertised.listeners"));
    file.push(("controller.quorum.bootstrap.servers", "localhost:9093"));
    file.push(("advertised.listeners", "PLAINTEXT://localhost:9092,CONTROLLER://localhost:9093"));
    Some(file)
}

/// Settings that are the same in Kafka's sample files of all releases.
pub(super) const SAMPLE: [(&str, &str); 12] = [
    ("num.network.threads", "3"),
    ("num.io.threads", "8"),
    ("socket.send.buffer.bytes", "102400"),
    ("socket.receive.buffer.bytes", "102400"),
    ("socket.request.max.bytes", "104857600"),
    ("num.partitions", "1"),
    ("offsets.topic.replication.factor", "1"),
    ("transaction.state.log.replication.factor", "1"),
    ("transaction.state.log.min.isr", "1"),
    ("log.retention.hours", "168"),
    ("log.segment.bytes", "1073741824"),
    ("log.retention.check.interval.ms", "300000"),
];

/// Settings that Kafka's sample files have since 4.0.
pub(super) const SAMPLE_OF_4: [(&str, &str); 2] = [
    ("share.coordinator.state.topic.replication.factor", "1"),
    ("share.coordinator.state.topic.min.isr", "1"),
];

/// Sets the location and passwords of the key store, and of the trust store if client certificates are requested.
pub(super) fn set_key_stores(run: &mut EntrypointRun<'_>) {
    set_store_location(run, "KAFKA_SSL_KEYSTORE_LOCATION", "KAFKA_SSL_KEYSTORE_FILENAME");
    set_password(run, "KAFKA_SSL_KEY_PASSWORD", "KAFKA_SSL_KEY_CREDENTIALS");
    set_password(run, "KAFKA_SSL_KEYSTORE_PASSWORD", "KAFKA_SSL_KEYSTORE_CREDENTIALS");

    let client_auth = run.non_empty("KAFKA_SSL_CLIENT_AUTH").map_or("", Text::as_str);
    if client_auth.contains("required") || client_auth.contains("requested") {
        set_store_location(run, "KAFKA_SSL_TRUSTSTORE_LOCATION", "KAFKA_SSL_TRUSTSTORE_FILENAME");
        set_password(run, "KAFKA_SSL_TRUSTSTORE_PASSWORD", "KAFKA_SSL_TRUSTSTORE_CREDENTIALS");
    }
}

/// Sets the variable `name` to the path of the file in `/etc/kafka/secrets` that `file_variable` names.
fn set_store_location(run: &mut EntrypointRun<'_>, name: &str, file_variable: &str) {
    let Some(file) = run.non_empty(file_variable) else { return };
    let mut location = Text::at(file.span());
    location.push_decoded("/etc/kafka/secrets/", file.span());
    location.push(file.slice());
    run.set(name, location);
}

/// Sets the variable `name` to an unknown value: the content of the file that `file_variable` names.
fn set_password(run: &mut EntrypointRun<'_>, name: &str, file_variable: &str) {
    if let Some(file) = run.non_empty(file_variable) {
        run.set(name, Text::hole(file.span()));
    }
}

/// Returns the listeners with every host replaced by 0.0.0.0, like `sed -e 's|://[^:]*:|://0.0.0.0:|g'`, which works line by line.
pub(super) fn with_wildcard_hosts(advertised: &Text) -> Text {
    let slice = advertised.slice();
    if slice.has_hole() {
        return Text::hole(advertised.span());
    }
    let string = advertised.as_str();
    // The shell drops newlines at the end of a command's output.
    let end = string.trim_end_matches('\n').len();
    let mut out = Text::at(advertised.span());
    let mut at = 0;
    let find = |from: usize, what: &str| {
        let found = string.get(from..end)?.find(what)?;
        Some(from + found)
    };
    while let Some(host) = find(at, "://").map(|i| i + 3) {
        let Some(colon) = find(host, ":") else { break };
        if string.get(host..colon).is_some_and(|h| h.contains('\n')) {
            // The host does not end on this line.
            let next = find(host, "\n").map_or(end, |i| i + 1);
            out.push(slice.range(at..next));
            at = next;
            continue;
        }
        out.push(slice.range(at..host));
        out.push_decoded("0.0.0.0", slice.range(host..colon).span());
        out.push(slice.range(colon..colon + 1));
        at = colon + 1;
    }
    out.push(slice.range(at..end));
    out
}

#[cfg(test)]
mod tests {
    use super::*;
    use kraftlint_reading::source::{FileId, Span};

    #[test]
    fn every_host_becomes_everywhere() {
        let text = |s: &str| Text::decoded(s, Span { file: FileId(0), start: 0, end: 1 });
        for (advertised, listeners) in [
            ("A://a:1,B://b.c:2", "A://0.0.0.0:1,B://0.0.0.0:2"),
            ("A://:1", "A://0.0.0.0:1"),
            ("B://[::1]:9", "B://0.0.0.0::1]:9"),
            ("A://a", "A://a"),
            ("A://a\nb:1,C://c:2\n\n", "A://a\nb:1,C://0.0.0.0:2"),
            ("A://aB://x:1", "A://0.0.0.0://x:1"),
        ] {
            assert_eq!(with_wildcard_hosts(&text(advertised)).as_str(), listeners, "{advertised}");
        }
    }
}
