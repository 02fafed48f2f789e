//! A data location is compared even if it contains a variable that has no value in the files.

use libtest_mimic::Trial;
use serde_json::Value;

use crate::harness::support::{Complaints, case, run, scratch, trial};

/// The words in capitals are replaced.
const COMPOSE: &str = "name: PROJECT
services:
  bus:
    image: apache/kafka:4.1.0
    user: root
    environment:
      CLUSTER_ID: MkU3OEVBNTcwNTJENDM2Qg
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@bus:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://bus:9092
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_LOG_DIRS: DIRECTORY
    volumes:
      - ${CERTIFICATES}:/certs:ro
      - SOURCE:/var/lib/kafka/data
volumes:
  store: VOLUME
";

const PROPERTIES: &str = "process.roles=broker
node.id=4
controller.quorum.voters=1@oak:9093
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://elm:9092
";

const POD: &str = "apiVersion: v1
kind: Pod
metadata: {name: bus}
spec:
  containers:
    - name: bus
      image: apache/kafka:4.1.0
      env:
        - {name: KAFKA_NODE_ID, value: '4'}
        - {name: KAFKA_PROCESS_ROLES, value: broker}
        - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: '1@oak:9093'}
        - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
        - {name: KAFKA_LOG_DIRS, value: /store/kafka}
      volumeMounts: [{name: store, mountPath: /store}]
  volumes:
    - name: store
      persistentVolumeClaim:
";

