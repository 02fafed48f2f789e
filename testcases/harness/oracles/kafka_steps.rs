//! What a plan tells Kafka to do around the restarts.

use libtest_mimic::Trial;
use serde_json::Value;

use super::procedures::check_followed;
use super::recorded;
use crate::harness::support::view::text;
use crate::harness::support::{Complaints, folders, run, trial};

const STATIC: &str = "controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093";
const DYNAMIC: &str = "controller.quorum.bootstrap.servers=k1:9093,k2:9093,k3:9093";

type Files = Vec<(String, String)>;

pub(super) fn trials() -> Vec<Trial> {
    vec![
        trial("procedures::an upgrade waits, and is finalized last", upgrade),
        trial("procedures::Strimzi finalizes by itself", strimzi),
        trial("procedures::a new controller is formatted, started and added", new_controller),
        trial("procedures::a longer voter list may be ignored", listed_voters),
        trial("procedures::brokers in other files get new voters first", brokers_elsewhere),
        trial("procedures::a new broker gets partitions", new_broker),
    ]
}

fn host(id: u32, roles: &str, release: &str, quorum: &str) -> Files {
    let listeners = roles
        .replace("broker", &format!("PLAINTEXT://k{id}:9092"))
        .replace("controller", &format!("CONTROLLER://k{id}:9093"));
    let settings = format!(
        "node.id={id}\nprocess.roles={roles}\n{quorum}\nlisteners={listeners}\n\
         controller.listener.names=CONTROLLER\nlog.dirs=/srv/kafka\n"
    );
    let start = format!("/opt/kafka_2.13-{release}/bin/kafka-server-start.sh /etc/kafka/server.properties");
    vec![
        (format!("k{id}/server.properties"), settings),
        (format!("k{id}/kafka.service"), format!("[Service]\nExecStart={start}\n")),
    ]
}

fn three(release: &str, quorum: &str) -> Files {
    (1..=3).flat_map(|id| host(id, "broker,controller", release, quorum)).collect()
}

fn plan_in_json(test: &str, before: Files, after: Files) -> String {
    let folder = folders::empty(&format!("kafka-steps-{test}"));
    for (side, files) in [("before", before), ("after", after)] {
        for (name, content) in files {
            run::write(&folder, format!("{side}/{name}"), content);
        }
    }

    run::run(&folder, &["changes", "--format=json", "--before", "before", "after"]).out
}

/// One on each line.
fn instructions(test: &str, before: Files, after: Files) -> String {
    let out = plan_in_json(test, before, after);
    let plan: Value = serde_json::from_str(&out).unwrap();
    let lines = Vec::from_iter(plan["clusters"][0]["instructions"].as_array().unwrap().iter().map(text));
    assert!(!lines.is_empty(), "{out}");
    lines.join("\n")
}

fn check_order(c: &mut Complaints, lines: &str, parts: &[&str]) {
    c.has(lines, parts);
    c.check(parts.iter().map(|part| lines.find(part)).is_sorted(), || format!("not {parts:?}:\n{lines}"));
}

fn upgrade(c: &mut Complaints) {
    let plan = |from, to| instructions("upgrade", three(from, STATIC), three(to, STATIC));

    let lines = plan("3.9.2", "4.3.1");
    check_order(
        c,
        lines.split_once('\n').unwrap().1,
        &[
            "next three steps",
            "(id 1)",
            "(id 2)",
            "systemctl restart",
            "--replication",
            "--under-replicated",
            "--release-version 4.3",
        ],
    );
    c.has(lines.lines().last().unwrap(), &["cannot downgrade", "dynamic"]);
    check_followed(c, &lines, &recorded::cases("changes"), &["release-raised-and-finalized"]);

    c.has(&plan("3.8.1", "3.9.2"), &["upgrade --metadata 3.9"]);
    c.lacks(&plan("4.1.0", "4.1.1"), &["finalize"]);
}

