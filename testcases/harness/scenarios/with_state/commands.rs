//! What a state does to `--strict` and to a plan, and where `kraftlint state` finds and runs the tools.

use super::cluster::Cluster;
use crate::harness::support::{Complaints, Test, case, run};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("missing broker", missing_broker),
    ("step after the restart", step_after_the_restart),
    ("variables of the tools", variables_of_the_tools),
    ("tools from an archive", tools_from_an_archive),
];

fn missing_broker(c: &mut Complaints) {
    let command = "after --state state --strict --format concise";
    c.equal("with all brokers", &0, &Cluster::healthy().run("all brokers", command).code);

    let cluster = Cluster::healthy().replace("state", "broker 4", "user 4");
    let ran = cluster.run("missing broker", command);
    c.equal("without one", &1, &ran.code);
    c.has(&ran.out, &["the settings of k4/server were not compared"]);

    let plan = cluster.run("missing broker", "changes --before before after --state state --strict");
    c.equal("its plan", &1, &plan.code);
}

fn step_after_the_restart(c: &mut Complaints) {
    let cluster = Cluster::healthy().set("after", "num.io.threads=16").dynamic("num.io.threads=4");
    let plan = cluster.run("last step", "changes --before before after --state state");
    c.has(&plan.out, &["Verdict: rolling restart", ". Follow the instructions for KL965, so that"]);
}

fn variables_of_the_tools(c: &mut Complaints) {
    for (folder, cleared) in [
        ("KL609-broken-healthcheck/agent-in-jmx-options", "env KAFKA_JMX_OPTS="),
        ("KL609-broken-healthcheck/jmx-port-in-options", "env KAFKA_OPTS="),
        ("KL632-unusable-node-pool/near-spare-pool-is-empty", "env KAFKA_HEAP_OPTS="),
    ] {
        c.has(&run::run(&case::copy_of(&format!("testcases/rules/{folder}")), &["state"]).out, &[cleared]);
    }
}

fn tools_from_an_archive(c: &mut Complaints) {
    for (variables, folder) in [
        ("installation_method: archive", "/opt/confluent/confluent-7.8.1/bin/kafka-topics "),
        ("installation_method: archive, archive_destination_path: /srv/", "/srv/confluent-7.8.1/bin/"),
        ("installation_method: package", "must be in PATH"),
    ] {
        let inventory = format!(
            "all:\n  vars: {{confluent_package_version: 7.8.1, {variables}}}\n\
             kafka_controller:\n  hosts:\n    c1:\nkafka_broker:\n  hosts:\n    b1:\n"
        );
        let files = Cluster([("hosts.yml".to_owned(), inventory)].into());
        c.has(&files.run("archive", "state").out, &[folder]);
    }
}
