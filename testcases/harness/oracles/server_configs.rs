//! The recorded results of the real `KafkaConfig` for servers (`oracle/kafka/servers.py`) match the verdicts,
//! release by release. If Kafka's first error names keys, one of our errors is about one of them.
//! `docs/src/parity.md` has the number of cases.

use std::collections::BTreeMap;
use std::sync::{LazyLock, OnceLock};

use super::recorded::{self, refused, releases};
use crate::harness::support::view::text;
use crate::harness::support::{Complaints, generated_docs, sample, trial};
use kraftlint_checks::diagnostic::Severity;
use kraftlint_checks::report::{Config, Report};
use kraftlint_checks::settings::Settings;
use kraftlint_knowledge::kafka::version::{KafkaRelease, VersionSet};
use kraftlint_reading::source::MemoryFiles;
use libtest_mimic::Trial;
use serde_json::Value;

/// Values that Kafka may or may not accept, depending on things outside the files: a plugin's class, or the
/// value from a provider.
const OPEN: [&str; 3] = ["com.foo.Bar", "=x.Y\n", "${env:"];

/// The number of parts in which the recording is replayed, in parallel.
const PARTS: usize = 4;

pub(super) fn trials() -> Vec<Trial> {
    let mut trials: Vec<Trial> = (0..PARTS)
        .map(|part| {
            trial(format!("servers::config {}", part + 1), move |complaints| replay(part, complaints))
        })
        .collect();
    trials.push(trial("servers::parity page", page));
    trials
}

/// Each recorded case, and its report for all releases once a test has asked for it.
static CASES: LazyLock<Vec<(Value, OnceLock<Report>)>> =
    LazyLock::new(|| recorded::cases("servers").into_iter().map(|case| (case, OnceLock::new())).collect());

fn lint(case: &Value, versions: VersionSet) -> Report {
    let mut files = MemoryFiles::default();
    files.insert("server.properties", text(&case["text"]).as_bytes().to_vec());
    let mut settings = Settings::new();
    settings.kafka_version = Some(versions);
    kraftlint_engine::lint(&files, &[".".to_owned()], &settings).0
}

fn replay(part: usize, complaints: &mut Complaints) {
    assert!(CASES.len() > 2000, "the recording is there");
    for (case, report) in sample::rows(&CASES).skip(part).step_by(PARTS) {
        let refused = refused(case);
        let report = report.get_or_init(|| lint(case, VersionSet::all()));
        let mut nodes = report.nodes();
        let (Some(node), None) = (nodes.next(), nodes.next()) else {
            complaints.add(format!("{case}\n  is not one node"));
            continue;
        };
        let wrong: Vec<String> = node
            .verdicts
            .iter()
            .filter(|v| {
                let stops = KafkaRelease::named(v.version)
                    .is_some_and(|r| VersionSet::from_bits(1 << r.index()).is_subset_of(refused));
                // A verdict that depends on a class that Kafka does not have remains undecided.
                v.config != Config::Unknown && (v.config == Config::Refused) != stops
            })
            .map(|v| format!("{} {:?}", v.version, v.config))
            .collect();
        complaints.check(wrong.is_empty(), || format!("{case}\n  {wrong:?}"));
        for (ranges, keys) in case["named"].as_object().into_iter().flatten() {
            about_named(case, releases(ranges), keys, complaints);
        }
    }
}

/// Is one of our errors about a key that Kafka names, in the newest of these releases?
fn about_named(case: &Value, versions: VersionSet, keys: &Value, complaints: &mut Complaints) {
    let Some(newest) = versions.newest() else { return };
    let report = lint(case, VersionSet::from_bits(1 << newest.index()));
    let undecided = OPEN.iter().any(|value| text(&case["text"]).contains(value));
    let keys: Vec<&str> = text(keys).split(' ').collect();
    let mut errors = report.diagnostics.iter().filter(|d| d.severity == Severity::Error);
    let about = errors.any(|d| d.keys.iter().any(|key| keys.contains(&key.as_str())));
    complaints
        .check(about || undecided, || format!("{case}\n  {}: no error about any of {keys:?}", newest.name()));
}

/// The results for one release.
#[derive(Default, Clone, Copy)]
struct Count {
    taken: usize,
    refused: usize,
    open: usize,
    different: usize,
}

fn page(complaints: &mut Complaints) {
    let mut counts = BTreeMap::new();
    for (case, report) in CASES.iter() {
        count(case, report.get_or_init(|| lint(case, VersionSet::all())), &mut counts);
    }
    let sum = |part: fn(&Count) -> usize| counts.values().map(part).sum::<usize>();
    let table = format!(
        "| releases | accepted | rejected | undecided | kraftlint disagrees |\n|---|---|---|---|---|\n| {} | {} | {} | {} | {} |\n",
        counts.len(),
        sum(|one| one.taken),
        sum(|one| one.refused),
        sum(|one| one.open),
        sum(|one| one.different),
    );
    generated_docs::generated("docs/src/parity.md", "releases", &table, complaints);
}

fn count(case: &Value, report: &Report, counts: &mut BTreeMap<usize, Count>) {
    let refused = refused(case);
    for verdict in report.nodes().flat_map(|n| &n.verdicts) {
        let Some(release) = KafkaRelease::named(verdict.version) else { continue };
        let count = counts.entry(release.index()).or_default();
        let stops = VersionSet::from_bits(1 << release.index()).is_subset_of(refused);
        match (verdict.config, stops) {
            (Config::Unknown, _) => count.open += 1,
            (Config::Accepted, false) => count.taken += 1,
            (Config::Refused, true) => count.refused += 1,
            _ => count.different += 1,
        }
    }
}
