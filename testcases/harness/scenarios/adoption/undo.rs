//! The order of a plan: it begins with a check, unreachable nodes go first, and a quorum on other disks gets no order at all.

use super::Test;
use super::steps::{SIDES, cluster, instructions, outline, project, sides, tuned};
use crate::harness::support::{Complaints, run};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("undo: every rolling plan begins with a check", first_check),
    ("undo: nodes with a corrected cluster id come first", corrected_id),
    ("undo: a node that could not start comes first", refused_node),
    ("undo: an unreachable broker comes first", one_unreachable),
    ("undo: no wait for replicas blocks unreachable brokers", all_unreachable),
    ("undo: pods that are down are deleted", pods),
    ("undo: a healthy cluster keeps its order", healthy),
    ("undo: half of several voters on other disks get no order", other_disks),
    ("undo: a plan without an order names what else changes", more_than_disks),
    ("undo: the only voter on another disk stops all nodes", only_voter),
    ("undo: fewer voters on other disks go node by node", one_other_disk),
    ("undo: a dynamic voter on another disk must vote again", dynamic_voter),
    ("undo: a stop of all nodes erases no broker unasked", broker_without_disk),
    ("undo: data that was copied onto its volume", copied_to_volume),
    ("undo: pods on other claims", other_claims),
    ("undo: a repair is not blamed for a broken connection", broken_before),
];

const CHECK: &str = "To check that all nodes are up";
const UNREACHABLE: &str = "may be down or unreachable";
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

fn first_check(c: &mut Complaints) {
    let one_broker = project(3).replace("b13:9092\n", "b13:9092\n      KAFKA_BROKER_RACK: north\n");
    for after in [tuned(&project(3)), one_broker] {
        let plan = cluster("first-check", &project(3), &after);
        c.has(
            &plan["instructions"][0].to_string(),
            &[CHECK, "describe --replication", "all of those together"],
        );
    }
}

fn corrected_id(c: &mut Complaints) {
    let accepted = "      # kraftlint: ignore[KL975] the disks have this id\n      CLUSTER_ID";
    let after = tuned(&with_cluster_id("Mx4tG0nVQ7e2rWb9ZyHcuA")).replace("      CLUSTER_ID", accepted);
    let plan = cluster("undo-together", &with_cluster_id("b7KpQ1sXTuOe5cJd3LzfNg"), &after);
    c.has(&outline(&plan), &["rolling-restart: restart b12, restart b13, restart c1"]);
    c.has(
        &plan["instructions"][1].to_string(),
        &["b12 and b13", UNREACHABLE, "those that pass it", "one at a time"],
    );
}

fn refused_node(c: &mut Complaints) {
    let before = project(3).replace("PLAINTEXT://b13:9092", "PLAINTEXT://b13:port");
    let plan = cluster("undo-refused", &before, &tuned(&project(3)));
    c.has(&outline(&plan), &["rolling-restart: restart b13, restart c1"]);
}

/// Lets the brokers with these ids advertise localhost.
fn on_localhost(ids: &[u32]) -> String {
    let mut files = project(3);
    for id in ids {
        let wrong = "PLAINTEXT://:9092\n      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://localhost:9092\n";
        files = files.replace(&format!("PLAINTEXT://b{id}:9092\n"), wrong);
    }
    files
}

fn one_unreachable(c: &mut Complaints) {
    let plan = cluster("undo-follower", &on_localhost(&[13]), &tuned(&project(3)));
    c.has(&outline(&plan), &["rolling-restart: restart b13, restart c1"]);
    has_in_order(c, &plan["instructions"].to_string(), &[CHECK, UNREACHABLE, "in this order: b13"]);
}

fn all_unreachable(c: &mut Complaints) {
    let plan = cluster("undo-localhost", &on_localhost(&[11, 12, 13]), &tuned(&project(3)));
    c.has(&outline(&plan), &["restart b11, restart b12, restart b13, restart c1"]);
    c.has(&plan["instructions"][1].to_string(), &["b11, b12 and b13", "replicas may stay out of sync"]);
}

