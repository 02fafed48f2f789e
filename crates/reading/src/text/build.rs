//! Creates a [`Text`], appends pieces to it, and adjusts its place and encoding.

use arcstr::Substr;

use super::encoding::ValueEncoding;
use super::piece::{CompactOrigin, ReferenceId, TextPiece, TextPieceKind};
use super::slice::{PieceOverlap, Slice};
use super::{HOLE, PieceList, Storage, Text, VariableReference, saturating_u32};
use crate::source::Span;

impl Text {
    /// Creates an empty text at `place`, to be filled piece by piece.
    #[inline]
    pub fn empty_at(place: Span) -> Text {
        Text { storage: Storage::Compact(Substr::new()), place, compact_origin: None }
    }

    /// Creates a text whose `string` is in the file at `span`, byte for byte.
    #[inline]
    pub fn literal(string: impl AsRef<str>, span: Span, encoding: ValueEncoding) -> Text {
        Text::literal_in(span, string, span, encoding)
    }

    /// Like [`Text::literal`], for a string inside a larger `place`, such as a scalar with its quotes.
    #[inline]
    pub fn literal_in(place: Span, string: impl AsRef<str>, span: Span, encoding: ValueEncoding) -> Text {
        let mut text = Text::empty_at(place);
        text.push_literal(string.as_ref(), span, encoding);
        text
    }

    /// Creates a literal text that shares the bytes of its file instead of copying them.
    ///
    /// `string` must be ASCII, and starts `offset` bytes after the start of `place`.
    #[inline]
    pub(crate) fn shared(place: Span, offset: u8, string: Substr, encoding: ValueEncoding) -> Text {
        debug_assert!(string.is_ascii());
        let compact_origin = (!string.is_empty()).then_some(CompactOrigin::Literal { offset, encoding });
        Text { storage: Storage::Compact(string), place, compact_origin }
    }

    /// Creates a text that corresponds to `span` only as a whole, such as a decoded escape sequence. It cannot be edited.
    pub fn decoded(string: impl AsRef<str>, span: Span) -> Text {
        let mut text = Text::empty_at(span);
        text.push_decoded(string.as_ref(), span);
        text
    }

    /// Creates a completely unknown text for `span`.
    pub fn hole(span: Span) -> Text {
        let mut text = Text::empty_at(span);
        text.push_hole(span);
        text
    }

    /// Appends `string`, which is in the file at `span`, byte for byte.
    pub fn push_literal(&mut self, string: &str, span: Span, encoding: ValueEncoding) {
        self.push_new_piece(string, TextPieceKind::Literal, span, encoding);
    }

    /// Appends `string`, which corresponds to `span` as a whole.
    pub fn push_decoded(&mut self, string: &str, span: Span) {
        self.push_new_piece(string, TextPieceKind::Decoded, span, ValueEncoding::default());
    }

    /// Appends an unknown part for `span`.
    pub fn push_hole(&mut self, span: Span) {
        self.push_new_piece(
            HOLE.encode_utf8(&mut [0; 4]),
            TextPieceKind::Hole,
            span,
            ValueEncoding::default(),
        );
    }

    /// Appends `slice` with its origin and its encoding.
    pub fn push(&mut self, slice: Slice<'_>) {
        self.copy_pieces(slice, &|encoding| encoding, None);
    }

    /// Appends `slice` with its origin. `map_encoding` gives the encoding that each of its pieces has in this text.
    pub fn push_with_encoding(
        &mut self,
        slice: Slice<'_>,
        map_encoding: impl Fn(ValueEncoding) -> ValueEncoding,
    ) {
        self.copy_pieces(slice, &map_encoding, None);
    }

    /// Appends `value`, the value of the variable that `reference` names.
    pub fn push_variable_value(&mut self, value: Slice<'_>, reference: VariableReference) {
        self.copy_pieces(value, &|encoding| encoding, Some(reference));
    }

    /// Sets the place of the whole text, for example to include its quotes. The pieces keep their spans.
    #[must_use]
    #[inline]
    pub fn with_place(mut self, place: Span) -> Text {
        // A compact origin is relative to the place, so it must be computed again.
        if let Some(piece) = self.compact_piece() {
            match CompactOrigin::from_piece(piece, place) {
                Some(origin) => self.compact_origin = Some(origin),
                None => self.convert_to_piece_list(),
            }
        }
        self.place = place;
        self
    }

