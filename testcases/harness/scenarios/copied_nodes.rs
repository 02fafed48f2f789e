//! Copies of one node that are meant as a cluster, and alternatives of one node that are not.

use std::fmt::Write as _;
use std::fs;

use libtest_mimic::Trial;
use tempfile::TempDir;

use super::plain_values::{severity, words, written};
use crate::harness::support::{Complaints, run, trial};

const ONE_REPLICA: &str = "      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1\n";

pub(super) fn trials() -> Vec<Trial> {
    vec![
        trial("copied_nodes::the names of services", names_of_services),
        trial("copied_nodes::no fix makes them pass", no_fix),
        trial("copied_nodes::services that are meant to be separate", separate_services),
        trial("copied_nodes::numbered property files", numbered_files),
        trial("copied_nodes::alternatives stay apart", alternatives),
        trial("copied_nodes::a replication factor rules out alternatives", copies_that_need_replicas),
        trial("copied_nodes::a join removes no error", error_of_twin),
    ]
}

/// Services that each have the id 1, and list only themselves.
fn services(names: [&str; 3], more: &str) -> String {
    let mut compose = "services:\n".to_owned();
    for name in names {
        write!(
            compose,
            "  {name}:
    image: apache/kafka:4.1.0
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@{name}:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://{name}:9092
{more}"
        )
        .unwrap();
    }
    compose
}

fn properties(voter: &str, advertised: &str) -> String {
    format!(
        "process.roles=broker,controller\nnode.id=1\ncontroller.quorum.voters=1@{voter}:9093\ncontroller.listener.names=CONTROLLER\n\
         listeners=PLAINTEXT://:9092,CONTROLLER://:9093\nadvertised.listeners=PLAINTEXT://{advertised}:9092\nlog.dirs=/srv/data\n\
         offsets.topic.replication.factor=1"
    )
}

fn has(folder: &TempDir, code: &str) -> bool {
    severity(folder, code, &[]) != "none"
}

fn names_of_services(c: &mut Complaints) {
    let rows = [
        (["kafka", "kafka2", "kafka3"], ONE_REPLICA, true),
        (["broker", "broker-2", "broker-3"], ONE_REPLICA, true),
        (["kafka-a", "kafka-b", "kafka-c"], ONE_REPLICA, true),
        (["queue-1", "queue-2", "queue-3"], "", true),
        (["dc1", "dc2", "dc3"], ONE_REPLICA, false),
        (["kafka", "kafka-ssl", "kafka-sasl"], "", false),
        (["kafka", "kafka1", "kafka2"], ONE_REPLICA, true),
    ];
    for (names, more, expected) in rows {
        let folder = written(&[("compose.yml", &services(names, more))]);
        c.equal(&names.join(", "), &expected, &has(&folder, "KL140"));
    }
}

fn no_fix(c: &mut Complaints) {
    for names in [["kafka", "kafka2", "kafka3"], ["queue-1", "queue-2", "queue-3"]] {
        let folder = written(&[("compose.yml", &services(names, ""))]);
        run::run(folder.path(), &["--fix", "--unsafe-fixes"]);
        c.check(has(&folder, "KL140"), || format!("{names:?} pass after --fix"));
    }
}

fn separate_services(c: &mut Complaints) {
    let mut compose = services(["kafka1", "kafka2", "kafka3"], ONE_REPLICA);
    let folder = written(&[("compose.yml", &compose)]);
    let help = words(&run::run::<&str>(folder.path(), &[]).out);
    c.has(&help, &["add `# kraftlint: ignore[KL140] REASON` above the marked line"]);
    c.lacks(&help, &["[[cluster]]"]);

    let marked = "      KAFKA_CONTROLLER_QUORUM_VOTERS";
    let ignored =
        compose.replacen(marked, &format!("      # kraftlint: ignore[KL140] one for each team\n{marked}"), 1);
    fs::write(folder.path().join("compose.yml"), ignored).unwrap();
    c.equal("with the comment", &0, &run::run::<&str>(folder.path(), &[]).code);

    for number in 1..=3 {
        let client = format!(
            "    image: shop/tests\n    environment:\n      KAFKA_BOOTSTRAP_SERVERS: kafka{number}:9092"
        );
        writeln!(compose, "  suite{number}:\n{client}").unwrap();
    }
    c.equal("with a client each", &false, &has(&written(&[("compose.yml", &compose)]), "KL140"));
    let with_replicas = compose.replace(ONE_REPLICA, "");
    c.equal("and three replicas", &true, &has(&written(&[("compose.yml", &with_replicas)]), "KL140"));
}

fn numbered_files(c: &mut Complaints) {
    let rows = [
        (["localhost"; 3], ["oak", "elm", "ash"], true),
        (["oak", "elm", "ash"], ["oak", "elm", "ash"], true),
        (["localhost"; 3], ["oak"; 3], false),
        (["localhost"; 3], ["localhost"; 3], false),
    ];
    for (voters, advertised, expected) in rows {
        let folder = written(&[]);
        for (index, (voter, host)) in voters.into_iter().zip(advertised).enumerate() {
            run::write(folder.path(), format!("broker{}.properties", index + 1), properties(voter, host));
        }
        c.equal(&format!("{voters:?} with {advertised:?}"), &expected, &has(&folder, "KL140"));
    }
}

fn alternatives(c: &mut Complaints) {
    let rows = [
        (["server-aws", "server-gcp"], "10.2.0.5", false),
        (["server", "server-ngrok"], "10.2.0.5", false),
        (["01-basic", "02-tuned"], "10.2.0.5", false),
        (["source", "target"], "10.2.0.5", false),
        (["kafka-37", "kafka-40"], "10.1.0.5", false),
        (["broker1", "broker2"], "10.2.0.5", true),
        (["broker1", "broker2"], "10.1.0.5", true),
    ];
    for (names, second_host, expected) in rows {
        let folder = written(&[]);
        for (name, host) in names.into_iter().zip(["10.1.0.5", second_host]) {
            run::write(folder.path(), format!("{name}.properties"), properties("bus", host));
        }
        c.equal(&names.join(" and "), &expected, &has(&folder, "KL101"));
    }
}

fn copies_that_need_replicas(c: &mut Complaints) {
    let folder = written(&[]);
    for (name, host) in [("alpha", "10.1.0.5"), ("beta", "10.2.0.5"), ("gamma", "10.3.0.5")] {
        run::write(
            folder.path(),
            format!("{name}.properties"),
            properties("bus", host).replace("factor=1", "factor=3"),
        );
    }
    c.equal("KL101", &true, &has(&folder, "KL101"));
}

fn error_of_twin(c: &mut Complaints) {
    let wrong_port = properties("bus", "10.2.0.5").replace("CONTROLLER://:9093", "CONTROLLER://:9094");
    let folder =
        written(&[("node1.properties", &properties("bus", "10.1.0.5")), ("node2.properties", &wrong_port)]);
    c.equal("KL117", &"error", &severity(&folder, "KL117", &[]).as_str());
}
