//! Finds the files that a command names. An unknown part of a path matches the files that exist.

use std::cell::OnceCell;

use super::{ComposeStart, StartEvidence};
use crate::budget::Budget;
use crate::by_name::{self, COMPOSE_FILES};
use crate::compose::commands::{ComposeCommand, PlainAssignment, StartConventions, with_holes};
use crate::compose::finder::ProjectFinder;
use crate::compose::load::LoadedProject;
use crate::compose::options::ProjectSpec;
use crate::compose::recognise::OVERRIDE;
use crate::compose::start::stage_in;
use crate::hash::{HashMap, HashSet};
use crate::sort::distinct;
use crate::source::{FileId, Kind, Sources, Span, path};
use crate::text::{HOLE, Holes as _, Text, fits};

pub(super) struct CommandFileResolver<'r, 'f> {
    finder: &'r mut ProjectFinder<'f>,
    /// What Compose reads in each folder without `-f`.
    defaults: HashMap<String, ComposeStart>,
    /// The compose files by their names, without folders.
    by_name: HashMap<String, Vec<FileId>>,
    paths: Vec<String>,
    env_files: OnceCell<Vec<String>>,
    /// Each variable that a command sets, with its value.
    given: HashSet<(String, String)>,
    /// The folders below which something chooses the files for commands that name none.
    chosen: HashSet<String>,
    budget: Budget,
}

impl<'r, 'f> CommandFileResolver<'r, 'f> {
    pub(super) fn new(
        finder: &'r mut ProjectFinder<'f>,
        stacks: &[LoadedProject],
        habits: &StartConventions,
    ) -> CommandFileResolver<'r, 'f> {
        let sources = &*finder.store.sources;
        let mut by_name: HashMap<String, Vec<FileId>> = HashMap::default();
        let mut paths = Vec::new();
        for file in distinct(stacks.iter().flat_map(|stack| &stack.project.files)) {
            by_name.entry(path::file_name(sources.name(*file)).to_owned()).or_default().push(*file);
            paths.push(sources.name(*file).to_owned());
        }

        let mut defaults = HashMap::default();
        for start in stacks.iter().flat_map(|stack| &stack.starts.all) {
            defaults.extend(start.home.clone().map(|home| (home, start.clone())));
        }
        CommandFileResolver {
            given: given_values(&habits.commands),
            chosen: chosen_folders(&habits.choosers, &paths),
            finder,
            defaults,
            by_name,
            paths,
            env_files: OnceCell::new(),
            budget: Budget::for_guesses(),
        }
    }

    pub(super) fn starts(&mut self, command: &ComposeCommand) -> Vec<ComposeStart> {
        let mut command = command.clone();
        for written in
            command.files.iter_mut().chain(&mut command.env_files).chain(&mut command.project_directory)
        {
            // A variable at the start of a path usually holds a folder.
            if let Some(rest) = written.strip_prefix(HOLE).and_then(|rest| rest.strip_prefix('/')) {
                *written = rest.to_owned();
            }
        }
        command.project_directory.take_if(|written| written.has_hole() || written.starts_with(['/', '~']));
        if !self.finder.options.env_files.is_empty() {
            // The user's env files also stand for those that the shell loads.
            command.env_files.clear();
            command.assignments.retain(|assignment| assignment.file == command.file);
        }
        self.filled_in(command).iter().filter_map(|command| self.start(command)).collect()
    }

    /// The command once for each file that fits its first path with a variable.
    fn filled_in(&self, command: ComposeCommand) -> Vec<ComposeCommand> {
        let has_hole = |written: &&String| written.has_hole();
        let (pattern, among) =
            match (command.files.iter().find(has_hole), command.env_files.iter().find(has_hole)) {
                (Some(pattern), _) => (pattern, &self.paths),
                (None, Some(pattern)) => (pattern, self.env_files.get_or_init(|| self.list_env_files())),
                (None, None) => return vec![command],
            };

        let mut all = Vec::new();
        for (file, value) in self.matches(&command, pattern, among) {
            let mut one = command.clone();
            for written in one.files.iter_mut().chain(&mut one.env_files) {
                *written = if written == pattern { file.clone() } else { written.replace(HOLE, &value) };
            }
            if one.basis == StartEvidence::Command {
                one.basis = StartEvidence::Described;
            }
            all.push(one);
        }
        if all.is_empty() { vec![command] } else { all }
    }

