//! Reads logical lines as Java's `Properties.LineReader` does: a line that ends with a backslash continues on the next one.

use super::{PropertiesInput, PropertiesLexer, is_blank, is_line_end};
use crate::properties::PropertiesProblem;

/// The position in its line at which the lexer starts to read.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum LinePosition {
    /// The start of the line, which may turn out to be blank or a comment.
    Start,
    /// After a `key=` that is not part of the input, so the line is neither blank nor a comment.
    AfterSeparator,
}

impl PropertiesLexer<'_> {
    /// Reads the next logical line into `self.line`, and returns its start offset. Returns `None` for a blank line or a comment.
    pub(super) fn read_logical_line(&mut self, position: LinePosition) -> Option<usize> {
        self.line.clear();
        let mut start = self.cursor;
        // Whether the line so far ends with an odd number of backslashes.
        let mut is_escaped = false;

        self.skip_blanks();
        while let Some(byte) = self.input_byte(self.cursor) {
            let is_empty = self.line.is_empty() && position == LinePosition::Start;
            if is_empty && matches!(byte, b'#' | b'!') {
                self.read_comment();
                return None;
            }
            if !is_line_end(byte) {
                if self.line.is_empty() {
                    start = self.cursor;
                }
                self.append_backslash_or_text();
                is_escaped = byte == b'\\' && !is_escaped;
                continue;
            }

            self.cursor += 1;
            if is_empty {
                return None;
            }
            if !is_escaped {
                self.skip_line_feed_after(byte);
                return Some(start);
            }

            // The line continues, and its backslash is dropped.
            self.line.pop();
            is_escaped = false;
            // At the end of the input, Java returns the line even if it is empty. It checks this before it skips the LF
            // of a CRLF, so `\` and LF make an empty property, but `\` and CRLF do not.
            if self.cursor >= self.bytes.len() {
                return Some(start);
            }
            self.skip_line_feed_after(byte);
            self.skip_blanks();
        }

        if self.line.is_empty() && position == LinePosition::Start {
            return None;
        }
        if is_escaped {
            self.drop_trailing_backslash();
        }
        Some(start)
    }

    /// Returns the end offset of the logical line that was just read, without its line end. `start` is its start offset.
    pub(super) fn logical_line_end(&self, start: usize) -> usize {
        let line_end_length = match self.bytes.get(..self.cursor).unwrap_or_default() {
            [.., b'\r', b'\n'] => 2,
            [.., b'\r' | b'\n'] => 1,
            _ => 0,
        };
        (self.cursor - line_end_length).max(start)
    }

    fn skip_blanks(&mut self) {
        while self.input_byte(self.cursor).is_some_and(is_blank) {
            self.cursor += 1;
        }
    }

    /// Skips the LF of a CRLF. `line_end` is the byte that was just read.
    fn skip_line_feed_after(&mut self, line_end: u8) {
        if line_end == b'\r' && self.input_byte(self.cursor) == Some(b'\n') {
            self.cursor += 1;
        }
    }

    /// Records the comment at the cursor, and moves the cursor to the end of its line.
    fn read_comment(&mut self) {
        let start = self.cursor;
        let rest = self.bytes.get(start..).unwrap_or_default();
        self.cursor += memchr::memchr2(b'\n', b'\r', rest).unwrap_or(rest.len());
        self.parsed.comments.push(self.span(start..self.cursor));
    }

    /// Appends the backslash at the cursor to the line, or else all bytes up to the next backslash or line end.
    fn append_backslash_or_text(&mut self) {
        let rest = self.bytes.get(self.cursor..).unwrap_or_default();
        let length = memchr::memchr3(b'\n', b'\r', b'\\', rest).unwrap_or(rest.len()).max(1);
        let to_u32 = |offset: usize| u32::try_from(offset).unwrap_or(u32::MAX);
        self.line.extend(to_u32(self.cursor)..to_u32(self.cursor + length));
        self.cursor += length;
    }

    /// Removes the backslash at the end of the input from the line. Unless the input is a file of its own, the backslash is
    /// reported, because more lines may be written after it.
    fn drop_trailing_backslash(&mut self) {
        if let Some(backslash) = self.line.pop()
            && !matches!(self.input, PropertiesInput::File(_))
        {
            let span = self.span(backslash as usize..backslash as usize + 1);
            self.parsed.problems.push(PropertiesProblem::TrailingBackslash { span, key: String::new() });
        }
    }
}
