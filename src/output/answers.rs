//! The answers of the six founding checks, for `show`, the HTML page, JSON and the summary.

use std::borrow::Cow;
use std::collections::BTreeMap;

use serde::Serialize;

use super::{DIM, GOOD, paint, plain};
use crate::names::ClusterNames;
use engine::diagnostic::Severity;
use engine::report::{Answer, FoundingCheck, Report, Status, marked_reason};

/// The escape sequence that begins the colour of `status`.
pub(super) fn style(status: Status) -> &'static str {
    match status {
        Status::Holds => GOOD,
        Status::Broken => paint(Severity::Error),
        Status::Unknown => paint(Severity::Info),
        _ => DIM,
    }
}

/// The reason with its mentions, and the rules to look at.
pub(super) fn reason(answer: &Answer) -> String {
    if answer.rules.is_empty() {
        return marked_reason(answer).to_owned();
    }
    let codes = Vec::from_iter(answer.rules.iter().map(|code| code.id()));
    format!("{} (see {})", marked_reason(answer), codes.join(", "))
}

/// The same, and what to do.
pub(super) fn explanation(answer: &Answer) -> String {
    match answer.help {
        Some(help) => format!("{}. {help}", reason(answer)),
        None => reason(answer),
    }
}

/// `cluster id, message sizes`, each with its clusters if there are several; `None` if all is known.
pub(super) fn not_known(report: &Report) -> Option<String> {
    let mut open: BTreeMap<FoundingCheck, Vec<&str>> = BTreeMap::new();
    for cluster in report.clusters.iter() {
        // Nothing is missing for a check that only waits for a fault to be fixed.
        for answer in
            cluster.answers.iter().filter(|one| one.status == Status::Unknown && one.rules.is_empty())
        {
            open.entry(answer.check).or_default().push(&cluster.name);
        }
    }
    if open.is_empty() {
        return None;
    }

    let (all, short) = (report.cluster_count(), ClusterNames::new(report));
    let names = open.iter().map(|(check, clusters)| match clusters.as_slice() {
        _ if clusters.len() == all => check.title(),
        [only] => format!("{} ({})", check.title(), plain(short.get(only))),
        several => format!("{} ({} clusters)", check.title(), several.len()),
    });
    Some(Vec::from_iter(names).join(", "))
}

/// `From saved files: voters.` An answer that has passed only has a place if it needs such a file.
pub(super) fn from_saved_files(answers: &[Answer]) -> Option<String> {
    let passed = answers.iter().filter(|one| matches!(one.status, Status::Holds | Status::NotApplicable));
    let titles = Vec::from_iter(passed.filter(|one| one.span.is_some()).map(|one| one.check.title()));
    match titles.len() {
        0 => None,
        count if count == answers.len() => Some("From saved files: all of these.".to_owned()),
        _ => Some(format!("From saved files: {}.", titles.join(", "))),
    }
}

/// It names no rules, so that the output never has the code of a finding that the user has hidden.
#[derive(Serialize)]
pub(super) struct JsonAnswer<'a> {
    check: &'static str,
    status: &'static str,
    reason: Cow<'a, str>,
    help: Option<&'static str>,
    file: Option<&'a str>,
    line: Option<usize>,
}

pub(super) fn json<'a>(answer: &'a Answer, report: &'a Report) -> JsonAnswer<'a> {
    JsonAnswer {
        check: answer.check.name(),
        status: answer.status.name(),
        reason: plain(&answer.reason),
        help: answer.help,
        file: answer.span.map(|span| report.sources.name(span.file)),
        line: answer.span.map(|span| report.sources.file(span.file).line_of(span.start) + 1),
    }
}
