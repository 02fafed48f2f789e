//! Every case: the expected findings are there, in the right places, and there are no others. The rest is a
//! snapshot.
//!
//! Starting the program takes several times as long as checking a case. So most cases run in memory, and the invariant `program::` shows
//! that the program prints the same.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;

use kraftlint::for_tests;
use kraftlint::output::{Format, Options};
use kraftlint_checks::report::Report;
use libtest_mimic::Trial;
use serde_json::Value;

use crate::harness::snapshot;
use crate::harness::support::case::{self, Case, Place};
use crate::harness::support::subject::Subject;
use crate::harness::support::view::{self, View, text};
use crate::harness::support::{Complaints, run, sample, trial};

pub(super) fn trials(cases: &[Case], subjects: &[Subject]) -> Vec<Trial> {
    let subjects = BTreeMap::from_iter(subjects.iter().map(|subject| (&subject.name, subject)));

    let (mut trials, mut comparisons) = (Vec::new(), Vec::new());
    for case in cases {
        let (name, own) = (format!("cases::{}", case.name), case.clone());
        if let Some(&subject) = subjects.get(&case.name)
            && !needs_program(case)
        {
            let (subject, case) = (subject.clone(), case.clone());
            trials.push(trial(name, move |c| in_memory(&own, subject.report(), c)));
            comparisons.push(trial(format!("program::{}", case.name), move |c| by_program(&case, c)));
        } else {
            trials.push(trial(name, move |c| by_program(&own, c)));
        }
    }

    trials.extend(sample::of(comparisons));
    trials
}

/// True if the case has options that the library lacks, or expects the summary or an exit code of its own.
fn needs_program(case: &Case) -> bool {
    !has_library_options(case) || case.rule.is_none() || case.exit.is_some()
}

fn has_library_options(case: &Case) -> bool {
    !case.has_settings() && !case.has_state() && !case.is_change()
}

fn in_memory(case: &Case, report: &Report, complaints: &mut Complaints) {
    let json = View::parse(&run::render(report, Format::Json)).expect("JSON");
    let terminal = || {
        let findings = run::render(report, Format::Full);
        if report.nothing_found() {
            return findings;
        }
        findings + &for_tests::closing(report, &Options::default(), None)
    };
    judge(case, &json, terminal, complaints);
}

fn by_program(case: &Case, complaints: &mut Complaints) {
    let ran = run::case(case, "json");
    let Some(json) = View::parse(&ran.out) else {
        complaints.add(format!("no JSON but {:?}, exit code {}, {}", ran.out, ran.code, ran.err));
        return;
    };
    complaints.equal("exit code", &exit_code(case, &json), &ran.code);

    // The library must report the same for the same files in memory, if there is nothing outside them.
    let is_alone = has_library_options(case) && !ran.out.contains("outside the folder being checked");
    if is_alone && let Some(files) = case.files() {
        let (mut settings, roots) = case::settings(&case.args);
        settings.path_base = case.path_base();
        let (report, _) = kraftlint_engine::lint(&files, &roots, &settings);
        let bare = without_arguments(&ran.out);
        complaints.check(run::render(&report, Format::Json) == bare, || {
            "lint() over the files in memory and the program give different JSON".to_owned()
        });
        // The snapshot has the words of the library.
        if bare != ran.out && !needs_program(case) {
            return;
        }
    }

    judge(case, &json, || terminal(case), complaints);
}

/// Only the program knows the arguments for a command in a help.
fn without_arguments(json: &str) -> String {
    let parts = json
        .split('`')
        .map(|part| if part.starts_with("kraftlint changes ") { "kraftlint changes" } else { part });
    Vec::from_iter(parts).join("`")
}

fn terminal(case: &Case) -> String {
    let mut case = case.clone();
    case.args.insert(0, "--hints".to_owned());
    let ran = run::case(&case, "full");
    ran.out + &ran.err
}

