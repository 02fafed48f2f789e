//! What the search for other clusters around PATH finds, what it opens, and what happens if it is cut short.

use std::fs;
use std::path::Path;

use libtest_mimic::Trial;
use tempfile::TempDir;

use crate::harness::support::{Complaints, run, scratch, trial};

const SHARED: &str = "KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=3\n";

/// More than the search for a help looks at.
const TOO_MANY: usize = 5_001;

pub(super) fn trials() -> Vec<Trial> {
    vec![
        trial("advice::survey::a cluster shares no line with itself", started_from_above),
        trial("advice::survey::two stages from above are other clusters", stages_from_above),
        trial("advice::survey::other values from above make another cluster", other_values_from_above),
        trial("advice::survey::a typo of both clusters is corrected in place", typo_of_both),
        trial("advice::survey::a search that is cut short proves nothing", cut_short),
        trial("advice::survey::an env file that nothing names is not opened", unnamed_env_file),
        trial("advice::survey::the service gets what its anchor cannot", shared_anchor),
    ]
}

/// A compose file with combined nodes. `lines` go into each service.
fn project(name: &str, nodes: u32, lines: &str) -> String {
    let voters = Vec::from_iter((1..=nodes).map(|id| format!("{id}@{name}{id}:9093"))).join(",");
    let mut text = "services:\n".to_owned();
    for id in 1..=nodes {
        text += &format!(
            "  {name}{id}:
    image: apache/kafka:${{TAG:-4.2.0}}
    volumes: ['/srv/{name}{id}:/var/lib/kafka/data']
{lines}    environment:
      CLUSTER_ID: dGhyZWUtb2Frcy1pbi1vbg
      KAFKA_NODE_ID: {id}
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: {voters}
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://{name}{id}:9092
      KAFKA_LOG_DIRS: /var/lib/kafka/data
"
        );
    }
    text
}

fn work_tree(files: &[(&str, &str)]) -> TempDir {
    let folder = scratch::new_folder();
    fs::create_dir(folder.path().join(".git")).unwrap();
    files.iter().for_each(|(name, text)| run::write(folder.path(), name, text));
    folder
}

fn json(folder: &Path, arguments: &[&str]) -> String {
    run::run(folder, &[&["--format", "json"], arguments].concat()).out
}

