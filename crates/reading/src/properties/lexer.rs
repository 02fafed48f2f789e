//! Reads properties byte by byte: logical lines, separators and escapes.

use super::{Properties, PropertiesProblem, Property};
use crate::invisible;
use crate::source::{FileId, Span, stand_in};
use crate::text::{PropertyPart, Slice, Text, ValueEncoding};

#[derive(Clone, Copy)]
pub(super) enum PropertiesInput<'a> {
    File(FileId),
    Value(Slice<'a>),
}

pub(super) struct PropertiesLexer<'a> {
    input: PropertiesInput<'a>,
    bytes: &'a [u8],
    pub(super) at: usize,
    /// The value is a property file, and not the value of one setting, whose invisible characters are found elsewhere.
    pub(super) is_whole_file: bool,
    /// The bytes of the current logical line, by their offsets. Continuations are already removed, because Java
    /// joins lines before it handles escapes and separators: `\u00⏎41` is a valid `A`.
    line: Vec<u32>,
    /// The high surrogate from the last `\u`, which a low one may follow.
    high: Option<(u16, Span)>,
    pub(super) found: Properties,
}

pub(super) fn is_blank(byte: u8) -> bool {
    matches!(byte, b' ' | b'\t' | b'\x0c')
}

pub(super) fn is_line_end(byte: u8) -> bool {
    matches!(byte, b'\r' | b'\n')
}

/// [`crate::text::HOLE`] in UTF-8.
const HOLE_BYTES: [u8; 3] = [0xef, 0xb7, 0x90];

