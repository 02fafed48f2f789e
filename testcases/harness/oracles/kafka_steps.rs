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
        trial("procedures::a voter list does not prove a static quorum from 4.1 on", kind_of_quorum),
        trial("procedures::a dead controller is replaced after a check", dead_controller),
        trial("procedures::an accepted image change keeps its chown", new_owner),
        trial("procedures::an accepted removal keeps its steps around the plan", removed_broker),
        trial("procedures::a new directory is formatted while its node is stopped", new_directory),
        trial("procedures::producers are deployed after a higher limit", producers),
        trial("procedures::no help rolls out a wrong value", wrong_value),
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

    check_order(c, &lines, &["(id 4)", "does not move partitions", "--execute", "\"replicas\":"]);
    c.has(&lines, &["first read its meta.properties"]);
    c.lacks(&lines, &["add-controller"]);
    check_followed(
        c,
        &lines,
        &recorded::cases("changes"),
        &["broker-replaced", "broker-added-with-generated-plan"],
    );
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
        c.has(lines.lines().last().unwrap(), &["deploy any producer"]);
        c.equal("the commands", &altered["by_hand"], &Value::from(printed));
        c.has(
            text(&edited["outcome"]["shown"]),
            &["PartitionCount: 1", "=2097152", "the server will accept"],
        );
        c.has(text(&altered["outcome"]["shown"]), &["PartitionCount: 2", "compact,delete", "5000000"]);
        c.lacks(text(&altered["outcome"]["shown"]), &["retention.ms", "the server will accept"]);
    }
}

fn kind_of_quorum(c: &mut Complaints) {
    const READ: &str = "kraft.version is 1";
    let moved = |release| edited(three(release, STATIC), ":9093", ":9193");

    let lines = instructions("kind", three("4.3.1", STATIC), moved("4.3.1"));
    let first = lines.lines().next().unwrap();
    check_order(c, first, &["kafka-features.sh", READ, "do not stop all nodes", "three rolling restarts"]);
    check_followed(c, first, &recorded::cases("changes"), &["controller-in-three-rolls-after-finalizing"]);
    let with_help = plan_in_json("kind", three("4.3.1", STATIC), moved("4.3.1"));
    c.equal("mentions in the help and the plan", &2, &with_help.matches(READ).count());

    c.lacks(&plan_in_json("kind", three("4.0.1", STATIC), moved("4.0.1")), &[READ]);
    c.lacks(&plan_in_json("kind", three("4.1.0", STATIC), three("4.3.1", STATIC)), &[READ]);
    let renamed = edited(three("4.3.1", STATIC), "PLAINTEXT://", "INNER://");
    let map = "inter.broker.listener.name=INNER\nlistener.security.protocol.map=INNER:PLAINTEXT,CONTROLLER:PLAINTEXT";
    let only_brokers = edited(renamed, "log.dirs", &format!("{map}\nlog.dirs"));
    let plan = plan_in_json("kind", three("4.3.1", STATIC), only_brokers);
    c.has(&plan, &["Stop all nodes"]);
    c.lacks(&plan, &[READ]);
}

fn dead_controller(c: &mut Complaints) {
    let cluster = |release: &str| -> Files {
        let combined = (1..=2).flat_map(|id| host(id, "broker,controller", release, STATIC));
        combined.chain(host(3, "controller", release, STATIC)).collect()
    };
    let replaced = |files: Files, old: &str, new: &str| -> Files {
        let files = edited(files, &format!("{old}:"), &format!("{new}:")).into_iter();
        files.map(|(name, content)| (name.replace(old, new), content)).collect()
    };
    let mut after = replaced(cluster("4.3.1"), "k3", "k7");

    let refused = plan_in_json("dead", cluster("4.3.1"), after.clone());
    check_order(
        c,
        &refused,
        &["If the host has died", "describe --replication", "a majority", "--add-ignore"],
    );
    let most_replaced = plan_in_json("dead", cluster("4.3.1"), replaced(after.clone(), "k2", "k8"));
    c.has(&most_replaced, &["Keep the controllers"]);
    c.lacks(&most_replaced, &["If the host has died"]);

    after.push((".kraftlint-deletions".to_owned(), "KL970 k3/server: the disk has failed\n".to_owned()));
    let lines = instructions("dead", cluster("4.3.1"), after);
    check_order(c, &lines, &["kraft.version", "a majority", "cannot start again", "Start ", "Update "]);
    let checks = Vec::from_iter(lines.lines().take(3)).join("\n");
    check_followed(c, &checks, &recorded::cases("changes"), &["dead-controller-replaced"]);
}

