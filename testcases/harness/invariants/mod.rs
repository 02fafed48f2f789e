//! Properties that must hold for every input, such as "a comment changes no finding", and for the repository's own source code.
//!
//! A test here checks one property on all cases, or on many generated inputs. The top of each file states the property.

mod accounted_lines;
mod advice;
pub(super) mod answers;
mod called_scripts;
mod command_spellings;
mod consistent_counts;
mod consistent_verdicts;
mod corruption;
mod encodings;
mod escaped_output;
mod file_layouts;
mod file_order;
mod harmless_additions;
mod hidden_variables;
mod hostile_input;
mod import_cycles;
mod imports;
mod irrelevant_text;
mod isolation;
mod last_node;
mod layers;
mod misleading_names;
mod moved_service;
mod ordinary_commands;
mod output_schemas;
mod own_output;
mod pasted_commands;
pub(super) mod pastes;
mod plan_names;
mod plan_waits;
mod portable_checkout;
pub(super) mod pull_requests;
mod repeated_edits;
mod reversed_nodes;
mod saved_twins;
mod script_names;
mod secret_markers;
mod secrets;
mod secrets_from_tools;
mod secrets_in_remarks;
mod seeded_faults;
mod service_names;
mod slips;
mod source_code;
pub(super) mod transformations;
mod unrelated_content;
mod unused_files;
mod working_directory;

use libtest_mimic::Trial;

use crate::harness::support::case::Case;
use crate::harness::support::sample;
use crate::harness::support::subject::Subject;

pub(super) fn trials(cases: &[Case], subjects: &[Subject]) -> Vec<Trial> {
    let mut trials = Vec::new();
    trials.extend(isolation::trials());
    trials.extend(command_spellings::trials());
    trials.extend(ordinary_commands::trials(cases));
    trials.extend(pasted_commands::trials(cases));
    trials.extend(service_names::trials());
    trials.extend(plan_names::trials(cases));
    trials.extend(seeded_faults::trials());
    trials.extend(slips::trials());
    trials.extend(pastes::trials());
    trials.extend(answers::trials());
    trials.extend(source_code::trials());
    trials.extend(import_cycles::trials());
    trials.extend(script_names::trials());
    trials.extend(layers::trials());
    trials.extend(portable_checkout::trials());
    trials.extend(file_order::trials(subjects));
    trials.extend(reversed_nodes::trials(subjects));
    trials.extend(own_output::trials(cases, subjects));
    trials.extend(pull_requests::trials(cases));
    trials.extend(plan_waits::trials(subjects));
    trials.extend(repeated_edits::trials(subjects));
    trials.extend(sample::of(called_scripts::trials()));
    trials.extend(sample::of(secrets_in_remarks::trials()));
    trials.extend(working_directory::trials(cases));
    trials.extend(unrelated_content::trials(subjects));
    trials.extend(sample::of(last_node::trials()));
    trials.extend(file_layouts::trials(subjects));
    trials.extend(moved_service::trials(subjects));
    trials.extend(unused_files::trials(subjects));
    trials.extend(accounted_lines::trials(subjects));
    trials.extend(misleading_names::trials(subjects));
    trials.extend(consistent_verdicts::trials(subjects));
    trials.extend(consistent_counts::trials(subjects));
    trials.extend(hidden_variables::trials(subjects));
    trials.extend(harmless_additions::trials(subjects));
    trials.extend(saved_twins::trials(subjects));
    trials.extend(irrelevant_text::trials(subjects));
    trials.extend(encodings::trials(subjects));
    trials.extend(advice::trials(subjects));
    trials.extend(output_schemas::trials(subjects));
    trials.extend(sample::of(transformations::trials()));
    trials.extend(secrets::trials());
    trials.extend(sample::of(secret_markers::trials()));
    trials.extend(secrets_from_tools::trials());
    trials.extend(escaped_output::trials());
    trials.extend(hostile_input::trials(subjects));
    trials
}
