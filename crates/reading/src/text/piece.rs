//! The pieces of a [`Text`](super::Text). Each records which bytes of which file a part of the decoded string came from.

use std::num::NonZeroU32;

use super::encoding::ValueEncoding;
use super::saturating_u32;
use crate::source::Span;

/// A part of a text that comes from one span of one file.
#[derive(Debug, Clone, Copy)]
pub(super) struct TextPiece {
    /// Where the piece ends in the decoded string. It starts where the previous piece ends.
    pub(super) end: u32,
    pub(super) kind: TextPieceKind,
    pub(super) span: Span,
    /// The variable reference that the piece came from, if any.
    pub(super) reference: Option<ReferenceId>,
    pub(super) encoding: ValueEncoding,
}

/// How a piece of a text relates to the bytes in its file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum TextPieceKind {
    /// The piece is in the file byte for byte.
    Literal,
    /// The piece is written differently, such as `\n` for a line break, so it only corresponds to its span as a whole.
    Decoded,
    /// The piece is unknown. Its span is where the unknown part is written, such as `${UNSET}`.
    Hole,
}

/// Identifies a variable reference within one text. It counts from 1, so that an `Option` of it needs no extra space.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct ReferenceId(NonZeroU32);

impl ReferenceId {
    /// Returns the id of the last of `count` references, or `None` if there are none.
    #[inline]
    pub(super) fn last_of(count: usize) -> Option<ReferenceId> {
        NonZeroU32::new(saturating_u32(count)).map(ReferenceId)
    }

    #[inline]
    pub(super) fn index(self) -> usize {
        self.0.get() as usize - 1
    }
}

/// The only piece of a text, described relative to the place of that text to save memory.
#[derive(Debug, Clone, Copy)]
pub(super) enum CompactOrigin {
    /// The text is in the file unchanged, `offset` bytes after the start of its place. An opening quote gives an offset of 1.
    Literal { offset: u8, encoding: ValueEncoding },
    /// The text corresponds to its place as a whole.
    Decoded,
}

impl CompactOrigin {
    /// Returns the compact form of `piece` as the only piece of a text at `place`, or `None` if it has no such form.
    #[inline]
    pub(super) fn from_piece(piece: TextPiece, place: Span) -> Option<CompactOrigin> {
        let TextPiece { end: length, kind, span, reference: None, encoding } = piece else { return None };
        match kind {
            TextPieceKind::Literal => {
                let offset = u8::try_from(span.start.checked_sub(place.start)?).ok()?;
                let can_restore_span =
                    span.file == place.file && span.start.checked_add(length) == Some(span.end);
                can_restore_span.then_some(CompactOrigin::Literal { offset, encoding })
            }
            TextPieceKind::Decoded if span == place => Some(CompactOrigin::Decoded),
            TextPieceKind::Decoded | TextPieceKind::Hole => None,
        }
    }

    /// Restores the piece of a text at `place` whose decoded string has `length` bytes.
    #[inline]
    pub(super) fn to_piece(self, place: Span, length: u32) -> TextPiece {
        let (kind, span, encoding) = match self {
            CompactOrigin::Literal { offset, encoding } => {
                let start = place.start + u32::from(offset);
                (TextPieceKind::Literal, Span { file: place.file, start, end: start + length }, encoding)
            }
            CompactOrigin::Decoded => (TextPieceKind::Decoded, place, ValueEncoding::default()),
        };
        TextPiece { end: length, kind, span, reference: None, encoding }
    }
}
