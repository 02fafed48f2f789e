//! A release that is newer than the catalog may accept values that the catalog lacks.

use super::Finding;
use crate::base::diagnostic::Severity;
use kraftlint_knowledge::kafka::newer::NewerRelease;

/// Lowers a finding about a value that may have come with `release`, and says why.
pub(crate) fn lower_for_release(mut finding: Finding, ceiling: Severity, release: NewerRelease) -> Finding {
    let known = release.judged_as.name();
    let reason = format!(
        "If Kafka {release} accepts this value, keep it: kraftlint only knows releases up to {known}."
    );
    finding.lower(ceiling, reason);
    finding
}
