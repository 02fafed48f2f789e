//! `[[policy]]` judges the value that Kafka works with.

use std::fs;

use libtest_mimic::Trial;

use crate::harness::support::folders::empty;
use crate::harness::support::run::{self, json};
use crate::harness::support::trial;

const NODE: &str = "process.roles=broker,controller\nnode.id=1\ncontroller.quorum.voters=1@localhost:9093\n\
                    controller.listener.names=CONTROLLER\nlisteners=INSIDE://localhost:9092,CONTROLLER://:9093\n\
                    listener.security.protocol.map=INSIDE:PLAINTEXT,CONTROLLER:PLAINTEXT\ninter.broker.listener.name=INSIDE\n";
const TLS: &str = "listener.security.protocol.map=INSIDE:SSL,CONTROLLER:SSL,PLAINTEXT:PLAINTEXT";
const SERVER: &str = "server.properties";
const STRIMZI: &str = "apiVersion: kafka.strimzi.io/v1\nkind: Kafka\nmetadata: {name: bus}\nspec:\n  kafka:\n    config:\n      ";

/// The key, the demand, a file, a last line for it that meets the demand, and one that breaks it.
type Row = (&'static str, &'static str, &'static str, &'static str, &'static str);

const POLICIES: [Row; 16] = [
    ("log.retention.ms", "is = '>= 172800000'", SERVER, "log.retention.hours=72", "log.retention.hours=24"),
    ("log.retention.hours", "is = '>= 96'", SERVER, "", "log.retention.minutes=600"),
    (
        "log.retention.hours",
        "is = '>= 96'",
        SERVER,
        "log.retention.ms=-1",
        "log.retention.hours=96\nlog.retention.ms=5000",
    ),
    ("log.retention.bytes", "is = '> 0'", SERVER, "log.retention.bytes=9000000000", ""),
    ("retention.ms", "is = '<= 86400000'", SERVER, "log.retention.hours=24", "log.retention.ms=-1"),
    ("log.dirs", "not-matches = '^/tmp'", SERVER, "log.dir=/data", ""),
    ("log.dirs", "is = '!='", SERVER, "log.dirs=/data", ""),
    ("listeners", "is = '!= PLAINTEXT'", SERVER, TLS, ""),
    ("listener.security.protocol.map", "is = '!= PLAINTEXT'", SERVER, TLS, ""),
    ("security.inter.broker.protocol", "is = 'SSL'", SERVER, TLS, ""),
    ("auto.create.topics.enable", "is = false", SERVER, "auto.create.topics.enable=FALSE", ""),
    ("num.partitions", "is = 3", SERVER, "num.partitions=3", ""),
    ("acks", "is = 'all'", "producer.properties", "acks=-1", "acks=1"),
    ("retention.ms", "is = '>= 60000'", "topics.sh", "retention.ms=60000", "retention.ms=10"),
    (
        "num.partitions",
        "is = '< 4'\nroles = ['broker']",
        "bus.yaml",
        "num.partitions: 3",
        "num.partitions: 4",
    ),
    ("num.io.threads", "is = 4", "bus.yaml", "num.io.threads: 4", "num.partitions: 4"),
];

pub(super) fn trials() -> Vec<Trial> {
    let one = |(number, (key, demand, file, meets, breaks)): (usize, Row)| {
        trial(format!("policies::{number} {key}"), move |c| {
            let folder = empty(&format!("policy-{number}"));
            fs::write(
                folder.join("kraftlint.toml"),
                format!("[[policy]]\nname = 'ours'\nkey = '{key}'\n{demand}\n"),
            )
            .unwrap();
            fs::write(folder.join(SERVER), format!("{NODE}num.io.threads=4\n")).unwrap();
            let start = match file {
                SERVER => NODE,
                "bus.yaml" => STRIMZI,
                "topics.sh" => {
                    "kafka-topics.sh --bootstrap-server localhost:9092 --create --topic a --config "
                }
                _ => "bootstrap.servers=localhost:9092\n",
            };
            for (line, expected) in [(meets, vec![]), (breaks, vec![file])] {
                fs::write(folder.join(file), format!("{start}{line}\n")).unwrap();
                let found = json(&run::run(
                    &folder,
                    &["--config", "kraftlint.toml", "--format", "json", "--select", "ours"],
                ));
                let files = found.diagnostics().iter().filter_map(|d| d["labels"][0]["file"].as_str());
                c.equal(line, &expected, &files.collect());
            }
        })
    };
    POLICIES.into_iter().enumerate().map(one).collect()
}
