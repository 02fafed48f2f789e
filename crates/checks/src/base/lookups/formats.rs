//! The format commands of a node, including one that is only assumed to be for it.

use crate::base::finding::alike;
use crate::base::prelude::*;

const ASSUMPTION: &str =
    "kraftlint assumes that the script formats every node that has no format command of its own.";

/// Makes one warning of the findings that rest on the same assumed command. All findings about [`Node::likely_formats`] must pass
/// through here.
pub(crate) fn name_assumption(model: &Model, found: Sink) -> Sink {
    let is_assumed = |at: &NodeRef| model.node(*at).is_some_and(|node| node.machine_setup.format.is_some());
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
    let (first, others): (Vec<_>, Vec<_>) =
        node.format_calls.iter().partition(|format| format.names_initial_voters());
    !first.is_empty() && !others.is_empty() && first.iter().all(|format| format.is_optional)
}
