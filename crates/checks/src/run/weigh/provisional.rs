//! A change to a setting that only stands in for a file which was not read may never reach the node.

use crate::base::prelude::*;
use model::doubts::{About, Cause, Target};
use model::inferred::Inferred;

/// Makes warnings of the errors about such a change.
pub(crate) fn lower_provisional_changes(found: &mut [Finding], model: &Model) {
    for finding in found.iter_mut().filter(|finding| finding.severity > Severity::Info) {
        if let Some(text) = assumption(finding, model) {
            finding.severity = Severity::Warning;
            finding.advice.push(text.to_owned().into());
        }
    }
}

fn assumption<'m>(finding: &Finding, model: &'m Model) -> Option<&'m str> {
    let mut doubts = Inferred::of(model).doubts.about(Target::Node(*finding.nodes.first()?));
    doubts.find_map(|doubt| match (&doubt.about, &doubt.cause, &doubt.subject) {
        (About::Aspect(Aspect::Settings), Cause::Assumption(text), Some(key)) if finding.has_key(key) => {
            Some(text.as_str())
        }
        _ => None,
    })
}
