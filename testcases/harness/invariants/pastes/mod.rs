//! Texts that are split into files. Generated clusters are written in each shape, and must get the findings of their files.

mod by_hand;
mod shapes;
mod tutorials;

use std::collections::BTreeSet;

use kraftlint_checks::diagnostic::Severity;
use libtest_mimic::Trial;
use serde_json::Value;

use super::slips::cluster::{Cluster, Dice, Form};
use super::slips::{kinds, lint};
use crate::harness::support::{Complaints, run, sample, scratch, trial};
use shapes::{SHAPES, Shape};

/// How to close a gap in a text. `by_hand` follows each.
pub(crate) const ADVICE: [&str; 2] = ["Add the whole server.properties", "Replace each placeholder"];

/// For each shape.
const CLUSTERS: u64 = 24;

pub(super) fn trials() -> Vec<Trial> {
    let mut generated = Vec::new();
    for (number, shape) in (0..).zip(&SHAPES) {
        for seed in number * CLUSTERS..(number + 1) * CLUSTERS {
            generated.push(trial(format!("pastes::{}::{seed}", shape.name), move |complaints| {
                compare(shape, seed, complaints)
            }));
        }
    }
    sample::of(generated)
        .into_iter()
        .chain(sample::of(by_hand::trials()))
        .chain(sample::of(tutorials::trials()))
        .collect()
}

fn compare(shape: &Shape, seed: u64, complaints: &mut Complaints) {
    let dice = &mut Dice(seed);
    let form = dice.pick(&[Form::PropertyFiles, Form::OneComposeFile, Form::ComposeFilePerHost]);
    let mut cluster = Cluster::draw(dice, form, seed % 2 == 1);
    if dice.below(6) > 0 {
        let node = dice.below(cluster.nodes.len());
        kinds::seed(dice, &mut cluster, node);
    }

    let files = cluster.files();
    let (report, written) = (lint(&files), shape.write(&files, dice.pick(&["\n", "\r\n"])));
    let mut expected = BTreeSet::new();
    for finding in report.diagnostics.iter().filter(|finding| finding.severity > Severity::Info) {
        let file = report.sources.file(finding.primary.span.file);
        let (line, column) = file.position(finding.primary.span.start);
        let (line, margin) = written.places[&(file.name().to_owned(), line)];
        expected.insert(format!(
            "{} {} {line}:{}",
            finding.severity.name(),
            finding.code.id(),
            margin + column
        ));
    }

    let found = check(written.text.as_bytes());
    complaints.equal(&written.text, &(report.node_count(), expected), &(found.nodes, found.findings));
}

struct Checked {
    nodes: usize,
    /// Errors and warnings, such as `error KL101 7:9`.
    findings: BTreeSet<String>,
    ran: run::Ran,
}

fn pipe(text: &[u8], options: &[&str]) -> run::Ran {
    let folder = scratch::new_folder();
    run::finish(run::command(folder.path()).args(options).args(["--isolated", "-"]).write_stdin(text))
}

fn check(text: &[u8]) -> Checked {
    let ran = pipe(text, &["--format", "json"]);
    let report: Value = serde_json::from_str(&ran.out).expect(&ran.err);
    let list = |value: &Value| value.as_array().unwrap().clone();

    let mut findings = BTreeSet::new();
    for finding in list(&report["diagnostics"]).iter().filter(|finding| finding["severity"] != "info") {
        let label = &finding["labels"][0];
        assert_eq!(label["file"], "stdin");
        let line =
            format!("{} {} {}:{}", finding["severity"], finding["code"], label["line"], label["column"]);
        findings.insert(line.replace('"', ""));
    }
    let nodes = list(&report["clusters"]).iter().map(|cluster| list(&cluster["nodes"]).len()).sum();
    Checked { nodes, findings, ran }
}
