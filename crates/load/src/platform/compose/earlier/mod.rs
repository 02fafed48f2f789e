//! Links each Compose project to the project that it continues in the earlier revision, when two revisions are compared.
//!
//! Projects are matched by their *starts*, the ways in which `docker compose up` is run for them. A stage is only new if all earlier
//! starts remain, and merely adding or removing a command does not move a cluster.

mod bases;
mod extra_projects;
mod matching;
mod starts;
mod unmatched;

pub(super) use starts::record_starts;

use super::started_project::StartedProject;
use crate::shared::prelude::*;
use kraftlint_model::DeploymentRef;

/// Sets the `earlier` field of the projects, and adds or removes projects so that both revisions can be compared.
///
/// Returns the earlier projects that are [superseded](kraftlint_model::compose::stage::Stages::superseded).
pub(super) fn link_projects(
    reader: &mut Reader<'_>,
    projects: &mut Vec<StartedProject>,
) -> HashSet<DeploymentRef> {
    let Some(earlier) = reader.options.earlier else { return HashSet::default() };
    let earlier_stages = &earlier.model.compose.stages;
    let mut later_starts =
        starts::collect_later_starts(&reader.sources, projects, &earlier_stages.recorded_starts);

    matching::match_starts(&mut later_starts);
    matching::match_dotenv_with_base(&mut later_starts);
    let mut superseded = bases::drop_superseded(earlier_stages, &mut later_starts);
    superseded.extend(bases::drop_unstarted(projects, &mut later_starts));
    let abandoned = bases::drop_abandoned(&mut later_starts);
    unmatched::match_remaining(reader, projects, &mut later_starts);

    extra_projects::link_to_each_predecessor(reader, projects, &later_starts);
    extra_projects::carry_over_discontinued(reader, projects, &later_starts);

    let mut removed = bases::find_never_started(projects, &later_starts);
    removed.extend(abandoned);
    let mut indices = 0..;
    projects.retain(|_| indices.next().is_some_and(|index| !removed.contains(&index)));
    superseded
}

/// Returns the project in the earlier revision that starts the same nodes as `earlier_project`, but as the stage `name`.
pub(super) fn sibling_stage(
    reader: &Reader<'_>,
    earlier_project: DeploymentRef,
    name: &str,
) -> Option<DeploymentRef> {
    let stages = &reader.options.earlier?.model.compose.stages.by_project;
    let first = stages.get(&earlier_project)?.first_project;
    stages
        .iter()
        .find(|(_, stage)| stage.first_project == first && stage.name == name)
        .map(|(project, _)| *project)
}
