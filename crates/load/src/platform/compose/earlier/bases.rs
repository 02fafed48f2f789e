//! Takes base files out of the comparison of two revisions if they are only assumed to run without their overlays.
//!
//! A *trial overlay*, such as `compose.dev.yml`, does not prove that nobody runs the base alone, so kraftlint assumes that start too.
//! But when a command gains or loses such an overlay, the data stays with the command.

use super::starts::{EarlierStart, LaterStart};
use crate::platform::compose::started_project::StartedProject;
use crate::shared::prelude::*;
use kraftlint_model::DeploymentRef;
use kraftlint_model::compose::stage::{RecordedStart, Stages};
use kraftlint_reading::compose::{StartEvidence, is_default_file};

/// Unlinks the assumed earlier bases of commands that have lost their trial overlay.
///
/// Returns those [superseded](Stages::superseded) projects.
pub(super) fn drop_superseded(
    earlier_stages: &Stages,
    later_starts: &mut [LaterStart<'_>],
) -> HashSet<DeploymentRef> {
    let mut superseded = HashSet::default();
    let mut lost_stage_names = HashSet::default();
    for later in later_starts.iter().filter(|later| !later.recorded.has_trial_overlay) {
        if let Some(predecessor) = later.predecessor
            && predecessor.recorded.evidence.is_proved()
            && predecessor.recorded.has_trial_overlay
        {
            let assumed_bases = later.related.iter().filter(|earlier| earlier.recorded.is_assumed);
            superseded.extend(assumed_bases.map(|base| base.project));
            lost_stage_names
                .extend(earlier_stages.by_project.get(&predecessor.project).map(|stage| &stage.name));
        }
    }

    // A base that is still assumed, for example on another host, stays in the comparison.
    for predecessor in
        later_starts.iter().filter(|later| later.recorded.is_assumed).filter_map(|later| later.predecessor)
    {
        superseded.remove(&predecessor.project);
    }

    // If only `host1/` had `compose.dev.yml`, the projects of the other hosts were copied to complete the stage `dev`.
    // Those copies have no starts, and go away with the stage.
    for (project, stage) in &earlier_stages.by_project {
        if lost_stage_names.contains(&stage.name)
            && !stage.name.is_empty()
            && !earlier_stages.starts.contains_key(project)
        {
            superseded.insert(*project);
        }
    }

    unlink(later_starts, &superseded);
    superseded
}

/// Unlinks the assumed earlier bases to which each command added an overlay, if a first production overlay or an override file now
/// takes their place. Returns those [superseded](Stages::superseded) projects.
///
/// The production overlay starts a new cluster, and the override file continues the overlay that it replaces.
pub(super) fn drop_unstarted(
    projects: &mut [StartedProject],
    later_starts: &mut [LaterStart<'_>],
) -> HashSet<DeploymentRef> {
    let mut matched = HashSet::default();
    let mut continued = HashSet::default();
    for later in later_starts.iter() {
        let Some(predecessor) = later.predecessor else { continue };
        matched.insert(later.project_index);
        continued.insert(predecessor.project);
    }

    let mut superseded = HashSet::default();
    for later in later_starts.iter_mut().filter(|later| !matched.contains(&later.project_index)) {
        if later.related.is_empty()
            || !later.related.iter().all(|earlier| earlier.recorded.always_has_overlay)
        {
            continue;
        }
        let vanished = later.related.iter().filter(|earlier| !continued.contains(&earlier.project));
        let (bases, overlays): (Vec<EarlierStart<'_>>, Vec<_>) = vanished
            .filter(|earlier| earlier.recorded.evidence != StartEvidence::BaseAlone)
            .partition(|earlier| earlier.recorded.is_assumed);

        let is_first_in_production = overlays.is_empty()
            && has_production_overlay(&later.recorded)
            && !later.related.iter().any(|earlier| has_production_overlay(earlier.recorded));
        let replaces_overlay = !overlays.is_empty() && has_only_override(&later.recorded);
        if is_first_in_production || replaces_overlay {
            superseded.extend(bases.iter().map(|base| base.project));
        }
        if is_first_in_production && let Some(started) = projects.get_mut(later.project_index) {
            started.is_first_in_production = true;
            later.related.clear();
        }
    }
    unlink(later_starts, &superseded);
    superseded
}

fn has_production_overlay(start: &RecordedStart) -> bool {
    start.files.iter().skip(1).any(|file| by_name::is_for_production(&path::relative(file, &start.folder)))
}

/// Returns `true` for a base with only the overlay that Compose finds by itself, such as `compose.override.yml`.
fn has_only_override(start: &RecordedStart) -> bool {
    matches!(start.files.as_slice(), [_, overlay] if is_default_file(&path::relative(overlay, &start.folder)))
}

/// Keeps the later starts from continuing the `superseded` projects.
fn unlink(later_starts: &mut [LaterStart<'_>], superseded: &HashSet<DeploymentRef>) {
    for later in later_starts {
        later.related.retain(|earlier| !superseded.contains(&earlier.project));
        later.predecessor = later.predecessor.filter(|earlier| !superseded.contains(&earlier.project));
    }
}

/// Removes the starts of the assumed later bases of commands that have gained a trial overlay. Returns the indices of their projects.
pub(super) fn drop_abandoned(later_starts: &mut Vec<LaterStart<'_>>) -> Vec<usize> {
    let mut gained_overlay = HashSet::default();
    for later in later_starts.iter() {
        if later.recorded.evidence.is_proved()
            && later.recorded.has_trial_overlay
            && let Some(predecessor) = later.predecessor
            && !predecessor.recorded.has_trial_overlay
        {
            gained_overlay.insert(predecessor.project);
        }
    }

    let has_gained_overlay = |earlier: &EarlierStart<'_>| gained_overlay.contains(&earlier.project);
    let is_abandoned = |later: &mut LaterStart<'_>| {
        let continues_assumed_base = later
            .predecessor
            .is_some_and(|earlier| earlier.recorded.is_assumed && !has_gained_overlay(&earlier));
        later.recorded.is_assumed && !continues_assumed_base && later.related.iter().any(has_gained_overlay)
    };
    later_starts.extract_if(.., is_abandoned).map(|later| later.project_index).collect()
}

/// Returns the indices of the projects that start existing files as a base alone, although nothing shows that they ever ran that way.
pub(super) fn find_never_started(
    projects: &[StartedProject],
    later_starts: &[LaterStart<'_>],
) -> HashSet<usize> {
    let mut successor_counts: HashMap<DeploymentRef, usize> = HashMap::default();
    for earlier_project in projects.iter().filter_map(|started| started.earlier) {
        *successor_counts.entry(earlier_project).or_default() += 1;
    }
    // A predecessor that was no base alone, and that another project continues too, does not show that the base ever ran.
    let is_continued_elsewhere = |earlier: EarlierStart<'_>| {
        earlier.recorded.evidence != StartEvidence::BaseAlone
            && successor_counts.get(&earlier.project).is_some_and(|count| *count > 1)
    };

    let mut never_started = HashSet::default();
    for later in later_starts.iter().filter(|later| later.start.evidence == StartEvidence::BaseAlone) {
        let has_existing_files = !later.related.is_empty();
        if has_existing_files && later.predecessor.is_none_or(is_continued_elsewhere) {
            never_started.insert(later.project_index);
        }
    }
    never_started
}
