//! `kraftlint state`: its script is run, with programs that only print how they were called.

use std::path::{Path, PathBuf};
use std::{env, fs};

use crate::harness::invariants::answers;
use crate::harness::support::folders::empty;
use crate::harness::support::run::{self, Ran};
use crate::harness::support::{Complaints, Test, child, needs};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("state-on-each-platform", on_each_platform),
    ("state-of-containers", of_containers),
    ("state-of-pods", of_pods),
    ("state-of-old-clusters", of_old_clusters),
    ("state-in-sh", |c| in_shell("sh", c)),
    ("state-in-bash", |c| in_shell("bash", c)),
    ("state-in-zsh", |c| in_shell("zsh", c)),
    ("state-asks-for-what-is-missing", asks_for_what_is_missing),
    ("state-keeps-files-and-errors", keeps_files_and_errors),
    ("state-of-several-clusters", of_several_clusters),
    ("state-keeps-text-as-text", keeps_text_as_text),
    ("state-as-a-path", as_a_path),
];

const FILES: [&str; 5] = ["brokers.txt", "features.txt", "quorum.txt", "topic-configs.txt", "topics.txt"];

/// Like `docker compose exec`, it reads its standard input.
const STUB: &str = r#"#!/bin/sh
cat >/dev/null
[ -z "$STUB_ERROR" ] || { echo "$STUB_ERROR" >&2; exit 1; }
printf '%s\n' "${0##*/} $*"
"#;

const COMPOSE: &str = "services:
  bus:
    image: apache/kafka:4.1.0
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@localhost:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: QUORUM
      KAFKA_INTER_BROKER_LISTENER_NAME: DATA
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: QUORUM:PLAINTEXT,DATA:PLAINTEXT
      KAFKA_LISTENERS: DATA://:9092,QUORUM://:9093
      KAFKA_ADVERTISED_LISTENERS: DATA://bus:9092
";

const MANIFEST: &str = "apiVersion: apps/v1
kind: StatefulSet
metadata: {name: bus, namespace: shop}
spec:
  template:
    spec:
      containers:
        - name: server
          image: apache/kafka:4.1.0
          env:
            - {name: KAFKA_PROCESS_ROLES, value: 'broker,controller'}
            - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
            - {name: KAFKA_LISTENERS, value: 'PLAINTEXT://:9092,CONTROLLER://:9093'}
";

const SUPPLIED: &[(&str, &str)] = &[
    ("KAFKA_COMMAND_CONFIG", "/my/admin"),
    ("KAFKA_CONTAINER", "my-container"),
    ("KAFKA_POD", "my-pod"),
    ("KAFKA_ADDRESS", "my-host:1"),
];

fn with_file(name: &str, file: &str, text: &str) -> PathBuf {
    let folder = empty(&format!("state-{name}"));
    run::write(&folder, file, text);
    folder
}

/// Types the script for `folder` into a `shell`.
fn paste(folder: &Path, shell: &str, variables: &[(&str, &str)]) -> Ran {
    let stubs = folder.join(".stubs");
    let tools = ["topics", "configs", "metadata-quorum", "features"];
    let tools = tools.into_iter().flat_map(|tool| [format!("kafka-{tool}"), format!("kafka-{tool}.sh")]);
    for name in tools.chain(["docker".to_owned(), "kubectl".to_owned()]) {
        run::write_program(&stubs, &name, STUB);
    }

    let printed = run::run(folder, &["state"]);
    assert_eq!(printed.code, 0, "{}", printed.err);

    let mut command = assert_cmd::Command::from(child::command(shell));
    command.env("PATH", format!("{}:{}", stubs.display(), env::var("PATH").unwrap()));
    run::finish(command.current_dir(folder).envs(variables.iter().copied()).write_stdin(printed.out))
}

fn saved(folder: &Path, file: &str) -> String {
    fs::read_to_string(folder.join("kafka-state").join(file)).unwrap_or_default()
}

/// The command that asks for the topics.
fn call(folder: &Path) -> String {
    paste(folder, "sh", SUPPLIED).err + &saved(folder, "topics.txt")
}

fn saved_files(folder: &Path) -> Vec<&'static str> {
    FILES.into_iter().filter(|file| !saved(folder, file).is_empty()).collect()
}

