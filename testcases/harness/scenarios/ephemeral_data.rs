//! Clusters whose data is on no persistent disk: what a check says about them, and what a restart does to them.

use std::path::Path;

use libtest_mimic::Trial;

use crate::harness::support::{Complaints, run, scratch, trial};

/// One service. `@N` is its id, and `@H` the start of the three host names.
const SERVICE: &str = "  bus@N:
    image: apache/kafka:4.1.0
    ports: ['9092', '9093:9093']
    environment:
      CLUSTER_ID: MkU3OEVBNTcwNTJENDM2Qg
      KAFKA_NODE_ID: @N
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@@H1:9093,2@@H2:9093,3@@H3:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://@H@N:9092
";

const STRIMZI: &str = "apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: bus}
spec:
  kafka:
    version: 4.1.0
    listeners: [{name: tls, port: 9093, type: internal, tls: true}]
    config: {default.replication.factor: 3, min.insync.replicas: 2}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata: {name: all, labels: {strimzi.io/cluster: bus}}
spec: {replicas: 3, roles: [controller, broker], storage: {type: ephemeral}}
";

/// Writes the files of a cluster with a release into a folder.
type WriteCluster = fn(&Path, &str);

const UPGRADE: [&str; 4] = ["changes", "--before", "before", "after"];

pub(super) fn trials() -> Vec<Trial> {
    vec![
        trial("ephemeral_data::a restart on several hosts fails", restart_on_hosts),
        trial("ephemeral_data::a restart of several pods fails", restart_of_pods),
        trial("ephemeral_data::a restart on one machine is announced", restart_on_one_machine),
        trial("ephemeral_data::whether the data matters", whether_data_matters),
        trial("ephemeral_data::a volume in memory", volume_in_memory),
        trial("ephemeral_data::partitions that were unknown", unknown_partitions),
        trial("ephemeral_data::the name of a cluster on several hosts", names_on_hosts),
        trial("ephemeral_data::the names in the files", names_in_files),
        trial("ephemeral_data::the name of a cluster on one machine", name_on_one_machine),
        trial("ephemeral_data::an ephemeral node pool", node_pool),
        trial("ephemeral_data::an older baseline has the hint", older_baseline),
    ]
}

fn write_hosts(folder: &Path, release: &str) {
    for id in ["1", "2", "3"] {
        let service = SERVICE.replace("@N", id).replace("@H", "10.7.0.").replace("'9092'", "'9092:9092'");
        run::write(
            folder,
            format!("host{id}/compose.yml"),
            format!("services:\n{}", service.replace("4.1.0", release)),
        );
    }
}

fn write_one_machine(folder: &Path, release: &str) {
    let services = ["1", "2", "3"].map(|id| SERVICE.replace("@N", id).replace("@H", "bus")).concat();
    let services = services.replace(", '9093:9093'", "").replace("4.1.0", release);
    run::write(folder, "compose.yml", format!("services:\n{services}"));
}

fn write_node_pool(folder: &Path, release: &str) {
    run::write(folder, "kafka.yaml", STRIMZI.replace("4.1.0", release));
}

fn upgrade(write: WriteCluster, options: &[&str]) -> run::Ran {
    let folder = scratch::new_folder();
    write(&folder.path().join("before"), "4.1.0");
    write(&folder.path().join("after"), "4.1.1");
    run::run(folder.path(), &[&UPGRADE, options].concat())
}

fn restart_on_hosts(c: &mut Complaints) {
    let ran = upgrade(write_hosts, &[]);
    c.equal("exit code", &1, &ran.code);
    c.has(&ran.out, &["warning[KL974]", "manual steps first"]);
    c.lacks(&ran.out, &["docker compose up"]);
}

fn restart_of_pods(c: &mut Complaints) {
    let ran = upgrade(write_node_pool, &[]);
    c.equal("exit code", &1, &ran.code);
    c.has(&ran.out, &["warning[KL974]"]);
}

fn restart_on_one_machine(c: &mut Complaints) {
    for format in ["text", "markdown", "json", "concise"] {
        let ran = upgrade(write_one_machine, &["--format", format]);
        c.equal("exit code", &0, &ran.code);
        let before_steps = ran.out.split("1. ").next().unwrap().split("docker compose").next().unwrap();
        c.has(before_steps, &["will be erased"]);
    }
    c.has(&upgrade(write_one_machine, &["--brief"]).out, &["will be erased"]);
}

fn whether_data_matters(c: &mut Complaints) {
    let rows: [(WriteCluster, &[&str], bool); 7] = [
        (write_node_pool, &["--deployment", "dev"], false),
        (write_hosts, &["--deployment", "dev"], false),
        (write_one_machine, &["--deployment", "prod"], true),
        (|folder, release| write_one_machine(&folder.join("prod"), release), &[], true),
        (|folder, release| write_one_machine(&folder.join("prod-sim"), release), &[], false),
        (|folder, release| write_hosts(&folder.join("prod"), release), &["--deployment", "dev"], true),
        (|folder, release| write_hosts(&folder.join("staging"), release), &[], true),
    ];
    for (row, (write, options, matters)) in rows.into_iter().enumerate() {
        let ran = upgrade(write, options);
        c.equal(&format!("exit code in row {row}"), &i32::from(matters), &ran.code);
        c.has(&ran.out, &[if matters { "warning[KL974]" } else { "will be erased" }]);
    }
}

