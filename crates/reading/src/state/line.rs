//! A part of an output that knows its place.

use super::facts::{Number, Value};
use crate::source::{FileId, Span};

#[derive(Clone, Copy)]
pub(super) struct Line<'t> {
    pub(super) text: &'t str,
    pub(super) file: FileId,
    pub(super) start: usize,
}

impl<'t> Line<'t> {
    /// `text` must be a slice of this text.
    pub(super) fn part(self, text: &'t str) -> Line<'t> {
        let offset = text.as_ptr().addr().saturating_sub(self.text.as_ptr().addr());
        Line { text, file: self.file, start: self.start + offset }
    }

    pub(super) fn span(self) -> Span {
        Span::new(self.file, self.start..self.start + self.text.len())
    }

    /// What follows the first `label`, without the blanks between them.
    pub(super) fn after(self, label: &str) -> Option<Line<'t>> {
        let (_, rest) = self.text.split_once(label)?;
        Some(self.part(rest.trim_start()))
    }

    /// The word after `label`. A copy from a terminal has spaces in place of the tabs between fields.
    pub(super) fn field(self, label: &str) -> Option<Line<'t>> {
        let rest = self.after(label)?;
        Some(rest.part(rest.text.split_whitespace().next()?))
    }

    pub(super) fn take_while(self, wanted: impl Fn(char) -> bool) -> Line<'t> {
        self.part(self.text.split(|c| !wanted(c)).next().unwrap_or(self.text))
    }

    pub(super) fn value(self) -> Value {
        Value { text: Some(self.text.to_owned()), span: self.span() }
    }

    pub(super) fn number(self) -> Option<Number> {
        Some(Number { value: self.text.parse().ok()?, span: self.span() })
    }
}
