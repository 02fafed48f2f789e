//! Finds `docker compose up` and `down` in a routine, and the project that each is for.

use std::rc::Rc;

use super::exports::{Export, Exports, Shells, WRAPPERS};
use crate::shared::prelude::*;
use crate::shared::routines::{Purpose, Routine, Shell, assigned_name};
use model::launch::StartOptions;
use reading::compose::{self, Basis, CommandLine};
use reading::text::{HOLE, Holes as _};

/// A project is known by its first file.
#[derive(Default)]
pub(super) struct Projects {
    by_file: HashMap<String, FileId>,
    /// Those that Compose finds by itself.
    by_folder: HashMap<String, FileId>,
}

/// One call of Compose.
pub(crate) struct Call {
    pub(super) project: FileId,
    pub(super) verb: Verb,
    /// The word to point at.
    pub(super) place: Span,
    pub(super) options: StartOptions,
    /// These options, as the command has them.
    pub(super) written: String,
    pub(super) is_conditional: bool,
}

#[derive(PartialEq, Eq)]
pub(super) enum Verb {
    Up,
    Down,
    /// `down -v`, for these services or else for all.
    RemoveVolumes(Vec<String>),
}

/// What a routine does.
pub(crate) enum Action {
    Call(Call),
    /// It runs the target of make with this name.
    Make(String),
    /// It runs the script with this path.
    Script(String),
}

/// A command that hands its variables to Compose, or to other routines.
pub(crate) struct Handover {
    /// For Compose, its verb.
    pub(crate) place: Span,
    pub(crate) compose: Option<compose::Command>,
    pub(crate) others: Vec<Action>,
    pub(crate) exports: Rc<Exports>,
    /// Where it may run, the likeliest first.
    pub(crate) folders: Vec<String>,
}

impl Projects {
    pub(super) fn add(&mut self, sources: &Sources, project: &Deployment, first: FileId) {
        let name = sources.name(first);
        self.by_file.insert(name.to_owned(), first);

        if let (Some(home), None) = (&project.home, &project.host) {
            self.by_folder.insert(home.clone(), first);
        } else if compose::is_default_file(path::file_name(name)) {
            self.by_folder.entry(project.folder.clone()).or_insert(first);
        }
    }

