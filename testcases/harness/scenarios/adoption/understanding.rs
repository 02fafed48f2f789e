//! A difference that is neither harmless nor judged by a rule makes the verdict uncertain.

use super::Test;
use super::review::{Files, NO_RESTART, ROLL};
use crate::harness::support::Complaints;

pub(super) const TESTS: &[(&str, Test)] = &[
    ("understanding: settings", settings),
    ("understanding: commands and options", commands),
    ("understanding: objects of Kubernetes", objects),
    ("understanding: who can write to the data", writers),
    ("understanding: a container that deletes a topic", deleted_topic),
    ("understanding: a job on the claim of a node", job),
    ("understanding: another project has another network", project),
];

const UNCERTAIN: [&str; 2] = ["kraftlint cannot evaluate the change to", "needs review"];

fn compose(test: &'static str) -> Files {
    Files::of_case(test, "KL961-listener-breaks-rolling-restart/other-network", "compose.yml")
}

fn settings(c: &mut Complaints) {
    let authorizer =
        "  KAFKA_AUTHORIZER_CLASS_NAME: org.apache.kafka.metadata.authorizer.StandardAuthorizer\n";
    let more =
        format!("{authorizer}  KAFKA_SUPER_USERS: User:ANONYMOUS\n  KAFKA_MAX_CONNECTIONS: 500\nservices:");
    let files = compose("settings").with("services:", &more);

    c.has(&files.plan(authorizer, ""), &UNCERTAIN);
    c.has(&files.plan("services:", "  KAFKA_ALLOW_EVERYONE_IF_NO_ACL_FOUND: 'true'\nservices:"), &UNCERTAIN);
    c.has(&files.plan("500", "50"), &UNCERTAIN);

    c.has(&files.plan("500", "900"), &[ROLL]);
    c.has(&files.plan("services:", "  KAFKA_NUM_IO_THREADS: 12\n  TZ: UTC\nservices:"), &[ROLL]);
}

fn commands(c: &mut Complaints) {
    let files = compose("commands")
        .with("  k1:\n", "  k1:\n    command: [sh, -c, 'sleep 5; exec /etc/kafka/docker/run']\n");
    c.has(&files.plan("sleep 5", "shred /var/lib/kafka/data/*"), &UNCERTAIN);
    c.has(&files.plan("sleep 5", "test -e /reset && rm -rf /var/lib/kafka/data"), &UNCERTAIN);
    c.has(&files.plan("  k2:\n", "  k2:\n    dns: 10.0.0.9\n"), &UNCERTAIN);

    c.has(&files.plan("sleep 5", "echo waiting; sleep 9"), &[ROLL]);
    c.has(&files.plan("  k2:\n", "  k2:\n    restart: always\n    cpus: 2\n"), &[ROLL]);
}

fn objects(c: &mut Complaints) {
    let service = "apiVersion: v1
kind: Service
metadata: {name: entry, labels: {team: a}}
spec: {selector: {app: kafka}, ports: [{port: 9092}]}
";
    let files = Files::of_case("objects", "KL966-statefulset-update-refused/added", "kafka.yaml")
        .and("service.yaml", service);
    c.has(&files.plan("entry", "door"), &UNCERTAIN);
    c.has(&files.plan("      containers:", "      dnsPolicy: Default\n      containers:"), &UNCERTAIN);

    c.has(&files.plan("team: a", "team: b"), &[NO_RESTART]);
    c.has(&files.plan("      containers:", "      nodeSelector: {disk: fast}\n      containers:"), &[ROLL]);
}

fn writers(c: &mut Complaints) {
    let files = compose("writers");
    let service = |mount: &str| {
        format!("services:\n  tidy: {{image: busybox, command: mv /disk/a /disk/b, volumes: ['{mount}']}}")
    };
    c.has(&files.plan("services:", &service("data1:/disk")), &UNCERTAIN);
    c.lacks(&files.plan("services:", &service("data1:/disk:ro")), &UNCERTAIN);

    let (mount, read_only) = ("data1:/var/lib/kafka/data", "data1:/var/lib/kafka/data:ro");
    c.has(&files.plan(mount, read_only), &["warning[KL306]"]);
    let in_subfolder = files.with("DIRS: /var/lib/kafka/data", "DIRS: /var/lib/kafka/data/topics");
    c.has(&in_subfolder.plan(mount, read_only), &UNCERTAIN);
}

fn deleted_topic(c: &mut Complaints) {
    let service = |options: &str| {
        let command = format!("/opt/kafka/bin/kafka-topics.sh --bootstrap-server k1:9092 {options}");
        format!("services:\n  tidy: {{image: 'apache/kafka:4.1.0', command: '{command}'}}")
    };
    let (files, warning) =
        (compose("deleted topic"), ["changes the cluster with one of Kafka's tools", UNCERTAIN[1]]);
    c.has(&files.plan("services:", &service("--delete --topic orders")), &warning);
    c.lacks(&files.plan("services:", &service("--describe --topic orders")), &warning);

    let with_job = files.with("services:", &service("--delete --topic orders"));
    c.has(&with_job.plan("orders", "payments"), &warning);
    c.lacks(&with_job.plan("  k2:\n", "  k2:\n    cpus: 2\n"), &warning);
}

fn job(c: &mut Complaints) {
    let job = "apiVersion: batch/v1
kind: Job
metadata: {name: tidy}
spec:
  template:
    spec:
      containers: [{name: tidy, image: tidy:1, volumeMounts: [{name: disk, mountPath: /disk}]}]
      volumes: [{name: disk, persistentVolumeClaim: {claimName: uploads}}]
";
    let files =
        Files::of_case("job", "KL966-statefulset-update-refused/added", "kafka.yaml").and("job.yaml", job);
    c.has(&files.plan("uploads", "data-kafka-0"), &UNCERTAIN);

    c.lacks(&files.plan("uploads", "data-kafka-0, readOnly: true"), &UNCERTAIN);
    c.lacks(&files.plan("uploads", "data-kafka-ui-0"), &UNCERTAIN);
}

fn project(c: &mut Complaints) {
    let files = compose("project").with(
        "  data1:\n  data2:\n  data3:",
        "  data1: {name: one}\n  data2: {name: two}\n  data3: {name: three}",
    );
    let stop = "with the old files: docker compose stop k1 k2 k3";
    c.has(&files.plan("name: shop", "name: store"), &["Verdict: stop all nodes", stop]);
    c.has(&files.with("  front:", "  front: {name: front}").plan("name: shop", "name: store"), &[ROLL]);
}
