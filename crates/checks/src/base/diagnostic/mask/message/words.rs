//! Splits a message into words, each with its surroundings.

use std::sync::LazyLock;

use regex::Regex;

pub(super) const QUOTES: [char; 3] = ['"', '\'', '`'];

/// An escaped line end, a URL up to its port, or anything up to the next blank, quote, bracket or separator.
static WORD: LazyLock<MaskPattern> = LazyLock::new(|| {
    MaskPattern::new(r#"\\[nrt]|[A-Za-z][A-Za-z0-9+:_-]*://[A-Za-z0-9.:@*_-]*|[^\s"'`,;()\[\]{}<>|=\\&?*]+"#)
});

/// A regular expression of ours. Tests show that each compiles.
#[derive(Debug)]
pub(super) struct MaskPattern(Option<Regex>);

impl MaskPattern {
    pub(super) fn new(pattern: &str) -> MaskPattern {
        let regex = Regex::new(pattern);
        debug_assert!(regex.is_ok(), "{regex:?}");
        MaskPattern(regex.ok())
    }

    pub(super) fn is_in(&self, text: &str) -> bool {
        self.0.as_ref().is_some_and(|regex| regex.is_match(text))
    }

    /// What each match in `text` has in its first group that takes part; without one, the whole match.
    pub(super) fn find<'t>(&self, text: &'t str) -> Vec<regex::Match<'t>> {
        let mut found = Vec::new();
        for groups in self.0.iter().flat_map(|regex| regex.captures_iter(text)) {
            found.extend(groups.iter().skip(1).flatten().next().or(groups.get(0)));
        }
        found
    }
}

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct MessageWord<'t> {
    pub(super) text: &'t str,
    pub(super) start: usize,
    /// The blanks and the punctuation between the previous word and this one.
    pub(super) before: &'t str,
    /// Those between this word and the next.
    pub(super) after: &'t str,
    pub(super) previous: &'t str,
    pub(super) next: &'t str,
}

impl MessageWord<'_> {
    pub(super) fn end(&self) -> usize {
        self.start + self.text.len()
    }

    /// Does `=` or `:` follow?
    pub(super) fn is_key(&self) -> bool {
        separator(self.after).is_some()
    }
}

/// The `=` or `:` with which the `gap` behind a key starts.
pub(super) fn separator(gap: &str) -> Option<char> {
    match gap.trim_start_matches(['\\', '"', '\'', ' ']).chars().next() {
        Some(sign @ ('=' | ':')) => Some(sign),
        _ => None,
    }
}

/// May the words on both sides of this `gap` be one value? Not those of JSON: `"a":"b","c"`.
pub(super) fn joins(gap: &str) -> bool {
    !gap.contains(char::is_whitespace) && !["\":", ",\"", "\\n"].iter().any(|sign| gap.contains(sign))
}

pub(super) fn of(text: &str) -> Vec<MessageWord<'_>> {
    let mut words: Vec<MessageWord<'_>> = Vec::new();
    for found in WORD.find(text) {
        let own = found.as_str().trim_end_matches(['.', ':', '!']);
        if own.is_empty() || own.starts_with('\\') {
            continue;
        }

        let mut word = MessageWord { text: own, start: found.start(), ..MessageWord::default() };
        word.before = text.get(words.last().map_or(0, MessageWord::end)..word.start).unwrap_or("");
        if let Some(last) = words.last_mut() {
            (last.after, last.next, word.previous) = (word.before, word.text, last.text);
        }
        words.push(word);
    }

    if let Some(last) = words.last_mut() {
        last.after = text.get(last.end()..).unwrap_or("");
    }
    words
}

/// The runs of letters and digits in `text`.
pub(super) fn runs(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphanumeric()).filter(|run| !run.is_empty())
}
