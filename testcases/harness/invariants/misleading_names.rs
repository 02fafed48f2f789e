//! A word such as `exporter` in the name of the user's own image, service or script hides no founding fault in silence.

use std::sync::LazyLock;

use kraftlint_checks::report::{Report, Status};
use kraftlint_reading::source::{MemoryFiles, path};
use libtest_mimic::Trial;
use regex::Regex;

use crate::harness::support::Complaints;
use crate::harness::support::invariant::{changed, invariant};
use crate::harness::support::subject::Subject;

const WORDS: [&str; 3] = ["exporter", "backup", "wait"];

/// Each result is compared with that for this word, because any new name may change something.
const NEUTRAL: &str = "orders";

/// The files with the word in one kind of name; `None` if they have no such name.
type Rename = fn(&Subject, &str) -> Option<MemoryFiles>;

const RENAMES: [(&str, Rename); 3] = [("image", images), ("service", services), ("script", scripts)];

/// The rules for the founding faults. Their cases have the most forms.
const RULES: [&str; 8] = ["KL101", "KL116", "KL117", "KL130", "KL216", "KL240", "KL401", "systems"];

pub(super) fn trials(subjects: &[Subject]) -> Vec<Trial> {
    let founding = subjects.iter().filter(|subject| RULES.iter().any(|rule| subject.name.starts_with(rule)));
    invariant("misleading_names", hides_nothing, founding)
}

fn hides_nothing(subject: &Subject, complaints: &mut Complaints) {
    if checks(subject.report(), Status::Broken).is_empty() {
        return;
    }
    for (kind, rename) in RENAMES {
        let Some(neutral) = rename(subject, NEUTRAL).map(|files| subject.lint_files(&files)) else {
            continue;
        };
        for word in WORDS {
            let report = subject.lint_files(&rename(subject, word).unwrap());
            for check in checks(&neutral, Status::Broken) {
                let is_found = checks(&report, Status::Broken).contains(&check);
                let is_told = !report.unread.is_empty() && !checks(&report, Status::Holds).contains(&check);
                complaints.check(is_found || is_told, || {
                    format!("`{word}` in the name of each {kind} hides the fault in {check}")
                });
            }
        }
    }
}

fn checks(report: &Report, status: Status) -> Vec<String> {
    let answers = report.clusters.iter().flat_map(|cluster| &cluster.answers);
    answers.filter(|answer| answer.status == status).map(|answer| format!("{:?}", answer.check)).collect()
}

fn images(subject: &Subject, word: &str) -> Option<MemoryFiles> {
    static VENDORS: LazyLock<Regex> = LazyLock::new(|| {
        Regex::new("(?:apache/kafka|bitnami(?:legacy)?/kafka|confluentinc/cp-kafka):").unwrap()
    });
    replace(subject, &VENDORS, &format!("acme/kafka-{word}:"))
}

fn services(subject: &Subject, word: &str) -> Option<MemoryFiles> {
    let nodes = subject.report().clusters.iter().flat_map(|cluster| &cluster.nodes);
    let names = nodes.filter(|node| node.image.is_some()).map(|node| path::file_name(&node.name));
    // These words are also roles, and parts of images and paths.
    with_prefix(subject, names.filter(|name| !matches!(*name, "kafka" | "broker" | "controller")), word)
}

fn scripts(subject: &Subject, word: &str) -> Option<MemoryFiles> {
    let names = subject.files.iter().map(|(name, _)| path::file_name(name));
    with_prefix(subject, names.filter(|name| name.ends_with(".sh") || name.ends_with(".py")), word)
}

fn with_prefix<'n>(
    subject: &Subject,
    names: impl Iterator<Item = &'n str>,
    word: &str,
) -> Option<MemoryFiles> {
    let names = Vec::from_iter(names.map(regex::escape)).join("|");
    if names.is_empty() {
        return None;
    }
    replace(subject, &Regex::new(&format!(r"(?-u:\b)(?:{names})(?-u:\b)")).unwrap(), &format!("{word}-$0"))
}

/// In the names of the files, and in their texts.
fn replace(subject: &Subject, old: &Regex, new: &str) -> Option<MemoryFiles> {
    let files = changed(subject, |name, bytes| {
        let text =
            std::str::from_utf8(bytes).map(|text| old.replace_all(text, new).into_owned().into_bytes());
        vec![(old.replace_all(name, new).into_owned(), text.unwrap_or_else(|_| bytes.to_vec()))]
    });
    let is_changed = files.iter().ne(subject.files.iter());
    is_changed.then_some(files)
}
