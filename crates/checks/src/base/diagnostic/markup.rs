//! The structure behind the plain texts of a finding: the parts of its help text, and its mentions of nodes.

use std::borrow::Cow;

use super::{Diagnostic, HelpPart, paragraphs};
use kraftlint_model::mention::unmarked;
use kraftlint_reading::hash::HashMap;

/// What outputs need to lay out the texts of a finding.
#[derive(Debug, Clone, Default)]
pub(crate) struct DiagnosticMarkup {
    /// The parts of the help text, with their mentions. Empty for a single piece of prose.
    pub(super) help_parts: Vec<HelpPart>,
    /// The texts that have mentions, by their plain form.
    marked: HashMap<String, String>,
}

impl DiagnosticMarkup {
    pub(crate) fn new(help_parts: Vec<HelpPart>) -> DiagnosticMarkup {
        DiagnosticMarkup { help_parts, marked: HashMap::default() }
    }
}

impl Diagnostic {
    /// The help as prose, lines to paste and steps.
    pub fn help_parts(&self) -> Vec<HelpPart> {
        let mut parts = paragraphs(self.advice());
        for text in parts.iter_mut().flat_map(HelpPart::texts_mut) {
            *text = unmarked(text).into_owned();
        }
        parts
    }

    /// Returns `text`, which is the finding's message, help or one of its labels, with its mentions.
    pub fn marked<'d>(&'d self, text: &'d str) -> &'d str {
        self.markup.marked.get(text).map_or(text, String::as_str)
    }

    /// Each piece of advice in the help text, with its mentions.
    pub fn advice(&self) -> Vec<HelpPart> {
        if self.markup.help_parts.is_empty() && !self.help.is_empty() {
            return vec![HelpPart::Text(self.marked(&self.help).to_owned())];
        }
        self.markup.help_parts.clone()
    }

    /// Adds `text` at the end of the help text. It must have been masked.
    pub fn add_advice(&mut self, text: String) {
        let mut parts = self.advice();
        parts.push(HelpPart::Text(text));
        self.set_advice(parts);
    }

    /// Replaces the help text. The `parts` must have been masked.
    pub fn set_advice(&mut self, parts: Vec<HelpPart>) {
        self.help = HelpPart::join(&parts).into();
        self.markup.help_parts = parts;
        self.set_marks_aside();
    }

    /// Makes the texts plain, and keeps their mentions for [`Diagnostic::marked`]. The texts must have been masked.
    pub fn set_marks_aside(&mut self) {
        let labels = [&mut self.primary].into_iter().chain(&mut self.related).map(|label| &mut label.message);
        let owned =
            labels.chain([&mut self.help]).filter(|text| matches!(text, Cow::Owned(_))).map(Cow::to_mut);
        let of_fixes = self.fixes.iter_mut().map(|fix| &mut fix.message);

        for text in owned.chain(of_fixes).chain([&mut self.message]) {
            if let Cow::Owned(plain) = unmarked(text) {
                self.markup.marked.insert(plain.clone(), std::mem::replace(text, plain));
            }
        }
    }
}