    /// Applies `map` to the encoding of each piece, to record a further layer of syntax that edits must escape for.
    #[must_use]
    #[inline]
    pub fn map_encoding(mut self, map: impl Fn(ValueEncoding) -> ValueEncoding) -> Text {
        if let Storage::Pieces(list) = &mut self.storage {
            for piece in &mut list.pieces {
                piece.encoding = map(piece.encoding);
            }
        } else if let Some(CompactOrigin::Literal { encoding, .. }) = &mut self.compact_origin {
            *encoding = map(*encoding);
        }
        self
    }

    fn push_new_piece(&mut self, string: &str, kind: TextPieceKind, span: Span, encoding: ValueEncoding) {
        let end = self.length_with(string);
        self.push_piece(string, TextPiece { end, kind, span, reference: None, encoding }, || {
            copy_if_ascii(string)
        });
    }

    /// Appends the pieces of `slice`. If there is an `outer_reference`, it replaces the variable references of those pieces.
    fn copy_pieces(
        &mut self,
        slice: Slice<'_>,
        map_encoding: &dyn Fn(ValueEncoding) -> ValueEncoding,
        outer_reference: Option<VariableReference>,
    ) {
        let has_outer_reference = outer_reference.is_some();
        // The reference of the current piece, as an id in this text and as an id in the text of `slice`.
        let mut reference = outer_reference.and_then(|outer| self.add_reference(outer));
        let mut source_reference = None;

        for PieceOverlap { piece, span, range } in slice.pieces() {
            // Only the references inside the slice are copied. Copying all would multiply them with each edit of a file.
            if !has_outer_reference && piece.reference != source_reference {
                source_reference = piece.reference;
                reference =
                    slice.text.reference_of(piece).and_then(|inner| self.add_reference(inner.clone()));
            }

            let string = slice.text.as_str().get(range.clone()).unwrap_or_default();
            let end = self.length_with(string);
            let copy =
                TextPiece { end, kind: piece.kind, span, reference, encoding: map_encoding(piece.encoding) };
            self.push_piece(string, copy, || match &slice.text.storage {
                Storage::Compact(shared) => Some(shared.substr(range)),
                Storage::Pieces(_) => copy_if_ascii(string),
            });
        }
    }

    /// Returns the length that the decoded string will have once `suffix` is appended.
    #[inline]
    fn length_with(&self, suffix: &str) -> u32 {
        saturating_u32(self.as_str().len() + suffix.len())
    }

    /// Appends `string` with the origin `piece`. The text stays compact if this is its first piece, the origin has a
    /// compact form, and `compact_string` returns the string, which it only does for ASCII.
    #[inline]
    fn push_piece(
        &mut self,
        string: &str,
        piece: TextPiece,
        compact_string: impl FnOnce() -> Option<Substr>,
    ) {
        if string.is_empty() {
            return;
        }

        let is_empty_and_compact =
            matches!(self.storage, Storage::Compact(_)) && self.compact_origin.is_none();
        if is_empty_and_compact
            && let Some(origin) = CompactOrigin::from_piece(piece, self.place)
            && let Some(string) = compact_string()
        {
            self.storage = Storage::Compact(string);
            self.compact_origin = Some(origin);
            return;
        }

        self.convert_to_piece_list();
        if let Storage::Pieces(list) = &mut self.storage {
            list.string.push_str(string);
            list.pieces.push(piece);
        }
    }

    /// Records `reference`, and returns the id for the pieces that come from it.
    fn add_reference(&mut self, reference: VariableReference) -> Option<ReferenceId> {
        self.convert_to_piece_list();
        let Storage::Pieces(list) = &mut self.storage else { return None };
        list.references.push(reference);
        ReferenceId::last_of(list.references.len())
    }

    /// Changes compact storage to a list of pieces. Does nothing if the text already has such a list.
    #[inline]
    fn convert_to_piece_list(&mut self) {
        let Storage::Compact(string) = &self.storage else { return };
        let pieces = self.compact_piece().into_iter().collect();
        let list = PieceList { string: string.as_str().to_owned(), pieces, references: Vec::new() };
        self.storage = Storage::Pieces(Box::new(list));
        self.compact_origin = None;
    }
}

#[inline]
fn copy_if_ascii(string: &str) -> Option<Substr> {
    string.is_ascii().then(|| string.into())
}
