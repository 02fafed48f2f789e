//! Parses Compose's default format for env files, statement by statement.
//!
//! This is a port of `dotenv/parser.go` in compose-go v2.16.2, including its quirks. For example, the next statement may start on the same
//! line as a closing quote.

use std::ops::Range;

use super::document::{Dotenv, DotenvEntry, DotenvProblem, DotenvProblemKind, DotenvQuote, RawValue};
use crate::source::{Span, stand_in};
use crate::text::{FileGrammar, Slice, Text, ValueEncoding};

/// Adds the entries, comments and problems in `source` to `dotenv`.
pub(super) fn parse_statements(source: &Text, dotenv: &mut Dotenv) {
    let mut parser = DotenvParser { source, position: 0, dotenv };
    parser.skip_whitespace_and_comments();
    while !parser.rest().is_empty() {
        parser.parse_statement();
        parser.skip_whitespace_and_comments();
    }
}

struct ParsedName {
    /// The range of the name, which may end in whitespace.
    range: Range<usize>,
    /// Whether a value follows. It does not if the name is alone on its line.
    has_value: bool,
}

struct ParsedValue {
    value: RawValue,
    /// The offset after the value, including its closing quote.
    end: usize,
}

/// The state of the parser. All offsets and ranges refer to `source`.
struct DotenvParser<'a> {
    source: &'a Text,
    position: usize,
    dotenv: &'a mut Dotenv,
}

impl<'a> DotenvParser<'a> {
    /// Parses a statement such as `export NAME=value`, and records its entry or its problems.
    fn parse_statement(&mut self) {
        let start = self.position;
        if let Some(after_keyword) = self.rest().strip_prefix("export")
            && after_keyword.starts_with(['\t', '\n', '\x0c', '\r', ' '])
        {
            self.position += "export".len();
            self.skip_blanks();
            if self.rest().is_empty() {
                self.report(start..start + "export".len(), DotenvProblemKind::NoName);
                return;
            }
        }

        let Some(ParsedName { range, has_value }) = self.parse_name() else { return };
        let name = self.slice(range.clone()).as_str().trim_end();
        let name_range = range.start..range.start + name.len();
        let has_space_in_name = name.contains(' ');
        if has_space_in_name {
            self.report(name_range.clone(), DotenvProblemKind::BlankInKey { key: name.to_owned() });
        }

        // The value of an invalid name is parsed too, to find the start of the next statement.
        let (value, end) = if has_value {
            let Some(ParsedValue { value, end }) = self.parse_value(name) else { return };
            (Some(value), end)
        } else {
            (None, name_range.end)
        };
        if !has_space_in_name {
            let entry =
                DotenvEntry { key: self.unquoted_text(name_range), value, line: self.span(start..end) };
            self.dotenv.entries.push(entry);
        }
    }

    /// Parses a name and the separator after it. For an invalid character, reports it, skips the line and returns `None`.
    fn parse_name(&mut self) -> Option<ParsedName> {
        let start = self.position;
        let Some((length, next)) = self.rest().char_indices().find(|(_, c)| !is_name_char(*c)) else {
            // The file ends without a separator or a line break. compose-go then uses an empty name, and reads the text as its value.
            let name = self.rest().trim_end().to_owned();
            self.report(start..start + name.len(), DotenvProblemKind::NoLineEnd { name });
            return Some(ParsedName { range: start..start, has_value: true });
        };

        let end = start + length;
        if !matches!(next, '=' | ':' | '\n') {
            self.report(end..end + next.len_utf8(), DotenvProblemKind::BadCharacter(next));
            self.position = self.line_end(end);
            return None;
        }
        self.position = end + 1;
        Some(ParsedName { range: start..end, has_value: next != '\n' })
    }

    /// Parses the value of the variable `name`. For an unclosed quote, reports it, skips the line and returns `None`.
    fn parse_value(&mut self, name: &str) -> Option<ParsedValue> {
        self.skip_blanks();
        let Some(quote @ ('\'' | '"')) = self.rest().chars().next() else {
            return Some(self.parse_unquoted_value());
        };

        let start = self.position;
        let Some(parsed) = self.decode_quoted_value(start, quote) else {
            self.report(start..start + 1, DotenvProblemKind::Unterminated { key: name.to_owned() });
            self.position = self.line_end(start);
            return None;
        };
        self.position = parsed.end;
        Some(parsed)
    }

    /// Parses the rest of the line as a value and an optional comment.
    fn parse_unquoted_value(&mut self) -> ParsedValue {
        let start = self.position;
        let line_end = self.line_end(start);
        let mut value = self.slice(start..line_end).as_str();

        // A comment needs a space between the value and its `#`, so `A=b#c` and `A= #c` have none.
        if let Some((before_comment, _)) = value.split_once(" #") {
            self.add_comment(start + before_comment.len() + 1..line_end);
            value = before_comment;
        }

        let end = start + value.trim_end().len();
        self.position = (line_end + 1).min(self.source.as_str().len());
        ParsedValue {
            value: RawValue { text: self.unquoted_text(start..end), quote: DotenvQuote::Plain },
            end,
        }
    }

