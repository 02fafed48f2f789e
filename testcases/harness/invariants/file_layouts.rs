//! The six founding faults are found whatever the files are called, and however little else they have.
//!
//! Each case has its own seed, from its name. `KRAFTLINT_SEED=N` tries others.

use std::collections::{BTreeMap, BTreeSet};

use kraftlint_checks::diagnostic::{Diagnostic, Severity};
use kraftlint_checks::report::Report;
use kraftlint_model::{Model, Node, Platform};
use kraftlint_reading::source::{MemoryFiles, path};
use libtest_mimic::Trial;

use crate::harness::support::Complaints;
use crate::harness::support::exceptions::{Exception, invariant_except};
use crate::harness::support::invariant::{changed, numbers};
use crate::harness::support::subject::Subject;

/// Each founding rule, and parts of the keys that it compares. The id stays in any case: it makes a file that of a node.
const COMPARED: [(&str, &[&str]); 6] = [
    ("KL101", &[]),
    ("KL116", &["controller.quorum."]),
    ("KL130", &["cluster.id"]),
    ("KL216", &["controller.listener.names", "inter.broker."]),
    ("KL240", &["controller.quorum."]),
    ("KL401", &["bytes", "size"]),
];

const DEFAULT_NAME: &str = "its command names no compose file, so Compose only finds the usual name";

/// The cases that need their names, and why.
const NEED_NAMES: &[Exception] = &[
    ("KL101-duplicate-node-id/earlier-env-file-is-missing", DEFAULT_NAME),
    ("KL101-duplicate-node-id/later-env-file-is-missing", DEFAULT_NAME),
    (
        "KL101-duplicate-node-id/single-voter-copied-to-other-host",
        "only their names say that the files are for two hosts, and are no alternatives of one node",
    ),
    (
        "KL101-duplicate-node-id/single-voter-copied-unedited",
        "only their numbers say that equal files are two nodes",
    ),
    (
        "KL130-cluster-id-mismatch/only-cluster-ids",
        "many programs have a cluster.id, so only the name says Kafka",
    ),
    (
        "KL240-controller-port-not-exposed/script-for-each-host",
        "only its name says which node a script is for",
    ),
    ("KL401-message-size-mismatch/reach-left-behind", "a folder of another name may be another program"),
];

const DEFAULT_UNKNOWN: &str =
    "it compares with the broker's default, which a few lines of a file do not show";
const BY_CONTENT: &str = "only its roles, voters and address show that the node runs beside the others";
const NO_ADDRESS: &str = "the address of the program or command no longer leads to the node";

/// The cases that need keys which their finding does not compare, and why.
const NEED_KEYS: &[Exception] = &[
    (
        "KL101-duplicate-node-id/config-folder-of-the-host",
        "with fewer variables, the mounted folder must have the settings",
    ),
    (
        "KL101-duplicate-node-id/one-unknown-variable",
        "without voters and known ids, nothing joins the services",
    ),
    ("KL101-duplicate-node-id/cluster-written-twice", BY_CONTENT),
    ("KL101-duplicate-node-id/file-beside-containers", BY_CONTENT),
    ("KL116-voters-differ/started-sample-with-own-data", BY_CONTENT),
    ("KL401-message-size-mismatch/profile-from-a-script", NO_ADDRESS),
    ("KL101-duplicate-node-id/content-broker-waits-with-a-tool", BY_CONTENT),
    ("KL101-duplicate-node-id/content-extends-a-running-broker", BY_CONTENT),
    ("KL101-duplicate-node-id/content-image-named-like-a-tool", BY_CONTENT),
    ("KL101-duplicate-node-id/content-new-broker-with-other-tuning", BY_CONTENT),
    ("KL101-duplicate-node-id/content-profile-of-the-voter", BY_CONTENT),
    ("KL116-voters-differ/list-of-other-compose-series", "without roles, neither series has a controller"),
    (
        "KL240-controller-port-not-exposed/variable-on-both-sides",
        "only the advertised address says what the variable is for",
    ),
    ("KL401-message-size-mismatch/brokers-disagree-beside-edit", DEFAULT_UNKNOWN),
    ("KL401-message-size-mismatch/brokers-disagree-beside-librdkafka", DEFAULT_UNKNOWN),
    ("KL401-message-size-mismatch/limit-of-librdkafka", DEFAULT_UNKNOWN),
    ("KL401-message-size-mismatch/misplaced-instead-of-broker-key", DEFAULT_UNKNOWN),
    ("KL401-message-size-mismatch/named-topic-beside-larger", DEFAULT_UNKNOWN),
    ("KL401-message-size-mismatch/named-topic-lowered", NO_ADDRESS),
    ("KL401-message-size-mismatch/reach-code-sent-by-variable", NO_ADDRESS),
    ("KL401-message-size-mismatch/reach-image-named-like-folder", NO_ADDRESS),
    ("KL401-message-size-mismatch/reach-sent-as-image", NO_ADDRESS),
    ("KL401-message-size-mismatch/reach-sent-by-variable", NO_ADDRESS),
    ("KL401-message-size-mismatch/script-raises-too-little", NO_ADDRESS),
    (
        "KL130-cluster-id-mismatch/line-against-variable",
        "without a quorum, nothing joins a property file to containers in other folders",
    ),
    (
        "KL101-duplicate-node-id/dynamic-broker-has-controller-id",
        "without a quorum, two folders with one node each and the same id may be two projects",
    ),
    (
        "KL101-duplicate-node-id/overridden-twice",
        "without a quorum, nothing joins a folder to the one above it",
    ),
];