    fn list_env_files(&self) -> Vec<String> {
        let files = self.finder.files;
        let mut names = files.listed(&|name| name.contains("env") || !name.contains('.'));
        names
            .retain(|name| by_name::is_env_file(name) && !by_name::is_spare(name) && !files.is_ignored(name));
        names
    }

    /// Each path as the command would have it, and what stands for the variable in it.
    fn matches(&self, command: &ComposeCommand, pattern: &str, among: &[String]) -> Vec<(String, String)> {
        let (Some((start, _)), Some((_, end))) = (pattern.split_once(HOLE), pattern.rsplit_once(HOLE)) else {
            return Vec::new();
        };
        if start.is_empty() && end.is_empty() {
            return Vec::new();
        }

        for folder in command.folders.iter().take_while(|_| self.budget.spend(among.len())) {
            let whole = path::join(folder, pattern);
            let lead = whole.split(HOLE).next().unwrap_or_default();
            let mut found = Vec::new();
            for file in among.iter().filter(|file| fits(&whole, file)) {
                let Some(value) = file.strip_prefix(lead).and_then(|rest| rest.strip_suffix(end)) else {
                    continue;
                };
                let written = format!("{start}{value}{end}");
                let is_as_deep = file.matches('/').count() == whole.matches('/').count();
                if is_as_deep
                    && !command.files.contains(&written)
                    && !OVERRIDE.contains(&path::file_name(file))
                {
                    found.push((written, value.to_owned()));
                }
            }
            // Beside `prod` and `staging`, `monitoring` is hardly meant.
            if found.iter().any(|(_, value)| stage_in(value).is_some()) {
                found.retain(|(_, value)| stage_in(value).is_some());
            }
            if !found.is_empty() {
                return found;
            }
        }
        Vec::new()
    }

    fn start(&mut self, command: &ComposeCommand) -> Option<ComposeStart> {
        let mut start = match command.files.first() {
            Some(first) => self.with_files(command, first)?,
            None => command.folders.iter().find_map(|folder| self.without_files(command, folder))?,
        };
        // The missing file may choose other compose files, or complete these.
        let is_unseen = start.env_files.is_empty() && !command.env_files.is_empty();
        start.basis =
            if is_unseen && command.files.len() < 2 { StartEvidence::Mentioned } else { command.basis };
        (start.is_stack, start.is_remote) = (command.is_stack, command.is_remote);
        start.hosts.clone_from(&command.hosts);
        (start.is_in_test, start.is_in_prose) = (command.is_in_test, command.is_in_prose);
        start.skips_dotenv = self.skips_dotenv(command, &start);
        start.variables = self.variables(command, &start);
        start.unknown_variables =
            command.unknown_variables.iter().filter(|name| self.is_used(name, &start)).cloned().collect();
        start.profiles.clone_from(&command.profiles);
        (start.routine, start.place) = (Some((command.file.clone(), command.routine.clone())), command.place);
        start.services.clone_from(&command.services);
        (start.series, start.creates) = (command.series, command.creates);
        start.has_open_variables = command.has_open_variables;
        // The list in its own env file settles what another file might have chosen.
        let is_chosen_elsewhere =
            path::upwards(&start.folder).chain([""]).any(|folder| self.chosen.contains(folder))
                && self.listed_files(&start.folder, &start.env_files).is_none();
        start.may_lack_files = command.files.is_empty()
            && start.home.is_none()
            && (command.has_unread_source || is_chosen_elsewhere || start.missing_env_file().is_some());
        Some(start)
    }

    /// Whether it is a parsed `docker stack deploy`, and nothing loads the `.env` beside its files.
    fn skips_dotenv(&self, command: &ComposeCommand, start: &ComposeStart) -> bool {
        if !command.is_stack
            || command.place.is_none()
            || command.has_open_variables
            || command.may_load_dotenv
        {
            return false;
        }
        let dotenv = path::child(&start.folder, ".env");
        command.assignments.iter().all(|loaded| loaded.file != dotenv)
            && self.finder.files.kind(&dotenv) == Kind::File
    }

