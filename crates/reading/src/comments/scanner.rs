//! Scans a text for comments, skipping strings and escapes, and replaces the comments with spaces.

use std::borrow::Cow;
use std::ops::Range;

use super::syntax::CommentSyntax;
use crate::source::without_byte_order_mark;

/// The comment that marks an indirect dependency in `go.mod`. Go's tools read it, so it is kept as code.
const GO_INDIRECT_MARKER: &str = "// indirect";

/// How many bytes before a multi-line string are searched for an operator that takes the string as its value.
const MAX_OPERATOR_DISTANCE: usize = 1024;

/// Returns `text` with spaces in place of its comments and docstrings. Line breaks and all offsets are preserved.
pub(super) fn without_comments<'t>(syntax: &CommentSyntax, text: &'t str) -> Cow<'t, str> {
    scan(syntax, text, &mut |_| {})
}

/// Like [`without_comments`], but also passes the range of each comment to `on_comment`.
pub(super) fn scan<'t>(
    syntax: &CommentSyntax,
    text: &'t str,
    on_comment: &mut dyn FnMut(Range<usize>),
) -> Cow<'t, str> {
    let mut code = Cow::Borrowed(text.as_bytes());
    let body_start = text.len() - without_byte_order_mark(text).len();
    let mut position = body_start;
    while let Some(start) = find_token_start(text, position) {
        let code_before = code.get(body_start..start).unwrap_or_default();
        let token = read_token(syntax, code_before, text.get(start..).unwrap_or_default());
        position = start + token.length;

        if token.is_comment {
            on_comment(start..position);
            for byte in code.to_mut().get_mut(start..position).unwrap_or_default() {
                if !b"\r\n".contains(byte) {
                    *byte = b' ';
                }
            }
        }
    }

    match code {
        Cow::Borrowed(_) => Cow::Borrowed(text),
        Cow::Owned(bytes) => String::from_utf8(bytes).map_or(Cow::Borrowed(text), Cow::Owned),
    }
}

/// Returns the offset of the first byte from `position` on that can start a comment, a string or an escape in some format.
fn find_token_start(text: &str, position: usize) -> Option<usize> {
    let can_start_token =
        |byte: &u8| matches!(byte, b'"' | b'\'' | b'`' | b'\\' | b'#' | b'/' | b'!' | b';' | b'<' | b'-');
    Some(position + text.as_bytes().get(position..)?.iter().position(can_start_token)?)
}

/// A comment, or a piece of code such as a string, inside which no comment can start.
struct Token {
    length: usize,
    is_comment: bool,
}

impl Token {
    fn comment(length: usize) -> Token {
        Token { length, is_comment: true }
    }

    fn code(length: usize) -> Token {
        Token { length, is_comment: false }
    }
}

/// Reads the token at the start of `rest`. `code_before` is the preceding text, with its comments already blanked.
fn read_token(syntax: &CommentSyntax, code_before: &[u8], rest: &str) -> Token {
    if starts_line_comment(syntax, code_before, rest) {
        if rest.starts_with(GO_INDIRECT_MARKER) {
            return Token::code(GO_INDIRECT_MARKER.len());
        }
        return Token::comment(delimited_length(rest, "", "\n"));
    }

    if let Some((open, close)) = syntax.block
        && rest.starts_with(open)
    {
        return Token::comment(delimited_length(rest, open, close));
    }

    if let Some(quotes) = syntax.multiline_quotes.iter().find(|quotes| rest.starts_with(**quotes)) {
        // A string that is a statement of its own is a docstring. Otherwise it is a value, such as a query.
        let is_docstring =
            syntax.has_docstrings && is_at_line_start(code_before) && !expects_value(code_before);
        return Token { length: delimited_length(rest, quotes, quotes), is_comment: is_docstring };
    }

    // Outside of source code, a quote inside a word is an apostrophe, as in `it's`.
    let is_apostrophe = !syntax.is_source_code() && code_before.last().is_some_and(u8::is_ascii_alphanumeric);
    match rest.as_bytes() {
        [b'"' | b'\'', ..] if !is_apostrophe => Token::code(string_length(rest).unwrap_or(1)),
        // In a regular expression, `\/*` and `\//` do not start a comment.
        [b'\\', _, ..] => Token::code(2),
        _ => Token::code(1),
    }
}

fn starts_line_comment(syntax: &CommentSyntax, code_before: &[u8], rest: &str) -> bool {
    let starts_with_sign = |signs: &[&str]| signs.iter().any(|sign| rest.starts_with(sign));
    starts_with_sign(syntax.anywhere)
        || (starts_with_sign(syntax.at_word_start) && code_before.last().is_none_or(u8::is_ascii_whitespace))
        || (starts_with_sign(syntax.at_line_start) && is_at_line_start(code_before))
}

/// Returns `true` if the last line of `code_before` has only spaces and tabs.
fn is_at_line_start(code_before: &[u8]) -> bool {
    code_before.iter().rfind(|byte| !b" \t".contains(byte)).is_none_or(|byte| *byte == b'\n')
}

/// Returns `true` if `code_before` ends with a sign that a value must follow, such as `=` or `(`, apart from whitespace.
fn expects_value(code_before: &[u8]) -> bool {
    let last = code_before.iter().rev().take(MAX_OPERATOR_DISTANCE).find(|byte| !byte.is_ascii_whitespace());
    last.is_some_and(|byte| b"(,=[+\\".contains(byte))
}

/// Returns the length of `text`, which starts with `open`, up to and including the next `close`, or its whole length if there is none.
fn delimited_length(text: &str, open: &str, close: &str) -> usize {
    let content = text.get(open.len()..).unwrap_or_default();
    content.find(close).map_or(text.len(), |length| open.len() + length + close.len())
}

/// Returns the length of the quoted string at the start of `text`, including its quotes, or `None` if it does not end on its line.
pub fn string_length(text: &str) -> Option<usize> {
    let mut bytes = text.bytes().enumerate();
    let (_, quote) = bytes.next()?;
    while let Some((offset, byte)) = bytes.next() {
        if byte == b'\n' {
            return None;
        }
        if byte == quote {
            return Some(offset + 1);
        }
        if byte == b'\\' {
            bytes.next();
        }
    }
    None
}
