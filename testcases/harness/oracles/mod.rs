//! Tests that compare kraftlint with the real programs: Kafka, Compose, Kubernetes, Ansible, bash and the images.
//!
//! Most replay the recordings in `testcases/oracle/`, which the scripts in `oracle/` make. The `shell::` tests run bash.

mod ansible;
pub(super) mod applied_changes;
mod booted_clusters;
mod client_configs;
mod cluster_logs;
mod compose;
mod compose_projects;
mod followed_plans;
mod handed_variables;
mod image_entrypoints;
mod kafka_steps;
mod line_edits;
mod own_images;
mod procedures;
mod recorded;
mod recorded_states;
mod recoveries;
mod repairs;
mod rollouts;
mod server_configs;
mod shell;
mod shell_file_edits;
mod storage;
mod storage_tool;
mod verdicts;

use libtest_mimic::Trial;

use crate::harness::support::sample;

pub(super) fn trials() -> Vec<Trial> {
    let mut trials = Vec::new();
    trials.extend(ansible::trials());
    trials.extend(client_configs::trials());
    trials.extend(sample::of(booted_clusters::trials()));
    trials.extend(verdicts::trials());
    trials.extend(sample::of(recorded_states::trials()));
    trials.extend(rollouts::trials());
    trials.extend(procedures::trials());
    trials.extend(kafka_steps::trials());
    trials.extend(sample::of(recoveries::trials()));
    trials.extend(sample::of(repairs::trials()));
    trials.extend(handed_variables::trials());
    trials.extend(sample::of(applied_changes::trials()));
    trials.extend(line_edits::trials());
    trials.extend(sample::of(followed_plans::trials()));
    trials.extend(server_configs::trials());
    trials.extend(image_entrypoints::trials());
    trials.extend(shell::trials());
    trials.extend(shell_file_edits::trials());
    trials.extend(own_images::trials());
    trials.extend(storage::trials());
    trials.extend(cluster_logs::trials());
    trials.extend(compose::trials());
    trials
}
