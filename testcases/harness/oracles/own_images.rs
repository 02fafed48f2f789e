//! Images with start scripts of their own, as kraftlint reads them and as bash ran them (`oracle/starts/`).

use crate::harness::support::{Complaints, case, trial};
use kraftlint_checks::settings::Settings;
use kraftlint_knowledge::kafka::cluster_id::IdValue;
use kraftlint_reading::source::{FileId, MemoryFiles};
use libtest_mimic::Trial;
use serde_json::Value;
use std::collections::BTreeMap;

/// How many of a hundred must leave no doubt at all.
const FLOOR: usize = 90;

pub(super) fn trials() -> Vec<Trial> {
    vec![trial("own_images::recorded", recorded)]
}

fn recorded(complaints: &mut Complaints) {
    let path = case::root().join("testcases/oracle/starts.jsonl");
    let text = std::fs::read_to_string(path).unwrap();
    let mut unknown = Vec::new();
    for (number, line) in (1..).zip(text.lines()) {
        match compare(&serde_json::from_str(line).unwrap()) {
            Ok(true) => {}
            Ok(false) => unknown.push(number),
            Err(wrong) => complaints.add(format!("line {number}: {wrong}")),
        }
    }

    let all = text.lines().count();
    let summary = format!("{} of {all} starts are not wholly known, in the lines {unknown:?}", unknown.len());
    println!("{summary}");
    complaints.check(all > 0 && (all - unknown.len()) * 100 >= all * FLOOR, || summary);
}

/// Are all settings and the cluster id known? An error if one of them is not what Kafka got.
fn compare(case: &Value) -> Result<bool, String> {
    let mut files = MemoryFiles::default();
    for (name, text) in case["files"].as_object().unwrap() {
        files.insert(name, text.as_str().unwrap());
    }
    let (_, model) = kraftlint_engine::lint(&files, &[".".to_owned()], &Settings::default());
    let [node] = &*model.nodes else { return Err(format!("{} nodes", model.nodes.len())) };

    let text = kraftlint_knowledge::script::text_of(FileId(0), case["started"].as_str().unwrap());
    let parsed = kraftlint_reading::properties::parse_text(text.slice());
    let real =
        BTreeMap::from_iter(parsed.properties.iter().map(|line| (line.key.as_str(), line.value.as_str())));
    let mut is_known = node.is_complete();
    for key in node.settings.iter().map(|setting| setting.key()).chain(real.keys().copied()) {
        match node.settings.get(key).map(|setting| setting.value.known_str()) {
            Some(None) => is_known = false,
            None if node.settings_gap.is_some() => {}
            ours if ours.flatten() == real.get(key).copied() => {}
            ours => return Err(format!("{key} is {:?}, not {:?}", real.get(key), ours.flatten())),
        }
    }

    match node.cluster_ids.first().map(|id| &id.value) {
        Some(IdValue::Known(id)) if case["cluster_id"] != id.as_str() => {
            Err(format!("the cluster id is not {id}"))
        }
        Some(IdValue::Known(_)) => Ok(is_known),
        _ => Ok(false),
    }
}
