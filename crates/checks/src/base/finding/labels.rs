//! The places that a finding points at.

use std::borrow::Cow;

use super::Finding;
use crate::base::diagnostic::{Label, add_label, trace};
use kraftlint_knowledge::kafka::setting::Setting;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::{Slice, Text};

/// What a label can point at.
pub(crate) trait LabelTarget {
    /// Adds a related label here.
    fn add_to(self, finding: Finding, message: Cow<'static, str>) -> Finding;
}

impl LabelTarget for Span {
    fn add_to(self, finding: Finding, message: Cow<'static, str>) -> Finding {
        finding.related(self, message)
    }
}

impl LabelTarget for Slice<'_> {
    fn add_to(self, finding: Finding, message: Cow<'static, str>) -> Finding {
        finding.related_value(self, message)
    }
}

impl LabelTarget for &Text {
    fn add_to(self, finding: Finding, message: Cow<'static, str>) -> Finding {
        finding.related_text(self, message)
    }
}

impl LabelTarget for &Setting {
    fn add_to(self, finding: Finding, message: Cow<'static, str>) -> Finding {
        finding.related_value(self.place(), message)
    }
}

impl Finding {
    /// Sets the text of the primary label.
    pub(crate) fn label(mut self, message: impl Into<Cow<'static, str>>) -> Finding {
        self.primary.message = message.into();
        self
    }

    /// Adds evidence at a span.
    pub(crate) fn related(mut self, span: Span, message: impl Into<Cow<'static, str>>) -> Finding {
        self.push_related(span, message);
        self
    }

    /// Adds evidence at a value, with the variables that it came from.
    pub(crate) fn related_value(
        mut self,
        value: Slice<'_>,
        message: impl Into<Cow<'static, str>>,
    ) -> Finding {
        self.push_related(value.span(), message);
        self.add_uses(value);
        self
    }

    /// Adds evidence at a text.
    pub(crate) fn related_text(self, value: &Text, message: impl Into<Cow<'static, str>>) -> Finding {
        self.related_value(value.slice(), message)
    }

    /// Adds evidence at `place`, if there is one.
    pub(crate) fn related_if(
        self,
        place: Option<impl LabelTarget>,
        message: impl Into<Cow<'static, str>>,
    ) -> Finding {
        match place {
            Some(place) => place.add_to(self, message.into()),
            None => self,
        }
    }

    pub(crate) fn push_related(&mut self, span: Span, message: impl Into<Cow<'static, str>>) {
        add_label(&self.primary, &mut self.related, Label { span, message: message.into() });
    }

    /// Adds a related label for each variable that `value` came through.
    pub(super) fn add_uses(&mut self, value: Slice<'_>) {
        for usage in value.variable_references() {
            let label = Label { span: usage.span, message: trace::used_through(&usage.name).into() };
            if add_label(&self.primary, &mut self.related, label) {
                self.trail.insert(usage.span);
            }
        }
    }

    /// Every label, the primary one first, each with whether it is the primary one.
    pub(crate) fn labels(&self) -> impl Iterator<Item = (&Label, bool)> {
        std::iter::once((&self.primary, true)).chain(self.related.iter().map(|label| (label, false)))
    }
}
