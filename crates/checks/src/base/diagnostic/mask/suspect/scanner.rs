//! Walks through the words of a text and keeps track of the key that each word belongs to. The key determines which
//! words of its value are harmless. All other words are collected as *suspect*, because they may be secrets.

use std::ops::Range;

use super::QUOTES;
use super::word::Word;
use crate::base::diagnostic::mask::harmless::{
    ShownWords, is_cluster_id, is_ordinary, is_self_evident, shown_words_for,
};
use crate::base::diagnostic::mask::ranges::{merge_ranges, shifted};

/// Finds the suspect words of one text. The default scanner is the strictest.
#[derive(Default)]
pub(super) struct WordScanner {
    /// The words that are harmless whatever their key is.
    minimum: ShownWords,
    is_source_code: bool,
    /// The last key, if its value continues on the lines below it.
    open_key: Option<OpenKey>,
    /// What the last `name:` allows for the `value:` after it, as in the `env` list of a Kubernetes container.
    shown_for_named_value: ShownWords,
    suspect_words: Vec<Range<usize>>,
}

/// A key whose value is on the lines that are indented further, such as `depends_on:`.
#[derive(Clone, Copy)]
struct OpenKey {
    column: usize,
    shown: ShownWords,
}

impl WordScanner {
    /// Returns a scanner that treats ordinary words as names until the first string or comment of each line.
    pub(super) fn for_source_code() -> WordScanner {
        WordScanner { is_source_code: true, ..WordScanner::default() }
    }

    /// Returns a scanner for which the words that `minimum` covers are harmless under any key.
    pub(super) fn showing(minimum: ShownWords) -> WordScanner {
        WordScanner { minimum, ..WordScanner::default() }
    }

    /// Returns the byte ranges of the suspect words in `text`, sorted and without overlaps.
    pub(super) fn scan(mut self, text: &str) -> Vec<Range<usize>> {
        let mut line_start = 0;
        for line in text.split(['\n', '\r']) {
            if !line.trim().is_empty() {
                self.scan_line(line, line_start);
            }
            line_start += line.len() + 1;
        }
        merge_ranges(self.suspect_words)
    }

    /// Collects the suspect words of `line`, and updates the keys that apply to the next lines.
    fn scan_line(&mut self, line: &str, line_start: usize) {
        let column = line.len() - line.trim_start_matches([' ', '\t', '-']).len();
        self.open_key = self.open_key.filter(|key| column > key.column);
        let shown = self.open_key.map_or(ShownWords::SelfEvident, |key| key.shown);
        let mut value = Value { shown, ..Value::default() };
        let code_length = self.code_length(line);

        let mut position = 0;
        while let Some(word) = Word::first_from(line, position) {
            position = word.end();
            // A `name:` does not apply to the next list item or flow mapping.
            if word.text == "-" || word.gap.contains(['{', '}']) {
                self.shown_for_named_value = ShownWords::SelfEvident;
            }
            if !value.has_begun && matches!(word.text, "-" | ":") {
                continue;
            }

            let is_in_code = word.start() < code_length;
            let ends_harmless_name = value.shown > ShownWords::SelfEvident && word.is_template_suffix();
            let minimum = if is_in_code || ends_harmless_name { ShownWords::Ordinary } else { self.minimum };
            value.advance_to(&word);
            if value.is_harmless(&word, minimum) {
                self.read_harmless_word(&word, &mut value, line, column);
                continue;
            }

            // A field such as `s3Sink.name` is shown despite its digit, but the value attached to it is not.
            let is_field = word.is_leading_field() || is_in_code && word.is_field_in_code();
            let start = if is_field {
                word.end() + word.after.chars().next().map_or(0, char::len_utf8)
            } else {
                word.start()
            };
            position = word.end_with_attached_text();
            self.suspect_words.push(shifted(start..position, line_start));
            value.has_begun = true;
        }
    }

    /// Returns the length of `line` before the first character that may start a string or a comment, or 0 if the text
    /// is not source code.
    fn code_length(&self, line: &str) -> usize {
        if self.is_source_code { line.find(['"', '\'', '`', '#', '/', '*']).unwrap_or(line.len()) } else { 0 }
    }

