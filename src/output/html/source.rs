//! The source lines of a finding: each label with its line, and the lines around the first one.

use std::io;
use std::ops::Range;

use super::{HtmlControls, prose, text};
use crate::names::ShortNames;
use crate::output::shown::ShownLine;
use crate::output::{View, Views};
use kraftlint_checks::diagnostic::{Diagnostic, Label, mask};
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::source::Span;

/// Labels beyond these are counted.
const MOST_LABELS: usize = 8;

/// Bytes of a line before and after its marked part.
const LONGEST: usize = 160;

pub(super) fn write(
    d: &Diagnostic,
    views: &Views<'_>,
    names: &ShortNames<'_>,
    controls: &dyn HtmlControls,
    out: &mut dyn io::Write,
) -> io::Result<()> {
    for (label, is_first) in drawn_labels(d).take(MOST_LABELS) {
        let Some(view) = views.get(label.span.file) else { continue };
        let place = controls.place(text(&views.place(label.span)), label.span);
        let what = prose(&names.in_finding(d, &label.message));
        let what = if what.is_empty() { what } else { format!(": {what}") };
        writeln!(
            out,
            "<figure>\n<figcaption><code>{place}</code>{what}</figcaption>\n<pre>{}</pre>\n</figure>",
            lines(view, d, label, is_first)
        )?;
    }
    match d.labels().count() - drawn_labels(d).take(MOST_LABELS).count() {
        0 => Ok(()),
        more => writeln!(out, "<p class=\"dim\">and {}</p>", crate::output::count(more, "more place")),
    }
}

/// The labels of a finding that are drawn. Of many nodes that are only there for comparison, two are enough.
fn drawn_labels(diagnostic: &Diagnostic) -> impl Iterator<Item = (&Label, bool)> {
    let shown = if diagnostic.compared.len() > 4 { 2 } else { diagnostic.compared.len() };
    let places = || diagnostic.compared.iter().map(|(_, place)| *place);
    let mut left_out: HashSet<Span> = places().skip(shown).collect();
    places().take(shown).for_each(|place| _ = left_out.remove(&place));
    diagnostic.labels().filter(move |(label, _)| !left_out.contains(&label.span))
}

fn lines(view: &View<'_>, d: &Diagnostic, label: &Label, with_context: bool) -> String {
    let line = view.file.line_of(label.span.start);
    // KL972 marks a password in `.env`, where the next line may have a part of it, or the previous password.
    let around = usize::from(with_context && d.code != kraftlint_checks::diagnostic::Code::KL972);
    let last = (line + around).min(view.file.lines().len().saturating_sub(1));
    let mut out = String::new();
    for number in (line.saturating_sub(around)..=last).filter(|n| *n == line || view.is_context(*n)) {
        let ShownLine { range, is_cut } = view.shown_line(number, d);
        out.push_str(&format!("<i>{:>4}</i> ", number + 1));
        if number == line {
            let start = label.span.range().start.clamp(range.start, range.end);
            let end = label.span.range().end.clamp(start, range.end);
            let before = start.saturating_sub(LONGEST).max(range.start);
            let after = (end + LONGEST).min(range.end);
            let marked = start..end.min(start + LONGEST);
            out.push_str(&format!(
                "{}<mark>{}</mark>{}",
                shown(view, d, before..start),
                shown(view, d, marked),
                shown(view, d, end..after)
            ));
        } else {
            out.push_str(&shown(view, d, range.start..range.end.min(range.start + 2 * LONGEST)));
        }
        out.push_str(if is_cut { " …\n" } else { "\n" });
    }
    out
}

/// Bytes of one line without the secrets in them.
fn shown(view: &View<'_>, d: &Diagnostic, range: Range<usize>) -> String {
    let (mut out, mut at) = (String::new(), range.start);
    for secret in view.hidden(range.clone(), d) {
        out.push_str(&text(&view.file.text(at..secret.start.max(at))));
        out.push_str(mask::HIDDEN);
        at = secret.end.min(range.end);
    }
    out + &text(&view.file.text(at..range.end))
}
