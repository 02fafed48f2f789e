//! Turns a `docker compose` command, as it is written, into starts whose files exist in the repository.
//!
//! A *start* is one way to run a project: the files, env files and variables of a `docker compose up`.

mod file_index;
mod variables;

use super::{ComposeStart, StartEvidence};
use crate::by_name::COMPOSE_FILES;
use crate::compose::commands::{ComposeCommand, StartConventions};
use crate::compose::finder::ProjectFinder;
use crate::compose::load::LoadedProject;
use crate::compose::options::ProjectSpec;
use crate::compose::recognise::OVERRIDE_FILES;
use crate::hash::{HashMap, HashSet};
use crate::source::{FileId, Kind, Sources, path};
use crate::text::{HOLE, Holes as _};
use file_index::{ComposeFileIndex, LocatedFile};
use variables::StartVariableFilter;

/// Resolves the paths in commands against the files of the repository.
pub(super) struct CommandFileResolver<'r, 'f> {
    finder: &'r mut ProjectFinder<'f>,
    index: ComposeFileIndex<'f>,
    variables: StartVariableFilter,
    /// The start that a command without `-f` gets in each folder whose `.env` sets `COMPOSE_FILE`.
    dotenv_starts: HashMap<String, ComposeStart>,
    /// The folders below which a command without `-f` may get its files from another script, as through `COMPOSE_FILE`.
    folders_with_file_selection: HashSet<String>,
}

impl<'r, 'f> CommandFileResolver<'r, 'f> {
    pub(super) fn new(
        finder: &'r mut ProjectFinder<'f>,
        stacks: &[LoadedProject],
        conventions: &StartConventions,
    ) -> CommandFileResolver<'r, 'f> {
        let index = ComposeFileIndex::new(finder.files, finder.file_cache.sources, stacks);
        let mut dotenv_starts = HashMap::default();
        for start in stacks.iter().flat_map(|stack| &stack.starts.all) {
            if let Some(working_directory) = &start.working_directory {
                dotenv_starts.insert(working_directory.clone(), start.clone());
            }
        }
        CommandFileResolver {
            variables: StartVariableFilter::new(&conventions.commands),
            folders_with_file_selection: index
                .nearest_folders_with_compose_files(&conventions.files_selecting_compose_files),
            finder,
            index,
            dotenv_starts,
        }
    }

    /// Returns the starts of a command: none if its files are not found, and several if a path with a variable matches several files.
    pub(super) fn resolve(&mut self, command: &ComposeCommand) -> Vec<ComposeStart> {
        let mut command = command.clone();
        for written in
            command.files.iter_mut().chain(&mut command.env_files).chain(&mut command.project_directory)
        {
            // A variable at the start of a path, as in `$ROOT/compose.yml`, usually holds a folder.
            if let Some(rest) = written.strip_prefix(HOLE).and_then(|rest| rest.strip_prefix('/')) {
                *written = rest.to_owned();
            }
        }
        // A project directory that is unknown or absolute cannot be found in the repository.
        command.project_directory.take_if(|written| written.has_hole() || written.starts_with(['/', '~']));
        if !self.finder.options.env_files.is_empty() {
            // The user's env files replace those of the command, and those that its shell loads.
            command.env_files.clear();
            command.assignments.retain(|assignment| assignment.file == command.file);
        }

        let commands = self.index.expand_patterns(command);
        commands.iter().filter_map(|command| self.resolve_expanded(command)).collect()
    }

    /// Returns the start of a command whose patterns have been expanded, or `None` if its files are not found.
    fn resolve_expanded(&mut self, command: &ComposeCommand) -> Option<ComposeStart> {
        let mut start = match command.files.first() {
            Some(first) => self.start_with_named_files(command, first)?,
            None => command
                .working_directories
                .iter()
                .find_map(|folder| self.start_with_default_files(command, folder))?,
        };
        copy_command_details(command, &mut start);

        // A missing env file may choose other compose files, or complete a single one.
        let lacks_all_env_files = start.env_files.is_empty() && !command.env_files.is_empty();
        start.evidence = if lacks_all_env_files && command.files.len() < 2 {
            StartEvidence::Mentioned
        } else {
            command.evidence
        };
        start.skips_dotenv = self.skips_dotenv(command, &start);
        start.variables = self.variables.used_by(command, &start, self.finder, &self.index);
        start.unknown_variables = command
            .unknown_variables
            .iter()
            .filter(|name| variables::affects_start(name, &start, self.finder))
            .cloned()
            .collect();
        start.may_lack_files = self.may_lack_files(command, &start);
        Some(start)
    }

    /// Returns `true` if the command names no files, and something that was not read may choose them.
    fn may_lack_files(&mut self, command: &ComposeCommand, start: &ComposeStart) -> bool {
        let may_have_file_selection = path::upwards(&start.folder)
            .chain([""])
            .any(|folder| self.folders_with_file_selection.contains(folder));
        // A `COMPOSE_FILE` in the command's own env file settles what another file might have chosen.
        let is_selected_elsewhere = may_have_file_selection
            && self.files_listed_in_env_files(&start.folder, &start.env_files).is_none();

        command.files.is_empty()
            && start.working_directory.is_none()
            && (command.has_unread_source || is_selected_elsewhere || start.missing_env_file().is_some())
    }

    /// Returns `true` for a parsed `docker stack deploy` whose project directory has a `.env` that nothing loads.
    fn skips_dotenv(&self, command: &ComposeCommand, start: &ComposeStart) -> bool {
        let is_parsed_stack_deploy = command.is_stack && command.verb_span.is_some();
        if !is_parsed_stack_deploy || command.has_open_variables || command.may_load_dotenv {
            return false;
        }
        let dotenv = path::child(&start.folder, ".env");
        command.assignments.iter().all(|assignment| assignment.file != dotenv)
            && self.finder.files.kind(&dotenv) == Kind::File
    }

