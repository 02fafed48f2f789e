//! A small input that stands for very much meets a limit. The limit is named, nothing false is found, and an
//! ordinary project beside it is still read.

use libtest_mimic::Trial;

use crate::harness::support::{Complaints, run, scratch, trial};

type Files = Vec<(String, String)>;

const SERVER: &str = "process.roles=broker,controller\nnode.id=1\ncontroller.quorum.voters=1@elm1:9093\n\
                      controller.listener.names=CONTROLLER\nlog.dirs=/srv/kafka\n\
                      listeners=PLAINTEXT://elm1:9092,CONTROLLER://elm1:9093\n\
                      offsets.topic.replication.factor=1\n";
const ONE_HOST: &str = "[kafka]\nelm1\n";

const STEPS: &str = "40 million steps";
const BYTES: &str = "256 MiB";
const SIZE: &str = "200,000 items";

pub(super) fn trials() -> Vec<Trial> {
    let loop_over_hosts = "  - {lineinfile: {path: /etc/motd, line: a}, loop: '{{ groups.all }}'}\n";
    let many_variables = format!("[kafka]\nelm[1:4000]{}\n", " a=1".repeat(500));
    let doubled = format!("{{% set a = [1] %}}{}", "{% set a = [a, a] %}".repeat(40));
    let cases = [
        ("hosts", ansible("[kafka]\nelm[1:5001]\n", "", ""), "5,000 hosts"),
        ("variables of hosts", ansible(&many_variables, "", ""), BYTES),
        ("a loop over all hosts", ansible("[kafka]\nelm[1:1400]\n", loop_over_hosts, ""), STEPS),
        ("blocks", ansible(ONE_HOST, "  - import_role: {name: circle}\n", ""), "24 levels"),
        ("a repeated list", ansible(ONE_HOST, "", "{{ [0] * 9000000 }}"), SIZE),
        ("a repeated string", ansible(ONE_HOST, "", "{{ 90000000 * 'a' }}"), SIZE),
        ("a wide field", ansible(ONE_HOST, "", "{{ '%1.900000000f' % 1.5 }}"), SIZE),
        ("a doubled list", ansible(ONE_HOST, "", &doubled), SIZE),
        ("a large pool", strimzi(1, 257), "256 pods"),
        ("many pools", strimzi(6, 200), BYTES),
        ("a large StatefulSet", stateful_set(), BYTES),
        ("Bitnami's pods", bitnami(), "256 pods"),
        ("a chain of include", chain("include: [NEXT]\n"), "nested more than 32 deep"),
        ("a chain of extends", chain("services: {a: {extends: {file: NEXT, service: a}}}\n"), "more than 32"),
        ("env files", env_files(), BYTES),
        ("overlays", overlays(), BYTES),
    ];
    let test = |(name, files, limit): (&'static str, Files, &'static str)| {
        trial(format!("limits::{name}"), move |c| is_named(&files, limit, c))
    };
    cases.into_iter().map(test).collect()
}

fn is_named(files: &Files, limit: &str, c: &mut Complaints) {
    let folder = scratch::new_folder();
    let folder = folder.path();
    run::write(folder, "kraftlint.toml", "");
    for (file, text) in files {
        run::write(folder, format!("huge/{file}"), text);
    }
    for (file, text) in ansible("[kafka]\nneighbour\n", "", "") {
        run::write(folder, format!("usual/{file}"), text.replace("elm1", "neighbour"));
    }

    let usual = run::run(folder, &["--format", "concise"]);
    c.has(&usual.out, &[limit]);
    c.lacks(&usual.out, &["error[", "no playbook was found", "usual/hosts.ini"]);
    c.has(&run::run(folder, &["show", "--format", "json"]).out, &["neighbour:9092"]);
    c.equal("with --strict", &1, &run::run(folder, &["--strict", "--fail-on", "error"]).code);
}

/// Compose files that each have the `link` to the next one. The last has Kafka.
fn chain(link: &str) -> Files {
    const LENGTH: usize = 1500;
    let name = |n| if n == 0 { "compose.yml".to_owned() } else { format!("{n}.part") };
    let mut files = Files::from_iter((0..LENGTH).map(|n| (name(n), link.replace("NEXT", &name(n + 1)))));
    files.push((name(LENGTH), "services: {a: {image: 'apache/kafka:4.1.0'}}\n".to_owned()));
    files
}

/// A base with a long comment, which counts again for each overlay.
fn overlays() -> Files {
    let base = format!("services: {{elm: {{image: 'apache/kafka:4.1.0'}}}}\n#{}\n", "-".repeat(400_000));
    let mut files = one_file("compose.yml", base);
    for n in 1..=30 {
        let overlay = format!("services: {{elm: {{environment: {{KAFKA_NUM_PARTITIONS: {n}}}}}}}\n");
        files.push((format!("compose.site{n}.yml"), overlay));
    }
    files
}

fn one_file(name: &str, text: String) -> Files {
    vec![(name.to_owned(), text)]
}

/// A playbook with these `tasks` before its template, which has the `tags` in a comment.
fn ansible(hosts: &str, tasks: &str, tags: &str) -> Files {
    let write = "  - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}\n";
    let files = [
        ("hosts.ini", hosts.to_owned()),
        ("site.yml", format!("- hosts: kafka\n  tasks:\n{tasks}{write}")),
        ("templates/server.properties.j2", format!("{SERVER}# {tags}\n")),
        ("roles/circle/meta/main.yml", "dependencies: [circle, circle]\n".to_owned()),
    ];
    files.into_iter().map(|(name, text)| (name.to_owned(), text)).collect()
}

fn strimzi(pools: usize, replicas: usize) -> Files {
    let head = "---\napiVersion: kafka.strimzi.io/v1\nkind:";
    let mut text = format!(
        "{head} Kafka\nmetadata: {{name: bus}}\n\
         spec: {{kafka: {{listeners: [{{name: plain, port: 9092, type: internal, tls: false}}]}}}}\n"
    );
    for pool in 0..pools {
        text += &format!(
            "{head} KafkaNodePool\nmetadata: {{name: p{pool}, labels: {{strimzi.io/cluster: bus}}}}\n\
             spec: {{replicas: {replicas}, roles: [broker, controller], storage: {{type: ephemeral}}}}\n"
        );
    }
    one_file("bus.yaml", text)
}

fn long_list() -> String {
    "a,".repeat(10_000)
}

fn stateful_set() -> Files {
    let text = format!(
        "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {{name: kafka}}\nspec:\n  replicas: 100\n  \
         selector: {{matchLabels: {{app: kafka}}}}\n  template:\n    metadata: {{labels: {{app: kafka}}}}\n    \
         spec:\n      containers:\n      - name: kafka\n        image: apache/kafka:4.1.0\n        \
         command: [start-kafka]\n        env: [{{name: KAFKA_OPTS, value: '{}'}}]\n",
        long_list()
    );
    one_file("kafka.yaml", text)
}

fn bitnami() -> Files {
    let command = "helm install bus bitnami/kafka --version 32.4.3 --set controller.replicaCount=300\n";
    one_file("install.sh", command.to_owned())
}

fn env_files() -> Files {
    let template = SERVER.replace("node.id=1", "node.id=${NODE_ID}");
    let mut files = one_file("server.properties", format!("{template}metric.reporters={}\n", long_list()));
    files.extend((1..=80).map(|n| (format!("hosts/elm{n}.env"), format!("NODE_ID={n}\n"))));
    files
}
