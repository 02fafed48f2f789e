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
        trial("procedures::the waits use a listener that both revisions have", waits),
        trial("procedures::no plan restarts a node next to a lone voter", lone_voter),
        trial("procedures::a large message fits after the plan's --alter", altered_topic),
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
    c.has(&lines, &["first read its meta.properties"]);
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
    c.has(&lines, &["first read its meta.properties"]);
    c.lacks(&lines, &["add-controller"]);
    check_followed(c, &lines, &recorded::cases("changes"), &["broker-replaced"]);
}

fn edited(files: Files, from: &str, to: &str) -> Files {
    files.into_iter().map(|(name, content)| (name, content.replace(from, to))).collect()
}

fn waits(c: &mut Complaints) {
    const NOT_UPDATED: &str = "has not been updated yet";
    let plain = || three("4.3.1", DYNAMIC);
    let with_second = || {
        let mut files = plain();
        for id in 1..=3 {
            files = edited(files, &format!("k{id}:9092"), &format!("k{id}:9092,APPS://k{id}:9094"));
        }
        let protocols =
            "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,APPS:PLAINTEXT,CONTROLLER:PLAINTEXT";
        edited(files, "log.dirs", &format!("{protocols}\nlog.dirs"))
    };
    let waits = |before, after| {
        let accepted = edited(after, "\nlisteners=", "\n# kraftlint: ignore[KL972] no clients\nlisteners=");
        let lines = instructions("waits", before, accepted);
        Vec::from_iter(lines.lines().filter(|line| line.contains("Only go on when"))).join("\n")
    };

    let moved = edited(with_second(), ":9094", ":9095");
    for lines in [waits(plain(), with_second()), waits(with_second(), plain()), waits(with_second(), moved)] {
        c.has(&lines, &["k1:9092 describe --replication", "k1:9092 --describe --under-replicated"]);
        c.lacks(&lines, &[":9094", ":9095", NOT_UPDATED]);
    }
    c.has(&waits(plain(), edited(plain(), ":9092", ":19092")), &["k1:19092", NOT_UPDATED]);
}

fn lone_voter(c: &mut Complaints) {
    const SECTION: &str = "A voter that lists only itself";
    let with_lone_voter = |release: &str| {
        let others = (1..=2).flat_map(|id| host(id, "broker,controller", release, STATIC));
        others.chain(host(3, "broker,controller", release, "controller.quorum.voters=3@k3:9093")).collect()
    };
    let accepted =
        edited(three("4.1.0", STATIC), STATIC, &format!("# kraftlint: ignore[KL975] repaired\n{STATIC}"));

    for after in [with_lone_voter("4.1.1"), accepted] {
        c.has(instructions("lone", with_lone_voter("4.1.0"), after).lines().next().unwrap(), &[SECTION]);
    }
    c.lacks(&instructions("lone", three("4.1.0", STATIC), three("4.1.1", STATIC)), &[SECTION]);
}

/// Real Kafka has run the edited command in the second step of these recordings, and the plan's commands in the third.
fn altered_topic(c: &mut Complaints) {
    let files = |state: &Value| {
        let all = state["files"].as_object().unwrap();
        all.iter().map(|(name, content)| (name.clone(), text(content).to_owned())).collect()
    };
    let recordings = recorded::cases("changes");
    for name in ["topic-altered", "topic-altered-on-4"] {
        let recording = recordings.iter().find(|recording| recording["name"] == name).unwrap();
        let (edited, altered) = (&recording["steps"][1], &recording["steps"][2]);

        let lines = instructions("topic", files(recording), files(edited));
        let printed = Vec::from_iter(lines.split('`').filter(|part| part.contains("--bootstrap-server")));
        c.equal("the commands", &altered["by_hand"], &Value::from(printed));
        c.has(
            text(&edited["outcome"]["shown"]),
            &["PartitionCount: 1", "=2097152", "the server will accept"],
        );
        c.has(text(&altered["outcome"]["shown"]), &["PartitionCount: 2", "compact,delete", "5000000"]);
        c.lacks(text(&altered["outcome"]["shown"]), &["retention.ms", "the server will accept"]);
    }
}