    fn with_files(&self, command: &ComposeCommand, first: &str) -> Option<ComposeStart> {
        let find = |from: &str, written: &str| self.sources().find(&path::join(from, written));
        let has_all = |from: &&String| command.files.iter().all(|written| find(from, written).is_some());
        let (base, from) = match command.folders.iter().find(has_all) {
            Some(from) => (find(from, first)?, from.clone()),
            None => self.locate(command, first)?,
        };

        let mut files = vec![base];
        for written in command.files.iter().skip(1) {
            files.push(find(&from, written).or_else(|| Some(self.locate(command, written)?.0))?);
        }
        files.dedup();
        let directory = command.project_directory.as_ref().map(|written| path::join(&from, written));
        let folder = directory.unwrap_or_else(|| path::parent(self.sources().name(base)).to_owned());
        Some(ComposeStart { folder, files, ..self.with_env_files(&from, command) })
    }

    /// What Compose finds by itself when it runs in `from`.
    fn without_files(&mut self, command: &ComposeCommand, from: &str) -> Option<ComposeStart> {
        let start = self.with_env_files(from, command);
        let env_files = &start.env_files;
        let folder = &path::join(from, command.project_directory.as_deref().unwrap_or_default());
        if env_files.is_empty()
            && let Some(start) = self.defaults.get(folder)
        {
            return Some(start.clone());
        }

        let listed = self.listed_files(folder, env_files);
        let sources = self.sources();
        let find = |names: [&str; 4]| names.iter().find_map(|name| sources.find(&path::child(folder, name)));
        let files: Vec<FileId> = match listed {
            Some(listed) => listed.iter().map(|file| sources.find(file)).collect::<Option<_>>()?,
            None => [find(COMPOSE_FILES)?].into_iter().chain(find(OVERRIDE)).collect(),
        };
        let folder = path::parent(sources.name(*files.first()?)).to_owned();
        Some(ComposeStart { folder, files, ..start })
    }

    /// The files in `COMPOSE_FILE`, if one of the `env_files` sets it.
    fn listed_files(&mut self, folder: &str, env_files: &[String]) -> Option<Vec<String>> {
        let mut contents = env_files.iter().filter_map(|file| self.finder.files.content(file).ok());
        if !contents.any(|content| content.as_str().contains("COMPOSE_FILE")) {
            return None;
        }
        let spec = ProjectSpec {
            folder: folder.to_owned(),
            env_files: env_files.to_vec(),
            ..ProjectSpec::default()
        };
        self.finder.compose_file_of(&spec)
    }

    /// A start that only has the env files of a command which runs in `folder`.
    fn with_env_files(&self, folder: &str, command: &ComposeCommand) -> ComposeStart {
        let named_env_files = Vec::from_iter(command.env_files.iter().map(|file| path::join(folder, file)));
        let mut env_files = named_env_files.clone();
        env_files.retain(|file| self.finder.files.kind(file) == Kind::File);
        ComposeStart { env_files, named_env_files, ..ComposeStart::default() }
    }

    /// The file, and the folder from which its path starts.
    fn locate(&self, command: &ComposeCommand, written: &str) -> Option<(FileId, String)> {
        let sources = self.sources();
        let in_folders = |file: &str| {
            command
                .folders
                .iter()
                .find_map(|from| Some((sources.find(&path::join(from, file))?, from.clone())))
        };
        if written.starts_with(['/', '~']) {
            // A file on a server is a copy of the one whose path ends in the same way.
            return written.match_indices('/').find_map(|(at, _)| in_folders(written.get(at + 1..)?));
        }
        in_folders(written)
            .or_else(|| self.only_below(path::parent(&command.file), &path::normalise(written)))
    }

    /// The command may change to a folder further down first.
    fn only_below(&self, top: &str, written: &str) -> Option<(FileId, String)> {
        let namesakes =
            self.by_name.get(path::file_name(written)).filter(|all| self.budget.spend(all.len()))?;
        let mut fitting = namesakes.iter().filter_map(|file| {
            let from = self.sources().name(*file).strip_suffix(written)?.strip_suffix('/')?;
            path::is_below(from, top).then(|| (*file, from.to_owned()))
        });
        fitting.next().filter(|_| fitting.next().is_none())
    }

    /// The variables of a command that its files use, unless the user gives them.
    fn variables(&mut self, command: &ComposeCommand, start: &ComposeStart) -> Vec<(Text, Text)> {
        let mut used = command.variables.clone();
        used.retain(|(name, _)| self.is_used(name.as_str(), start));
        for assignment in &command.assignments {
            // make passes on the quotes that Compose would remove, and its value wins.
            let is_new =
                !is_read_by_compose(&assignment.file, start) || assignment.value.starts_with(['"', '\'']);
            if is_new && self.is_used(&assignment.name, start) {
                used.extend(self.open(assignment));
            }
        }
        // Each env file is then checked as a host or a stage. A script for one stage keeps its own value.
        used.retain(|(name, value)| {
            let is_for_stage = command.basis == StartEvidence::Command && by_name::is_stage(value.as_str());
            is_for_stage || !self.hides_env_files(name.as_str(), start)
        });
        used
    }

