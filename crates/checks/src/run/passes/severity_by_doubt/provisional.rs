//! Lowers the findings about a change to provisional values: a node's variables, if a file that was not read may replace
//! them.

use crate::base::prelude::*;
use kraftlint_model::uncertainty::doubts::{DoubtCause, DoubtTarget, DoubtedClaim};

/// Lowers the findings about a provisional value to warnings, because the change may never reach the node.
pub(crate) fn lower_provisional_changes(findings: &mut [Finding], model: &Model) {
    for finding in findings.iter_mut().filter(|finding| finding.is_error_or_warning()) {
        if let Some(assumption) = assumption_about_key(finding, model) {
            finding.lower(Severity::Warning, assumption.to_owned());
        }
    }
}

/// Returns the text of the loader's assumption about one of the finding's keys on its first node, if there is one.
fn assumption_about_key<'m>(finding: &Finding, model: &'m Model) -> Option<&'m str> {
    let mut doubts = model.doubts.about(DoubtTarget::Node(*finding.nodes.first()?));
    doubts.find_map(|doubt| match (&doubt.about, &doubt.cause, &doubt.subject) {
        (DoubtedClaim::Aspect(DoubtAspect::Settings), DoubtCause::Assumption(assumption), Some(key))
            if finding.has_key(key) =>
        {
            Some(assumption.as_str())
        }
        _ => None,
    })
}
