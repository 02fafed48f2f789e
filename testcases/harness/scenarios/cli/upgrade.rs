//! `upgrade`.

use std::fs;
use std::path::PathBuf;

use super::{Test, cluster};
use crate::harness::support::Complaints;
use crate::harness::support::folders::empty;
use crate::harness::support::run::{self, refused};
use crate::harness::support::view::text;
use kraftlint_knowledge::kafka::catalog::RELEASES;

pub(super) const TESTS: &[(&str, Test)] = &[
    ("upgrade", upgrade),
    ("upgrade --format json", upgrade_json),
    ("upgrade rejects a downgrade", no_upgrade),
    ("upgrade of a node with data", with_data),
    ("upgrade under Strimzi", under_strimzi),
];

/// A node on 3.9 with a setting for each part of the output of `upgrade --to 4.2`.
fn old_node(name: &str) -> PathBuf {
    let folder = empty(name);
    fs::write(
        folder.join("server.properties"),
        "process.roles=broker,controller\nnode.id=1\nlisteners=PLAINTEXT://:9092,CONTROLLER://:9093\n\
         advertised.listeners=PLAINTEXT://kafka1:9092\ncontroller.listener.names=CONTROLLER\n\
         controller.quorum.voters=1@kafka1:9093\nlog.dirs=/var/lib/kafka/data\nlog.segment.bytes=1048575\n\
         message.max.bytes=500000\nlog.cleaner.enable=true\ndelegation.token.master.key=geheim\n\
         controller.quorum.auto.join.enable=false\nnum.recovery.threads.per.data.dir=1\n",
    )
    .unwrap();
    folder
}

fn upgrade(c: &mut Complaints) {
    let folder = old_node("upgrade");
    let ran = run::run(&folder, &["upgrade", "--to", "4.2", "--kafka-version", "3.9"]);
    c.equal("exit code", &1, &ran.code);
    c.has(
        &ran.out,
        &[
            "Upgrade to Kafka 4.2\n  server from 3.9\n",
            "Would be rejected (1)\n  KL505  server.properties:8:19\n",
            "Would no longer be read (1)\n  KL502  server.properties:11:1\n",
            "Would be deprecated (1)\n  KL503  server.properties:10:1\n",
            "  log.message.timestamp.after.max.ms\n    3600000 (1 h), was 9223372036854775807 (no limit)\n",
        ],
    );
    // It is set; and a finding that prevents the start does not count as fixed.
    c.lacks(&ran.out, &["  num.recovery", "mended", "geheim", "metric.reporters", "besides"]);
    let small = run::run(&folder, &["upgrade", "--to", "3.9.2", "--kafka-version", "3.9.1"]);
    c.equal("exit code where nothing is lost", &0, &small.code);
    c.has(&small.out, &["Nothing in these files would change."]);
    let untold = run::run(&folder, &["upgrade", "--to", "4.0"]);
    c.has(&untold.out, &["The release of server is unknown"]);
    c.equal(
        "exit code beside nothing",
        &3,
        &run::run(&empty("upgrade-bare"), &["upgrade", "--to", "4.0"]).code,
    );
    let mended = cluster("upgrade-mended", "correct");
    fs::remove_dir_all(mended.join("host2")).unwrap();
    fs::write(
        mended.join("server.properties"),
        fs::read_to_string(folder.join("server.properties")).unwrap().replace("=1048575", "=2048576"),
    )
    .unwrap();
    let ran = run::run(&mended, &["upgrade", "--to", "4.2", "--kafka-version", "4.1", "server.properties"]);
    c.has(&ran.out, &["Would be fixed (1)\n  KL504  server.properties:12:1\n"]);
}

fn upgrade_json(c: &mut Complaints) {
    let folder = old_node("upgrade-json");
    let ran = run::run(&folder, &["upgrade", "--to", "4.2", "--kafka-version", "3.9.1", "--format", "json"]);
    c.equal("exit code", &1, &ran.code);
    c.lacks(&ran.out, &["geheim"]);
    let json: serde_json::Value = serde_json::from_str(&ran.out).expect("JSON");
    c.equal("version", &Some(1), &json["version"].as_u64());
    c.equal("from", &serde_json::json!(["3.9.1"]), &json["nodes"][0]["from"]);
    let codes = |part: &str| -> Vec<String> {
        let all = json[part].as_array().map(Vec::as_slice).unwrap_or_default();
        all.iter().map(|d| text(&d["code"]).to_owned()).collect()
    };
    for (part, expected) in [
        ("refused", &["KL505"][..]),
        ("lost", &["KL502"]),
        ("deprecated", &["KL503"]),
        ("found", &[]),
        ("mended", &[]),
    ] {
        c.equal(part, &expected.iter().map(|s| (*s).to_owned()).collect::<Vec<_>>(), &codes(part));
    }
    let keys: Vec<&str> = json["defaults"].as_array().unwrap().iter().map(|d| text(&d["key"])).collect();
    c.check(keys.contains(&"log.message.timestamp.after.max.ms"), || format!("{keys:?}"));
    c.check(!keys.contains(&"num.recovery.threads.per.data.dir"), || format!("{keys:?}"));
}

