//! Splits JAAS text into tokens as `java.io.StreamTokenizer` does, which both Kafka and the JVM use.
//!
//! There are two kinds of quotes and three kinds of comments, and numbers are not words.

use std::ops::Range;

#[derive(Debug, PartialEq, Eq)]
pub(crate) enum JaasToken {
    End,
    /// A word or a quoted string.
    Word(String),
    Number,
    Other(char),
}

impl JaasToken {
    pub(super) fn word(self) -> Option<String> {
        match self {
            JaasToken::Word(text) => Some(text),
            _ => None,
        }
    }
}

/// `StreamTokenizer` with the settings of `JaasConfig`.
pub(crate) struct JaasTokenizer<'t> {
    chars: std::str::Chars<'t>,
    /// A character that was read and put back.
    peeked: Option<char>,
    text_length: usize,
    /// The byte offset of the last token.
    token_start: usize,
}

impl JaasTokenizer<'_> {
    pub(crate) fn new(text: &str) -> JaasTokenizer<'_> {
        JaasTokenizer::starting_at(text, 0)
    }

    /// Creates a tokenizer that starts at the byte offset `start`. The ranges of its tokens refer to the whole `text`.
    pub(crate) fn starting_at(text: &str, start: usize) -> JaasTokenizer<'_> {
        let chars = text.get(start..).unwrap_or("").chars();
        JaasTokenizer { chars, peeked: None, text_length: text.len(), token_start: start }
    }

    /// Returns the byte range of the last token, including any quotes.
    pub(crate) fn last_range(&self) -> Range<usize> {
        self.token_start..self.position()
    }

    pub(crate) fn next(&mut self) -> JaasToken {
        loop {
            self.token_start = self.position();
            let Some(c) = self.read() else { return JaasToken::End };
            match c {
                '\0'..=' ' => {}
                _ if is_number_char(c) => return self.read_number(c),
                _ if is_word_char(c) => return JaasToken::Word(self.read_word(c)),
                '"' | '\'' => return JaasToken::Word(self.read_quoted(c)),
                '/' => match self.read() {
                    Some('*') => {
                        if !self.skip_block_comment() {
                            return JaasToken::End;
                        }
                    }
                    // By default, `StreamTokenizer` also starts a comment at a single slash. The character after the slash is
                    // skipped, even if it ends the line.
                    _ => self.skip_rest_of_line(),
                },
                _ => return JaasToken::Other(c),
            }
        }
    }

    /// Reads the next token, and returns `None` unless it is `symbol`.
    pub(super) fn consume(&mut self, symbol: char) -> Option<()> {
        (self.next() == JaasToken::Other(symbol)).then_some(())
    }

    /// Returns the byte offset of the next character.
    fn position(&self) -> usize {
        self.text_length - self.chars.as_str().len() - self.peeked.map_or(0, char::len_utf8)
    }

    fn read(&mut self) -> Option<char> {
        self.peeked.take().or_else(|| self.chars.next())
    }

    fn skip_rest_of_line(&mut self) {
        while let Some(c) = self.read() {
            if c == '\n' || c == '\r' {
                self.peeked = Some(c);
                return;
            }
        }
    }

    /// Skips past the next `*/`. Returns `false` if the text ends first.
    fn skip_block_comment(&mut self) -> bool {
        let mut previous = '\0';
        while let Some(c) = self.read() {
            if previous == '*' && c == '/' {
                return true;
            }
            previous = c;
        }
        false
    }

    /// Reads a number that starts with `first`. A minus without a digit or dot after it is a token of its own.
    fn read_number(&mut self, first: char) -> JaasToken {
        let mut c = Some(first);
        if first == '-' {
            c = self.read();
            if !c.is_some_and(|c| c == '.' || c.is_ascii_digit()) {
                self.peeked = c;
                return JaasToken::Other('-');
            }
        }
        let mut has_dot = false;
        loop {
            match c {
                Some('.') if !has_dot => has_dot = true,
                Some('0'..='9') => {}
                _ => break,
            }
            c = self.read();
        }
        self.peeked = c;
        JaasToken::Number
    }

    fn read_word(&mut self, first: char) -> String {
        let mut word = String::from(first);
        loop {
            match self.read() {
                Some(c) if is_word_char(c) || is_number_char(c) => word.push(c),
                other => {
                    self.peeked = other;
                    return word;
                }
            }
        }
    }

    /// Reads and unescapes a string that ends at the next `quote`, or else at the end of the line.
    fn read_quoted(&mut self, quote: char) -> String {
        let mut text = String::new();
        while let Some(c) = self.read() {
            match c {
                _ if c == quote => break,
                '\n' | '\r' => {
                    self.peeked = Some(c);
                    break;
                }
                '\\' => match self.read() {
                    Some(first @ '0'..='7') => text.push(self.read_octal_escape(first)),
                    Some(escaped) => text.push(unescape(escaped)),
                    None => break,
                },
                _ => text.push(c),
            }
        }
        text
    }

    /// Reads the rest of an octal escape, such as `\7`, `\77` or `\377`, whose first digit is `first`.
    fn read_octal_escape(&mut self, first: char) -> char {
        let mut value = first.to_digit(8).unwrap_or(0);
        let max_further_digits = if first <= '3' { 2 } else { 1 };
        for _ in 0..max_further_digits {
            let next = self.read();
            let Some(digit) = next.and_then(|c| c.to_digit(8)) else {
                self.peeked = next;
                break;
            };
            value = value * 8 + digit;
        }
        char::from_u32(value).unwrap_or('?')
    }
}

fn is_word_char(c: char) -> bool {
    c.is_ascii_alphabetic() || matches!(c, '-' | '_' | '$') || c >= '\u{a0}'
}

fn is_number_char(c: char) -> bool {
    c.is_ascii_digit() || matches!(c, '.' | '-')
}

/// Returns the character that `c` stands for after a backslash.
fn unescape(c: char) -> char {
    match c {
        'a' => '\x07',
        'b' => '\x08',
        'f' => '\x0c',
        'n' => '\n',
        'r' => '\r',
        't' => '\t',
        'v' => '\x0b',
        other => other,
    }
}
