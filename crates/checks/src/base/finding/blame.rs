//! The slip that a finding follows from; see `run/passes/blame/`.

use crate::base::diagnostic::Label;
use kraftlint_model::NodeRef;
use kraftlint_reading::source::Span;

#[derive(Debug, Clone)]
pub(crate) struct Blame {
    /// One place for each slip. Findings that share one are folded.
    pub(crate) causes: Vec<Span>,
    /// The nodes to change.
    pub(crate) nodes: Vec<NodeRef>,
    /// On the text to change. They are added in printing, so that the other steps see the labels of the rule.
    pub(crate) labels: Vec<Label>,
}
