//! A project as it is with the options of a command.

use std::sync::Arc;

use crate::platform::docker;
use crate::shared::prelude::*;
use crate::shared::routines::PROJECT_NAME;
use model::Platform;
use model::launch::{Disks, StartOptions};
use model::storage::disks::behind_mount;
use reading::compose::{Problem, Project, Started};
use reading::source::Kind;
use reading::text::Holes as _;

/// The env files of a command that are not in the repository.
pub(super) fn unread(reader: &Reader<'_>, options: &StartOptions) -> Vec<String> {
    options.env_files.iter().filter(|file| reader.files.kind(file) != Kind::File).cloned().collect()
}

/// Gives `project` these options. Its env files stay if they are those of a host, or the user has chosen them.
pub(super) fn follow(reader: &mut Reader<'_>, project: &mut Deployment, options: &StartOptions) {
    let uses_name =
        options.name.is_some() && project.files.iter().any(|file| reader.mentions(*file, &[PROJECT_NAME]));
    let has_other_values =
        uses_name || !(options.env_files.is_empty() || has_env_files(reader, project, options));

    if has_other_values
        && !is_settled(reader, project)
        && let Some(mut again) = read(reader, project, options)
    {
        keep_context(project, &mut again);
        *project = docker::deployment(Platform::Compose, again);
    }
    if options.name.is_some() {
        project.name.clone_from(&options.name);
    }
}

/// Was the project read with the env files of these options?
fn has_env_files(reader: &Reader<'_>, project: &Deployment, options: &StartOptions) -> bool {
    let mut own = project.env_files.iter().map(|file| reader.sources.name(*file));
    if options.env_files.is_empty() {
        return own.all(|name| path::file_name(name) == ".env");
    }
    own.eq(options.env_files.iter().map(String::as_str))
}

fn is_settled(reader: &Reader<'_>, project: &Deployment) -> bool {
    project.host.is_some()
        || !reader.options.compose.env_files.is_empty()
        || project.files.iter().any(|file| reader.options_in(*file).has_projects)
}

/// Keeps what only the other files of the repository have shown about the project.
fn keep_context(old: &Deployment, new: &mut Project) {
    let unset =
        |problem: &Problem| if let Problem::Unset { span, .. } = problem { Some(*span) } else { None };
    let set_nowhere: HashSet<Span> = old.problems.iter().filter_map(unset).collect();
    new.problems.retain(|problem| unset(problem).is_none_or(|span| set_nowhere.contains(&span)));
    new.problems.extend(old.problems.iter().filter(|one| matches!(one, Problem::Undeclared { .. })).cloned());

    new.fragment = old.fragment;
    for (service, process) in new.services.iter_mut().zip(&old.processes) {
        service.template |= process.workload().is_template && service.name.as_str() == process.name.as_str();
    }
}

/// What the services mount with these options, apart from the env files that are not there.
pub(super) fn disks(reader: &Reader<'_>, project: &Deployment, options: &StartOptions) -> Arc<Disks> {
    if options.name.as_ref().is_some_and(|name| name.has_hole()) {
        return Arc::default();
    }

    // The env files of other commands must not count as files of the run.
    let mut sources = Sources::default();
    let copy =
        |file: &FileId| sources.add(reader.sources.name(*file), reader.sources.file(*file).bytes().to_vec());
    let files = Vec::from_iter(project.files.iter().map(copy));
    let started = Started { files: &files, ..started(project, options) };

    let mut disks = Disks::default();
    for again in started.read(reader.files, &mut sources, reader.options.compose).projects {
        let again = docker::deployment(Platform::Compose, again);
        for process in &again.processes {
            for mount in &process.mounts {
                let key = (process.name.to_string(), mount.path().to_owned());
                disks.extend(behind_mount(&again, mount).map(|disk| (key, disk)));
            }
        }
    }
    Arc::new(disks)
}

fn started<'s>(project: &'s Deployment, options: &'s StartOptions) -> Started<'s> {
    Started {
        folder: &project.folder,
        home: if project.host.is_none() { project.home.as_deref() } else { None },
        files: &project.files,
        name: options.name.as_deref(),
        env_files: &options.env_files,
    }
}

fn read(reader: &mut Reader<'_>, project: &Deployment, options: &StartOptions) -> Option<Project> {
    let last_known = reader.sources.ids().last();
    let mut found = started(project, options).read(reader.files, &mut reader.sources, reader.options.compose);

    let is_new = |file: FileId| Some(file) > last_known;
    for (file, what) in found.used.into_iter().filter(|(file, _)| is_new(*file)) {
        reader.log.note(reader.sources.name(file), true, what);
    }
    reader.log.comments.extend(found.comments.into_iter().filter(|comment| is_new(comment.file)));
    found.projects.pop()
}
