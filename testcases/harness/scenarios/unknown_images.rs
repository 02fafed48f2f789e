//! Containers whose image no file builds, but whose property files are in the repository.

use std::fmt::Write as _;

use libtest_mimic::Trial;
use tempfile::TempDir;

use super::plain_values::{severity, words, written};
use crate::harness::support::{Complaints, run, trial};

const DOCKERFILE: &str = "FROM eclipse-temurin:21-jre\nCOPY unpacked /opt/kafka\nCOPY nodes /etc/nodes";
const IDS: [&str; 2] = ["Mx4tG0nVQ7e2rWb9ZyHcuA", "q7Tn2VxPRk6bY0wLc4HsDg"];

pub(super) fn trials() -> Vec<Trial> {
    vec![
        trial("unknown_images::only one Dockerfile fits", one_dockerfile),
        trial("unknown_images::no Dockerfile is certain", no_link),
        trial("unknown_images::an error in the property files stays one", errors_and_baselines),
        trial("unknown_images::a mounted property file", mounted_file),
    ]
}

fn properties(number: usize, id: usize) -> String {
    format!(
        "process.roles=broker,controller\nnode.id={id}\ncontroller.quorum.voters=1@elm1:9093,2@elm2:9093,3@elm3:9093\n\
         controller.listener.names=CONTROLLER\nlisteners=PLAINTEXT://:9092,CONTROLLER://:9093\n\
         advertised.listeners=PLAINTEXT://elm{number}:9092\nlog.dirs=/srv/data\n"
    )
}

/// Three services, each with the further lines that `lines` returns for its number.
fn project(lines: impl Fn(usize) -> String, others: &[(&str, &str)]) -> TempDir {
    let folder = written(others);
    let mut compose = "services:\n".to_owned();
    for number in 1..=3 {
        write!(compose, "  elm{number}:\n    image: shop/bus\n{}", lines(number)).unwrap();
        run::write(folder.path(), format!("nodes/server{number}.properties"), properties(number, number));
    }
    run::write(folder.path(), "compose.yml", compose);
    folder
}

fn start(number: usize, cluster_id: &str) -> String {
    let file = format!("/etc/nodes/server{number}.properties");
    format!(
        "    command: sh -c 'kafka-storage.sh format -g -t {cluster_id} -c {file} && kafka-server-start.sh {file}'\n"
    )
}

fn third_differs(number: usize) -> String {
    start(number, IDS[usize::from(number == 3)])
}

fn output(folder: &TempDir) -> String {
    let ran = run::run::<&str>(folder.path(), &[]);
    words(&(ran.out + &ran.err))
}

fn one_dockerfile(c: &mut Complaints) {
    let others = [("Dockerfile", DOCKERFILE), ("web/Dockerfile", "FROM nginx\nCOPY . /srv")];
    c.has(
        &output(&project(third_differs, &others)),
        &["warning[KL130]", "assumes that the image is built from Dockerfile"],
    );
    c.has(
        &output(&project(|number| start(number, IDS[0]), &others)),
        &["(3 nodes", "should form a cluster if the image is built from the Dockerfile"],
    );
}

fn no_link(c: &mut Complaints) {
    let elsewhere = DOCKERFILE.replace("/etc/nodes", "/etc/other");
    let rows: [(&str, &[(&str, &str)]); 3] = [
        ("two fit", &[("Dockerfile", DOCKERFILE), ("Dockerfile.slim", DOCKERFILE)]),
        ("it copies to another path", &[("Dockerfile", &elsewhere)]),
        (
            "it is for another image",
            &[("Dockerfile", DOCKERFILE), ("build.sh", "docker build -t shop/tools .")],
        ),
    ];
    for (what, others) in rows {
        c.equal(what, &"none", &severity(&project(third_differs, others), "KL130", &[]).as_str());
    }
}

fn errors_and_baselines(c: &mut Complaints) {
    let folder = project(|number| start(number, IDS[0]), &[]);
    run::write(folder.path(), "nodes/server3.properties", properties(3, 2));
    run::run(folder.path(), &["baseline", "create"]);

    run::write(folder.path(), "Dockerfile", DOCKERFILE);
    c.equal("KL101", &"error", &severity(&folder, "KL101", &[]).as_str());
    let known = severity(&folder, "KL101", &["--baseline", "kraftlint-baseline.json"]);
    c.equal("with a baseline that knows the files", &"none", &known.as_str());
}

fn mounted_file(c: &mut Complaints) {
    let mount =
        |number| format!("    volumes: [./nodes/server{number}.properties:/bus/config/server.properties]\n");
    let folder = project(mount, &[]);
    c.has(&output(&folder), &["should form a cluster if the image uses the mounted property file"]);

    for number in 1..=3 {
        let without_listeners = properties(number, number).replace("\nlisteners=", "\n#");
        run::write(folder.path(), format!("nodes/server{number}.properties"), without_listeners);
    }
    c.lacks(&output(&folder), &["should form"]);
}
