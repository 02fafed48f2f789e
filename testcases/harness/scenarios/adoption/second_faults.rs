//! A fault is only hidden by its cause. Accepting one, or not selecting its rule, leaves the others in sight.

use std::path::PathBuf;

use super::{Test, edit, told};
use crate::harness::support::folders::empty;
use crate::harness::support::{Complaints, run};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("second faults: a baseline for a missing voter leaves an unpublished port", baseline),
    ("second faults: a comment for a warning leaves the error of another node", comment),
    ("second faults: a wrapped list hides nothing if its rule is not selected", selection),
];

const VOTERS: &str = "1@10.1.0.1:9093,2@10.1.0.2:9093,3@10.1.0.3:9093";

fn three_hosts(name: &str) -> PathBuf {
    let folder = empty(name);
    for id in 1..=3 {
        let compose = format!(
            "services:
  kafka:
    image: apache/kafka:4.1.0
    ports: ['9092:9092', '9093:9093']
    environment:
      KAFKA_NODE_ID: {id}
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: {VOTERS}
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://10.1.0.{id}:9092
"
        );
        run::write(&folder, format!("host{id}/compose.yml"), compose);
    }
    folder
}

fn baseline(c: &mut Complaints) {
    let folder = three_hosts("second-baseline");
    run::write(&folder, "kraftlint.toml", "baseline = 'known.json'\n");
    edit(&folder.join("host2/compose.yml"), ",3@10.1.0.3:9093", "");
    run::run(&folder, &["baseline", "create"]);
    c.equal("with the baseline", &"", &told(&folder, &[]).as_str());

    edit(&folder.join("host2/compose.yml"), ", '9093:9093'", "");
    c.equal("without the port", &"KL240", &told(&folder, &[]).as_str());
}

fn comment(c: &mut Complaints) {
    let folder = three_hosts("second-comment");
    edit(&folder.join("host1/compose.yml"), VOTERS, &format!("{VOTERS} # kraftlint: ignore[KL116] known"));
    edit(&folder.join("host2/compose.yml"), ",3@10.1.0.3:9093", "");
    // Nothing is wrong on its own line, so it was written for that error.
    c.lacks(&told(&folder, &[]), &["KL116", "KL901"]);

    edit(&folder.join("host1/compose.yml"), "10.1.0.1:9093", "oak.example.org:9093");
    let out = run::run(&folder, &["--format=concise"]).out;
    c.has(&out, &["error[KL116] host2/kafka is missing voter 3"]);
    c.lacks(&out, &["warning[KL116]"]);
}

fn selection(c: &mut Complaints) {
    let folder = empty("second-selection");
    for id in 1..=3 {
        let server = format!(
            "process.roles=broker,controller\nnode.id={id}\ncontroller.quorum.voters={VOTERS}\n\
             controller.listener.names=C\nlisteners=PLAINTEXT://10.1.0.{id}:9092,C://:9093\nlog.dirs=/srv/kafka\n"
        );
        run::write(&folder, format!("host{id}/server.properties"), server);
    }
    edit(&folder.join("host3/server.properties"), ",3@", "\n3@");
    c.lacks(&told(&folder, &[]), &["KL116"]);
    c.equal("by itself", &"KL116", &told(&folder, &["--select=KL116"]).as_str());
}
