//! The state while all projects are found, and how each of them is loaded.

use std::rc::Rc;

use super::file_cache::ComposeFileCache;
use super::load::{LoadedProject, load};
use super::options::{Options, ProjectSpec, ProjectView};
use super::project_env_files::{self, ProjectVariables};
use super::start::{ComposeStart, StartEvidence};
use crate::hash::HashSet;
use crate::source::{FileId, Files, Sources, path};

pub(super) struct ProjectFinder<'a> {
    pub(super) store: ComposeFileCache<'a>,
    pub(super) files: &'a dyn Files,
    pub(super) options: &'a Options,
    view: ProjectView,
    /// The files that the user or a `.env` names.
    pub(super) named: HashSet<FileId>,
    /// The last variables, and the place that they are for: the projects of a folder share them.
    variables: Option<(Option<Place>, Rc<ProjectVariables>)>,
    /// Candidates that are not compose files, and why, as a noun phrase.
    pub(super) skipped: Vec<(FileId, String)>,
}

/// Where the variables of a project come from: its folder, the folder where Compose is started, and the env
/// files. `None` if there is no `.env`.
type Place = (String, Option<String>, Vec<String>);

impl<'a> ProjectFinder<'a> {
    pub(super) fn new(
        files: &'a dyn Files,
        sources: &'a mut Sources,
        options: &'a Options,
        view: ProjectView,
    ) -> ProjectFinder<'a> {
        let store = ComposeFileCache::new(files, sources, view);

        ProjectFinder {
            store,
            files,
            options,
            view,
            named: HashSet::default(),
            variables: None,
            skipped: Vec::new(),
        }
    }

    pub(super) fn load(&mut self, spec: &ProjectSpec) -> LoadedProject {
        let given = self.variables(spec);
        load(&mut self.store, self.options, self.view, spec, &given)
    }

    /// Loads a project whose files the user or a `.env` names.
    pub(super) fn load_chosen(&mut self, spec: &ProjectSpec, basis: StartEvidence) -> LoadedProject {
        let mut loaded = self.load(spec);
        let (env_files, profiles) = (spec.env_files.clone(), spec.profiles.clone());
        loaded.starts.all.push(ComposeStart {
            env_files,
            profiles,
            ..ComposeStart::of(&loaded.project, basis)
        });
        loaded
    }

    /// The variables of a project.
    fn variables(&mut self, spec: &ProjectSpec) -> Rc<ProjectVariables> {
        if !spec.variables.is_empty() || !spec.unknown_variables.is_empty() || spec.skips_dotenv {
            return Rc::new(project_env_files::of_project(&mut self.store, self.options, self.view, spec));
        }
        let is_bare = spec.home.is_none()
            && spec.env_files.is_empty()
            && self.files.lacks(&spec.folder, &[".env"])
            && !self.options.run.dotenv_examples.contains_key(&spec.folder);
        if let Some((place, known)) = &self.variables {
            let is_same = place.as_ref().map_or(is_bare, |(folder, home, env_files)| {
                !is_bare && (folder, home, env_files) == (&spec.folder, &spec.home, &spec.env_files)
            });
            if is_same {
                return Rc::clone(known);
            }
        }
        let read = Rc::new(project_env_files::of_project(&mut self.store, self.options, self.view, spec));
        let place = (spec.folder.clone(), spec.home.clone(), spec.env_files.clone());
        self.variables = Some(((!is_bare).then_some(place), Rc::clone(&read)));
        read
    }

    /// A project made of files given by path.
    pub(super) fn named(
        &mut self,
        files: &[String],
        env_files: &[String],
        profiles: &[String],
    ) -> ProjectSpec {
        let mut spec = ProjectSpec {
            env_files: env_files.to_vec(),
            profiles: profiles.to_vec(),
            ..ProjectSpec::default()
        };
        for (i, file) in files.iter().enumerate() {
            let name = path::normalise(file);
            if i == 0 {
                spec.folder = path::parent(&name).to_owned();
            }
            match self.store.open(&name) {
                Ok(id) => spec.files.push(id),
                Err(reason) => spec.unreadable.push((name, reason)),
            }
        }
        spec
    }

    /// The files of `COMPOSE_FILE`, which `--env` or the folder's `.env` may set.
    pub(super) fn compose_file(&mut self, folder: &str) -> Option<Vec<String>> {
        self.compose_file_of(&ProjectSpec { folder: folder.to_owned(), ..ProjectSpec::default() })
    }

    /// The same with the env files of `spec`.
    pub(super) fn compose_file_of(&mut self, spec: &ProjectSpec) -> Option<Vec<String>> {
        let given = self.variables(spec);
        let variables = &given.variables;
        let separator = variables.known("COMPOSE_PATH_SEPARATOR").filter(|s| !s.is_empty());
        // An empty part means the folder itself, which Compose rejects. For the rules, it is ignored.
        let is_compose = self.view == ProjectView::Compose;
        let list = variables.known("COMPOSE_FILE").filter(|l| is_compose || !l.is_empty())?;
        // Windows has a different separator.
        let usual = if !is_compose && list.contains(';') { ";" } else { ":" };
        let separator = separator.unwrap_or(usual);
        let parts = list.split(separator).filter(|f| is_compose || !f.is_empty());
        Some(parts.map(|f| path::join(&spec.folder, f)).collect())
    }
}
