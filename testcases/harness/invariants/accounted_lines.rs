//! Each line with roles or voters is part of a node, or a note names its file.
//!
//! The lines are found by a search of their own, so that a gap in `load/src/uncertainty/overlooked_nodes/` shows.

use std::ops::Range;
use std::sync::LazyLock;

use kraftlint_checks::report::Report;
use kraftlint_reading::by_name;
use kraftlint_reading::source::{Files as _, path};
use libtest_mimic::Trial;
use regex::Regex;

use crate::harness::support::Complaints;
use crate::harness::support::exceptions::{Exception, invariant_except};
use crate::harness::support::invariant::changed;
use crate::harness::support::subject::Subject;

/// The last group is the value.
static SETTING: LazyLock<Regex> = LazyLock::new(|| {
    let keys = "process[._]roles|controller[._]quorum[._]voters";
    Regex::new(&format!(r#"(?im-u)^[- \t"']*(?:ENV |export )?\w*(?:{keys})["']? ?[=:] ?["']?((?:broker|controller|\d+@)[\w@:.,-]*)"#)).unwrap()
});

/// The cases in which such a line is rightly left out, and why.
const EXCEPTIONS: &[Exception] = &[
    ("KL111-invalid-voters/near-sed-then-move", "a script replaces the lines in the file of the node"),
    (
        "KL620-unread-config-file/content-map-is-no-node",
        "the node mounts the file, but does not start with it",
    ),
    (
        "KL130-cluster-id-mismatch/format-step-with-other-id",
        "the node mounts the file, but does not start with it",
    ),
    ("KL118-voter-without-node/near-init-heredoc", "only the step that formats the storage reads them"),
    ("KL903-partly-seen/near-init-container-formats", "only the step that formats the storage reads them"),
    (
        "KL216-controller-listener-is-inter-broker/near-example-beside-the-env-file",
        "the env file that it is an example of is there",
    ),
    (
        "KL101-duplicate-node-id/near-sample-beside-edited-broker",
        "the file is one of Kafka's unedited samples",
    ),
    ("KL903-partly-seen/near-backup-and-notes-with-any-extension", "NOTES is prose"),
    ("KL604-discarded-defaults/gitlab-variables-not-inherited", "KL604 says that the node does not get them"),
];

pub(super) fn trials(subjects: &[Subject]) -> Vec<Trial> {
    let reads_all = |subject: &&Subject| {
        let chosen = &subject.settings.compose;
        subject.roots == ["."]
            && chosen.files.is_empty()
            && chosen.env_files.is_empty()
            && chosen.profiles.is_empty()
    };
    invariant_except("accounted", each_line, subjects.iter().filter(reads_all), EXCEPTIONS)
}

fn each_line(subject: &Subject, complaints: &mut Complaints) {
    let (report, model) = kraftlint_engine::lint(&*subject.files, &subject.roots, &subject.settings);
    let mut places = Vec::new();
    for node in &model.nodes {
        for setting in node.settings.iter() {
            places.extend(
                [setting.name.span()].iter().chain(&setting.value.slice().spans()).chain(&setting.overridden),
            );
        }
        for variable in model.process_of(node).into_iter().flat_map(|process| &process.environment) {
            places.extend([variable.name.span()].iter().chain(&variable.overrides));
        }
    }
    let lines =
        Vec::from_iter(places.into_iter().map(|place| report.sources.line(report.sources.origin(place))));

    for (name, bytes) in
        subject.files.iter().filter(|(name, _)| may_deploy(subject, name) && !names(&report, name))
    {
        let Ok(text) = std::str::from_utf8(bytes) else { continue };
        let line_of = |value: &Range<usize>| text[..value.start].matches('\n').count();
        let is_in_node = |value: &Range<usize>| {
            report.sources.find(name).is_some_and(|file| lines.contains(&(file, line_of(value))))
        };

        let values = SETTING.captures_iter(text).map(|found| found.get(1).unwrap().range());
        let (in_nodes, left): (Vec<_>, Vec<_>) = values.partition(is_in_node);
        if in_nodes.is_empty() && left.is_empty() {
            continue;
        }
        complaints.check(left.is_empty() || only_repeats(subject, name, text, &left), || {
            format!("{name}:{} is in no node and in no note", line_of(&left[0]) + 1)
        });
    }
}

fn may_deploy(subject: &Subject, name: &str) -> bool {
    let is_prose = matches!(by_name::extension(name), "md" | "txt" | "log");
    !(is_prose
        || by_name::is_source_code_or_sql(name)
        || by_name::foreign_file_reason(name).is_some()
        || subject.files.is_ignored(name))
}

/// Does a note name the file or its chart, or a finding say why nothing reads it?
fn names(report: &Report, file: &str) -> bool {
    let about_files =
        report.diagnostics.iter().filter(|one| one.code.id() < "KL100" || one.code.id() == "KL620");
    let mut labels = report.unread.iter().chain(about_files).flat_map(|finding| finding.labels());
    labels.any(|(label, _)| {
        let named = report.sources.name(label.span.file);
        named == file || named.ends_with("Chart.yaml") && path::is_below(file, path::parent(named))
    })
}

/// A backup or a sample may stay quiet. But with other voters it is neither, and must show.
fn only_repeats(subject: &Subject, name: &str, text: &str, values: &[Range<usize>]) -> bool {
    let mut edited = text.to_owned();
    for value in values.iter().rev().filter(|value| text[value.start..value.end].contains('@')) {
        edited.replace_range(value.clone(), "77@elsewhere.example.net:9777");
    }
    let files = changed(subject, |file, bytes| {
        vec![(file.to_owned(), if file == name { edited.as_bytes() } else { bytes }.to_vec())]
    });

    let report = subject.lint_files(&files);
    let mut voters = report
        .clusters
        .iter()
        .flat_map(|cluster| &cluster.nodes)
        .flat_map(|node| node.voters.iter().flatten());
    voters.any(|voter| voter.contains("elsewhere")) || names(&report, name)
}
