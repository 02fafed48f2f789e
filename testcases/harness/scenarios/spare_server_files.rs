//! A faulty server file beside the container that it repeats: set aside if nothing uses it, and checked otherwise.

use libtest_mimic::Trial;

use crate::harness::support::folders::empty;
use crate::harness::support::{Complaints, run, trial};

const COMPOSE: &str = "\
services:
  bus:
    image: apache/kafka:4.1.0
    ports: ['9092:9092']
    environment:
      KAFKA_NODE_ID: 4
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 4@bus:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://localhost:9092
";

const FAULT: &str = "plenty";

const SERVER: &str = "\
node.id=4
process.roles=broker,controller
controller.quorum.voters=4@bus:9093
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://:9092,CONTROLLER://:9093
num.partitions=plenty
";

const FILE: &str = "config/server.properties";

/// How a test differs from the two files above.
#[derive(Clone, Copy)]
enum With {
    File(&'static str, &'static str),
    Path(&'static str),
    InServer(&'static str, &'static str),
    InCompose(&'static str, &'static str),
    Argument(&'static str),
}
use With::{Argument, File, InCompose, InServer, Path};

const LOCAL: With = InServer("@bus", "@localhost");

const SET_ASIDE: &[(&str, &[With])] = &[
    ("unused", &[]),
    ("in a folder of its own", &[Path("config/bus/server.properties")]),
    ("on localhost", &[LOCAL]),
    ("with another port for the voter", &[InServer("9093", "29093")]),
    (
        "at its address, with a former voter",
        &[InServer("@bus", "@gone"), InServer("PLAINTEXT://", "PLAINTEXT://bus")],
    ),
    ("named in a comment", &[File("up.sh", "# kafka had config/server.properties\ndocker compose up\n")]),
    ("named in a guide", &[File("README.md", "config/server.properties has settings for kafka.\n")]),
    ("the container's own file", &[File("see.sh", "docker exec bus cat config/server.properties\n")]),
];

const CHECKED: &[(&str, &[With])] = &[
    ("named", &[Argument(FILE)]),
    ("file in [[cluster]]", &[File("kraftlint.toml", "[[cluster]]\npaths = ['config/server.properties']\n")]),
    ("folder in [[cluster]]", &[File("kraftlint.toml", "[[cluster]]\npaths = ['config']\n")]),
    (
        "saved from a node",
        &[
            Path("kraftlint-nodes/bus/server.properties"),
            InCompose("ID: 4", "ID: 4\n      KAFKA_NUM_PARTITIONS: ${PARTS}"),
        ],
    ),
    ("of a client", &[InServer(SERVER, "bootstrap.servers=bus:9092\nacks=all\nlinger.ms=plenty\n")]),
    ("voter on another machine", &[InServer("@bus", "@vm4")]),
    ("listener on another machine", &[InServer("PLAINTEXT://", "PLAINTEXT://vm4")]),
    ("a further broker", &[InServer("id=4", "id=5"), InServer(",controller", "")]),
    ("of a larger cluster", &[InServer("4@bus:9093", "4@localhost:9093,5@localhost:9193")]),
    ("of another stage", &[Path("prod/server.properties")]),
    ("another example on localhost", &[LOCAL, Path("native/server.properties")]),
    ("another port on localhost", &[LOCAL, InServer("9092", "9192")]),
    (
        "needed by a broker",
        &[
            LOCAL,
            File(
                "config/b.properties",
                "node.id=5\nprocess.roles=broker\ncontroller.quorum.voters=4@localhost:9093\n",
            ),
        ],
    ),
    ("started", &[File("run.sh", "kafka-server-start.sh config/server.properties\n")]),
    ("started by any name", &[File("run.sh", "kafka-server-start.sh \"$1\"\n")]),
    ("started in a guide", &[File("README.md", "    kafka-server-start.sh config/server.properties\n")]),
    ("copied", &[File("scripts/send.sh", "scp config/server.properties bus:/etc/\n")]),
    ("copied by a pattern", &[File("send.sh", "scp */*.properties bus:/etc/\n")]),
    ("copied with its folder", &[File("send.sh", "rsync -a config/ bus:/etc/kafka\n")]),
    ("in an image", &[File("Dockerfile", "FROM apache/kafka:4.1.0\nCOPY config /mnt/shared/config\n")]),
    ("in an image with all files", &[File("Dockerfile", "FROM apache/kafka:4.1.0\nCOPY . /mnt/shared\n")]),
    ("in Terraform", &[File("main.tf", "locals { text = file(\"config/server.properties\") }\n")]),
    ("mounted", &[InCompose("    ports", "    volumes: ['./config:/mnt/shared/config']\n    ports")]),
    ("perhaps mounted", &[InCompose("    ports", "    volumes: ['/srv/own:/mnt/shared/config']\n    ports")]),
    ("the container has no settings", &[LOCAL, InServer("=4", "=1"), InCompose("environment", "labels")]),
];

pub(super) fn trials() -> Vec<Trial> {
    let mut trials = Vec::new();
    for (rows, is_checked) in [(SET_ASIDE, false), (CHECKED, true)] {
        for (name, changes) in rows {
            let number = trials.len();
            trials.push(trial(format!("spares::{name}"), move |c| expect(number, changes, is_checked, c)));
        }
    }
    trials
}

fn expect(number: usize, changes: &[With], is_checked: bool, c: &mut Complaints) {
    let folder = empty(&format!("spares-{number}"));
    // Otherwise the .gitignore of this project would cover the files.
    std::fs::create_dir(folder.join(".git")).unwrap();

    let (mut compose, mut server, mut path) = (COMPOSE.to_owned(), SERVER.to_owned(), FILE);
    let mut args = vec!["--hints", "--format", "concise", "."];
    for change in changes {
        match *change {
            File(name, text) => run::write(&folder, name, text),
            Path(other) => path = other,
            InServer(old, new) => server = server.replace(old, new),
            InCompose(old, new) => compose = compose.replace(old, new),
            Argument(word) => args.push(word),
        }
    }
    run::write(&folder, "compose.yml", compose);
    run::write(&folder, path, server);

    let out = run::run(&folder, &args).out;
    let (has_fault, has_hint) = (out.contains(FAULT), out.contains("an unused copy"));
    c.check(has_fault == is_checked && has_hint != is_checked, || out.clone());
}
