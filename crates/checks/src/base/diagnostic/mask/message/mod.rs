//! Masks what another program has written: a message of Helm or Kustomize, or a line of a log.
//!
//! Such a text may quote any secret, in any form: cut, escaped or encoded. So a word is shown only if it is known to be harmless: as one
//! that programs use (`vocabulary`), by its form (`forms`), in a log by what is around it (`context`), or
//! because the files show it too (`files`). Even then, it is hidden where secrets stand (`places`),
//! and if the files have it as a secret.

mod context;
mod files;
mod forms;
mod places;
mod vocabulary;
mod words;

use kraftlint_reading::source::{FileId, Sources};

use super::HIDDEN;
use super::harmless::is_ordinary;
use context::LineContext;
use files::FileWords;
use words::{MessageWord, runs};

/// A longer text in quotes is a message of its own, not a value.
const LONGEST_QUOTE: usize = 5;

/// The `message` of a tool that has read the `inputs`, as it may be shown.
pub(crate) fn of_tool(message: &str, sources: &Sources, inputs: &[FileId]) -> String {
    masked(&places::hide(message), &FileWords::of_inputs(sources, inputs), None)
}

/// Masks the lines of a log. The files may belong to the program that wrote it, or not.
#[derive(Debug)]
pub struct LogMask(FileWords);

impl LogMask {
    /// Learns the names and the secrets in `sources`.
    pub fn new(sources: &Sources) -> LogMask {
        LogMask(FileWords::beside_log(sources))
    }

    /// `line` as it may be shown.
    pub fn shown(&self, line: &str) -> String {
        let line = places::hide(line);
        masked(&line, &self.0, Some(&LineContext::of(&line)))
    }
}

fn masked(text: &str, files: &FileWords, context: Option<&LineContext<'_>>) -> String {
    let words = words::of(text);

    let mut hidden: Vec<bool> = words.iter().map(|word| !is_harmless(word, files, context)).collect();
    hide_attached(&words, &mut hidden);
    hide_quoted(&words, &mut hidden);

    with_stars(text, &words, &hidden)
}

fn is_harmless(word: &MessageWord<'_>, files: &FileWords, context: Option<&LineContext<'_>>) -> bool {
    if files.is_secret(word.text) {
        return is_in_known_phrase(word, files);
    }
    if forms::is_name(word.text) || context.is_some_and(|context| context.announces(word)) {
        return true;
    }
    if files.has_name(word.text) && is_ordinary(word.text) || vocabulary::has_pair(word.previous, word.text) {
        return true;
    }
    forms::may_be_prose(word) && runs(word.text).all(|run| files.is_known(run))
}

/// The password may be `build`, and Helm still says `helm dependency build`.
fn is_in_known_phrase(word: &MessageWord<'_>, files: &FileWords) -> bool {
    let vouches = |neighbour: &str, first: &str, second: &str| {
        !files.is_secret(neighbour) && (vocabulary::has_pair(first, second) || files.has_pair(first, second))
    };
    let MessageWord { previous, text, next, .. } = *word;
    runs(text).all(vocabulary::has) && (vouches(previous, previous, text) || vouches(next, text, next))
}

/// A password may have any punctuation in it, so what touches a hidden word may be the rest of it.
fn hide_attached(words: &[MessageWord<'_>], hidden: &mut [bool]) {
    let mut is_open = false;
    for (word, is_hidden) in words.iter().zip(hidden.iter_mut()) {
        *is_hidden |= is_open && words::joins(word.before) && !forms::is_name(word.text);
        is_open = *is_hidden;
    }

    let mut is_open = false;
    for (word, is_hidden) in words.iter().zip(hidden.iter_mut()).rev() {
        let is_label = word.is_key() || word.after.starts_with(['(', '[', '{']) || forms::is_name(word.text);
        *is_hidden |= is_open && words::joins(word.after) && !is_label;
        is_open = *is_hidden;
    }
}

/// A password may have blanks in it, so a short text in quotes is hidden as a whole.
fn hide_quoted(words: &[MessageWord<'_>], hidden: &mut [bool]) {
    for first in 0..words.len() {
        let Some(length) = words.get(first..).and_then(quote_length) else { continue };
        let Some(quote) = hidden.get_mut(first..first + length) else { continue };
        if quote.contains(&true) {
            quote.fill(true);
        }
    }
}

/// The number of words in the short quote that starts with the first of `words`, if there is one.
fn quote_length(words: &[MessageWord<'_>]) -> Option<usize> {
    let sign = words.first()?.before.chars().last()?;
    if !words::QUOTES.contains(&sign) {
        return None;
    }
    for (number, word) in words.iter().take(LONGEST_QUOTE).enumerate() {
        if word.after.contains(sign) {
            return Some(number + 1);
        }
        if word.is_key() {
            return None;
        }
    }
    None
}

/// Hidden words in a row get one set of stars, so that neither their number nor their length is told.
fn with_stars(text: &str, words: &[MessageWord<'_>], hidden: &[bool]) -> String {
    let mut shown = String::with_capacity(text.len());
    let (mut end, mut was_hidden) = (0, false);
    for (word, is_hidden) in words.iter().zip(hidden) {
        let continues = was_hidden && *is_hidden && (word.before == " " || words::joins(word.before));
        if !continues {
            shown.push_str(word.before);
            shown.push_str(if *is_hidden { HIDDEN } else { word.text });
        }
        (end, was_hidden) = (word.start + word.text.len(), *is_hidden);
    }
    shown + text.get(end..).unwrap_or("")
}

#[cfg(test)]
mod tests;
