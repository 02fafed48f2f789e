//! What the real Kafka did, as recorded in `oracle/kafka`.

use kraftlint_knowledge::kafka::version::{KafkaRelease, VersionSet};
use serde_json::Value;

use crate::harness::support::case;

/// The cases in `NAME.jsonl`.
pub(super) fn cases(name: &str) -> Vec<Value> {
    let table =
        std::fs::read_to_string(case::root().join(format!("testcases/oracle/kafka/{name}.jsonl"))).unwrap();
    assert!(!table.is_empty(), "the recording is there");
    table.lines().map(|line| serde_json::from_str(line).unwrap()).collect()
}

/// The releases that refuse a case.
pub(super) fn refused(case: &Value) -> VersionSet {
    releases(case["refused"].as_str().unwrap_or(""))
}

/// `3.0.0-3.2.3,3.9.2,4.0.0-`
pub(super) fn releases(ranges: &str) -> VersionSet {
    let mut found = VersionSet::NONE;
    for range in ranges.split_terminator(',') {
        let (first, last) = range.split_once('-').unwrap_or((range, range));
        let to = if last.is_empty() { VersionSet::all().newest() } else { KafkaRelease::named(last) };
        let range = KafkaRelease::named(first).unwrap()..=to.unwrap();
        found = found.or(VersionSet::all().iter().filter(|release| range.contains(release)).collect());
    }
    found
}
