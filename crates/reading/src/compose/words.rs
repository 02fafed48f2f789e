//! How Compose splits a `command:` or `entrypoint:` that is one string.
//!
//! It uses go-shellwords (v1.0.12), which differs from a shell: an unquoted `;`, `|`, `&`, `<` or `>` silently
//! ends the command, `#` does not start a comment, variables are not expanded, and inside double quotes a
//! backslash escapes any character.

use std::ops::Range;

use crate::source::Span;
use crate::text::{FileGrammar, Slice, Text, ValueEncoding};

/// Why Compose rejects a command string.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum CommandStringError {
    /// An unclosed quote, backquote or `$(`, a trailing backslash, or a `)` without an opening one.
    Unbalanced(Span),
    /// A `(` outside quotes that does not follow a `$`, or is nested in a `$(`.
    Parenthesis(Span),
}

/// Splits `text` into the words that Compose passes to the container.
///
/// # Errors
/// Returns an error if Compose rejects the string.
pub(super) fn split(text: Slice<'_>) -> Result<Vec<Text>, CommandStringError> {
    let mut words = WordBuilder { source: text, current: None, pending: 0..0, finished: Vec::new() };
    let mut nesting = Nesting::default();
    let mut chars = text.as_str().char_indices();
    while let Some((start, c)) = chars.next() {
        let range = start..start + c.len_utf8();
        match c {
            '\\' if !nesting.in_single_quotes => match chars.next() {
                Some((next, escaped)) => words.push_escape(start..next + escaped.len_utf8()),
                None => return Err(CommandStringError::Unbalanced(text.range(range).span())),
            },
            ' ' | '\t' | '\r' | '\n' if nesting.is_top_level() => words.end_word(),
            ' ' | '\t' | '\r' | '\n' => words.push_whitespace(range),
            '(' if !nesting.is_quoted() => {
                if nesting.in_substitution || !words.current_text().ends_with('$') {
                    return Err(CommandStringError::Parenthesis(text.range(range).span()));
                }
                nesting.toggle(c, start);
                words.push(range);
            }
            ';' | '&' | '|' | '<' | '>' if nesting.is_top_level() => {
                // The `2` in `2>log` is a file descriptor, not an argument.
                if c == '>' && words.current_text().starts_with(|c: char| c.is_ascii_digit()) {
                    words.current = None;
                }
                break;
            }
            _ => match (c, nesting.toggle(c, start)) {
                // Quotes are removed, whereas backquotes and parentheses stay in the word.
                ('"' | '\'', Some(Delimiter::Opening)) => {}
                ('"' | '\'', Some(Delimiter::Closing)) => words.keep_current_word(start),
                _ => words.push(range),
            },
        }
    }

    if !nesting.is_top_level() {
        let delimiter = nesting.last_delimiter..nesting.last_delimiter + 1;
        return Err(CommandStringError::Unbalanced(text.range(delimiter).span()));
    }
    words.end_word();
    Ok(words.finished)
}

/// The quotes and substitutions that are open at a position. Several can be open at once, such as `"` inside backquotes.
#[derive(Default)]
struct Nesting {
    in_single_quotes: bool,
    in_double_quotes: bool,
    in_backquotes: bool,
    /// Whether a `$(` is open.
    in_substitution: bool,
    /// The offset of the last character that opened or closed one of the above.
    last_delimiter: usize,
}

enum Delimiter {
    Opening,
    Closing,
}

impl Nesting {
    fn is_quoted(&self) -> bool {
        self.in_single_quotes || self.in_double_quotes || self.in_backquotes
    }

    fn is_top_level(&self) -> bool {
        !self.is_quoted() && !self.in_substitution
    }

    /// Opens or closes what the character `c` at `offset` delimits. Returns `None` if `c` is an ordinary character there.
    fn toggle(&mut self, c: char, offset: usize) -> Option<Delimiter> {
        let is_open = match c {
            '"' if !self.in_single_quotes && !self.in_substitution => &mut self.in_double_quotes,
            '\'' if !self.in_double_quotes && !self.in_substitution => &mut self.in_single_quotes,
            '`' if !self.in_single_quotes && !self.in_double_quotes && !self.in_substitution => {
                &mut self.in_backquotes
            }
            '(' | ')' if !self.is_quoted() => &mut self.in_substitution,
            _ => return None,
        };
        *is_open = !*is_open;
        self.last_delimiter = offset;
        Some(if *is_open { Delimiter::Opening } else { Delimiter::Closing })
    }
}

