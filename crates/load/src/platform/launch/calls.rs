//! Finds the project that each `docker compose up` and `down` is for.

use crate::shared::compose::compose_calls::{ComposeCall, path_in};
use crate::shared::prelude::*;
use kraftlint_model::Platform;
use kraftlint_model::compose::launch::StartOptions;
use kraftlint_reading::compose;

/// A project is known by its first file.
#[derive(Default)]
pub(crate) struct LaunchedProjects {
    by_file: HashMap<String, FileId>,
    /// Those that Compose finds by itself.
    by_folder: HashMap<String, FileId>,
}

/// One call of Compose, for one project.
pub(super) struct ProjectCall {
    pub(super) project: FileId,
    pub(super) verb: ComposeVerb,
    /// The verb.
    pub(super) place: Span,
    pub(super) options: StartOptions,
    /// These options, as the command has them.
    pub(super) written: String,
    pub(super) is_conditional: bool,
}

#[derive(PartialEq, Eq)]
pub(super) enum ComposeVerb {
    Up,
    Down,
}

impl LaunchedProjects {
    pub(crate) fn of(sources: &Sources, model: &Model) -> LaunchedProjects {
        let mut projects = LaunchedProjects::default();
        for project in model.deployments.iter().filter(|one| matches!(one.platform, Platform::Compose)) {
            project.files.first().into_iter().for_each(|first| projects.add(sources, project, *first));
        }
        projects
    }

    fn add(&mut self, sources: &Sources, project: &Deployment, first: FileId) {
        let name = sources.name(first);
        self.by_file.insert(name.to_owned(), first);

        if let (Some(home), None) = (&project.home, &project.host) {
            self.by_folder.insert(home.clone(), first);
        } else if compose::is_default_file(path::file_name(name)) {
            self.by_folder.entry(path::parent(name).to_owned()).or_insert(first);
        }
    }

    /// The call for the project in whose folder it runs, or whose files it names.
    pub(super) fn call(&self, call: &ComposeCall) -> Option<ProjectCall> {
        let (project, folder) = self.locate(call)?;
        ProjectCall::new(call, project, folder)
    }

    /// The first file of the project of a call, and the folder of the repository in which the call runs.
    pub(crate) fn locate<'c>(&self, call: &'c ComposeCall) -> Option<(FileId, &'c str)> {
        call.command.folders.iter().find_map(|folder| Some((self.find(folder, call)?, folder.as_str())))
    }

    fn find(&self, folder: &str, call: &ComposeCall) -> Option<FileId> {
        let mut files = call.command.files.iter();
        let named = files.find_map(|file| self.by_file.get(&self.file_in(folder, file)));
        if named.is_some() || call.values("-f").next().is_some() {
            return named.copied();
        }
        let directory = call.values("--project-directory").last().unwrap_or_default();
        self.by_folder.get(&path_in(folder, directory)).copied()
    }

    /// The path that `-f` leads to. A file on a server is a copy of the one whose path ends in the same way.
    fn file_in(&self, folder: &str, written: &str) -> String {
        let ends = written.match_indices('/').filter_map(|(at, _)| written.get(at + 1..));
        if written.starts_with('/')
            && let Some(known) =
                ends.map(|end| path::join(folder, end)).find(|file| self.by_file.contains_key(file))
        {
            return known;
        }
        path_in(folder, written)
    }
}

impl ProjectCall {
    /// `None` unless it is `up` or `down`. It runs in `folder`.
    fn new(call: &ComposeCall, project: FileId, folder: &str) -> Option<ProjectCall> {
        let verb = match call.verb.as_str() {
            "up" => ComposeVerb::Up,
            "down" => ComposeVerb::Down,
            _ => return None,
        };
        let mut written = Vec::from_iter(call.project_name.iter().map(|name| format!("-p {name}")));
        written.extend(call.values("--env-file").map(|file| format!("--env-file {file}")));
        let env_files = call.values("--env-file").map(|file| path_in(folder, file)).collect();

        Some(ProjectCall {
            project,
            verb,
            place: call.handover.place,
            options: StartOptions { name: call.project_name.clone(), env_files },
            written: written.join(" "),
            is_conditional: call.handover.is_conditional,
        })
    }
}
