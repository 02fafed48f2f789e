//! Every case: the expected findings are there, in the right places, and there are no others. The rest is a
//! snapshot.

use std::collections::BTreeSet;
use std::fs;

use kraftlint::output::Format;
use libtest_mimic::Trial;
use serde_json::Value;

use super::case::{self, Case, Place};
use super::run;
use super::view::{self, View, text};
use super::{Complaints, snapshot, trial};

pub(super) fn trials(cases: &[Case]) -> Vec<Trial> {
    let one = |case: &Case| {
        let case = case.clone();
        trial(format!("cases::{}", case.name), move |complaints| found(&case, complaints))
    };
    cases.iter().map(one).collect()
}

fn found(case: &Case, complaints: &mut Complaints) {
    let ran = run::case(case, "json");
    let Some(json) = View::parse(&ran.out) else {
        complaints.add(format!("no JSON but {:?}, exit code {}, {}", ran.out, ran.code, ran.err));
        return;
    };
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
        complaints.check(stands(place, case, &json), || {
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
    complaints.equal("exit code", &case.exit.unwrap_or_else(|| exit_code(case, &json)), &ran.code);
    // The library must report the same for the same files in memory, if there is nothing outside them.
    let is_alone = !ran.out.contains("it is outside the folder being checked")
        && !case.has_settings()
        && !case.has_state()
        && !case.is_change();
    if let Some(files) = case.files().filter(|_| is_alone) {
        let (mut settings, roots) = case::settings(&case.args);
        settings.path_base = case.path_base();
        let (report, _) = engine::lint(&files, &roots, &settings);
        complaints.check(run::render(&report, Format::Json) == ran.out, || {
            "lint() over the files in memory and the program give different JSON".to_owned()
        });
    }
    if !complaints.0.is_empty() {
        complaints.add(format!("{}\n{}", case.about, json.list()));
        return;
    }
    snapshot::compare(case, &json, ran.code);
}

/// The exit code that the findings require.
fn exit_code(case: &Case, json: &View) -> i32 {
    let (settings, _) = case::settings(&case.args);
    let summary = |key: &str| json.0["summary"][key].as_u64().unwrap_or(0);
    let is_unread = |d: &serde_json::Value| d["code"] == "KL903" && d["severity"] == "info";
    if json.diagnostics().iter().all(is_unread) && summary("nodes") + summary("clients") == 0 {
        return 3;
    }
    let rank = |d: &Value| match text(&d["severity"]) {
        "error" => engine::diagnostic::Severity::Error,
        "warning" => engine::diagnostic::Severity::Warning,
        _ => engine::diagnostic::Severity::Info,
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
