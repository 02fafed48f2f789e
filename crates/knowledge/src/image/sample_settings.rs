//! The settings in Kafka's sample `server.properties`, from which several images start.

use crate::kafka::version::VersionSet;

/// Returns the file that apache/kafka uses if neither variables nor mounted files configure it: `config/kraft/server.properties` in 3.7 to
/// 3.9, `docker/server.properties` since 4.0.
pub(super) fn default_file(versions: VersionSet) -> Vec<(&'static str, &'static str)> {
    let is_since_4 = versions.is_subset_of(VersionSet::since((4, 0, 0)));
    let is_3_9 = versions.is_subset_of(VersionSet::minor(3, 9));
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
    file.extend(COMMON_SETTINGS);
    file.push(("num.recovery.threads.per.data.dir", if is_since_4 { "2" } else { "1" }));
    if is_since_4 {
        file.extend(ADDED_IN_KAFKA_4);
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
    if versions.is_subset_of(VersionSet::since((4, 0, 0))) {
        text += "#controller.quorum.voters=1@localhost:9093\n";
    }
    Some(text + COMMENTED_OUT)
}

/// Returns the settings of the KRaft sample at `path`. In 4.0, it moved from `config/kraft/` to `config/`, and lost its static voters.
fn sample_settings(path: &str, versions: VersionSet) -> Option<Vec<(&'static str, &'static str)>> {
    let is_3_3_to_3_9 = versions.is_subset_of(VersionSet::between((3, 3, 0), (4, 0, 0)));
    let is_since_4 = versions.is_subset_of(VersionSet::since((4, 0, 0)));
    if is_3_3_to_3_9 && path.ends_with("config/kraft/server.properties") {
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
pub(super) const COMMON_SETTINGS: [(&str, &str); 12] = [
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
pub(super) const ADDED_IN_KAFKA_4: [(&str, &str); 2] = [
    ("share.coordinator.state.topic.replication.factor", "1"),
    ("share.coordinator.state.topic.min.isr", "1"),
];
