//! What became of small real clusters (`oracle/kafka/boot`) matches the findings, release by release: the fault of
//! a cluster that failed is found in the right file, and one that worked has no errors.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use super::recorded;
use crate::harness::support::view::text;
use crate::harness::support::{Complaints, generated_docs, trial};
use kraftlint_checks::diagnostic::Severity;
use kraftlint_checks::report::{Forms, Report};
use kraftlint_checks::settings::{Detail, Settings};
use kraftlint_knowledge::kafka::version::VersionSet;
use kraftlint_reading::source::MemoryFiles;
use libtest_mimic::Trial;
use serde_json::Value;

pub(super) fn trials() -> Vec<Trial> {
    let mut trials = vec![trial("clusters::parity page", page)];
    trials.extend(
        recorded::cases("clusters").into_iter().map(|case| {
            trial(format!("clusters::{}", text(&case["name"])), move |found| replay(&case, found))
        }),
    );
    trials
}

fn replay(case: &Value, complaints: &mut Complaints) {
    let unseen = case.get("unseen").is_some();
    for (release, outcome) in case["outcomes"].as_object().unwrap() {
        let works = outcome["works"] == true;
        for (is_whole, report) in lint(case, release) {
            verdict(&report, outcome, unseen, complaints);
            let errors = report.diagnostics.iter().any(|d| d.severity == Severity::Error);
            let fault = text(&case["fault"]);
            let wrong = match works {
                true if errors => "works, but there are errors".to_owned(),
                false if !unseen && !finds(&report, fault, is_whole) => {
                    format!("fails, but `{fault}` is not found: {outcome}")
                }
                _ => continue,
            };
            complaints.add(format!("{release}: {wrong}\n{}", list(&report)));
        }
    }
}

/// What `show` says first agrees with what the nodes did.
fn verdict(report: &Report, outcome: &Value, unseen: bool, complaints: &mut Complaints) {
    let states = || outcome["nodes"].as_object().unwrap().values().map(text);
    let all_ran = states().all(|state| matches!(state, "runs" | "switched off"));
    let has_broker = outcome["clients"]["any client"] != "no broker runs";
    for formation in report.clusters.iter().filter_map(|cluster| cluster.formation.as_ref()) {
        let is_right = match formation.forms {
            Forms::Yes => all_ran || unseen,
            Forms::NotFully => !all_ran,
            Forms::No => !has_broker,
            Forms::Unknown => true,
        };
        complaints.check(is_right, || format!("{} But: {outcome}\n{}", formation.summary, list(report)));
    }
}

/// As a user would run it, and also with `--one-cluster`, because all nodes are here.
pub(super) fn lint(case: &Value, release: &str) -> Vec<(bool, Report)> {
    let mut files = MemoryFiles::default();
    let texts = case["files"].as_object().unwrap();
    for (path, content) in texts {
        files.insert(path, text(content).as_bytes().to_vec());
    }
    let has =
        |part: &str| texts.iter().any(|(path, content)| path.contains(part) || text(content).contains(part));
    let mut settings = Settings { detail: Detail::Settings, ..Settings::new() };
    // Paths in scripts name the release of a machine.
    settings.kafka_version = (!has("/opt/kafka_")).then(|| VersionSet::parse(release));
    // The recorder writes in a transaction, which no file shows. In production, kraftlint assumes that somebody does.
    settings.production = case["name"] == "in-sync-transactions";
    let modes = if has("mirror-maker") { vec![false] } else { vec![false, true] };
    let run = |one_cluster| {
        let settings = Settings { one_cluster, ..settings.clone() };
        (one_cluster, kraftlint_engine::lint(&files, &[".".to_owned()], &settings).0)
    };
    modes.into_iter().map(run).collect()
}

/// Is there a finding with this code and at this file? A hint is enough unless the whole cluster is known to be here.
fn finds(report: &Report, fault: &str, is_whole: bool) -> bool {
    report.diagnostics.iter().any(|d| {
        let file = report.sources.file(d.primary.span.file).name();
        let is_clear = !is_whole || d.severity != Severity::Info;
        is_clear && format!("{} {file}", d.code.id()) == fault
    })
}

fn list(report: &Report) -> String {
    let line = |d: &kraftlint_checks::diagnostic::Diagnostic| {
        let file = report.sources.file(d.primary.span.file).name();
        format!("    {} {} {file}: {}\n", d.severity.name(), d.code.id(), d.message)
    };
    report.diagnostics.iter().map(line).collect()
}

/// The numbers on the page; `replay` makes sure that kraftlint agrees.
fn page(complaints: &mut Complaints) {
    // Works; fails, and the fault is found; fails, and it is not.
    let mut counts: BTreeMap<String, [usize; 3]> = BTreeMap::new();
    for case in recorded::cases("clusters") {
        for (release, outcome) in case["outcomes"].as_object().unwrap() {
            let kind =
                if outcome["works"] == true { 0 } else { 1 + usize::from(case.get("unseen").is_some()) };
            counts.entry(release.clone()).or_default()[kind] += 1;
        }
    }
    let mut table = "| release | worked, and no error is reported | failed, and the problem is found | failed for a reason that kraftlint cannot see |\n\
                     |---|---|---|---|\n"
        .to_owned();
    for (release, [works, found, unseen]) in &counts {
        writeln!(table, "| {release} | {works} | {found} | {unseen} |").unwrap();
    }
    generated_docs::generated("docs/src/parity.md", "clusters", &table, complaints);
}
