//! A cluster has one short name wherever people read it.

use std::fs;

use libtest_mimic::Trial;

use super::{on_disk, scenes};
use crate::harness::support::{Complaints, run, trial};

pub(super) fn trials() -> Vec<Trial> {
    vec![
        trial("summaries::each command has the same names", in_commands),
        trial("summaries::a plan names no cluster after its revision", in_plans),
        trial("summaries::a state may have either name", in_options),
        trial("summaries::show has no doubt about a filled template", filled_template),
    ]
}

fn in_commands(c: &mut Complaints) {
    let folder = on_disk(scenes::dev_and_prod());
    let run = |args: &[&str]| run::run(folder.path(), args);
    c.has(&run(&[]).err, &[" prod/inventory ", " dev "]);
    c.has(&run(&["show"]).out, &[" prod/inventory (3 nodes", " dev (1 node"]);
    c.has(&run(&["graph"]).out, &["luster prod/inventory"]);
    c.has(&run(&["state"]).out, &["prod/inventory=kafka-state", "dev=kafka-state"]);
    c.has(&run(&["--format", "json"]).out, &[r#""name":"prod/inventory""#]);

    run(&["init"]);
    c.has(&fs::read_to_string(folder.path().join("kraftlint.toml")).unwrap(), &[r#"name = "dev""#]);
}

fn in_plans(c: &mut Complaints) {
    let later = scenes::edited(scenes::hosts(3), &[(1, "3.9.1", "4.0.0")]);
    let folder =
        on_disk([scenes::in_folder("old", scenes::hosts(3)), scenes::in_folder("new", later)].concat());
    let plan =
        |format| run::run(folder.path(), &["changes", "new", "--before", "old", "--format", format]).out;
    c.has(&plan("text"), &["Cluster vm*/compose.yml: 3 nodes"]);
    c.has(&plan("markdown"), &["Cluster `vm*/compose.yml`: 3 nodes"]);
}

fn in_options(c: &mut Complaints) {
    let folder = on_disk(scenes::dev_and_prod());
    let topic = "Topic: pay\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: \n\tTopic: pay\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1\n";
    run::write(folder.path(), "saved/topics.txt", topic);

    let with = |name: &str| run::run(folder.path(), &["show", "--state", &format!("{name}=saved")]);
    for name in ["dev", "dev/", "dev/kafka", "prod/inventory"] {
        c.equal(name, &0, &with(name).code);
    }
    c.equal("the same cluster", &with("dev/kafka").out, &with("dev").out);
    c.has(&with("test").err, &["there is no cluster `test`; use `dev` or `prod/inventory`"]);
}

fn filled_template(c: &mut Complaints) {
    let folder = on_disk(scenes::dev_and_prod());
    c.lacks(&run::run(folder.path(), &["show"]).out, &["What may differ"]);
}
