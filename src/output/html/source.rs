//! Renders the source lines of a finding as HTML: one figure for each label, with secrets masked.

use std::io;
use std::ops::Range;

use super::controls::HtmlControls;
use super::escape::prose;
use crate::names::ShortNames;
use crate::output::shown::ShownLine;
use crate::output::xml::text;
use crate::output::{SourceView, SourceViews, count};
use kraftlint_checks::diagnostic::{Diagnostic, Label, mask};
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::source::Span;

/// The maximum number of labels that are drawn. The rest are only counted.
const MAX_LABELS: usize = 8;

/// If a finding compares a value with more nodes than this, only [`SAMPLED_NODES`] of them are drawn.
const MAX_COMPARED_NODES: usize = 4;
const SAMPLED_NODES: usize = 2;

/// The maximum length, in bytes, of the marked part of a line, and of the text on each side of it.
const MAX_PART_BYTES: usize = 160;

/// Writes a figure for each label of `finding` that is drawn, followed by the number of the other labels.
pub(super) fn write(
    finding: &Diagnostic,
    views: &SourceViews<'_>,
    names: &ShortNames<'_>,
    controls: &dyn HtmlControls,
    out: &mut dyn io::Write,
) -> io::Result<()> {
    let mut omitted = finding.labels().count();
    for label in drawn_labels(finding) {
        omitted -= 1;
        let Some(view) = views.get(label.span.file) else { continue };
        let location = controls.place(text(&views.location(label.span)), label.span);
        let message = prose(&names.shorten_in_finding(finding, &label.message));
        let separator = if message.is_empty() { "" } else { ": " };
        writeln!(
            out,
            "<figure>\n<figcaption><code>{location}</code>{separator}{message}</figcaption>\n<pre>{}</pre>\n</figure>",
            numbered_line(view, finding, label.span)
        )?;
    }
    if omitted > 0 {
        writeln!(out, "<p class=\"dim\">and {}</p>", count(omitted, "more place"))?;
    }
    Ok(())
}

/// Returns the labels to draw.
fn drawn_labels(finding: &Diagnostic) -> impl Iterator<Item = &Label> {
    let compared = &finding.compared;
    let drawn_count = if compared.len() > MAX_COMPARED_NODES { SAMPLED_NODES } else { compared.len() };
    let mut omitted: HashSet<Span> = compared.iter().skip(drawn_count).map(|(_, span)| *span).collect();
    // A node that is drawn may share its line with an omitted node, as in an env file.
    for (_, span) in compared.iter().take(drawn_count) {
        omitted.remove(span);
    }
    finding
        .labels()
        .map(|(label, _)| label)
        .filter(move |label| !omitted.contains(&label.span))
        .take(MAX_LABELS)
}

/// Returns the first line of `span`, after its number.
fn numbered_line(view: &SourceView<'_>, finding: &Diagnostic, span: Span) -> String {
    let line = view.file.line_of(span.start);
    let ShownLine { range, is_cut } = view.shown_line(line, finding);
    let ellipsis = if is_cut { " …" } else { "" };
    format!("<i>{:>4}</i> {}{ellipsis}\n", line + 1, line_with_mark(view, finding, range, span))
}

/// Returns the bytes `line` of the file, with a `<mark>` element around the part that `span` covers.
fn line_with_mark(view: &SourceView<'_>, finding: &Diagnostic, line: Range<usize>, span: Span) -> String {
    let start = span.range().start.clamp(line.start, line.end);
    let end = span.range().end.clamp(start, line.end);
    let before = masked(view, finding, start.saturating_sub(MAX_PART_BYTES).max(line.start)..start);
    let marked = masked(view, finding, start..end.min(start + MAX_PART_BYTES));
    let after = masked(view, finding, end..(end + MAX_PART_BYTES).min(line.end));
    format!("{before}<mark>{marked}</mark>{after}")
}

/// Returns the bytes `range` of one line as escaped HTML, with stars in place of each secret.
fn masked(view: &SourceView<'_>, finding: &Diagnostic, range: Range<usize>) -> String {
    let (mut html, mut offset) = (String::new(), range.start);
    for secret in view.masked_ranges(range.clone(), finding) {
        html.push_str(&text(&view.file.text(offset..secret.start.max(offset))));
        html.push_str(mask::HIDDEN);
        offset = secret.end.min(range.end);
    }
    html + &text(&view.file.text(offset..range.end))
}