fn on_each_platform(c: &mut Complaints) {
    for (form, expected, controllers) in [
        ("properties", "kafka-topics.sh --bootstrap-server b7.example.net:9092 --describe\n", 3),
        ("ansible", "kafka-topics.sh --bootstrap-server b7.example.net:9092 --describe\n", 3),
        ("cp-ansible", "kafka-topics --bootstrap-server b1.example.net:9092 --describe\n", 3),
        ("compose", "docker compose exec -T b7 /opt/kafka/bin/kafka-topics.sh --bootstrap-server b7:9092", 3),
        ("env-files", "docker compose -f b7/compose.yml exec -T kafka /opt/", 3),
        ("docker-run", "docker exec b7 /opt/", 3),
        ("manifests", "kubectl exec data-0 -- /opt/", 3),
        ("bitnami", "kubectl exec bus-kafka-broker-0 -c kafka -- env KAFKA_HEAP_OPTS= kafka-topics.sh", 0),
        ("strimzi", "kubectl exec service/bus-kafka-bootstrap -c kafka -- /opt/", 0),
        ("confluent-operator", "kubectl exec bus-0 -- kafka-topics --bootstrap-server bus-0.bus:9071", 3),
    ] {
        let folder = answers::write(&format!("state-{form}"), &answers::form(form), "", &[]);
        c.has(&call(&folder), &[expected]);
        c.equal(form, &FILES.to_vec(), &saved_files(&folder));
        c.equal(form, &controllers, &saved(&folder, "controllers.txt").lines().count());
    }
}

fn of_containers(c: &mut Complaints) {
    let native = COMPOSE.replace("apache/kafka", "apache/kafka-native");
    let swarm = "    container_name: bus\n    deploy: {placement: {constraints: [node.role==worker]}}\n";
    for (text, expected) in [
        (format!("{COMPOSE}      JMX_PORT: 9999\n"), "exec -T bus env JMX_PORT= /opt/"),
        (format!("{COMPOSE}{swarm}"), "docker exec my-container /opt/"),
        (native.replace("DATA:PLAINTEXT", "DATA:SSL"), " -v /my/admin:/my/admin:ro apache/kafka:4.1.0 "),
        (native, "docker run --rm --network container:docker compose ps -q bus apache/kafka:4.1.0 /opt/"),
    ] {
        c.has(&call(&with_file("containers", "compose.yml", &text)), &[expected]);
    }
}

fn of_pods(c: &mut Complaints) {
    for (old, new, expected) in [
        ("", "", "kubectl -n shop exec bus-0 -- /opt/"),
        ("StatefulSet", "Deployment", "kubectl -n shop exec deployment/bus -- /opt/"),
        ("containers:", "containers:\n        - {name: proxy, image: envoy}", "bus-0 -c my-container -- "),
        ("kafka:", "kafka-native:", "my-pod -- /opt/kafka/bin/kafka-topics.sh --bootstrap-server my-host:1"),
    ] {
        c.has(&call(&with_file("pods", "kafka.yaml", &MANIFEST.replace(old, new))), &[expected]);
    }

    let folder = with_file("pods", "kafka.yaml", &MANIFEST.replace(", namespace: shop", ""));
    paste(&folder, "sh", &[("KAFKA_NAMESPACE", "mine")]);
    c.has(&saved(&folder, "topics.txt"), &["kubectl -n mine exec bus-0 -- "]);
}

fn of_old_clusters(c: &mut Complaints) {
    for (file, text) in [
        ("server.properties", "broker.id=1\nzookeeper.connect=z:2181\nlisteners=PLAINTEXT://a:9092\n"),
        ("compose.yml", &COMPOSE.replace("apache/kafka:4.1.0", "confluentinc/cp-kafka:7.2.1")),
    ] {
        let folder = with_file("old", file, text);
        paste(&folder, "sh", &[]);
        c.equal(file, &vec!["brokers.txt", "topic-configs.txt", "topics.txt"], &saved_files(&folder));
    }
}