fn no_upgrade(c: &mut Complaints) {
    let folder = old_node("no-upgrade");
    for (to, from, why) in [
        ("9.9", "3.9", "`9.9` is not a Kafka release"),
        ("6.2", "3.9", "`6.2` is not a Kafka release"),
        ("4.1..3.9", "3.9", "in the wrong order; write 3.9..4.1"),
        ("4.0", "4.1..4.0", "in the wrong order; write 4.0..4.1"),
        ("3.8", "3.9", "older than what runs here (3.9)"),
    ] {
        refused(&run::run(&folder, &["upgrade", "--to", to, "--kafka-version", from]), why, c);
    }
    refused(&run::run(&folder, &["upgrade"]), "--to", c);
}

fn with_data(c: &mut Complaints) {
    let folder = empty("upgrade-with-data");
    let kraft = "KAFKA_NODE_ID: 1, KAFKA_PROCESS_ROLES: 'broker,controller', KAFKA_CONTROLLER_QUORUM_VOTERS: '1@k:9093', \
                 KAFKA_CONTROLLER_LISTENER_NAMES: C, KAFKA_LISTENERS: 'PLAINTEXT://:9092,C://:9093', CLUSTER_ID: BillingClusterNumber0";
    let (hand_made, stored) = (format!("{kraft}7"), format!("{kraft}w"));
    let zookeeper = "KAFKA_BROKER_ID: 1, KAFKA_ZOOKEEPER_CONNECT: 'zk.example.org:2181'";
    let to_newest = format!("Upgrade to Kafka {}", RELEASES.last().unwrap());
    for (settings, args, code, part) in [
        (hand_made.as_str(), "--to 3.9", 1, "as `BillingClusterNumber0w`"),
        (&hand_made, "--to 3.9 --kafka-version 3.7", 0, "from 3.7"),
        (&stored, "--to 3.9", 0, "from 3.6"),
        (&stored, "--to 8.0", 0, "Upgrade to Kafka 4.0"),
        (&stored, "--to latest", 0, &to_newest),
        (&stored, "--to 4.1 --kafka-version 3.1", 1, "upgrade to 3.9 first"),
        (zookeeper, "--to 4.1", 1, "without a migration, it loses all topics"),
    ] {
        let text = format!(
            "services:\n  k:\n    image: confluentinc/cp-kafka:7.6.1\n    volumes: ['data:/var/lib/kafka/data']\n    \
             environment: {{KAFKA_ADVERTISED_LISTENERS: 'PLAINTEXT://k:9092', {settings}}}\nvolumes:\n  data:\n"
        );
        fs::write(folder.join("compose.yml"), text).unwrap();
        let ran = run::run(&folder, &["upgrade"].into_iter().chain(args.split(' ')).collect::<Vec<_>>());
        let out = ran.out.split_whitespace().collect::<Vec<_>>().join(" ");
        c.check(ran.code == code && out.contains(part), || format!("{args}: {} {out}{}", ran.code, ran.err));
    }
}

fn under_strimzi(c: &mut Complaints) {
    const CLUSTER: &str = "\
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: bus, annotations: {strimzi.io/kraft: enabled, strimzi.io/node-pools: enabled}}
spec:
  kafka:
    version: 3.9.0
    listeners: [{name: plain, port: 9092, type: internal, tls: false}]
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata: {name: all, labels: {strimzi.io/cluster: bus}}
spec: {replicas: 3, roles: [broker, controller], storage: {type: persistent-claim, size: 10Gi}}
";
    let folder = empty("upgrade-strimzi");
    run::write(&folder, "kafka.yaml", CLUSTER);
    run::write(&folder, "install.sh", "helm install op strimzi/strimzi-kafka-operator --version 0.46.0\n");
    for (to, code, words) in [
        ("4.0", 0, "from 3.9.0"),
        ("4.0.1", 1, "Strimzi 0.46.0 does not support Kafka 4.0.1"),
        ("4.1", 1, "0.48.0"),
        ("4.3", 1, "kafka.strimzi.io/v1beta2 is missing"),
    ] {
        let ran = run::run(&folder, &["upgrade", "--to", to]);
        c.equal(to, &code, &ran.code);
        c.has(&ran.out, &[words]);
    }

    run::write(&folder, "kafka.yaml", CLUSTER.replace("3.9.0", "3.8.99"));
    run::write(&folder, "install.sh", "helm install op strimzi/strimzi-kafka-operator --version 0.45.0\n");
    c.has(&run::run(&folder, &["."]).out, &["does not support Kafka 3.8.99"]);
    let replaced = run::run(&folder, &["--kafka-version", "3.8.1"]).out;
    c.check(!replaced.contains("KL676"), || replaced.clone());
}
