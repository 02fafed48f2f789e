//! Draws the source snippets of a finding, with underlines and labels. This is the only module that uses miette.
//!
//! miette gets one line at a time, already shortened and masked by [`line`]. So its work does not depend on the size of a file, and it
//! never sees a secret.

use std::fmt;
use std::ops::Range;

use miette::{
    GraphicalReportHandler, GraphicalTheme, LabeledSpan, MietteError, MietteSpanContents, SourceCode,
    SourceSpan, SpanContents,
};

use super::super::shown::ShownLine;
use super::super::wrap::{columns, width, wrap};
use super::super::{Options, View, Views, plain};
use super::line;
use kraftlint_checks::diagnostic::Diagnostic;
use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::source::Span;

/// The maximum width, in columns, of a value that is shown without its line.
const LONGEST_VALUE: usize = 40;

/// The minimum width of a wrapped label, because one word per line is hard to read.
const NARROWEST_LABEL: usize = 12;

/// A span to underline, with the text of its label.
pub(super) struct Underline {
    pub(super) span: Span,
    pub(super) text: String,
    /// Whether the span is a value to change, rather than supporting evidence.
    pub(super) is_wrong: bool,
}

/// Draws source snippets with the colours, characters and width of one output.
pub(super) struct SnippetPrinter<'v, 'r> {
    wrong: Ink,
    evidence: Ink,
    views: &'v Views<'r>,
    width: usize,
    is_unicode: bool,
}

/// The style of one kind of mark: a wrong value, or evidence.
struct Ink {
    handler: GraphicalReportHandler,
    underline: char,
}

impl Ink {
    /// As in rustc, the two kinds get different underline characters, so that they also differ without colours.
    fn new(options: &Options, is_wrong: bool) -> Ink {
        let mut theme = match (options.unicode, options.color) {
            (true, true) => GraphicalTheme::unicode(),
            (true, false) => GraphicalTheme::unicode_nocolor(),
            (false, true) => GraphicalTheme::ascii(),
            (false, false) => GraphicalTheme::none(),
        };
        let underline = match (options.unicode, is_wrong) {
            (true, true) => '━',
            (true, false) => '─',
            (false, true) => '^',
            (false, false) => '-',
        };
        let signs = &mut theme.characters;
        (signs.underline, signs.underbar) = (underline, underline);
        if !options.unicode {
            signs.ltop = '-';
        }
        if options.color {
            let styles = &mut theme.styles;
            styles.highlights = vec![if is_wrong { styles.error } else { styles.error.blue() }.bold()];
            styles.link = styles.error.default_color();
        }
        Ink { handler: GraphicalReportHandler::new_themed(theme).with_links(false), underline }
    }
}

impl<'v, 'r> SnippetPrinter<'v, 'r> {
    pub(super) fn new(views: &'v Views<'r>, options: &Options, width: usize) -> SnippetPrinter<'v, 'r> {
        let (wrong, evidence) = (Ink::new(options, true), Ink::new(options, false));
        SnippetPrinter { wrong, evidence, views, width, is_unicode: options.unicode }
    }

