//! Decodes plain, single-quoted and double-quoted scalars: their escapes and their folded line breaks.

use std::ops::Range;

use super::ScalarPiece;
use super::line_breaks::{NEXT_LINE_FIRST_BYTE, is_blank_at, line_break_end, whitespace_run};
use crate::yaml::node::YamlStyle;

const HIGH_SURROGATES: Range<u32> = 0xd800..0xdc00;
const LOW_SURROGATES: Range<u32> = 0xdc00..0xe000;

/// Calls `emit` with each piece of a scalar. `content` is the range of the scalar without its quotes.
pub(super) fn decode(
    source: &[u8],
    content: Range<usize>,
    style: YamlStyle,
    mut emit: impl FnMut(ScalarPiece<'_>),
) {
    let end = content.end;
    let mut literal_start = content.start;
    let mut i = content.start;
    while i < end {
        match source.get(i).copied() {
            Some(b'\'') if style == YamlStyle::Single => {
                emit(ScalarPiece::Literal(literal_start..i));
                emit(ScalarPiece::Decoded("'", i..(i + 2).min(end)));
                i += 2;
            }
            Some(b'\\') if style == YamlStyle::Double => {
                emit(ScalarPiece::Literal(literal_start..i));
                i = emit_escape(source, i, end, &mut emit);
            }
            Some(b'\r' | b'\n' | NEXT_LINE_FIRST_BYTE) if line_break_end(source, i, end).is_some() => {
                i = emit_folded_line(source, literal_start..i, end, &mut emit);
            }
            _ => {
                i += 1;
                continue;
            }
        }
        literal_start = i;
    }
    emit(ScalarPiece::Literal(literal_start.min(end)..end));
}

/// Emits `line`, which is followed by a line break, and folds the white space after it. Returns the start of the next text.
///
/// One line break becomes a space. Of several line breaks, all but the first are kept.
fn emit_folded_line(
    source: &[u8],
    line: Range<usize>,
    end: usize,
    emit: &mut impl FnMut(ScalarPiece<'_>),
) -> usize {
    let mut text_end = line.end;
    while text_end > line.start && is_blank_at(source, text_end - 1) {
        text_end -= 1;
    }
    emit(ScalarPiece::Literal(line.start..text_end));

    let whitespace = whitespace_run(source, line.end, end);
    match whitespace.line_breaks {
        1 => emit(ScalarPiece::Decoded(" ", text_end..whitespace.end)),
        count => emit(ScalarPiece::Decoded(&"\n".repeat(count - 1), text_end..whitespace.end)),
    }
    whitespace.end
}

/// Emits the escape sequence that starts at `backslash`, and returns its end.
fn emit_escape(source: &[u8], backslash: usize, end: usize, emit: &mut impl FnMut(ScalarPiece<'_>)) -> usize {
    // An escaped line break joins two lines. Empty lines after it are kept.
    if let Some(next_line) = line_break_end(source, backslash + 1, end) {
        let whitespace = whitespace_run(source, next_line, end);
        emit(ScalarPiece::Decoded(&"\n".repeat(whitespace.line_breaks), backslash..whitespace.end));
        return whitespace.end;
    }

    let (character, escape_end) = read_escape(source, backslash);
    let escape_end = escape_end.min(end);
    let mut buffer = [0; 4];
    let decoded = character.map_or("", |character| character.encode_utf8(&mut buffer));
    emit(ScalarPiece::Decoded(decoded, backslash..escape_end));
    escape_end
}

/// Returns the character of the escape sequence at `backslash`, or `None` if it is invalid, and the end of the sequence.
fn read_escape(source: &[u8], backslash: usize) -> (Option<char>, usize) {
    let after_letter = backslash + 2;
    match source.get(backslash + 1) {
        Some(b'x') => read_code_point(source, after_letter, 2),
        Some(b'u') => read_code_point(source, after_letter, 4),
        Some(b'U') => read_code_point(source, after_letter, 8),
        Some(letter) if letter.is_ascii() => (Some(escaped_character(*letter)), after_letter),
        _ => (None, backslash + 1),
    }
}

/// Returns the character that a backslash and the ASCII character `letter` stand for.
fn escaped_character(letter: u8) -> char {
    match letter {
        b'0' => '\0',
        b'a' => '\x07',
        b'b' => '\x08',
        b't' => '\t',
        b'n' => '\n',
        b'v' => '\x0b',
        b'f' => '\x0c',
        b'r' => '\r',
        b'e' => '\x1b',
        b'N' => '\u{85}',
        b'_' => '\u{a0}',
        b'L' => '\u{2028}',
        b'P' => '\u{2029}',
        _ => char::from(letter),
    }
}

/// Reads `digits` hexadecimal digits at `start`. Returns their character, if they are valid, and the end of the escape.
fn read_code_point(source: &[u8], start: usize, digits: usize) -> (Option<char>, usize) {
    let end = start + digits;
    let Some(value) = parse_hex(source, start..end) else { return (None, end) };

    // A surrogate pair, such as `\uD83D\uDE00`, is one character.
    let low_digits = end + r"\u".len()..end + r"\uXXXX".len();
    if HIGH_SURROGATES.contains(&value)
        && let Some(low) = parse_hex(source, low_digits.clone())
        && LOW_SURROGATES.contains(&low)
    {
        let code_point = 0x10000 + ((value - HIGH_SURROGATES.start) << 10) + (low - LOW_SURROGATES.start);
        return (char::from_u32(code_point), low_digits.end);
    }
    (char::from_u32(value), end)
}

fn parse_hex(source: &[u8], range: Range<usize>) -> Option<u32> {
    let digits = str::from_utf8(source.get(range)?).ok()?;
    u32::from_str_radix(digits, 16).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reads_escapes() {
        assert_eq!(read_escape(br"\tx", 0), (Some('\t'), 2));
        assert_eq!(read_escape(br"\x41", 0), (Some('A'), 4));
        assert_eq!(read_escape(br"\uD83D\uDE00", 0), (Some('😀'), 12));
    }
}
