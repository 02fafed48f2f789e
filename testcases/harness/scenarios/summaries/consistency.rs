//! A summary contradicts neither itself nor the findings above it.

use std::fs;

use kraftlint::output::Options;
use kraftlint_checks::diagnostic::Severity;
use libtest_mimic::Trial;

use super::{closing, lint, on_disk, scenes};
use crate::harness::support::invariant::invariant;
use crate::harness::support::subject::Subject;
use crate::harness::support::{Complaints, case, run, trial};

pub(super) fn trials(subjects: &[Subject]) -> Vec<Trial> {
    let mut trials = invariant("consistent_summary", is_consistent, subjects);
    trials.extend([
        trial("summaries::only a run that passes says so", hint_that_fails),
        trial("summaries::a variable that no check needs is only a hint", unneeded_variable),
        trial("summaries::the path of a missing file shows no secret", secret_in_path),
        trial("summaries::each cluster gets its own folder for saved nodes", own_folders),
        trial("summaries::the page of KL903 has each kind of gap", kinds_on_page),
    ]);
    trials
}

fn is_consistent(subject: &Subject, c: &mut Complaints) {
    let report = subject.report();
    let text = closing(report, &Options { width: 5000, unicode: false, ..Options::default() });
    let has_mark = |mark: &str| text.lines().any(|line| line.split_whitespace().next() == Some(mark));
    let has_finding = |least| report.diagnostics.iter().any(|finding| finding.severity >= least);
    let mut require = |holds: bool, rule: &str| c.check(holds, || format!("{rule}:\n{text}"));

    require(!has_mark("FAIL") || has_finding(Severity::Error), "FAIL needs an error");
    require(!has_mark("WARN") || has_finding(Severity::Warning), "WARN needs a warning");
    require(!text.contains(", and if "), "a verdict has at most one condition");

    let is_open = ["FAIL", "WARN", "note", "?", "help:", "Incomplete:"].into_iter().any(has_mark);
    require(!is_open || !text.contains("problems found"), "only a complete run has no problems");
    let ends_incomplete = text.lines().last().is_some_and(|line| line.starts_with("Incomplete: "));
    require(!has_mark("help:") || ends_incomplete, "an entry makes the run incomplete");

    for finding in &report.diagnostics {
        require(!text.contains(&format!("{} (", finding.code.name())), "a rule's name explains nothing");
    }
}

fn hint_that_fails(c: &mut Complaints) {
    let folder = on_disk(scenes::edited(scenes::hosts(3), &[(3, "ID: 3", "ID: 2")]));
    run::write(folder.path(), "kraftlint.toml", "[severity]\nKL101 = \"info\"\n");

    let ran = run::run(folder.path(), &["."]);
    c.equal("exit code", &0, &ran.code);
    c.has(&ran.err, &["note", "KL101, hint)", "only a hint, so the run passes"]);
    c.lacks(&ran.err, &["FAIL", "WARN"]);

    let ran = run::run(folder.path(), &["--fail-on", "info"]);
    c.equal("exit code with --fail-on info", &1, &ran.code);
    c.lacks(&ran.err, &["the run passes"]);
}

fn unneeded_variable(c: &mut Complaints) {
    let rack = "ID: 2\n      KAFKA_BROKER_RACK: ${RACK}";
    let text = closing(
        &lint(&scenes::edited(scenes::hosts(3), &[(2, "ID: 2", rack)])),
        &Options { hints: false, ..Options::default() },
    );
    c.has(&text, &["No problems found", "Add --hints"]);
    c.lacks(&text, &["RACK"]);
}

fn secret_in_path(c: &mut Complaints) {
    let folder = on_disk(vec![]);
    run::write(folder.path(), ".env", "DB_PASSWORD=Tulip8xQ2v\n");
    let service = "services:\n  kafka:\n    image: apache/kafka:4.1.0\n    env_file: ${DB_PASSWORD}.env\n";
    run::write(folder.path(), "compose.yml", service);
    for format in ["full", "json", "markdown", "html"] {
        let ran = run::run(folder.path(), &["--format", format]);
        c.lacks(&(ran.out + &ran.err), &["Tulip8xQ2v"]);
    }
}

/// Saved nodes in the folder above both clusters would stand in for both.
fn own_folders(c: &mut Complaints) {
    let folder = on_disk(vec![]);
    let service =
        "services:\n  kafka:\n    image: acme/kafka:2\n    environment: {KAFKA_PROCESS_ROLES: broker}\n";
    for stage in ["dev", "prod"] {
        run::write(folder.path(), format!("{stage}/compose.yml"), service);
    }
    let said = Vec::from_iter(run::run(folder.path(), &["."]).err.split_whitespace()).join(" ");
    c.has(&said, &["dev/kraftlint-nodes/kafka/", "Each other cluster needs its own folder."]);
}

/// The last line of an incomplete run sends the reader to that page.
fn kinds_on_page(c: &mut Complaints) {
    let read = |file| fs::read_to_string(case::root().join(file)).unwrap();
    let (code, page) =
        (read("crates/checks/src/base/diagnostic/gap/wording.rs"), read("rules/KL903-partly-seen.md"));
    let calls = code.split("words(").skip(1).filter_map(|rest| rest.trim_start().strip_prefix('"'));
    let titles = Vec::from_iter(calls.filter_map(|rest| rest.split('"').next()));

    c.check(titles.len() > 40, || format!("only {} titles were found", titles.len()));
    c.has(&page, &titles);
}
