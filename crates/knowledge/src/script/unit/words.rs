//! Splits a value in a systemd unit into words, and resolves quotes and escapes.

use kraftlint_reading::text::{Slice, Text};
use std::iter::Peekable;
use std::str::CharIndices;

/// One word of a value in a systemd unit.
pub(super) struct UnitWord {
    /// The decoded word. Specifiers such as `%i`, and escapes that are not supported, are holes.
    pub(super) text: Text,
    /// The word is written without quotes and escapes.
    pub(super) is_bare: bool,
}

impl UnitWord {
    /// Returns `true` for a bare `;`, which separates two commands in one `ExecStart=`.
    pub(super) fn is_command_separator(&self) -> bool {
        self.is_bare && self.text.as_str() == ";"
    }
}

/// Splits `value` at white space outside of quotes.
pub(super) fn split_words(value: Slice<'_>) -> Vec<UnitWord> {
    let mut chars = value.as_str().char_indices().peekable();
    let mut words = Vec::new();
    while let Some(&(start, c)) = chars.peek() {
        if c.is_ascii_whitespace() {
            chars.next();
        } else {
            words.push(read_word(value, start, &mut chars));
        }
    }
    words
}

/// Consumes the word at the offset `start` of `value`. `chars` must be at that offset.
fn read_word(value: Slice<'_>, start: usize, chars: &mut Peekable<CharIndices<'_>>) -> UnitWord {
    let mut word = Text::empty_at(value.range(start..start).span());
    let mut open_quote: Option<char> = None;
    let mut literal_start = start;
    while let Some((at, c)) = chars.next_if(|(_, c)| open_quote.is_some() || !c.is_ascii_whitespace()) {
        let is_quote = match open_quote {
            Some(quote) => c == quote,
            None => matches!(c, '"' | '\''),
        };
        if !is_quote && !matches!(c, '\\' | '%') {
            continue;
        }
        word.push(value.range(literal_start..at));
        if is_quote {
            open_quote = open_quote.xor(Some(c));
            literal_start = at + 1;
            continue;
        }

        let escaped = chars.next().map(|(_, escaped)| escaped);
        literal_start = at + 1 + escaped.map_or(0, char::len_utf8);
        let span = value.range(at..literal_start).span();
        match unescape(c, escaped) {
            Some(decoded) => word.push_decoded(decoded.encode_utf8(&mut [0; 4]), span),
            None => word.push_hole(span),
        }
    }
    let end = chars.peek().map_or(value.as_str().len(), |(end, _)| *end);
    word.push(value.range(literal_start..end));
    let written = value.range(start..end);
    UnitWord { text: word.with_place(written.span()), is_bare: !written.as_str().contains(['"', '\'', '\\']) }
}

/// Returns the character for an escape such as `\"` or `%%`, or `None` if it is unknown.
fn unescape(prefix: char, escaped: Option<char>) -> Option<char> {
    match (prefix, escaped?) {
        ('%', '%') | ('\\', '\\' | '"' | '\'' | ';') => escaped,
        ('\\', 'n') => Some('\n'),
        _ => None,
    }
}
