//! Decides which diagnostics the ignore comments suppress: `# kraftlint: ignore[KL101] reason`.
//!
//! At the end of a line, a comment applies to that line; on its own line, it applies to the next one. It suppresses a
//! diagnostic that has any label there, with these exceptions:
//!
//! - A comment has no effect if it is malformed, or lacks a reason that the settings require.
//! - If three or more nodes have the same id, a comment only excuses one of them.
//! - A comment that ignores a warning on its own line does not also ignore the error of another node.
//! - A diagnostic about a change needs a comment that gives a reason and is added by that change, so that the comment
//!   never hides a later change.
//! - A comment from before a change does not hide a problem that the change makes worse. At the limit of a broker or
//!   topic, it does not hide a later producer either.

use super::comment_target::{starts_with_directive, target_line};
use super::ignore_comment::{SuppressedRule, Suppression};
use crate::base::context::revision::Revision;
use crate::base::diagnostic::{Code, Diagnostic, Label, Severity};
use crate::base::lookups::client_limits::MAX_REQUEST_SIZE;
use crate::base::lookups::size_limits::MESSAGE_MAX_BYTES;
use kraftlint_model::Model;
use kraftlint_reading::comment_signs;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::source::{FileId, Sources, Span};

/// The ignore comments of a run.
#[derive(Debug, Default)]
pub(super) struct Suppressions {
    /// The comments, sorted by file and position.
    all: Vec<Suppression>,
    /// The indexes in `all` of the comments that apply to a 0-based line.
    by_line: HashMap<(FileId, usize), Vec<usize>>,
    /// The files in which a comment without a reason has no effect.
    files_requiring_reason: HashSet<FileId>,
    /// The producers' limits that no comment ignored before the change. Empty unless a change is checked.
    later_producers: HashSet<Span>,
}

impl Suppressions {
    /// Parses the ignore comments among `checked_comments`, and those in the files that the model only searched.
    pub(super) fn read(
        checked_comments: &[Span],
        model: &Model,
        sources: &Sources,
        needs_reason: impl Fn(FileId) -> bool,
    ) -> Suppressions {
        let checked: HashSet<&Span> = checked_comments.iter().collect();
        // A file can be both checked and searched. Of overlapping spans the first stays, preferably a checked one.
        let mut spans = [checked_comments, &model.comments_in_searched_files].concat();
        spans.order_by_key(|span| (span.file, span.start, !checked.contains(span)));
        spans.dedup_by(|later, first| later.file == first.file && later.start < first.end);

        let mut suppressions = Suppressions::default();
        for span in spans {
            let Some(mut suppression) = Suppression::parse(&sources.text(span), span) else { continue };
            suppression.is_in_checked_file = checked.contains(&span);
            if needs_reason(span.file) {
                suppressions.files_requiring_reason.insert(span.file);
            }
            let file = sources.file(span.file);
            for line in comment_signs::lines_covered(file, target_line(file, span.start)) {
                suppressions.by_line.entry((span.file, line)).or_default().push(suppressions.all.len());
            }
            suppressions.all.push(suppression);
        }
        suppressions
    }

    /// Sets `is_new` on the comments that the `earlier` revision lacks. A comment that only moves to another file is
    /// not new.
    pub(super) fn mark_new(&mut self, sources: &Sources, earlier: &Revision) {
        let old_sources = &earlier.report.sources;
        let old = Suppressions::read(&earlier.comments, &earlier.model, old_sources, |_| false);

        let mut count_changes: HashMap<CommentText<'_>, isize> = HashMap::default();
        for (suppressions, sources, delta) in [(&old.all, old_sources, -1), (&self.all, sources, 1)] {
            for text in suppressions.iter().flat_map(|suppression| CommentText::keys(suppression, sources)) {
                *count_changes.entry(text).or_default() += delta;
            }
        }
        for suppression in &mut self.all {
            let keys = CommentText::keys(suppression, sources);
            suppression.is_new =
                keys.iter().all(|key| count_changes.get(key).is_some_and(|change| *change > 0));
        }
    }

