//! The answer that a run ends with, and what it calls nodes and clusters.

use std::fs;
use std::path::{Path, PathBuf};

use super::Test;
use crate::harness::support::Complaints;
use crate::harness::support::folders::{copy, empty};
use crate::harness::support::run::{self, json};
use crate::harness::support::view::text;

pub(super) const TESTS: &[(&str, Test)] = &[
    ("the example ends with a checklist", example),
    ("many clusters are counted", many),
    ("nodes and clusters are called after their files", files),
    ("each part of a split cluster runs", split),
    ("a gap is said once", gap),
];

/// A service that is its own only controller, or one of `voters`.
fn compose(id: u32, voters: &str) -> String {
    format!(
        "services:
  kafka:
    image: apache/kafka:3.9.1
    network_mode: host
    environment:
      CLUSTER_ID: qYt2K7hPRk6sXw9uVb3LNg
      KAFKA_NODE_ID: {id}
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: {voters}
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://10.0.0.{id}:9092
"
    )
}

fn write_in(root: &Path, folder: &str, text: &str) {
    fs::create_dir_all(root.join(folder)).unwrap();
    run::write(&root.join(folder), "compose.yml", text);
}

fn example(c: &mut Complaints) {
    let ran = run::run(&copy("closing-example", "examples/three-hosts"), &["."]);
    let end =
        "FAIL host*/compose.yml (3 nodes, Kafka 3.9.1) will not form a cluster: the quorum needs 2 of 3";
    c.has(&ran.err, &["voters, but at most 1 can join."]);
    c.has(&ran.err, &[end, "FAIL node ids", "ok   voters", "FAIL cluster id", "FAIL controller port"]);
    c.lacks(&(ran.out + &ran.err), &["host2/kafka", "0 clients"]);
}

fn many(c: &mut Complaints) {
    let root = empty("closing-many");
    for name in 'a'..='k' {
        write_in(&root, &name.to_string(), &compose(1, "1@localhost:9093"));
    }
    write_in(&root, "z", &compose(2, "1@localhost:9093"));

    let ran = run::run(&root, &["."]);
    c.has(&ran.err, &["FAIL z (1 node) will not start", "FAIL 2 other clusters have errors\n"]);
    c.lacks(&ran.err, &[" k ", " k,"]);
}

fn one_file_for_each_host(name: &str) -> PathBuf {
    let root = empty(name);
    for id in 1..=3 {
        let text = compose(id, "1@10.0.0.1:9093,2@10.0.0.2:9093,3@10.0.0.3:9093");
        run::write(&root, format!("compose.vm{id}.yml"), &text);
    }
    root
}

fn files(c: &mut Complaints) {
    let root = one_file_for_each_host("closing-files");
    c.has(&run::run(&root, &["."]).err, &["compose.vm*.yml (3 nodes, Kafka 3.9.1) should form", "vm1 has 1"]);

    // Options take both names, and JSON keeps the long one.
    for name in ["vm2", "compose.vm2.yml:kafka"] {
        let shown = json(&run::run(&root, &["show", "--node", name, "--format", "json"]));
        let nodes = shown.0["clusters"][0]["nodes"].as_array().unwrap();
        let names = Vec::from_iter(nodes.iter().map(|node| text(&node["name"])));
        c.equal(name, &"compose.vm2.yml:kafka", &names.join(", ").as_str());
    }
}

fn split(c: &mut Complaints) {
    let root = empty("closing-split");
    let service = |id: u32| {
        let alone = compose(id, &format!("{id}@mq{id}:9093")).replace("    network_mode: host\n", "");
        alone
            .replace("services:\n  kafka:", &format!("  mq{id}:"))
            .replace(&format!("10.0.0.{id}"), &format!("mq{id}"))
    };
    run::write(&root, "compose.yml", format!("services:\n{}{}{}", service(1), service(2), service(3)));

    let ran = run::run(&root, &["."]);
    c.has(&ran.out, &["error[KL140]"]);
    c.lacks(&ran.err, &["will not start"]);
}

fn gap(c: &mut Complaints) {
    let root = empty("closing-gap");
    write_in(&root, "vm1", &compose(1, "1@localhost:9093").replace("apache/kafka:3.9.1", "acme/stream:1"));

    // A printed finding has the action too.
    for (arguments, in_findings) in [(&[][..], 0), (&["--hints"], 1), (&["--strict"], 1)] {
        let ran = run::run(&root, arguments);
        let times = [ran.out, ran.err].map(|text| text.matches("kraftlint-nodes/").count());
        c.equal(&format!("with {arguments:?}"), &[in_findings, 1], &times);
    }
}
