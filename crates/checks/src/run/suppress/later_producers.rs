//! Finds the producers whose size limit only becomes a problem with a change.
//!
//! Each finding about a producer also labels the limit of the broker or topic, so a comment there covers all producers.
//! One revision does not show which of them the comment was written for, but the earlier revision does.

use crate::base::context::revision::Revision;
use crate::base::diagnostic::Diagnostic;
use crate::base::lookups::client_limits::MAX_REQUEST_SIZE;
use crate::base::lookups::size_limits::MESSAGE_MAX_BYTES;
use crate::base::prelude::*;
use kraftlint_reading::source::Sources;

/// A producer's limit that has a finding.
struct ReportedLimit<'r> {
    place: Span,
    file: &'r str,
    clients: Vec<&'r str>,
    value: String,
}

/// The ways to recognise a limit in another revision, in order: it is unchanged, has another value, or has moved.
const PAIRINGS: [fn(&ReportedLimit<'_>, &ReportedLimit<'_>) -> bool; 3] = [
    |old, new| old.file == new.file && old.clients == new.clients && old.value == new.value,
    |old, new| old.file == new.file && old.clients == new.clients,
    |old, new| old.value == new.value,
];

/// Returns the places of the producers' limits in `diagnostics` that no comment ignored in the revision `before`.
pub(super) fn find<'d>(
    diagnostics: impl Iterator<Item = &'d Diagnostic>,
    sources: &'d Sources,
    before: &Revision,
) -> HashSet<Span> {
    let ignored = before.ignored_findings.iter().flat_map(Diagnostic::with_notes);
    let mut earlier = reported_limits(ignored, &before.report.sources);
    let mut later = reported_limits(diagnostics, sources);
    for is_same in PAIRINGS {
        later.retain(|new| earlier.extract_if(.., |old| is_same(old, new)).next().is_none());
    }
    later.iter().map(|limit| limit.place).collect()
}

/// Returns each limit once, although it may have a finding in several clusters or stages.
fn reported_limits<'r>(
    diagnostics: impl Iterator<Item = &'r Diagnostic>,
    sources: &'r Sources,
) -> Vec<ReportedLimit<'r>> {
    let mut seen = HashSet::default();
    let mut limits = Vec::new();
    for diagnostic in diagnostics.filter(|diagnostic| is_about_producer(diagnostic)) {
        let place = diagnostic.original_span();
        if seen.insert(place) {
            let (file, value) = (sources.name(place.file), sources.text(place).into_owned());
            limits.push(ReportedLimit { place, file, clients: diagnostic.party_names(), value });
        }
    }
    limits
}

fn is_about_producer(diagnostic: &Diagnostic) -> bool {
    let key = diagnostic.keys.first().map(String::as_str);
    // KL403 uses librdkafka's name for the limit of such a producer.
    matches!(
        (diagnostic.code, key),
        (Code::KL401 | Code::KL403, Some(MAX_REQUEST_SIZE)) | (Code::KL403, Some(MESSAGE_MAX_BYTES))
    )
}