    /// The ellipsis that replaces the omitted part of a long line.
    fn gap(&self) -> &'static str {
        if self.is_unicode { "…" } else { "..." }
    }

    /// Draws the lines of `marks` in one frame, in the given order. The marks are labels of the diagnostic `d`.
    pub(super) fn draw(&self, d: &Diagnostic, marks: &[Underline]) -> String {
        let line_of = |mark: &Underline| (mark.span.file, self.views.position(mark.span).0);
        let digits = |number: usize| number.to_string().len();
        let gutter = marks.iter().map(|mark| digits(line_of(mark).1)).max().unwrap_or(1);
        let room = self.width.saturating_sub(gutter + 4);

        let (mut drawn, mut bottom, mut previous) = (String::new(), String::new(), None);
        for on_line in marks.chunk_by(|a, b| line_of(a) == line_of(b)) {
            for (mark, snippet) in self.snippets(d, on_line, room) {
                let (file, number) = line_of(mark);
                let mut frame = self.frame(mark, snippet, room);
                // miette draws a complete frame for each mark. Join them into one, and keep only the last bottom border.
                if previous.is_some() && self.is_unicode {
                    frame = frame.replacen('╭', "├", 1);
                }
                let pad = " ".repeat(gutter - digits(number));
                let mut rows = frame.lines();
                bottom = format!("{pad}{}\n", rows.next_back().unwrap_or_default());

                // miette's first three rows are an empty message, the location and the source line. Skip the message, and also the
                // location and the line if they follow from the snippet above.
                let known = match previous.replace((file, number)) {
                    Some(above) if above == (file, number) => 3,
                    Some(above) if above == (file, number - 1) => 2,
                    _ => 1,
                };
                rows.skip(known).for_each(|row| drawn.extend([&pad, row, "\n"]));
            }
        }
        drawn + &bottom
    }

    /// One snippet for each of `marks`, which must be on one line. All snippets show the same part of that line.
    fn snippets<'m>(
        &self,
        d: &Diagnostic,
        marks: &'m [Underline],
        room: usize,
    ) -> Vec<(&'m Underline, Snippet)> {
        let Some(first) = marks.first() else { return Vec::new() };
        let Some(view) = self.views.get(first.span.file) else { return Vec::new() };
        let number = view.file.line_of(first.span.start);

        let mut ranges = Vec::from_iter(marks.iter().map(|mark| first_line(view, mark.span)));
        ranges.order_by_key(|range| (range.start, range.end));
        let mut text = String::new();
        let ShownLine { range: line, is_cut } = view.shown_line(number, d);
        let ellipsis = if is_cut { format!(" {}", self.gap()) } else { String::new() };
        let room = room.saturating_sub(width(&ellipsis));
        let mut places = line::draw(view, d, line.clone(), &ranges, room, self.gap(), &mut text);
        if is_cut && !text.ends_with(self.gap()) {
            text += &ellipsis;
            for (place, _) in places.iter_mut().zip(&ranges).filter(|(_, marked)| marked.end > line.end) {
                place.end = text.len();
            }
        }

        let mut snippets = Vec::new();
        for mark in marks {
            let own = ranges.iter().position(|range| *range == first_line(view, mark.span));
            let Some(place) = own.and_then(|own| places.get(own)) else { continue };
            let (name, column) = (plain(view.file.name()).into_owned(), view.position(mark.span.start).1 - 1);
            let snippet =
                Snippet { name, number, column, text: text.clone(), place: place.clone(), label: None };
            snippets.push((mark, snippet.with_visible_place()));
        }
        snippets
    }

    /// Draws one mark. Its label goes after the underline, or else before it. If neither side has room, miette puts the label below.
    fn frame(&self, mark: &Underline, mut snippet: Snippet, room: usize) -> String {
        let ink = if mark.is_wrong { &self.wrong } else { &self.evidence };
        let (before, under) =
            (snippet.columns(0..snippet.place.start), snippet.columns(snippet.place.clone()));
        let needed = width(&mark.text) + 1;
        let underline = ink.underline.to_string().repeat(under.max(1));

        let (bare, labelled) = if mark.text.is_empty() {
            (String::new(), String::new())
        } else if before + under + needed <= room {
            (underline.clone(), format!("{underline} {}", mark.text))
        } else if needed <= before {
            (format!("{:needed$}{underline}", ""), format!("{} {underline}", mark.text))
        } else {
            let left = room.saturating_sub(before + under / 2 + 4).max(NARROWEST_LABEL);
            snippet.label = Some(Vec::from_iter(wrap(&mark.text, left)).join("\n"));
            (String::new(), String::new())
        };

        let mut frame = String::new();
        if ink.handler.render_report(&mut frame, &snippet).is_err() {
            return String::new();
        }
        // The underline is in the fourth row.
        let start: usize = frame.split_inclusive('\n').take(3).map(str::len).sum();
        let rest = frame.split_off(start);
        frame + &rest.replacen(&bare, &labelled, 1)
    }

    /// The value under the primary label of `d`: its first line, cut if it is long. `None` if it contains a secret.
    pub(super) fn value(&self, d: &Diagnostic) -> Option<String> {
        let view = self.views.get(d.primary.span.file)?;
        let range = first_line(view, d.primary.span);
        if range.is_empty() || !view.hidden(range.clone(), d).is_empty() {
            return None;
        }

        let mut out = String::new();
        line::draw(view, d, range, &[], LONGEST_VALUE, self.gap(), &mut out);
        Some(out)
    }
}

