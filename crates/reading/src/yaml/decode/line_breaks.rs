//! Finds and skips the line breaks and blanks in a scalar. A line break is LF, CR, CRLF or U+0085.
//!
//! Each search starts at the offset `start`, and does not go beyond the offset `end`.

/// The two bytes of U+0085 (next line) in UTF-8.
pub(super) const NEXT_LINE_FIRST_BYTE: u8 = 0xc2;
const NEXT_LINE_SECOND_BYTE: u8 = 0x85;

/// Returns `true` if there is a space or tab at `offset`.
#[inline]
pub(super) fn is_blank_at(source: &[u8], offset: usize) -> bool {
    matches!(source.get(offset), Some(b' ' | b'\t'))
}

/// Returns the end of the line break at `start`, or `None` if there is none.
#[inline]
pub(super) fn line_break_end(source: &[u8], start: usize, end: usize) -> Option<usize> {
    if start >= end {
        return None;
    }
    match (*source.get(start)?, source.get(start + 1).copied()) {
        (b'\r', Some(b'\n')) | (NEXT_LINE_FIRST_BYTE, Some(NEXT_LINE_SECOND_BYTE)) if start + 1 < end => {
            Some(start + 2)
        }
        (b'\r' | b'\n', _) => Some(start + 1),
        _ => None,
    }
}

/// Returns the offset of the next line break, or `end` if there is none.
#[inline]
pub(super) fn line_end(source: &[u8], start: usize, end: usize) -> usize {
    let Some(rest) = source.get(start..end) else { return start };
    let mut candidates = memchr::memchr3_iter(b'\n', b'\r', NEXT_LINE_FIRST_BYTE, rest).map(|i| start + i);
    candidates.find(|offset| line_break_end(source, *offset, end).is_some()).unwrap_or(end)
}

/// A run of line breaks, spaces and tabs.
pub(super) struct WhitespaceRun {
    pub(super) end: usize,
    pub(super) line_breaks: usize,
}

/// Returns the run of white space at `start`, which may be empty.
#[inline]
pub(super) fn whitespace_run(source: &[u8], start: usize, end: usize) -> WhitespaceRun {
    let mut i = start;
    let mut line_breaks = 0;
    loop {
        if let Some(next) = line_break_end(source, i, end) {
            line_breaks += 1;
            i = next;
        } else if i < end && is_blank_at(source, i) {
            i += 1;
        } else {
            return WhitespaceRun { end: i, line_breaks };
        }
    }
}
