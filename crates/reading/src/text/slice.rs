//! [`Slice`]: a part of a text, which can be traced back to its bytes.

use std::fmt;
use std::ops::Range;

use super::{HOLE, Holes, Kind, Piece, Text, VariableReference, cut};
use crate::source::Span;

/// A part of a [`Text`].
#[derive(Clone, Copy)]
pub struct Slice<'t> {
    pub(super) text: &'t Text,
    pub(super) start: usize,
    pub(super) end: usize,
}

/// The position of a [`Slice`] in its text, for results that are stored next to the text. [`Text::part`] turns
/// it back into a slice.
#[derive(Debug, Clone, Copy)]
pub struct SliceBounds {
    pub(super) start: u32,
    pub(super) end: u32,
}

/// Some slices of one text.
#[derive(Debug, Clone, Copy, Default)]
pub struct Slices<'t> {
    text: Option<&'t Text>,
    extents: &'t [SliceBounds],
}

impl<'t> Slices<'t> {
    /// The slices of `text` at `extents`.
    pub fn new(text: &'t Text, extents: &'t [SliceBounds]) -> Slices<'t> {
        Slices { text: Some(text), extents }
    }

    /// Each of them, in order.
    pub fn iter(self) -> impl Iterator<Item = Slice<'t>> {
        self.extents.iter().filter_map(move |extent| Some(self.text?.part(*extent)))
    }

    /// True if there are none.
    #[inline]
    pub fn is_empty(self) -> bool {
        self.extents.is_empty()
    }

    /// How many there are.
    pub fn len(self) -> usize {
        self.extents.len()
    }
}

impl fmt::Display for Slice<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.as_str())
    }
}

impl fmt::Debug for Slice<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:?}", self.as_str())
    }
}

