//! The steps of a plan: their order, their outages, their words, and the verdict on them.

use std::fs;
use std::path::PathBuf;

use serde_json::{Value, json};

use super::Test;
use super::changes::plan;
use crate::harness::support::folders::empty;
use crate::harness::support::{Complaints, case, run};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("steps: new voters start first", new_voters),
    ("steps: voters that nobody starts", missing_voters),
    ("steps: the order in which the nodes can connect", order_that_holds),
    ("steps: voters with other names", renamed_voters),
    ("steps: outages are named, and only those", outages),
    ("steps: a full stop changes no SCRAM password", passwords),
    ("steps: topics without a spare replica", fragile_topics),
    ("steps: new keys and new trust at once", trust),
    ("steps: the effect of a warning decides", effects),
    ("steps: a warning about a neighbour stops nothing", neighbour),
    ("steps: rules that are switched off", switched_off),
    ("steps: commands for Compose", compose_commands),
    ("steps: commands for Kubernetes", kubernetes_commands),
    ("steps: a full stop keeps the claims", claims),
    ("steps: a full stop without persistent disks", without_disks),
    ("steps: Confluent's operator restarts its own pods", confluents_roll),
    ("steps: a repair passes, unless it can lose data", repairs),
];

pub(super) const SIDES: [&str; 3] = ["--before", "before", "after"];

/// The controllers `c1` to `cN`, and the brokers `b11` to `b13`.
pub(super) fn project(controllers: u32) -> String {
    let voters = Vec::from_iter((1..=controllers).map(|id| format!("{id}@c{id}:9093"))).join(",");
    let (mut services, mut volumes) = (String::new(), String::new());
    for id in (1..=controllers).chain(11..=13) {
        let (name, role, listener) = match id {
            11.. => (format!("b{id}"), "broker", format!("PLAINTEXT://b{id}:9092")),
            _ => (format!("c{id}"), "controller", "CONTROLLER://:9093".to_owned()),
        };
        services += &format!(
            "  {name}:
    image: apache/kafka:4.1.0
    volumes: [data{id}:/var/lib/kafka/data]
    environment:
      KAFKA_NODE_ID: {id}
      KAFKA_CONTROLLER_QUORUM_VOTERS: {voters}
      KAFKA_PROCESS_ROLES: {role}
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: {listener}
      KAFKA_LOG_DIRS: /var/lib/kafka/data
      KAFKA_DEFAULT_REPLICATION_FACTOR: 3
      KAFKA_MIN_INSYNC_REPLICAS: 2
      KAFKA_NUM_IO_THREADS: 8
"
        );
        volumes += &format!("  data{id}:\n");
    }
    format!("name: shop\nservices:\n{services}volumes:\n{volumes}")
}

pub(super) fn tuned(files: &str) -> String {
    files.replace("THREADS: 8", "THREADS: 16")
}

pub(super) fn sides(test: &str, file: &str, before: &str, after: &str) -> PathBuf {
    let folder = empty(&format!("steps-{test}"));
    run::write(&folder, format!("before/{file}"), before);
    run::write(&folder, format!("after/{file}"), after);
    folder
}

pub(super) fn cluster(test: &str, before: &str, after: &str) -> Value {
    plan(&sides(test, "compose.yml", before, after), &SIDES)["clusters"][0].clone()
}

/// `rolling-restart: start c4 c5, restart c1 quorum`
pub(super) fn outline(cluster: &Value) -> String {
    let step = |step: &Value| {
        let lists = ["nodes", "outages"].into_iter().flat_map(|key| step[key].as_array().unwrap());
        Vec::from_iter([&step["action"]].into_iter().chain(lists).filter_map(Value::as_str)).join(" ")
    };
    let steps = Vec::from_iter(cluster["steps"].as_array().unwrap().iter().map(step));
    format!("{}: {}.", cluster["verdict"].as_str().unwrap(), steps.join(", "))
}

fn new_voters(c: &mut Complaints) {
    let grown = cluster("new-voters", &project(3), &project(5));
    let restarts = "restart b11, restart b12, restart b13, restart c1, restart c2, restart c3.";
    c.has(&outline(&grown), &[&format!("rolling-restart: start c4 c5, {restarts}")]);
    c.lacks(&grown["diagnostics"].to_string(), &["Keep the list"]);
}

fn missing_voters(c: &mut Complaints) {
    let longer = project(3).replace("3@c3:9093", "3@c3:9093,4@c4.shop.test:9093,5@c5.shop.test:9093");
    let folder = sides("missing-voters", "compose.yml", &project(3), &longer);
    let cluster = &plan(&folder, &[&SIDES[..], &["--select", "KL95"]].concat())["clusters"][0];
    c.has(&outline(cluster), &["manual-steps: ."]);
    c.has(&cluster["notes"].to_string(), &["lose its majority during the step for c3"]);
    c.equal(
        "exit code",
        &1,
        &run::run(&folder, &[&["changes", "--select", "KL95"], &SIDES[..]].concat()).code,
    );
}

