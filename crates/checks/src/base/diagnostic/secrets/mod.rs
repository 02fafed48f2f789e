//! Keeps the secrets in the user's files out of the output.
//!
//! Rules build their texts from values, and need not know which values are secret. [`Secrets`] locates the secrets in
//! each file, [`nearby`] collects those that a text may quote, and [`findings`] masks each text of a finding.
//! [`mask`] decides what is treated as a secret.

mod findings;
mod nearby;
mod search;

use std::borrow::Cow;
use std::cell::OnceCell;
use std::ops::Range;

use super::mask;
pub(crate) use findings::hide_earlier_remarks;
pub(super) use findings::mask_finding;
use kraftlint_reading::full_width;
use kraftlint_reading::source::{File, FileId, Sources, Span, stand_in};
use kraftlint_reading::text::{HOLE, Text};

/// How many bytes from a label to look for secrets that a text may quote.
const SEARCH_DISTANCE: usize = 4096;

/// The maximum number of secrets to check for each label or value, which bounds the work on a very long line.
const MAX_SECRETS_PER_LABEL: usize = 32;

/// The secrets in all files of a run. Each file is searched once, when it is first needed.
#[derive(Debug)]
pub struct Secrets<'s> {
    sources: &'s Sources,
    /// The byte ranges of the secrets, by file id. The additional last cell is for an id from another run.
    files: Vec<OnceCell<Vec<Range<usize>>>>,
}

impl<'s> Secrets<'s> {
    /// Prepares to search `sources`, but searches nothing yet.
    pub fn new(sources: &'s Sources) -> Secrets<'s> {
        Secrets { sources, files: (0..=sources.len()).map(|_| OnceCell::new()).collect() }
    }

    /// Returns the secrets in `file` that overlap `range`. They are sorted and do not overlap each other.
    pub fn overlapping(&self, file: FileId, range: Range<usize>) -> &[Range<usize>] {
        let cell = self.files.get((file.0 as usize).min(self.sources.len()));
        let in_file = cell.map(|cell| cell.get_or_init(|| mask::secrets_in_file(self.sources.file(file))));
        mask::overlapping(in_file.map_or(&[], Vec::as_slice), range)
    }

    /// Returns the `value` of `key` with its secrets masked. `spans` are the locations of the parts of the value.
    pub fn mask_value<'a>(&self, key: &str, value: &'a str, spans: &[Span]) -> Cow<'a, str> {
        // In a template, `@word@` in `ann:pass@word@host` is taken for a placeholder. The value then no longer looks
        // like an address with a password, so it is masked as a whole.
        let has_placeholder = value.contains(HOLE) || value.contains("${…}");
        if has_placeholder && spans.iter().any(|span| self.overlaps_secret_with_at_sign(*span)) {
            return mask::HIDDEN.into();
        }
        self.mask_secret_parts(value, spans, mask::mask_value(key, value))
    }

    /// Returns `key`, which is written as `name`, with any secret in it masked.
    pub fn mask_key<'k>(&self, key: &'k str, name: &Text) -> Cow<'k, str> {
        match mask::mask_key(key) {
            Cow::Borrowed(_) if self.is_part_of_secret(key, name) => mask::HIDDEN.into(),
            masked => masked,
        }
    }

    /// Returns the name of a topic, with any secret masked that a variable has put into it.
    pub fn mask_topic_name<'t>(&self, name: &'t Text) -> Cow<'t, str> {
        self.mask_secret_parts(name.as_str(), &name.slice().spans(), name.as_str().into())
    }

    /// Returns the `address` at `span`, and masks its end if that is the start of a password.
    ///
    /// A shell ends the command at the `;` in `ann:pass;word@host`, so the address is read as `ann:pass`.
    pub(crate) fn mask_truncated_password(&self, address: &str, span: Span) -> String {
        let range = span.range();
        let is_truncated = |secret: &&Range<usize>| range.start < secret.start && range.end < secret.end;
        if let Some(secret) = self.overlapping(span.file, span.range()).iter().find(is_truncated)
            && let Some(user) =
                address.strip_suffix(&*self.sources.file(span.file).text(secret.start..range.end))
        {
            return format!("{user}{}", mask::HIDDEN);
        }
        address.to_owned()
    }

    /// Returns `true` if `key`, which is written as `name`, is itself part of a secret, or may contain one.
    ///
    /// A parser takes a line of a private key, or a password on a line of its own, for the key of a setting.
    /// A key that Kafka knows is never treated as a secret.
    pub fn is_part_of_secret(&self, key: &str, name: &Text) -> bool {
        let span = name.span();
        // A key that a chart or an image adds for a secret is written nowhere, so it has the span of its value.
        let is_generated = || mask::is_secret_key(key) && !self.sources.text(span).contains(key);
        full_width::find_separator(key).is_some()
            || !is_kafka_key(key) && !self.overlapping(span.file, span.range()).is_empty() && !is_generated()
    }

    /// Masks in `shown`, a form of `value`, the text of each of the `spans` that is inside a secret. Masks everything
    /// if all spans, or very many, are secret.
    fn mask_secret_parts<'a>(&self, value: &str, spans: &[Span], mut shown: Cow<'a, str>) -> Cow<'a, str> {
        let secret_spans = Vec::from_iter(spans.iter().filter(|span| self.is_inside_secret(**span)));
        let is_all_secret = !value.is_empty() && !spans.is_empty() && secret_spans.len() == spans.len();
        if is_all_secret || secret_spans.len() > MAX_SECRETS_PER_LABEL {
            return mask::HIDDEN.into();
        }
        for span in secret_spans {
            let secret = self.sources.text(*span);
            // An escape such as `\n`, or a line break between two parts, reveals nothing.
            if secret.len() > 2 && secret.contains(char::is_alphanumeric) {
                let as_kafka_reads_it = stand_in::as_latin1(&secret);
                shown =
                    shown.replace(&*secret, mask::HIDDEN).replace(&as_kafka_reads_it, mask::HIDDEN).into();
            }
        }
        shown
    }

    fn is_inside_secret(&self, span: Span) -> bool {
        let range = span.range();
        let encloses = |secret: &Range<usize>| secret.start <= range.start && range.end <= secret.end;
        !range.is_empty() && self.overlapping(span.file, span.range()).iter().any(encloses)
    }

    fn overlaps_secret_with_at_sign(&self, span: Span) -> bool {
        let file = self.sources.file(span.file);
        self.overlapping(span.file, span.range()).iter().any(|secret| file.text(secret.clone()).contains('@'))
    }
}

fn is_kafka_key(key: &str) -> bool {
    mask::is_setting(key) || key.starts_with("listener.name.")
}

/// Returns the runs of letters, digits and underscores in `text`.
fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphanumeric() && c != '_').filter(|word| !word.is_empty())
}

/// Returns the offset at which the zero-based `line` starts, or the length of the file if there is no such line.
fn line_start(file: &File, line: usize) -> usize {
    file.lines().get(line).map_or(file.bytes().len(), |start| *start as usize)
}
