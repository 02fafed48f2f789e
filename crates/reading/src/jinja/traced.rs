//! Strings that templates produce, traced back to the places in the user's files that their parts come from.

use std::ops::Range;

use crate::source::render::RenderedOrigin;
use crate::source::{FileId, Sources, Span};
use crate::text::{HOLE, Holes as _, Slice, Text};

/// Two holes, which stand for the output of code that could not be evaluated.
///
/// Unlike a single hole, they may be several entries of a list, or several lines.
pub const ANY_LINES: &str = "\u{fdd0}\u{fdd0}";

/// The number of bytes of text that count as one unit when the size of a value is measured.
pub(super) const TEXT_BYTES_PER_UNIT: usize = 16;

/// A string that knows where each of its parts was written.
///
/// Unlike the pieces of a [`Text`], the parts may be nested, because a variable can be made of other variables.
#[derive(Debug, Clone)]
pub struct TracedText {
    string: String,
    place: Span,
    /// The parts, each before those that are nested in it.
    parts: Vec<Part>,
}

/// A range of a [`TracedText`] and its origin.
#[derive(Debug, Clone)]
struct Part {
    range: Range<usize>,
    /// Where the text was written, such as the definition of a variable.
    source: Span,
    /// The expression that inserted the text, such as `{{ port }}`, unless `source` is inside that expression.
    inserted_by: Option<Span>,
}

impl Part {
    /// Returns the part with `new_offset` applied to both ends of its range.
    fn moved(&self, new_offset: impl Fn(usize) -> usize) -> Part {
        Part { range: new_offset(self.range.start)..new_offset(self.range.end), ..*self }
    }
}

impl TracedText {
    /// Creates a string that is written or computed at `place`.
    pub fn new(string: impl Into<String>, place: Span) -> TracedText {
        TracedText { string: string.into(), place, parts: Vec::new() }
    }

    /// Creates an unknown string.
    pub fn hole(place: Span) -> TracedText {
        TracedText::new(HOLE, place)
    }

    /// Returns the string, with [`HOLE`] for each unknown part.
    pub fn as_str(&self) -> &str {
        &self.string
    }

    /// Returns the string, unless it has a hole.
    pub fn known(&self) -> Option<&str> {
        if self.as_str().has_hole() { None } else { Some(self.as_str()) }
    }

    /// Returns the place of the whole string.
    pub fn place(&self) -> Span {
        self.place
    }

    /// Returns the places of all parts, followed by the place of the whole string.
    pub fn source_places(&self) -> impl Iterator<Item = Span> {
        self.parts.iter().map(|part| part.source).chain([self.place])
    }

    /// Returns the cost of copying the string, in the units of `JinjaValue::size`.
    pub(super) fn size(&self) -> usize {
        1 + self.string.len() / TEXT_BYTES_PER_UNIT + self.parts.len()
    }

    /// Returns the approximate memory that the string takes.
    pub fn estimated_bytes(&self) -> usize {
        self.string.len() + self.parts.len() * size_of::<Part>()
    }

    /// Appends text that has no place of its own.
    pub fn push_str(&mut self, string: &str) {
        self.string.push_str(string);
    }

    /// Appends the literal text of a template, with one part for each line. Like Jinja, it converts `\r\n` to `\n`.
    pub(super) fn push_lines(&mut self, text: Slice<'_>) {
        let mut start = 0;
        for line in text.as_str().split_inclusive('\n') {
            let content = text.range(start..start + line.trim_end_matches(['\r', '\n']).len());
            self.push(&TracedText::new(content.as_str(), content.span()), None);
            if line.ends_with('\n') {
                self.push_str("\n");
            }
            start += line.len();
        }
    }

