//! Reads a Compose project again with the `-p` and `--env-file` options of a command.

use std::sync::Arc;

use crate::platform::{compose, docker};
use crate::shared::prelude::*;
use crate::shared::shell::routines::PROJECT_NAME_VARIABLE;
use kraftlint_model::Platform;
use kraftlint_model::compose::launch::{MountedDisks, StartOptions};
use kraftlint_reading::compose::ComposeStart;
use kraftlint_reading::text::Holes as _;

/// Returns the env files in `options` that are not in the repository.
pub(super) fn missing_env_files(reader: &Reader<'_>, options: &StartOptions) -> Vec<String> {
    options.env_files.iter().filter(|file| reader.files.kind(file) != Kind::File).cloned().collect()
}

/// Gives `project` the `name` from `-p`. If its files use `COMPOSE_PROJECT_NAME`, they are read again with that name.
///
/// `first_start` has the values with which the project was read before.
pub(super) fn rename_project(
    reader: &mut Reader<'_>,
    project: &mut Deployment,
    first_start: Option<&ComposeStart>,
    name: &str,
) {
    let uses_name = project.files.iter().any(|file| reader.mentions(*file, &[PROJECT_NAME_VARIABLE]));
    if uses_name && !has_fixed_start(reader, project) {
        let (mut renamed, _) =
            compose::read_project(reader, &start_for_project(project, first_start), Some(name));
        let templates = project.processes.iter().filter(|process| process.workload().is_template);
        let template_names = templates.map(|process| process.name.as_str()).collect();
        compose::restore_repository_context(&mut renamed, &project.problems, &template_names);
        renamed.is_fragment = project.is_fragment;
        *project = docker::deployment(Platform::Compose, renamed);
    }
    project.name = Some(name.to_owned());
}

/// Returns `true` if `project` was read for one host, or with env files or project settings that the user gave to kraftlint.
fn has_fixed_start(reader: &Reader<'_>, project: &Deployment) -> bool {
    project.host.is_some()
        || !reader.options.compose.env_files.is_empty()
        || project.files.iter().any(|file| reader.options_of_file(*file).has_declared_projects)
}

/// Returns the disks that the services of `project` mount with these `options`. Missing env files are ignored.
pub(super) fn mounted_disks(
    reader: &Reader<'_>,
    project: &Deployment,
    options: &StartOptions,
) -> Arc<MountedDisks> {
    if options.name.as_ref().is_some_and(|name| name.has_hole()) {
        return Arc::default();
    }

    // Separate sources keep the env files of this command from being treated as files that the run has used.
    let mut sources = Sources::default();
    let copy =
        |file: &FileId| sources.add(reader.sources.name(*file), reader.sources.file(*file).bytes().to_vec());
    let files = Vec::from_iter(project.files.iter().map(copy));
    let start =
        ComposeStart { files, env_files: options.env_files.clone(), ..start_for_project(project, None) };

    let (reread, _) =
        start.read_project(options.name.as_deref(), reader.files, &mut sources, reader.options.compose);

    let mut disks = MountedDisks::default();
    for project in reread.projects {
        let deployment = docker::deployment(Platform::Compose, project);
        for process in &deployment.processes {
            for mount in &process.mounts {
                let key = (process.name.to_string(), mount.path().to_owned());
                disks.extend(deployment.describe_mount_source(mount).map(|disk| (key, disk)));
            }
        }
    }
    Arc::new(disks)
}

/// Returns a start with the folder and files of `project`, and all other fields from `first_start`.
fn start_for_project(project: &Deployment, first_start: Option<&ComposeStart>) -> ComposeStart {
    ComposeStart {
        folder: project.folder.clone(),
        working_directory: project.start_folder.clone().filter(|_| project.host.is_none()),
        files: project.files.clone(),
        ..first_start.cloned().unwrap_or_default()
    }
}
