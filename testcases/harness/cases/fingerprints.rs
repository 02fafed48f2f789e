//! Users' baselines know findings by their fingerprints, so a finding must keep its own. `testcases/fingerprints.tsv` has those of
//! the cases. Findings may come and go, but none may come back under a new fingerprint.
//!
//! `UPDATE_DOCS=1` adds new cases to the file. It never changes a line: if you change the files of a case, delete its line.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;

use kraftlint_checks::report::Report;
use libtest_mimic::Trial;

use crate::harness::support::case::{self, Case};
use crate::harness::support::subject::Subject;
use crate::harness::support::{Complaints, generated_docs, trial};

pub(super) fn trials(cases: &[Case], subjects: &[Subject]) -> Vec<Trial> {
    let (cases, subjects) = (cases.to_vec(), subjects.to_vec());
    vec![trial("docs::fingerprints", move |complaints| are_kept(&cases, &subjects, complaints))]
}

fn are_kept(cases: &[Case], subjects: &[Subject], complaints: &mut Complaints) {
    let path = case::root().join("testcases/fingerprints.tsv");
    let text = fs::read_to_string(&path).unwrap();
    let recorded: BTreeMap<&str, &str> = text.lines().filter_map(|line| line.split_once('\t')).collect();
    let subjects: BTreeMap<&str, &Subject> = subjects.iter().map(|s| (s.name.as_str(), s)).collect();

    let mut lines = String::new();
    for case in cases {
        let found = match subjects.get(case.name.as_str()) {
            Some(subject) if !case.has_settings() && !case.has_state() => fingerprints(subject.report()),
            _ => BTreeSet::new(),
        };
        let now = found.iter().cloned().collect::<Vec<_>>().join(" ");
        let line = recorded.get(case.name.as_str()).copied().unwrap_or(&now);

        let before: BTreeSet<String> = line.split_whitespace().map(str::to_owned).collect();
        for lost in before.difference(&found) {
            let rule = lost.trim_end_matches(|c| c != ':');
            if let Some(new) = found.difference(&before).find(|new| new.starts_with(rule)) {
                complaints.add(format!("{}: {lost} is now {new}, which no baseline knows", case.name));
            }
        }
        if !line.is_empty() {
            lines.extend([&case.name, "\t", line, "\n"]);
        }
    }

    if generated_docs::is_update() {
        fs::write(&path, lines).unwrap();
    }
}

/// `KL101:…` for each finding, as if the case's folder were the whole project.
fn fingerprints(report: &Report) -> BTreeSet<String> {
    report.diagnostics.iter().map(|d| format!("{}:{:016x}", d.code.id(), d.fingerprint)).collect()
}
