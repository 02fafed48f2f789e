//! Reads the `docker compose` commands in scripts, makefiles, systemd units and pipelines.
//!
//! The commands say which files form a project, and their `-p` and `--env-file` options decide which disks the project mounts.

mod calls;
mod demands;
mod launches;
mod list;
mod reread;

pub(crate) use calls::LaunchedProjects;
pub(crate) use list::enclosing_file;
pub(super) use list::list_calls;

use std::rc::Rc;

use crate::shared::prelude::*;
use kraftlint_model::Platform;
use kraftlint_model::files::note::FileNote;
use kraftlint_reading::budget::{Budget, over_limit_gap};
use launches::{ProjectToLaunch, RoutineProjectCalls};
use list::OVER_BUDGET_MESSAGE;

/// Records for each Compose project which commands start it, and with which options.
pub(super) fn record_launches(reader: &mut Reader<'_>, model: &mut Model) {
    let mut projects = Vec::new();
    for (deployment, project) in model.deployments.entries() {
        if let (Platform::Compose, Some(&first_file)) = (&project.platform, project.files.first()) {
            projects.push(ProjectToLaunch { deployment, first_file });
        }
    }
    let Some(first_project) = projects.first() else { return };
    // In a comparison, a project without commands needs a launch too, since it may keep the options of the earlier revision.
    if reader.calls.is_empty() && !reader.options.is_compared {
        return;
    }

    let all_calls = Rc::clone(&reader.calls);
    let project_index = LaunchedProjects::new(&reader.sources, model);
    let mut routines = Vec::new();
    for routine_calls in all_calls.iter().filter(|calls| calls.starts_lasting_containers()) {
        let calls =
            routine_calls.compose_calls().filter_map(|call| project_index.project_call(call)).collect();
        routines.push(RoutineProjectCalls { routine: &routine_calls.routine, calls });
    }

    let budget = Budget::default();
    if let Err(limit) =
        budget.run_part(|| launches::add_to_model(reader, model, &projects, &routines, &budget))
    {
        reader.log.left_out.push(over_limit_gap(
            limit,
            Span::new(first_project.first_file, 0..0),
            OVER_BUDGET_MESSAGE,
        ));
    }
}

/// Marks the files that run Compose as used, because their commands say how a project is started. `notes` must be sorted by path.
pub(crate) fn mark_scripts_as_used(reader: &Reader<'_>, notes: &mut [FileNote]) {
    for calls in reader.calls.iter().filter(|calls| calls.compose_calls().next().is_some()) {
        let name = reader.sources.name(calls.routine.file);
        if let Ok(index) = notes.binary_search_by(|note| note.path.as_str().cmp(name))
            && let Some(note) = notes.get_mut(index)
            && !note.is_used
        {
            note.is_used = true;
            note.description = "commands for Compose".to_owned();
        }
    }
}
