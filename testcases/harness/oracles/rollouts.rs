//! What became of real clusters with data when their files changed (`oracle/kafka/boot`) matches the findings: a step that did harm has an
//! error or a warning, and one that did none has no error.

use std::fmt::Write as _;

use kraftlint_checks::Revision;
use kraftlint_checks::diagnostic::Severity;
use kraftlint_checks::settings::Settings;
use kraftlint_knowledge::kafka::version::VersionSet;
use kraftlint_reading::source::MemoryFiles;
use libtest_mimic::Trial;
use serde_json::Value;

use super::recorded;
use crate::harness::support::view::text;
use crate::harness::support::{Complaints, case, run, trial};

pub(super) fn trials() -> Vec<Trial> {
    vec![trial("rollouts::recorded changes", replay)]
}

fn replay(complaints: &mut Complaints) {
    let mut table = String::new();
    for case in recorded::cases("changes") {
        let mut before = lint(None, &case);
        for (step, number) in case["steps"].as_array().unwrap().iter().zip(1..) {
            let now = lint(Some(&before), step);
            let found = Vec::from_iter(now.report.diagnostics.iter().filter(|d| d.code.is_about_change()));
            let worst = found.iter().map(|d| d.severity).max();
            let mut listed =
                Vec::from_iter(found.iter().map(|d| format!(" {} {}", d.severity.name(), d.code.id())));
            listed.dedup();
            let (name, outcome) = (text(&case["name"]), &step["outcome"]);
            let line = format!("{name} {number}: {}:{}", text(&outcome["what"]), listed.concat());
            let is_right = if outcome["works"] == true {
                worst < Some(Severity::Error)
            } else {
                worst >= Some(Severity::Warning)
            };
            complaints.check(is_right, || line.clone());
            writeln!(table, "{line}").unwrap();
            // What follows is done to a broken cluster.
            if outcome["works"] != true {
                break;
            }
            before = now;
        }
    }
    run::snapshots_in(&case::root().join("testcases/harness/oracles/snapshots"))
        .bind(|| insta::assert_snapshot!("rollouts", table));
}

fn lint(before: Option<&Revision>, state: &Value) -> Revision {
    let mut files = MemoryFiles::default();
    for (path, content) in state["files"].as_object().unwrap() {
        files.insert(path, text(content).as_bytes().to_vec());
    }
    let settings =
        Settings { kafka_version: Some(VersionSet::parse(text(&state["release"]))), ..Settings::new() };
    kraftlint_engine::lint_since(before, &files, &[".".to_owned()], &settings)
}
