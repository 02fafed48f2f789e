//! The mistakes that a finding follows from, and the other findings that follow from the same ones. See `run/passes/blame/`.

use super::Diagnostic;
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::source::Span;

/// The mistakes that a finding follows from.
#[derive(Debug, Clone)]
pub(crate) struct BlamedMistakes {
    pub(crate) causes: Vec<Span>,
    /// The nodes to change.
    pub(crate) nodes: Vec<String>,
    /// Whether the finding breaks one of the six checks.
    pub(crate) is_founding: bool,
}

impl Diagnostic {
    /// The nodes to change: those concerned, without those that are only [compared](Diagnostic::compared) with them.
    pub fn at_fault(&self) -> impl Iterator<Item = &str> {
        let blamed = self.blamed.as_ref().map(|blamed| blamed.nodes.iter().map(String::as_str));
        blamed.map_or_else(|| Vec::from_iter(self.not_compared()), Vec::from_iter).into_iter()
    }

    pub(super) fn not_compared(&self) -> impl Iterator<Item = &str> {
        let compared: HashSet<&str> = self.compared.iter().map(|(name, _)| name.as_str()).collect();
        self.nodes.iter().map(String::as_str).filter(move |name| !compared.contains(name))
    }

    /// This finding, and then its [notes](Diagnostic::notes).
    pub fn with_notes(&self) -> impl Iterator<Item = &Diagnostic> {
        std::iter::once(self).chain(&self.notes)
    }

    /// Does the value at `place` show the problem, while the line to change is in a client or picks its file?
    pub fn is_marked_elsewhere(&self, place: Span) -> bool {
        let is_picked = self.blamed.is_some() && self.primary.span.file != place.file;
        is_picked || self.identity.found_at.is_some_and(|found| place.contains(found))
    }
}
