//! A slice of a tool's saved output that keeps its location in the file.

use super::facts::{StateNumber, StateValue};
use crate::source::{FileId, Span};

/// A piece of saved output, such as a line or a word, with its location.
#[derive(Clone, Copy)]
pub(super) struct OutputSlice<'t> {
    pub(super) text: &'t str,
    pub(super) file: FileId,
    /// The byte offset of `text` in the file.
    pub(super) start: usize,
}

impl<'t> OutputSlice<'t> {
    /// Returns `text` with its location. `text` must be borrowed from `self.text`, because its offset is computed from its address.
    pub(super) fn subslice(self, text: &'t str) -> OutputSlice<'t> {
        let offset = text.as_ptr().addr().saturating_sub(self.text.as_ptr().addr());
        OutputSlice { text, file: self.file, start: self.start + offset }
    }

    pub(super) fn span(self) -> Span {
        Span::new(self.file, self.start..self.start + self.text.len())
    }

    /// Returns everything after the first occurrence of `label`, without leading whitespace.
    pub(super) fn after(self, label: &str) -> Option<OutputSlice<'t>> {
        let (_, rest) = self.text.split_once(label)?;
        Some(self.subslice(rest.trim_start()))
    }

    /// Returns the word after the first occurrence of `label`, such as `3` for the label `Leader:` in `Leader: 3`.
    ///
    /// Any whitespace ends the word, because a copy from a terminal has spaces in place of the tabs between fields.
    pub(super) fn word_after(self, label: &str) -> Option<OutputSlice<'t>> {
        let rest = self.after(label)?;
        Some(rest.subslice(rest.text.split_whitespace().next()?))
    }

    /// Returns the longest prefix whose characters all satisfy `predicate`.
    pub(super) fn take_while(self, predicate: impl Fn(char) -> bool) -> OutputSlice<'t> {
        self.subslice(self.text.split(|c| !predicate(c)).next().unwrap_or(self.text))
    }

    pub(super) fn to_value(self) -> StateValue {
        StateValue { text: Some(self.text.to_owned()), span: self.span() }
    }

    pub(super) fn parse_number(self) -> Option<StateNumber> {
        Some(StateNumber { value: self.text.parse().ok()?, span: self.span() })
    }
}