    /// Records for which nodes each comment ignores a warning on its own line. Call this before [`Self::suppress`].
    pub(super) fn record_warnings<'d>(
        &mut self,
        diagnostics: impl Iterator<Item = &'d Diagnostic>,
        sources: &Sources,
    ) {
        if self.all.is_empty() {
            return;
        }
        for warning in diagnostics.filter(|diagnostic| diagnostic.severity == Severity::Warning) {
            for index in self.by_line.get(&line_of(&warning.primary, sources)).into_iter().flatten() {
                let Some(suppression) = self.all.get_mut(*index) else { continue };
                for entry in suppression.entries.iter_mut().filter(|entry| entry.pattern.covers(warning)) {
                    entry.warned_nodes.extend(nodes_to_change(warning).iter().cloned());
                }
            }
        }
    }

    /// Records the producers in `diagnostics` that no comment ignored `before`. Call this before [`Self::suppress`].
    ///
    /// Each finding about a producer also labels the limit of the broker or topic, so a comment there covers all
    /// producers. Only the earlier revision shows which of them the comment was written for.
    pub(super) fn record_later_producers<'d>(
        &mut self,
        diagnostics: impl Iterator<Item = &'d Diagnostic>,
        sources: &'d Sources,
        before: &Revision,
    ) {
        let ignored = before.ignored_findings.iter().flat_map(Diagnostic::with_notes);
        let mut earlier = reported_limits(ignored, &before.report.sources);
        let mut later = reported_limits(diagnostics, sources);
        for is_same in PAIRINGS {
            later.retain(|new| earlier.extract_if(.., |old| is_same(old, new)).next().is_none());
        }
        self.later_producers = later.iter().map(|limit| limit.place).collect();
    }

    /// Returns `true` if the comments at its labels suppress `diagnostic`.
    ///
    /// Also sets `is_at_finding` on those comments, and `is_used` on each entry that applies to the diagnostic.
    pub(super) fn suppress(&mut self, diagnostic: &Diagnostic, model: &Model, sources: &Sources) -> bool {
        if self.all.is_empty() {
            return false;
        }

        let primary_line = line_of(&diagnostic.primary, sources);
        let later_producer_line =
            self.is_later_producer(diagnostic).then(|| sources.line(diagnostic.original_span()));
        let mut ignored_lines = HashSet::default();
        for (label, _) in diagnostic.labels() {
            let line = line_of(label, sources);
            for index in self.by_line.get(&line).into_iter().flatten() {
                let Some(suppression) = self.all.get_mut(*index) else { continue };
                suppression.is_at_finding = true;
                let is_valid = if diagnostic.code.is_about_change() {
                    suppression.has_reason && suppression.is_new
                } else {
                    suppression.has_reason || !self.files_requiring_reason.contains(&label.span.file)
                };
                if suppression.is_malformed || !is_valid {
                    continue;
                }

                for entry in suppression.entries.iter_mut().filter(|entry| entry.pattern.covers(diagnostic)) {
                    if line != primary_line && is_for_other_nodes_warning(entry, diagnostic) {
                        continue;
                    }
                    entry.is_used = true;
                    let is_outdated =
                        diagnostic.is_worsened || later_producer_line.is_some_and(|own| own != line);
                    if suppression.is_new || !is_outdated {
                        ignored_lines.insert(line);
                    }
                }
            }
        }
        !ignored_lines.is_empty() && ignored_lines.len() >= comments_needed(diagnostic, model, sources)
    }

    /// Returns `true` if `diagnostic` is about a producer that no comment ignored before the change.
    pub(super) fn is_later_producer(&self, diagnostic: &Diagnostic) -> bool {
        self.later_producers.contains(&diagnostic.original_span())
    }

    /// Adds a label at a malformed comment that was meant to suppress `diagnostic`. The comment's own finding is only a
    /// hint, which is easy to miss.
    pub(super) fn label_malformed(&self, diagnostic: &mut Diagnostic, sources: &Sources) {
        if self.all.is_empty() {
            return;
        }
        if let Some(span) = self.find_comment(diagnostic, sources, |suppression| suppression.is_malformed) {
            let message = format!("no effect; write `kraftlint: ignore[{}]`", diagnostic.rule());
            diagnostic.related.push(Label { span, message: message.into() });
        }
    }

    /// Adds a label at an older comment that no longer suppresses `diagnostic`, because the change makes the problem
    /// worse or adds the producer.
    pub(super) fn label_outdated(&self, diagnostic: &mut Diagnostic, sources: &Sources) {
        let message = if diagnostic.is_worsened {
            "this change makes the problem worse; to accept that, write a new reason"
        } else if self.is_later_producer(diagnostic) {
            "an older comment does not cover this producer; add one at the producer's limit"
        } else {
            return;
        };
        let is_outdated = |suppression: &Suppression| !suppression.is_new && !suppression.is_malformed;
        if let Some(span) = self.find_comment(diagnostic, sources, is_outdated) {
            diagnostic.related.push(Label { span, message: message.into() });
        }
    }

    /// Returns the comments that concern this run: those in checked files, and those at a finding.
    pub(super) fn iter(&self) -> impl Iterator<Item = &Suppression> {
        self.all.iter().filter(|suppression| suppression.is_in_checked_file || suppression.is_at_finding)
    }

    /// Returns the first comment at a label of `diagnostic` that names its rule and satisfies `predicate`.
    fn find_comment(
        &self,
        diagnostic: &Diagnostic,
        sources: &Sources,
        predicate: fn(&Suppression) -> bool,
    ) -> Option<Span> {
        let indexes = diagnostic.labels().filter_map(|(label, _)| self.by_line.get(&line_of(label, sources)));
        let mut candidates = indexes.flatten().filter_map(|index| self.all.get(*index));
        Some(
            candidates.find(|candidate| predicate(candidate) && candidate.names_rule_of(diagnostic))?.comment,
        )
    }
}

