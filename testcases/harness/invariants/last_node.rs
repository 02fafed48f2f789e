//! No search ends early: a fault is found in the last of 200 nodes, however they are written.

use std::collections::BTreeMap;

use kraftlint_checks::diagnostic::Severity;
use kraftlint_checks::settings::Settings;
use kraftlint_reading::source::MemoryFiles;
use libtest_mimic::Trial;

use crate::harness::support::{Complaints, trial};

const LAST: usize = 200;
const VOTERS: &str = "198@elm198.test:9093,199@elm199.test:9093,200@elm200.test:9093";

/// The rule that must report the last node, if it has this key and value.
const FAULTS: [(&str, &str, &str); 6] = [
    ("KL101", "node.id", "199"),
    ("KL116", "controller.quorum.voters", "199@elm199.test:9093,200@elm200.test:9093"),
    ("KL130", "cluster.id", "b3RoZXItY2x1c3Rlci1pZA"),
    ("KL216", "inter.broker.listener.name", "CONTROLLER"),
    ("KL117", "listeners", "PLAINTEXT://:9092,CONTROLLER://:9094"),
    ("KL401", "message.max.bytes", "2000000"),
];

#[derive(Clone, Copy, Debug, PartialEq)]
enum Form {
    Compose,
    FileForEachHost,
    Properties,
}

pub(super) fn trials() -> Vec<Trial> {
    let mut trials = Vec::new();
    for form in [Form::Compose, Form::FileForEachHost, Form::Properties] {
        trials.push(trial(format!("last_node::{form:?} sound"), move |c| {
            c.equal("findings", &Vec::new(), &codes(&cluster(form, None), ""));
        }));
        for (code, key, value) in FAULTS {
            trials.push(trial(format!("last_node::{form:?} {code}"), move |c| {
                is_found(code, &cluster(form, Some((key, value))), c)
            }));
        }
    }
    trials.push(trial("last_node::unpublished port", |c| {
        is_found("KL240", &cluster(Form::FileForEachHost, Some(("ports", "9092:9092"))), c);
    }));
    trials.push(trial("last_node::port published twice", |c| {
        is_found("KL242", &cluster(Form::Compose, Some(("ports", "10.0.0.199:9092:9092"))), c);
    }));
    trials.push(trial("last_node::setup script", each_host_draws_an_id));
    trials
}

fn each_host_draws_an_id(c: &mut Complaints) {
    let mut files = MemoryFiles::default();
    for (name, text) in cluster(Form::Properties, None).iter().filter(|(name, _)| !name.contains("meta.")) {
        files.insert(name, text);
    }
    let script = "#!/bin/sh\nid=$(kafka-storage.sh random-uuid)\nkafka-storage.sh format -t $id -c /etc/kafka/server.properties\n";
    files.insert("setup.sh", script);
    is_found("KL133", &files, c);
}

fn is_found(code: &str, files: &MemoryFiles, c: &mut Complaints) {
    let found = codes(files, &format!("elm{LAST}"));
    c.check(found.contains(&code), || format!("no {code} for the last node, only {found:?}"));
}

/// The errors and warnings about the nodes with this `part` in their name.
fn codes(files: &MemoryFiles, part: &str) -> Vec<&'static str> {
    let (report, _) = kraftlint_engine::lint(files, &[".".to_owned()], &Settings::new());
    let faults = report.diagnostics.iter().filter(|d| d.severity > Severity::Info);
    faults.filter(|d| d.nodes.iter().any(|name| name.contains(part))).map(|d| d.code.id()).collect()
}

/// The last three nodes are the voters.
fn settings(id: usize) -> BTreeMap<&'static str, String> {
    let (roles, for_quorum) =
        if id + 3 > LAST { ("broker,controller", ",CONTROLLER://:9093") } else { ("broker", "") };
    BTreeMap::from([
        ("node.id", id.to_string()),
        ("cluster.id", "dHdvLWh1bmRyZWQtZWxtcw".into()),
        ("process.roles", roles.into()),
        ("controller.quorum.voters", VOTERS.into()),
        ("controller.listener.names", "CONTROLLER".into()),
        ("listeners", format!("PLAINTEXT://:9092{for_quorum}")),
        ("advertised.listeners", format!("PLAINTEXT://elm{id:03}.test:9092")),
        ("message.max.bytes", "5000000".into()),
        ("log.dirs", "/var/lib/kafka/data".into()),
        ("ports", format!("10.0.0.{id}:9092-9093:9092-9093")),
    ])
}

fn cluster(form: Form, fault: Option<(&'static str, &str)>) -> MemoryFiles {
    let mut files = MemoryFiles::default();
    files.insert("producer.properties", "bootstrap.servers=elm001.test:9092\nmax.request.size=4000000\n");

    let mut services = String::new();
    for id in 1..=LAST {
        let (host, mut settings) = (format!("elm{id:03}"), settings(id));
        if id == LAST {
            settings.extend(fault.map(|(key, value)| (key, value.to_owned())));
        }
        let [ports, cluster_id] = ["ports", "cluster.id"].map(|key| settings.remove(key).unwrap());

        if form == Form::Properties {
            let lines = settings.iter().map(|(key, value)| format!("{key}={value}\n"));
            files.insert(&format!("{host}/server.properties"), String::from_iter(lines));
            let meta = format!("version=1\nnode.id={}\ncluster.id={cluster_id}\n", settings["node.id"]);
            files.insert(&format!("{host}/meta.properties"), meta);
            continue;
        }

        services += &format!(
            "  {host}:\n    image: apache/kafka:4.1.0\n    hostname: {host}.test\n    ports: ['{ports}']\n    \
             volumes: ['/srv/{host}:/var/lib/kafka/data']\n    environment:\n      CLUSTER_ID: {cluster_id}\n"
        );
        for (key, value) in settings {
            services += &format!("      KAFKA_{}: {value}\n", key.to_uppercase().replace('.', "_"));
        }
        if form == Form::FileForEachHost || id == LAST {
            let folder = if form == Form::Compose { "kafka" } else { &host };
            files.insert(&format!("{folder}/compose.yml"), format!("services:\n{services}"));
            services.clear();
        }
    }
    files
}