impl<'a> PropertiesLexer<'a> {
    pub(super) fn new(input: PropertiesInput<'a>, bytes: &'a [u8]) -> PropertiesLexer<'a> {
        PropertiesLexer {
            input,
            bytes,
            at: 0,
            is_whole_file: false,
            line: Vec::new(),
            high: None,
            found: Properties::default(),
        }
    }

    fn span(&self, from: usize, to: usize) -> Span {
        match self.input {
            PropertiesInput::File(file) => Span::new(file, from..to),
            PropertiesInput::Value(slice) => slice.range(from..to).span(),
        }
    }

    fn byte(&self, at: usize) -> Option<u8> {
        self.bytes.get(at).copied()
    }

    /// The byte at `i` of the logical line.
    fn unit(&self, i: usize) -> Option<u8> {
        self.byte(*self.line.get(i)? as usize)
    }

    fn offset(&self, i: usize) -> Option<usize> {
        self.line.get(i).map(|o| *o as usize)
    }

    pub(super) fn run(&mut self, key: Option<&Text>) {
        if let Some(key) = key {
            self.first_value(key);
        }
        while self.at < self.bytes.len() {
            let Some(start) = self.logical_line(false) else { continue };
            self.property(start);
        }
    }

    /// Reads what Java calls a logical line into `line`; `None` for blank lines and comments. `open` means that
    /// there is already something before it on the line.
    fn logical_line(&mut self, open: bool) -> Option<usize> {
        self.line.clear();
        let mut start = self.at;
        let mut skip_blanks = true;
        // Only the first line break after a backslash is skipped; see LineReader.appendedLineBegin.
        let mut escaped = false;
        while let Some(byte) = self.byte(self.at) {
            if skip_blanks && is_blank(byte) {
                self.at += 1;
                continue;
            }
            skip_blanks = false;
            let empty = self.line.is_empty() && !open;
            if empty && matches!(byte, b'#' | b'!') {
                let from = self.at;
                let rest = self.bytes.get(from..).unwrap_or_default();
                self.at += memchr::memchr2(b'\n', b'\r', rest).unwrap_or(rest.len());
                self.found.comments.push(self.span(from, self.at));
                return None;
            }
            if is_line_end(byte) {
                self.at += 1;
                let crlf = byte == b'\r' && self.byte(self.at) == Some(b'\n');
                if empty {
                    return None;
                }
                if !escaped {
                    self.at += usize::from(crlf);
                    return Some(start);
                }
                self.line.pop();
                if self.at >= self.bytes.len() {
                    // Java returns what it has here, even if it is empty. It only checks for CRLF later, where
                    // an empty line does not count.
                    return Some(start);
                }
                self.at += usize::from(crlf);
                escaped = false;
                skip_blanks = true;
                continue;
            }
            if self.line.is_empty() {
                start = self.at;
            }
            // A backslash comes alone, and other bytes up to the next one that matters.
            let rest = self.bytes.get(self.at..).unwrap_or_default();
            let length = memchr::memchr3(b'\n', b'\r', b'\\', rest).unwrap_or(rest.len()).max(1);
            let offset = |at: usize| u32::try_from(at).unwrap_or(u32::MAX);
            self.line.extend(offset(self.at)..offset(self.at + length));
            escaped = byte == b'\\' && !escaped;
            self.at += length;
        }
        if self.line.is_empty() && !open {
            return None;
        }
        if escaped {
            let at = self.line.pop();
            if let (PropertiesInput::Value(slice), Some(at)) = (self.input, at) {
                let span = slice.range(at as usize..at as usize + 1).span();
                self.found.problems.push(PropertiesProblem::OpenEnd { span, key: String::new() });
            }
        }
        Some(start)
    }

    /// The end of the logical line that was just read, without its line end.
    fn line_end(&self, start: usize) -> usize {
        let read = self.bytes.get(..self.at).unwrap_or_default();
        let end = match read {
            [.., b'\r', b'\n'] => self.at - 2,
            [.., b'\r' | b'\n'] => self.at - 1,
            _ => self.at,
        };
        end.max(start)
    }

    /// The value of the property whose key is known.
    fn first_value(&mut self, key: &Text) {
        let problems = self.found.problems.len();
        let start = self.logical_line(true).unwrap_or(0);
        let end = self.line_end(start);
        let from = self.offset(0).unwrap_or(start);
        let value = self.decode(0, self.line.len(), from, PropertyPart::Value, Some(key.as_str()));
        self.name_problems(problems, key.as_str());
        let (separator, line) = (self.span(from, from), self.span(from, end));
        self.found.properties.push(Property { key: key.clone(), value, separator, line });
    }

    fn name_problems(&mut self, since: usize, name: &str) {
        for problem in self.found.problems.iter_mut().skip(since) {
            if let PropertiesProblem::OpenEnd { key, .. } | PropertiesProblem::Invisible { key, .. } = problem
            {
                name.clone_into(key);
            }
        }
    }

    /// Splits the logical line into key and value, as `Properties.load0` does.
    fn property(&mut self, start: usize) {
        let problems = self.found.problems.len();
        let length = self.line.len();
        let mut key_end = 0;
        let mut escaped = false;
        while let Some(byte) = self.unit(key_end) {
            if !escaped && (is_blank(byte) || matches!(byte, b'=' | b':')) {
                break;
            }
            escaped = byte == b'\\' && !escaped;
            key_end += 1;
        }
        let mut value_start = key_end;
        let mut separated = false;
        while let Some(byte) = self.unit(value_start) {
            if !separated && matches!(byte, b'=' | b':') {
                separated = true;
            } else if !is_blank(byte) {
                break;
            }
            value_start += 1;
        }
        let end = self.line_end(start);
        let after = |lexer: &Self, i: usize| {
            i.checked_sub(1).and_then(|last| lexer.offset(last)).map_or(start, |at| lexer.character_end(at))
        };
        let separator_at = after(self, key_end);
        let value_at = if value_start < length {
            self.offset(value_start).unwrap_or(end)
        } else {
            after(self, value_start)
        };
        let key = self.decode(0, key_end, start, PropertyPart::Key, None);
        let value = self.decode(value_start, length, value_at, PropertyPart::Value, Some(key.as_str()));
        self.name_problems(problems, key.as_str());
        let separator =
            if value_start > key_end { (separator_at, value_at) } else { (separator_at, separator_at) };
        let separator = self.span(separator.0, separator.1);
        let line = self.span(start, end);
        self.found.properties.push(Property { key, value, separator, line });
    }

    /// The end of the UTF-8 character that contains byte `at`; spans must not split characters.
    fn character_end(&self, at: usize) -> usize {
        let mut end = at + 1;
        while self.byte(end).is_some_and(|b| b & 0xc0 == 0x80) {
            end += 1;
        }
        end
    }

    /// Bytes `from..to` of the line as text, with escapes resolved. `place` is its place if it is empty.
    fn decode(
        &mut self,
        from: usize,
        to: usize,
        place: usize,
        part: PropertyPart,
        key: Option<&str>,
    ) -> Text {
        let place = if from < to
            && let Some(first) = self.offset(from)
            && let Some(last) = self.offset(to - 1)
        {
            self.span(first, self.character_end(last))
        } else {
            self.span(place, place)
        };

        let mut text = Text::at(place);
        let mut i = from;
        while i < to {
            let Some(at) = self.offset(i) else { break };
            let byte = self.byte(at).unwrap_or_default();
            if byte == b'\\' {
                i = self.escape(i, to, part, key, &mut text);
                continue;
            }
            self.end_surrogate(&mut text);
            if byte >= 0x80 {
                i = self.wide(i, to, at, part, &mut text);
                continue;
            }

            let mut end = at;
            while i < to
                && self.offset(i) == Some(end)
                && self.byte(end).is_some_and(|b| b != b'\\' && b < 0x80)
            {
                end += 1;
                i += 1;
            }
            self.literal(at, end, part, &mut text);
        }
        self.end_surrogate(&mut text);
        text
    }

    fn literal(&self, from: usize, to: usize, part: PropertyPart, text: &mut Text) {
        match self.input {
            PropertiesInput::File(_) => {
                let encoding = ValueEncoding { properties: Some(part), ..ValueEncoding::default() };
                let bytes = self.bytes.get(from..to).unwrap_or_default();
                let string = std::str::from_utf8(bytes).unwrap_or_default();
                text.push_literal(string, self.span(from, to), encoding);
            }
            PropertiesInput::Value(slice) => {
                text.push_slice(slice.range(from..to), |e| ValueEncoding { properties: Some(part), ..e });
            }
        }
    }

    /// The non-ASCII character at index `i`: for Java, each of its bytes on disk is a character. `from` is where the
    /// piece starts, including a backslash before it. Returns the index after it.
    fn wide(&mut self, mut i: usize, to: usize, from: usize, part: PropertyPart, text: &mut Text) -> usize {
        let at = self.offset(i).unwrap_or_default();
        let end = self.character_end(at);
        let span = self.span(from, end);
        let bytes = self.bytes.get(at..end).unwrap_or_default();
        let written = str::from_utf8(bytes).unwrap_or_default();
        if matches!(self.input, PropertiesInput::Value(_)) && bytes == HOLE_BYTES {
            text.push_hole(span);
        } else if let Some(character) = self.invisible(bytes) {
            self.found.problems.push(PropertiesProblem::Invisible {
                span,
                character,
                key: String::new(),
                part,
            });
            if part == PropertyPart::Value {
                text.push_decoded(invisible::replacement(character), span);
            }
        } else if matches!(self.input, PropertiesInput::Value(_))
            && !self.is_whole_file
            && written.contains(stand_in::is)
        {
            // The tool that passes on a variable may replace such a byte, so Java's character is unknown.
            text.push_decoded(written, span);
        } else {
            text.push_decoded(&stand_in::as_latin1(written), span);
        }
        while i < to && self.offset(i).is_some_and(|o| o < end) {
            i += 1;
        }
        i
    }

    /// The character that `bytes` encode in a file, if it is invisible.
    fn invisible(&self, bytes: &[u8]) -> Option<char> {
        if matches!(self.input, PropertiesInput::Value(_)) && !self.is_whole_file {
            return None;
        }
        let character = stand_in::letter(str::from_utf8(bytes).ok()?.chars().next()?);
        invisible::name(character).map(|_| character)
    }

    /// The escape whose backslash is at index `i`. Returns the index after it.
    fn escape(
        &mut self,
        i: usize,
        to: usize,
        part: PropertyPart,
        key: Option<&str>,
        text: &mut Text,
    ) -> usize {
        if i + 1 >= to {
            return i + 1;
        }

        let at = self.offset(i).unwrap_or_default();
        let Some(byte) = self.unit(i + 1) else { return i + 1 };
        if byte == b'u' {
            return self.unicode(i, to, key, text);
        }
        self.end_surrogate(text);
        if byte >= 0x80 {
            return self.wide(i + 1, to, at, part, text);
        }

        let character = match byte {
            b't' => '\t',
            b'n' => '\n',
            b'r' => '\r',
            b'f' => '\x0c',
            other => char::from(other),
        };
        let end = self.offset(i + 1).unwrap_or(at) + 1;
        let span = self.span(at, end);
        text.push_decoded(character.encode_utf8(&mut [0; 4]), span);
        i + 2
    }

    /// `\uXXXX`: a UTF-16 unit.
    fn unicode(&mut self, i: usize, to: usize, key: Option<&str>, text: &mut Text) -> usize {
        let at = self.offset(i).unwrap_or_default();
        let mut next = i + 2;
        let mut value = 0u16;
        while next < to.min(i + 6) {
            let Some(digit) = self.unit(next).and_then(|b| char::from(b).to_digit(16)) else { break };
            value = value << 4 | u16::try_from(digit).unwrap_or_default();
            next += 1;
        }

        let end = self.offset(next - 1).unwrap_or(at) + 1;
        let span = self.span(at, end);
        if next < i + 6 {
            self.end_surrogate(text);
            text.push_hole(span);
            let rest = self.offset(next).and_then(|o| self.bytes.get(o..o + 3));
            let is_before_hole = next < to && rest == Some(&HOLE_BYTES);
            // An unknown part may contain the missing digits.
            if !matches!(self.input, PropertiesInput::Value(_)) || !is_before_hole {
                self.found.problems.push(PropertiesProblem::BadEscape { span, key: key.map(str::to_owned) });
            }
            return next;
        }

        if let (Some((high, first)), 0xdc00..=0xdfff) = (self.high, value) {
            self.high = None;
            let pair = char::decode_utf16([high, value]).next().and_then(Result::ok);
            let character = pair.unwrap_or(char::REPLACEMENT_CHARACTER);
            text.push_decoded(character.encode_utf8(&mut [0; 4]), first.cover(span));
            return next;
        }

        self.end_surrogate(text);
        if matches!(value, 0xd800..=0xdbff) {
            self.high = Some((value, span));
        } else {
            let character = char::from_u32(u32::from(value)).unwrap_or(char::REPLACEMENT_CHARACTER);
            text.push_decoded(character.encode_utf8(&mut [0; 4]), span);
        }
        next
    }

    /// A high surrogate without a low one: Java keeps it, but a Rust string cannot.
    fn end_surrogate(&mut self, text: &mut Text) {
        if let Some((_, span)) = self.high.take() {
            text.push_decoded(char::REPLACEMENT_CHARACTER.encode_utf8(&mut [0; 4]), span);
        }
    }
}
