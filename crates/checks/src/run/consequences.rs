//! Cause and consequence: hides findings that only follow from another one, as `hidden-by` on their rules' pages says.

use super::joined_lines;
use crate::base::diagnostic::code::{Cause, Code, Near};
use crate::base::diagnostic::trace;
use crate::base::prelude::*;
use reading::source::Sources;

/// Drops the findings that only follow from others.
pub(crate) fn silence(found: &mut Sink, sources: &Sources) {
    raise_split_clusters(found);
    // A finding never hides a more severe one: that would turn a failing check into a passing one.
    for severity in [Severity::Info, Severity::Warning, Severity::Error] {
        hide(found, sources, severity);
    }
    hide_repeated_voters(found, sources);
    hide_misplaced_limits(found, sources);
    joined_lines::keep_causes(found, sources);
}

/// That nodes belong together is a guess. But if they fail on their own, there is an error either way, and the split explains it.
fn raise_split_clusters(found: &mut Sink) {
    let follows_split = |d: &&Finding| d.code.meta().hidden_by.iter().any(|cause| cause.code == Code::KL140);
    let errors = found.iter().filter(|d| d.severity == Severity::Error).filter(follows_split);
    let failing: HashSet<NodeRef> = errors.flat_map(|d| d.nodes.iter().copied()).collect();

    for split in found.iter_mut().filter(|d| d.code == Code::KL140 && d.severity == Severity::Warning) {
        if split.nodes.iter().any(|node| failing.contains(node)) {
            split.severity = Severity::Error;
        }
    }
}

/// If a template makes the voter list of the ids of the nodes, an id that is used twice is also listed twice.
fn hide_repeated_voters(found: &mut Sink, sources: &Sources) {
    let start = |span: Span| sources.origin(Span { end: span.start + 1, ..span });
    let twice = found.iter().filter(|d| d.code == Code::KL101 && d.severity == Severity::Error);
    let ids: HashSet<Span> = twice.flat_map(Finding::labels).map(|(label, _)| start(label.span)).collect();
    found.retain(|d| {
        d.code != Code::KL112
            || !trace::is_rendered(d.primary.span, sources)
            || !ids.contains(&start(d.primary.span))
    });
}

/// One KL401 points to the misplaced limits of all brokers.
fn hide_misplaced_limits(found: &mut Sink, sources: &Sources) {
    let mismatches = found.iter().filter(|d| d.code == Code::KL401 && d.severity > Severity::Info);
    let lines: HashSet<_> =
        mismatches.flat_map(Finding::labels).map(|(label, _)| sources.line(label.span)).collect();
    found.retain(|d| d.code != Code::KL506 || !lines.contains(&sources.line(d.primary.span)));
}

/// Drops the findings of this severity that follow from one that is at least as severe.
fn hide(found: &mut Sink, sources: &Sources, severity: Severity) {
    let mut clusters: HashSet<(Code, ClusterRef)> = HashSet::default();
    let mut nodes: HashSet<(Code, NodeRef)> = HashSet::default();
    let mut keys: HashSet<(Code, Owner, String)> = HashSet::default();
    let mut lines: HashSet<(Code, FileId, usize)> = HashSet::default();
    let line = |d: &Finding| {
        let span = d.primary.span;
        (span.file, sources.file(span.file).line_of(span.start))
    };
    // Only the findings that can hide another one matter.
    let causes: HashSet<Code> = found
        .iter()
        .filter(|d| d.severity == severity)
        .flat_map(|d| d.code.meta().hidden_by)
        .map(|cause| cause.code)
        .collect();
    for d in found.iter().filter(|d| causes.contains(&d.code) && d.severity >= severity) {
        let (file, line) = line(d);
        lines.insert((d.code, file, line));
        clusters.extend(d.cluster.map(|c| (d.code, c)));
        nodes.extend(d.nodes.iter().map(|n| (d.code, *n)));
        if let Some(key) = d.keys.first() {
            keys.extend(owners(d).map(|owner| (d.code, owner, key.clone())));
        }
    }
    found.retain(|d| {
        d.severity != severity
            || !d.code.meta().hidden_by.iter().any(|Cause { code, near, .. }| match near {
                Near::Line => {
                    let (file, line) = line(d);
                    lines.contains(&(*code, file, line))
                }
                Near::Cluster => d.cluster.is_some_and(|c| clusters.contains(&(*code, c))),
                Near::Key => d
                    .keys
                    .first()
                    .is_some_and(|key| owners(d).any(|owner| keys.contains(&(*code, owner, key.clone())))),
                Near::Node => d.nodes.iter().any(|n| nodes.contains(&(*code, *n))),
            })
    });
}

/// Whose key it is.
#[derive(PartialEq, Eq, Hash)]
enum Owner {
    Node(NodeRef),
    File(FileId),
}

/// The nodes of a finding, or its file if it is about a client.
fn owners(d: &Finding) -> impl Iterator<Item = Owner> {
    let file = d.nodes.is_empty().then_some(Owner::File(d.primary.span.file));
    d.nodes.iter().copied().map(Owner::Node).chain(file)
}

/// Adds what the checks of an operator have found. They know better than a general check that reports the same rule on one of their lines.
pub(crate) fn prefer(mut own: Sink, found: &mut Sink, sources: &Sources) {
    let line = |code: Code, span: Span| (code, sources.line(span));
    let lines: HashSet<_> =
        own.iter().flat_map(|d| d.labels().map(|(label, _)| line(d.code, label.span))).collect();
    found.retain(|d| lines.is_empty() || !lines.contains(&line(d.code, d.primary.span)));
    found.append(&mut own);
}

/// Adds the `fallbacks` whose lines have no error or warning yet.
pub(crate) fn fall_back(mut fallbacks: Sink, found: &mut Sink, sources: &Sources) {
    if fallbacks.is_empty() {
        return;
    }
    let faults = found.iter().filter(|d| d.severity > Severity::Info);
    let lines: HashSet<_> = faults.map(|d| sources.line(d.primary.span)).collect();
    fallbacks.retain(|d| !d.labels().any(|(label, _)| lines.contains(&sources.line(label.span))));
    found.append(&mut fallbacks);
}
