//! The one list of the commands that run Compose, and of those that run other scripts and targets.
//!
//! Starts, launches, project names, the rules about starts and the commands of a plan all read it.

use std::rc::Rc;

use crate::shared::shell::resolved::exports::{BYTES_OF_VARIABLE, ExportedVariables, VariableImport};
use crate::shared::shell::resolved::inherited::EnclosingFile;
use crate::shared::shell::resolved::variables::{CommandVariable, CommandVariables, VariableResolver};
use crate::shared::shell::resolved::{self, ResolvedCommand, ShellDirectory};
use crate::shared::shell::routines::{PROJECT_NAME, Routine, RoutinePurpose, ShellSession};
use crate::shared::shell::transfers::{self, FileTransfer};
use kraftlint_knowledge::script::{self, CommandInput, ShellWord};
use kraftlint_model::scripts::commands::CommandOrigin;
use kraftlint_reading::budget::Budget;
use kraftlint_reading::by_name;
use kraftlint_reading::compose::{self, CommandLine, StartEvidence};
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::{Sources, Span, path};
use kraftlint_reading::text::{HOLE, Holes as _, Text};

/// A routine, and what it does.
pub(crate) struct RoutineCalls {
    pub(crate) routine: Routine,
    /// In their order. For a target of make, its prerequisites come first.
    pub(crate) actions: Vec<RoutineAction>,
}

/// A command that may lead to Compose.
pub(crate) enum RoutineAction {
    Compose(Box<ComposeCall>),
    Run(CalledRoutine, PassedEnvironment),
}

impl RoutineAction {
    pub(crate) fn handover(&self) -> &PassedEnvironment {
        match self {
            RoutineAction::Compose(call) => &call.handover,
            RoutineAction::Run(_, handover) => handover,
        }
    }
}

/// A routine that another one runs.
#[derive(PartialEq, Eq, Hash)]
pub(crate) enum CalledRoutine {
    /// The target of make with this name.
    Target(String),
    /// The script with this path.
    Script(String),
}

/// What a command gives to the program that it starts.
#[derive(Clone)]
pub(crate) struct PassedEnvironment {
    /// For Compose, its verb.
    pub(crate) place: Span,
    /// The variables of its shell.
    pub(crate) exports: Rc<ExportedVariables>,
    /// The variables of make or a pipeline, unless `ssh` or `sudo` drops them.
    pub(crate) inherited: Rc<ExportedVariables>,
    pub(crate) is_conditional: bool,
}

impl PassedEnvironment {
    /// The value of `COMPOSE_PROJECT_NAME`.
    pub(crate) fn project_name(&self) -> Option<&Text> {
        let mut layers = [&self.exports, &self.inherited].into_iter();
        layers.find_map(|exports| Some(&exports.variables.get(PROJECT_NAME)?.last()?.value))
    }
}

/// One call of Compose, or of `docker stack deploy`.
pub(crate) struct ComposeCall {
    pub(crate) handover: PassedEnvironment,
    /// The whole command.
    pub(crate) span: Span,
    pub(crate) origin: CommandOrigin,
    /// See [`Routine::is_trial`].
    pub(crate) is_trial: bool,
    /// The function of the shell that it is in.
    pub(crate) function: Option<String>,
    /// `docker stack up` has the verb `deploy`.
    pub(crate) verb: Text,
    /// The words after the verb.
    pub(crate) arguments: Vec<ShellWord>,
    /// Its `-f`, `--project-directory` and `--env-file`, as they are written.
    pub(crate) options: Vec<(&'static str, String)>,
    /// `-p`, or `COMPOSE_PROJECT_NAME`. It may have holes.
    pub(crate) project_name: Option<String>,
    /// Its files, profiles and values, from its options and its variables.
    pub(crate) command: compose::ComposeCommand,
    pub(crate) variables: CommandVariables,
    pub(crate) folder: Rc<ShellDirectory>,
    /// It is written as `$(COMPOSE) up`, and that variable may have options, too.
    pub(crate) is_in_variable: bool,
}

impl ComposeCall {
    /// The values of one of its `options`.
    pub(crate) fn values(&self, option: &str) -> impl Iterator<Item = &str> {
        self.options.iter().filter(move |(name, _)| *name == option).map(|(_, value)| value.as_str())
    }

    pub(crate) fn is_stack(&self) -> bool {
        self.command.is_stack
    }

    /// Whether it gets the output of another command as a file, as in `-c <(docker compose config)`.
    pub(crate) fn has_process_substitution(&self, sources: &Sources) -> bool {
        sources.text(self.span).contains("<(")
    }