    /// Does a service choose its env file with this variable, and does no command give the value for one of these files?
    fn hides_env_files(&self, name: &str, start: &ComposeStart) -> bool {
        let texts = start.files.iter().map(|file| self.sources().file(*file).bytes());
        let texts =
            Vec::from_iter(texts.filter(|text| has_word(text, "env_file")).map(String::from_utf8_lossy));
        let words =
            texts.iter().flat_map(|text| text.split(|c: char| c.is_whitespace() || "\"'[],".contains(c)));
        let written = words.filter(|word| word.contains('$') && has_word(word.as_bytes(), name));
        let patterns = distinct(written.map(|word| path::join(&start.folder, &with_holes(word))));
        patterns.iter().any(|pattern| self.fits_without_command(pattern, name))
    }

    fn fits_without_command(&self, pattern: &str, name: &str) -> bool {
        let Some((lead, end)) = pattern.split_once(HOLE).filter(|_| by_name::is_env_file(pattern)) else {
            return false;
        };
        let files = self.env_files.get_or_init(|| self.list_env_files());
        let mut values = files.iter().filter_map(|file| file.strip_prefix(lead)?.strip_suffix(end));
        self.budget.spend(files.len())
            && values.any(|value| !self.given.contains(&(name.to_owned(), value.to_owned())))
    }

    fn is_used(&self, name: &str, start: &ComposeStart) -> bool {
        !name.starts_with("COMPOSE_")
            && start.files.iter().any(|file| has_word(self.sources().file(*file).bytes(), name))
            && self.finder.options.env.iter().all(|(given, _)| given != name)
    }

    /// The name and the value of an assignment, at their places in its file.
    fn open(
        &mut self,
        PlainAssignment { file, name, value, places }: &PlainAssignment,
    ) -> Option<(Text, Text)> {
        let file = self.finder.store.open(file).ok()?;
        let [of_name, of_value] = match places {
            Some(places) => places.clone(),
            None => {
                let bytes = self.sources().file(file).bytes();
                let start = memchr::memmem::find(bytes, format!("{name}={value}").as_bytes())?;
                let sign = start + name.len();
                [start..sign, sign + 1..sign + 1 + value.len()]
            }
        };
        Some((Text::decoded(name, Span::new(file, of_name)), Text::decoded(value, Span::new(file, of_value))))
    }

    fn sources(&self) -> &Sources {
        self.finder.store.sources
    }
}

fn given_values(commands: &[ComposeCommand]) -> HashSet<(String, String)> {
    let mut given = HashSet::default();
    for command in commands {
        given.extend(command.variables.iter().map(|(name, value)| (name.to_string(), value.to_string())));
        given.extend(command.assignments.iter().map(|one| (one.name.clone(), one.value.clone())));
    }
    given
}

/// For each of the `choosers`, the nearest folder above it that has compose files below it.
fn chosen_folders(choosers: &[String], compose_files: &[String]) -> HashSet<String> {
    if choosers.is_empty() {
        return HashSet::default();
    }
    let with_files: HashSet<&str> = compose_files.iter().flat_map(|file| path::folders_above(file)).collect();
    let nearest =
        choosers.iter().filter_map(|file| path::folders_above(file).find(|one| with_files.contains(one)));
    nearest.map(str::to_owned).collect()
}

/// Is it an env file of the start? Then loading it into the shell changes nothing.
fn is_read_by_compose(file: &str, start: &ComposeStart) -> bool {
    if !start.env_files.is_empty() {
        return start.env_files.iter().any(|own| own == file);
    }
    start.home.iter().chain([&start.folder]).any(|folder| path::child(folder, ".env") == file)
}

/// Is `name` in the text, and not only as a part of a longer name?
fn has_word(text: &[u8], name: &str) -> bool {
    let is_in_name =
        |byte: Option<&u8>| byte.is_some_and(|byte| byte.is_ascii_alphanumeric() || *byte == b'_');
    memchr::memmem::find_iter(text, name)
        .any(|at| !is_in_name(text.get(at.wrapping_sub(1))) && !is_in_name(text.get(at + name.len())))
}