/// A key under which equal comments are counted.
#[derive(PartialEq, Eq, Hash)]
enum CommentText<'s> {
    InFile { file: &'s str, text: String },
    Anywhere(String),
}

impl<'s> CommentText<'s> {
    fn keys(suppression: &Suppression, sources: &'s Sources) -> [CommentText<'s>; 2] {
        let text = sources.text(suppression.comment).trim().to_owned();
        let file = sources.name(suppression.comment.file);
        [CommentText::InFile { file, text: text.clone() }, CommentText::Anywhere(text)]
    }
}

/// A producer's limit that has a finding.
struct ReportedLimit<'r> {
    place: Span,
    file: &'r str,
    clients: Vec<&'r str>,
    value: String,
}

/// The ways to recognise a limit in another revision, in order: it is unchanged, has another value, or has moved.
const PAIRINGS: [fn(&ReportedLimit<'_>, &ReportedLimit<'_>) -> bool; 3] = [
    |old, new| old.file == new.file && old.clients == new.clients && old.value == new.value,
    |old, new| old.file == new.file && old.clients == new.clients,
    |old, new| old.value == new.value,
];

/// Returns each limit of a producer once, although it may have a finding in several clusters or stages.
fn reported_limits<'r>(
    diagnostics: impl Iterator<Item = &'r Diagnostic>,
    sources: &'r Sources,
) -> Vec<ReportedLimit<'r>> {
    let mut seen = HashSet::default();
    let mut limits = Vec::new();
    for diagnostic in diagnostics.filter(|diagnostic| is_about_producer(diagnostic)) {
        let place = diagnostic.original_span();
        if seen.insert(place) {
            let (file, value) = (sources.name(place.file), sources.text(place).into_owned());
            limits.push(ReportedLimit { place, file, clients: diagnostic.party_names(), value });
        }
    }
    limits
}

fn is_about_producer(diagnostic: &Diagnostic) -> bool {
    let key = diagnostic.keys.first().map(String::as_str);
    // KL403 uses librdkafka's name for the limit of such a producer.
    matches!(
        (diagnostic.code, key),
        (Code::KL401 | Code::KL403, Some(MAX_REQUEST_SIZE)) | (Code::KL403, Some(MESSAGE_MAX_BYTES))
    )
}

/// Returns `true` if `entry` ignores a warning about some nodes, while `diagnostic` is an error about another node.
fn is_for_other_nodes_warning(entry: &SuppressedRule, diagnostic: &Diagnostic) -> bool {
    diagnostic.severity == Severity::Error
        && !entry.warned_nodes.is_empty()
        && nodes_to_change(diagnostic).iter().any(|node| !entry.warned_nodes.contains(node))
}

/// Returns the nodes that the diagnostic is blamed on, or else its first node.
fn nodes_to_change(diagnostic: &Diagnostic) -> &[String] {
    match &diagnostic.blamed {
        Some(blamed) => &blamed.nodes,
        None => diagnostic.nodes.get(..1).unwrap_or_default(),
    }
}

/// Returns the line that a comment must apply to in order to cover `label`. A label for a whole file, or at its
/// shebang, is covered by a comment at the top of the file.
fn line_of(label: &Label, sources: &Sources) -> (FileId, usize) {
    let file = sources.file(label.span.file);
    let is_at_top = file.line_of(label.span.start) == 0 && starts_with_directive(file);
    if is_at_top || sources.is_whole_file(label.span) {
        return (label.span.file, target_line(file, 0));
    }
    sources.line(label.span)
}

/// Returns the number of lines that need a comment to suppress `diagnostic`.
///
/// That is 1, except for a duplicate id (KL101) on three or more nodes, where all lines with the id but one need a
/// comment. Otherwise a third node with that id would go unnoticed.
fn comments_needed(diagnostic: &Diagnostic, model: &Model, sources: &Sources) -> usize {
    if diagnostic.code != Code::KL101 || diagnostic.nodes.len() < 3 {
        return 1;
    }
    let names: HashSet<&String> = diagnostic.nodes.iter().collect();
    let nodes = model.nodes.iter().filter(|node| names.contains(&node.name));
    let id_spans = nodes.map(|node| node.id_setting().map_or(node.anchor, |id| id.place().span()));
    let id_lines: HashSet<_> = id_spans.map(|span| sources.line(sources.origin(span))).collect();
    id_lines.len().saturating_sub(1)
}