    /// Is it `up` or `docker stack deploy`?
    pub(crate) fn is_start(&self) -> bool {
        self.verb.as_str() == "up" || self.is_stack()
    }
}

impl RoutineCalls {
    /// Once the `budget` is used up, no further commands are listed.
    pub(crate) fn read(
        routine: &Routine,
        around: &EnclosingFile,
        loader: &VariableResolver<'_>,
        budget: &Budget,
    ) -> RoutineCalls {
        let mut search = ComposeCallFinder::new(routine, around, loader, budget);
        search.add_prerequisites();
        for shell in &routine.shells {
            for command in resolved::commands_as_called(shell, budget).take_while(|_| budget.spend(1)) {
                search.add(shell, &command);
            }
            // The next step may be for another host.
            if shell.is_remote {
                search.series.clear();
            }
        }
        RoutineCalls { routine: routine.clone(), actions: search.actions }
    }

    pub(crate) fn compose_calls(&self) -> impl Iterator<Item = &ComposeCall> {
        self.actions.iter().filter_map(|action| match action {
            RoutineAction::Compose(call) => Some(&**call),
            RoutineAction::Run(..) => None,
        })
    }

    /// Is what it starts meant to stay?
    pub(crate) fn is_lasting(&self) -> bool {
        self.routine.purpose != RoutinePurpose::Test
    }
}

/// Reads the commands of one routine, in their order.
pub(crate) struct ComposeCallFinder<'s, 'l> {
    sources: &'l Sources,
    routine: &'s Routine,
    around: &'s EnclosingFile,
    loader: &'s VariableResolver<'l>,
    budget: &'s Budget,
    actions: Vec<RoutineAction>,
    /// The first `up` for each project whose containers still run.
    series: HashMap<ProjectKey, Span>,
    /// For each folder on a host, the local one that is copied there.
    originals: HashMap<String, String>,
    /// An earlier command was `docker context use`.
    switches_context: bool,
    /// The file that the previous command printed.
    printed_file: Option<String>,
}

/// The name, the files, the folder and the hosts of a project, as a command has them.
type ProjectKey = (Option<String>, Vec<String>, String, Vec<String>);

impl<'s, 'l> ComposeCallFinder<'s, 'l> {
    pub(crate) fn new(
        routine: &'s Routine,
        around: &'s EnclosingFile,
        loader: &'s VariableResolver<'l>,
        budget: &'s Budget,
    ) -> Self {
        let (sources, (actions, series, originals)) = (loader.sources, Default::default());
        ComposeCallFinder {
            sources,
            routine,
            around,
            loader,
            budget,
            actions,
            series,
            originals,
            switches_context: false,
            printed_file: None,
        }
    }

    /// The actions of the next command.
    pub(crate) fn actions_of(
        &mut self,
        shell: &ShellSession,
        resolved: &ResolvedCommand<'_>,
    ) -> Vec<RoutineAction> {
        self.add(shell, resolved);
        std::mem::take(&mut self.actions)
    }

    /// make passes the variables of a target on to its prerequisites.
    fn add_prerequisites(&mut self) {
        for target in &self.routine.needs {
            let handover = self.handover(self.routine.place, Rc::default(), false);
            self.actions.push(RoutineAction::Run(CalledRoutine::Target(target.clone()), handover));
        }
    }

    fn add(&mut self, shell: &ShellSession, resolved: &ResolvedCommand<'_>) {
        // The command inside `sh -c` or `ssh` is in the list by itself.
        if resolved.command.delegates {
            return;
        }
        transfers::made_by(self.routine.file, resolved).into_iter().for_each(|copy| self.note_copy(copy));
        self.switches_context |= resolved.command.has_word("context") && resolved.command.has_word("use");
        if stops_containers(resolved) {
            self.series.clear();
        }
        let call = self.compose_call(shell, resolved);
        self.printed_file = self.file_printed_by(resolved);
        if let Some(mut call) = call {
            call.command.series = self.series_of(&call, resolved);
            return self.actions.push(RoutineAction::Compose(Box::new(call)));
        }

        let callees = self.callees(resolved);
        let Some(last) = resolved.command.words.last().filter(|_| !callees.is_empty()) else { return };
        // The other routine may stop containers.
        self.series.clear();
        let mut exports = resolved.exports();
        if matches!(callees.first(), Some(CalledRoutine::Target(_))) {
            Rc::make_mut(&mut exports).add_arguments(resolved.command);
        }
        let handover = self.handover(last.span, exports, resolved.is_conditional);
        self.actions.extend(callees.into_iter().map(|callee| RoutineAction::Run(callee, handover.clone())));
    }

