//! Reads Java properties one logical line at a time, and splits each line into its key, separator and value.
//!
//! In this module, an *offset* is a position in the input, and an *index* is a position in the current logical line.

mod decode;
mod logical_line;

use std::ops::Range;

use super::{Properties, PropertiesProblem, Property};
use crate::source::{FileId, Span};
use crate::text::{PropertyPart, Slice, Text};
use decode::HighSurrogate;
use logical_line::LinePosition;

/// Where the bytes that the lexer reads come from.
#[derive(Clone, Copy)]
pub(super) enum PropertiesInput<'a> {
    /// A file of its own.
    File(FileId),
    /// A complete property file inside another file, such as the content of a Compose config.
    EmbeddedFile(Slice<'a>),
    /// The value of one setting, such as an environment variable that a script appends to a file.
    Value(Slice<'a>),
}

impl<'a> PropertiesInput<'a> {
    /// Returns the text that is read, or `None` for a file of its own.
    fn slice(self) -> Option<Slice<'a>> {
        match self {
            PropertiesInput::File(_) => None,
            PropertiesInput::EmbeddedFile(slice) | PropertiesInput::Value(slice) => Some(slice),
        }
    }

    /// Returns `true` unless the input is a file of its own, which has no unknown parts.
    fn can_have_holes(self) -> bool {
        self.slice().is_some()
    }
}

pub(super) struct PropertiesLexer<'a> {
    input: PropertiesInput<'a>,
    bytes: &'a [u8],
    /// The offset of the next byte to read.
    cursor: usize,
    /// The offset of each byte of the current logical line. Continuations are already removed, because Java
    /// joins lines before it handles escapes and separators: `\u00\⏎41` is a valid `A`.
    line: Vec<u32>,
    /// The last `\u` escape, if it was a high surrogate that still waits for its low surrogate.
    high_surrogate: Option<HighSurrogate>,
    parsed: Properties,
}

impl<'a> PropertiesLexer<'a> {
    /// Creates a lexer for `bytes`, which must be the content of `input`.
    pub(super) fn new(input: PropertiesInput<'a>, bytes: &'a [u8]) -> PropertiesLexer<'a> {
        PropertiesLexer {
            input,
            bytes,
            cursor: 0,
            line: Vec::new(),
            high_surrogate: None,
            parsed: Properties::default(),
        }
    }

    pub(super) fn skip_bytes(&mut self, count: usize) {
        self.cursor += count;
    }

    /// Reads the remaining lines, and returns everything that was read.
    pub(super) fn read_to_end(mut self) -> Properties {
        while self.cursor < self.bytes.len() {
            if let Some(line_start) = self.read_logical_line(LinePosition::Start) {
                self.add_property(line_start);
            }
        }
        self.parsed
    }

    /// Reads the first logical line as the value of `key`, which is not part of the input.
    pub(super) fn read_value_of(&mut self, key: &Text) {
        let first_problem = self.parsed.problems.len();
        let line_start = self.read_logical_line(LinePosition::AfterSeparator).unwrap_or(0);
        let line_end = self.logical_line_end(line_start);
        let value_start = self.offset_of(0).unwrap_or(line_start);

        let value = self.decode(0..self.line.len(), value_start, PropertyPart::Value, Some(key.as_str()));
        self.set_key_of_problems(first_problem, key.as_str());

        let separator = self.span(value_start..value_start);
        let line = self.span(value_start..line_end);
        self.parsed.properties.push(Property { key: key.clone(), value, separator, line });
    }

    /// Adds the current logical line, which starts at the offset `line_start`, as a property.
    fn add_property(&mut self, line_start: usize) {
        let first_problem = self.parsed.problems.len();
        let line_end = self.logical_line_end(line_start);
        let separator = self.separator_indices();

        let key_end = self.end_of_first_bytes(separator.start).unwrap_or(line_start);
        // A missing value is placed directly after the separator.
        let value_start = self
            .offset_of(separator.end)
            .or_else(|| self.end_of_first_bytes(separator.end))
            .unwrap_or(line_start);

        let key = self.decode(0..separator.start, line_start, PropertyPart::Key, None);
        let value =
            self.decode(separator.end..self.line.len(), value_start, PropertyPart::Value, Some(key.as_str()));
        self.set_key_of_problems(first_problem, key.as_str());

        let separator_end = if separator.is_empty() { key_end } else { value_start };
        let separator = self.span(key_end..separator_end);
        let line = self.span(line_start..line_end);
        self.parsed.properties.push(Property { key, value, separator, line });
    }

    /// Returns the indices of the separator in the logical line, as Java's `Properties.load0` finds it. The key ends at the
    /// first unescaped blank, `=` or `:`. The separator consists of blanks and at most one `=` or `:`.
    fn separator_indices(&self) -> Range<usize> {
        let mut start = 0;
        let mut is_escaped = false;
        while let Some(byte) = self.line_byte(start) {
            if !is_escaped && (is_blank(byte) || matches!(byte, b'=' | b':')) {
                break;
            }
            is_escaped = byte == b'\\' && !is_escaped;
            start += 1;
        }

        let mut end = start;
        let mut has_sign = false;
        while let Some(byte) = self.line_byte(end) {
            if !has_sign && matches!(byte, b'=' | b':') {
                has_sign = true;
            } else if !is_blank(byte) {
                break;
            }
            end += 1;
        }
        start..end
    }

    /// Fills in the key of the problems from `first_problem` on, which was not available when they were found.
    fn set_key_of_problems(&mut self, first_problem: usize, name: &str) {
        for problem in self.parsed.problems.iter_mut().skip(first_problem) {
            if let PropertiesProblem::TrailingBackslash { key, .. }
            | PropertiesProblem::Invisible { key, .. } = problem
            {
                name.clone_into(key);
            }
        }
    }

    /// Converts a range of offsets to a span in the file that the bytes came from.
    fn span(&self, offsets: Range<usize>) -> Span {
        match self.input {
            PropertiesInput::File(file) => Span::new(file, offsets),
            PropertiesInput::EmbeddedFile(slice) | PropertiesInput::Value(slice) => {
                slice.range(offsets).span()
            }
        }
    }

    fn input_byte(&self, offset: usize) -> Option<u8> {
        self.bytes.get(offset).copied()
    }

    fn line_byte(&self, index: usize) -> Option<u8> {
        self.input_byte(self.offset_of(index)?)
    }

    fn offset_of(&self, index: usize) -> Option<usize> {
        self.line.get(index).map(|offset| *offset as usize)
    }

    /// Returns the offset after the first `count` bytes of the logical line, or `None` if `count` is 0.
    fn end_of_first_bytes(&self, count: usize) -> Option<usize> {
        let last = self.offset_of(count.checked_sub(1)?)?;
        Some(self.character_end(last))
    }

    /// Returns the end of the UTF-8 character that contains the byte at `offset`, because spans must not split characters.
    fn character_end(&self, offset: usize) -> usize {
        let is_continuation_byte = |byte: u8| byte & 0xc0 == 0x80;
        let mut end = offset + 1;
        while self.input_byte(end).is_some_and(is_continuation_byte) {
            end += 1;
        }
        end
    }
}

/// Returns `true` for the white space of the properties grammar: space, tab and form feed.
pub(super) fn is_blank(byte: u8) -> bool {
    matches!(byte, b' ' | b'\t' | b'\x0c')
}

pub(super) fn is_line_end(byte: u8) -> bool {
    matches!(byte, b'\r' | b'\n')
}
