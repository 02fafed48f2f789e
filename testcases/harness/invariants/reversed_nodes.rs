//! Reversing the order in which nodes are found changes no rule that fires, and no verdict.
//!
//! Nodes come in the order of their paths, and then in that of their file. A new name or a new layout may mean something by itself,
//! so each case is rewritten twice in the same way: once in its own order, and once in the other.

use std::collections::BTreeSet;

use kraftlint_checks::diagnostic::Diagnostic;
use kraftlint_checks::report::Report;
use kraftlint_reading::source::{MemoryFiles, path};
use libtest_mimic::Trial;
use serde::Deserialize as _;
use serde_yaml::Value;

use crate::harness::support::Complaints;
use crate::harness::support::invariant::invariant;
use crate::harness::support::subject::Subject;

pub(super) fn trials(subjects: &[Subject]) -> Vec<Trial> {
    invariant("reversed", check, subjects)
}

fn check(subject: &Subject, c: &mut Complaints) {
    if subject.report().node_count() < 2 {
        return;
    }
    let places = places_of_nodes(subject.report());
    let [forwards, backwards] = [false, true].map(|is_reversed| {
        let mut files = MemoryFiles::default();
        for (name, bytes) in subject.files.iter() {
            let text = rewritten(name, bytes, is_reversed);
            files.insert(&renamed(name, &places, is_reversed), text.as_ref().map_or(bytes, String::as_bytes));
        }
        subject.lint_files(&files)
    });
    c.equal("rules", &rules(&forwards), &rules(&backwards));
    c.equal("verdicts", &verdicts(&forwards), &verdicts(&backwards));
}

fn rules(report: &Report) -> BTreeSet<&str> {
    report.diagnostics.iter().flat_map(Diagnostic::with_notes).map(|finding| finding.rule()).collect()
}

fn verdicts(report: &Report) -> Vec<String> {
    let formations = report.clusters.iter().filter_map(|cluster| cluster.formation.as_ref());
    let mut all = Vec::from_iter(formations.map(|formation| format!("{:?}", formation.verdict)));
    all.sort();
    all
}

/// The files or folders at which the paths of the nodes part.
fn places_of_nodes(report: &Report) -> Vec<&str> {
    let nodes = report.clusters.iter().flat_map(|cluster| &cluster.nodes);
    let files = BTreeSet::from_iter(nodes.filter_map(|node| Some(node.files.first()?.as_str())));
    let top = files.iter().copied().reduce(path::common_folder).unwrap_or_default();
    let places = files.iter().filter_map(|file| path::upwards(file).find(|above| path::parent(above) == top));
    BTreeSet::from_iter(places).into_iter().collect()
}

/// The more dashes a name begins with, the earlier it comes. They are no part of any word.
fn renamed(name: &str, places: &[&str], is_reversed: bool) -> String {
    let Some(at) = places.iter().position(|place| path::is_below(name, place)) else {
        return name.to_owned();
    };
    let dashes = "-".repeat(if is_reversed { at + 1 } else { places.len() - at });
    let (above, rest) = name.split_at(places[at].len() - path::file_name(places[at]).len());
    format!("{above}{dashes}{rest}")
}

/// A compose file with its services in one of the two orders, or manifests with their objects.
fn rewritten(name: &str, bytes: &[u8], is_reversed: bool) -> Option<String> {
    if !name.ends_with(".yml") && !name.ends_with(".yaml") {
        return None;
    }
    let mut documents = Vec::new();
    for document in serde_yaml::Deserializer::from_slice(bytes) {
        let mut value = Value::deserialize(document).ok()?;
        match value.get_mut("services").and_then(Value::as_mapping_mut) {
            Some(services) if is_reversed => {
                *services = Vec::from_iter(services.clone()).into_iter().rev().collect()
            }
            Some(_) => {}
            None => _ = value.get("kind")?,
        }
        documents.push(serde_yaml::to_string(&value).ok()?);
    }
    if is_reversed {
        documents.reverse();
    }
    Some(documents.join("---\n"))
}
