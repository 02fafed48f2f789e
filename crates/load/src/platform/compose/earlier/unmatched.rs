//! Guesses a predecessor for the Compose projects of which no start has a clear counterpart in the earlier revision.
//!
//! A *start* is one way to run `docker compose up`. A *trial overlay* is a file such as `compose.dev.yml`, which a base may run without.

use super::extra_projects::restore_start;
use super::starts::{EarlierStart, LaterStart, most_similar};
use crate::platform::compose::started_project::StartedProject;
use crate::shared::prelude::*;
use kraftlint_model::DeploymentRef;
use kraftlint_model::compose::stage::RecordedStart;
use kraftlint_reading::compose::{ComposeStart, StartEvidence, stage_in_name};

/// Looks for predecessors for the projects that have none yet. If only its command has changed, a project gets its earlier values back.
pub(super) fn match_remaining(
    reader: &mut Reader<'_>,
    projects: &mut [StartedProject],
    later_starts: &mut [LaterStart<'_>],
) {
    let mut matched_indices = HashSet::default();
    let mut continued: HashSet<DeploymentRef> = HashSet::default();
    for later in later_starts.iter() {
        let Some(predecessor) = later.predecessor else { continue };
        matched_indices.insert(later.project_index);
        if later.start.evidence != StartEvidence::BaseAlone {
            continued.insert(predecessor.project);
        }
    }

    for later in later_starts {
        if matched_indices.contains(&later.project_index) || later.start.evidence == StartEvidence::BaseAlone
        {
            continue;
        }
        if related_in_use(later)
            .any(|earlier| differ_by_guessed_test_overlay(earlier.recorded, &later.recorded))
        {
            continue;
        }
        let Some(vanished) = most_similar_vanished(later, &continued) else {
            later.predecessor = shared_predecessor(later);
            continue;
        };
        later.predecessor = takes_over_from(reader, later, vanished.recorded).then_some(vanished);

        // If the files are the same, a command was only added or removed. The cluster then still runs with the earlier values.
        if vanished.recorded.files == later.recorded.files
            && let Some(started) = projects.get_mut(later.project_index)
            && let Some(restored) = restore_start(reader, vanished.recorded, &later.start)
        {
            let start = ComposeStart {
                env_files: restored.env_files,
                variables: Vec::new(),
                ..started.start_with_all_files()
            };
            *started = started.reread_for(reader, start);
            continued.insert(vanished.project);
        }
    }
}

/// Returns the earlier starts that share a file with `later`, except for those of a base without its overlays.
fn related_in_use<'m>(later: &LaterStart<'m>) -> impl DoubleEndedIterator<Item = EarlierStart<'m>> {
    later.related.iter().copied().filter(|earlier| earlier.recorded.evidence != StartEvidence::BaseAlone)
}

/// Returns the earlier start that `later` most likely replaces, among those whose project is not `continued` yet.
fn most_similar_vanished<'m>(
    later: &LaterStart<'m>,
    continued: &HashSet<DeploymentRef>,
) -> Option<EarlierStart<'m>> {
    let candidates = related_in_use(later).filter(|earlier| {
        // A start with a trial overlay runs in addition to an assumed base, and does not replace it.
        let runs_in_addition = earlier.recorded.is_assumed && later.start.has_trial_overlay;
        !continued.contains(&earlier.project) && !runs_in_addition
    });
    most_similar(candidates, &later.recorded)
}

/// Returns `true` if `later` runs the cluster that the `vanished` start used to run.
fn takes_over_from(reader: &Reader<'_>, later: &LaterStart<'_>, vanished: &RecordedStart) -> bool {
    // Nothing shows that an assumed base replaces a deployment on another machine.
    let is_on_other_machine = vanished.is_remote && later.start.is_assumed;
    !only_corrects_guess(reader, vanished, &later.recorded) && !is_on_other_machine
}

/// Returns the predecessor for a start that replaces no earlier one, but may be applied to a cluster that already runs.
fn shared_predecessor<'m>(later: &LaterStart<'m>) -> Option<EarlierStart<'m>> {
    let had_several_stages = || distinct(related_in_use(later).map(|earlier| earlier.project)).len() > 1;
    match later.start.evidence {
        // `compose.dev.yml` with a new overlay on top continues the earlier start with `compose.dev.yml`.
        StartEvidence::Stacked if later.start.has_trial_overlay => {
            let candidates = related_in_use(later)
                .filter(|earlier| extends_trial_start(earlier.recorded, &later.recorded));
            most_similar(candidates, &later.recorded)
        }
        // Any other start with a trial overlay is a new stage.
        _ if later.start.has_trial_overlay => None,
        // The base did not run alone while a `.env` added an overlay, and that overlay is compared with its own later start.
        _ if later.start.is_assumed
            && later.related.iter().any(|earlier| earlier.recorded.evidence == StartEvidence::Dotenv) =>
        {
            None
        }
        // A new overlay such as `compose.jmx.yml` may well go on top of what runs.
        StartEvidence::Stacked | StartEvidence::Mentioned => {
            most_similar(related_in_use(later), &later.recorded)
        }
        // An overlay that contradicts another one is only compared with what runs if there was a single project to replace.
        StartEvidence::Rival if !had_several_stages() => most_similar(related_in_use(later), &later.recorded),
        _ => None,
    }
}

/// Returns `true` if one start is the other with a guessed overlay such as `compose.e2e.yml` on top.
///
/// Such an overlay names no stage, so it is guessed to go with each of them. Adding or deleting it changes nothing that runs.
fn differ_by_guessed_test_overlay(earlier: &RecordedStart, later: &RecordedStart) -> bool {
    let (shorter, longer) =
        if earlier.files.len() < later.files.len() { (earlier, later) } else { (later, earlier) };
    let is_test_overlay = |file: &String| {
        let name = path::relative(file, &longer.folder);
        by_name::is_for_development(&name) && stage_in_name(&name).is_none()
    };
    longer.evidence.is_guess()
        && shorter.files.len() < longer.files.len()
        && has_all_files_of(longer, shorter)
        && longer.files.iter().filter(|file| !shorter.files.contains(file)).all(is_test_overlay)
}

/// Returns `true` if `earlier` has a trial overlay, and `later` only adds overlays that name no stage, such as `compose.jmx.yml`.
fn extends_trial_start(earlier: &RecordedStart, later: &RecordedStart) -> bool {
    let names_stage = |file: &String| stage_in_name(&path::relative(file, &later.folder)).is_some();
    earlier.has_trial_overlay
        && has_all_files_of(later, earlier)
        && !later.files.iter().filter(|file| !earlier.files.contains(file)).any(names_stage)
}

/// Returns `true` if a new command only shows that the `earlier` guess combined the wrong files. That changes nothing that runs.
fn only_corrects_guess(reader: &Reader<'_>, earlier: &RecordedStart, later: &RecordedStart) -> bool {
    earlier.evidence.is_guess()
        && !later.evidence.is_guess()
        && earlier.files != later.files
        && has_all_files_of(earlier, later)
        && earlier.files.iter().all(|file| reader.sources.find(file).is_some())
}

fn has_all_files_of(start: &RecordedStart, other: &RecordedStart) -> bool {
    other.files.iter().all(|file| start.files.contains(file))
}