    /// Returns the folder, files and env files of a command that names its compose files, beginning with `first`.
    fn start_with_named_files(&self, command: &ComposeCommand, first: &str) -> Option<ComposeStart> {
        let has_all_files =
            |folder: &&String| command.files.iter().all(|written| self.find_in(folder, written).is_some());
        let LocatedFile { file: base, working_directory } =
            match command.working_directories.iter().find(has_all_files) {
                Some(folder) => {
                    LocatedFile { file: self.find_in(folder, first)?, working_directory: folder.clone() }
                }
                None => self.locate(command, first)?,
            };

        let mut files = vec![base];
        for written in command.files.iter().skip(1) {
            let file = match self.find_in(&working_directory, written) {
                Some(file) => file,
                None => self.locate(command, written)?.file,
            };
            files.push(file);
        }
        files.dedup();

        let folder = match &command.project_directory {
            Some(written) => path::join(&working_directory, written),
            None => path::parent(self.sources().name(base)).to_owned(),
        };
        Some(ComposeStart { folder, files, ..self.start_with_env_files(command, &working_directory) })
    }

    /// Returns the folder, files and env files that Compose finds by itself when it runs in `working_directory`.
    fn start_with_default_files(
        &mut self,
        command: &ComposeCommand,
        working_directory: &str,
    ) -> Option<ComposeStart> {
        let start = self.start_with_env_files(command, working_directory);
        let folder = path::join(working_directory, command.project_directory.as_deref().unwrap_or_default());
        // Without `--env-file`, Compose reads the folder's `.env`, whose `COMPOSE_FILE` then names the files.
        if start.env_files.is_empty()
            && let Some(dotenv_start) = self.dotenv_starts.get(&folder)
        {
            return Some(dotenv_start.clone());
        }

        let listed = self.files_listed_in_env_files(&folder, &start.env_files);
        let sources = self.sources();
        let mut files = Vec::new();
        if let Some(listed) = listed {
            for file in &listed {
                files.push(sources.find(file)?);
            }
        } else {
            let first_existing =
                |names: [&str; 4]| names.iter().find_map(|name| sources.find(&path::child(&folder, name)));
            files.push(first_existing(COMPOSE_FILES)?);
            files.extend(first_existing(OVERRIDE_FILES));
        }

        let folder = path::parent(sources.name(*files.first()?)).to_owned();
        Some(ComposeStart { folder, files, ..start })
    }

    /// Returns a start that has nothing but the env files of `command`.
    fn start_with_env_files(&self, command: &ComposeCommand, working_directory: &str) -> ComposeStart {
        let named_env_files =
            Vec::from_iter(command.env_files.iter().map(|file| path::join(working_directory, file)));
        let mut env_files = named_env_files.clone();
        env_files.retain(|file| self.finder.files.kind(file) == Kind::File);
        ComposeStart { env_files, named_env_files, ..ComposeStart::default() }
    }

    /// Returns the files in `COMPOSE_FILE`, if one of the `env_files` sets it.
    fn files_listed_in_env_files(&mut self, folder: &str, env_files: &[String]) -> Option<Vec<String>> {
        let mut contents = env_files.iter().filter_map(|file| self.finder.files.content(file).ok());
        if !contents.any(|content| content.as_str().contains("COMPOSE_FILE")) {
            return None;
        }
        let spec = ProjectSpec {
            folder: folder.to_owned(),
            env_files: env_files.to_vec(),
            ..ProjectSpec::default()
        };
        self.finder.compose_file_paths(&spec)
    }

    /// Finds the file that a path in `command` refers to, trying each folder in which the command may run.
    fn locate(&self, command: &ComposeCommand, written: &str) -> Option<LocatedFile> {
        let in_any_folder = |relative: &str| {
            command.working_directories.iter().find_map(|folder| {
                Some(LocatedFile { file: self.find_in(folder, relative)?, working_directory: folder.clone() })
            })
        };
        if written.starts_with(['/', '~']) {
            // `/opt/app/compose.yml` on a server is taken to be a copy of `app/compose.yml` or `compose.yml`.
            return written
                .match_indices('/')
                .find_map(|(slash, _)| in_any_folder(written.get(slash + 1..)?));
        }
        // The script may change to a folder further down before it runs the command.
        in_any_folder(written).or_else(|| {
            self.index.find_unique_below(
                path::parent(&command.file),
                &path::normalise(written),
                self.sources(),
            )
        })
    }

    fn find_in(&self, folder: &str, relative: &str) -> Option<FileId> {
        self.sources().find(&path::join(folder, relative))
    }

    fn sources(&self) -> &Sources {
        self.finder.file_cache.sources
    }
}

/// Copies the facts about a command that do not depend on its files.
fn copy_command_details(command: &ComposeCommand, start: &mut ComposeStart) {
    start.routine = Some((command.file.clone(), command.routine.clone()));
    start.verb_span = command.verb_span;
    start.series_start = command.series;
    start.created_containers = command.created_containers;
    start.profiles.clone_from(&command.profiles);
    start.services.clone_from(&command.services);
    start.hosts.clone_from(&command.hosts);
    start.is_stack_deploy = command.is_stack;
    start.is_remote = command.is_remote;
    start.is_in_test = command.is_in_test;
    start.is_in_prose = command.is_in_prose;
    start.may_have_unread_variables = command.has_open_variables;
}