fn in_shell(shell: &str, c: &mut Complaints) {
    needs::unix();
    needs::program(shell);
    let folder = with_file(shell, "compose.yml", COMPOSE);
    let ran = paste(&folder, shell, &[]);
    c.equal(shell, &"Next, run: kraftlint --state kafka-state\n", &(ran.err + &ran.out).as_str());
    c.equal(shell, &FILES.to_vec(), &saved_files(&folder));
    c.has(&saved(&folder, ".gitignore"), &["\n*\n"]);
}

fn asks_for_what_is_missing(c: &mut Complaints) {
    let text = COMPOSE.replace("DATA:PLAINTEXT", "DATA:SASL_SSL").replace("//bus", "//${KEY_PASSWORD}");
    let folder = with_file("missing", "compose.yml", &text);
    run::write(&folder, ".env", "KEY_PASSWORD=Pa55w0rdOfNobody\n");
    c.lacks(&run::run(&folder, &["state", "--env", "OTHER=Pa55w0rd"]).out, &["Pa55w0rd"]);

    c.has(&paste(&folder, "sh", &[]).err, &["KAFKA_COMMAND_CONFIG", "in the container", "SASL_SSL"]);
    c.check(!folder.join("kafka-state").exists(), || "it went on without a login".to_owned());
    c.has(&call(&folder), &["--bootstrap-server my-host:1 --command-config /my/admin --describe"]);
}

fn keeps_files_and_errors(c: &mut Complaints) {
    let folder = with_file("keeps", "compose.yml", COMPOSE);
    run::write(&folder, "kafka-state/topics.txt", "mine");
    c.has(&paste(&folder, "sh", &[]).err, &["Nothing was saved"]);
    c.equal("the user's file", &"mine", &saved(&folder, "topics.txt").as_str());
    fs::remove_dir_all(folder.join("kafka-state")).unwrap();

    let error = "service \"bus\" is not running";
    c.has(&paste(&folder, "sh", &[("STUB_ERROR", error)]).err, &["kafka-features.sh failed"]);
    c.has(&run::run(&folder, &["--state", "kafka-state"]).err, &["its container was not found"]);
    c.lacks(&call(&folder), &[error, "Nothing was saved"]);
}

fn of_several_clusters(c: &mut Complaints) {
    let folder = with_file("several", "a-b/compose.yml", COMPOSE);
    run::write(&folder, "a_b/compose.yml", COMPOSE);
    let said = paste(&folder, "sh", &[]).out;
    c.has(&said, &["--state 'a-b=kafka-state-a-b-bus'", "--state 'a_b=kafka-state-a-b-bus_2'"]);

    let printed = run::run(&folder, &["state", "--isolated", "--kafka-version=4.0", "a-b"]).out;
    c.has(&printed, &["kraftlint --state kafka-state --kafka-version 4.0 --isolated a-b\n"]);
}

fn keeps_text_as_text(c: &mut Complaints) {
    // Windows refuses these names.
    needs::unix();
    for text in ["$(touch ran)", "`touch ran`", "a'; touch ran; '", "a\nEND\ntouch ran\n", "--user", "a\\"] {
        let in_yaml = |text: &str| serde_json::to_string(&text.replace('$', "$$")).unwrap();
        let compose = COMPOSE.replace("DATA://bus:9092", &in_yaml(&format!("DATA://{text}:9092")));
        let folder = with_file("text", &format!("{text}/compose.yml"), &compose);
        c.has(&call(&folder), &[&format!("-f {}/compose.yml exec -T bus /opt/", text.replace('\n', " "))]);

        run::write(&folder, "compose.yml", COMPOSE.replace("  bus:", &format!("  {}:", in_yaml(text))));
        paste(&folder, "sh", &[]);
        c.check(!folder.join("ran").exists(), || format!("{text:?} became a command"));
    }
}

fn as_a_path(c: &mut Complaints) {
    let folder = with_file("path", "state/compose.yml", COMPOSE);
    c.equal("the folder", &run::run(&folder, &["check", "state"]).out, &run::run(&folder, &["state"]).out);
    c.has(&run::run(&folder, &["state", "."]).out, &["-f state/compose.yml exec"]);

    let folder = with_file("path", "state/topics.txt", "");
    c.has(&run::run(&folder, &["state"]).err, &["`kraftlint state .`"]);
    c.equal("exit code without Kafka", &3, &run::run(&folder, &["state", "."]).code);
}
