//! Tests of one feature or situation, such as a command, a hook or a deploy script.
//!
//! A test here sets up its own files and states the expected result. If files and a `case.toml` are enough, add a case instead.

mod added_nodes;
mod adoption;
mod changed_passwords;
mod cli;
mod compose_commands;
mod copied_nodes;
mod data_locations;
mod deleting_commands;
mod dotenv_examples;
mod dynamic_quorum;
mod ephemeral_data;
mod fail_on;
mod fault_tolerance;
mod file_writes;
mod firewalls;
mod input_limits;
mod library;
mod linter_habits;
pub(super) mod lsp;
mod makefiles;
mod node_logins;
mod node_verdicts;
mod pipelines;
mod plain_values;
mod policies;
mod project_names;
mod render;
mod reviewed_edits;
mod safety_nets;
mod spare_server_files;
mod stages;
mod start_proof;
mod start_steps;
mod start_variables;
mod summaries;
mod supply;
mod swarm_stacks;
mod text_that_does_not_run;
mod topic_edits;
mod trial_overlays;
mod unfollowed_commands;
mod unknown_images;
mod unread_deployments;
mod variable_loops;
mod verdict_first;
mod whole_report;
mod with_state;

use libtest_mimic::Trial;

use crate::harness::support::case::Case;
use crate::harness::support::sample;
use crate::harness::support::subject::Subject;

pub(super) fn trials(cases: &[Case], subjects: &[Subject]) -> Vec<Trial> {
    let mut trials = Vec::new();
    trials.extend(dynamic_quorum::trials());
    trials.extend(compose_commands::trials());
    trials.extend(deleting_commands::trials());
    trials.extend(start_proof::trials());
    trials.extend(makefiles::trials());
    trials.extend(changed_passwords::trials());
    trials.extend(reviewed_edits::trials());
    trials.extend(start_variables::trials());
    trials.extend(whole_report::trials());
    trials.extend(sample::of(plain_values::trials()));
    trials.extend(sample::of(safety_nets::trials()));
    trials.extend(sample::of(swarm_stacks::trials()));
    trials.extend(trial_overlays::trials());
    trials.extend(added_nodes::trials());
    trials.extend(dotenv_examples::trials());
    trials.extend(unknown_images::trials());
    trials.extend(copied_nodes::trials());
    trials.extend(linter_habits::trials());
    trials.extend(node_logins::trials());
    trials.extend(text_that_does_not_run::trials());
    trials.extend(topic_edits::trials());
    trials.extend(fail_on::trials());
    trials.extend(data_locations::trials());
    trials.extend(ephemeral_data::trials());
    trials.extend(stages::trials());
    trials.extend(project_names::trials());
    trials.extend(unfollowed_commands::trials());
    trials.extend(firewalls::trials());
    trials.extend(node_verdicts::trials());
    trials.extend(start_steps::trials());
    trials.extend(sample::of(input_limits::trials()));
    trials.extend(fault_tolerance::trials());
    trials.extend(summaries::trials(subjects));
    trials.extend(variable_loops::trials());
    trials.extend(verdict_first::trials());
    trials.extend(spare_server_files::trials());
    trials.extend(file_writes::trials());
    trials.extend(cli::trials());
    trials.extend(sample::of(with_state::trials()));
    trials.extend(library::trials());
    trials.extend(pipelines::trials());
    trials.extend(policies::trials());
    trials.extend(unread_deployments::trials());
    trials.extend(supply::trials());
    trials.extend(render::trials());
    trials.extend(lsp::trials());
    trials.extend(adoption::trials(cases, subjects));
    trials
}
