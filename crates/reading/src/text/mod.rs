//! [`Text`]: a decoded string that knows where every part of it came from.
//!
//! A value reaches Kafka through layers: YAML quotes → `${VAR:-default}` and the `.env` line that supplied it →
//! an environment variable → the properties grammar. Each layer builds its text from slices of the previous
//! one, so any part can be traced back to its bytes ([`Slice::span`]) and, if nothing was lost on the way,
//! changed there ([`Text::edit`]). An unknown part is a *hole*: one [`HOLE`] character that represents any
//! text.
//!
//! The parsers create texts, and the value types of `kraftlint_knowledge::kafka` take slices of them.

mod build;
mod edit;
mod encoding;
mod equality;
mod piece;
mod slice;
#[cfg(test)]
mod tests;

use std::fmt;

use arcstr::Substr;

use crate::source::{FileId, Span};
use piece::{CompactOrigin, TextPiece};

pub use edit::Edit;
pub use encoding::{FileGrammar, PropertyPart, ValueEncoding};
pub use equality::Equality;
pub use slice::{Slice, SliceBounds, Slices};

/// The character that represents an unknown part of a text.
///
/// This is a Unicode noncharacter, which does not occur in real configuration. If it does, it is treated as unknown too.
pub const HOLE: char = '\u{fdd0}';

/// Finds unknown parts in strings that were taken from a [`Text`].
pub trait Holes {
    /// Returns `true` if the string contains a [`HOLE`].
    fn has_hole(&self) -> bool;
}

impl Holes for str {
    #[inline]
    fn has_hole(&self) -> bool {
        // A hole is not ASCII, and `is_ascii` is much faster than the search.
        !self.is_ascii() && self.contains(HOLE)
    }
}

/// Returns `true` if `text` matches `pattern`, in which each [`HOLE`] is a wildcard.
pub fn matches_with_holes(pattern: &str, text: &str) -> bool {
    crate::wildcard::matches(pattern, HOLE, text)
}

/// A reference to a variable, such as `${NAME:-default}`, that supplied a part of a text.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct VariableReference {
    /// The whole `${…}`.
    pub span: Span,
    /// The variable's name.
    pub name: Box<str>,
}

/// A decoded string that records, for each of its parts, which bytes of which file it came from.
///
/// Parts may be unknown, such as a variable without a value. Use [`Text::known_str`] to get a string that can be compared.
#[derive(Clone)]
pub struct Text {
    storage: Storage,
    /// The location of the whole text, including any quotes. An empty text has no bytes of its own, so it points here.
    place: Span,
    /// The origin of the only piece, if `storage` is compact and not empty.
    compact_origin: Option<CompactOrigin>,
}

/// The string of a text. Texts use most of kraftlint's memory, so there is a compact form, which nearly all of them have.
#[derive(Clone)]
enum Storage {
    /// One piece of ASCII characters, or nothing. The bytes are shared, usually with the file, so a clone is cheap.
    Compact(Substr),
    Pieces(Box<PieceList>),
}

/// A string with the origin of each of its pieces.
#[derive(Clone, Default)]
struct PieceList {
    string: String,
    pieces: Vec<TextPiece>,
    /// The variable references that pieces came from.
    references: Vec<VariableReference>,
}

impl Text {
    /// Returns the decoded string, with [`HOLE`] for each unknown part.
    #[inline]
    pub fn as_str(&self) -> &str {
        match &self.storage {
            Storage::Compact(string) => string,
            Storage::Pieces(list) => &list.string,
        }
    }

    /// Returns the decoded string, or `None` if a part of it is unknown.
    #[inline]
    pub fn known_str(&self) -> Option<&str> {
        match &self.storage {
            Storage::Pieces(list) if list.string.has_hole() => None,
            _ => Some(self.as_str()),
        }
    }

    /// Parses the trimmed text as a number. Returns `None` if it is not a number, or if a part is unknown.
    pub fn number<N: std::str::FromStr>(&self) -> Option<N> {
        self.known_str()?.trim().parse().ok()
    }

    /// Returns the whole text as a slice.
    #[inline]
    pub fn slice(&self) -> Slice<'_> {
        Slice { text: self, start: 0, end: self.as_str().len() }
    }

    /// Returns the slice at `bounds`, which must come from a slice of this text.
    #[inline]
    pub fn slice_at(&self, bounds: SliceBounds) -> Slice<'_> {
        Slice { text: self, start: bounds.start as usize, end: bounds.end as usize }
    }

    /// Returns the bytes that the text came from, or its [place](Text::place) if it is empty.
    #[inline]
    pub fn span(&self) -> Span {
        match self.storage {
            Storage::Compact(_) => self.compact_piece().map_or(self.place, |piece| piece.span),
            Storage::Pieces(_) => self.slice().span(),
        }
    }

    /// Returns where the whole text is written, including any quotes.
    ///
    /// For `"${PORT}"`, this is the quoted scalar, while [`Text::span`] may be the value in `.env`.
    #[inline]
    pub fn place(&self) -> Span {
        self.place
    }

    /// Returns the file of [`Text::place`].
    pub fn file(&self) -> FileId {
        self.place.file
    }

    /// Returns roughly how many bytes the string and its pieces take in memory.
    pub(crate) fn memory_size(&self) -> usize {
        self.as_str().len() + self.piece_list().map_or(0, |list| size_of_val(list.pieces.as_slice()))
    }

    /// Returns the only piece of a compact text, or `None` if the text is empty or not compact.
    #[inline]
    fn compact_piece(&self) -> Option<TextPiece> {
        Some(self.compact_origin?.to_piece(self.place, saturating_u32(self.as_str().len())))
    }

    /// Returns the list of pieces, or `None` for a compact text.
    #[inline]
    fn piece_list(&self) -> Option<&PieceList> {
        match &self.storage {
            Storage::Pieces(list) => Some(list),
            Storage::Compact(_) => None,
        }
    }

    /// Returns the pieces that end after `offset` in the decoded string, and the offset at which the first of them starts.
    #[inline]
    fn pieces_from(&self, offset: u32) -> (impl Iterator<Item = TextPiece>, u32) {
        // A text has either listed pieces or a compact piece, never both.
        let listed = self.piece_list().map_or(&[][..], |list| &list.pieces);
        let compact = self.compact_piece().filter(|piece| piece.end > offset);

        let first = listed.partition_point(|piece| piece.end <= offset);
        let start = first.checked_sub(1).and_then(|i| listed.get(i)).map_or(0, |previous| previous.end);
        (compact.into_iter().chain(listed.get(first..).unwrap_or_default().iter().copied()), start)
    }

    /// Returns the variable reference that `piece` came from, if any.
    fn reference_of(&self, piece: TextPiece) -> Option<&VariableReference> {
        self.piece_list()?.references.get(piece.reference?.index())
    }
}

impl fmt::Display for Text {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.as_str())
    }
}

impl fmt::Debug for Text {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:?}@{}..{}", self.as_str(), self.place.start, self.place.end)
    }
}

#[inline]
fn saturating_u32(length: usize) -> u32 {
    u32::try_from(length).unwrap_or(u32::MAX)
}
