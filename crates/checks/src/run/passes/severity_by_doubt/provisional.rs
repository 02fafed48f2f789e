//! The findings about settings that only stand in for a file which was not read, such as those in `.env.example`.

use crate::base::diagnostic::deletion::EARLIER;
use crate::base::prelude::*;
use kraftlint_model::uncertainty::doubts::{DoubtCause, DoubtTarget, DoubtedClaim};
use kraftlint_reading::source::Sources;

/// Whether it is about a value that does not parse, or about a host or a voter that does not exist. Examples have these on purpose.
pub(crate) fn may_be_left_to_fill_in(finding: &Finding) -> bool {
    use Code::{KL105, KL111, KL118, KL119, KL123, KL201, KL206, KL227, KL505};
    matches!(finding.code, KL105 | KL111 | KL123 | KL201 | KL206 | KL505 | KL118 | KL119 | KL227)
}

/// Drops the findings about an edited example, and makes warnings of the other errors, since the change may never reach the node.
pub(crate) fn lower_provisional_changes(found: &mut Vec<Finding>, model: &Model, sources: &Sources) {
    found.retain(|finding| !is_edit_of_example(finding, model, sources));
    for finding in found.iter_mut().filter(|finding| finding.is_serious()) {
        if let Some(text) = assumption(finding, model) {
            finding.lower(Severity::Warning, text.to_owned());
        }
    }
}

fn is_edit_of_example(finding: &Finding, model: &Model, sources: &Sources) -> bool {
    // A line that was removed is in the earlier copy of its file.
    let name = sources.name(finding.primary.span.file);
    let Some(file) = sources.find(name.trim_end_matches(EARLIER)) else { return false };
    model.doubts.about(DoubtTarget::File(file)).any(|doubt| doubt.about == DoubtedClaim::ExampleIsLiteral)
}

fn assumption<'m>(finding: &Finding, model: &'m Model) -> Option<&'m str> {
    let mut doubts = model.doubts.about(DoubtTarget::Node(*finding.nodes.first()?));
    doubts.find_map(|doubt| match (&doubt.about, &doubt.cause, &doubt.subject) {
        (DoubtedClaim::Aspect(DoubtAspect::Settings), DoubtCause::Assumption(text), Some(key))
            if finding.has_key(key) =>
        {
            Some(text.as_str())
        }
        _ => None,
    })
}
