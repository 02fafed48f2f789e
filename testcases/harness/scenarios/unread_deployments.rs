//! What looks like a Kafka deployment and is not read is named in the summary and in JSON, and fails `--strict`.

use std::fs;
use std::path::{Path, PathBuf};

use libtest_mimic::Trial;

use crate::harness::support::folders::empty;
use crate::harness::support::run::{self, json};
use crate::harness::support::{Complaints, trial};

const NODE: &str = "process.roles=broker,controller\nnode.id=1\ncontroller.quorum.voters=1@localhost:9093\n\
                    controller.listener.names=CONTROLLER\nlisteners=INSIDE://localhost:9092,CONTROLLER://:9093\n\
                    listener.security.protocol.map=INSIDE:PLAINTEXT,CONTROLLER:PLAINTEXT\ninter.broker.listener.name=INSIDE\n";
const CHART: &str = "apiVersion: v2\nname: shop\ndependencies:\n  - name: kafka\n";

/// A file, its text, and a replacement after which it no longer deploys Kafka.
const FORMS: [(&str, &str, [&str; 2]); 16] = [
    ("shop/Chart.yaml", CHART, ["kafka", "kafka-ui"]),
    ("prod.yaml", "listeners:\n  client:\n    protocol: SSL\n", ["client", "web"]),
    ("values.yaml", "kafka:\n  controller:\n    replicaCount: 3\n", ["kafka", "ingress"]),
    ("up.sh", "helm install kafka \\\n  bitnami/kafka -n kafka\n", ["/kafka", "/redis"]),
    (
        "flux.yaml",
        "kind: HelmRelease\nspec:\n  chart:\n    spec:\n      chart: kafka\n",
        ["chart: k", "# chart: k"],
    ),
    (
        "main.tf",
        "resource \"helm_release\" \"a\" {\n  chart = \"kafka\"\n}\n",
        ["kafka", "strimzi-kafka-operator"],
    ),
    ("kustomization.yaml", "helmCharts:\n  - name: kafka\n", ["kafka", "akhq"]),
    (
        "koperator.yaml",
        "apiVersion: kafka.banzaicloud.io/v1beta1\nkind: KafkaCluster\nmetadata: {name: a}\n",
        ["KafkaCluster", "KafkaTopic"],
    ),
    ("inventory/live", "[kafka]\nelm[1:3] id=1\n", ["kafka", "web"]),
    ("machines.ini", "\u{feff}[Kafka]\r\nelm1\r\n", ["elm1", "servers = elm1"]),
    ("hosts.yml", "all:\n  children:\n    kafka:\n      hosts:\n        elm1:\n", ["kafka", "web"]),
    ("hosts/elm1.env", "KAFKA_NODE_ID=4\n", ["NODE_ID", "TOPIC"]),
    ("stack.yml.j2", "KAFKA_NODE_ID: {{ id }}\nKAFKA_PROCESS_ROLES: broker\n", ["KAFKA_P", "# KAFKA_P"]),
    ("server.properties.tmpl", "node.id=$ID\nprocess.roles=broker\n", ["process", "node"]),
    (
        "bus.nomad",
        "env {\n KAFKA_NODE_ID = 1\n KAFKA_PROCESS_ROLES = \"broker\"\n}\n",
        ["PROCESS_ROLES", "GROUP"],
    ),
    (
        "kafka.json",
        "{\"apiVersion\": \"v1\", \"env\": [\"KAFKA_NODE_ID=1\", \"KAFKA_PROCESS_ROLES=broker\"]}",
        ["PROCESS_ROLES", "GROUP"],
    ),
];

pub(super) fn trials() -> Vec<Trial> {
    let form = |(file, text, [old, new]): (&'static str, &'static str, [&'static str; 2])| {
        trial(format!("unread::{file}"), move |c| {
            let folder = beside_a_node(&file.replace('/', "-"));
            run::write(&folder, file, text.replace(old, new));
            c.equal("the near-miss", &0, &run::run(&folder, &["--strict", "--fail-on", "error"]).code);
            run::write(&folder, file, text);
            c.equal("with --strict", &1, &run::run(&folder, &["--strict", "--fail-on", "error"]).code);
            is_named(&folder, file, &["--fail-on", "error"], 0, c);
            fs::remove_dir_all(folder.join("dev")).unwrap();
            is_named(&folder, file, &[], 3, c);
        })
    };
    let others =
        [trial("unread::behind a baseline", behind_a_baseline), trial("unread::source files", source_files)];
    FORMS.into_iter().map(form).chain(others).collect()
}

fn beside_a_node(name: &str) -> PathBuf {
    let folder = empty(&format!("unread-{name}"));
    // The folder of the tests is ignored by git.
    fs::create_dir(folder.join(".git")).unwrap();
    run::write(&folder, "dev/server.properties", format!("{NODE}offsets.topic.replication.factor=1\n"));
    folder
}

fn is_named(folder: &Path, file: &str, args: &[&str], code: i32, c: &mut Complaints) {
    let run = |format| run::run(folder, &[args, &["--format", format]].concat());
    for ran in ["full", "concise"].map(run) {
        c.check(ran.code == code && ran.err.contains(file), || format!("{}: {}", ran.code, ran.err));
    }
    c.equal("in JSON", &Some(file), &json(&run("json")).0["unread"][0]["file"].as_str());
}

fn behind_a_baseline(c: &mut Complaints) {
    let folder = beside_a_node("baseline");
    run::write(&folder, "shop/Chart.yaml", CHART);
    run::run(&folder, &["baseline", "create"]);
    is_named(&folder, "shop/Chart.yaml", &["--baseline", "kraftlint-baseline.json"], 0, c);
}

/// The one file with an address is found among many, unless it is too large.
fn source_files(c: &mut Complaints) {
    const CODE: &str = "from kafka import KafkaProducer\nKafkaProducer(bootstrap_servers='localhost:9092')\n";
    let folder = empty("unread-source-files");
    run::write(
        &folder,
        "compose.yml",
        "services:\n  bus:\n    image: apache/kafka:4.1.0\n    ports: ['9092:9092']\n",
    );
    (0..300).for_each(|n| run::write(&folder, format!("app/part{n}.py"), "pass\n"));
    run::write(&folder, "app/shop.py", CODE);
    c.equal(
        "clients",
        &Some(1),
        &json(&run::run(&folder, &["--format", "json"])).0["summary"]["clients"].as_u64(),
    );
    run::write(&folder, "app/shop.py", CODE.replace("')", "', max_request_size=9000000)"));
    c.has(&run::run(&folder, &["."]).out, &["KL401"]);
    run::write(&folder, "app/shop.py", &(CODE.to_owned() + &"pass\n".repeat(30_000)));
    is_named(&folder, "app/shop.py", &["--fail-on", "error"], 0, c);
}
