//! Decodes a key or value as Java's `Properties.loadConvert` does: escapes are resolved, and each byte is one Latin-1 character.
//!
//! An *offset* is a position in the input, and an *index* is a position in the current logical line. Each `decode_…` method
//! takes the indices that are left to decode, appends what they start with to the text, and returns the next index.

use std::ops::{Range, RangeInclusive};

use super::{PropertiesInput, PropertiesLexer};
use crate::invisible;
use crate::properties::PropertiesProblem;
use crate::source::{Span, stand_in};
use crate::text::{PropertyPart, Text, ValueEncoding};

/// [`crate::text::HOLE`] in UTF-8.
const HOLE_BYTES: [u8; 3] = [0xef, 0xb7, 0x90];

const UNICODE_ESCAPE_LENGTH: usize = r"\uXXXX".len();
const HIGH_SURROGATES: RangeInclusive<u16> = 0xd800..=0xdbff;
const LOW_SURROGATES: RangeInclusive<u16> = 0xdc00..=0xdfff;

/// The first half of a UTF-16 surrogate pair, such as the `\ud83d` of `\ud83d\ude00`.
#[derive(Clone, Copy)]
pub(super) struct HighSurrogate {
    code_unit: u16,
    span: Span,
}

impl PropertiesLexer<'_> {
    /// Decodes the bytes at `indices`. If there are none, the empty text is placed at `offset_if_empty`.
    ///
    /// For a value, `key` is the key of its property, which is named in the problem for an invalid escape.
    pub(super) fn decode(
        &mut self,
        indices: Range<usize>,
        offset_if_empty: usize,
        part: PropertyPart,
        key: Option<&str>,
    ) -> Text {
        let place = if !indices.is_empty()
            && let Some(start) = self.offset_of(indices.start)
            && let Some(end) = self.end_of_first_bytes(indices.end)
        {
            self.span(start..end)
        } else {
            self.span(offset_if_empty..offset_if_empty)
        };

        let mut text = Text::empty_at(place);
        let mut index = indices.start;
        while index < indices.end
            && let Some(offset) = self.offset_of(index)
        {
            let rest = index..indices.end;
            let byte = self.input_byte(offset).unwrap_or_default();
            if byte == b'\\' {
                index = self.decode_escape(rest, part, key, &mut text);
                continue;
            }

            self.flush_high_surrogate(&mut text);
            index = if byte.is_ascii() {
                self.decode_ascii_run(rest, part, &mut text)
            } else {
                self.decode_non_ascii(rest, offset, part, &mut text)
            };
        }
        self.flush_high_surrogate(&mut text);
        text
    }

    /// Decodes ASCII bytes up to the next backslash, non-ASCII byte or line continuation.
    fn decode_ascii_run(&self, rest: Range<usize>, part: PropertyPart, text: &mut Text) -> usize {
        let start = self.offset_of(rest.start).unwrap_or_default();
        let mut end = start;
        let mut index = rest.start;
        while index < rest.end
            && self.offset_of(index) == Some(end)
            && self.input_byte(end).is_some_and(|byte| byte != b'\\' && byte.is_ascii())
        {
            end += 1;
            index += 1;
        }

        let add_properties_layer =
            |encoding: ValueEncoding| ValueEncoding { properties: Some(part), ..encoding };
        if let Some(slice) = self.input.slice() {
            text.push_with_encoding(slice.range(start..end), add_properties_layer);
        } else {
            let string = str::from_utf8(self.bytes.get(start..end).unwrap_or_default()).unwrap_or_default();
            text.push_literal(string, self.span(start..end), add_properties_layer(ValueEncoding::default()));
        }
        index
    }

    /// Decodes one non-ASCII character. `span_start` is its offset, or that of the backslash if it is escaped.
    fn decode_non_ascii(
        &mut self,
        rest: Range<usize>,
        span_start: usize,
        part: PropertyPart,
        text: &mut Text,
    ) -> usize {
        let start = self.offset_of(rest.start).unwrap_or_default();
        let end = self.character_end(start);
        let span = self.span(span_start..end);
        let bytes = self.bytes.get(start..end).unwrap_or_default();
        let written = str::from_utf8(bytes).unwrap_or_default();
        // The invisible characters of a single value are left to the code that reads its variable.
        let is_single_value = matches!(self.input, PropertiesInput::Value(_));

        if self.input.can_have_holes() && bytes == HOLE_BYTES {
            text.push_hole(span);
        } else if !is_single_value && let Some(character) = invisible_character(written) {
            self.parsed.problems.push(PropertiesProblem::Invisible {
                span,
                character,
                key: String::new(),
                part,
            });
            // A key loses the character, so that it is still recognised.
            if part == PropertyPart::Value {
                text.push_decoded(invisible::replacement(character), span);
            }
        } else if is_single_value && written.contains(stand_in::is_stand_in) {
            // The byte is not valid UTF-8. The tool that passes the variable on may replace it, so Java's character is unknown.
            text.push_decoded(written, span);
        } else {
            text.push_decoded(&stand_in::as_latin1(written), span);
        }

        let mut index = rest.start;
        while index < rest.end && self.offset_of(index).is_some_and(|offset| offset < end) {
            index += 1;
        }
        index
    }

    /// Decodes a backslash and what it escapes. A backslash without a byte after it is dropped.
    fn decode_escape(
        &mut self,
        rest: Range<usize>,
        part: PropertyPart,
        key: Option<&str>,
        text: &mut Text,
    ) -> usize {
        let escaped_index = rest.start + 1;
        if escaped_index >= rest.end {
            return escaped_index;
        }
        let Some(byte) = self.line_byte(escaped_index) else { return escaped_index };
        if byte == b'u' {
            return self.decode_unicode_escape(rest, key, text);
        }

        self.flush_high_surrogate(text);
        if !byte.is_ascii() {
            let backslash = self.offset_of(rest.start).unwrap_or_default();
            return self.decode_non_ascii(escaped_index..rest.end, backslash, part, text);
        }

        let character = match byte {
            b't' => '\t',
            b'n' => '\n',
            b'r' => '\r',
            b'f' => '\x0c',
            _ => char::from(byte),
        };
        push_character(text, character, self.escape_span(rest.start..escaped_index + 1));
        escaped_index + 1
    }

    /// Decodes `\uXXXX`. If it has fewer than four hexadecimal digits, it becomes a hole and is reported.
    fn decode_unicode_escape(&mut self, rest: Range<usize>, key: Option<&str>, text: &mut Text) -> usize {
        let complete_end = rest.start + UNICODE_ESCAPE_LENGTH;
        let mut index = rest.start + r"\u".len();
        let mut code_unit = 0u16;
        while index < rest.end.min(complete_end)
            && let Some(digit) = self.line_byte(index).and_then(|byte| char::from(byte).to_digit(16))
        {
            code_unit = (code_unit << 4) | u16::try_from(digit).unwrap_or_default();
            index += 1;
        }

        let span = self.escape_span(rest.start..index);
        if index == complete_end {
            self.push_code_unit(code_unit, span, text);
            return index;
        }

        self.flush_high_surrogate(text);
        text.push_hole(span);
        // In `\u00${UNSET}`, the unknown part may contain the missing digits.
        let is_before_hole = index < rest.end && self.is_hole_at(index);
        if !is_before_hole {
            self.parsed.problems.push(PropertiesProblem::BadEscape { span, key: key.map(str::to_owned) });
        }
        index
    }

    /// Appends a UTF-16 code unit to `text`. A high surrogate is held back until it is clear whether a low one follows.
    fn push_code_unit(&mut self, code_unit: u16, span: Span, text: &mut Text) {
        if LOW_SURROGATES.contains(&code_unit)
            && let Some(high) = self.high_surrogate.take()
        {
            let character = char::decode_utf16([high.code_unit, code_unit]).next().and_then(Result::ok);
            push_character(text, character.unwrap_or(char::REPLACEMENT_CHARACTER), high.span.cover(span));
            return;
        }

        self.flush_high_surrogate(text);
        if HIGH_SURROGATES.contains(&code_unit) {
            self.high_surrogate = Some(HighSurrogate { code_unit, span });
        } else {
            push_character(
                text,
                char::from_u32(u32::from(code_unit)).unwrap_or(char::REPLACEMENT_CHARACTER),
                span,
            );
        }
    }

    /// Appends U+FFFD for a high surrogate that no low one follows. Java keeps such a surrogate, but a Rust string cannot.
    fn flush_high_surrogate(&mut self, text: &mut Text) {
        if let Some(high) = self.high_surrogate.take() {
            push_character(text, char::REPLACEMENT_CHARACTER, high.span);
        }
    }

    /// Returns the span of the ASCII escape sequence at `indices`, which must not be empty.
    fn escape_span(&self, indices: Range<usize>) -> Span {
        let first = self.offset_of(indices.start).unwrap_or_default();
        let last = self.offset_of(indices.end - 1).unwrap_or(first);
        self.span(first..last + 1)
    }

    /// Returns `true` if an unknown part of the input starts at `index`.
    fn is_hole_at(&self, index: usize) -> bool {
        let rest = self.offset_of(index).and_then(|offset| self.bytes.get(offset..));
        self.input.can_have_holes() && rest.is_some_and(|rest| rest.starts_with(&HOLE_BYTES))
    }
}

/// Returns the character that `written` starts with, if it is invisible. A byte that is not valid UTF-8 is read as Latin-1.
fn invisible_character(written: &str) -> Option<char> {
    let character = stand_in::char_for_display(written.chars().next()?);
    invisible::name(character).map(|_| character)
}

fn push_character(text: &mut Text, character: char, span: Span) {
    text.push_decoded(character.encode_utf8(&mut [0; 4]), span);
}