    /// The project of a command that runs in `folder`.
    fn find(&self, folder: &str, line: &CommandLine<'_>) -> Option<FileId> {
        if line.files().next().is_none() {
            return self.by_folder.get(folder).copied();
        }
        line.files().find_map(|file| self.by_file.get(&self.file_in(folder, file))).copied()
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

pub(super) fn actions(sources: &Sources, projects: &Projects, routine: &Routine) -> Vec<Action> {
    let mut actions = Vec::from_iter(routine.needs.iter().cloned().map(Action::Make));
    for shell in &routine.shells {
        let mut state = State::new(sources, routine, shell);
        for command in shell.commands() {
            let is_conditional = command.is_conditional || shell.is_optional;
            state.follow(command);
            match state.call(projects, command, is_conditional) {
                Some(call) => actions.push(Action::Call(call)),
                None if is_conditional => {}
                None => actions.extend(state.other_routines(command)),
            }
        }
    }
    actions
}

/// The calls of Compose as they are written, with the variables that each gets.
pub(super) fn commands(sources: &Sources, routine: &Routine) -> Vec<compose::Command> {
    let mut found = Vec::new();
    for shell in &routine.shells {
        let mut state = State::new(sources, routine, shell);
        for command in shell.commands() {
            state.follow(command);
            state.shells.follow(command);
            found.extend(state.compose_command(routine, command));
        }
    }
    found
}

/// All commands of a routine that may lead to Compose, also those in branches.
pub(crate) fn handovers(sources: &Sources, routine: &Routine) -> Vec<Handover> {
    let mut found = Vec::new();
    for shell in &routine.shells {
        let mut state = State::new(sources, routine, shell);
        for command in shell.commands() {
            state.follow(command);
            state.shells.follow(command);
            found.extend(state.handover(routine, command));
        }
    }
    found
}

/// A shell while it runs.
struct State<'s> {
    sources: &'s Sources,
    file: &'s str,
    /// Where it has gone from the folder in which it began.
    folder: String,
    project_name: Option<String>,
    shells: Shells,
}

impl<'s> State<'s> {
    fn new(sources: &'s Sources, routine: &Routine, shell: &Shell) -> State<'s> {
        let (file, folder) = (sources.name(routine.file), path_in("", &shell.folder));
        State { sources, file, folder, project_name: shell.project_name.clone(), shells: Shells::default() }
    }

    fn handover(&self, routine: &Routine, command: &Command) -> Option<Handover> {
        let (compose, others) = (self.compose_command(routine, command), self.other_routines(command));
        if compose.is_none() && others.is_empty() {
            return None;
        }
        let mut exports = self.shells.exports_for(command);
        if matches!(others.first(), Some(Action::Make(_))) {
            Rc::make_mut(&mut exports).add_arguments(command);
        }
        let place =
            compose.as_ref().and_then(|call| call.place).or(command.words.last().map(|word| word.span))?;
        Some(Handover { place, compose, others, exports, folders: self.folders() })
    }

    fn compose_command(&self, routine: &Routine, command: &Command) -> Option<compose::Command> {
        let start = self.first_word(command).filter(|_| !command.delegates)?;
        let mut words = Vec::from_iter(command.texts().skip(start));
        let is_variable = self.runs_variable(command, "COMPOSE");
        if is_variable {
            *words.first_mut()? = "compose";
        }
        let line = CommandLine::of(&words).or_else(|| compose::stack_deploy_line(&words))?;

        let basis = match routine.purpose {
            Purpose::Test => Basis::Mentioned,
            // The variable may have further files.
            _ if is_variable && line.files().next().is_none() => Basis::Mentioned,
            _ if is_variable => Basis::Described,
            _ => Basis::Command,
        };
        let mut found = compose::Command::new(&line, &words, basis);
        (found.file, found.routine, found.folders) =
            (self.file.to_owned(), routine.name.clone(), self.folders());
        found.place = command.words.get(start + line.verb).map(|word| word.span);

        for Export { name, value, .. } in self.shells.exports_for(command).certain() {
            // The known part of a path right before the command still says something about its files.
            if value.known().is_some() || command.span.contains(name.span()) {
                found.set(name.as_str(), value.as_str());
            }
            found.variables.extend(value.known().map(|_| (name.clone(), value.clone())));
        }
        Some(found)
    }

    fn follow(&mut self, command: &Command) {
        match (command.program(), command.texts().last()) {
            ("cd" | "pushd", Some(folder)) if folder.starts_with(HOLE) => self.folder = path_in("", folder),
            ("cd" | "pushd", Some(folder)) => self.folder = path::join(&self.folder, folder),
            _ if command.is_export => self.project_name = assigned_name(command).or(self.project_name.take()),
            _ => {}
        }
    }

    /// Where it may be, the likeliest first. People run a script from its folder, or from one above it.
    fn folders(&self) -> Vec<String> {
        // A folder on a server is a copy of one in the repository, or of the whole.
        let is_on_server = self.folder.starts_with(['/', '~']);
        let ways =
            if is_on_server { vec![path::file_name(&self.folder), ""] } else { vec![self.folder.as_str()] };

        let mut folders = Vec::new();
        for way in ways {
            folders.extend(path::folders_above(self.file).map(|start| path::join(start, way)));
        }
        folders
    }

    fn call(&self, projects: &Projects, command: &Command, is_conditional: bool) -> Option<Call> {
        let start = self.first_word(command)?;
        let mut words = Vec::from_iter(command.texts().skip(start));

        // `$(COMPOSE) up`: the variable may have options, too.
        let is_variable = self.runs_variable(command, "COMPOSE");
        if is_variable {
            *words.first_mut()? = "compose";
        }
        // The command inside `sh -c` or `ssh` is in the list by itself.
        if command.delegates {
            return None;
        }

        let line = CommandLine::of(&words)?;
        let (verb, place) = verb(&words, line.verb)?;
        let (project, folder) =
            self.folders().into_iter().find_map(|folder| Some((projects.find(&folder, &line)?, folder)))?;

        let option = line.values("-p").chain(line.values("--project-name")).last();
        let name = match option {
            Some(name) => Some(name.to_owned()),
            None if is_variable => Some(HOLE.to_string()),
            None => assigned_name(command).or_else(|| self.project_name.clone()),
        };
        let mut written = Vec::from_iter(name.iter().map(|name| format!("-p {name}")));
        written.extend(line.values("--env-file").map(|file| format!("--env-file {file}")));
        let env_files = line.values("--env-file").map(|file| path_in(&folder, file)).collect();

        Some(Call {
            project,
            verb,
            place: command.words.get(start + place)?.span,
            options: StartOptions { name, env_files },
            written: written.join(" "),
            is_conditional,
        })
    }

    fn other_routines(&self, command: &Command) -> Vec<Action> {
        if command.program() == "make" || self.runs_variable(command, "MAKE") {
            // That would be another makefile.
            if command.has_word("-C") || command.has_word("-f") || !self.folder.is_empty() {
                return Vec::new();
            }
            return command.texts().skip(1).map(|target| Action::Make(target.to_owned())).collect();
        }

        // A plain name is a program in the PATH.
        let is_file = |word: &&str| *word != command.program() || word.contains('.');
        let Some(script) = script::called_script(command).map(Text::as_str).filter(is_file) else {
            return Vec::new();
        };
        let mut paths = self.folders().into_iter().map(|folder| path_in(&folder, script));
        let is_script = |file| by_name::is_shell(self.sources.file(file));
        Vec::from_iter(paths.find(|path| self.sources.find(path).is_some_and(is_script)).map(Action::Script))
    }

    /// Is the program an unknown variable whose name has this `part`?
    fn runs_variable(&self, command: &Command, part: &str) -> bool {
        let Some(first) = command.words.first() else { return false };
        first.text.slice().is_all_hole() && self.sources.text(first.span).to_ascii_uppercase().contains(part)
    }

    /// The position of the program, after one that only starts it.
    fn first_word(&self, command: &Command) -> Option<usize> {
        // What the parser leaves of `env $(cat prod.env) docker compose up`.
        let is_behind_variables = matches!(command.words.as_slice(), [first, second, ..]
            if first.text.slice().is_all_hole() && second.text.as_str() == "docker" && self.sources.text(first.span).contains(' '));
        if is_behind_variables || WRAPPERS.contains(&command.program()) {
            return command.texts().position(|word| word.ends_with("compose") || word == "stack");
        }
        Some(0)
    }
}

/// What the word at `at` and those after it do, and the position of the word that says so.
fn verb(words: &[&str], at: usize) -> Option<(Verb, usize)> {
    let rest = match words.get(at..)? {
        ["up", ..] => return Some((Verb::Up, at)),
        ["down", rest @ ..] => rest,
        _ => return None,
    };

    let (mut option, mut services) = (None, Vec::new());
    let mut rest = rest.iter().zip(at + 1..);
    while let Some((word, position)) = rest.next() {
        match *word {
            "-v" | "--volumes" | "--volumes=true" => option = Some(position),
            "-t" | "--timeout" | "--rmi" => _ = rest.next(),
            word if word.starts_with('-') || word.has_hole() => {}
            service => services.push(service.to_owned()),
        }
    }
    Some(option.map_or((Verb::Down, at), |position| (Verb::RemoveVolumes(services), position)))
}

/// An unknown start of a path is usually the folder of the script or of the repository.
fn path_in(folder: &str, written: &str) -> String {
    match written.strip_prefix(HOLE) {
        Some(rest) if rest.is_empty() || rest.starts_with('/') => {
            path::join(folder, rest.trim_start_matches('/'))
        }
        _ => path::join(folder, written),
    }
}