/// The part of `span` that is on the line where it starts.
fn first_line(view: &View<'_>, span: Span) -> Range<usize> {
    let line = view.line_range(view.file.line_of(span.start));
    let start = span.range().start.clamp(line.start, line.end);
    start..span.range().end.clamp(start, line.end)
}

/// One source line with one mark, in the form that miette takes.
#[derive(Debug)]
struct Snippet {
    name: String,
    /// The line and the column of the mark in the file, both from 0.
    number: usize,
    column: usize,
    text: String,
    /// The mark in `text`.
    place: Range<usize>,
    label: Option<String>,
}

impl Snippet {
    /// Widens an empty mark to one character, so that there is something to underline.
    fn with_visible_place(mut self) -> Snippet {
        if self.place.is_empty() {
            if self.place.start >= self.text.len() {
                self.text.push(' ');
            }
            let next = self.text.get(self.place.start..).and_then(|rest| rest.chars().next());
            self.place.end = self.place.start + next.map_or(0, char::len_utf8);
        }
        self
    }

    fn columns(&self, part: Range<usize>) -> usize {
        self.text.get(part).map_or(0, |text| text.chars().map(columns).sum())
    }
}

impl SourceCode for Snippet {
    fn read_span<'a>(
        &'a self,
        _: &SourceSpan,
        _: usize,
        _: usize,
    ) -> Result<Box<dyn SpanContents<'a> + 'a>, MietteError> {
        let (text, whole) = (self.text.as_bytes(), SourceSpan::from(0..self.text.len()));
        Ok(Box::new(MietteSpanContents::new_named(
            self.name.clone(),
            text,
            whole,
            self.number,
            self.column,
            1,
        )))
    }
}

impl miette::Diagnostic for Snippet {
    fn source_code(&self) -> Option<&dyn SourceCode> {
        Some(self)
    }

    fn labels(&self) -> Option<Box<dyn Iterator<Item = LabeledSpan> + '_>> {
        Some(Box::new(std::iter::once(LabeledSpan::new_primary_with_span(
            self.label.clone(),
            self.place.clone(),
        ))))
    }
}

impl std::error::Error for Snippet {}

