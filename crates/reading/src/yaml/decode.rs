//! Decodes the text of a scalar, from bytes to pieces of a [`Text`].
//!
//! The parser has already decoded every scalar. This module decodes it again, piece by piece, only when the
//! origin of each piece is needed. If the results ever differ, the text becomes a single piece.

use std::ops::Range;

use crate::source::Span;
use crate::text::{FileGrammar, Text, ValueEncoding};

use super::{NO_LINES, YamlStyle};

impl YamlStyle {
    /// The encoding of a text in this style.
    pub(super) fn encoding(self) -> ValueEncoding {
        let base = match self {
            YamlStyle::Plain => FileGrammar::YamlPlain,
            YamlStyle::Single => FileGrammar::YamlSingle,
            YamlStyle::Double => FileGrammar::YamlDouble,
            YamlStyle::Literal | YamlStyle::Folded => FileGrammar::YamlBlock,
        };
        ValueEncoding { base, ..ValueEncoding::default() }
    }
}

/// The text of the scalar at `span`, which the parser decoded as `expected`.
pub(super) fn text(source: &str, span: Span, style: YamlStyle, indent: u16, expected: &str) -> Text {
    let encoding = style.encoding();
    let mut text = Text::at(span);
    let at = |start: usize, end: usize| Span::new(span.file, start..end);
    let see = |piece: ScalarPiece<'_>| match piece {
        ScalarPiece::Literal(start, end) => {
            text.push_literal(source.get(start..end).unwrap_or_default(), at(start, end), encoding);
        }
        ScalarPiece::Escape(decoded, start, end) => text.push_decoded(decoded, at(start, end)),
    };
    pieces(source.as_bytes(), span.range(), style, indent, see);
    if text.as_str() == expected { text } else { Text::decoded(expected, span) }
}

/// Only the decoded string, for scalars that the parser decodes differently from go-yaml.
pub(super) fn string(source: &str, range: Range<usize>, style: YamlStyle, indent: u16) -> String {
    let mut text = String::new();
    pieces(source.as_bytes(), range, style, indent, |piece| text.push_str(piece.text(source)));
    text
}