fn order_that_holds(c: &mut Complaints) {
    let one_port = project(1);
    let second_port = one_port
        .replace(
            "CONTROLLER\n      KAFKA_LISTENERS: CONTROLLER://:9093",
            "NEXT,CONTROLLER\n      KAFKA_LISTENERS: NEXT://:9095,CONTROLLER://:9093",
        )
        .replace("c1:9093", "c1:9095");
    c.has(&outline(&cluster("opened", &one_port, &second_port)), &["rolling-restart: restart c1"]);
    c.has(&outline(&cluster("closed", &second_port, &one_port)), &["rolling-restart: restart b11"]);

    let moved = cluster("moved", &one_port, &one_port.replace("9093", "9095"));
    c.has(&outline(&moved), &["stop-all: stop b11 b12 b13"]);
    c.has(&moved["notes"].to_string(), &["once c1 has the change", "port 9093"]);
}

fn renamed_voters(c: &mut Complaints) {
    let renamed = cluster("renamed", &project(3), &project(3).replace("@c", "@q").replace("\n  c", "\n  q"));
    c.has(&outline(&renamed), &["stop-all:"]);
    c.has(&renamed["diagnostics"].to_string(), &["KL961", "does not resolve"]);
}

fn outages(c: &mut Complaints) {
    let restart = |files: String| outline(&cluster("outages", &files, &tuned(&files)));
    c.lacks(&restart(project(3)), &["quorum", "clients", "manual"]);
    c.has(&restart(project(1)), &["rolling-restart: restart c1 quorum, restart b11, "]);
    c.has(&restart(project(3).replace("REPLICAS: 2", "REPLICAS: 3")), &["restart c3, restart b11 clients, "]);
}

fn passwords(c: &mut Complaints) {
    let cases = case::copy_of("testcases/rules/KL961-listener-breaks-rolling-restart");
    c.equal("PLAIN", &json!("stop-all"), &plan(&cases.join("password"), &SIDES)["verdict"]);
    c.equal("SCRAM", &json!("manual-steps"), &plan(&cases.join("scram-password"), &SIDES)["verdict"]);
}

fn fragile_topics(c: &mut Complaints) {
    let create = |name, factor| {
        format!(
            "  {name}:\n    image: apache/kafka:4.1.0\n    command: /opt/kafka/bin/kafka-topics.sh --create \
             --bootstrap-server b11:9092 --topic {name} --replication-factor {factor}\n"
        )
    };
    let files = project(3)
        .replace("services:\n", &format!("services:\n{}{}", create("carts", 2), create("orders", 3)));
    c.has(&cluster("topics", &files, &tuned(&files))["notes"].to_string(), &["Writes to carts fail"]);
}

fn trust(c: &mut Complaints) {
    let tls = "      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:SSL,PLAINTEXT:PLAINTEXT
      KAFKA_SSL_KEYSTORE_LOCATION: /tls/key-old.p12
      KAFKA_SSL_TRUSTSTORE_LOCATION: /tls/ca-old.p12
      KAFKA_LOG_DIRS";
    let files = project(3).replace("      KAFKA_LOG_DIRS", tls);
    c.equal(
        "only the keys",
        &json!([]),
        &cluster("trust", &files, &files.replace("key-old", "key-new"))["unknown"],
    );
    c.has(
        &cluster("trust", &files, &files.replace("-old", "-new"))["unknown"].to_string(),
        &["trust stores"],
    );
}

fn effects(c: &mut Complaints) {
    // On one machine, KL315 is otherwise a hint.
    let args = [&SIDES[..], &["--deployment", "prod"]].concat();
    let steps = |before: &str, after: &str| {
        outline(&plan(&sides("effects", "compose.yml", before, after), &args)["clusters"][0])
    };

    let unclean = project(3).replace("NUM_IO_THREADS: 8", "UNCLEAN_LEADER_ELECTION_ENABLE: 'true'");
    c.has(&steps(&project(3), &unclean), &["manual-steps"]);

    let upgraded = unclean.replace("4.1.0", "4.1.1");
    c.has(&steps(&unclean, &upgraded), &["rolling-restart"]);
}

fn neighbour(c: &mut Complaints) {
    let console = "services:
  console:
    image: redpandadata/console:v3.1.0
    environment: {KAFKA_BROKERS: 'b11:9092', KAFKA_SCHEMAREGISTRY_ENABLED: 'true'}
";
    let folder = sides("neighbour", "compose.yml", &project(3), &project(3).replace("services:\n", console));
    let ran = run::run(&folder, &[&["changes"], &SIDES[..]].concat());
    c.has(&ran.out, &["warning[KL823]"]);
    c.lacks(&ran.out, &["manual steps"]);
}

