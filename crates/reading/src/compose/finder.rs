//! Loads Compose projects with shared caches, and turns `-f` paths or `COMPOSE_FILE` into the files of a project.

use std::rc::Rc;

use super::file_cache::ComposeFileCache;
use super::load::{LoadedProject, load};
use super::options::{Options, ProjectSpec, ProjectView};
use super::project_env_files::{self, ProjectVariables};
use super::start::{ComposeStart, StartEvidence};
use crate::hash::HashSet;
use crate::source::{FileId, Files, Sources, path};

/// Loads projects, and caches the files and variables that they share.
pub(super) struct ProjectFinder<'a> {
    pub(super) file_cache: ComposeFileCache<'a>,
    pub(super) files: &'a dyn Files,
    pub(super) options: &'a Options,
    view: ProjectView,
    /// The compose files that the user or a `.env` names.
    pub(super) named_files: HashSet<FileId>,
    /// The variables that were read last. The projects of a folder are loaded one after another, and usually share them.
    cached_variables: Option<(VariableSource, Rc<ProjectVariables>)>,
    /// The candidates that are not used as compose files, each with the reason.
    pub(super) skipped: Vec<(FileId, String)>,
}

/// The inputs that determine the variables of a project.
enum VariableSource {
    /// The project has no env file, so its variables do not depend on its folder.
    NoEnvFile,
    EnvFiles {
        project_folder: String,
        start_folder: Option<String>,
        env_files: Vec<String>,
    },
}

impl VariableSource {
    /// Returns `true` if the project in `spec` gets its variables from this source.
    fn applies_to(&self, spec: &ProjectSpec, has_env_file: bool) -> bool {
        match self {
            VariableSource::NoEnvFile => !has_env_file,
            VariableSource::EnvFiles { project_folder, start_folder, env_files } => {
                has_env_file
                    && *project_folder == spec.folder
                    && *start_folder == spec.start_folder
                    && *env_files == spec.env_files
            }
        }
    }
}

impl<'a> ProjectFinder<'a> {
    pub(super) fn new(
        files: &'a dyn Files,
        sources: &'a mut Sources,
        options: &'a Options,
        view: ProjectView,
    ) -> ProjectFinder<'a> {
        ProjectFinder {
            file_cache: ComposeFileCache::new(files, sources, &options.run.env_examples, view),
            files,
            options,
            view,
            named_files: HashSet::default(),
            cached_variables: None,
            skipped: Vec::new(),
        }
    }

    pub(super) fn load(&mut self, spec: &ProjectSpec) -> LoadedProject {
        let variables = self.project_variables(spec);
        load(&mut self.file_cache, self.options, self.view, spec, &variables)
    }

    /// Loads a project whose files the user or a `.env` names, and records that it is started with these files.
    pub(super) fn load_chosen(&mut self, spec: &ProjectSpec, evidence: StartEvidence) -> LoadedProject {
        let mut loaded = self.load(spec);
        loaded.starts.all.push(ComposeStart {
            env_files: spec.env_files.clone(),
            profiles: spec.profiles.clone(),
            ..ComposeStart::from_project(&loaded.project, evidence)
        });
        loaded
    }

    /// Returns the variables of a project, reusing those of the previous project if they have the same source.
    fn project_variables(&mut self, spec: &ProjectSpec) -> Rc<ProjectVariables> {
        let depends_on_command =
            !spec.shell_variables.is_empty() || !spec.unknown_variables.is_empty() || spec.skips_dotenv;
        if depends_on_command {
            return self.read_project_variables(spec);
        }

        let has_env_file = self.may_have_env_file(spec);
        if let Some((source, variables)) = &self.cached_variables
            && source.applies_to(spec, has_env_file)
        {
            return Rc::clone(variables);
        }

        let variables = self.read_project_variables(spec);
        let source = if has_env_file {
            VariableSource::EnvFiles {
                project_folder: spec.folder.clone(),
                start_folder: spec.start_folder.clone(),
                env_files: spec.env_files.clone(),
            }
        } else {
            VariableSource::NoEnvFile
        };
        self.cached_variables = Some((source, Rc::clone(&variables)));
        variables
    }

    fn read_project_variables(&mut self, spec: &ProjectSpec) -> Rc<ProjectVariables> {
        Rc::new(project_env_files::read_project_variables(
            &mut self.file_cache,
            self.options,
            self.view,
            spec,
        ))
    }

    /// Returns `true` if the project may get variables from a `.env`, from an example of one, or from `--env-file`.
    fn may_have_env_file(&self, spec: &ProjectSpec) -> bool {
        spec.start_folder.is_some()
            || !spec.env_files.is_empty()
            || !self.files.lacks(&spec.folder, &[".env"])
            || self.options.run.env_examples.contains_key(&path::child(&spec.folder, ".env"))
    }

    /// Opens the compose files at `paths`, and returns the specification of a project in the folder of the first one.
    pub(super) fn spec_from_paths(
        &mut self,
        paths: &[String],
        env_files: &[String],
        profiles: &[String],
    ) -> ProjectSpec {
        let mut spec = ProjectSpec {
            env_files: env_files.to_vec(),
            profiles: profiles.to_vec(),
            ..ProjectSpec::default()
        };
        for (index, written) in paths.iter().enumerate() {
            let normalised = path::normalise(written);
            if index == 0 {
                spec.folder = path::parent(&normalised).to_owned();
            }
            match self.file_cache.open(&normalised) {
                Ok(file) => spec.files.push(file),
                Err(reason) => spec.unreadable_files.push((normalised, reason)),
            }
        }
        spec
    }

    /// Returns the paths in `COMPOSE_FILE`, if `--env` or the `.env` in `folder` sets that variable.
    pub(super) fn compose_file_paths_in_folder(&mut self, folder: &str) -> Option<Vec<String>> {
        self.compose_file_paths(&ProjectSpec { folder: folder.to_owned(), ..ProjectSpec::default() })
    }

    /// Returns the paths in `COMPOSE_FILE`, if the variables of the project in `spec` include it.
    pub(super) fn compose_file_paths(&mut self, spec: &ProjectSpec) -> Option<Vec<String>> {
        let project_variables = self.project_variables(spec);
        let variables = &project_variables.variables;
        let list = variables.known_value("COMPOSE_FILE")?;

        // To Compose, an empty path means the folder itself, which it rejects. For the rules, empty paths are ignored.
        let is_lenient = self.view == ProjectView::Rules;
        if is_lenient && list.is_empty() {
            return None;
        }

        let separator = match variables.known_value("COMPOSE_PATH_SEPARATOR") {
            Some(separator) if !separator.is_empty() => separator,
            // `a.yml;b.yml` is written for Windows.
            _ if is_lenient && list.contains(';') => ";",
            _ => ":",
        };
        let paths = list.split(separator).filter(|written| !is_lenient || !written.is_empty());
        Some(paths.map(|written| path::join(&spec.folder, written)).collect())
    }
}