    /// The file that a command prints with its structure unchanged, as `cat stack.yml` and `envsubst < stack.yml` do.
    fn file_printed_by(&self, resolved: &ResolvedCommand<'_>) -> Option<String> {
        match (resolved.bare.name(), resolved.bare.arguments) {
            ("cat", [file]) => Some(file.text.to_string()),
            ("cat", []) | ("envsubst", _) => self.input_file(resolved),
            _ => None,
        }
    }

    /// The file that a command gets on its standard input.
    fn input_file(&self, resolved: &ResolvedCommand<'_>) -> Option<String> {
        match resolved.command.input.as_ref()? {
            CommandInput::File(file) => Some(file.to_string()),
            CommandInput::Pipe => self.printed_file.clone(),
            CommandInput::Text(_) => None,
        }
    }

    fn note_copy(&mut self, FileTransfer { from, to, .. }: FileTransfer) {
        let name = path::file_name(&from);
        if compose::is_default_file(name) {
            let folder = if compose::is_default_file(path::file_name(&to)) { path::parent(&to) } else { &to };
            self.originals.insert(folder.to_owned(), path::parent(&from).to_owned());
        } else if !name.contains('.') {
            // A folder arrives by its name, or only with its content.
            self.originals.insert(path::child(&to, name), from.clone());
            self.originals.entry(to).or_insert(from);
        }
    }

    /// The folders of the repository that a command may run in, the likeliest first.
    pub(crate) fn folders(&self, resolved: &ResolvedCommand<'_>) -> Vec<String> {
        let file = self.sources.name(self.routine.file);
        let original = self.originals.get(&resolved.folder.path).filter(|from| !from.has_hole());
        let copied =
            original.map(|from| ShellDirectory::default().enter(from).candidates(file)).unwrap_or_default();
        [copied, resolved.folder.candidates(file)].concat()
    }

    /// The first of the `up`s whose containers run together with those of this call.
    fn series_of(&mut self, call: &ComposeCall, resolved: &ResolvedCommand<'_>) -> Option<Span> {
        let hosts = resolved.hosts();
        if !call.is_start() || resolved.is_conditional || hosts.iter().any(|host| host.has_hole()) {
            return None;
        }
        let key = (call.project_name.clone(), call.command.files.clone(), call.folder.path.clone(), hosts);
        let first = self.series.remove(&key).unwrap_or(call.handover.place);
        // In the foreground, the script only goes on once the containers have ended.
        if call.arguments.iter().any(|word| matches!(word.text.as_str(), "-d" | "--detach" | "--wait")) {
            self.series.insert(key, first);
        }
        Some(first)
    }

    fn handover(
        &self,
        place: Span,
        exports: Rc<ExportedVariables>,
        is_conditional: bool,
    ) -> PassedEnvironment {
        let inherited =
            if exports.is_cut_off { Rc::default() } else { self.around.exports_at(self.routine, place) };
        let handover = PassedEnvironment { place, exports, inherited, is_conditional };
        self.pay_for_copies(&handover);
        handover
    }

    /// Commands share their lists of variables, unless something between them changes one.
    fn pay_for_copies(&self, handover: &PassedEnvironment) {
        for list in [&handover.exports, &handover.inherited] {
            if self.loader.is_new(list) {
                self.budget.keep((list.variables.len() + list.loads.len()) * BYTES_OF_VARIABLE);
            }
        }
    }

    /// The variables that reach a call with this `line`.
    fn variables(
        &self,
        handover: &PassedEnvironment,
        line: &CommandLine<'_>,
        resolved: &ResolvedCommand<'_>,
    ) -> CommandVariables {
        let layers = [&*handover.inherited, &*handover.exports];
        let own_files = self.own_env_files(line, resolved);
        let is_own = |load: &VariableImport| {
            load.possible_paths(self.sources).first().is_some_and(|path| own_files.contains(path))
        };
        let mut variables = self.loader.variables(layers, &is_own);
        self.budget.spend(layers.iter().map(|exports| self.loader.count(exports)).sum());
        self.budget.keep(variables.by_name.len() * BYTES_OF_VARIABLE);

        if !handover.inherited.variables.is_empty() && !variables.by_name.is_empty() {
            let job = self.sources.text(self.routine.place);
            variables.doubt(|name, _| {
                !handover.exports.variables.contains_key(name) && is_set_by_step(&job, name)
            });
        }
        variables
    }

