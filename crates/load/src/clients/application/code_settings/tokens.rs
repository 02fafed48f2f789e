//! A rough tokenizer for source code in any common language, with the queries that are needed to recognise assignments.

use std::ops::Range;

use crate::shared::prelude::contains_any;
use kraftlint_reading::comments;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum CodeTokenKind {
    /// A name, a number, or a dotted path such as `config.Net.SASL.User`.
    Word,
    /// A string literal.
    Quoted,
    /// Any other single character.
    Symbol(char),
}

#[derive(Debug, Clone)]
pub(super) struct CodeToken {
    pub(super) kind: CodeTokenKind,
    /// The bytes of the token in the code. The quotes of a string literal are not included.
    pub(super) range: Range<usize>,
}

/// Source code and its tokens. The methods identify a token by its index.
pub(super) struct CodeTokens<'c> {
    pub(super) code: &'c str,
    tokens: Vec<CodeToken>,
}

impl<'c> CodeTokens<'c> {
    pub(super) fn new(code: &'c str) -> Self {
        Self { code, tokens: tokenize(code) }
    }

    pub(super) fn indices(&self) -> Range<usize> {
        0..self.tokens.len()
    }

    pub(super) fn get(&self, index: usize) -> Option<&CodeToken> {
        self.tokens.get(index)
    }

    /// Returns the text of a token, which is empty if there is no such token.
    pub(super) fn text(&self, index: usize) -> &str {
        self.get(index).and_then(|token| self.code.get(token.range.clone())).unwrap_or_default()
    }

    pub(super) fn is_symbol(&self, index: usize, symbol: char) -> bool {
        self.get(index).is_some_and(|token| token.kind == CodeTokenKind::Symbol(symbol))
    }

    /// Returns the index of the value if the token `name` is followed by `=`, `:`, `=>` or `:=`.
    pub(super) fn assigned_value(&self, name: usize) -> Option<usize> {
        let operator = self.index_after_name(name);
        let is_operator =
            |first, second| self.is_symbol(operator, first) && self.is_symbol(operator + 1, second);

        if is_operator('=', '>') || is_operator(':', '=') {
            return Some(operator + 2);
        }
        if is_operator('=', '=') {
            return None;
        }
        (self.is_symbol(operator, '=') || self.is_symbol(operator, ':')).then_some(operator + 1)
    }

    /// Like [`Self::assigned_value`], but also accepts the pairs `put(name, value)` and Kotlin's `name to value`.
    pub(super) fn assigned_or_paired_value(&self, name: usize) -> Option<usize> {
        let separator = self.index_after_name(name);
        if self.is_symbol(separator, ',') || self.text(separator) == "to" {
            return Some(separator + 1);
        }
        self.assigned_value(name)
    }

    /// Returns the index after the token `name`, skipping the bracket in `config["name"]`.
    fn index_after_name(&self, name: usize) -> usize {
        if self.is_symbol(name + 1, ']') { name + 2 } else { name + 1 }
    }

    /// Returns `true` if an expression ends with this token, unlike `"SASL_"` in `"SASL_" + suffix`.
    pub(super) fn ends_expression(&self, index: usize) -> bool {
        let Some(token) = self.get(index) else { return false };
        let Some(next) = self.get(index + 1) else { return true };
        match next.kind {
            CodeTokenKind::Symbol(',' | ')' | '}' | ';' | ']') => true,
            // These operators continue the expression even on the next line.
            CodeTokenKind::Symbol('+' | '?' | '.' | '|') => false,
            _ => self.code.get(token.range.end..next.range.start).unwrap_or_default().contains('\n'),
        }
    }

    /// Returns `true` if there is a condition before `token` on its line, or in the first line of a block around it.
    /// Blocks are recognised by their indentation.
    pub(super) fn is_conditional(&self, token: &CodeToken) -> bool {
        let before = self.code.get(..token.range.start).unwrap_or_default();

        let mut block_indent = usize::MAX;
        for line in before.rsplit('\n').filter(|line| !line.trim().is_empty()) {
            let indent = line.len() - line.trim_start().len();
            if indent >= block_indent {
                continue;
            }
            if has_condition(line) {
                return true;
            }
            if indent == 0 {
                break;
            }
            block_indent = indent;
        }
        false
    }

