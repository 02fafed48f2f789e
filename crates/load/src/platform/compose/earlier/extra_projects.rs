//! Links the later Compose projects to their predecessors, and adds projects so that each earlier one has its own counterpart.

use std::collections::BTreeMap;

use super::starts::{LaterStart, similarity};
use crate::platform::compose::started_project::StartedProject;
use crate::shared::prelude::*;
use kraftlint_model::DeploymentRef;
use kraftlint_model::compose::stage::RecordedStart;
use kraftlint_reading::compose::{ComposeStart, StartEvidence};

/// An earlier start whose project nothing continues, and the later start that is most similar to it.
struct DiscontinuedStart<'s, 'm> {
    earlier: &'m RecordedStart,
    closest: &'s LaterStart<'m>,
}

/// Links each project to the predecessor of its first matched start, and adds a copy for each further predecessor.
///
/// Stages that have become identical form one project, but are still compared one by one.
pub(super) fn link_to_each_predecessor(
    reader: &mut Reader<'_>,
    projects: &mut Vec<StartedProject>,
    later_starts: &[LaterStart<'_>],
) {
    let mut seen_links = HashSet::default();
    for later in later_starts {
        let Some(predecessor) = later.predecessor else { continue };
        let Some(started) = projects.get_mut(later.project_index) else { continue };
        if !seen_links.insert((later.project_index, predecessor.project)) {
            continue;
        }

        let linked = *started.earlier.get_or_insert(predecessor.project);
        if linked != predecessor.project {
            let copy = started.reread_for(reader, later.start.clone());
            projects.push(StartedProject { earlier: Some(predecessor.project), ..copy });
        }
    }
}

/// Adds a project for each earlier one that nothing continues, although it can still be started or has an obvious replacement.
pub(super) fn carry_over_discontinued(
    reader: &mut Reader<'_>,
    projects: &mut Vec<StartedProject>,
    later_starts: &[LaterStart<'_>],
) {
    for (earlier_project, DiscontinuedStart { earlier, closest }) in find_discontinued(projects, later_starts)
    {
        let start = match restore_start(reader, earlier, &closest.start) {
            Some(start) => start,
            None if is_all_that_remains(closest, earlier) => closest.start.clone(),
            None => continue,
        };
        let Some(started) = projects.get(closest.project_index) else { continue };
        let copy = started.reread_for(reader, start);
        projects.push(StartedProject { earlier: Some(earlier_project), ..copy });
    }
}

/// Returns the earlier projects that share a file with a later start, but that none of `projects` continues.
///
/// Starts whose files the user or a `.env` has named are skipped.
fn find_discontinued<'s, 'm>(
    projects: &[StartedProject],
    later_starts: &'s [LaterStart<'m>],
) -> BTreeMap<DeploymentRef, DiscontinuedStart<'s, 'm>> {
    let continued: HashSet<DeploymentRef> = projects.iter().filter_map(|started| started.earlier).collect();
    let mut discontinued = BTreeMap::new();
    for later in later_starts {
        for earlier in &later.related {
            // If each host has a `.env` with `COMPOSE_FILE`, a start that is gone means that its host is gone.
            let is_named_by_user_or_dotenv =
                matches!(earlier.recorded.evidence, StartEvidence::User | StartEvidence::Dotenv);
            if continued.contains(&earlier.project) || is_named_by_user_or_dotenv {
                continue;
            }

            let candidate = || DiscontinuedStart { earlier: earlier.recorded, closest: later };
            let best = discontinued.entry(earlier.project).or_insert_with(candidate);
            if similarity(&later.recorded, earlier.recorded)
                > similarity(&best.closest.recorded, best.earlier)
            {
                *best = candidate();
            }
        }
    }
    discontinued
}

/// Returns `true` if `later` is all that is left to start in place of `earlier`, for example because an overlay was deleted.
///
/// That requires `earlier` to have no overlay such as `compose.dev.yml`. Its files must also only be guessed to go together, unless
/// `later` continues what used to be the base without its overlays.
fn is_all_that_remains(later: &LaterStart<'_>, earlier: &RecordedStart) -> bool {
    let is_former_base = later.start.evidence == StartEvidence::Stacked
        && later
            .predecessor
            .is_some_and(|predecessor| predecessor.recorded.evidence == StartEvidence::BaseAlone);
    !earlier.has_trial_overlay && (earlier.evidence == StartEvidence::Stacked || is_former_base)
}

/// Rebuilds the `earlier` start from the current files, with the working directory of `later`.
///
/// Returns `None` if one of its files is gone, or if it had shell variables.
pub(super) fn restore_start(
    reader: &Reader<'_>,
    earlier: &RecordedStart,
    later: &ComposeStart,
) -> Option<ComposeStart> {
    let mut files = Vec::new();
    for name in &earlier.files {
        files.push(reader.sources.find(name)?);
    }
    if !earlier.variables.is_empty()
        || earlier.env_files.iter().any(|file| reader.files.kind(file) != Kind::File)
    {
        return None;
    }

    Some(ComposeStart {
        evidence: earlier.evidence,
        folder: earlier.folder.clone(),
        working_directory: later.working_directory.clone(),
        files,
        env_files: earlier.env_files.clone(),
        has_trial_overlay: earlier.has_trial_overlay,
        is_assumed: earlier.is_assumed,
        ..ComposeStart::default()
    })
}
