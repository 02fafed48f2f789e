//! [`Slice`]: a part of a text that can be traced back to its bytes, and [`SliceBounds`], with which slices are stored.

use std::fmt;
use std::ops::Range;

use super::piece::{TextPiece, TextPieceKind};
use super::{HOLE, Holes, Text, VariableReference, saturating_u32};
use crate::source::Span;

/// A part of a [`Text`], given by a byte range of its decoded string.
#[derive(Clone, Copy)]
pub struct Slice<'t> {
    pub(super) text: &'t Text,
    pub(super) start: usize,
    pub(super) end: usize,
}

/// The part of one piece of a text that is inside a slice.
pub(super) struct PieceOverlap {
    pub(super) piece: TextPiece,
    /// The bytes of the part in its file. Only a literal piece can be narrowed; any other keeps its whole span.
    pub(super) span: Span,
    /// The range of the part in the decoded string of the text.
    pub(super) range: Range<usize>,
}

impl<'t> Slice<'t> {
    /// Returns the text that this slice is a part of.
    pub fn text(self) -> &'t Text {
        self.text
    }

    /// Returns the position of the slice in a form that does not borrow its text.
    #[inline]
    pub fn to_slice_bounds(self) -> SliceBounds {
        SliceBounds { start: saturating_u32(self.start), end: saturating_u32(self.end) }
    }

    /// Returns the range of the slice in the decoded string of [`Slice::text`].
    pub fn bounds(self) -> Range<usize> {
        self.start..self.end
    }

    /// Returns the decoded string, with [`HOLE`] for each unknown part.
    #[inline]
    pub fn as_str(self) -> &'t str {
        self.text.as_str().get(self.start..self.end).unwrap_or("")
    }

    /// Returns the decoded string, or `None` if a part of it is unknown.
    #[inline]
    pub fn known_str(self) -> Option<&'t str> {
        (!self.has_hole()).then(|| self.as_str())
    }

    /// Returns `true` if a part of the slice is unknown.
    #[inline]
    pub fn has_hole(self) -> bool {
        // A text without a list of pieces is ASCII, so it need not be searched.
        self.text.piece_list().is_some() && self.as_str().has_hole()
    }

    /// Returns `true` if the slice has a hole, and nothing but holes and white space.
    #[inline]
    pub fn is_all_hole(self) -> bool {
        self.has_hole() && self.as_str().chars().all(|c| c == HOLE || c.is_whitespace())
    }

    /// Returns `true` if the decoded string is empty.
    #[inline]
    pub fn is_empty(self) -> bool {
        self.start >= self.end
    }

    /// Returns the part at `range`, whose offsets are relative to this slice. Each offset is clamped to the slice and
    /// rounded down to a character boundary.
    #[inline]
    pub fn range(self, range: Range<usize>) -> Slice<'t> {
        let start = self.boundary_in_text(range.start);
        let end = self.boundary_in_text(range.end).max(start);
        Slice { text: self.text, start, end }
    }

    /// Converts `offset` in this slice to the nearest character boundary of the text that is not after it or after the slice.
    #[inline]
    fn boundary_in_text(self, offset: usize) -> usize {
        let mut boundary = self.start.saturating_add(offset).min(self.end);
        while !self.text.as_str().is_char_boundary(boundary) {
            boundary -= 1;
        }
        boundary
    }

    /// Removes white space from both ends. As in Java's `String.trim`, that is every character up to U+0020.
    #[inline]
    pub fn trim(self) -> Slice<'t> {
        let bytes = self.as_str().as_bytes();
        let leading = bytes.iter().take_while(|byte| **byte <= b' ').count();
        let trailing = bytes.iter().skip(leading).rev().take_while(|byte| **byte <= b' ').count();
        Slice { text: self.text, start: self.start + leading, end: self.end - trailing }
    }

    /// Returns the parts between the occurrences of the ASCII `separator`, including empty ones. An empty slice has one empty part.
    pub fn split(self, separator: u8) -> impl Iterator<Item = Slice<'t>> {
        let mut start = self.start;
        // Texts are short, so a loop over the bytes is faster than the search that `str::split` sets up.
        self.as_str().as_bytes().split(move |byte| *byte == separator).map(move |part| {
            let slice = Slice { text: self.text, start, end: start + part.len() };
            start += part.len() + 1;
            slice
        })
    }

    /// Returns the parts before and after the first ASCII `separator`.
    pub fn split_once(self, separator: u8) -> Option<(Slice<'t>, Slice<'t>)> {
        Some(self.split_around(self.as_str().bytes().position(|byte| byte == separator)?))
    }

    /// Returns the parts before and after the last ASCII `separator`.
    pub fn rsplit_once(self, separator: u8) -> Option<(Slice<'t>, Slice<'t>)> {
        Some(self.split_around(self.as_str().bytes().rposition(|byte| byte == separator)?))
    }

    /// Returns the parts before and after the byte at `offset`.
    #[inline]
    fn split_around(self, offset: usize) -> (Slice<'t>, Slice<'t>) {
        let separator = self.start + offset;
        (Slice { end: separator, ..self }, Slice { start: separator + 1, ..self })
    }

    /// Returns the smallest span that covers the bytes that the slice came from. If they are in several files, only the
    /// file of the first piece is considered.
    ///
    /// An empty slice has an empty span at its position, or the place of its text if the whole text is empty.
    pub fn span(self) -> Span {
        let mut overlaps = self.pieces();
        match overlaps.next() {
            Some(first) => overlaps.fold(first.span, |span, next| span.cover(next.span)),
            None => self.empty_span_at_start(),
        }
    }

    /// Returns the spans that the slice came from, in order, with adjacent spans joined. There is always at least one.
    pub fn spans(self) -> Vec<Span> {
        let mut spans: Vec<Span> = Vec::new();
        for PieceOverlap { span, .. } in self.pieces() {
            match spans.last_mut() {
                Some(last) if last.file == span.file && last.end == span.start => *last = last.cover(span),
                _ => spans.push(span),
            }
        }
        if spans.is_empty() {
            spans.push(self.span());
        }
        spans
    }

    /// Returns the variable references that parts of the slice came from, in order. A reference whose value has several
    /// pieces is returned once.
    pub fn variable_references(self) -> impl Iterator<Item = &'t VariableReference> {
        let mut previous = None;
        self.pieces().filter_map(move |PieceOverlap { piece, .. }| {
            if piece.reference == previous {
                return None;
            }
            previous = piece.reference;
            self.text.reference_of(piece)
        })
    }

    /// Copies the slice into a text of its own, which keeps the origin of each piece.
    pub fn to_text(self) -> Text {
        let mut text = Text::empty_at(self.span());
        text.push(self);
        text
    }

    /// Returns the pieces of the text that overlap the slice, in order.
    pub(super) fn pieces(self) -> impl Iterator<Item = PieceOverlap> + 't {
        let (pieces, first_start) = self.text.pieces_from(saturating_u32(self.start));
        let mut next_start = first_start as usize;
        let pieces_with_starts =
            pieces.map(move |piece| (piece, std::mem::replace(&mut next_start, piece.end as usize)));
        pieces_with_starts
            .take_while(move |(_, piece_start)| *piece_start < self.end)
            .filter_map(move |(piece, piece_start)| self.overlap(piece, piece_start))
    }

    /// Returns the part of `piece` that is inside the slice, if any. `piece_start` is where the piece starts in the decoded string.
    #[inline]
    fn overlap(self, piece: TextPiece, piece_start: usize) -> Option<PieceOverlap> {
        let range = piece_start.max(self.start)..(piece.end as usize).min(self.end);
        if range.is_empty() {
            return None;
        }

        let mut span = piece.span;
        if piece.kind == TextPieceKind::Literal {
            span.start += saturating_u32(range.start - piece_start);
            span.end = span.start + saturating_u32(range.len());
        }
        Some(PieceOverlap { piece, span, range })
    }

    /// Returns the empty span at the start of the slice, or the place of the text if it has no piece there. Between two
    /// pieces, the span is at the end of the earlier one.
    fn empty_span_at_start(self) -> Span {
        let (pieces, first_start) = self.text.pieces_from(saturating_u32(self.start).saturating_sub(1));
        let mut piece_start = first_start as usize;
        for piece in pieces {
            let piece_end = piece.end as usize;
            if (piece_start..=piece_end).contains(&self.start) {
                let offset = match piece.kind {
                    TextPieceKind::Literal => piece.span.start + saturating_u32(self.start - piece_start),
                    _ if self.start == piece_start => piece.span.start,
                    _ => piece.span.end,
                };
                return Span { file: piece.span.file, start: offset, end: offset };
            }
            piece_start = piece_end;
        }
        self.text.place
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

/// The position of a [`Slice`] in its text. It borrows nothing, so it can be stored next to the text.
/// [`Text::slice_at`] turns it back into a slice.
#[derive(Debug, Clone, Copy)]
pub struct SliceBounds {
    pub(super) start: u32,
    pub(super) end: u32,
}

/// A list of slices of one text, such as the entries of a comma-separated value. The default is an empty list.
#[derive(Debug, Clone, Copy, Default)]
pub struct Slices<'t> {
    text: Option<&'t Text>,
    bounds: &'t [SliceBounds],
}

impl<'t> Slices<'t> {
    /// Creates the list of the slices of `text` at `bounds`.
    pub fn new(text: &'t Text, bounds: &'t [SliceBounds]) -> Slices<'t> {
        Slices { text: Some(text), bounds }
    }

    /// Returns the slices in order.
    pub fn iter(self) -> impl Iterator<Item = Slice<'t>> {
        self.bounds.iter().filter_map(move |bounds| Some(self.text?.slice_at(*bounds)))
    }

    /// Returns `true` if the list has no slices.
    #[inline]
    pub fn is_empty(self) -> bool {
        self.bounds.is_empty()
    }

    /// Returns the number of slices.
    pub fn len(self) -> usize {
        self.bounds.len()
    }
}
