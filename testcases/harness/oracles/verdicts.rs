//! Random clusters with slips were booted on real Kafka (`oracle/kafka/boot/record-verdicts`). Where the files
//! decide what became of a cluster, its `verdict` says the same, and is seldom `at-risk` or `unknown`.

use std::collections::BTreeMap;
use std::path::Path;

use libtest_mimic::Trial;
use serde::Deserialize;
use serde_json::Value;

use super::recorded;
use crate::harness::support::view::text;
use crate::harness::support::{Complaints, folders, run, trial};

const CAUTIOUS: [&str; 2] = ["at-risk", "unknown"];

/// A line of the recording.
#[derive(Deserialize)]
struct Drawn {
    seed: u32,
    slips: Vec<String>,
    /// Why the files do not decide its fate. Empty if they do.
    undecided: Vec<String>,
    files: BTreeMap<String, String>,
    fate: Fate,
}

#[derive(Debug, Deserialize)]
struct Fate {
    nodes: BTreeMap<String, String>,
    leaders: Vec<String>,
    followers: Vec<String>,
    brokers: Vec<String>,
    write: String,
    group_read: String,
}

impl Fate {
    fn verdict(&self) -> &'static str {
        if self.leaders.len() != 1 || self.brokers.is_empty() {
            return "fails";
        }

        for (node, state) in &self.nodes {
            let has_joined =
                self.leaders.contains(node) || self.followers.contains(node) || self.brokers.contains(node);
            if state != "runs" || !has_joined {
                return "partly";
            }
        }

        if self.write == "works" && self.group_read == "works" { "forms" } else { "unusable" }
    }
}

pub(super) fn trials() -> Vec<Trial> {
    vec![
        trial("verdicts::booted clusters", |complaints| replay("verdicts", 50, 6, complaints)),
        trial("verdicts::booted dynamic quorums", |complaints| replay("quorums", 30, 4, complaints)),
    ]
}

/// One test, because the cautious verdicts are counted over all clusters.
fn replay(recording: &str, fewest_decided: usize, most_cautious: usize, complaints: &mut Complaints) {
    let clusters = decided(recording);
    complaints.check(clusters.len() >= fewest_decided, || format!("only {} clusters count", clusters.len()));

    let mut cautious = Vec::new();
    for cluster in &clusters {
        let Drawn { seed, slips, fate, .. } = cluster;
        let (said, truth) = (ask(recording, cluster), fate.verdict());
        let mismatch = format!("seed {seed}, {}: `{said}` instead of `{truth}`", slips.join(" and "));
        if CAUTIOUS.contains(&said.as_str()) {
            cautious.push(mismatch);
        } else if said != truth {
            complaints.add(format!("{mismatch}\n    {fate:?}"));
        }
    }

    complaints.check(cautious.len() <= most_cautious, || {
        format!("more than {most_cautious} verdicts are cautious:\n{}", cautious.join("\n"))
    });
}

fn decided(recording: &str) -> Vec<Drawn> {
    recorded::cases(recording)
        .into_iter()
        .map(|line| serde_json::from_value::<Drawn>(line).unwrap())
        .filter(|cluster| cluster.undecided.is_empty())
        .collect()
}

fn ask(recording: &str, cluster: &Drawn) -> String {
    let folder = folders::empty(&format!("booted-{recording}-{}", cluster.seed));
    for (path, content) in &cluster.files {
        run::write(&folder, path, content);
    }

    let mut said = verdicts(&folder, &["--isolated", "--format", "json"]);
    // After some slips, only the user knows that the nodes belong together.
    if said.len() > 1 {
        said = verdicts(&folder, &["--isolated", "--format", "json", "--one-cluster"]);
    }
    said.join(", ")
}

/// The verdict of each cluster that has nodes.
fn verdicts(folder: &Path, arguments: &[&str]) -> Vec<String> {
    let report: Value = serde_json::from_str(&run::run(folder, arguments).out).unwrap();
    let clusters = report["clusters"].as_array().unwrap();
    clusters
        .iter()
        .filter(|cluster| !cluster["nodes"].as_array().unwrap().is_empty())
        .map(|cluster| text(&cluster["verdict"]).to_owned())
        .collect()
}
