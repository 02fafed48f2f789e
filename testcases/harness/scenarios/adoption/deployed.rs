//! Replays `deployed.yaml`: a plan compares what is deployed, and only doubts what the change touches.

use std::collections::BTreeMap;
use std::fs;

use serde::Deserialize;

use super::{Test, edit};
use crate::harness::support::folders::empty;
use crate::harness::support::{Complaints, case, needs, run};

pub(super) const TESTS: &[(&str, Test)] =
    &[("deployed: as written", |c| all(false, c)), ("deployed: rendered", |c| all(true, c))];

type Files = BTreeMap<String, String>;

#[derive(Deserialize)]
struct Table {
    changes: BTreeMap<String, Change>,
}

#[derive(Deserialize, Default)]
#[serde(default, deny_unknown_fields)]
struct Change {
    files: Vec<Files>,
    /// The file, the old text and the new one.
    edit: Vec<[String; 3]>,
    add: Files,
    delete: Vec<String>,
    /// Without it, the result is the same with and without `--render`.
    render: Option<bool>,
    /// The codes of the findings, or else the verdict; `?` follows if it is uncertain.
    gives: String,
}

fn all(is_rendered: bool, c: &mut Complaints) {
    if is_rendered {
        needs::renderers();
    }

    let text =
        fs::read_to_string(case::root().join("testcases/harness/scenarios/adoption/deployed.yaml")).unwrap();
    let table: Table = serde_yaml::from_str(&text).unwrap();
    for (name, change) in &table.changes {
        if change.render.is_none_or(|only| only == is_rendered) {
            c.equal(name, &change.gives, &outcome(name, change, is_rendered));
        }
    }
}

fn outcome(name: &str, change: &Change, is_rendered: bool) -> String {
    let folder = empty(&format!("deployed-{name}-{is_rendered}"));
    let (before, after) = (folder.join("before"), folder.join("after"));
    for (path, text) in change.files.iter().flatten() {
        run::write(&before, path, text);
        if !change.delete.contains(path) {
            run::write(&after, path, text);
        }
    }
    for (path, text) in &change.add {
        run::write(&after, path, text);
    }
    for [path, old, new] in &change.edit {
        edit(&after.join(path), old, new);
    }

    let mut args = vec!["changes", "--before", "before", "after", "--allow-empty", "--format", "json"];
    args.extend(is_rendered.then_some("--render"));
    summary(&serde_json::from_str(&run::run(&folder, &args).out).unwrap())
}

fn summary(plan: &serde_json::Value) -> String {
    let parts = plan["clusters"].as_array().unwrap().iter().chain([plan]);
    let findings = parts.flat_map(|part| part["diagnostics"].as_array().unwrap());
    let mut words = Vec::from_iter(findings.filter_map(|finding| finding["code"].as_str()));
    words.sort_unstable();
    words.dedup();

    if words.is_empty() {
        words.extend(plan["verdict"].as_str());
    }
    words.join(" ") + if plan["certain"] == true { "" } else { "?" }
}
