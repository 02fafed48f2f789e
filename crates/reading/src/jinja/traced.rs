//! A string that a template has made, with the place of each part.

use std::ops::Range;

use crate::source::render::RenderedOrigin;
use crate::source::{FileId, Sources, Span};
use crate::text::{HOLE, Holes as _, Slice, Text};

/// Stands for the result of a statement that could not be followed. Unlike one hole, it may be several entries of a list, or several lines.
pub const ANY_LINES: &str = "\u{fdd0}\u{fdd0}";

/// Unlike the pieces of a `Text`, its parts may be inside each other: a variable is made of other variables.
#[derive(Debug, Clone)]
pub struct TracedText {
    string: String,
    place: Span,
    /// Each comes before those inside it.
    parts: Vec<Part>,
}

#[derive(Debug, Clone)]
struct Part {
    range: Range<usize>,
    source: Span,
    through: Option<Span>,
}

impl TracedText {
    /// A string that is written or computed at `place`.
    pub fn new(string: impl Into<String>, place: Span) -> TracedText {
        TracedText { string: string.into(), place, parts: Vec::new() }
    }

    /// An unknown string.
    pub fn hole(place: Span) -> TracedText {
        TracedText::new(HOLE, place)
    }

    /// The string, with [`HOLE`] for each unknown part.
    pub fn as_str(&self) -> &str {
        &self.string
    }

    /// The string, if all of it is known.
    pub fn known(&self) -> Option<&str> {
        Some(self.as_str()).filter(|string| !string.has_hole())
    }

    /// The place of the whole.
    pub fn place(&self) -> Span {
        self.place
    }

    /// The places of the whole and of all parts.
    pub fn sources(&self) -> impl Iterator<Item = Span> {
        self.parts.iter().map(|part| part.source).chain([self.place])
    }

    /// What it costs to copy it.
    pub(super) fn size(&self) -> usize {
        1 + self.string.len() / 16 + self.parts.len()
    }

    /// About the memory that it takes.
    pub fn bytes(&self) -> usize {
        self.string.len() + self.parts.len() * size_of::<Part>()
    }

    /// Appends text that has no place of its own.
    pub fn push_str(&mut self, string: &str) {
        self.string.push_str(string);
    }

    /// Appends the plain text of a template. Like Jinja, it drops the carriage returns.
    pub(super) fn push_lines(&mut self, text: Slice<'_>) {
        let mut start = 0;
        for line in text.as_str().split_inclusive('\n') {
            let content = text.range(start..start + line.trim_end_matches(['\r', '\n']).len());
            self.push(&TracedText::new(content.as_str(), content.span()), None);
            self.push_str(if line.ends_with('\n') { "\n" } else { "" });
            start += line.len();
        }
    }

    /// Appends `other`, which the expression at `through` has put here.
    pub fn push(&mut self, other: &TracedText, through: Option<Span>) {
        let whole = Part { range: 0..other.string.len(), source: other.place, through: None };
        let shift = self.string.len();
        let parts = [&whole].into_iter().chain(&other.parts).filter(|part| !part.range.is_empty());
        self.parts.extend(parts.map(|part| Part {
            range: part.range.start + shift..part.range.end + shift,
            source: part.source,
            through: through.or(part.through).filter(|through| !through.contains(part.source)),
        }));
        self.push_str(&other.string);
    }

    /// Appends the parts of `other`, which is no unit of its own.
    pub fn extend(&mut self, other: TracedText) {
        let shift = self.string.len();
        let moved = |part: Part| Part { range: part.range.start + shift..part.range.end + shift, ..part };
        self.parts.extend(other.parts.into_iter().map(moved));
        self.push_str(&other.string);
    }

    /// The bytes in `range`.
    pub fn slice(&self, range: Range<usize>) -> TracedText {
        let cut = |at: usize| at.clamp(range.start, range.end) - range.start;
        let parts =
            self.parts.iter().map(|part| Part { range: cut(part.range.start)..cut(part.range.end), ..*part });
        TracedText {
            string: self.string.get(range.clone()).unwrap_or_default().to_owned(),
            place: self.place,
            parts: parts.filter(|part| !part.range.is_empty()).collect(),
        }
    }

    /// Puts `new` in the place of each of the `ranges`, which are sorted and do not overlap.
    pub fn replace(&self, ranges: &[Range<usize>], new: &str) -> TracedText {
        let (mut string, mut ends, mut from) = (String::new(), Vec::new(), 0);
        for range in ranges {
            string.extend([self.string.get(from..range.start).unwrap_or_default(), new]);
            ends.push(string.len());
            from = range.end;
        }
        string.push_str(self.string.get(from..).unwrap_or_default());
        let moved = |at: usize| {
            let before = ranges.partition_point(|range| range.start < at).checked_sub(1);
            before.and_then(|i| Some(ends.get(i)? + at.saturating_sub(ranges.get(i)?.end))).unwrap_or(at)
        };
        let parts = self
            .parts
            .iter()
            .map(|part| Part { range: moved(part.range.start)..moved(part.range.end), ..*part });
        TracedText { string, place: self.place, parts: parts.filter(|part| !part.range.is_empty()).collect() }
    }

    /// The same string, with the innermost place of each part.
    pub fn to_text(&self) -> Text {
        let mut places = vec![self.place; self.string.len()];
        for part in &self.parts {
            places.get_mut(part.range.clone()).unwrap_or_default().fill(part.source);
        }

        let (mut text, mut start) = (Text::at(self.place), 0);
        for run in places.chunk_by(Span::eq) {
            let place = run.first().copied().unwrap_or(self.place);
            let string = self.string.get(start..start + run.len()).unwrap_or_default();
            for (number, known) in string.split(HOLE).enumerate() {
                if number > 0 {
                    text.push_hole(place);
                }
                text.push_decoded(known, place);
            }
            start += run.len();
        }
        text
    }

    /// Adds it to `sources` as a file that was rendered from the one with its place.
    pub fn to_file(&self, sources: &mut Sources) -> FileId {
        let file = sources.add_rendered(self.place.file, &self.string);
        let origin = |part: &Part| RenderedOrigin {
            rendered: Span::new(file, part.range.clone()),
            source: part.source,
            through: part.through,
        };
        sources.set_origins(file, None, self.parts.iter().map(origin).collect());
        file
    }
}
