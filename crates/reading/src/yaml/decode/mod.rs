//! Decodes a scalar from its source, piece by piece, so that each piece of the result knows its bytes.
//!
//! The parser has already decoded every scalar, but only to a string. This module is used when the origin of each piece
//! is needed, or when the parser's string differs from what go-yaml reads.

mod block;
mod flow;
mod line_breaks;

use std::ops::Range;

use super::node::YamlStyle;
use crate::source::Span;
use crate::text::Text;

/// A piece of a scalar, with its byte range in the source.
enum ScalarPiece<'p> {
    /// Bytes that are part of the value as they are.
    Literal(Range<usize>),
    /// Text that is written differently in the source, such as an escape sequence or a folded line break.
    Decoded(&'p str, Range<usize>),
}

/// Returns the text of the scalar at `span`, with the origin of each piece.
///
/// `expected` is the string that the tree has for the scalar. If decoding gives another result, the text is `expected`
/// as a single piece.
pub(super) fn to_text(
    source: &str,
    span: Span,
    style: YamlStyle,
    block_indent: Option<u16>,
    expected: &str,
) -> Text {
    let encoding = style.encoding();
    let mut text = Text::empty_at(span);
    for_each_piece(source.as_bytes(), span.range(), style, block_indent, |piece| match piece {
        ScalarPiece::Literal(range) => {
            let literal = source.get(range.clone()).unwrap_or_default();
            text.push_literal(literal, Span::new(span.file, range), encoding);
        }
        ScalarPiece::Decoded(decoded, range) => text.push_decoded(decoded, Span::new(span.file, range)),
    });
    if text.as_str() == expected { text } else { Text::decoded(expected, span) }
}

/// Returns the decoded string of the scalar at `range`.
pub(super) fn to_string(
    source: &str,
    range: Range<usize>,
    style: YamlStyle,
    block_indent: Option<u16>,
) -> String {
    let mut string = String::new();
    for_each_piece(source.as_bytes(), range, style, block_indent, |piece| match piece {
        ScalarPiece::Literal(range) => string.push_str(source.get(range).unwrap_or_default()),
        ScalarPiece::Decoded(decoded, _) => string.push_str(decoded),
    });
    string
}

/// Returns the end of the content of the block scalar whose `|` or `>` is at the start of `range`.
pub(super) fn block_end(source: &[u8], range: Range<usize>, style: YamlStyle, indent: Option<u16>) -> usize {
    block::decode(source, range, style, indent, |_| {})
}

/// Calls `emit` with each piece of the scalar at `range`, which includes its quotes or header.
fn for_each_piece(
    source: &[u8],
    range: Range<usize>,
    style: YamlStyle,
    block_indent: Option<u16>,
    emit: impl FnMut(ScalarPiece<'_>),
) {
    match style {
        YamlStyle::Plain => flow::decode(source, range, style, emit),
        YamlStyle::Single | YamlStyle::Double => {
            flow::decode(source, range.start + 1..range.end.saturating_sub(1), style, emit);
        }
        YamlStyle::Literal | YamlStyle::Folded => {
            block::decode(source, range, style, block_indent, emit);
        }
    }
}
