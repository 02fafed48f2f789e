//! The plan for a change that undoes a mistake starts the nodes that are down before it waits for any.

use super::Test;
use super::steps::{instructions, project, tuned};
use crate::harness::Complaints;

pub(super) const TESTS: &[(&str, Test)] = &[
    ("undo: nodes that are down start together", together),
    ("undo: a node that could not start comes first", refused_node),
    ("undo: pods that are down are deleted", pods),
    ("undo: a healthy cluster has no such step", healthy),
];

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
    c.has(before_waits, &["may be down", command]);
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

fn pods(c: &mut Complaints) {
    let files = |threads: &str| STATEFUL_SET.replace("THREADS_VALUE", threads);
    let plan = instructions("undo-pods.yml", &files("many"), &files("16"));
    c.has(plan.split("rollout status").next().unwrap(), &["delete all that are down"]);
    c.lacks(&instructions("undo-healthy-pods.yml", &files("8"), &files("16")), &["may be down"]);
}

fn healthy(c: &mut Complaints) {
    let plan = instructions("undo-healthy.yml", &project(3), &tuned(&project(3)));
    c.has(&plan, &["Only go on when"]);
    c.lacks(&plan, &["may be down"]);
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