fn switched_off(c: &mut Complaints) {
    let changes = |after: &str, option: &str| {
        let folder = sides("switched-off", "compose.yml", &project(1), after);
        run::run(&folder, &[&["changes", "--select", "KL1,KL2", option], &SIDES[..]].concat())
    };
    c.has(&changes(&project(3), "--hints").out, &["needs review", "disabled rules: KL956"]);
    c.equal("with --strict", &1, &changes(&project(3), "--strict").code);
    c.equal("they have nothing to say", &0, &changes(&tuned(&project(1)), "--strict").code);
}

pub(super) fn instructions(file: &str, before: &str, after: &str) -> String {
    plan(&sides(file, file, before, after), &SIDES)["clusters"][0]["instructions"].to_string()
}

fn compose_commands(c: &mut Complaints) {
    let (before, after) = (project(3), tuned(&project(3)));
    c.has(&instructions("compose.yml", &before, &after), &["`docker compose up -d --no-deps c1`"]);
    c.has(
        &instructions("kafka.yml", &before, &after),
        &["`docker compose -f kafka.yml up -d --no-deps b13`"],
    );
    c.has(&instructions("compose.yml", &before, &after), &["in turn", "Update only that node. For "]);
    c.lacks(&instructions("a;b.yml", &before, &after), &["-f a;b"]);
}

fn kubernetes_commands(c: &mut Complaints) {
    let set = fs::read_to_string(
        case::root().join("testcases/rules/KL966-statefulset-update-refused/added/before/kafka.yaml"),
    )
    .unwrap();
    let upgrade = |files: &str| instructions("set.yaml", files, &files.replace("4.1.0", "4.1.1"));
    c.has(&upgrade(&set), &["`kubectl apply -f after/set.yaml`", "rollout status statefulset/"]);
    c.lacks(&upgrade(&set), &["delete", "Restart"]);

    let by_hand = set.replace("\n  serviceName:", "\n  updateStrategy: {type: OnDelete}\n  serviceName:");
    c.has(&upgrade(&by_hand), &["delete pod"]);
    c.lacks(&upgrade(&by_hand), &["rollout status"]);
}

fn changes_in(name: &str, option: &str) -> run::Ran {
    run::run(&case::copy_of(&format!("testcases/rules/{name}")), &[&["changes", option], &SIDES[..]].concat())
}

fn claims(c: &mut Complaints) {
    let folder = case::copy_of("testcases/rules/KL961-listener-breaks-rolling-restart/claims-go-with-pods");
    let lines = &plan(&folder, &SIDES)["clusters"][0]["instructions"];
    c.has(&lines[0].to_string(), &["controller.persistentVolumeClaimRetentionPolicy.whenScaled to Retain"]);
    c.has(&lines[1].to_string(), &["--replicas=0"]);
}

fn without_disks(c: &mut Complaints) {
    let missed = changes_in("KL974-restart-erases-data/full-stop", "--hints");
    c.has(&missed.out, &["Verdict: manual steps first"]);
    c.lacks(&missed.out, &["docker stop"]);

    let throwaway = changes_in("KL974-restart-erases-data/near-throwaway", "--format=json");
    c.has(&throwaway.out, &["stop-all", "will be erased"]);
    c.equal("exit code", &0, &throwaway.code);
}

fn confluents_roll(c: &mut Complaints) {
    let files = "apiVersion: platform.confluent.io/v1beta1
kind: Kafka
metadata: {name: shop}
spec:
  replicas: 3
  image: {application: 'confluentinc/cp-server:7.9.0'}
  mountedSecrets: [{secretRef: extra}]
---
apiVersion: v1
kind: Secret
metadata: {name: extra}
stringData: {token: first}
";
    let lines = instructions("confluent.yaml", files, &files.replace("first", "second"));
    c.has(&lines, &["kafkacluster-manual-roll"]);
    c.lacks(&lines, &["rollout restart"]);
}

fn repairs(c: &mut Complaints) {
    let changes = |name: &str, option| changes_in(&format!("KL975-repair-needs-format/{name}"), option);
    let ids = changes("both-ids", "--hints");
    c.has(&ids.out, &["Verdict: manual steps first"]);
    c.lacks(&ids.out, &["KL950", "KL951", "KL956"]);

    c.equal("ids", &0, &ids.code);
    c.equal("with --strict", &1, &changes("both-ids", "--strict").code);
    c.equal("separate quorums", &1, &changes("each-listed-itself", "--hints").code);
    c.equal("healthy nodes", &1, &changes("near-majority-changes", "--hints").code);
}