impl fmt::Display for Snippet {
    fn fmt(&self, _: &mut fmt::Formatter<'_>) -> fmt::Result {
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::super::super::tests::{find, render};
    use super::super::super::{Format, write};
    use super::*;
    use kraftlint_checks::diagnostic::Code;
    use kraftlint_checks::report::Report;

    fn one(bytes: &[u8], what: &str, label: &str) -> String {
        let mut report = Report::default();
        let id = report.sources.add("a.properties", bytes);
        let span = find(&report, id, what, 0);
        report.diagnostics.push(Diagnostic::new(Code::KL101, span, "message").label(label.to_owned()));
        render(&report, Format::Full)
    }

    #[test]
    fn wide_characters_tabs_and_controls() {
        let out = one("# x\n漢字=\t\u{1b}a\u{202e}=1\n".as_bytes(), "=1", "here");
        assert!(out.contains(" 2 | 漢字=   \u{fffd}a\u{fffd}=1\n   :            ^^ here\n"), "{out}");
        let out = one(b"gr\xf6\xdfe=1\r\n", "=1", "here");
        assert!(out.contains(" 1 | größe=1\n   :      ^^ here\n"), "{out}");
    }

    #[test]
    fn a_label_without_width_is_seen_at_the_end() {
        for (text, line) in
            [("a=1\n", " 2 |  \n   : ^"), ("a=1", " 1 | a=1 \n   :    ^"), ("", " 1 |  \n   : ^")]
        {
            let mut report = Report::default();
            let id = report.sources.add("a", text.as_bytes());
            let end = text.len();
            report.diagnostics.push(Diagnostic::new(Code::KL101, Span::new(id, end..end), "m").label("here"));
            let out = render(&report, Format::Full);
            assert!(out.contains(line) && out.contains("^ here\n"), "{out}");
        }
    }

    #[test]
    fn a_long_line_is_cut_around_its_labels() {
        let mut text = vec![b'x'; 100_000];
        text.splice(50_000..50_006, *b"needle");
        text.splice(..9, *b"log.dirs=");
        let out = one(&text, "needle", "here");
        let width = out.lines().map(str::len).max();
        assert!(width.is_some_and(|w| w <= 80), "{out}");
        assert!(out.contains("xxneedlexx") && out.contains(" | ...x") && out.contains("x...\n"), "{out}");
    }

    #[test]
    fn a_label_goes_where_it_has_room() {
        let line = format!("voters={}=x{}", "a".repeat(30), "b".repeat(30));
        let behind = one(line.as_bytes(), "voters", "a label of several words");
        assert!(behind.contains("   : ^^^^^^ a label of several words\n"), "{behind}");
        let before = one(line.as_bytes(), &"b".repeat(30), "a label of several words");
        assert!(
            before.contains(&format!("   : {:>38} {}\n", "a label of several words", "^".repeat(30))),
            "{before}"
        );
        let below = one(line.as_bytes(), &line, "a label of several words");
        assert!(below.contains("`-- a label of several words\n"), "{below}");
    }

    #[test]
    fn the_wrong_value_and_the_evidence_keep_their_colours() {
        let mut report = Report::default();
        let id = report.sources.add("a.properties", "a=1 b=2\n".as_bytes());
        let (left, right) = (find(&report, id, "1", 0), find(&report, id, "2", 0));
        for (wrong, evidence) in [(left, right), (right, left)] {
            report.diagnostics =
                vec![Diagnostic::new(Code::KL101, wrong, "m").label("wrong").related(evidence, "right")];
            let mut out = Vec::new();
            write(&report, Format::Full, &Options { color: true, ..Options::default() }, &mut out).unwrap();
            let out = String::from_utf8(out).unwrap();

            let rows = Vec::from_iter(out.lines().skip(3).take(2));
            assert!(
                matches!(rows[..], [first, _] if first.contains("\x1b[31;1m") && first.contains("^ wrong")),
                "{out}"
            );
            assert!(
                matches!(rows[..], [_, second] if second.contains("\x1b[34;1m") && second.contains("- right")),
                "{out}"
            );
        }
    }

    proptest::proptest! {
        #[test]
        fn never_panics(text in "[a\u{e9}漢\t\r\n=\u{feff}]{0,60}", spans in proptest::collection::vec((0u32..80, 0u32..80), 1..6), utf8: bool) {
            let mut report = Report::default();
            let mut bytes = text.into_bytes();
            if !utf8 {
                bytes.push(0xff);
            }
            let id = report.sources.add("a", bytes);
            let span = |(start, end): (u32, u32)| Span { file: id, start, end };
            let mut d = Diagnostic::new(Code::KL101, spans.first().map_or(span((0, 0)), |s| span(*s)), "m").label("x");
            for s in &spans {
                d = d.related(span(*s), "other");
            }
            report.diagnostics.push(d);
            for width in [0, 40, 80] {
                let mut out = Vec::new();
                write(&report, Format::Full, &Options { width, color: true, unicode: true, ..Options::default() }, &mut out).unwrap();
                let mut out = Vec::new();
                write(&report, Format::Json, &Options::default(), &mut out).unwrap();
            }
        }
    }
}
