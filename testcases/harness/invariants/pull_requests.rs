//! A pull request never passes what the main branch will fail: if the old files pass a plain check and the new ones fail
//! it, a comparison of the two fails too. That also holds next to an unrelated cluster.

use std::path::Path;

use libtest_mimic::Trial;

use crate::harness::support::case::Case;
use crate::harness::support::{Complaints, run, sample, scratch, trial};

/// A node for development. It has no volume, so a comparison has to work out which nodes restart.
pub(crate) const UNRELATED_CLUSTER: &str = "services:
  sandbox:
    image: apache/kafka:4.1.0
    environment:
      KAFKA_NODE_ID: 77
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 77@sandbox:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://sandbox:9092
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
";

pub(super) fn trials(cases: &[Case]) -> Vec<Trial> {
    let mut tests = Vec::new();
    for case in cases {
        let has_two_revisions = case.args == ["--before", "before", "after"];
        if has_two_revisions || (case.args.is_empty() && !case.clean) {
            let case = case.clone();
            let test = if has_two_revisions { edit_and_revert } else { add_and_break };
            tests.push((case.name.clone(), move |c: &mut Complaints| test(&case, c)));
        }
    }
    let mut trials = sample::of_invariant("pull_requests", tests);
    trials.push(trial("pull_requests::a problem in the copies from running nodes", saved_copies));
    trials.push(trial("pull_requests::a new project whose script overrides a value", overridden_value));
    trials
}

fn saved_copies(c: &mut Complaints) {
    let folder = scratch::new_folder();
    for (side, last_id) in [("before", 3), ("after", 2)] {
        for (host, id) in [(1, 1), (2, 2), (3, last_id)] {
            let settings = format!(
                "node.id={id}\nprocess.roles=broker,controller\ncontroller.listener.names=CONTROLLER\n\
                 listeners=PLAINTEXT://10.3.0.{host}:9092,CONTROLLER://10.3.0.{host}:9093\nlog.dirs=/srv/kafka\n\
                 controller.quorum.voters=1@10.3.0.1:9093,2@10.3.0.2:9093,3@10.3.0.3:9093\n"
            );
            run::write(
                folder.path(),
                format!("{side}/prod/kraftlint-nodes/oak{host}/server.properties"),
                settings,
            );
        }
    }
    compare_with_and_without_neighbour(folder.path(), c);
}

fn overridden_value(c: &mut Complaints) {
    let folder = scratch::new_folder();
    let compose = UNRELATED_CLUSTER.replace("sandbox", "shop").replace("FACTOR: 1", "FACTOR: ${REPLICAS}");
    run::write(folder.path(), "before/README.md", "No cluster yet.");
    run::write(folder.path(), "after/shop/compose.yml", compose);
    run::write(folder.path(), "after/shop/.env", "REPLICAS=3");
    run::write(folder.path(), "after/shop/deploy.sh", "REPLICAS=1 docker compose up -d");
    compare_with_and_without_neighbour(folder.path(), c);
}

/// Compares the two revisions of a case in both directions.
fn edit_and_revert(case: &Case, c: &mut Complaints) {
    compare_with_and_without_neighbour(case.on_disk(), c);
}

/// Compares the files of a case with the result of their fixes if that passes, or else with no files at all.
fn add_and_break(case: &Case, c: &mut Complaints) {
    let folder = scratch::new_folder();
    let [before, after] = ["before", "after"].map(|side| folder.path().join(side));
    scratch::copy_folder(case.on_disk(), &before);
    scratch::copy_folder(case.on_disk(), &after);
    if exit_code(folder.path(), &["--fix", "--unsafe-fixes", "before"]) != 0 {
        std::fs::remove_dir_all(&before).unwrap();
        std::fs::create_dir(&before).unwrap();
    }
    compare_with_and_without_neighbour(folder.path(), c);
}

fn compare_with_and_without_neighbour(folder: &Path, c: &mut Complaints) {
    if !compare(folder, "alone", c) {
        return;
    }
    for side in ["before", "after"] {
        run::write(folder, format!("{side}/sandbox/compose.yml"), UNRELATED_CLUSTER);
    }
    compare(folder, "next to an unrelated cluster", c);
}

/// Checks the invariant on the folders `before` and `after`, in either order. Returns `false` unless exactly one fails.
fn compare(folder: &Path, circumstance: &str, c: &mut Complaints) -> bool {
    let (passing, failing) = match ["before", "after"].map(|side| exit_code(folder, &[side])) {
        [0, 1] => ("before", "after"),
        [1, 0] => ("after", "before"),
        _ => return false,
    };
    let code = exit_code(folder, &["--before", passing, failing]);
    c.equal(&format!("from {passing} to {failing}, {circumstance}"), &1, &code);
    true
}

/// A half-finished upgrade (KL508) is left out, because it also passes on the main branch, with `--tracked`.
fn exit_code(folder: &Path, args: &[&str]) -> i32 {
    let options = ["--isolated", "--allow-empty", "--quiet", "--format=concise", "--ignore=KL508"];
    run::run(folder, &[&options, args].concat()).code
}