/// Assembles words from ranges of the command string, so that each piece keeps its span.
struct WordBuilder<'a> {
    source: Slice<'a>,
    current: Option<PartialWord>,
    /// The range of `source` that belongs to the current word, but has not been copied into it yet.
    pending: Range<usize>,
    finished: Vec<Text>,
}

struct PartialWord {
    text: Text,
    /// Whether the word becomes an argument. That takes a closing quote, an escape, or a character other than whitespace.
    is_kept: bool,
}

impl WordBuilder<'_> {
    /// Appends a range of the source to the current word.
    fn push(&mut self, range: Range<usize>) {
        self.keep_current_word(range.start);
        self.extend_pending(range);
    }

    /// Appends quoted whitespace, which does not make an argument by itself.
    fn push_whitespace(&mut self, range: Range<usize>) {
        self.current_word(range.start);
        self.extend_pending(range);
    }

    /// Appends the character that a backslash escapes. `range` includes the backslash.
    fn push_escape(&mut self, range: Range<usize>) {
        self.flush();
        let source = self.source;
        let escaped = source.range(range.start + 1..range.end);
        let word = self.current_word(range.start);
        word.text.push_decoded(escaped.as_str(), source.range(range).span());
        word.is_kept = true;
    }

    /// Makes the current word an argument even if it stays empty, as `""` does.
    fn keep_current_word(&mut self, offset: usize) {
        self.current_word(offset).is_kept = true;
    }

    fn end_word(&mut self) {
        self.flush();
        if let Some(PartialWord { text, is_kept: true }) = self.current.take() {
            self.finished.push(text);
        }
    }

    /// Returns the text of the current word so far, which is empty between words.
    fn current_text(&mut self) -> &str {
        self.flush();
        self.current.as_ref().map_or("", |word| word.text.as_str())
    }

    /// Returns the current word, or begins one at `offset`.
    fn current_word(&mut self, offset: usize) -> &mut PartialWord {
        let source = self.source;
        self.current.get_or_insert_with(|| PartialWord {
            text: Text::empty_at(source.range(offset..offset).span()),
            is_kept: false,
        })
    }

    fn extend_pending(&mut self, range: Range<usize>) {
        if self.pending.end == range.start && !self.pending.is_empty() {
            self.pending.end = range.end;
        } else {
            self.flush();
            self.pending = range;
        }
    }

    /// Copies the pending range into the current word.
    fn flush(&mut self) {
        let pending = std::mem::take(&mut self.pending);
        if pending.is_empty() {
            return;
        }
        let slice = self.source.range(pending.clone());
        // The word may be inside quotes, so text that a fix writes into it must not need quoting.
        let as_shell_word = |encoding| ValueEncoding { base: FileGrammar::Shell, ..encoding };
        self.current_word(pending.start).text.push_with_encoding(slice, as_shell_word);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::source::FileId;

    #[test]
    fn splits_like_go_shellwords() {
        let words = |command: &str| {
            let text =
                Text::literal(command, Span::new(FileId(0), 0..command.len()), ValueEncoding::default());
            split(text.slice())
                .map(|words| words.iter().map(|word| word.as_str().to_owned()).collect::<Vec<_>>())
        };
        assert_eq!(
            words("a \"b\\x\" 'c\\d' # $(e f) `g h`").unwrap(),
            ["a", "bx", "c\\d", "#", "$(e f)", "`g h`"]
        );
        assert_eq!(words("a 2>b").unwrap(), ["a"]);
        assert_eq!(words("a (b)"), Err(CommandStringError::Parenthesis(Span::new(FileId(0), 2..3))));
        assert_eq!(words("a 'b"), Err(CommandStringError::Unbalanced(Span::new(FileId(0), 2..3))));
        // An unquoted && ends the command.
        assert_eq!(words("a b && c").unwrap(), ["a", "b"]);
    }
}
