//! Parses the usual format, statement by statement.

use super::{Dotenv, DotenvEntry, DotenvProblem, DotenvProblemKind, DotenvQuote, RawValue};
use crate::source::{Span, stand_in};
use crate::text::{FileGrammar, Slice, Text, ValueEncoding};

/// What the parser considers a space: not a line end, and only two Unicode characters.
fn is_blank(c: char) -> bool {
    matches!(c, '\t' | '\x0b' | '\x0c' | '\r' | ' ' | '\u{85}' | '\u{a0}')
}

pub(super) struct DotenvParser<'a> {
    pub(super) source: &'a Text,
    pub(super) at: usize,
    pub(super) found: Dotenv,
}

impl<'a> DotenvParser<'a> {
    fn rest(&self) -> &'a str {
        self.source.as_str().get(self.at..).unwrap_or("")
    }

    fn slice(&self, from: usize, to: usize) -> Slice<'a> {
        self.source.slice().range(from..to)
    }

    fn span(&self, from: usize, to: usize) -> Span {
        self.slice(from, to).span()
    }

    fn problem(&mut self, from: usize, to: usize, kind: DotenvProblemKind) {
        self.found.problems.push(DotenvProblem { span: self.span(from, to), kind });
    }

    /// The end of the line that contains `from`.
    fn line_end(&self, from: usize) -> usize {
        let rest = self.source.as_str().get(from..).unwrap_or("");
        from + rest.find('\n').unwrap_or(rest.len())
    }

    fn skip_blanks(&mut self) {
        self.at += self.rest().len() - self.rest().trim_start_matches(is_blank).len();
    }

    fn comment(&mut self, from: usize, end: usize) {
        let length = self.slice(from, end).as_str().trim_end().len();
        self.found.comments.push(self.span(from, from + length));
    }

    /// Goes to the next statement; false at the end of the file.
    pub(super) fn statement_start(&mut self) -> bool {
        loop {
            self.at += self.rest().len() - self.rest().trim_start().len();
            if !self.rest().starts_with('#') {
                return !self.rest().is_empty();
            }
            let end = self.line_end(self.at);
            self.comment(self.at, end);
            self.at = end;
        }
    }

    pub(super) fn statement(&mut self) {
        let start = self.at;
        if let Some(behind) = self.rest().strip_prefix("export")
            && behind.starts_with(['\t', '\n', '\x0c', '\r', ' '])
        {
            self.at += "export".len();
            self.skip_blanks();
            if self.rest().is_empty() {
                self.problem(start, start + "export".len(), DotenvProblemKind::NoName);
                return;
            }
        }
        let name_start = self.at;
        let end = self.rest().char_indices().find(|(_, c)| {
            let fine = is_blank(*c) || c.is_alphanumeric() || matches!(c, '_' | '.' | '-' | '[' | ']');
            !fine || stand_in::is(*c)
        });
        let (name_end, inherits) = match end {
            None => {
                // compose-go looks for a separator, finds none, and so uses an empty name.
                let name = self.rest().trim_end().to_owned();
                self.problem(name_start, name_start + name.len(), DotenvProblemKind::NoLineEnd { name });
                (name_start, false)
            }
            Some((length, c @ ('=' | ':' | '\n'))) => {
                self.at = name_start + length + 1;
                (name_start + length, c == '\n')
            }
            Some((length, c)) => {
                let at = name_start + length;
                self.problem(at, at + c.len_utf8(), DotenvProblemKind::BadCharacter(c));
                self.at = self.line_end(at);
                return;
            }
        };
        let name = self.slice(name_start, name_end).as_str().trim_end();
        let name_end = name_start + name.len();
        let refused = name.contains(' ');
        if refused {
            self.problem(name_start, name_end, DotenvProblemKind::BlankInKey { key: name.to_owned() });
        }
        let (value, end) = if inherits {
            (None, name_end)
        } else {
            self.skip_blanks();
            match self.value(name) {
                Some((value, end)) => (Some(value), end),
                None => return,
            }
        };
        if !refused {
            let plain = |e| ValueEncoding { base: FileGrammar::EnvPlain, ..e };
            let mut key = Text::at(self.span(name_start, name_end));
            key.push_slice(self.slice(name_start, name_end), plain);
            self.found.entries.push(DotenvEntry { key, value, line: self.span(start, end) });
        }
    }

    /// The value that starts here, and where it ends.
    fn value(&mut self, name: &str) -> Option<(RawValue, usize)> {
        match self.rest().chars().next() {
            Some(quote @ ('\'' | '"')) => self.quoted(name, quote),
            _ => Some(self.plain()),
        }
    }

    fn plain(&mut self) -> (RawValue, usize) {
        let start = self.at;
        let line_end = self.line_end(start);
        let line = self.slice(start, line_end).as_str();
        let cut = line.find(" #");
        if let Some(cut) = cut {
            self.comment(start + cut + 1, line_end);
        }
        let value = line.get(..cut.unwrap_or(line.len())).unwrap_or(line).trim_end();
        let end = start + value.len();
        let mut text = Text::at(self.span(start, end));
        text.push_slice(self.slice(start, end), |e| ValueEncoding { base: FileGrammar::EnvPlain, ..e });
        self.at = (line_end + 1).min(self.source.as_str().len());
        (RawValue { text, quote: DotenvQuote::Plain }, end)
    }

    fn quoted(&mut self, name: &str, quote: char) -> Option<(RawValue, usize)> {
        let start = self.at;
        let base = if quote == '"' { FileGrammar::EnvDouble } else { FileGrammar::EnvSingle };
        let mut pieces =
            Pieces { parser: self, base, text: Text::at(self.span(start, start)), run: start + 1 };
        let mut at = start + 1;
        let close = loop {
            let rest = pieces.parser.source.as_str().get(at..).unwrap_or("");
            let Some(next) = rest.find([quote, '\\']) else { break None };
            let (at_next, rest) = (at + next, rest.get(next..).unwrap_or(""));
            if rest.starts_with(quote) {
                break Some(at_next);
            }
            let (length, decoded) = escape(rest, quote);
            if let Some(decoded) = decoded {
                pieces.decoded(at_next, at_next + length, &decoded);
            }
            at = at_next + length;
        };
        let Some(close) = close else {
            self.problem(start, start + 1, DotenvProblemKind::Unterminated { key: name.to_owned() });
            self.at = self.line_end(start);
            return None;
        };
        pieces.flush(close);
        let text = pieces.text.placed(self.span(start, close + 1));
        self.at = close + 1;
        let quote = if quote == '"' { DotenvQuote::Double } else { DotenvQuote::Single };
        Some((RawValue { text, quote }, close + 1))
    }
}

