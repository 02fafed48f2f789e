//! What kraftlint writes changes no finding: a run passes with the baseline that was just created, and a baseline or a saved
//! report that is in the folder does not make the files that it names count as used.

use kraftlint_reading::source::path;
use libtest_mimic::Trial;
use serde_json::Value;

use crate::harness::support::case::Case;
use crate::harness::support::invariant::{findings, invariant, same};
use crate::harness::support::subject::Subject;
use crate::harness::support::{Complaints, run, sample};

const BASELINE: &str = "kraftlint-baseline.json";

pub(super) fn trials(cases: &[Case], subjects: &[Subject]) -> Vec<Trial> {
    let of_case = |case: &Case| {
        let case = case.clone();
        (case.name.clone(), move |c: &mut Complaints| new_baseline(&case.in_repository(), c))
    };
    let plain = cases.iter().filter(|case| !case.is_change());

    let mut trials = invariant("saved_reports", saved_reports, subjects);
    trials.extend(sample::of_invariant("new_baseline", plain.map(of_case)));
    trials
}

/// Each format is saved under names that suggest a script, a manifest and notes.
fn saved_reports(subject: &Subject, c: &mut Complaints) {
    let mut files = (*subject.files).clone();
    let root =
        subject.roots.first().filter(|root| !path::file_name(root).contains('.')).map_or("", String::as_str);
    for (name, format) in run::FORMATS {
        let report = run::render(subject.report(), format);
        for ending in ["", ".json", ".txt", ".md"] {
            files.insert(&path::join(root, &format!("kraftlint-{name}{ending}")), report.as_str());
        }
    }
    same(
        "beside its reports",
        &findings(subject.report(), true),
        &findings(&subject.lint_files(&files), true),
        c,
    );
}

fn new_baseline(case: &Case, c: &mut Complaints) {
    let kraftlint = |first: &[&str]| {
        let mut args = first.to_vec();
        args.extend((!case.has_settings()).then_some("--isolated"));
        args.extend(case.args.iter().map(String::as_str));
        run::run(case.on_disk(), &args)
    };
    let diagnostics = || {
        let report: Option<Value> = serde_json::from_str(&kraftlint(&["--format", "json"]).out).ok();
        report.map(|report| report["diagnostics"].to_string())
    };

    // A run that is refused has nothing to put into a baseline.
    let Some(before) = diagnostics() else { return };
    if kraftlint(&["baseline", "create"]).code != 0 {
        return;
    }
    c.equal("the findings beside the baseline", &Some(before), &diagnostics());

    // If no node or client could be read, hiding the findings leaves a run that has checked nothing. That never passes.
    let ran = kraftlint(&["--baseline", BASELINE, "--format", "json"]);
    let report: Value = serde_json::from_str(&ran.out).unwrap_or_default();
    let is_empty = ran.code == 3 && report["summary"]["nodes"] == 0;
    c.check(ran.code == 0 || is_empty, || format!("fails with its new baseline:\n{}{}", ran.out, ran.err));
}