type Files = Vec<(&'static str, String)>;

#[derive(Debug, PartialEq)]
enum Outcome {
    Moved,
    Same,
    NeedsReview,
}

pub(super) fn trials() -> Vec<Trial> {
    vec![
        trial("data_locations::the known part changes", known_part_changes),
        trial("data_locations::another spelling", other_spelling),
        trial("data_locations::the variables change", variables_change),
        trial("data_locations::the working directory is unknown", working_directory),
        trial("data_locations::the advice restores the old folder", advice),
        trial("data_locations::a used volume keeps its owner at another path", used_volume_keeps_owner),
    ]
}

fn known_part_changes(c: &mut Complaints) {
    let changes = [
        (mount("${PWD}/data"), mount("${PWD}/messages")),
        (mount("./data"), mount("${PWD}/messages")),
        (mount("${HOME}/data"), mount("$HOME/../data")),
        (mount("${DISK:?set it}/a"), mount("${DISK}/b")),
        (mount("/srv/a/${STAGE}"), mount("/srv/b/${STAGE}")),
        (mount("${DISK}"), mount("${DISK}/kafka")),
        (mount("${DISK}/kafka"), mount("store")),
        (mount("./a"), mount("./b")),
        (mount("${DISK}"), compose(&[("SOURCE", "${DISK}"), ("DIRECTORY", "/var/lib/kafka/data/logs")])),
        (log_dirs("/var/lib/kafka/data/${ID}"), log_dirs("/var/lib/kafka/data/logs/${ID}")),
        (log_dirs("${DISK}/a"), log_dirs("${DISK}/b")),
        (volume("{name: 'a-${STAGE}'}"), volume("{name: 'b-${STAGE}'}")),
        (project("shop-${STAGE}"), project("store-${STAGE}")),
        (started_as("shop-$STAGE"), started_as("store-$STAGE")),
        (properties("${DISK}/a"), properties("${DISK}/b")),
        (claim("a-${STAGE}"), claim("b-${STAGE}")),
        (sub_path("a-${STAGE}"), sub_path("b-${STAGE}")),
    ];
    expect(c, &changes, &Outcome::Moved);
}

fn other_spelling(c: &mut Complaints) {
    let changes = [
        (mount("./data"), mount("${PWD}/data")),
        (mount("$PWD/data/"), mount("./data")),
        (mount("$DISK/data"), mount("${DISK:?}//./data")),
        (mount("$DISK"), mount("${DISK}")),
        (project("shop-$STAGE"), project("shop-${STAGE}")),
        (log_dirs("/var/lib/kafka/data/$ID"), log_dirs("/var/lib/kafka/data/${ID}")),
        (mount("${DISK}/a"), compose(&[("SOURCE", "${DISK}"), ("DIRECTORY", "/var/lib/kafka/data/a")])),
    ];
    expect(c, &changes, &Outcome::Same);
}

fn variables_change(c: &mut Complaints) {
    let changes = [
        (mount("${DISK}/data"), mount("${DRIVE}/data")),
        (mount("${DISK}"), mount("${DRIVE}")),
        (mount("${DISK}"), mount("store")),
        (mount("/srv/data"), mount("${DISK}/data")),
        (mount("${PWD}/data"), mount("/srv/data")),
        (log_dirs("/var/lib/kafka/data/${ID}"), log_dirs("/var/lib/kafka/data/${NODE}")),
        (volume("{name: 'a-${STAGE}'}"), volume("{name: 'a-${SITE}'}")),
        (project("shop-${STAGE}"), project("shop-${SITE}")),
        (project("shop-${STAGE}"), project("shop-prod")),
        (claim("a-${STAGE}"), claim("a-${SITE}")),
        (sub_path("a-${STAGE}"), sub_path("a-${SITE}")),
        (unnamed_started_as("shop-$STAGE"), project("shop-${STAGE}")),
        (project("shop-${STAGE}"), unnamed_started_as("shop-$STAGE")),
        (compose(&[]), compose(&[("CERTIFICATES", "OTHER_KEYS")])),
    ];
    expect(c, &changes, &Outcome::NeedsReview);
}

fn working_directory(c: &mut Complaints) {
    let in_folder = |file, source| vec![(file, mount(source).remove(0).1)];
    let with = |source, (name, text): (&'static str, &str)| {
        [in_folder("ops/compose.yml", source), vec![(name, text.to_owned())]].concat()
    };
    let from_above = ("up.sh", "#!/bin/sh\ndocker compose -f ops/compose.yml up -d\n");
    let from_inside = ("up.sh", "#!/bin/sh\ncd ops\ndocker compose up -d\n");
    let other_starts_from_above = [
        ("up.sh", "#!/bin/sh\nexport COMPOSE_FILE=ops/compose.yml\ndocker compose up -d\n"),
        ("up.sh", "#!/bin/sh\ndocker compose --project-directory ops up -d\n"),
        ("Jenkinsfile", "node {\n  sh 'docker compose -f ops/compose.yml up -d'\n}\n"),
    ];

    let mut changes = vec![
        (in_folder("ops/compose.yml", "${PWD}/data"), in_folder("infra/compose.yml", "${PWD}/data")),
        (with("${PWD}/data", from_above), with("./data", from_above)),
        (with("${PWD}/data", from_inside), with("${PWD}/data", from_above)),
    ];
    changes.extend(other_starts_from_above.map(|start| (with("./data", start), with("${PWD}/data", start))));
    expect(c, &changes, &Outcome::NeedsReview);
    expect(c, &[(with("${PWD}/a", from_above), with("${PWD}/b", from_above))], &Outcome::Moved);
    expect(c, &[(with("./data", from_inside), with("${PWD}/data", from_inside))], &Outcome::Same);

    let job = "on: push\njobs:\n  test:\n    runs-on: ubuntu-latest\n    steps:\n      - run: docker compose -f ops/compose.yml up -d\n";
    let with_test = with("${PWD}/data", (".github/workflows/ci.yml", job));
    expect(c, &[(in_folder("ops/compose.yml", "${PWD}/data"), with_test)], &Outcome::Same);
}

fn advice(c: &mut Complaints) {
    let plan = plan(&mount("${DISK}/a"), &mount("${DISK}/b"));
    let finding = &plan["clusters"][0]["diagnostics"][0];
    c.has(finding["message"].as_str().unwrap(), &["from ${DISK}/a on the host to ${DISK}/b on the host"]);
    c.has(finding["help"].as_str().unwrap(), &["`${DISK}/a:/var/lib/kafka/data`"]);
}

fn expect(c: &mut Complaints, changes: &[(Files, Files)], expected: &Outcome) {
    for (before, after) in changes {
        let plan = plan(before, after);
        let result = if plan["clusters"][0]["diagnostics"].to_string().contains(r#""code":"KL952""#) {
            Outcome::Moved
        } else if plan["certain"] == true {
            Outcome::Same
        } else {
            Outcome::NeedsReview
        };
        c.check(result == *expected, || format!("{result:?} for {before:?} -> {after:?}: {plan}"));
    }
}

fn plan(before: &Files, after: &Files) -> Value {
    let folder = scratch::new_folder();
    for (side, files) in [("before", before), ("after", after)] {
        for (name, text) in files {
            run::write(&folder.path().join(side), name, text);
        }
    }
    run::json(&run::run(folder.path(), &["changes", "--format", "json", "--before", "before", "after"])).0
}

fn compose(values: &[(&str, &str)]) -> Files {
    let defaults =
        [("PROJECT", "shop"), ("DIRECTORY", "/var/lib/kafka/data"), ("SOURCE", "store"), ("VOLUME", "{}")];
    let mut text = COMPOSE.to_owned();
    for (word, value) in values.iter().chain(&defaults) {
        text = text.replace(word, value);
    }
    vec![("compose.yml", text)]
}

fn mount(source: &str) -> Files {
    compose(&[("SOURCE", source)])
}

fn log_dirs(directory: &str) -> Files {
    compose(&[("DIRECTORY", directory)])
}

fn used_volume_keeps_owner(c: &mut Complaints) {
    let folder = case::copy_of("testcases/rules/KL306-unwritable-data-directory/volume-in-use");
    let ran = run::run(&folder, &["changes", "--isolated", "--before", "before", "after"]);
    c.equal("exit code", &0, &ran.code);
    c.lacks(&ran.out, &["KL306"]);
}

fn volume(declaration: &str) -> Files {
    compose(&[("VOLUME", declaration)])
}

fn project(name: &str) -> Files {
    compose(&[("PROJECT", name)])
}

fn started_as(name: &str) -> Files {
    [compose(&[]), vec![("deploy.sh", format!("#!/bin/sh\ndocker compose -p {name} up -d\n"))]].concat()
}

fn unnamed_started_as(name: &str) -> Files {
    let mut files = started_as(name);
    files[0].1 = files[0].1.replace("name: shop\n", "");
    files
}

fn properties(directory: &str) -> Files {
    vec![("server.properties", format!("{PROPERTIES}log.dirs={directory}\n"))]
}

fn claim(name: &str) -> Files {
    vec![("bus.yaml", format!("{POD}        claimName: {name}\n"))]
}

fn sub_path(folder: &str) -> Files {
    let pod = claim("store").remove(0).1;
    vec![("bus.yaml", pod.replace("mountPath: /store", &format!("mountPath: /store, subPath: '{folder}'")))]
}
