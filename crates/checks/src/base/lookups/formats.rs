//! The format commands of a node, including one that is only assumed to be for it.

use crate::base::finding::alike;
use crate::base::prelude::*;
use knowledge::script::Format;
use model::scripted::Scripted;

const ASSUMPTION: &str =
    "This finding assumes that the script formats each node that has no other format command.";

/// Findings about these must pass through [`name_assumption`].
pub(crate) fn likely<'m>(model: &'m Model, node: &'m Node) -> &'m [Format] {
    Scripted::of(model, node.at).format.as_ref().map_or(&node.formats, std::slice::from_ref)
}

/// Makes one warning of the findings that rest on the same assumed command.
pub(crate) fn name_assumption(model: &Model, found: Sink) -> Sink {
    let is_assumed = |at: &NodeRef| Scripted::of(model, *at).format.is_some();
    let (assumed, mut all): (Sink, Sink) =
        found.into_iter().partition(|finding| finding.nodes.iter().any(is_assumed));

    for finding in alike::once_per_place(assumed) {
        let severity = finding.severity.min(Severity::Warning);
        all.push(finding.severity(severity).advise(ASSUMPTION));
    }
    all
}