    /// Appends `other` as a new part, in which its own parts are nested. `inserted_by` is the expression that prints `other`.
    pub fn push(&mut self, other: &TracedText, inserted_by: Option<Span>) {
        let whole = Part { range: 0..other.string.len(), source: other.place, inserted_by: None };
        let shift = self.string.len();
        let parts = std::iter::once(&whole).chain(&other.parts).filter(|part| !part.range.is_empty());
        self.parts.extend(parts.map(|part| Part {
            inserted_by:
                inserted_by.or(part.inserted_by).filter(|expression| !expression.contains(part.source)),
            ..part.moved(|offset| offset + shift)
        }));
        self.push_str(&other.string);
    }

    /// Appends `other` and its parts. Unlike [`TracedText::push`], this adds no part for the whole of `other`.
    pub fn extend(&mut self, other: TracedText) {
        let shift = self.string.len();
        self.parts.extend(other.parts.iter().map(|part| part.moved(|offset| offset + shift)));
        self.push_str(&other.string);
    }

    /// Returns the bytes in `range`, with the parts cut to that range.
    pub fn slice(&self, range: Range<usize>) -> TracedText {
        let parts = self.moved_parts(|offset| offset.clamp(range.start, range.end) - range.start);
        let string = self.string.get(range).unwrap_or_default().to_owned();
        TracedText { string, place: self.place, parts }
    }

    /// Returns a copy in which each of the `ranges` is replaced with `replacement`. The ranges must be sorted and must not overlap.
    pub fn replace(&self, ranges: &[Range<usize>], replacement: &str) -> TracedText {
        let mut string = String::new();
        let mut replacement_ends = Vec::new();
        let mut copied_until = 0;
        for range in ranges {
            string.push_str(self.string.get(copied_until..range.start).unwrap_or_default());
            string.push_str(replacement);
            replacement_ends.push(string.len());
            copied_until = range.end;
        }
        string.push_str(self.string.get(copied_until..).unwrap_or_default());

        // An offset keeps its distance from the last replacement before it. One inside a range moves to the replacement's end.
        let parts = self.moved_parts(|offset| {
            let earlier_ranges = ranges.partition_point(|range| range.start < offset);
            if let Some(last) = earlier_ranges.checked_sub(1)
                && let (Some(range), Some(new_end)) = (ranges.get(last), replacement_ends.get(last))
            {
                return new_end + offset.saturating_sub(range.end);
            }
            offset
        });
        TracedText { string, place: self.place, parts }
    }

    /// Returns the parts with `new_offset` applied to their ranges, without those that become empty.
    fn moved_parts(&self, new_offset: impl Fn(usize) -> usize) -> Vec<Part> {
        self.parts.iter().map(|part| part.moved(&new_offset)).filter(|part| !part.range.is_empty()).collect()
    }

    /// Converts the string to a [`Text`], in which each byte has the place of the innermost part that contains it.
    pub fn to_text(&self) -> Text {
        let mut place_by_byte = vec![self.place; self.string.len()];
        for part in &self.parts {
            place_by_byte.get_mut(part.range.clone()).unwrap_or_default().fill(part.source);
        }

        let mut text = Text::empty_at(self.place);
        let mut start = 0;
        for run in place_by_byte.chunk_by(Span::eq) {
            let place = run.first().copied().unwrap_or(self.place);
            let string = self.string.get(start..start + run.len()).unwrap_or_default();
            for (index, between_holes) in string.split(HOLE).enumerate() {
                if index > 0 {
                    text.push_hole(place);
                }
                text.push_decoded(between_holes, place);
            }
            start += run.len();
        }
        text
    }

    /// Adds the string to `sources` as a file that was rendered from the file of its place, and returns the new file.
    pub fn add_as_rendered_file(&self, sources: &mut Sources) -> FileId {
        let file = sources.add_rendered(self.place.file, &self.string);
        let origins = self.parts.iter().map(|part| RenderedOrigin {
            rendered: Span::new(file, part.range.clone()),
            source: part.source,
            use_in_template: part.inserted_by,
        });
        sources.set_origins(file, None, origins.collect());
        file
    }
}