/// How a fix for this file starts in JSON.
fn fix_in(file: &str) -> String {
    format!(r#""edits":[{{"file":"{file}""#)
}

/// Only Kafka 4.2 and later refuse the extra comma.
fn with_typo() -> String {
    project("elm", 1, "").replace(":9092,CONTROLLER", ":9092,,CONTROLLER")
}

fn started_from_above(c: &mut Complaints) {
    let script = ("start.sh", "docker compose -f bus/compose.yml --env-file .env up -d\n");
    let include = ("compose.yml", "include: [bus/compose.yml]\n");
    for start in [script, include] {
        let folder = work_tree(&[("bus/compose.yml", &with_typo()), (".env", "TAG=3.9.1\n"), start]);
        let found = json(folder.path(), &["--select", "KL202", "bus"]);
        c.has(&found, &["KL202", &fix_in("bus/compose.yml")]);
        c.lacks(&found, &["is also used for", "which this run does not check"]);
    }
}

fn stages_from_above(c: &mut Complaints) {
    let script = "docker compose -f bus/compose.yml -f prod.yml up -d\n";
    let base = project("elm", 1, "") + "      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 3\n";
    let folder =
        work_tree(&[("bus/compose.yml", &base), ("prod.yml", &project("elm", 3, "")), ("start.sh", script)]);
    let found = json(folder.path(), &["--select", "KL310", "bus"]);
    c.has(&found, &["KL310", "is also used for"]);
    c.lacks(&found, &[&fix_in("bus/compose.yml")]);
}

/// The same lines give dev one cluster id and prod another, and the third node has that of prod written out.
fn other_values_from_above(c: &mut Complaints) {
    let (of_dev, of_prod) = ("b3RoZXItY2x1c3Rlci1pZA", "dGhyZWUtb2Frcy1pbi1vbg");
    let base = project("elm", 3, "").replacen(of_prod, &format!("${{ID:-{of_dev}}}"), 2);
    let script = "docker compose -f bus/compose.yml --env-file prod.env up -d\n";
    let variables = format!("ID={of_prod}\n");
    let folder = work_tree(&[("bus/compose.yml", &base), ("prod.env", &variables), ("start.sh", script)]);
    let found = json(folder.path(), &["--select", "KL130", "bus"]);
    c.has(&found, &["KL130", "is also used for"]);
    c.lacks(&found, &[&fix_in("bus/compose.yml")]);
}

/// The finding of one node has a fix, and that of three nodes only advice.
fn typo_of_both(c: &mut Complaints) {
    let listeners = "      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093\n";
    let names = "      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER\n";
    let folder = dev_and_prod();
    for file in ["dev/compose.yml", "prod/compose.yml"] {
        let text = fs::read_to_string(folder.path().join(file)).unwrap();
        run::write(folder.path(), file, text.replace(listeners, "").replace(names, ""));
    }
    let shared =
        "KAFKA_LISTENERS=PLAINTEXT://:9092,CONTROLER://:9093\nKAFKA_CONTROLLER_LISTENER_NAMES=CONTROLLER\n";
    run::write(folder.path(), "kafka.env", shared);

    for path in [".", "dev"] {
        let found = json(folder.path(), &["--select", "KL211", path]);
        c.has(&found, &["KL211"]);
        c.lacks(&found, &["is not needed"]);
    }
}

fn dev_and_prod() -> TempDir {
    let [dev, prod] =
        [("ash", 1), ("oak", 3)].map(|(name, nodes)| project(name, nodes, "    env_file: ../kafka.env\n"));
    work_tree(&[("dev/compose.yml", &dev), ("prod/compose.yml", &prod), ("kafka.env", SHARED)])
}

fn cut_short(c: &mut Complaints) {
    let folder = dev_and_prod();
    let folder = folder.path();
    (0..TOO_MANY).for_each(|number| run::write(folder, format!("site/{number}"), ""));

    let outside = json(folder, &["--select", "KL310", "dev"]);
    c.has(&outside, &["Other clusters may use kafka.env", "in dev/compose.yml"]);
    c.lacks(&outside, &[&fix_in("kafka.env")]);

    let excluded = json(folder, &["--select", "KL310", "--exclude", "prod"]);
    c.has(&excluded, &["kafka.env is also used for"]);
    c.lacks(&excluded, &[&fix_in("kafka.env")]);

    run::write(folder, "dev/kafka.env", SHARED);
    run::write(folder, "dev/compose.yml", project("ash", 1, "    env_file: kafka.env\n"));
    c.has(&json(folder, &["--select", "KL310", "dev"]), &[&fix_in("dev/kafka.env")]);
}

/// Reading a file changes the time of its last access, unless the disk is mounted with `noatime`.
fn unnamed_env_file(c: &mut Complaints) {
    let folder = dev_and_prod();
    let path = folder.path().join("private/other.env");
    run::write(folder.path(), &path, "TOKEN=1\n");
    let long_ago = fs::FileTimes::new().set_accessed(std::time::UNIX_EPOCH);
    fs::File::options().write(true).open(&path).unwrap().set_times(long_ago).unwrap();

    c.has(&json(folder.path(), &["--exclude", "prod", "--exclude", "private"]), &["is also used for"]);
    c.equal("its last access", &std::time::UNIX_EPOCH, &fs::metadata(&path).unwrap().accessed().unwrap());
}

fn shared_anchor(c: &mut Complaints) {
    let anchor = "x-check: &check\n  healthcheck: {test: nc -z localhost 9094}\n";
    let [wrong, right] = ["ash", "oak"].map(|name| project(name, 1, "    <<: *check\n"));
    let right = right.replace("services:\n", "") + "      KAFKA_JMX_PORT: 9094\n";
    let folder = work_tree(&[("compose.yml", &format!("{anchor}{wrong}{right}"))]);
    c.has(
        &json(folder.path(), &[]),
        &["The marked part of compose.yml", "change in the service ash1 itself"],
    );
}
