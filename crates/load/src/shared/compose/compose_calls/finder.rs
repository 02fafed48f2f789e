//! Goes through the commands of a routine in order, and recognises the calls of Compose and of other routines.

use std::rc::Rc;

use super::action::{CalledRoutine, RoutineAction};
use super::call::{ComposeCall, PassedEnvironment};
use super::callees::{called_routines, runs_unknown_variable};
use super::copied_folders::CopiedFolders;
use super::inputs;
use super::running_projects::{RunningProjects, may_stop_containers};
use crate::shared::shell::resolved::exports::{BYTES_PER_VARIABLE, ExportedVariables, VariableImport};
use crate::shared::shell::resolved::inherited::EnclosingFile;
use crate::shared::shell::resolved::variables::{CommandVariables, VariableResolver};
use crate::shared::shell::resolved::{self, ResolvedCommand, ShellDirectory};
use crate::shared::shell::routines::{Routine, RoutinePurpose, ShellSession};
use crate::shared::shell::transfers;
use kraftlint_knowledge::script::{self, CommandInput};
use kraftlint_model::scripts::commands::CommandOrigin;
use kraftlint_reading::budget::Budget;
use kraftlint_reading::compose::{self, CommandLine, ComposeCommand, StartEvidence};
use kraftlint_reading::source::{Sources, Span, path};
use kraftlint_reading::text::Text;

/// Finds the actions of one routine. Earlier commands affect later ones, so they must be passed in order.
pub(crate) struct ComposeCallFinder<'s, 'l> {
    sources: &'l Sources,
    routine: &'s Routine,
    enclosing_file: &'s EnclosingFile,
    resolver: &'s VariableResolver<'l>,
    budget: &'s Budget,
    actions: Vec<RoutineAction>,
    running_projects: RunningProjects,
    copied_folders: CopiedFolders,
    /// An earlier command was `docker context use`.
    has_switched_context: bool,
    /// The file that the previous command printed.
    printed_file: Option<String>,
}

impl<'s, 'l> ComposeCallFinder<'s, 'l> {
    pub(crate) fn new(
        routine: &'s Routine,
        enclosing_file: &'s EnclosingFile,
        resolver: &'s VariableResolver<'l>,
        budget: &'s Budget,
    ) -> Self {
        ComposeCallFinder {
            sources: resolver.sources,
            routine,
            enclosing_file,
            resolver,
            budget,
            actions: Vec::new(),
            running_projects: RunningProjects::default(),
            copied_folders: CopiedFolders::default(),
            has_switched_context: false,
            printed_file: None,
        }
    }

    /// Returns the actions of the whole routine, as far as the budget allows.
    pub(super) fn find_all(mut self) -> Vec<RoutineAction> {
        let (routine, budget) = (self.routine, self.budget);
        self.add_prerequisites();
        for shell in &routine.shells {
            for command in
                resolved::resolve_commands_with_callers(shell, budget).take_while(|_| budget.spend_steps(1))
            {
                self.add_command(shell, &command);
            }
            // The next step may be for another host.
            if shell.is_remote {
                self.running_projects.clear();
            }
        }
        self.actions
    }

    /// Processes the next command of the routine, and returns its actions.
    pub(crate) fn process_command(
        &mut self,
        shell: &ShellSession,
        resolved: &ResolvedCommand<'_>,
    ) -> Vec<RoutineAction> {
        self.add_command(shell, resolved);
        std::mem::take(&mut self.actions)
    }

    /// Adds a call for each prerequisite of a make target, because make passes the target's variables on to them.
    fn add_prerequisites(&mut self) {
        for target in &self.routine.prerequisites {
            let is_conditional = false;
            let environment = self.passed_environment(self.routine.place, Rc::default(), is_conditional);
            self.actions.push(RoutineAction::Run(CalledRoutine::Target(target.clone()), environment));
        }
    }

    /// Adds the actions of a command, and records the folders it copies, the file it prints, and its effect on the Docker context and
    /// on the running projects.
    fn add_command(&mut self, shell: &ShellSession, resolved: &ResolvedCommand<'_>) {
        // The command inside `sh -c` or `ssh` is listed separately.
        if resolved.command.only_starts_commands {
            return;
        }

        for transfer in transfers::find_in_command(self.routine.file, resolved) {
            self.copied_folders.record(transfer);
        }
        self.has_switched_context |= resolved.command.has_word("context") && resolved.command.has_word("use");
        if may_stop_containers(resolved) {
            self.running_projects.clear();
        }

        // The call must still see the file that the previous command printed.
        let call = self.compose_call(shell, resolved);
        self.printed_file = self.file_printed_by(resolved);
        match call {
            Some(mut call) => {
                call.command.series = self.running_projects.record(&call, resolved);
                self.actions.push(RoutineAction::Compose(Box::new(call)));
            }
            None => self.add_called_routines(resolved),
        }
    }

