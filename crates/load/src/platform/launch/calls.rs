//! Finds the project that each `docker compose up` and `down` is for.

use crate::shared::compose::compose_calls::{ComposeCall, resolve_written_path};
use crate::shared::prelude::*;
use kraftlint_model::Platform;
use kraftlint_model::compose::launch::StartOptions;
use kraftlint_reading::compose;

/// An index for finding the Compose project that a command refers to. A project is identified by its first compose file.
#[derive(Default)]
pub(crate) struct LaunchedProjects {
    /// The first file of each project, by its path.
    by_file: HashMap<String, FileId>,
    /// The projects that Compose finds without `-f`, by the folder in which it finds them.
    by_folder: HashMap<String, FileId>,
}

/// A `docker compose up` or `down` for a known project.
pub(super) struct ProjectCall {
    /// The first compose file of the project.
    pub(super) first_file: FileId,
    pub(super) verb: ComposeVerb,
    /// The span of the verb.
    pub(super) place: Span,
    pub(super) options: StartOptions,
    /// The `options` in command-line form, such as `-p prod --env-file prod.env`.
    pub(super) options_text: String,
    pub(super) is_conditional: bool,
}

#[derive(PartialEq, Eq)]
pub(super) enum ComposeVerb {
    Up,
    Down,
}

impl LaunchedProjects {
    pub(crate) fn new(sources: &Sources, model: &Model) -> LaunchedProjects {
        let mut projects = LaunchedProjects::default();
        for project in
            model.deployments.iter().filter(|project| matches!(project.platform, Platform::Compose))
        {
            if let Some(first) = project.files.first() {
                projects.add(sources, project, *first);
            }
        }
        projects
    }

    /// Indexes `project` by its `first` file, and by the folder in which Compose finds it without `-f`, if there is one.
    fn add(&mut self, sources: &Sources, project: &Deployment, first: FileId) {
        let name = sources.name(first);
        self.by_file.insert(name.to_owned(), first);

        // The start folder of a host's project only identifies that host, and no command runs in it.
        if let (Some(start_folder), None) = (&project.start_folder, &project.host) {
            self.by_folder.insert(start_folder.clone(), first);
        } else if compose::is_default_file(path::file_name(name)) {
            self.by_folder.entry(path::parent(name).to_owned()).or_insert(first);
        }
    }

    /// Matches `call` with its project. Returns `None` if the project is not known, or the verb is neither `up` nor `down`.
    pub(super) fn project_call(&self, call: &ComposeCall) -> Option<ProjectCall> {
        let (first_file, folder) = self.locate(call)?;
        ProjectCall::new(call, first_file, folder)
    }

    /// Returns the first file of the project that `call` refers to, and the folder of the repository in which the call runs.
    pub(crate) fn locate<'c>(&self, call: &'c ComposeCall) -> Option<(FileId, &'c str)> {
        call.command
            .working_directories
            .iter()
            .find_map(|folder| Some((self.find_from_folder(folder, call)?, folder.as_str())))
    }

    /// Returns the first file of the project that `call` refers to if it runs in `folder`.
    fn find_from_folder(&self, folder: &str, call: &ComposeCall) -> Option<FileId> {
        let mut files = call.command.files.iter();
        let named = files.find_map(|file| self.by_file.get(&self.resolve_file_option(folder, file)));
        if named.is_some() || call.option_values("-f").next().is_some() {
            return named.copied();
        }
        let directory = call.option_values("--project-directory").last().unwrap_or_default();
        self.by_folder.get(&resolve_written_path(folder, directory)).copied()
    }

    /// Returns the path in the repository that `-f written` refers to.
    ///
    /// An absolute path such as `/srv/app/kafka/compose.yml` is taken for a copy of a known file with the same suffix, `kafka/compose.yml`.
    fn resolve_file_option(&self, folder: &str, written: &str) -> String {
        let suffixes = written.match_indices('/').filter_map(|(slash, _)| written.get(slash + 1..));
        if written.starts_with('/')
            && let Some(original) =
                suffixes.map(|suffix| path::join(folder, suffix)).find(|file| self.by_file.contains_key(file))
        {
            return original;
        }
        resolve_written_path(folder, written)
    }
}

impl ProjectCall {
    /// Returns `None` unless `call` is `up` or `down`. Its env files are resolved against `folder`.
    fn new(call: &ComposeCall, first_file: FileId, folder: &str) -> Option<ProjectCall> {
        let verb = match call.verb.as_str() {
            "up" => ComposeVerb::Up,
            "down" => ComposeVerb::Down,
            _ => return None,
        };
        let mut options = Vec::from_iter(call.project_name.iter().map(|name| format!("-p {name}")));
        options.extend(call.option_values("--env-file").map(|file| format!("--env-file {file}")));
        let env_files =
            call.option_values("--env-file").map(|file| resolve_written_path(folder, file)).collect();

        Some(ProjectCall {
            first_file,
            verb,
            place: call.environment.place,
            options: StartOptions { name: call.project_name.clone(), env_files },
            options_text: options.join(" "),
            is_conditional: call.environment.is_conditional,
        })
    }
}
