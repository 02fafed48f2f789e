//! The ways out of "not known": following the advice, saving the files of running nodes, and accepting a gap.
//!
//! Each advice for "not known" must lead to an answer.

mod accepted;
mod advice;
mod saved_nodes;

use std::fs;
use std::path::{Path, PathBuf};

use libtest_mimic::Trial;
use serde_json::Value;

use crate::harness::invariants::answers::{form, write};
use crate::harness::support::{Complaints, run, sample};

const CLUSTER_ID: &str = "Mx4tG0nVQ7e2rWb9ZyHcuA";

/// The forms have one broker, which is too few for the internal topics.
const STRICT: &[&str] = &["--strict", "--ignore", "KL310"];

const BOTH_REVISIONS: &[&str] = &["--before", "old", "new"];

/// The hosts of the three controllers and the broker in the forms of `answers/`.
type Hosts = [&'static str; 4];
const SERVICES: Hosts = ["c0", "c1", "c2", "b7"];
const PODS: Hosts = ["quorum-0.quorum", "quorum-1.quorum", "quorum-2.quorum", "data-0.data"];
const MACHINES: Hosts = ["c0.example.net", "c1.example.net", "c2.example.net", "b7.example.net"];

/// It gives no node, and has no reader.
const TERRAFORM: &str = "
=== main.tf
resource \"aws_instance\" \"bus\" {
  user_data = <<-END
    echo process.roles=${var.roles} >> /etc/kafka/server.properties
    echo controller.quorum.voters=${local.voters} >> /etc/kafka/server.properties
  END
}
";

pub(super) fn trials() -> Vec<Trial> {
    [advice::trials(), saved_nodes::trials(), accepted::trials()].into_iter().flat_map(sample::of).collect()
}

/// Writes files in the notation of the forms, with these slots hidden.
fn files(name: &str, text: &str, hidden: &[&str]) -> PathBuf {
    write(&format!("supply-{}", name.replace(' ', "-")), text, "", hidden)
}

fn two_revisions() -> String {
    ["=== old/", "=== new/"].map(|start| TERRAFORM.replace("=== ", start)).concat()
}

fn private_image(name: &str) -> String {
    form(name).replace("apache/kafka:", "hub.example.com/bus:")
}

/// Saves the files of the four nodes, each in a folder with the name that `call` gives it by its number and its host.
fn save_as(folder: &Path, hosts: Hosts, call: fn(usize, &str) -> String) {
    let [first, second, third, _] = hosts;
    for (number, (host, id)) in hosts.into_iter().zip([0, 1, 2, 7]).enumerate() {
        let own = match id {
            7 => format!(
                "process.roles=broker\nlisteners=DATA://{host}:9092\ninter.broker.listener.name=DATA\nmessage.max.bytes=6000000\n"
            ),
            _ => "process.roles=controller\nlisteners=QUORUM://:9093\n".to_owned(),
        };
        let settings = format!(
            "node.id={id}\n{own}controller.quorum.voters=0@{first}:9093,1@{second}:9093,2@{third}:9093\n\
             controller.listener.names=QUORUM\nlistener.security.protocol.map=QUORUM:PLAINTEXT,DATA:PLAINTEXT\n"
        );
        let node = folder.join("kraftlint-nodes").join(call(number, host));
        run::write(&node, "server.properties", settings);
        run::write(&node, "meta.properties", format!("version=1\nnode.id={id}\ncluster.id={CLUSTER_ID}\n"));
    }
}

/// The same under the short names of the hosts.
fn save(folder: &Path, hosts: Hosts) {
    save_as(folder, hosts, |_, host| host.split('.').next().unwrap().to_owned());
}

fn edit(folder: &Path, file: &str, old: &str, new: &str) {
    let text = fs::read_to_string(folder.join(file)).unwrap();
    assert!(text.contains(old), "{old:?} is not in {file}");
    run::write(folder, file, text.replace(old, new));
}

fn report(folder: &Path, args: &[&str]) -> Value {
    let ran = run::run(folder, &[args, STRICT, &["--format", "json"]].concat());
    serde_json::from_str(&ran.out).unwrap_or_else(|_| panic!("no JSON: {}", ran.err))
}

fn all<'v>(value: &'v Value, key: &str) -> &'v [Value] {
    value[key].as_array().map_or(&[], Vec::as_slice)
}

fn answers(report: &Value) -> impl Iterator<Item = &Value> {
    all(report, "clusters").iter().flat_map(|cluster| all(cluster, "answers"))
}

/// There is one cluster, with all six answers and without a gap or a fault.
fn is_answered(report: &Value, c: &mut Complaints) {
    c.equal("clusters", &Some(1), &report["summary"]["clusters"].as_u64());
    for answer in answers(report) {
        c.check(answer["status"] == "holds" || answer["status"] == "not-applicable", || answer.to_string());
    }
    for gap in all(report, "unread") {
        c.add(format!("still unread: {gap}"));
    }
    for error in all(report, "diagnostics").iter().filter(|finding| finding["severity"] == "error") {
        c.add(format!("an error: {}", error["message"]));
    }
}