    /// Adds an action for each script or make target that a command runs. After such a call, no project is known to be running.
    fn add_called_routines(&mut self, resolved: &ResolvedCommand<'_>) {
        let callees = called_routines(self.sources, self.routine.file, resolved);
        let (Some(first_callee), Some(last_word)) = (callees.first(), resolved.command.words.last()) else {
            return;
        };
        // The called routine may stop containers.
        self.running_projects.clear();

        let mut exports = resolved.exports();
        // `make up TAG=1` passes `TAG` to the target.
        if matches!(first_callee, CalledRoutine::Target(_)) {
            Rc::make_mut(&mut exports).add_make_arguments(resolved.command);
        }
        let environment = self.passed_environment(last_word.span, exports, resolved.is_conditional);
        self.actions
            .extend(callees.into_iter().map(|callee| RoutineAction::Run(callee, environment.clone())));
    }

    /// Returns the call of Compose or `docker stack deploy` that a command makes, if any.
    pub(crate) fn compose_call(
        &mut self,
        shell: &ShellSession,
        resolved: &ResolvedCommand<'_>,
    ) -> Option<ComposeCall> {
        let mut words = resolved.unwrapped.texts();
        // `$COMPOSE up` is parsed like `compose up`.
        let is_called_through_variable = runs_unknown_variable(self.sources, resolved, "COMPOSE");
        if is_called_through_variable {
            *words.first_mut()? = "compose";
        }
        // `echo docker stack deploy …` only prints the command.
        let is_message = matches!(resolved.unwrapped.name(), "echo" | "printf");
        let line = CommandLine::parse(&words)
            .or_else(|| compose::parse_stack_deploy(&words).filter(|_| !is_message))?;
        // `line.verb_index` is an index into `words`, which also has the program.
        let (verb, arguments) = resolved.unwrapped.arguments.get(line.verb_index - 1..)?.split_first()?;

        let environment = self.passed_environment(verb.span, resolved.exports(), resolved.is_conditional);
        let variables = self.resolve_variables(&environment, &line, resolved);
        let mut command =
            ComposeCommand::new(&line, &words, self.start_evidence(&line, is_called_through_variable));
        command.verb_span = Some(verb.span);
        self.add_context(&mut command, shell, resolved, &variables);

        Some(ComposeCall {
            span: resolved.command.span,
            origin: shell.origin,
            is_trial: self.routine.is_trial(self.sources),
            function: script::function_of(resolved.command).map(str::to_owned),
            verb: if command.is_stack { Text::decoded("deploy", verb.span) } else { verb.text.clone() },
            arguments: arguments.to_vec(),
            options: inputs::path_options(&line),
            project_name: inputs::project_name(&line, &environment, is_called_through_variable),
            folder: Rc::clone(&resolved.folder),
            environment,
            command,
            variables,
            is_called_through_variable,
        })
    }

    /// Adds to `command` what its own words do not show: its routine, where it runs, its piped input and its variables.
    fn add_context(
        &self,
        command: &mut ComposeCommand,
        shell: &ShellSession,
        resolved: &ResolvedCommand<'_>,
        variables: &CommandVariables,
    ) {
        command.file = self.routine_path().to_owned();
        command.routine = self.routine.name.clone();
        command.working_directories = self.candidate_folders(resolved);
        if command.is_stack {
            self.resolve_piped_stack_file(command, resolved);
        }

        inputs::add_variables(command, variables, resolved.command.span);
        // A shell function with the name of the program may add further files.
        command.has_unread_source |= shell.defines_function(resolved.unwrapped.name());
        command.is_remote = self.may_be_remote(shell, resolved, variables);
        command.hosts = resolved.hosts();
        command.is_in_test = self.routine.purpose == RoutinePurpose::Test;
    }

    /// Finds the stack file in `cat stack.yml | docker stack deploy -c -` and in `docker stack deploy -c <(envsubst < stack.yml)`.
    fn resolve_piped_stack_file(&self, command: &mut ComposeCommand, resolved: &ResolvedCommand<'_>) {
        if let Some(input) = self.input_file(resolved) {
            command.replace_stdin_with(&input);
        }
        if let ([only_file], Some(printed_file)) = (command.files.as_mut_slice(), &self.printed_file)
            && self.sources.text(resolved.command.span).contains("<(")
        {
            only_file.clone_from(printed_file);
        }
    }

    /// Returns the file that a command prints with its structure unchanged, as `cat stack.yml` and `envsubst < stack.yml` do.
    fn file_printed_by(&self, resolved: &ResolvedCommand<'_>) -> Option<String> {
        match (resolved.unwrapped.name(), resolved.unwrapped.arguments) {
            ("cat", [file]) => Some(file.text.to_string()),
            ("cat", []) | ("envsubst", _) => self.input_file(resolved),
            _ => None,
        }
    }

