//! The six founding checks never miss: each fault is seeded into each node of a sound cluster, in each form, and its own rule must name it.

use std::collections::BTreeMap;

use kraftlint_checks::diagnostic::Severity;
use kraftlint_reading::source::MemoryFiles;
use libtest_mimic::Trial;

use crate::harness::support::{case, sample, trial};

const VOTERS: &str = "controller.quorum.voters";
const BOTH: &str = "broker,controller";

/// How the nodes are spread over files and machines.
#[derive(Debug, Clone, Copy, PartialEq)]
enum Form {
    FilesOnLocalhost,
    FilesInOneFolder,
    FolderPerHost,
    OneProject,
    HostNetwork,
    ProjectPerHost,
}

/// Its settings, and also `cluster.id` and `published`, the published controller port.
type Node = BTreeMap<&'static str, String>;

pub(super) fn trials() -> Vec<Trial> {
    use Form::*;
    let shapes: [(&str, &[&str]); 3] = [
        ("combined", &[BOTH; 3]),
        ("one-controller", &["controller", "broker", "broker", "broker"]),
        ("three-controllers", &["controller", "controller", "controller", "broker", "broker", "broker"]),
    ];
    let one = |form: Form, (shape, roles): (&str, &'static [&str])| {
        trial(format!("seeded_faults::{form:?}::{shape}"), move |complaints| {
            let sound = cluster(form, roles);
            complaints.equal("findings without a fault", &Vec::new(), &codes(form, &sound));
            for (fault, rules, nodes) in (0..sound.len()).flat_map(|at| faults(form, &sound, at)) {
                let found = codes(form, &nodes);
                complaints.check(found.iter().any(|code| rules.contains(code)), || {
                    format!("{fault}: expected one of {rules}, got {found:?}")
                });
            }
        })
    };
    let forms = [FilesOnLocalhost, FilesInOneFolder, FolderPerHost, OneProject, HostNetwork, ProjectPerHost];
    sample::of(forms.into_iter().flat_map(|form| shapes.map(|shape| one(form, shape))))
}

/// The host of a node, and its controller port. Its broker port is the next one.
fn address(form: Form, at: usize) -> (String, usize) {
    match form {
        Form::FilesOnLocalhost | Form::HostNetwork => ("localhost".into(), 6000 + 10 * at),
        Form::OneProject => (format!("node{at}"), 6000),
        _ => (format!("10.8.0.{}", 20 + at), 6000),
    }
}

fn voter(form: Form, at: usize) -> String {
    let (host, port) = address(form, at);
    format!("{at}@{host}:{port}")
}

fn cluster(form: Form, roles: &[&str]) -> Vec<Node> {
    let voters: Vec<String> =
        (0..roles.len()).filter(|at| roles[*at] != "broker").map(|at| voter(form, at)).collect();
    let node = |(at, role): (usize, &&str)| {
        let (host, port) = address(form, at);
        let mut node = Node::from([
            ("node.id", at.to_string()),
            ("process.roles", (*role).into()),
            (VOTERS, voters.join(",")),
            ("controller.listener.names", "QUORUM".into()),
            ("listener.security.protocol.map", "QUORUM:PLAINTEXT,DATA:PLAINTEXT".into()),
            ("log.dirs", format!("/var/lib/kafka/data/{at}")),
            ("cluster.id", "Hn4cR8sVQ2ePzW7yKd1mXw".into()),
        ]);
        let mut listeners = Vec::new();
        if *role != "broker" {
            listeners.push(format!("QUORUM://:{port}"));
            node.insert("published", format!("{port}:{port}"));
        }
        if *role != "controller" {
            listeners.push(format!("DATA://:{}", port + 1));
            node.insert("advertised.listeners", format!("DATA://{host}:{}", port + 1));
            node.insert("inter.broker.listener.name", "DATA".into());
        }
        node.insert("listeners", listeners.join(","));
        node
    };
    roles.iter().enumerate().map(node).collect()
}