    /// The path of each env file that Compose reads by itself for this call, in the repository and on its host.
    fn own_env_files(&self, line: &CommandLine<'_>, resolved: &ResolvedCommand<'_>) -> Vec<String> {
        if line.values("--env-file").next().is_some() {
            return Vec::new();
        }
        let beside_file = line.files().next().map(path::parent);
        let directory = line.values("--project-directory").last().or(beside_file).unwrap_or_default();
        let in_repository =
            resolved.folder.candidates(self.sources.name(self.routine.file)).into_iter().next();
        let on_host = resolved::path_on_host(&resolved.folder.path, directory);
        let folders = in_repository.map(|folder| path_in(&folder, directory)).into_iter().chain([on_host]);
        folders.map(|folder| path::child(&folder, ".env")).collect()
    }

    /// The call, if the command runs Compose.
    pub(crate) fn compose_call(
        &mut self,
        shell: &ShellSession,
        resolved: &ResolvedCommand<'_>,
    ) -> Option<ComposeCall> {
        let mut words = resolved.bare.texts();
        let is_in_variable = self.runs_variable(resolved, "COMPOSE");
        if is_in_variable {
            *words.first_mut()? = "compose";
        }
        let is_message = matches!(resolved.bare.name(), "echo" | "printf");
        let line =
            CommandLine::of(&words).or_else(|| compose::stack_deploy_line(&words).filter(|_| !is_message))?;
        let (verb, arguments) = resolved.bare.arguments.get(line.verb - 1..)?.split_first()?;

        let handover = self.handover(verb.span, resolved.exports(), resolved.is_conditional);
        let variables = self.variables(&handover, &line, resolved);
        let file = self.sources.name(self.routine.file);
        let mut command = compose::ComposeCommand::new(&line, &words, self.basis(&line, is_in_variable));
        (command.file, command.routine) = (file.to_owned(), self.routine.name.clone());
        (command.place, command.folders) = (Some(verb.span), self.folders(resolved));
        if let Some(input) = self.input_file(resolved).filter(|_| command.is_stack) {
            command.read_from_input(&input);
        }
        // `-c <(envsubst < stack.yml)`
        if let ([only], Some(printed)) = (command.files.as_mut_slice(), &self.printed_file)
            && command.is_stack
            && self.sources.text(resolved.command.span).contains("<(")
        {
            only.clone_from(printed);
        }
        add_variables(&mut command, &variables, resolved.command.span);
        // A function of this name may add files.
        command.has_unread_source |= shell.defines(resolved.bare.name());
        command.is_remote = self.may_be_remote(shell, resolved, &variables);
        command.hosts = resolved.hosts();
        command.is_in_test = self.routine.purpose == RoutinePurpose::Test;

        Some(ComposeCall {
            span: resolved.command.span,
            origin: shell.origin,
            is_trial: self.routine.is_trial(self.sources),
            function: script::function_of(resolved.command).map(str::to_owned),
            verb: if command.is_stack { Text::decoded("deploy", verb.span) } else { verb.text.clone() },
            arguments: arguments.to_vec(),
            options: options_of(&line),
            project_name: project_name(&line, &handover, is_in_variable),
            folder: Rc::clone(&resolved.folder),
            handover,
            command,
            variables,
            is_in_variable,
        })
    }

    /// Whether a call of Compose may act on another machine than the one of a developer.
    fn may_be_remote(
        &self,
        shell: &ShellSession,
        resolved: &ResolvedCommand<'_>,
        variables: &CommandVariables,
    ) -> bool {
        let is_socket = |host: &str| host.starts_with("unix:");
        shell.is_remote
            || self.runs_on_server(shell)
            || !resolved.hosts().iter().all(|host| is_socket(host))
            || variables.by_name.contains_key("DOCKER_CONTEXT")
            || variables.by_name.get("DOCKER_HOST").is_some_and(|host| !host.known().is_some_and(is_socket))
            || self.switches_context
    }

    /// Whether a unit, a playbook or a pipeline leaves containers behind on the machine that runs it.
    fn runs_on_server(&self, shell: &ShellSession) -> bool {
        let file = path::file_name(self.sources.name(self.routine.file));
        matches!(shell.origin, CommandOrigin::Job | CommandOrigin::Task | CommandOrigin::Unit)
            && self.routine.purpose != RoutinePurpose::Test
            && !file.to_ascii_lowercase().starts_with("taskfile")
    }