    /// Returns the file that a command reads from its standard input.
    fn input_file(&self, resolved: &ResolvedCommand<'_>) -> Option<String> {
        match resolved.command.input.as_ref()? {
            CommandInput::File(file) => Some(file.to_string()),
            CommandInput::Pipe => self.printed_file.clone(),
            CommandInput::Text(_) => None,
        }
    }

    /// Returns the folders of the repository that a command may run in, with the most likely one first.
    pub(crate) fn candidate_folders(&self, resolved: &ResolvedCommand<'_>) -> Vec<String> {
        let file = self.routine_path();
        let copied_from = match self.copied_folders.source_of(&resolved.folder.path) {
            Some(source) => ShellDirectory::default().enter(source).candidate_folders(file),
            None => Vec::new(),
        };
        [copied_from, resolved.folder.candidate_folders(file)].concat()
    }

    /// Builds the environment of the command at `place`, and charges its memory to the budget.
    fn passed_environment(
        &self,
        place: Span,
        exports: Rc<ExportedVariables>,
        is_conditional: bool,
    ) -> PassedEnvironment {
        let inherited = if exports.is_environment_cleared {
            Rc::default()
        } else {
            self.enclosing_file.exports_at(self.routine, place)
        };

        // Commands share a list of variables until something changes it, so each list is only charged once.
        for list in [&exports, &inherited] {
            if self.resolver.register_exports(list) {
                self.budget.spend_bytes((list.variables.len() + list.loads.len()) * BYTES_PER_VARIABLE);
            }
        }
        PassedEnvironment { place, exports, inherited, is_conditional }
    }

    /// Returns the variables that reach a call of Compose, and charges the work to the budget.
    fn resolve_variables(
        &self,
        environment: &PassedEnvironment,
        line: &CommandLine<'_>,
        resolved: &ResolvedCommand<'_>,
    ) -> CommandVariables {
        let layers = [&*environment.inherited, &*environment.exports];
        let default_env_files = inputs::default_env_files(line, self.routine_path(), &resolved.folder);
        let is_default_env_file = |import: &VariableImport| {
            import.possible_paths(self.sources).first().is_some_and(|path| default_env_files.contains(path))
        };
        let mut variables = self.resolver.resolve(layers, &is_default_env_file);
        self.budget.spend_steps(layers.iter().map(|exports| self.resolver.resolution_cost(exports)).sum());
        self.budget.spend_bytes(variables.by_name.len() * BYTES_PER_VARIABLE);

        // Another step of the job may replace an inherited value.
        if !environment.inherited.variables.is_empty() && !variables.by_name.is_empty() {
            let job = self.sources.text(self.routine.place);
            variables.mark_uncertain(|name, _| {
                !environment.exports.variables.contains_key(name)
                    && inputs::may_be_set_by_github_step(&job, name)
            });
        }
        variables
    }

    /// Returns `true` if a call of Compose may act on a machine other than the developer's own.
    fn may_be_remote(
        &self,
        shell: &ShellSession,
        resolved: &ResolvedCommand<'_>,
        variables: &CommandVariables,
    ) -> bool {
        // A host such as `unix:///var/run/docker.sock` is on the same machine.
        let is_socket = |host: &str| host.starts_with("unix:");
        if shell.is_remote
            || self.runs_on_server(shell)
            || !resolved.hosts().iter().all(|host| is_socket(host))
        {
            return true;
        }

        // These variables may also come from a pipeline, a makefile or a loaded file, which `hosts` does not cover.
        let docker_host = variables.by_name.get("DOCKER_HOST");
        let may_have_remote_host = docker_host.is_some_and(|host| !host.known_value().is_some_and(is_socket));
        may_have_remote_host || variables.by_name.contains_key("DOCKER_CONTEXT") || self.has_switched_context
    }

    /// Returns `true` if the routine is a unit, playbook or pipeline that leaves containers running on the machine that executes it.
    ///
    /// Tests are excluded, and so are Taskfiles, which developers run on their own machines.
    fn runs_on_server(&self, shell: &ShellSession) -> bool {
        let file = path::file_name(self.routine_path());
        matches!(shell.origin, CommandOrigin::Job | CommandOrigin::Task | CommandOrigin::Unit)
            && self.routine.purpose != RoutinePurpose::Test
            && !file.to_ascii_lowercase().starts_with("taskfile")
    }

    /// Returns how strongly a call shows that its files are really started together.
    fn start_evidence(&self, line: &CommandLine<'_>, is_called_through_variable: bool) -> StartEvidence {
        match self.routine.purpose {
            RoutinePurpose::Test => StartEvidence::Mentioned,
            // The variable in `$(COMPOSE) up` may contain further `-f` options.
            _ if is_called_through_variable && line.files().next().is_none() => StartEvidence::Mentioned,
            _ if is_called_through_variable => StartEvidence::Described,
            _ => StartEvidence::Command,
        }
    }

    fn routine_path(&self) -> &'l str {
        self.sources.name(self.routine.file)
    }
}
