//! A project as it is with the options of a command.

use std::sync::Arc;

use crate::platform::{compose, docker};
use crate::shared::prelude::*;
use crate::shared::shell::routines::PROJECT_NAME;
use kraftlint_model::Platform;
use kraftlint_model::compose::launch::{MountedDisks, StartOptions};
use kraftlint_reading::compose::ComposeStart;
use kraftlint_reading::text::Holes as _;

/// The env files of a command that are not in the repository.
pub(super) fn unread(reader: &Reader<'_>, options: &StartOptions) -> Vec<String> {
    options.env_files.iter().filter(|file| reader.files.kind(file) != Kind::File).cloned().collect()
}

/// Gives `project` the `name` of `-p`, also where its files use that. It was read with the values of `first`.
pub(super) fn rename(
    reader: &mut Reader<'_>,
    project: &mut Deployment,
    first: Option<&ComposeStart>,
    name: &str,
) {
    if project.files.iter().any(|file| reader.mentions(*file, &[PROJECT_NAME]))
        && !is_settled(reader, project)
    {
        let (mut again, _) = compose::read(reader, &start_of(project, first), Some(name));
        let templates = project.processes.iter().filter(|process| process.workload().is_template);
        compose::keep_context(
            &mut again,
            &project.problems,
            &templates.map(|one| one.name.as_str()).collect(),
        );
        again.fragment = project.fragment;
        *project = docker::deployment(Platform::Compose, again);
    }
    project.name = Some(name.to_owned());
}

fn is_settled(reader: &Reader<'_>, project: &Deployment) -> bool {
    project.host.is_some()
        || !reader.options.compose.env_files.is_empty()
        || project.files.iter().any(|file| reader.options_in(*file).has_projects)
}

/// What the services mount with these options, apart from the env files that are not there.
pub(super) fn disks(reader: &Reader<'_>, project: &Deployment, options: &StartOptions) -> Arc<MountedDisks> {
    if options.name.as_ref().is_some_and(|name| name.has_hole()) {
        return Arc::default();
    }

    // The env files of other commands must not count as files of the run.
    let mut sources = Sources::default();
    let copy =
        |file: &FileId| sources.add(reader.sources.name(*file), reader.sources.file(*file).bytes().to_vec());
    let files = Vec::from_iter(project.files.iter().map(copy));
    let start = ComposeStart { files, env_files: options.env_files.clone(), ..start_of(project, None) };

    let mut disks = MountedDisks::default();
    for again in
        start.read(options.name.as_deref(), reader.files, &mut sources, reader.options.compose).0.projects
    {
        let again = docker::deployment(Platform::Compose, again);
        for process in &again.processes {
            for mount in &process.mounts {
                let key = (process.name.to_string(), mount.path().to_owned());
                disks.extend(again.behind_mount(mount).map(|disk| (key, disk)));
            }
        }
    }
    Arc::new(disks)
}

fn start_of(project: &Deployment, first: Option<&ComposeStart>) -> ComposeStart {
    ComposeStart {
        folder: project.folder.clone(),
        home: project.home.clone().filter(|_| project.host.is_none()),
        files: project.files.clone(),
        ..first.cloned().unwrap_or_default()
    }
}
