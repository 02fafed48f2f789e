//! Recognises the server files that come with Kafka, in `config/` and `config/kraft/`.
//!
//! Source: those folders in the history of apache/kafka, since 2.8.

use super::apache::{SAMPLE, SAMPLE_OF_4};
use crate::kafka::setting::KafkaSettings;

type Lines = &'static [(&'static str, &'static str)];

/// Each file with the lines that it has had in any release, apart from those that the files share.
const FILES: [Lines; 4] = [
    &[
        ("process.roles", "broker,controller"),
        ("node.id", "1"),
        ("listeners", "PLAINTEXT://:9092,CONTROLLER://:9093"),
        ("advertised.listeners", "PLAINTEXT://localhost:9092"),
        ("advertised.listeners", "PLAINTEXT://localhost:9092,CONTROLLER://localhost:9093"),
        ("log.dirs", "/tmp/kraft-combined-logs"),
    ],
    &[
        ("process.roles", "broker"),
        ("node.id", "2"),
        // In 2.8.
        ("node.id", "1"),
        ("listeners", "PLAINTEXT://localhost:9092"),
        ("advertised.listeners", "PLAINTEXT://localhost:9092"),
        ("log.dirs", "/tmp/kraft-broker-logs"),
    ],
    &[
        ("process.roles", "controller"),
        ("node.id", "1"),
        ("listeners", "CONTROLLER://:9093"),
        ("listeners", "PLAINTEXT://:9093"),
        ("advertised.listeners", "CONTROLLER://localhost:9093"),
        ("controller.listener.names", "PLAINTEXT"),
        ("log.dirs", "/tmp/kraft-controller-logs"),
        ("log.dirs", "/tmp/raft-controller-logs"),
    ],
    &[
        ("broker.id", "0"),
        ("zookeeper.connect", "localhost:2181"),
        ("zookeeper.connection.timeout.ms", "18000"),
        ("group.initial.rebalance.delay.ms", "0"),
        ("log.dirs", "/tmp/kafka-logs"),
    ],
];

const SHARED: Lines = &[
    ("controller.quorum.voters", "1@localhost:9093"),
    ("controller.quorum.bootstrap.servers", "localhost:9093"),
    ("controller.listener.names", "CONTROLLER"),
    ("inter.broker.listener.name", "PLAINTEXT"),
    (
        "listener.security.protocol.map",
        "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT,SASL_SSL:SASL_SSL",
    ),
];

/// The sample of 4.0.0 still has 1, although Kafka's default is 2 by then.
const RECOVERY: Lines =
    &[("num.recovery.threads.per.data.dir", "1"), ("num.recovery.threads.per.data.dir", "2")];

/// Is each setting as in one of these files? `log.dirs` must be among them, because anybody may write `node.id=1`.
pub fn is_sample(settings: &KafkaSettings) -> bool {
    settings.get("log.dirs").is_some() && FILES.iter().any(|file| has_all(file, settings))
}

/// Is it a line of these files, in any release, that says nothing about one particular node?
pub fn is_general_line(key: &str, value: &str) -> bool {
    [RECOVERY, &SAMPLE, &SAMPLE_OF_4].iter().any(|lines| lines.contains(&(key, value)))
}

fn has_all(file: Lines, settings: &KafkaSettings) -> bool {
    settings.iter().all(|setting| {
        let line = (setting.key(), setting.value.as_str().trim());
        [file, SHARED, RECOVERY, &SAMPLE, &SAMPLE_OF_4].iter().any(|lines| lines.contains(&line))
    })
}
