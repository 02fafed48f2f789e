//! Turns a change to the decoded string of a [`Text`] into a change to the file that the text came from.

use std::ops::Range;

use super::Text;
use super::piece::TextPieceKind;
use crate::source::Span;

/// A change to a file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Edit {
    /// The bytes to replace. An empty span makes the edit an insertion.
    pub span: Span,
    /// The text to write, with all escapes that the file needs.
    pub replacement: String,
}

impl Text {
    /// Returns the edit that replaces `range` of the decoded string with `replacement`, encoded for each layer of syntax.
    ///
    /// Returns `None` if there is no safe edit: the range is empty, has an escape or a hole, came from a variable or is
    /// not contiguous in the file, or `replacement` cannot be written there.
    pub fn edit(&self, range: Range<usize>, replacement: &str) -> Option<Edit> {
        if self.slice().range(range.clone()).pieces().any(|overlap| overlap.piece.reference.is_some()) {
            return None;
        }
        self.edit_at_source(range, replacement)
    }

    /// Like [`Text::edit`], but if the range came from one variable, edits the definition of that variable. This also
    /// changes any other value that uses the variable.
    pub fn edit_at_source(&self, range: Range<usize>, replacement: &str) -> Option<Edit> {
        let mut overlaps = self.slice().range(range).pieces();
        let first = overlaps.next()?;
        if first.piece.kind != TextPieceKind::Literal {
            return None;
        }

        let mut span = first.span;
        for next in overlaps {
            let continues_first = next.piece.kind == TextPieceKind::Literal
                && next.piece.reference == first.piece.reference
                && next.piece.encoding == first.piece.encoding
                && next.span.start == span.end;
            if !continues_first {
                return None;
            }
            span = span.cover(next.span);
        }
        Some(Edit { span, replacement: first.piece.encoding.encode(replacement)? })
    }
}
