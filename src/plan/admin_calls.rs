//! Asks for a review of the calls of Kafka's admin tools whose arguments change while their lines stay, as with a variable.

use std::collections::BTreeSet;

use super::difference::PlanLocation;
use super::reviews::NewReviewComments;
use super::revision::IndexedRevision;
use kraftlint_checks::diagnostic::Code;
use kraftlint_knowledge::script::{BrokerToolCall, changes_cluster};
use kraftlint_reading::hash::HashSet;

/// Returns the places of the new calls that alter or delete something, unless a finding or a review comment covers them.
pub(super) fn unreviewed<'r>(
    before: &IndexedRevision<'r>,
    after: &IndexedRevision<'r>,
) -> BTreeSet<PlanLocation> {
    let old_arguments: HashSet<&str> =
        before.model.tools.iter().map(|tool| tool.call.other_arguments.as_str()).collect();

    let mut places = BTreeSet::new();
    for call in after.model.tools.iter().map(|tool| &tool.call) {
        if old_arguments.contains(call.other_arguments.as_str()) || is_reported(call, after) {
            continue;
        }
        let place = PlanLocation::from_span(after.sources(), call.span);
        let is_reviewed = |line| NewReviewComments::new(before, after, &place.file).cover(line);
        let statement = format!("{} {}", call.tool, after.sources().text(call.span));
        if changes_cluster(&statement) && !place.line.is_some_and(is_reviewed) {
            places.insert(place);
        }
    }
    places
}

fn is_reported(call: &BrokerToolCall, revision: &IndexedRevision<'_>) -> bool {
    let mut findings = revision.report.diagnostics.iter();
    findings.any(|finding| {
        matches!(finding.code, Code::KL962 | Code::KL974) && call.span.contains(finding.primary.span)
    })
}
