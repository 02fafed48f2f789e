//! A known finding hides no further node.

use std::fs;
use std::path::{Path, PathBuf};

use super::{Test, commit, edit, git, told};
use crate::harness::support::folders::empty;
use crate::harness::support::{Complaints, run};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("further node: --since", since),
    ("further node: baseline", baseline),
    ("further node: comment", comment),
    ("further node: too many replicas", replicas),
    ("further node: a folder on a third host", folder_on_host),
];

const BASELINE: &str = "kraftlint-baseline.json";

fn add_broker(folder: &Path, host: &str) {
    let settings = format!(
        "process.roles=broker\nnode.id=7\ncontroller.quorum.voters=1@boss:9093\ncontroller.listener.names=CONTROLLER\n\
         listeners=PLAINTEXT://{host}:9092\nlog.dirs=/srv/{host}\n"
    );
    run::write(folder, format!("{host}/server.properties"), settings);
}

fn two_with_one_id(name: &str) -> PathBuf {
    let folder = empty(name);
    git(&folder, &["init", "--quiet"]);
    run::write(&folder, "kraftlint.toml", "select = ['KL101']\n");
    add_broker(&folder, "vm1");
    add_broker(&folder, "vm2");
    folder
}

fn expect(c: &mut Complaints, what: &str, codes: &str, folder: &Path, args: &[&str]) {
    c.equal(what, &codes.to_owned(), &told(folder, args));
}

fn since(c: &mut Complaints) {
    let (folder, args) = (two_with_one_id("further-since"), ["--since", "HEAD"]);
    commit(&folder);
    expect(c, "the same two", "", &folder, &args);

    add_broker(&folder, "vm3");
    expect(c, "a third", "KL101", &folder, &args);

    commit(&folder);
    fs::remove_dir_all(folder.join("vm3")).unwrap();
    expect(c, "one less", "", &folder, &args);
}

fn baseline(c: &mut Complaints) {
    let (folder, args) = (two_with_one_id("further-baseline"), ["--baseline", BASELINE]);
    run::run(&folder, &["baseline", "create"]);
    add_broker(&folder, "vm3");
    expect(c, "a third", "KL101", &folder, &args);

    edit(&folder.join(BASELINE), r#""nodes":["server","server"],"#, "");
    expect(c, "an entry without nodes", "", &folder, &args);

    run::run(&folder, &["baseline", "update"]);
    expect(c, "after the update", "", &folder, &args);
    add_broker(&folder, "vm4");
    expect(c, "a fourth", "KL101", &folder, &args);
}

fn comment(c: &mut Complaints) {
    let folder = two_with_one_id("further-comment");
    run::run(&folder, &["--add-ignore=a spare"]);
    expect(c, "two nodes", "", &folder, &[]);

    add_broker(&folder, "vm3");
    expect(c, "a third", "KL101", &folder, &[]);

    run::run(&folder, &["--add-ignore=another spare"]);
    expect(c, "with a second comment", "", &folder, &[]);
}

/// A host with a combined node, which has this `volume` and this replication factor.
fn write_host(folder: &Path, id: usize, volume: &str, factor: usize) {
    let compose = format!(
        "services:
  kafka:
    image: apache/kafka:4.1.0
    network_mode: host
    volumes: [{volume}:/var/lib/kafka/data]
    environment:
      KAFKA_NODE_ID: {id}
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@vm1:9093,2@vm2:9093,3@vm3:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://vm{id}:9092
      KAFKA_LOG_DIRS: /var/lib/kafka/data
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: {factor}
volumes:
  data:
"
    );
    run::write(folder, format!("vm{id}/compose.yml"), compose);
}

/// Two hosts have a known fault, and then the third gets it too.
fn spreads(c: &mut Complaints, code: &str, volume: &str, factor: usize) {
    let (folder, args) = (empty(&format!("further-{code}")), ["--baseline", BASELINE]);
    write_host(&folder, 1, volume, factor);
    write_host(&folder, 2, volume, factor);
    write_host(&folder, 3, "data", 3);
    run::run(&folder, &["baseline", "create"]);
    expect(c, "two hosts", "", &folder, &args);

    write_host(&folder, 3, volume, factor);
    expect(c, "a third", code, &folder, &args);
}

fn replicas(c: &mut Complaints) {
    spreads(c, "KL310", "data", 4);
}

fn folder_on_host(c: &mut Complaints) {
    spreads(c, "KL306", "./data", 3);
}