/// Compares the result with `case.toml` and the snapshot. `terminal` gives the text for people, with the hints.
fn judge(case: &Case, json: &View, terminal: impl FnOnce() -> String, complaints: &mut Complaints) {
    let set = |severity: &str, expected: &BTreeSet<String>, complaints: &mut Complaints| {
        complaints.equal(&format!("codes of severity {severity}"), expected, &json.codes(severity));
    };
    set("error", &case.errors, complaints);
    for (severity, expected) in [("warning", &case.warnings), ("info", &case.infos)] {
        if let Some(expected) = expected {
            set(severity, expected, complaints);
        }
    }
    for place in &case.places {
        complaints.check(stands(place, case, json), || {
            let (line, text) = (place.line, place.text.as_deref().unwrap_or("(any)"));
            format!("no label of {} at {}:{line} over {text}", place.code, place.path)
        });
    }
    let summary = &json.0["summary"];
    for (key, expected) in [("clusters", case.clusters), ("nodes", case.nodes)] {
        if expected.is_some() {
            complaints.equal(key, &expected, &summary[key].as_u64());
        }
    }
    if let Some(rule) = case.rule {
        let has = json.has(rule.id());
        complaints.check(has != case.clean, || {
            format!("{} must {}be found", rule.id(), if case.clean { "not " } else { "" })
        });
    } else {
        complaints.check(!case.clean, || "`clean` means nothing outside of a rule's folder".to_owned());
    }
    if !complaints.0.is_empty() {
        name_what_hides(case, json, complaints);
        complaints.add(format!("{}\n{}", case.about, json.list()));
        return;
    }
    snapshot::compare(case, json, terminal, exit_code(case, json));
}

/// A rule that is not selected hides nothing, so the selection shows why an expected finding is missing.
fn name_what_hides(case: &Case, json: &View, complaints: &mut Complaints) {
    let own = case.rule.filter(|_| !case.clean).map(|rule| rule.id().to_owned());
    let milder = case.warnings.iter().chain(&case.infos).flatten();
    let expected = BTreeSet::from_iter(case.errors.iter().chain(milder).chain(&own));

    for missing in expected.into_iter().filter(|code| !json.has(code)) {
        if !is_found_beside(case, missing, missing) {
            continue;
        }
        let mut causes =
            BTreeSet::from_iter(json.diagnostics().iter().filter_map(|one| one["code"].as_str()));
        causes.retain(|cause| !is_found_beside(case, missing, cause));
        complaints.add(format!("{missing} is found, but hidden by {causes:?}"));
    }
}

fn is_found_beside(case: &Case, rule: &str, other: &str) -> bool {
    let mut case = case.clone();
    case.args.insert(0, format!("--select={rule},{other}"));
    View::parse(&run::case(&case, "json").out).is_some_and(|json| json.has(rule))
}

/// The exit code that the case or its findings require.
fn exit_code(case: &Case, json: &View) -> i32 {
    if let Some(code) = case.exit {
        return code;
    }

    let (settings, _) = case::settings(&case.args);
    let summary = |key: &str| json.0["summary"][key].as_u64().unwrap_or(0);
    let is_unread = |d: &serde_json::Value| d["code"] == "KL903" && d["severity"] == "info";
    if json.diagnostics().iter().all(is_unread) && summary("nodes") + summary("clients") == 0 {
        return 3;
    }
    let rank = |d: &Value| match text(&d["severity"]) {
        "error" => kraftlint_checks::diagnostic::Severity::Error,
        "warning" => kraftlint_checks::diagnostic::Severity::Warning,
        _ => kraftlint_checks::diagnostic::Severity::Info,
    };
    i32::from(settings.fail_on.is_some_and(|least| json.diagnostics().iter().any(|d| rank(d) >= least)))
}

/// Does a finding with that code have a label at this place?
fn stands(place: &Place, case: &Case, json: &View) -> bool {
    let bytes = fs::read(case.folder.join(&place.path)).unwrap_or_default();
    let labels = json.diagnostics().iter().filter(|d| d["code"] == place.code.as_str());
    labels.flat_map(|d| d["labels"].as_array()).flatten().any(|label| {
        let range = view::offset(&label["start"])..view::offset(&label["end"]);
        let covered = bytes.get(range).unwrap_or_default();
        // Text that is not UTF-8 is shown as ISO-8859-1.
        let covered: String = match std::str::from_utf8(&bytes) {
            Ok(_) => String::from_utf8_lossy(covered).into_owned(),
            Err(_) => covered.iter().map(|b| char::from(*b)).collect(),
        };
        let first = label["line"].as_u64().unwrap_or(0);
        let last = label["end_line"].as_u64().unwrap_or(0);
        text(&label["file"]) == place.path
            && (first..=last).contains(&place.line)
            && place.text.as_ref().is_none_or(|t| covered.contains(t.as_str()))
    })
}
