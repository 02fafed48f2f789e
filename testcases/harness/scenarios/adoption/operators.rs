//! What operators, cp-ansible and Flux do with a change, and the steps for them.

use super::Test;
use super::review::{Files, NO_RESTART, ROLL};
use crate::harness::support::Complaints;

pub(super) const TESTS: &[(&str, Test)] = &[
    ("operators: Strimzi changes some settings live", strimzis_settings),
    ("operators: Strimzi's annotations", strimzis_annotations),
    ("operators: the step for Kustomize and Flux", appliers),
    ("operators: Confluent's operator", confluent),
    ("operators: cp-ansible", cp_ansible),
];

const STRIMZI: &str = "apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: shop, namespace: bus, annotations: {team: a}}
spec:
  kafka:
    version: 4.1.1
    listeners: [{name: plain, port: 9092, type: internal, tls: false}]
    config: {default.replication.factor: 3, num.io.threads: 8, log.retention.hours: 200}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata: {name: c, namespace: bus, labels: {strimzi.io/cluster: shop}}
spec: {replicas: 3, roles: [controller], storage: {type: persistent-claim, size: 5Gi}}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata:
  name: b
  namespace: bus
  labels: {strimzi.io/cluster: shop}
  annotations: {strimzi.io/next-node-ids: '[20-29]'}
spec: {replicas: 4, roles: [broker], storage: {type: persistent-claim, size: 50Gi}}
";

fn strimzis_settings(c: &mut Complaints) {
    let files = Files::new("strimzi-settings", "kafka.yaml", STRIMZI);
    c.has(&files.plan("threads: 8", "threads: 12"), &["8 -> 12 (no restart)", NO_RESTART]);
    c.has(
        &files.with("4.1.1", "3.9.0").plan("threads: 8", "threads: 12"),
        &["Must restart: shop-c-0", "(id 2) Settings"],
    );

    // Only the key for milliseconds is dynamic, and controllers need neither.
    c.has(&files.plan("hours: 200", "hours: 300"), &["Must restart: shop-b-20", "(id 23) Settings", ROLL]);
    c.has(&files.plan("hours: 200", "ms: 900000000"), &[ROLL]);
    c.has(&files.plan("hours: 200", "hours: 200, log.retention.ms: 900000000"), &[NO_RESTART]);
}

fn strimzis_annotations(c: &mut Complaints) {
    let files = Files::new("strimzi-annotations", "kafka.yaml", STRIMZI);
    let paused = files.with("team: a", "strimzi.io/pause-reconciliation: 'true'");
    c.has(
        &paused.plan("4.1.1", "4.2.0"),
        &["Reconciliation is paused", "run: kubectl -n bus get pods --watch"],
    );
    c.lacks(&files.plan("4.1.1", "4.2.0"), &["paused"]);

    let chosen = files.with("'[20-29]'", "'[20-29]', strimzi.io/remove-node-ids: '[21-20]'");
    c.has(&chosen.plan("replicas: 4", "replicas: 3"), &["Removed: shop-b-21 (id 21) warning"]);
    c.has(&files.plan("replicas: 4", "replicas: 3"), &["Removed: shop-b-23 (id 23) warning"]);
}

fn appliers(c: &mut Complaints) {
    let files = Files::new("appliers", "kafka/kafka.yaml", STRIMZI)
        .and("kafka/kustomization.yaml", "resources: [kafka.yaml]\n");
    c.has(&files.plan("4.1.1", "4.2.0"), &["change: kubectl apply -k after/kafka "]);

    let flux = "apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: kafka, namespace: flux-system}
spec: {path: ./kafka, prune: true, sourceRef: {kind: GitRepository, name: flux-system}}
";
    let plan = files.and("flux.yaml", flux).plan("4.1.1", "4.2.0");
    c.has(&plan, &["3. Merge this change so that Flux applies it."]);
    c.lacks(&plan, &["kubectl apply"]);
}

fn confluent(c: &mut Complaints) {
    let files = Files::of_case("confluent", "KL956-voters-changed/confluents-operator-shrinks", "kafka.yaml");
    c.has(&files.plan("replicas: 5", "replicas: 7"), &[NO_RESTART]);
    c.has(&files.with("3.3.0", "3.2.0").plan("replicas: 5", "replicas: 7"), &[ROLL]);

    let login = "  listeners: {internal: {authentication: {type: plain, jaasConfig: {secretRef: users}}}}\n  dependencies";
    let secret =
        "{apiVersion: v1, kind: Secret, metadata: {name: users}, stringData: {plain-users.json: first}}";
    let files = files.with("  dependencies", login).and("users.yaml", secret);
    c.has(&files.plan("first", "second"), &["Verdict: no restart"]);
    c.has(
        &files.with("jaasConfig", "jaasConfigPassThrough").plan("first", "second"),
        &["kafkacluster-manual-roll"],
    );
}

fn cp_ansible(c: &mut Complaints) {
    let files = Files::of_case("cp-ansible", "KL956-voters-changed/cp-ansible-grows", "hosts.yml");
    let plan = files.plan("8.1.0", "8.1.1");
    c.has(
        &plan,
        &["-e kafka_controller_deployment_strategy=rolling", "-e kafka_broker_deployment_strategy=rolling"],
    );
    c.lacks(&plan, &["restarts nothing"]);

    let skips =
        files.with("  vars:", "  vars:\n    skip_restarts: true\n    kafka_controller_skip_restarts: false");
    c.equal(
        "roles that restart nothing",
        &1,
        &skips.plan("8.1.0", "8.1.1").matches("restarts nothing").count(),
    );
}
