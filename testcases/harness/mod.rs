//! One module for each kind of test, and shared code.

mod accounted;
mod added_nodes;
mod adoption;
mod advice;
mod ansible;
mod answers;
mod applied_changes;
mod called_scripts;
mod case;
mod cases;
mod checkout;
mod child;
mod circles;
mod cli;
mod clients;
mod clusters;
mod compose;
mod corpus;
mod corruption;
mod docs;
mod elections;
mod exceptions;
mod file_edits;
mod fingerprints;
mod firewalls;
mod followed_plans;
mod formats;
mod gate;
mod handed_variables;
mod harmless;
mod harmless_additions;
mod hidden_variables;
mod hostile;
mod images;
mod imports;
mod invariants;
mod isolation;
mod kafka_steps;
mod last_node;
mod launch;
mod layers;
mod layouts;
mod library;
mod limits;
mod line_edits;
mod links;
mod logs;
mod lsp;
mod markers;
mod misleading_names;
mod moved_service;
mod names;
mod needs;
mod node_verdicts;
mod noise;
mod one_answer;
mod one_count;
mod order;
mod ordinary_commands;
mod outcome;
mod own_images;
mod own_output;
mod page;
mod pages;
mod pasted_commands;
mod pastes;
mod pipelines;
mod plain_values;
mod plan_names;
mod policies;
mod procedures;
pub(crate) mod progress;
mod project_names;
mod projects;
mod quoted_lines;
mod quoted_markers;
mod recorded;
mod recorded_states;
mod recoveries;
mod remarks;
mod render;
mod repairs;
mod repeated_edits;
mod reversed;
mod reviewed_edits;
mod rollouts;
mod run;
mod safety_nets;
pub(crate) mod sample;
mod saved_twins;
mod schemas;
pub(crate) mod scratch;
mod script_names;
mod secrets;
mod seeded_faults;
mod servers;
mod shell;
mod slips;
mod snapshot;
mod spares;
mod spellings;
mod stacks;
mod stages;
mod start_proof;
mod start_steps;
mod start_variables;
mod starts;
mod storage;
mod storage_tool;
mod subject;
mod summaries;
mod supply;
mod tolerance;
mod transformations;
mod unfollowed;
mod unread;
mod unrelated;
mod unused_files;
mod variable_loops;
mod verdict_first;
mod verdicts;
mod view;
mod waits;
mod whole_report;
mod with_state;
mod writing;

use libtest_mimic::Trial;

use outcome::trial;

