//! A git-ignored `.env` has no history, so both revisions of a comparison read today's copy.

use std::path::PathBuf;

use super::{Test, commit, edit, git, told};
use crate::harness::support::folders::empty;
use crate::harness::support::{Complaints, run};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("ignored .env: its error is reported", error_is_reported),
    ("ignored .env: strict only fails if the cluster is touched", strict),
];

const COMPOSE: &str = "services:
  bus:
    image: apache/kafka:4.1.0
    network_mode: host
    environment:
      CLUSTER_ID: MkU3OEVBNTcwNTJENDM2Qg
      KAFKA_NODE_ID: ${NODE}
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@10.7.0.1:9093,2@10.7.0.2:9093,3@10.7.0.3:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://ADDRESS:9092
      KAFKA_LOG_DIRS: /var/lib/kafka/data
    volumes: ['data:/var/lib/kafka/data']
volumes:
  data:
";

/// Three hosts, and a change that touches none of them.
fn repository(name: &str) -> PathBuf {
    let folder = empty(&format!("ignored-env-{name}"));
    git(&folder, &["init", "--quiet"]);
    run::write(&folder, ".gitignore", ".env\n");
    for id in 1..=3 {
        run::write(
            &folder,
            format!("host{id}/compose.yml"),
            COMPOSE.replace("ADDRESS", &format!("10.7.0.{id}")),
        );
        run::write(&folder, format!("host{id}/.env"), format!("NODE={id}\n"));
    }
    commit(&folder);
    run::write(&folder, "README.md", "Our cluster.\n");
    folder
}

fn error_is_reported(c: &mut Complaints) {
    let folder = repository("error");
    c.equal("while it is right", &"", &told(&folder, &["--since", "HEAD"]).as_str());
    run::write(&folder, "host3/.env", "NODE=2\n");
    c.has(&told(&folder, &["--since", "HEAD"]), &["KL101"]);
    c.equal("a change that rolls nothing out", &0, &run::run(&folder, &["changes", "--strict"]).code);

    edit(&folder.join("host3/compose.yml"), "4.1.0", "4.1.1");
    let ran = run::run(&folder, &["changes"]);
    c.equal("a change that restarts the node", &1, &ran.code);
    c.has(&ran.out, &["error[KL101]"]);

    run::run(&folder, &["baseline", "create"]);
    c.lacks(&told(&folder, &["--since", "HEAD", "--baseline", "kraftlint-baseline.json"]), &["KL101"]);
}

fn strict(c: &mut Complaints) {
    let folder = repository("strict");
    let ran = run::run(&folder, &["changes", "--strict"]);
    c.equal("untouched", &0, &ran.code);
    c.has(&ran.out, &["Not compared", "host3/.env"]);

    edit(&folder.join("host1/compose.yml"), "4.1.0", "4.1.1");
    c.equal("touched", &0, &run::run(&folder, &["changes"]).code);
    c.equal("touched, with strict", &1, &run::run(&folder, &["changes", "--strict"]).code);
}
