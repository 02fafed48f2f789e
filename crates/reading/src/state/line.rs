//! A part of an output that knows its place.

use super::facts::{StateNumber, StateValue};
use crate::source::{FileId, Span};

#[derive(Clone, Copy)]
pub(super) struct OutputLine<'t> {
    pub(super) text: &'t str,
    pub(super) file: FileId,
    pub(super) start: usize,
}

impl<'t> OutputLine<'t> {
    /// `text` must be a slice of this text.
    pub(super) fn part(self, text: &'t str) -> OutputLine<'t> {
        let offset = text.as_ptr().addr().saturating_sub(self.text.as_ptr().addr());
        OutputLine { text, file: self.file, start: self.start + offset }
    }

    pub(super) fn span(self) -> Span {
        Span::new(self.file, self.start..self.start + self.text.len())
    }

    /// What follows the first `label`, without the blanks between them.
    pub(super) fn after(self, label: &str) -> Option<OutputLine<'t>> {
        let (_, rest) = self.text.split_once(label)?;
        Some(self.part(rest.trim_start()))
    }

    /// The word after `label`. A copy from a terminal has spaces in place of the tabs between fields.
    pub(super) fn field(self, label: &str) -> Option<OutputLine<'t>> {
        let rest = self.after(label)?;
        Some(rest.part(rest.text.split_whitespace().next()?))
    }

    pub(super) fn take_while(self, wanted: impl Fn(char) -> bool) -> OutputLine<'t> {
        self.part(self.text.split(|c| !wanted(c)).next().unwrap_or(self.text))
    }

    pub(super) fn value(self) -> StateValue {
        StateValue { text: Some(self.text.to_owned()), span: self.span() }
    }

    pub(super) fn number(self) -> Option<StateNumber> {
        Some(StateNumber { value: self.text.parse().ok()?, span: self.span() })
    }
}