const SAMPLES: [(&str, &str); 3] = [
    (
        "broker.properties",
        "process.roles=broker\nnode.id=2\nlisteners=PLAINTEXT://localhost:9092\nlog.dirs=/tmp/kraft-broker-logs\n",
    ),
    (
        "controller.properties",
        "process.roles=controller\nnode.id=1\nlisteners=CONTROLLER://:9093\nlog.dirs=/tmp/kraft-controller-logs\n",
    ),
    (
        "server.properties",
        "process.roles=broker,controller\nnode.id=1\nlisteners=PLAINTEXT://:9092,CONTROLLER://:9093\n\
         log.dirs=/tmp/kraft-combined-logs\n",
    ),
];
const IN_ALL_SAMPLES: &str =
    "controller.quorum.voters=1@localhost:9093\ncontroller.listener.names=CONTROLLER\n";

pub(super) fn trials(subjects: &[Subject]) -> Vec<Trial> {
    let founding =
        Vec::from_iter(subjects.iter().filter(|subject| subject.roots == ["."] && rule(subject).is_some()));
    let mut trials = invariant_except("renamed", renamed, founding.clone(), NEED_NAMES);
    trials.extend(invariant_except("shortened", shortened, founding, NEED_KEYS));
    trials
}

fn rule(subject: &Subject) -> Option<(&'static str, &'static [&'static str])> {
    COMPARED.into_iter().find(|(code, _)| subject.name.starts_with(code))
}

fn faults<'r>(report: &'r Report, code: &str) -> Vec<&'r Diagnostic> {
    let all = report.diagnostics.iter().flat_map(Diagnostic::with_notes);
    all.filter(|d| d.code.id() == code && d.severity > Severity::Info).collect()
}

/// The nodes that somebody has written by hand, in a property file or a compose file.
fn plain_nodes<'m>(report: &Report, model: &'m Model) -> Vec<&'m Node> {
    let is_plain = |node: &&Node| match model.platform(node.process) {
        _ if node.host.is_some() => false,
        Platform::Host => is_property_file(report.sources.name(node.anchor.file)),
        platform => matches!(platform, Platform::Compose),
    };
    model.nodes.iter().filter(is_plain).collect()
}

fn is_property_file(name: &str) -> bool {
    name.ends_with(".cfg") || name.contains(".properties") && !name.ends_with(".j2")
}

/// The files of the nodes and their folders get random names, and Kafka's samples are put beside them.
fn renamed(subject: &Subject, complaints: &mut Complaints) {
    let (code, _) = rule(subject).unwrap();
    let (report, model) = kraftlint_engine::lint(&*subject.files, &subject.roots, &subject.settings);
    let of_nodes = BTreeSet::from_iter(
        plain_nodes(&report, &model).iter().map(|node| report.sources.name(node.anchor.file)),
    );
    if faults(&report, code).is_empty() {
        return;
    }

    let names = new_names(subject, &of_nodes);
    let rename = |file: &str| {
        Vec::from_iter(file.split('/').map(|part| names.get(part).map_or(part, String::as_str))).join("/")
    };
    let mut files = changed(subject, |name, bytes| vec![(rename(name), bytes.to_vec())]);
    for file in of_nodes.iter().filter(|file| is_property_file(file)) {
        add_samples(&mut files, path::parent(&rename(file)));
    }

    let after = subject.lint_files(&files);
    for (code, _) in COMPARED {
        complaints.equal(
            &format!("{code} with {names:?}"),
            &faults(&report, code).len(),
            &faults(&after, code).len(),
        );
    }
}