/// The pieces of the scalar at `range`.
fn pieces(
    source: &[u8],
    range: Range<usize>,
    style: YamlStyle,
    indent: u16,
    see: impl FnMut(ScalarPiece<'_>),
) {
    let Range { start, end } = range;
    match style {
        YamlStyle::Plain => flow(source, start, end, style, see),
        YamlStyle::Single | YamlStyle::Double => flow(source, start + 1, end.saturating_sub(1), style, see),
        YamlStyle::Literal | YamlStyle::Folded => {
            block(source, start, end, indent, style == YamlStyle::Folded, see);
        }
    }
}

/// A piece of a scalar, with its byte range.
pub(super) enum ScalarPiece<'p> {
    /// Unchanged.
    Literal(usize, usize),
    /// Encoded differently.
    Escape(&'p str, usize, usize),
}

impl<'p> ScalarPiece<'p> {
    fn text(self, source: &'p str) -> &'p str {
        match self {
            ScalarPiece::Literal(start, end) => source.get(start..end).unwrap_or_default(),
            ScalarPiece::Escape(decoded, ..) => decoded,
        }
    }
}

fn is_blank(byte: Option<&u8>) -> bool {
    matches!(byte, Some(b' ' | b'\t'))
}

/// The end of the line break at `i`; `i` if there is none.
fn after_break(source: &[u8], i: usize, end: usize) -> usize {
    match (source.get(i), source.get(i + 1)) {
        _ if i >= end => i,
        (Some(b'\r'), Some(b'\n')) if i + 1 < end => i + 2,
        (Some(b'\r' | b'\n'), _) => i + 1,
        // U+0085.
        (Some(0xc2), Some(0x85)) if i + 1 < end => i + 2,
        _ => i,
    }
}

/// The first line break from `i` on, or else `end`.
fn line_end(source: &[u8], i: usize, end: usize) -> usize {
    let Some(rest) = source.get(i..end) else { return i };
    let mut places = memchr::memchr3_iter(b'\n', b'\r', 0xc2, rest).map(|at| i + at);
    places.find(|at| after_break(source, *at, end) > *at).unwrap_or(end)
}

/// Skips line breaks and spaces. Returns where they end, and the number of line breaks.
fn skip_breaks(source: &[u8], mut i: usize, end: usize) -> (usize, usize) {
    let mut breaks = 0;
    loop {
        let next = after_break(source, i, end);
        if next > i {
            breaks += 1;
            i = next;
        } else if i < end && is_blank(source.get(i)) {
            i += 1;
        } else {
            return (i, breaks);
        }
    }
}

/// A plain or quoted scalar, without its quotes.
fn flow(source: &[u8], start: usize, end: usize, style: YamlStyle, mut see: impl FnMut(ScalarPiece<'_>)) {
    let (mut from, mut i) = (start, start);
    while i < end {
        match source.get(i) {
            Some(b'\'') if style == YamlStyle::Single => {
                see(ScalarPiece::Literal(from, i));
                see(ScalarPiece::Escape("'", i, (i + 2).min(end)));
                i += 2;
                from = i;
            }
            Some(b'\\') if style == YamlStyle::Double => {
                see(ScalarPiece::Literal(from, i));
                let behind = after_break(source, i + 1, end);
                if behind > i + 1 {
                    let (next, breaks) = skip_breaks(source, behind, end);
                    see(ScalarPiece::Escape(&"\n".repeat(breaks), i, next));
                    i = next;
                } else {
                    let (decoded, next) = escape(source, i, end);
                    let mut buffer = [0; 4];
                    let decoded = decoded.map_or("", |c| c.encode_utf8(&mut buffer));
                    see(ScalarPiece::Escape(decoded, i, next));
                    i = next;
                }
                from = i;
            }
            Some(b'\r' | b'\n' | 0xc2) if after_break(source, i, end) > i => {
                let mut blank = i;
                while blank > from && is_blank(source.get(blank - 1)) {
                    blank -= 1;
                }
                see(ScalarPiece::Literal(from, blank));
                let (next, breaks) = skip_breaks(source, i, end);
                match breaks {
                    1 => see(ScalarPiece::Escape(" ", blank, next)),
                    _ => see(ScalarPiece::Escape(&"\n".repeat(breaks - 1), blank, next)),
                }
                i = next;
                from = i;
            }
            _ => i += 1,
        }
    }
    see(ScalarPiece::Literal(from.min(end), end));
}

/// The escape sequence at `i`: its character, and where it ends.
fn escape(source: &[u8], i: usize, end: usize) -> (Option<char>, usize) {
    let hex = |at: usize, digits: usize| {
        let text = source.get(at..at + digits).and_then(|b| std::str::from_utf8(b).ok());
        text.and_then(|t| u32::from_str_radix(t, 16).ok())
    };
    let (digits, decoded) = match source.get(i + 1) {
        Some(b'0') => (0, '\0'),
        Some(b'a') => (0, '\x07'),
        Some(b'b') => (0, '\x08'),
        Some(b't' | b'\t') => (0, '\t'),
        Some(b'n') => (0, '\n'),
        Some(b'v') => (0, '\x0b'),
        Some(b'f') => (0, '\x0c'),
        Some(b'r') => (0, '\r'),
        Some(b'e') => (0, '\x1b'),
        Some(b'N') => (0, '\u{85}'),
        Some(b'_') => (0, '\u{a0}'),
        Some(b'L') => (0, '\u{2028}'),
        Some(b'P') => (0, '\u{2029}'),
        Some(b'x') => (2, ' '),
        Some(b'u') => (4, ' '),
        Some(b'U') => (8, ' '),
        Some(other) if other.is_ascii() => (0, char::from(*other)),
        _ => return (None, (i + 1).min(end)),
    };
    let next = i + 2 + digits;
    if digits == 0 {
        return (Some(decoded), next.min(end));
    }
    let value = hex(i + 2, digits);
    let pair = value.filter(|v| (0xd800..0xdc00).contains(v)).zip(hex(next + 2, 4));
    match pair {
        Some((high, low)) if (0xdc00..0xe000).contains(&low) => {
            let joined = 0x10000 + ((high - 0xd800) << 10) + (low - 0xdc00);
            (char::from_u32(joined), (next + 6).min(end))
        }
        _ => (value.and_then(char::from_u32), next.min(end)),
    }
}

/// A block scalar whose header is at `start`. Returns the end of its content.
pub(super) fn block(
    source: &[u8],
    start: usize,
    end: usize,
    indent: u16,
    folded: bool,
    mut see: impl FnMut(ScalarPiece<'_>),
) -> usize {
    let mut i = start + 1;
    let (mut strip, mut keep) = (false, false);
    while i < end
        && let Some(b @ (b'+' | b'-' | b'0'..=b'9')) = source.get(i)
    {
        strip |= *b == b'-';
        keep |= *b == b'+';
        i += 1;
    }
    let header = i;
    i = line_end(source, i, end);
    i = after_break(source, i, end);

    let indent = if indent == NO_LINES { usize::MAX } else { usize::from(indent) };
    let line_break = |from: usize, to: usize, see: &mut dyn FnMut(ScalarPiece<'_>)| match source.get(from..to)
    {
        Some(b"\n") => see(ScalarPiece::Literal(from, to)),
        _ => see(ScalarPiece::Escape("\n", from, to)),
    };
    // Line breaks whose meaning depends on what follows.
    let mut pending: Vec<(usize, usize)> = Vec::new();
    let mut content: Option<(usize, bool)> = None;
    loop {
        let mut column = 0;
        while i < end && column < indent && source.get(i) == Some(&b' ') {
            i += 1;
            column += 1;
        }
        let next = after_break(source, i, end);
        if next > i {
            pending.push((i, next));
            i = next;
            continue;
        }
        if i >= end || column < indent {
            break;
        }

        let from = i;
        i = line_end(source, i, end);
        let leading_blank = is_blank(source.get(from));
        match (content, pending.split_first()) {
            (Some((_, false)), Some((first, rest))) if folded && !leading_blank => {
                let decoded = if rest.is_empty() { " ".to_owned() } else { "\n".repeat(rest.len()) };
                see(ScalarPiece::Escape(&decoded, first.0, from));
            }
            _ => pending.iter().for_each(|(a, b)| line_break(*a, *b, &mut see)),
        }
        pending.clear();
        see(ScalarPiece::Literal(from, i));
        content = Some((i, leading_blank));
        let next = after_break(source, i, end);
        if next == i {
            break;
        }
        pending.push((i, next));
        i = next;
    }

    let counted = match content {
        _ if strip => 0,
        _ if keep => pending.len(),
        Some(_) => pending.len().min(1),
        None => 0,
    };
    let tail = pending.get(..counted).unwrap_or_default();
    tail.iter().for_each(|(a, b)| line_break(*a, *b, &mut see));
    tail.last().map(|t| t.1).or(content.map(|c| c.0)).unwrap_or(header)
}