fn volume_in_memory(c: &mut Complaints) {
    let write: WriteCluster = |folder, release| {
        let compose = format!(
            "services:\n  bus: {{image: 'apache/kafka:{release}', volumes: ['data:/tmp']}}\n\
             volumes:\n  data: {{driver_opts: {{type: tmpfs, device: tmpfs}}}}"
        );
        run::write(folder, "compose.yml", compose);
    };
    c.has(&upgrade(write, &[]).out, &["will be erased"]);
    c.has(&upgrade(write, &["--deployment", "prod"]).out, &["warning[KL974]"]);
}

fn unknown_partitions(c: &mut Complaints) {
    const TOPIC: &str = "apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\n\
        metadata: {name: scans, labels: {strimzi.io/cluster: bus}}\nspec:\n  replicas: 3\n  partitions: ";
    for (old, needs_review) in [("${COUNT}", true), ("1", false)] {
        let folder = scratch::new_folder();
        for (side, partitions) in [("before", old), ("after", "2")] {
            write_node_pool(&folder.path().join(side), "4.1.0");
            run::write(&folder.path().join(side), "topic.yaml", format!("{TOPIC}{partitions}\n"));
        }
        c.equal(old, &needs_review, &run::run(folder.path(), &UPGRADE).out.contains("needs review"));
    }
}

/// The severity of `code`, or an empty string if it is not reported, and its help text.
fn finding(folder: &Path, code: &str, options: &[&str]) -> (String, String) {
    let report = run::json(&run::run(folder, &[&["--format", "json"], options].concat()));
    let found = report.diagnostics().iter().find(|finding| finding["code"] == code);
    let field = |name: &str| found.and_then(|finding| finding[name].as_str()).unwrap_or_default().to_owned();
    (field("severity"), field("help"))
}

fn names_on_hosts(c: &mut Complaints) {
    let names = [
        ("prod", "warning"),
        ("Production", "warning"),
        ("sites/eu-prod", "warning"),
        ("staging", "info"),
        ("non-prod", "info"),
        ("products", "info"),
        ("examples/prod", "info"),
        ("production-ready", "info"),
        ("production-simulation", "info"),
    ];
    for (name, expected) in names {
        let folder = scratch::new_folder();
        write_hosts(&folder.path().join(name), "4.1.0");
        let (severity, help) = finding(folder.path(), "KL611", &[]);
        c.equal(name, &expected, &severity.as_str());
        c.has(&help, &["deployment"]);
        c.equal("with dev", &"info", &finding(folder.path(), "KL611", &["--deployment", "dev"]).0.as_str());
        c.equal("security stays opt-in", &"", &finding(folder.path(), "KL708", &[]).0.as_str());
    }

    let folder = scratch::new_folder();
    let prod = folder.path().join("prod");
    write_hosts(&prod, "4.1.0");
    c.equal("from inside", &"warning", &finding(&prod, "KL611", &[]).0.as_str());
}

fn names_in_files(c: &mut Complaints) {
    let pools = [
        ("kafka.yaml", STRIMZI.replace("bus", "bus-prod"), "warning"),
        ("kafka.yaml", STRIMZI.replace("metadata: {", "metadata: {namespace: production, "), "warning"),
        ("examples/kafka.yaml", STRIMZI.replace("bus", "bus-prod"), "info"),
    ];
    for (file, text, expected) in pools {
        let folder = scratch::new_folder();
        run::write(folder.path(), file, &text);
        c.equal(&text, &expected, &finding(folder.path(), "KL303", &[]).0.as_str());
    }

    let folder = scratch::new_folder();
    write_hosts(folder.path(), "4.1.0");
    for id in 1..=3 {
        run::write(folder.path(), format!("host{id}/.env"), "COMPOSE_PROJECT_NAME=prod\n");
    }
    c.equal("a Compose project", &"warning", &finding(folder.path(), "KL611", &[]).0.as_str());
}

fn name_on_one_machine(c: &mut Complaints) {
    let folder = scratch::new_folder();
    write_one_machine(&folder.path().join("prod"), "4.1.0");
    c.equal("KL611", &"", &finding(folder.path(), "KL611", &[]).0.as_str());
    c.equal("exit code", &0, &run::run(folder.path(), &["check"]).code);
}

fn node_pool(c: &mut Complaints) {
    let folder = scratch::new_folder();
    write_node_pool(folder.path(), "4.1.0");
    c.equal("by default", &"info", &finding(folder.path(), "KL303", &[]).0.as_str());
    c.equal("with prod", &"warning", &finding(folder.path(), "KL303", &["--deployment", "prod"]).0.as_str());
}

fn older_baseline(c: &mut Complaints) {
    let folder = scratch::new_folder();
    write_node_pool(&folder.path().join("prod"), "4.1.0");
    run::run(folder.path(), &["baseline", "create", "--deployment", "dev"]);
    let known = ["--baseline", "kraftlint-baseline.json"];
    c.equal(
        "a hint that has become a warning",
        &"warning",
        &finding(folder.path(), "KL303", &known).0.as_str(),
    );

    // Earlier releases wrote no effects, and had a hint whatever the cluster was called.
    let baseline = std::fs::read_to_string(folder.path().join(known[1])).unwrap();
    run::write(folder.path(), known[1], baseline.replace(r#""effect":"data-at-risk","#, ""));
    c.equal("an older entry", &"", &finding(folder.path(), "KL303", &known).0.as_str());
}