fn strimzi(c: &mut Complaints) {
    let files = |versions: &str| {
        let resources = format!(
            "apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata:
  name: shop
  annotations: {{strimzi.io/kraft: enabled, strimzi.io/node-pools: enabled}}
spec:
  kafka: {{version: {versions}, listeners: [{{name: plain, port: 9092, type: internal, tls: false}}]}}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata: {{name: all, labels: {{strimzi.io/cluster: shop}}}}
spec: {{replicas: 3, roles: [broker, controller], storage: {{type: persistent-claim, size: 100Gi}}}}
"
        );
        vec![("kafka.yaml".to_owned(), resources)]
    };
    let plan = |from, to| instructions("strimzi", files(from), files(to));
    let held = "4.0.0, metadataVersion: 3.9-IV0";

    for lines in [plan("3.9.0", "4.0.0"), plan(held, "4.0.0"), plan(held, "4.0.0, metadataVersion: 4.0-IV3")]
    {
        c.has(lines.lines().next().unwrap(), &["cannot downgrade"]);
        c.lacks(&lines, &["kafka-features", "kafka-topics", "finalize"]);
    }

    let lines = plan("3.9.0", held);
    c.lacks(&lines, &["Strimzi raises"]);
    c.has(lines.lines().last().unwrap(), &["Raise spec.kafka.metadataVersion"]);
}

fn new_controller(c: &mut Complaints) {
    let plan = |quorum: &str| {
        let added = (4..=5).flat_map(|id| host(id, "controller", "4.3.1", quorum));
        instructions("controller", three("4.3.1", DYNAMIC), added.chain(three("4.3.1", DYNAMIC)).collect())
    };

    let lines = plan(DYNAMIC);
    check_order(c, &lines, &["format --no-initial-controllers", "Start ", "--replication", "add-controller"]);
    c.lacks(&lines, &["format the storage", "reassign"]);
    check_followed(c, &lines, &recorded::cases("changes"), &["controller-added-and-removed"]);

    c.lacks(&plan(&format!("{DYNAMIC}\ncontroller.quorum.auto.join.enable=true")), &["add-controller"]);
}

fn listed_voters(c: &mut Complaints) {
    let five = format!("{STATIC},4@k4:9093,5@k5:9093");
    let plan = |release: &str| {
        let added = (4..=5).flat_map(|id| host(id, "controller", release, &five));
        instructions("listed", three(release, STATIC), added.chain(three(release, &five)).collect())
    };

    let lines = plan("4.3.1");
    let last = lines.lines().last().unwrap();
    check_order(c, last, &["describe --status", "add-controller"]);
    check_followed(c, last, &recorded::cases("changes"), &["voters-promoted-after-upgrade"]);

    c.lacks(&plan("3.9.2"), &["add-controller"]);
}

fn brokers_elsewhere(c: &mut Complaints) {
    const DOUBT: &str = "its brokers are not in these files";
    let four = format!("{STATIC},4@k4:9093");
    let plan = |roles: &str, count: u32, quorum: &str| {
        let before = (1..=3).flat_map(|id| host(id, roles, "4.1.0", STATIC)).collect();
        plan_in_json(
            "elsewhere",
            before,
            (1..=count).flat_map(|id| host(id, roles, "4.1.1", quorum)).collect(),
        )
    };

    c.has(&plan("controller", 4, &four), &[DOUBT]);
    c.lacks(&plan("controller", 3, STATIC), &[DOUBT]);
    c.lacks(&plan("broker,controller", 4, &four), &[DOUBT]);
}

fn new_broker(c: &mut Complaints) {
    let grown = [three("4.3.1", STATIC), host(4, "broker", "4.3.1", STATIC)].concat();
    let lines = instructions("broker", three("4.3.1", STATIC), grown);

    check_order(c, &lines, &["(id 4)", "does not move partitions", "--execute"]);
    c.lacks(&lines, &["add-controller"]);
    check_followed(c, &lines, &recorded::cases("changes"), &["broker-replaced"]);
}
