//! The order of a plan: a quorum on other disks stops as a whole, and nodes that do not serve come before any wait.

use super::Test;
use super::steps::{cluster, instructions, outline, project, tuned};
use crate::harness::Complaints;

pub(super) const TESTS: &[(&str, Test)] = &[
    ("undo: nodes that are down start together", together),
    ("undo: a node that could not start comes first", refused_node),
    ("undo: brokers that could not replicate come first", without_replication),
    ("undo: pods that are down are deleted", pods),
    ("undo: a cluster whose nodes serve has no such step", healthy),
    ("undo: half of the voters on other disks stop all nodes", other_disks),
    ("undo: fewer voters on other disks go node by node", one_other_disk),
    ("undo: that stop erases no broker unasked", broker_without_disk),
    ("undo: data that was copied onto its volume", copied_to_volume),
    ("undo: pods on other claims", other_claims),
];

const MIGHT_NOT_SERVE: &str = "might not serve";
const START: &str = "up -d --no-deps";

/// Gives the brokers `b12` and `b13` this cluster id, and all other nodes the right one.
fn with_cluster_id(id: &str) -> String {
    let mut files = project(3);
    for node in [1, 2, 3, 11, 12, 13] {
        let id = if node > 11 { id } else { "Mx4tG0nVQ7e2rWb9ZyHcuA" };
        let line = format!("KAFKA_NODE_ID: {node}\n");
        files = files.replace(&line, &format!("{line}      CLUSTER_ID: {id}\n"));
    }
    files
}

fn comes_before_waits(c: &mut Complaints, plan: &str, command: &str) {
    let before_waits = plan.split("Only go on when").next().unwrap();
    c.has(before_waits, &[MIGHT_NOT_SERVE, "describe --replication", command]);
}

fn together(c: &mut Complaints) {
    let accepted = "      # kraftlint: ignore[KL975] the disks have this id\n      CLUSTER_ID";
    let after = with_cluster_id("Mx4tG0nVQ7e2rWb9ZyHcuA").replace("      CLUSTER_ID", accepted);
    let plan = instructions("undo-together.yml", &with_cluster_id("b7KpQ1sXTuOe5cJd3LzfNg"), &after);
    comes_before_waits(c, &plan, &format!("{START} b12 b13`"));
}

fn refused_node(c: &mut Complaints) {
    let before = project(3).replace("PLAINTEXT://b13:9092", "PLAINTEXT://b13:port");
    let plan = instructions("undo-refused.yml", &before, &tuned(&project(3)));
    comes_before_waits(c, &plan, &format!("{START} b13`"));
}

fn without_replication(c: &mut Complaints) {
    let mut before = project(3);
    for id in 11..=13 {
        let listener = format!("PLAINTEXT://b{id}:9092\n");
        let wrong = "PLAINTEXT://:9092\n      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://localhost:9092\n";
        before = before.replace(&listener, wrong);
    }
    let plan = instructions("undo-localhost.yml", &before, &tuned(&project(3)));
    comes_before_waits(c, &plan, &format!("{START} b11 b12 b13`"));
    c.has(&plan, &["If one of b11, b12 and b13 is alone in the Isr"]);
}

fn pods(c: &mut Complaints) {
    let files = |threads: &str| STATEFUL_SET.replace("THREADS_VALUE", threads);
    let plan = instructions("undo-pods.yml", &files("many"), &files("16"));
    c.has(plan.split("rollout status").next().unwrap(), &["delete all that did not serve"]);
    c.lacks(&instructions("undo-healthy-pods.yml", &files("8"), &files("16")), &[MIGHT_NOT_SERVE]);
}

fn healthy(c: &mut Complaints) {
    let plan = instructions("undo-healthy.yml", &project(3), &tuned(&project(3)));
    c.has(&plan, &["Only go on when"]);
    c.lacks(&plan, &[MIGHT_NOT_SERVE]);

    let for_clients = |port: &str| {
        let listeners = format!(
            "PLAINTEXT://b11:9092,HOST://:29092
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://b11:9092,HOST://localhost:{port}
      KAFKA_INTER_BROKER_LISTENER_NAME: PLAINTEXT
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,HOST:PLAINTEXT,CONTROLLER:PLAINTEXT"
        );
        project(3)
            .replace("PLAINTEXT://b11:9092", &listeners)
            .replace("  b11:\n", "  b11:\n    ports: [29092:29092]\n")
    };
    let plan = instructions("undo-clients.yml", &for_clients("29093"), &tuned(&for_clients("29092")));
    c.has(&plan, &["Only go on when"]);
    c.lacks(&plan, &[MIGHT_NOT_SERVE]);
}