fn pods(c: &mut Complaints) {
    let files = |threads: &str| three_pods().replace("THREADS_VALUE", threads);
    let plan = instructions("undo-pods.yml", &files("8"), &files("16"));
    has_in_order(c, &plan, &[CHECK, "delete all of their pods", "rollout status"]);

    let alone = |threads: &str| STATEFUL_SET.replace("THREADS_VALUE", threads);
    c.lacks(&instructions("undo-one-pod.yml", &alone("8"), &alone("16")), &[CHECK]);
}

/// Three voters, each with the ordinal of its pod as its id.
fn three_pods() -> String {
    let index = "valueFrom: {fieldRef: {fieldPath: \"metadata.labels['apps.kubernetes.io/pod-index']\"}}";
    STATEFUL_SET
        .replace("replicas: 1", "replicas: 3")
        .replace("value: '1'}", &format!("{index}}}"))
        .replace("1@localhost:9093", "0@kafka-0.kafka:9093,1@kafka-1.kafka:9093,2@kafka-2.kafka:9093")
}

fn healthy(c: &mut Complaints) {
    let plan = instructions("undo-healthy.yml", &project(3), &tuned(&project(3)));
    c.has(&plan, &["Only go on when"]);
    c.lacks(&plan, &[UNREACHABLE, "observer"]);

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
    c.lacks(&plan, &[UNREACHABLE]);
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
    for (voters, moved) in [(3, &[1, 2][..]), (2, &[1]), (3, &[1, 2, 3, 11])] {
        let after = with_other_volumes(project(voters), moved);
        let plan = cluster("other-disks", &project(voters), &after);
        c.has(&outline(&plan), &["manual-steps: ."]);
        let steps = plan["instructions"].to_string();
        has_in_order(
            c,
            &steps,
            &["Stop nothing yet", "kafka-dump-log", "shop_data1,", "shop_own1.", "TopicId", "KL952"],
        );
        c.check(steps.contains("partition.metadata") == moved.contains(&11), || steps.clone());
        c.lacks(&steps, &["docker compose"]);

        let folder = sides("other-disks", "compose.yml", &project(voters), &after);
        c.equal("exit code", &0, &run::run(&folder, &[&["changes", "--strict"], &SIDES[..]].concat()).code);
    }
}

fn more_than_disks(c: &mut Complaints) {
    let with_dirs = |setting: &str| project(3).replace("KAFKA_LOG_DIRS: /var/lib/kafka/data", setting);
    let accepted =
        |setting: &str| with_dirs(&format!("# kraftlint: ignore[KL952,KL953] moved\n      {setting}"));
    let (one, two) = ("KAFKA_LOG_DIRS: /var/lib/kafka/data/a", "/var/lib/kafka/data/b");
    let moved_log = format!("KAFKA_METADATA_LOG_DIR: {two}\n      {one}");
    let upgraded = with_other_volumes(project(3), &[1, 2, 3]).replace("kafka:4.1.0", "kafka:4.2.0");
    for (before, after, expected) in [
        (
            with_dirs(&format!("{one},{two}")),
            accepted(&format!("{one}2,{two}2")),
            "for each directory that changes",
        ),
        (with_dirs(one), accepted(&moved_log), "explain KL953"),
        (project(3), upgraded, "finalize the upgrade"),
    ] {
        let plan = cluster("more-than-disks", &before, &after);
        c.has(&plan["instructions"].to_string(), &["Stop nothing yet", expected]);
    }
}

fn only_voter(c: &mut Complaints) {
    let plan = cluster("only-voter", &project(1), &with_other_volumes(project(1), &[1]));
    c.has(&outline(&plan), &["stop-all: stop b11 b12 b13"]);
    let parts = [
        "--entrypoint ls c1",
        "do not stop anything",
        "KL952",
        " stop b11",
        " stop c1",
        "c1.old",
        "c1.new",
        START,
    ];
    has_in_order(c, &plan["instructions"].to_string(), &parts);
}

