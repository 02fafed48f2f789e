//! Decides whether `${PWD}` in a Compose project is the folder of that project.
//!
//! This phase only runs if two revisions are compared, and after all scripts and pipelines have been opened.

use crate::shared::prelude::*;
use kraftlint_model::DeploymentRef;
use kraftlint_model::compose::project_name::WorkingDirectory;
use kraftlint_model::scripts::deploy_routines::DeployRoutine;

/// How a project that used `${PWD}` was deployed in the earlier revision.
struct EarlierUse<'m> {
    directory: WorkingDirectory,
    deploys: Vec<&'m DeployRoutine>,
}

/// Sets the working directory in the project name of each project that uses `${PWD}`.
pub(crate) fn add_working_directories(reader: &Reader<'_>, model: &mut Model) {
    let projects = model.compose.project_names.keys().copied();
    let directories = Vec::from_iter(
        projects.filter_map(|project| Some((project, working_directory(reader, model, project)?))),
    );
    for (project, directory) in directories {
        if let Some(name) = model.compose.project_names.get_mut(&project) {
            name.working_directory = directory;
        }
    }
}

/// Returns the directory in which Compose runs for a project, or `None` if the project does not use `${PWD}`.
///
/// A project that used `${PWD}` in the earlier revision keeps its earlier directory, unless it still has as many deploy routines and
/// one of their starts confirms the current directory.
fn working_directory(
    reader: &Reader<'_>,
    model: &Model,
    project_ref: DeploymentRef,
) -> Option<WorkingDirectory> {
    let project = model.deployments.get(project_ref)?;
    if !project.files.iter().chain(&project.env_files).any(|file| reader.mentions(*file, &["PWD"])) {
        return None;
    }

    let compose_file = reader.sources.name(*project.files.first()?);
    let starts_it_from_outside =
        |file: FileId| !project.files.contains(&file) && refers_from_other_folder(reader, file, compose_file);
    let may_run_elsewhere = project.start_folder.is_some()
        || reader.options.compose.files.iter().any(|file| is_path_from_other_folder(file, compose_file))
        || reader.sources.ids().any(starts_it_from_outside);
    let current = if may_run_elsewhere { WorkingDirectory::Unknown } else { WorkingDirectory::ProjectFolder };

    // Only an edit to an existing deploy routine moves a running cluster. A new script or a test job does not.
    let Some(earlier) = earlier_use(reader, model, project_ref) else { return Some(current) };
    let deploys = deploy_routines(model, project_ref);
    let mut starts = deploys.iter().flat_map(|deploy| &deploy.starts);
    let existing_deploy_agrees = deploys.len() == earlier.deploys.len()
        && starts.any(|start| starts_it_from_outside(start.place.file) == may_run_elsewhere);
    Some(if existing_deploy_agrees { current } else { earlier.directory })
}

/// Looks `project` up in the earlier revision. Returns `None` if it did not exist there, or did not use `${PWD}`.
fn earlier_use<'r>(reader: &Reader<'r>, model: &Model, project: DeploymentRef) -> Option<EarlierUse<'r>> {
    let earlier_model = reader.options.earlier?.model;
    let key = &model.compose.launches.get(&project)?.key;
    let (earlier_project, _) =
        earlier_model.compose.launches.iter().find(|(_, launch)| launch.key == *key)?;

    let directory = earlier_model.compose.project_names.get(earlier_project)?.working_directory;
    if directory == WorkingDirectory::Unused {
        return None;
    }
    Some(EarlierUse { directory, deploys: deploy_routines(earlier_model, *earlier_project) })
}

/// Returns the routines that start the first node of `project`.
fn deploy_routines(model: &Model, project: DeploymentRef) -> Vec<&DeployRoutine> {
    let deploys = model.nodes_of(project).take(1).flat_map(|node| &node.deploy_effects.deploys);
    deploys.filter(|deploy| !deploy.starts.is_empty()).collect()
}

/// Returns `true` if `file` contains `--project-directory`, or names `compose_file` with a folder, as in `-f ops/compose.yml`.
fn refers_from_other_folder(reader: &Reader<'_>, file: FileId, compose_file: &str) -> bool {
    if reader.mentions(file, &["--project-directory"]) {
        return true;
    }
    let name = path::file_name(compose_file);
    if !reader.mentions(file, &[name]) {
        return false;
    }

    let text = reader.sources.file(file).as_str();
    let mut words = text.split(|c: char| !c.is_alphanumeric() && !"/._-".contains(c));
    words.any(|word| word.ends_with(name) && is_path_from_other_folder(word, compose_file))
}

/// Returns `true` if `written_path` includes a folder and may lead to `compose_file`.
fn is_path_from_other_folder(written_path: &str, compose_file: &str) -> bool {
    path::normalise(written_path).contains('/') && script::may_be_same(written_path, compose_file)
}