    fn basis(&self, line: &CommandLine<'_>, is_in_variable: bool) -> StartEvidence {
        match self.routine.purpose {
            RoutinePurpose::Test => StartEvidence::Mentioned,
            // The variable may have further files.
            _ if is_in_variable && line.files().next().is_none() => StartEvidence::Mentioned,
            _ if is_in_variable => StartEvidence::Described,
            _ => StartEvidence::Command,
        }
    }

    fn callees(&self, resolved: &ResolvedCommand<'_>) -> Vec<CalledRoutine> {
        let command = resolved.command;
        if command.program() == "make" || self.runs_variable(resolved, "MAKE") {
            // That would be another makefile.
            if command.has_word("-C") || command.has_word("-f") || !resolved.folder.way.is_empty() {
                return Vec::new();
            }
            return command.texts().skip(1).map(|target| CalledRoutine::Target(target.to_owned())).collect();
        }

        // A plain name is a program in the PATH.
        let is_file = |word: &&str| *word != command.program() || word.contains('.');
        let Some(script) = script::called_script(command).map(Text::as_str).filter(is_file) else {
            return Vec::new();
        };
        let folders = resolved.folder.candidates(self.sources.name(self.routine.file));
        let mut paths = folders.iter().map(|folder| path_in(folder, script));
        Vec::from_iter(paths.find(|path| self.is_script(path)).map(CalledRoutine::Script))
    }

    fn is_script(&self, path: &str) -> bool {
        self.sources.find(path).is_some_and(|file| by_name::is_shell(self.sources.file(file)))
    }

    /// Is the program an unknown variable whose name has this `part`?
    fn runs_variable(&self, resolved: &ResolvedCommand<'_>, part: &str) -> bool {
        let Some(first) = resolved.bare.program else { return false };
        first.text.slice().is_all_hole() && self.sources.text(first.span).to_ascii_uppercase().contains(part)
    }
}

fn stops_containers(resolved: &ResolvedCommand<'_>) -> bool {
    resolved.bare.arguments.iter().any(|word| matches!(word.text.as_str(), "down" | "kill" | "rm" | "stop"))
}

/// Whether a step of this job on GitHub may give the variable another value for the later steps.
fn is_set_by_step(job: &str, name: &str) -> bool {
    job.contains("GITHUB_ENV") && job.contains(&format!("{name}="))
}

fn options_of(line: &CommandLine<'_>) -> Vec<(&'static str, String)> {
    let mut options = Vec::from_iter(line.files().map(|file| ("-f", file.to_owned())));
    for option in ["--project-directory", "--env-file"] {
        options.extend(line.values(option).map(|value| (option, value.to_owned())));
    }
    options
}

fn project_name(
    line: &CommandLine<'_>,
    handover: &PassedEnvironment,
    is_in_variable: bool,
) -> Option<String> {
    if let Some(name) = line.values("-p").chain(line.values("--project-name")).last() {
        return Some(name.to_owned());
    }
    if is_in_variable {
        return Some(HOLE.to_string());
    }
    handover.project_name().map(Text::to_string)
}

/// Gives `command`, which is written at `span`, the values that are known.
fn add_variables(command: &mut compose::ComposeCommand, variables: &CommandVariables, span: Span) {
    command.has_unread_source = variables.unread.is_some();
    command.has_open_variables = variables.unread.is_some()
        || variables.absent.is_some()
        || variables.by_name.values().any(|value| matches!(value, CommandVariable::MayBeLoaded(_)));
    for (key, value) in &variables.by_name {
        match value {
            CommandVariable::Written { name, value, .. } if value.known().is_some() => {
                command.set(key, value.as_str());
                command.variables.push((name.clone(), value.clone()));
            }
            // The known part of a path right before the command still says something about its files.
            CommandVariable::Written { name, value, .. } if span.contains(name.span()) => {
                command.set(key, value.as_str())
            }
            CommandVariable::Loaded(assignment) => {
                command.set(key, &assignment.value);
                command.assignments.push(assignment.clone());
            }
            _ => command.has_unread_source |= key == "COMPOSE_FILE",
        }
    }
}

/// The path that `written` leads to. An unknown start is usually the folder of the script or of the repository.
pub(crate) fn path_in(folder: &str, written: &str) -> String {
    match written.strip_prefix(HOLE) {
        Some(rest) if rest.is_empty() || rest.starts_with('/') => {
            path::join(folder, rest.trim_start_matches('/'))
        }
        _ => path::join(folder, written),
    }
}