/// The tests of this run.
pub(crate) fn trials() -> Vec<Trial> {
    let cases = case::all();
    let pages = page::all();
    let subjects = subject::all(&cases, &pages);

    let mut trials = vec![trial("discovery", discovery)];
    trials.extend(sample::trials());
    trials.extend(outcome::trials());
    trials.extend(exceptions::trials());
    trials.extend(isolation::trials());
    trials.extend(cases::trials(&cases, &subjects));
    trials.extend(pages::trials(&pages, &cases));
    trials.extend(ansible::trials());
    trials.extend(clients::trials());
    trials.extend(sample::of(clusters::trials()));
    trials.extend(verdicts::trials());
    trials.extend(elections::trials());
    trials.extend(sample::of(recorded_states::trials()));
    trials.extend(rollouts::trials());
    trials.extend(procedures::trials());
    trials.extend(sample::of(recoveries::trials()));
    trials.extend(sample::of(repairs::trials()));
    trials.extend(launch::trials());
    trials.extend(spellings::trials());
    trials.extend(start_proof::trials());
    trials.extend(reviewed_edits::trials());
    trials.extend(start_variables::trials());
    trials.extend(handed_variables::trials());
    trials.extend(whole_report::trials());
    trials.extend(sample::of(plain_values::trials()));
    trials.extend(sample::of(safety_nets::trials()));
    trials.extend(sample::of(stacks::trials()));
    trials.extend(ordinary_commands::trials(&cases));
    trials.extend(added_nodes::trials());
    trials.extend(gate::trials());
    trials.extend(stages::trials());
    trials.extend(project_names::trials());
    trials.extend(pasted_commands::trials(&cases));
    trials.extend(unfollowed::trials());
    trials.extend(names::trials());
    trials.extend(plan_names::trials(&cases));
    trials.extend(kafka_steps::trials());
    trials.extend(sample::of(applied_changes::trials()));
    trials.extend(line_edits::trials());
    trials.extend(sample::of(followed_plans::trials()));
    trials.extend(seeded_faults::trials());
    trials.extend(slips::trials());
    trials.extend(pastes::trials());
    trials.extend(answers::trials());
    trials.extend(firewalls::trials());
    trials.extend(servers::trials());
    trials.extend(node_verdicts::trials());
    trials.extend(images::trials());
    trials.extend(shell::trials());
    trials.extend(file_edits::trials());
    trials.extend(own_images::trials());
    trials.extend(start_steps::trials());
    trials.extend(storage::trials());
    trials.extend(logs::trials());
    trials.extend(quoted_lines::trials(&pages));
    trials.extend(tolerance::trials());
    trials.extend(summaries::trials(&subjects));
    trials.extend(variable_loops::trials());
    trials.extend(verdict_first::trials());
    trials.extend(invariants::trials());
    trials.extend(circles::trials());
    trials.extend(script_names::trials());
    trials.extend(spares::trials());
    trials.extend(layers::trials());
    trials.extend(checkout::trials());
    trials.extend(order::trials(&subjects));
    trials.extend(reversed::trials(&subjects));
    trials.extend(own_output::trials(&cases, &subjects));
    trials.extend(waits::trials(&subjects));
    trials.extend(repeated_edits::trials(&subjects));
    trials.extend(sample::of(called_scripts::trials()));
    trials.extend(sample::of(remarks::trials()));
    trials.extend(starts::trials(&cases));
    trials.extend(unrelated::trials(&subjects));
    trials.extend(sample::of(last_node::trials()));
    trials.extend(layouts::trials(&subjects));
    trials.extend(moved_service::trials(&subjects));
    trials.extend(unused_files::trials(&subjects));
    trials.extend(accounted::trials(&subjects));
    trials.extend(misleading_names::trials(&subjects));
    trials.extend(one_answer::trials(&subjects));
    trials.extend(one_count::trials(&subjects));
    trials.extend(hidden_variables::trials(&subjects));
    trials.extend(harmless_additions::trials(&subjects));
    trials.extend(saved_twins::trials(&subjects));
    trials.extend(noise::trials(&subjects));
    trials.extend(advice::trials(&subjects));
    trials.extend(schemas::trials(&subjects));
    trials.extend(formats::trials());
    trials.extend(sample::of(transformations::trials()));
    trials.extend(secrets::trials());
    trials.extend(sample::of(markers::trials()));
    trials.extend(quoted_markers::trials());
    trials.extend(harmless::trials());
    trials.extend(writing::trials());
    trials.extend(cli::trials());
    trials.extend(sample::of(with_state::trials()));
    trials.extend(library::trials());
    trials.extend(pipelines::trials());
    trials.extend(policies::trials());
    trials.extend(unread::trials());
    trials.extend(supply::trials());
    trials.extend(sample::of(limits::trials()));
    trials.extend(render::trials());
    trials.extend(lsp::trials());
    trials.extend(compose::trials());
    trials.extend(adoption::trials(&cases, &subjects));
    trials.extend(fingerprints::trials(&cases, &subjects));
    trials.extend(docs::trials());
    trials.extend(corpus::trials());
    trials.extend(hostile::trials(&subjects));
    sample::without_long(trials)
}

type Test = fn(&mut Complaints);

/// The complaints of a test, one per line, and the number of things that it has checked.
#[derive(Default)]
struct Complaints(Vec<String>, usize);

impl Complaints {
    fn add(&mut self, complaint: impl Into<String>) {
        self.check(false, || complaint.into());
    }

    /// Adds a complaint unless `ok`.
    fn check(&mut self, ok: bool, complaint: impl FnOnce() -> String) {
        self.1 += 1;
        if !ok {
            self.0.push(complaint());
        }
    }

    /// Adds a complaint for each of the `parts` that is not in `text`.
    fn has(&mut self, text: &str, parts: &[&str]) {
        for part in parts {
            self.check(text.contains(part), || format!("{part:?} is not in\n{text}"));
        }
    }

    /// Adds a complaint for each of the `parts` that is in `text`.
    fn lacks(&mut self, text: &str, parts: &[&str]) {
        for part in parts {
            self.check(!text.contains(part), || format!("{part:?} is in\n{text}"));
        }
    }

    /// Adds a complaint unless the two are equal.
    fn equal<T: PartialEq + std::fmt::Debug>(&mut self, what: &str, expected: &T, got: &T) {
        self.check(expected == got, || format!("{what}: expected {expected:?}, got {got:?}"));
    }

    fn has_checked(&self) -> bool {
        self.1 > 0
    }
}

/// A harness that finds nothing to run would always pass.
fn discovery(complaints: &mut Complaints) {
    let cases = case::all();
    complaints.check(!cases.is_empty(), || "no case.toml was found below testcases/".to_owned());
    let rules = engine::diagnostic::code::META.len();
    complaints.equal("pages below rules/", &rules, &page::all().len());
    for snapshot in case::files_named(&case::root().join("testcases"), "expected.snap") {
        let toml = snapshot.with_file_name("case.toml");
        complaints.check(toml.is_file(), || format!("{}: no case.toml beside it", snapshot.display()));
    }
}
