//! Decides whether `${PWD}` in a Compose project is the folder of that project.
//!
//! This phase only runs if two revisions are compared, and after all scripts and pipelines have been opened.

use crate::shared::prelude::*;
use kraftlint_model::DeploymentRef;
use kraftlint_model::compose::project_name::WorkingDirectory;
use kraftlint_model::scripts::deploy_routines::DeployRoutine;

pub(crate) fn add(reader: &Reader<'_>, model: &mut Model) {
    let projects = model.compose.project_names.keys();
    let directories = Vec::from_iter(projects.filter_map(|at| Some((*at, of_project(reader, model, *at)?))));
    for (at, directory) in directories {
        if let Some(name) = model.compose.project_names.get_mut(&at) {
            name.working_directory = directory;
        }
    }
}

/// `None` if the project does not use `${PWD}`.
fn of_project(reader: &Reader<'_>, model: &Model, at: DeploymentRef) -> Option<WorkingDirectory> {
    let project = model.deployments.get(at)?;
    if !project.files.iter().chain(&project.env_files).any(|file| reader.mentions(*file, &["PWD"])) {
        return None;
    }
    let own_file = reader.sources.name(*project.files.first()?);
    let names_it =
        |file: FileId| !project.files.contains(&file) && names_from_outside(reader, file, own_file);
    let may_run_elsewhere = project.home.is_some()
        || reader.options.compose.files.iter().any(|file| is_in_other_folder(file, own_file))
        || reader.sources.ids().any(names_it);
    let now = if may_run_elsewhere { WorkingDirectory::Unknown } else { WorkingDirectory::ProjectFolder };

    // Only an edit to an existing deploy moves a cluster that runs. A new script or a job for tests does not.
    let Some((was, old_deploys)) = earlier(reader, model, at) else { return Some(now) };
    let deploys = deploys(model, at);
    let mut starts = deploys.iter().flat_map(|deploy| &deploy.starts);
    let has_moved = deploys.len() == old_deploys.len()
        && starts.any(|start| names_it(start.place.file) == may_run_elsewhere);
    Some(if has_moved { now } else { was })
}

/// The working directory and the deploys of the project in the earlier revision, if it used `${PWD}`.
fn earlier<'r>(
    reader: &Reader<'r>,
    model: &Model,
    at: DeploymentRef,
) -> Option<(WorkingDirectory, &'r [DeployRoutine])> {
    let (old_model, key) = (reader.options.earlier?.model, &model.compose.launches.get(&at)?.key);
    let (launches, project_names) = (&old_model.compose.launches, &old_model.compose.project_names);
    let (old, _) = launches.iter().find(|(_, launch)| launch.key == *key)?;
    let directory = project_names.get(old)?.working_directory;
    (directory != WorkingDirectory::Unused).then(|| (directory, deploys(old_model, *old)))
}

fn deploys(model: &Model, project: DeploymentRef) -> &[DeployRoutine] {
    model.nodes_of(project).next().map_or(&[], |node| &node.handling.deploys)
}

/// Whether `file` refers to a compose file as a command in another folder would.
fn names_from_outside(reader: &Reader<'_>, file: FileId, compose_file: &str) -> bool {
    if reader.mentions(file, &["--project-directory"]) {
        return true;
    }
    let name = path::file_name(compose_file);
    if !reader.mentions(file, &[name]) {
        return false;
    }
    let text = reader.sources.file(file).as_str();
    let mut paths = text.split(|c: char| !c.is_alphanumeric() && !"/._-".contains(c));
    paths.any(|written| written.ends_with(name) && is_in_other_folder(written, compose_file))
}

fn is_in_other_folder(written: &str, compose_file: &str) -> bool {
    path::normalise(written).contains('/') && script::may_be_same(written, compose_file)
}