fn one_other_disk(c: &mut Complaints) {
    let files = project(3).replace("kafka:4.1.0", "kafka:4.0.0");
    let plan = cluster("one-other-disk", &files, &with_other_volumes(tuned(&files), &[3, 11, 12, 13]));
    c.has(&outline(&plan), &["rolling-restart: restart c1"]);
    c.lacks(&plan["instructions"].to_string(), &["observer"]);
}

fn dynamic_voter(c: &mut Complaints) {
    let servers = "BOOTSTRAP_SERVERS: c1:9093,c2:9093,c3:9093";
    let dynamic = project(3).replace("VOTERS: 1@c1:9093,2@c2:9093,3@c3:9093", servers);
    // From 4.1 on, an upgrade may have made the quorum with a voter list dynamic.
    for (files, needs_format) in [(dynamic, true), (project(3), false)] {
        let plan = cluster("dynamic-voter", &files, &with_other_volumes(tuned(&files), &[3]));
        c.has(&outline(&plan), &["rolling-restart: restart c3, restart c1"]);
        let steps = plan["instructions"].to_string();
        has_in_order(c, &steps, &["Update c3", "Observer", "One node starts empty", "Update c1"]);
        for part in ["--no-initial-controllers", "do not start c3 before the format step"] {
            c.check(steps.contains(part) == needs_format, || steps.clone());
        }
    }
}

fn broker_without_disk(c: &mut Complaints) {
    let before =
        project(3).replace("    volumes: [data13:/var/lib/kafka/data]", "    tmpfs: [/var/lib/kafka/data]");
    let stopped = cluster("erased-by-stop", &before, &with_other_volumes(before.clone(), &[1, 2]));
    c.has(&outline(&stopped), &["manual-steps: ."]);
    c.has(&stopped["diagnostics"].to_string(), &["KL974", "requires stopping all nodes"]);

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
    c.has(&outline(&plan), &["manual-steps: ."]);
    c.has(&plan["instructions"].to_string(), &["KL952", "No persistent disk has the data of c1", "KL974"]);
    c.lacks(&plan["changes"].to_string(), &["mount"]);
    c.lacks(&plan["notes"].to_string(), &["may start empty"]);
}

fn other_claims(c: &mut Complaints) {
    let before = STATEFUL_SET.replace("THREADS_VALUE", "8");
    let line = "            - {name: KAFKA_LOG_DIRS, value: /var/lib/kafka/data/logs}";
    let moved = format!("            # kraftlint: ignore[KL952] undo\n{}", line.replace("logs", "first"));
    let plan = instructions("other-claims.yml", &before, &before.replace(line, &moved));
    has_in_order(
        c,
        &plan,
        &["Inspect the new", "do not stop anything", "--replicas=0", "back up", "scale them back up"],
    );
}

fn broken_before(c: &mut Complaints) {
    let other_port = project(3).replace("CONTROLLER://:9093", "CONTROLLER://:19093");
    let listed = cluster("listed-port", &other_port, &other_port.replace(":9093", ":19093"));
    c.has(&outline(&listed), &["rolling-restart:"]);
    c.lacks(&listed["diagnostics"].to_string(), &["KL961"]);

    let map = "\n      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INNER:PLAINTEXT,CONTROLLER:PLAINTEXT\n      KAFKA_INTER_BROKER_LISTENER_NAME: INNER\n";
    let renamed = project(3).replace("PLAINTEXT://", "INNER://").replace(":9092\n", &format!(":9092{map}"));
    for (unreachable, is_blamed) in [(&[11, 12, 13][..], false), (&[13], true), (&[], true)] {
        let found = cluster("new-listener", &on_localhost(unreachable), &renamed)["diagnostics"].to_string();
        c.check(found.contains("KL961") == is_blamed, || format!("{unreachable:?}: {found}"));
    }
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