fn new_owner(c: &mut Complaints) {
    let project = |comment: &str, image: &str, user: u32| -> Files {
        let service = |id| {
            format!(
                "  k{id}:
    {comment}
    image: {image}
    user: '{user}'
    volumes: ['/srv/k{id}:/var/lib/kafka/data']
    environment:
      CLUSTER_ID: Mx4tG0nVQ7e2rWb9ZyHcuA
      KAFKA_NODE_ID: {id}
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@k1:9093,2@k2:9093,3@k3:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://k{id}:9092
      KAFKA_LOG_DIRS: /var/lib/kafka/data
"
            )
        };
        vec![("compose.yml".to_owned(), format!("services:\n{}", String::from_iter((1..=3).map(service))))]
    };
    let before = |user| project("", "confluentinc/cp-kafka:8.0.0", user);

    let after = project("# kraftlint: ignore[KL955] planned", "apache/kafka:4.0.0", 1000);
    let lines = instructions("owner", before(1001), after);
    for id in 1..=3 {
        let steps = [format!("stop k{id}"), format!("/srv/k{id}"), format!("--no-deps k{id}")];
        check_order(c, &lines, &steps.each_ref().map(String::as_str));
    }
    check_order(c, &lines, &["chown -R 1000", "--no-deps k1", "Only go on when", "stop k2"]);

    c.lacks(
        &instructions("owner", before(1000), project("", "apache/kafka:4.0.0", 1000)),
        &["chown", " stop "],
    );
}

fn removed_broker(c: &mut Complaints) {
    let before = || [three("4.3.1", STATIC), host(4, "broker", "4.3.1", STATIC)].concat();
    let accepted =
        edited(three("4.3.1", STATIC), "process.roles", "# kraftlint: ignore[KL958] emptied\nprocess.roles");

    let lines = instructions("removed", before(), accepted.clone());
    check_order(c, &lines, &["without broker 4", "Retire ", "unregister"]);

    let successor = edited(host(5, "broker", "4.3.1", STATIC), "node.id=5", "node.id=4");
    c.lacks(&instructions("removed", before(), [accepted, successor].concat()), &["unregister"]);
}

fn new_directory(c: &mut Complaints) {
    let after = edited(three("4.3.1", STATIC), "/srv/kafka", "/srv/kafka,/mnt/kafka");
    let lines = instructions("directory", three("4.3.1", STATIC), after);
    check_order(c, &lines, &["Stop ", "format its new directory", "Update "]);
}

fn producers(c: &mut Complaints) {
    let files = |accepted: u32, sent: u32| {
        let limit = format!("message.max.bytes={accepted}\nreplica.fetch.max.bytes=8000000\nlog.dirs");
        let mut files = edited(three("4.3.1", STATIC), "log.dirs", &limit);
        let producer = format!("bootstrap.servers=k1:9092\nmax.request.size={sent}\n");
        files.push(("scanner/producer.properties".to_owned(), producer));
        files
    };
    let plan = |after| instructions("producers", files(2_000_000, 2_000_000), after);

    c.has(
        plan(files(8_000_000, 8_000_000)).lines().last().unwrap(),
        &["deploy the producer scanner/producer"],
    );
    c.has(plan(files(8_000_000, 2_000_000)).lines().last().unwrap(), &["deploy any producer"]);
    c.lacks(&plan(edited(files(2_000_000, 2_000_000), "4.3.1", "4.3.0")), &["producer"]);
}

fn wrong_value(c: &mut Complaints) {
    const FIX_FIRST: &str = "First fix KL";
    let plan = |before, after| plan_in_json("wrong", before, after);

    let typo = host(1, "broker,controller", "3.9.2", &STATIC.replace("k2:9093", "k2:9039"));
    let others = (2..=3).flat_map(|id| host(id, "broker,controller", "3.9.2", STATIC));
    let refused = plan(three("3.9.2", STATIC), others.chain(typo).collect());
    c.has(&refused, &["KL961", FIX_FIRST]);
    c.lacks(&refused, &["Stop all nodes"]);
    c.lacks(&plan(three("3.9.2", STATIC), edited(three("3.9.2", STATIC), ":9093", ":9039")), &[FIX_FIRST]);

    let with_topic = |replicas: u32| {
        let create = "kafka-topics.sh --bootstrap-server k1:9092 --create --if-not-exists --topic scans";
        let script = format!("#!/bin/sh\n{create} --replication-factor {replicas}\n");
        [three("3.9.2", STATIC), vec![("topics.sh".to_owned(), script)]].concat()
    };
    let refused = plan(with_topic(2), with_topic(5));
    c.has(&refused, &["KL965", FIX_FIRST]);
    c.lacks(&refused, &["--execute"]);
    c.has(&plan(with_topic(2), with_topic(3)), &["--execute"]);
}
