//! Decides whether a known finding has spread to further stages.
//!
//! A *stage* is one of several ways to start the same nodes, such as `docker compose -f compose.yml -f prod.yml up`.
//! A problem that is accepted for development is still new if it appears in production.

use super::Baseline;
use super::entry::Known;
use crate::base::diagnostic::Diagnostic;
use kraftlint_model::compose::stage::BASE_ONLY_STAGE;
use kraftlint_reading::by_name;

/// The name that entries use for the stage of a plain `docker compose up`.
pub(crate) const PLAIN_START: &str = "default";

/// Returns `true` if the recorded name `stage` means `docker compose up` without `-f`.
pub(crate) fn is_plain_start(stage: &str) -> bool {
    stage == PLAIN_START || stage == "override"
}

/// Returns `true` if the recorded name `stage` means the base file or production.
fn is_main_stage(stage: &str) -> bool {
    is_plain_start(stage) || stage == BASE_ONLY_STAGE || by_name::is_for_production(stage)
}

/// Returns `false` if `finding` has spread to a new stage. A stage for which `baseline` does not know the subject of
/// `entry` is new, with the exceptions below.
pub(super) fn covers_stages(baseline: &Baseline, entry: &Known, finding: &Diagnostic) -> bool {
    let identity = &finding.identity;
    let (Some(recorded), Some(current)) = (&entry.stages, &identity.stages) else { return true };
    let known = match baseline.stages_by_subject.get(&entry.subject()) {
        Some(merged) if !recorded.is_empty() => merged,
        _ => recorded,
    };
    let added = &identity.added_stages;
    let predates_added_stages = added.project_has_any && !entry.all_stages_checked;

    // Overlays for development and tests inherit what is known about their base. In an entry that predates the added
    // stages, they may have other names.
    let is_known_for_base = || known.is_empty() || known.iter().any(|stage| is_main_stage(stage));
    if (added.project_has_assumed || predates_added_stages) && is_known_for_base() {
        return true;
    }

    let mut new_stages = current - known;
    // The entry could not record the added stages, so they are not new while one of its own stages has the finding.
    if predates_added_stages && known.is_disjoint(&added.names) && !known.is_disjoint(current) {
        new_stages = &new_stages - &added.names;
    }
    // The only start of a project has no name, so it may be any one of the current stages.
    if known.is_empty() {
        return new_stages.iter().filter(|stage| !by_name::is_for_development(stage)).count() <= 1;
    }
    // A line in a README or an override file for another service is enough to make the plain start a stage. So that
    // stage is only new with better evidence.
    // The start that `COMPOSE_FILE` chooses may be known by the name of its overlay.
    let is_renamed = identity.former_stages.iter().any(|stage| known.contains(stage));
    let can_plain_start_be_new = (identity.is_in_proven_plain_start && !is_renamed)
        || (entry.all_stages_checked && added.is_in_assumed);
    new_stages.iter().all(|stage| is_plain_start(stage) && !can_plain_start_be_new)
}

/// Returns `true` if `entry` may record a lower severity than `finding` has, although the files are no worse.
///
/// An entry without `all_stages_checked` has a lowered severity if only the base file had the problem, and an overlay
/// corrected it.
pub(super) fn has_lowered_severity(entry: &Known, finding: &Diagnostic) -> bool {
    if entry.all_stages_checked {
        return false;
    }
    let added = &finding.identity.added_stages;
    let is_only_in = |stage: &str| entry.stages.as_ref().is_some_and(|stages| stages.iter().eq([stage]));
    (is_only_in(BASE_ONLY_STAGE) && !added.names.is_empty())
        || (is_only_in(PLAIN_START) && added.is_in_assumed)
}
