//! Searches raw YAML text for positions that the parser does not report, such as the quote that is open at an error.

use std::ops::Range;

/// The characters that may follow a backslash in a double-quoted scalar.
const ESCAPE_CHARACTERS: &str = "0abt\tnvfre \"/\\N_LPxuU\r\n";

/// The position of a quote or bracket that has not been closed.
enum OpenDelimiter {
    Quote(usize),
    Bracket(usize),
}

/// Returns the position of the quote that opens in `range` and is not closed in it.
pub(super) fn open_quote(source: &str, range: Range<usize>) -> Option<usize> {
    match innermost_open_delimiter(source.as_bytes(), range)? {
        OpenDelimiter::Quote(position) => Some(position),
        OpenDelimiter::Bracket(_) => None,
    }
}

/// Returns the position of the innermost bracket that opens in `range` and is not closed in it. Returns `None` if
/// the range ends inside quotes.
pub(super) fn open_bracket(source: &str, range: Range<usize>) -> Option<usize> {
    match innermost_open_delimiter(source.as_bytes(), range)? {
        OpenDelimiter::Bracket(position) => Some(position),
        OpenDelimiter::Quote(_) => None,
    }
}

fn innermost_open_delimiter(source: &[u8], range: Range<usize>) -> Option<OpenDelimiter> {
    let mut open_brackets = Vec::new();
    let mut previous = b' ';
    let mut i = range.start;
    while i < range.end
        && let Some(byte) = source.get(i)
    {
        let starts_token = can_precede_token(previous);
        match byte {
            b'"' | b'\'' if starts_token => match closing_quote(source, i, range.end) {
                Some(quote) => i = quote,
                None => return Some(OpenDelimiter::Quote(i)),
            },
            b'#' if starts_token => i += line_length(source.get(i..range.end).unwrap_or_default()),
            b'[' | b'{' if starts_token => open_brackets.push(i),
            b']' | b'}' => {
                open_brackets.pop();
            }
            _ => {}
        }
        previous = source.get(i).copied().unwrap_or(b' ');
        i += 1;
    }
    open_brackets.pop().map(OpenDelimiter::Bracket)
}

/// Returns the position after the bracket that closes the one at `start`, or the end of the file if none does.
pub(super) fn flow_collection_end(source: &str, start: usize) -> usize {
    let source = source.as_bytes();
    let mut depth = 0usize;
    let mut previous = b' ';
    let mut i = start;
    while let Some(byte) = source.get(i) {
        let starts_token = can_precede_token(previous);
        match byte {
            b'"' | b'\'' if starts_token => {
                i = closing_quote(source, i, source.len()).unwrap_or(source.len())
            }
            b'#' if starts_token => i += line_length(source.get(i..).unwrap_or_default()),
            b'[' | b'{' => depth += 1,
            b']' | b'}' if depth <= 1 => return i + 1,
            b']' | b'}' => depth -= 1,
            _ => {}
        }
        previous = source.get(i).copied().unwrap_or(b' ');
        i += 1;
    }
    source.len()
}

/// Returns `true` if a token can start after `byte`. The `'` in `it's`, for example, does not open a quoted scalar.
fn can_precede_token(byte: u8) -> bool {
    matches!(byte, b' ' | b'\t' | b'\r' | b'\n' | b',' | b'[' | b'{' | b':')
}

/// Returns the position of the quote that closes the one at `start`, if it is before `limit`.
pub(super) fn closing_quote(source: &[u8], start: usize, limit: usize) -> Option<usize> {
    let quote = *source.get(start)?;
    let mut i = start + 1;
    while i < limit {
        match (quote, *source.get(i)?) {
            (b'"', b'\\') => i += 2,
            // Inside single quotes, `''` is an escaped quote.
            (b'\'', b'\'') if source.get(i + 1) == Some(&b'\'') => i += 2,
            (_, byte) if byte == quote => return Some(i),
            _ => i += 1,
        }
    }
    None
}

/// Returns the position of the first `\` in `text` that does not start a valid escape of a double-quoted scalar.
pub(super) fn first_invalid_escape(text: &str) -> Option<usize> {
    let mut characters = text.char_indices();
    while let Some((i, character)) = characters.next() {
        if character == '\\' && !characters.next().is_some_and(|(_, next)| ESCAPE_CHARACTERS.contains(next)) {
            return Some(i);
        }
    }
    None
}

/// Returns the position of the first byte in `range` that `is_indicator` accepts, or the end of the range if there is none.
/// Comments, directives, anchors and tags are skipped.
#[inline]
pub(super) fn find_indicator(source: &[u8], range: Range<usize>, is_indicator: fn(u8) -> bool) -> usize {
    let skip_until = |start: usize, is_end: fn(&[u8]) -> bool| {
        (start..range.end).find(|i| source.get(*i..).is_some_and(is_end)).unwrap_or(range.end)
    };
    let mut i = range.start;
    while i < range.end {
        match source.get(i) {
            Some(byte) if is_indicator(*byte) => return i,
            Some(b'#' | b'%') => i = skip_until(i, starts_with_line_break),
            Some(b'&' | b'!') => i = skip_until(i, |rest| rest.first().is_some_and(u8::is_ascii_whitespace)),
            _ => i += 1,
        }
    }
    range.end
}

/// Returns `true` if `bytes` start with a line break of YAML 1.1: CR, LF, U+0085, U+2028 or U+2029.
#[inline]
fn starts_with_line_break(bytes: &[u8]) -> bool {
    matches!(bytes, [b'\r' | b'\n', ..] | [0xc2, 0x85, ..] | [0xe2, 0x80, 0xa8 | 0xa9, ..])
}

/// Returns `text` up to its first CR or LF.
pub(super) fn first_line(text: &str) -> &str {
    text.get(..line_length(text.as_bytes())).unwrap_or_default()
}

/// Returns the number of bytes before the first CR or LF.
fn line_length(bytes: &[u8]) -> usize {
    bytes.iter().position(|byte| matches!(byte, b'\r' | b'\n')).unwrap_or(bytes.len())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_what_is_still_open() {
        assert_eq!(open_bracket("[a, [b], c", 0..10), Some(0));
        assert_eq!(open_quote("[a, 'b", 0..6), Some(4));
        assert_eq!(open_quote("it's", 0..4), None);
    }

    #[test]
    fn escaped_quotes_do_not_close_a_scalar() {
        assert_eq!(closing_quote(b"'it''s'", 0, 7), Some(6));
        assert_eq!(closing_quote(br#""a\"b""#, 0, 6), Some(5));
    }
}