/// Each fault of one node: its name, the rules that name it, and the cluster with it.
fn faults(form: Form, sound: &[Node], at: usize) -> Vec<(String, &'static str, Vec<Node>)> {
    const IDS: &str = "KL101 KL114 KL115";
    const LISTS: &str = "KL114 KL116 KL117 KL118 KL119 KL120 KL240";
    let (node, next) = (&sound[at], &sound[(at + 1) % sound.len()]);
    let mut edits = vec![
        (IDS, "node.id", next["node.id"].clone()),
        (LISTS, VOTERS, node[VOTERS].replacen(":6000", ":6600", 1)),
        (LISTS, VOTERS, node[VOTERS].replacen("0@", "50@", 1)),
        (LISTS, VOTERS, node[VOTERS].replacen(&address(form, 0).0, "10.8.0.99", 1)),
        (LISTS, VOTERS, format!("{},{}", node[VOTERS], voter(form, 9))),
        ("KL130", "cluster.id", "Ty6bM0uLSaGf3Jq9Ve5oCg".into()),
    ];
    if node["process.roles"] != "broker" {
        edits.push((LISTS, VOTERS, voter(form, at)));
        edits.push(("KL117", "listeners", node["listeners"].replace("QUORUM://:6", "QUORUM://:7")));
        edits.extend((form == Form::ProjectPerHost).then(|| ("KL240", "published", "6600:6000".into())));
    }
    if node["process.roles"] != "controller" {
        edits.push(("KL401", "message.max.bytes", "5000000".into()));
        edits.push(("KL216", "inter.broker.listener.name", "QUORUM".into()));
    }
    let mut all = Vec::new();
    let mut seed = |name: String, rules, change: &dyn Fn(&mut [Node])| {
        let mut nodes = sound.to_vec();
        change(&mut nodes);
        all.extend((nodes != sound).then_some((name, rules, nodes)));
    };
    for (rules, key, value) in edits {
        seed(format!("{key}={value} on node {at}"), rules, &|nodes| {
            drop(nodes[at].insert(key, value.clone()))
        });
    }
    seed(format!("node {at} is a copy of the next"), IDS, &|nodes| nodes[at] = next.clone());
    if at == 0 {
        seed("each controller lists only itself".into(), "KL116 KL140", &|nodes| {
            for (at, node) in nodes.iter_mut().enumerate().filter(|(_, n)| n["process.roles"] != "broker") {
                node.insert(VOTERS, voter(form, at));
            }
        });
    }
    all
}

fn service(form: Form, at: usize, node: &Node) -> String {
    let mut text = format!("  node{at}:\n    image: apache/kafka:4.0.0\n");
    match form {
        Form::HostNetwork => text += "    network_mode: host\n",
        Form::ProjectPerHost => {
            let broker = node.contains_key("advertised.listeners").then_some("6001:6001");
            let ports: Vec<&str> =
                node.get("published").map(String::as_str).into_iter().chain(broker).collect();
            text += &format!("    ports: {ports:?}\n");
        }
        _ => {}
    }
    text += &format!("    environment:\n      CLUSTER_ID: {}\n", node["cluster.id"]);
    text.extend(
        settings(node)
            .map(|(key, value)| format!("      KAFKA_{}: {value}\n", key.to_uppercase().replace('.', "_"))),
    );
    text
}

fn settings(node: &Node) -> impl Iterator<Item = (&&'static str, &String)> {
    node.iter().filter(|(key, _)| !matches!(**key, "cluster.id" | "published"))
}

/// The rules that report an error or a warning.
fn codes(form: Form, nodes: &[Node]) -> Vec<&'static str> {
    let mut texts: BTreeMap<String, String> = BTreeMap::new();
    let mut append = |name: &str, head: &str, text: &str| {
        texts.entry(name.into()).or_insert_with(|| head.into()).push_str(text)
    };
    for (at, node) in nodes.iter().enumerate() {
        let name = match form {
            Form::FilesOnLocalhost | Form::FilesInOneFolder => format!("node{at}-kafka.properties"),
            Form::FolderPerHost => format!("vm{at}/server.properties"),
            Form::OneProject | Form::HostNetwork => "compose.yml".into(),
            Form::ProjectPerHost => format!("vm{at}/compose.yml"),
        };
        if name.ends_with("compose.yml") {
            append(&name, "services:\n", &service(form, at, node));
        } else {
            settings(node).for_each(|(key, value)| append(&name, "", &format!("{key}={value}\n")));
            append(
                "format.sh",
                "#!/bin/sh\n",
                &format!("kafka-storage.sh format -t {} -c {name}\n", node["cluster.id"]),
            );
        }
    }
    let mut files = MemoryFiles::default();
    texts.into_iter().for_each(|(name, text)| files.insert(&name, text));
    let (settings, roots) = case::settings(&[]);
    let found = kraftlint_engine::lint(&files, &roots, &settings).0.diagnostics;
    found.iter().filter(|d| d.severity != Severity::Info).map(|d| d.code.meta().id).collect()
}