/// A quoted value under construction.
struct Pieces<'p, 'a> {
    parser: &'p DotenvParser<'a>,
    base: FileGrammar,
    text: Text,
    /// The start of the unchanged part that has not been copied yet.
    run: usize,
}

impl Pieces<'_, '_> {
    fn flush(&mut self, end: usize) {
        if self.run < end {
            let base = self.base;
            self.text.push_slice(self.parser.slice(self.run, end), |e| ValueEncoding { base, ..e });
        }
    }

    fn decoded(&mut self, from: usize, to: usize, string: &str) {
        self.flush(from);
        self.text.push_decoded(string, self.parser.span(from, to));
        self.run = to;
    }
}

/// The escape at the start of `rest`: its length and, if it differs, its replacement.
///
/// compose-go removes the backslashes of quotes first and resolves other escapes afterwards. What it leaves
/// after the first step cannot combine with what follows, so one pass gives the same result.
fn escape(rest: &str, quote: char) -> (usize, Option<String>) {
    let mut behind = rest.chars().skip(1);
    let Some(c) = behind.next() else { return (1, None) };
    let length = 1 + c.len_utf8();
    if c == quote {
        return (length, Some(quote.into()));
    }
    if quote == '\'' {
        return (length, None);
    }
    let decoded = match c {
        'a' => "\x07",
        'b' => "\x08",
        'f' => "\x0c",
        'n' => "\n",
        'r' => "\r",
        't' => "\t",
        'v' => "\x0b",
        '\\' => "\\",
        // Interpolation turns it into one `$`.
        '$' => "$$",
        '0' => {
            // Three octal digits after the zero, with a value that fits in a byte; otherwise compose-go only
            // drops the zero.
            let digits: String = behind.take(3).take_while(char::is_ascii_digit).collect();
            let byte = if digits.len() == 3 { u8::from_str_radix(&digits, 8).ok() } else { None };
            let decoded = byte.map_or_else(|| format!("\\{digits}"), |b| char::from(b).into());
            return (length + digits.len(), Some(decoded));
        }
        _ => return (length, None),
    };
    (length, Some(decoded.to_owned()))
}