    /// Returns the indices between the `{` at `open` and its `}`. The range is empty if the brace is never closed.
    pub(super) fn inside_braces(&self, open: usize) -> Range<usize> {
        let mut depth = 0;
        for index in open..self.tokens.len() {
            depth += self.depth_change(index);
            if depth == 0 {
                return open + 1..index;
            }
        }
        open..open
    }

    /// Returns the index of the innermost `{` that is still open at the token `index`.
    pub(super) fn enclosing_brace(&self, index: usize) -> Option<usize> {
        let mut depth = 0;
        for earlier in (0..index).rev() {
            depth += self.depth_change(earlier);
            if depth > 0 {
                return Some(earlier);
            }
        }
        None
    }

    /// Returns 1 for `{`, -1 for `}`, and 0 for any other token.
    fn depth_change(&self, index: usize) -> i32 {
        i32::from(self.is_symbol(index, '{')) - i32::from(self.is_symbol(index, '}'))
    }
}

/// Returns `true` if a line starts a branch, or has a ternary or short-circuit operator.
fn has_condition(line: &str) -> bool {
    const BRANCH_KEYWORDS: [&str; 9] =
        ["if", "else", "elif", "elsif", "case", "default", "switch", "when", "unless"];

    let statement = line.trim_start_matches(|c: char| c.is_whitespace() || c == '}');
    let first_word = statement.split(|c: char| !c.is_alphanumeric()).next().unwrap_or_default();
    // Python's `if __name__ == "__main__":` and Go's `if err := connect(); …` are part of the normal path.
    let is_normal_path = contains_any(statement, &["__name__", "err :=", "err ="]);
    let is_branch = BRANCH_KEYWORDS.contains(&first_word) && !is_normal_path;
    is_branch || contains_any(statement, &[" ? ", "&& ", "|| "])
}

/// Splits code into words, string literals and symbols. Whitespace and triple-quoted strings are skipped.
fn tokenize(code: &str) -> Vec<CodeToken> {
    let mut tokens = Vec::new();
    let mut start = 0;
    while let Some(rest) = code.get(start..)
        && let Some(first) = rest.chars().next()
    {
        if let Some(length) = triple_quoted_length(rest) {
            start += length;
            continue;
        }

        let (kind, length) =
            word_or_string(rest, first).unwrap_or((CodeTokenKind::Symbol(first), first.len_utf8()));
        let end = start + length;
        if !first.is_whitespace() {
            let range = if kind == CodeTokenKind::Quoted { start + 1..end - 1 } else { start..end };
            tokens.push(CodeToken { kind, range });
        }
        start = end;
    }
    tokens
}

/// Returns the length of the triple-quoted string that `code` starts with. An unclosed string extends to the end.
fn triple_quoted_length(code: &str) -> Option<usize> {
    let quotes = ["\"\"\"", "'''"].into_iter().find(|quotes| code.starts_with(quotes))?;
    let content_length = code.strip_prefix(quotes)?.find(quotes);
    Some(content_length.map_or(code.len(), |length| length + 2 * quotes.len()))
}

/// Returns the kind and length of the word or closed string literal that `code` starts with. `first` is its first character.
fn word_or_string(code: &str, first: char) -> Option<(CodeTokenKind, usize)> {
    let is_word_char = |c: char| c.is_alphanumeric() || matches!(c, '_' | '.');
    match first {
        '"' | '\'' => Some((CodeTokenKind::Quoted, comments::string_length(code)?)),
        '`' => {
            let (closing_quote, _) = code.match_indices('`').nth(1)?;
            Some((CodeTokenKind::Quoted, closing_quote + 1))
        }
        _ if first != '.' && is_word_char(first) => {
            Some((CodeTokenKind::Word, code.find(|c| !is_word_char(c)).unwrap_or(code.len())))
        }
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn splits_words_strings_and_symbols() {
        let tokens = CodeTokens::new("'''doc''' config.user = \"ann\";");
        let texts: Vec<&str> = tokens.indices().map(|index| tokens.text(index)).collect();
        assert_eq!(texts, ["config.user", "=", "ann", ";"]);
        assert_eq!(tokens.assigned_value(0), Some(2));
    }
}
