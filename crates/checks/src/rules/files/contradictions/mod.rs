//! The founding rules for a template or a script that was not followed to the end: two literal values that
//! contradict each other. Something else may still change them, so each finding is a warning.

mod one_node;
mod services;

use crate::base::prelude::*;

const LIMITS: &str = "This file could not be fully evaluated, so only its literal values were compared.";

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for excerpts in cx.model.excerpts.chunk_by(|a, b| a.node.anchor.file == b.node.anchor.file) {
        let mut found = services::check(excerpts);
        found.extend(excerpts.iter().flat_map(one_node::check));

        // Branches share the lines around them.
        let mut seen = HashSet::default();
        found.retain(|finding| seen.insert((finding.code, finding.primary.span)));

        let node = excerpts.first().and_then(|first| cx.model.node(first.part_of?));
        for finding in found {
            out.push(cx.about(node, finding.severity(Severity::Warning).advise(LIMITS)));
        }
    }
}