/// A name stays if another file refers to it, or if Compose looks for it.
fn new_names<'f>(subject: &Subject, files: &BTreeSet<&'f str>) -> BTreeMap<&'f str, String> {
    let mut texts = Vec::from_iter(subject.files.iter().map(|(_, bytes)| String::from_utf8_lossy(bytes)));
    texts.extend(subject.settings.compose.files.iter().map(Into::into));
    let is_mentioned = |name: &str| texts.iter().any(|text| text.contains(name));
    let has_override = subject.files.iter().any(|(name, _)| name.contains(".override."));

    let mut below = numbers(subject);
    let mut word = || String::from_iter((0..6).map(|_| char::from(b"bcdfgjmpqrtwxz"[below(14)])));
    let mut names = BTreeMap::new();
    for file in files {
        for folder in path::parent(file).split('/').filter(|folder| !folder.is_empty()) {
            if !is_mentioned(&format!("{folder}/")) && !is_mentioned(&format!("./{folder}")) {
                names.insert(folder, word());
            }
        }

        let name = path::file_name(file);
        if !is_mentioned(name) && !has_override {
            names.insert(
                name,
                format!("{}.{}", word(), if is_property_file(name) { "properties" } else { "yml" }),
            );
        }
    }
    names
}

fn add_samples(files: &mut MemoryFiles, folder: &str) {
    for (name, own) in SAMPLES {
        let file = path::child(folder, name);
        if !files.iter().any(|(other, _)| other == file) {
            files.insert(&file, [own, IN_ALL_SAMPLES].concat());
        }
    }
}

/// The nodes lose the keys that the finding does not compare: first all of them, then a random half.
fn shortened(subject: &Subject, complaints: &mut Complaints) {
    let (code, compared) = rule(subject).unwrap();
    let (report, model) = kraftlint_engine::lint(&*subject.files, &subject.roots, &subject.settings);
    if faults(&report, code).is_empty() {
        return;
    }

    let mut lines = lines_by_key(&report, &model);
    lines.retain(|key, _| !["node.id", "broker.id"].iter().chain(compared).any(|part| key.contains(part)));

    let mut below = numbers(subject);
    let mut half = Vec::new();
    for key in lines.keys() {
        if below(2) == 0 {
            half.push(key);
        }
    }

    for keys in [Vec::from_iter(lines.keys()), half] {
        let files = without_lines(subject, &keys.iter().flat_map(|key| &lines[*key]).copied().collect());
        complaints.check(!faults(&subject.lint_files(&files), code).is_empty(), || {
            format!("no {code} without {keys:?}")
        });
    }
}

/// A file, and the number of a line in it, from 0.
type Line<'r> = (&'r str, usize);

/// The settings that have a line to themselves.
fn lines_by_key<'r>(report: &'r Report, model: &'r Model) -> BTreeMap<&'r str, Vec<Line<'r>>> {
    let mut lines: BTreeMap<&str, Vec<Line<'_>>> = BTreeMap::new();
    for setting in plain_nodes(report, model).into_iter().flat_map(|node| node.settings.iter()) {
        let span = setting.name.span();
        let source = report.sources.file(span.file);
        let text = String::from_utf8_lossy(source.bytes());
        let number = source.bytes()[..span.range().start].iter().filter(|byte| **byte == b'\n').count();

        let line = text.lines().nth(number).unwrap_or_default().trim_start_matches([' ', '-', '"']);
        if line.starts_with(setting.name.as_str())
            && !line.ends_with(['\\', '>', '|', '-', ':'])
            && !line.contains('&')
        {
            lines.entry(setting.key()).or_default().push((source.name(), number));
        }
    }
    lines
}

fn without_lines(subject: &Subject, lines: &BTreeSet<Line<'_>>) -> MemoryFiles {
    changed(subject, |name, bytes| {
        let all = bytes.split_inclusive(|byte| *byte == b'\n').enumerate();
        let kept = all.filter(|(number, _)| !lines.contains(&(name, *number))).flat_map(|(_, line)| line);
        vec![(name.to_owned(), kept.copied().collect())]
    })
}