    /// Decodes the value whose opening `quote` is at `start`. Returns `None` if the quote is never closed.
    fn decode_quoted_value(&self, start: usize, quote: char) -> Option<ParsedValue> {
        let (grammar, quote_kind) = match quote {
            '"' => (FileGrammar::EnvDouble, DotenvQuote::Double),
            _ => (FileGrammar::EnvSingle, DotenvQuote::Single),
        };
        let mut text = Text::empty_at(self.span(start..start));
        let (mut literal_start, mut position) = (start + 1, start + 1);
        loop {
            position += self.text_from(position).find([quote, '\\'])?;
            let rest = self.text_from(position);
            if rest.starts_with(quote) {
                break;
            }

            let escape = parse_escape(rest, quote);
            let escape_end = position + escape.length;
            if let Some(replacement) = escape.replacement {
                self.push_literal(literal_start..position, grammar, &mut text);
                text.push_decoded(&replacement, self.span(position..escape_end));
                literal_start = escape_end;
            }
            position = escape_end;
        }
        self.push_literal(literal_start..position, grammar, &mut text);

        let end = position + 1;
        Some(ParsedValue {
            value: RawValue { text: text.with_place(self.span(start..end)), quote: quote_kind },
            end,
        })
    }

    /// Copies `range` to `text`, and records the `grammar` that an edit of that part must follow.
    fn push_literal(&self, range: Range<usize>, grammar: FileGrammar, text: &mut Text) {
        if !range.is_empty() {
            text.push_with_encoding(self.slice(range), |encoding| ValueEncoding {
                base: grammar,
                ..encoding
            });
        }
    }

    /// Returns the name or the unquoted value in `range`.
    fn unquoted_text(&self, range: Range<usize>) -> Text {
        let slice = self.slice(range);
        let mut text = Text::empty_at(slice.span());
        text.push_with_encoding(slice, |encoding| ValueEncoding { base: FileGrammar::EnvPlain, ..encoding });
        text
    }

    /// Advances to the next statement or to the end of the file, and records the comments on the way.
    fn skip_whitespace_and_comments(&mut self) {
        loop {
            self.position += self.rest().len() - self.rest().trim_start().len();
            if !self.rest().starts_with('#') {
                return;
            }
            let end = self.line_end(self.position);
            self.add_comment(self.position..end);
            self.position = end;
        }
    }

    fn skip_blanks(&mut self) {
        self.position += self.rest().len() - self.rest().trim_start_matches(is_blank).len();
    }

    /// Records the comment in `range`, without trailing whitespace.
    fn add_comment(&mut self, range: Range<usize>) {
        let start = range.start;
        let length = self.slice(range).as_str().trim_end().len();
        self.dotenv.comments.push(self.span(start..start + length));
    }

    fn report(&mut self, range: Range<usize>, kind: DotenvProblemKind) {
        self.dotenv.problems.push(DotenvProblem { span: self.span(range), kind });
    }

    /// Returns the end of the line that contains `offset`, before its `\n`.
    fn line_end(&self, offset: usize) -> usize {
        let rest = self.text_from(offset);
        offset + rest.find('\n').unwrap_or(rest.len())
    }

    fn rest(&self) -> &'a str {
        self.text_from(self.position)
    }

    fn text_from(&self, offset: usize) -> &'a str {
        self.source.as_str().get(offset..).unwrap_or("")
    }

    fn slice(&self, range: Range<usize>) -> Slice<'a> {
        self.source.slice().range(range)
    }

    fn span(&self, range: Range<usize>) -> Span {
        self.slice(range).span()
    }
}

/// Returns `true` for the characters that compose-go treats as spaces within a line.
fn is_blank(character: char) -> bool {
    matches!(character, '\t' | '\x0b' | '\x0c' | '\r' | ' ' | '\u{85}' | '\u{a0}')
}

/// Returns `true` if `character` does not end a name. A stand-in for a byte that is not UTF-8 always ends it.
fn is_name_char(character: char) -> bool {
    let is_allowed = is_blank(character)
        || character.is_alphanumeric()
        || matches!(character, '_' | '.' | '-' | '[' | ']');
    is_allowed && !stand_in::is_stand_in(character)
}

/// A backslash sequence in a quoted value.
struct Escape {
    /// The length of the sequence in bytes, including the backslash.
    length: usize,
    /// The decoded text, or `None` if the sequence is kept as it is written.
    replacement: Option<String>,
}

/// Parses the backslash sequence at the start of `text`, which is inside a value in `quote`.
///
/// compose-go first unescapes quotes, and resolves the other escapes in a second pass. The output of the first pass cannot combine with
/// the text after it, so a single pass gives the same result.
fn parse_escape(text: &str, quote: char) -> Escape {
    let mut characters = text.chars().skip(1);
    let Some(escaped) = characters.next() else { return Escape { length: 1, replacement: None } };
    let length = 1 + escaped.len_utf8();
    if escaped == quote {
        return Escape { length, replacement: Some(quote.into()) };
    }
    if quote == '\'' {
        return Escape { length, replacement: None };
    }

    let replacement = match escaped {
        'a' => "\x07",
        'b' => "\x08",
        'f' => "\x0c",
        'n' => "\n",
        'r' => "\r",
        't' => "\t",
        'v' => "\x0b",
        '\\' => "\\",
        // Interpolation later turns `$$` into one `$`.
        '$' => "$$",
        '0' => {
            let digits: String = characters.take(3).take_while(char::is_ascii_digit).collect();
            return Escape { length: length + digits.len(), replacement: Some(decode_octal(&digits)) };
        }
        _ => return Escape { length, replacement: None },
    };
    Escape { length, replacement: Some(replacement.to_owned()) }
}

/// Decodes the `digits` after `\0`. Three octal digits that fit in a byte give a character. Otherwise compose-go only drops the zero.
fn decode_octal(digits: &str) -> String {
    match u8::from_str_radix(digits, 8) {
        Ok(byte) if digits.len() == 3 => char::from(byte).into(),
        _ => format!("\\{digits}"),
    }
}
