//! The format commands of a node, including one that is only assumed to be for it.

use crate::base::finding::alike;
use crate::base::prelude::*;
use knowledge::script::Format;
use model::scripted::Scripted;

const ASSUMPTION: &str =
    "kraftlint assumes that the script formats every node that has no format command of its own.";

/// Findings about these must pass through [`name_assumption`].
pub(crate) fn likely<'m>(model: &'m Model, node: &'m Node) -> &'m [Format] {
    model::links::initial::likely_formats(model, node)
}

/// Makes one warning of the findings that rest on the same assumed command.
pub(crate) fn name_assumption(model: &Model, found: Sink) -> Sink {
    let is_assumed = |at: &NodeRef| Scripted::of(model, *at).format.is_some();
    let (assumed, mut all): (Sink, Sink) =
        found.into_iter().partition(|finding| finding.nodes.iter().any(is_assumed));

    for mut finding in alike::once_per_place(assumed) {
        finding.lower(Severity::Warning, ASSUMPTION);
        all.push(finding);
    }
    all
}

/// Does a condition that the files do not answer decide whether the node is formatted as a first voter?
pub(crate) fn has_open_choice(node: &Node) -> bool {
    let (first, others): (Vec<_>, Vec<_>) = node.formats.iter().partition(|format| format.makes_voters());
    !first.is_empty() && !others.is_empty() && first.iter().all(|format| format.is_optional)
}