/// `files`, in which the nodes with these ids get other volumes, and a comment accepts that.
fn with_other_volumes(mut files: String, ids: &[u32]) -> String {
    for id in ids {
        let mount = format!("    volumes: [data{id}:");
        files =
            files.replace(&mount, &format!("    # kraftlint: ignore[KL952] undo\n    volumes: [own{id}:"));
        files += &format!("  own{id}:\n");
    }
    files
}

/// Each of the `parts` is in `text`, in this order.
fn has_in_order(c: &mut Complaints, text: &str, parts: &[&str]) {
    let places = Vec::from_iter(parts.iter().map(|part| text.find(part)));
    c.check(!places.contains(&None) && places.is_sorted(), || {
        format!("{parts:?} are at {places:?} in {text}")
    });
}

fn other_disks(c: &mut Complaints) {
    for (voters, moved) in [(3, &[1, 2][..]), (2, &[1]), (1, &[1])] {
        let plan = cluster("other-disks", &project(voters), &with_other_volumes(project(voters), moved));
        c.has(&outline(&plan), &["stop-all: stop b11 b12 b13"]);
        let parts = [
            "--entrypoint ls c1",
            "stop nothing",
            "KL952",
            " stop b11",
            " stop c1",
            "c1.old",
            "c1.new",
            START,
        ];
        has_in_order(c, &plan["instructions"].to_string(), &parts);
    }
}

fn one_other_disk(c: &mut Complaints) {
    let plan =
        cluster("one-other-disk", &project(3), &with_other_volumes(tuned(&project(3)), &[3, 11, 12, 13]));
    c.has(&outline(&plan), &["rolling-restart: restart c1"]);
    comes_before_waits(c, &plan["instructions"].to_string(), &format!("{START} c3 b11 b12 b13`"));
}

fn broker_without_disk(c: &mut Complaints) {
    let before =
        project(3).replace("    volumes: [data13:/var/lib/kafka/data]", "    tmpfs: [/var/lib/kafka/data]");
    let stopped = cluster("erased-by-stop", &before, &with_other_volumes(before.clone(), &[1, 2]));
    c.has(&outline(&stopped), &["manual-steps: ."]);
    c.has(&stopped["diagnostics"].to_string(), &["KL974", "needs a stop of all nodes"]);

    let refused = before.replace("PLAINTEXT://b13:9092", "PLAINTEXT://b13:port");
    let repaired = cluster("never-deployed", &refused, &with_other_volumes(before.clone(), &[1, 2]));
    c.has(&repaired["diagnostics"].to_string(), &["KL974"]);

    let rolled = cluster("kept-by-roll", &before, &with_other_volumes(before.clone(), &[1]));
    c.has(&outline(&rolled), &["rolling-restart: restart c1."]);
}

fn copied_to_volume(c: &mut Complaints) {
    let before = project(3).replace("      KAFKA_LOG_DIRS: /var/lib/kafka/data\n", "");
    let after = project(3).replace("  c1:\n", "  # kraftlint: ignore[KL974] copied\n  c1:\n");
    let plan = cluster("copied", &before, &after);
    c.has(&outline(&plan), &["stop-all:", "start c1 c2 c3"]);
    c.lacks(&plan["changes"].to_string(), &["mount"]);
    c.lacks(&plan["notes"].to_string(), &["may start empty"]);
}

fn other_claims(c: &mut Complaints) {
    let before = STATEFUL_SET.replace("THREADS_VALUE", "8");
    let line = "            - {name: KAFKA_LOG_DIRS, value: /var/lib/kafka/data/logs}";
    let moved = format!("            # kraftlint: ignore[KL952] undo\n{}", line.replace("logs", "first"));
    let plan = instructions("other-claims.yml", &before, &before.replace(line, &moved));
    has_in_order(c, &plan, &["Look into", "stop nothing", "--replicas=0", "back up", "scale them back up"]);
}

const STATEFUL_SET: &str = "\
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka}
spec:
  replicas: 1
  serviceName: kafka
  selector: {matchLabels: {app: kafka}}
  template:
    metadata: {labels: {app: kafka}}
    spec:
      containers:
        - name: kafka
          image: apache/kafka:4.1.0
          volumeMounts: [{name: data, mountPath: /var/lib/kafka/data}]
          env:
            - {name: KAFKA_NODE_ID, value: '1'}
            - {name: KAFKA_PROCESS_ROLES, value: 'broker,controller'}
            - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: '1@localhost:9093'}
            - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
            - {name: KAFKA_LISTENERS, value: 'PLAINTEXT://:9092,CONTROLLER://:9093'}
            - {name: KAFKA_LOG_DIRS, value: /var/lib/kafka/data/logs}
            - {name: KAFKA_NUM_IO_THREADS, value: 'THREADS_VALUE'}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
";