impl<'t> Slice<'t> {
    /// The text that contains it.
    pub fn text(self) -> &'t Text {
        self.text
    }

    /// Its position in [`Slice::text`].
    #[inline]
    pub fn extent(self) -> SliceBounds {
        SliceBounds { start: cut(self.start), end: cut(self.end) }
    }

    /// Its range in the decoded string of [`Slice::text`].
    pub fn bounds(self) -> Range<usize> {
        self.start..self.end
    }

    /// The decoded string, with [`HOLE`] for each unknown part.
    #[inline]
    pub fn as_str(self) -> &'t str {
        self.text.as_str().get(self.start..self.end).unwrap_or("")
    }

    /// The decoded string, if it is completely known.
    #[inline]
    pub fn known(self) -> Option<&'t str> {
        (!self.has_hole()).then(|| self.as_str())
    }

    /// True if a part is unknown.
    #[inline]
    pub fn has_hole(self) -> bool {
        self.text.pieced().is_some() && self.as_str().has_hole()
    }

    /// True if it only has holes (and spaces).
    #[inline]
    pub fn is_all_hole(self) -> bool {
        self.has_hole() && self.as_str().chars().all(|c| c == HOLE || c.is_whitespace())
    }

    /// True if the decoded string is empty.
    #[inline]
    pub fn is_empty(self) -> bool {
        self.start >= self.end
    }

    /// `range` of this slice (offsets in its own string), limited to the slice and to character boundaries.
    #[inline]
    pub fn range(self, range: Range<usize>) -> Slice<'t> {
        let border = |mut i: usize| {
            i = i.min(self.end);
            while !self.text.as_str().is_char_boundary(i) {
                i -= 1;
            }
            i
        };
        let start = border(self.start.saturating_add(range.start));
        let end = border(self.start.saturating_add(range.end)).max(start);
        Slice { text: self.text, start, end }
    }

    /// Without white space at both ends. As in Java's `trim`, everything up to U+0020 counts.
    #[inline]
    pub fn trim(self) -> Slice<'t> {
        let s = self.as_str().as_bytes();
        let blanks = s.iter().take_while(|b| **b <= b' ').count();
        let behind = s.iter().skip(blanks).rev().take_while(|b| **b <= b' ').count();
        Slice { text: self.text, start: self.start + blanks, end: self.end - behind }
    }

    /// The parts between `separator`s (ASCII), including empty ones. An empty slice has one empty part.
    pub fn split(self, separator: u8) -> impl Iterator<Item = Slice<'t>> {
        let mut at = self.start;
        // Texts are short: a loop over the bytes is faster than the search that `str` prepares.
        self.as_str().as_bytes().split(move |b| *b == separator).map(move |part| {
            let slice = Slice { text: self.text, start: at, end: at + part.len() };
            at += part.len() + 1;
            slice
        })
    }

    /// The parts before and after the first `separator` (ASCII).
    pub fn split_once(self, separator: u8) -> Option<(Slice<'t>, Slice<'t>)> {
        Some(self.cut_at(self.as_str().bytes().position(|b| b == separator)?))
    }

    /// The parts before and after the last `separator` (ASCII).
    pub fn rsplit_once(self, separator: u8) -> Option<(Slice<'t>, Slice<'t>)> {
        Some(self.cut_at(self.as_str().bytes().rposition(|b| b == separator)?))
    }

    /// The parts before and after the byte at `at`.
    #[inline]
    fn cut_at(self, at: usize) -> (Slice<'t>, Slice<'t>) {
        let middle = self.start + at;
        let before = Slice { text: self.text, start: self.start, end: middle };
        (before, Slice { text: self.text, start: middle + 1, end: self.end })
    }

    /// The pieces in the slice, each with its bytes and its decoded range.
    pub(super) fn parts(self) -> impl Iterator<Item = (Piece, Span, Range<usize>)> + 't {
        let (pieces, start) = self.text.pieces_from(cut(self.start));
        let mut start = start as usize;
        let inside = pieces.map_while(move |piece| {
            let (from, end) = (start, piece.end as usize);
            start = end;
            (from < self.end).then_some((piece, from, end))
        });
        inside.filter_map(move |(piece, from, end)| {
            let (a, b) = (from.max(self.start), end.min(self.end));
            if a >= b {
                return None;
            }
            let span = if piece.kind == Kind::Literal {
                let first = piece.span.start + cut(a - from);
                Span { file: piece.span.file, start: first, end: first + cut(b - a) }
            } else {
                piece.span
            };
            Some((piece, span, a..b))
        })
    }

    /// The bytes it came from: from the first to the last of those in the same file as the first. An empty
    /// slice has an empty span at its position.
    pub fn span(self) -> Span {
        let mut parts = self.parts();
        if let Some((_, first, _)) = parts.next() {
            return parts.fold(first, |all, (_, span, _)| all.cover(span));
        }
        // The piece that ends exactly here, otherwise the one around it.
        let (pieces, start) = self.text.pieces_from(cut(self.start).saturating_sub(1));
        let mut start = start as usize;
        for piece in pieces {
            let end = piece.end as usize;
            if start <= self.start && self.start <= end {
                let at = match piece.kind {
                    Kind::Literal => piece.span.start + cut(self.start - start),
                    _ if self.start == start => piece.span.start,
                    _ => piece.span.end,
                };
                return Span { file: piece.span.file, start: at, end: at };
            }
            start = end;
        }
        self.text.place
    }

    /// The uses of variables in it, in order and without duplicates.
    pub fn uses(self) -> impl Iterator<Item = &'t VariableReference> {
        let mut last = 0;
        self.parts().filter_map(move |(piece, _, _)| {
            if piece.via == last {
                return None;
            }
            last = piece.via;
            self.text.use_of(piece)
        })
    }

    /// All of its spans, one for each range of bytes.
    pub fn spans(self) -> Vec<Span> {
        let mut out: Vec<Span> = Vec::new();
        for (_, span, _) in self.parts() {
            match out.last_mut() {
                Some(last) if last.file == span.file && last.end == span.start => *last = last.cover(span),
                _ => out.push(span),
            }
        }
        if out.is_empty() {
            out.push(self.span());
        }
        out
    }

    /// The slice as an independent text.
    pub fn to_text(self) -> Text {
        let mut text = Text::at(self.span());
        text.push(self);
        text
    }

    /// Three-valued equality. With `fold`, letter case is ignored.
    pub fn same(self, other: Slice<'_>, fold: bool) -> Equality {
        let (a, b) = (self.as_str(), other.as_str());
        let equal = |x: &str, y: &str| if fold { x.eq_ignore_ascii_case(y) } else { x == y };
        if !self.has_hole() && !other.has_hole() {
            return if equal(a, b) { Equality::Yes } else { Equality::No };
        }
        let (x, y) = (a.split_once(HOLE), b.split_once(HOLE));
        let (head_a, head_b) = (x.map_or(a, |x| x.0), y.map_or(b, |y| y.0));
        let tail = |s: &'_ str| s.rsplit_once(HOLE).map_or(s.len(), |t| t.1.len());
        let (tail_a, tail_b) = (a.len() - tail(a), b.len() - tail(b));
        let (tail_a, tail_b) = (a.get(tail_a..).unwrap_or(""), b.get(tail_b..).unwrap_or(""));
        let n = head_a.len().min(head_b.len());
        let heads = match (head_a.get(..n), head_b.get(..n)) {
            (Some(p), Some(q)) => equal(p, q),
            _ => true,
        };
        let m = tail_a.len().min(tail_b.len());
        let tails = match (tail_a.get(tail_a.len() - m..), tail_b.get(tail_b.len() - m..)) {
            (Some(p), Some(q)) => equal(p, q),
            _ => true,
        };
        // A known side that is shorter than the known parts of the other one cannot be equal.
        let short = x.is_none() && a.len() < head_b.len() + tail_b.len()
            || y.is_none() && b.len() < head_a.len() + tail_a.len();
        if heads && tails && !short { Equality::Unknown } else { Equality::No }
    }
}

/// Equality of values that may be partly unknown.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Equality {
    /// Equal, whatever the unknown parts are.
    Yes,
    /// Different, whatever the unknown parts are.
    No,
    /// It depends on the unknown parts.
    Unknown,
}