    /// Updates `value` and the scanner for a harmless `word`, which may be the key of the words after it. `column` is
    /// the indentation of `line`.
    fn read_harmless_word<'t>(&mut self, word: &Word<'t>, value: &mut Value<'t>, line: &str, column: usize) {
        if value.key == "name" && !value.has_begun {
            // `name: KAFKA_BROKER_RACK` is the key of the next `value:`.
            self.shown_for_named_value = shown_words_for(word.text);
            value.has_begun = true;
        } else if word.is_variable() && word.text.ends_with(':') {
            // In `${RACK:-north}`, the variable is the key of its default.
            value.shown = value.shown.max(shown_words_for(word.text));
            value.has_begun = true;
        } else if word.is_key && !word.is_variable() {
            *value = self.start_value(word.text.trim_end_matches(':'));
            let continues_below =
                matches!(word.after.trim(), "" | "|" | "|-" | ">" | ">-" | "=\\") || line.ends_with(",\\");
            self.open_key =
                continues_below.then_some(OpenKey { column, shown: value.shown.min(ShownWords::Ordinary) });
        } else {
            value.has_begun = true;
        }
    }

    /// Returns the state for the value of `key`. The key `value` uses up the preceding `name:`.
    fn start_value<'t>(&mut self, key: &'t str) -> Value<'t> {
        let shown = match key {
            "value" => std::mem::take(&mut self.shown_for_named_value),
            // The base image of a Dockerfile.
            "FROM" => ShownWords::Everything,
            _ => shown_words_for(key),
        };
        Value { key, shown, ..Value::default() }
    }
}

/// The value that is being read. The default is for words that belong to no key.
#[derive(Default)]
struct Value<'t> {
    key: &'t str,
    shown: ShownWords,
    /// Whether a word of the value has been read.
    has_begun: bool,
    /// The quote or bracket that will end the value.
    closing: Option<char>,
}

impl Value<'_> {
    /// Moves over the gap before `word`. Resets the value if it ends there or if `word` starts a comment.
    fn advance_to(&mut self, word: &Word<'_>) {
        let gap = word.gap;
        let has_ended = if !self.has_begun {
            self.closing = closing_delimiter(gap);
            is_empty_value(gap)
        } else if let Some(closing) = self.closing {
            gap.contains(closing)
        } else {
            // Without quotes, a value only continues as a list (`a, b`) or around a variable (`a${B}`).
            gap != ", " && !gap.chars().all(|c| ",{}()[]\\".contains(c))
        };

        if has_ended || word.text.starts_with('#') || word.text.starts_with("//") {
            *self = Value::default();
        } else if self.has_begun && gap.contains(' ') {
            // A word after a space may be unrelated to the key, so it must at least be ordinary.
            self.shown = self.shown.min(ShownWords::Ordinary);
        }
    }

    /// Returns `true` if `word` is harmless in this value, or if `minimum` covers it.
    fn is_harmless(&self, word: &Word<'_>, minimum: ShownWords) -> bool {
        let shown = self.shown.max(minimum);
        if shown == ShownWords::Everything || is_cluster_id(self.key, word.text) {
            return true;
        }
        is_ordinary(word.text)
            && (shown == ShownWords::Ordinary
                || word.is_key
                || word.is_identifier()
                || is_self_evident(word.text))
    }
}

/// Returns the bracket or quote that closes a value, if the `gap` before its first word opens one.
fn closing_delimiter(gap: &str) -> Option<char> {
    if gap.contains('[') {
        Some(']')
    } else if gap.contains("{{") {
        Some('}')
    } else {
        gap.chars().last().filter(|c| QUOTES.contains(c))
    }
}

/// Returns `true` if the `gap` after a key shows that the next word is not its value: `A=; b`, `A= b` or `A="" b`.
fn is_empty_value(gap: &str) -> bool {
    gap.contains([';', ')', '|'])
        || gap.contains("&&")
        // `"key": "value"` has two quotes in the gap.
        || gap.matches(QUOTES).count() > 2
        || gap.contains("= ") && !gap.contains(" =")
        || gap.contains("\"\"")
        || gap.contains("''")
}
