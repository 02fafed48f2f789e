//! Works out the [effects](StepEffect) of a single command, on a host or inside a container, and which container it enters.

use super::context::DeployContext;
use super::folders::{CommandContainer, RemovedFolder};
use super::host_path::HostPath;
use super::step::{ComposeTarget, LocatedEffect, RoutineCall, StartEffect, StepEffect};
use super::{calls, claims, compose, docker, topics};
use crate::platform::kubernetes::commands::DeployToolCall;
use crate::shared::compose::compose_calls::{ComposeCallFinder, RoutineAction};
use crate::shared::prelude::*;
use crate::shared::shell::resolved::{ResolvedCommand, resolve_shell_path};
use crate::shared::shell::routines::ShellSession;
use kraftlint_knowledge::script::harm;

/// What a command on a host does.
#[derive(Default)]
pub(super) struct CommandOutcome {
    pub(super) effects: Vec<LocatedEffect>,
    pub(super) target: ComposeTarget,
    /// The container in which the command runs further commands.
    pub(super) entered_container: Option<EnteredContainer>,
}

/// A container that `docker exec`, `docker run` or `kubectl exec` has entered.
pub(super) struct EnteredContainer {
    pub(super) container: CommandContainer,
    /// The number of [`Command::hosts`] of the command that enters the container.
    pub(super) outer_host_count: usize,
    /// The hosts that lead to the container, including one that Docker's options or variables name.
    pub(super) hosts: Vec<String>,
    pub(super) target: ComposeTarget,
}

/// Reads the effects of the commands in one routine.
pub(super) struct EffectReader<'r, 'c> {
    pub(super) cx: &'r DeployContext<'c>,
    pub(super) compose_finder: ComposeCallFinder<'r, 'c>,
    /// The file of the routine.
    pub(super) file: FileId,
    /// The folder of the repository in which the routine begins, if that is known.
    pub(super) start_folder: Option<&'r str>,
}

impl EffectReader<'_, '_> {
    /// Reads a command that runs outside any container.
    pub(super) fn read_on_host(
        &mut self,
        shell: &ShellSession,
        resolved: &ResolvedCommand<'_>,
        earlier_commands: &[&Command],
    ) -> CommandOutcome {
        let (cx, command) = (self.cx, resolved.command);
        let mut outcome = CommandOutcome::default();
        if let Some(start) = self.start_effect(resolved) {
            outcome.effects.push((start, command.span));
        }
        // The command that `ssh` or `docker exec` runs is listed after it, and is read separately.
        if command.only_starts_commands {
            outcome.entered_container = self.entered_container(shell, resolved);
            return outcome;
        }

        for action in self.compose_finder.process_command(shell, resolved) {
            match action {
                RoutineAction::Compose(call) => {
                    outcome.target = compose::compose_target(cx, &call);
                    outcome.effects = compose::compose_effects(cx, &call, resolved.unwrapped.arguments);
                    return outcome;
                }
                RoutineAction::Run(callee, environment) => {
                    outcome.target.project_name = environment.project_name().map(Text::to_string);
                    let folders = self.compose_finder.candidate_folders(resolved);
                    let call = calls::resolve_callee(
                        &cx.reader.sources,
                        cx.catalog,
                        self.file,
                        &callee,
                        command,
                        folders,
                    );
                    outcome.effects.extend(call.map(|call| (StepEffect::Call(call), command.span)));
                }
            }
        }

        self.add_program_effects(shell, resolved, earlier_commands, &mut outcome.effects);
        outcome
    }

    /// Adds the effects of task runners, `trap`, Docker, systemd, kubectl, Kafka's tools and `rm -r`.
    fn add_program_effects(
        &self,
        shell: &ShellSession,
        resolved: &ResolvedCommand<'_>,
        earlier_commands: &[&Command],
        effects: &mut Vec<LocatedEffect>,
    ) {
        let (cx, command) = (self.cx, resolved.command);
        for call in
            calls::task_runner_calls(cx.catalog, command, || self.compose_finder.candidate_folders(resolved))
        {
            effects.push((StepEffect::Call(call), command.span));
        }
        if command.program() == "trap" && self.trap_runs_down(shell, command) {
            effects.push((StepEffect::TearDownLater, command.span));
        }

        effects.extend(docker::engine_effects(cx, command, earlier_commands));
        effects.extend(self.unit_effects(resolved).into_iter().map(|effect| (effect, command.span)));
        effects.extend(claims::removal_effect(cx, command));
        effects.extend(self.topic_effects(command, None));

        for folder in harm::removed_folders(command) {
            let paths = self.working_directory(resolved).resolve(&cx.reader.sources, folder.slice());
            effects.push((StepEffect::RemoveFolder(RemovedFolder::OnHost(paths)), folder.place()));
        }
    }

    /// Reads a command that runs inside `container`, where only topics and removed folders matter.
    pub(super) fn read_in_container(
        &self,
        resolved: &ResolvedCommand<'_>,
        container: &CommandContainer,
    ) -> Vec<LocatedEffect> {
        let mut effects = self.topic_effects(resolved.command, Some(container));
        for folder in harm::removed_folders(resolved.command) {
            let path = resolve_shell_path(&resolved.folder.path, folder.as_str());
            let removed = RemovedFolder::from_container_path(&self.cx.reader.sources, &path, container);
            effects.push((StepEffect::RemoveFolder(removed), folder.place()));
        }
        effects
    }

    fn working_directory(&self, resolved: &ResolvedCommand<'_>) -> HostPath {
        let repository_paths = match self.start_folder {
            Some(folder) => vec![path::join(folder, &resolved.folder.path_from_base)],
            None => self.compose_finder.candidate_folders(resolved),
        };
        HostPath::working_directory(&self.cx.reader.sources, &resolved.folder, repository_paths)
    }

    /// Returns the container in which a command such as `docker exec` runs another command.
    fn entered_container(
        &mut self,
        shell: &ShellSession,
        resolved: &ResolvedCommand<'_>,
    ) -> Option<EnteredContainer> {
        let (cx, command) = (self.cx, resolved.command);
        let name = script::entered_container(command)?;
        let compose_call = self.compose_finder.compose_call(shell, resolved);
        let (nodes, volumes) = match (&compose_call, script::docker_run(command)) {
            (Some(call), _) => (cx.nodes.in_project(call, &[name.as_str()]), Vec::new()),
            (None, Some(run)) => (cx.nodes.started_by(command), run.volumes),
            (None, None) => (cx.nodes.in_containers(self.file, &[name.as_str()]), Vec::new()),
        };
        Some(EnteredContainer {
            container: CommandContainer { nodes, volumes, host_directory: self.working_directory(resolved) },
            outer_host_count: command.hosts.len(),
            hosts: resolved.hosts(),
            target: compose_call.map(|call| compose::compose_target(cx, &call)).unwrap_or_default(),
        })
    }

    /// Returns the effect of `docker run`, `kafka-server-start`, or a command of kubectl or Helm that replaces pods.
    fn start_effect(&self, resolved: &ResolvedCommand<'_>) -> Option<StepEffect> {
        let (cx, command) = (self.cx, resolved.command);
        if script::docker_run(command).is_some() || script::starts_server(command) {
            let repository_folder = self.compose_finder.candidate_folders(resolved).into_iter().next()?;
            let directory =
                Some(HostPath::start_directory(&cx.reader.sources, &resolved.folder, &repository_folder));
            let nodes = cx.nodes.started_by(command);
            return Some(StepEffect::Start(StartEffect {
                nodes,
                is_compose: false,
                project: None,
                directory,
            }));
        }

        let call = DeployToolCall::parse(command, &["helm", "kubectl", "oc"])?;
        let replaces_pods = matches!(call.verb, "apply" | "install" | "replace" | "upgrade")
            || (call.verb == "rollout" && command.has_word("restart"))
            || (call.verb == "scale"
                && command.value("--replicas").is_some_and(|count| count.as_str() != "0"));
        if !replaces_pods {
            return None;
        }
        Some(StepEffect::start(cx.nodes.near_file(self.file, |node| cx.model.is_pod(node))))
    }

    /// Returns the effects of `systemctl` and `service`. Starting a unit also calls the routine of its unit file.
    fn unit_effects(&self, resolved: &ResolvedCommand<'_>) -> Vec<StepEffect> {
        let mut words = resolved.unwrapped.texts();
        words.retain(|word| !word.starts_with('-'));
        let (verb, units) = match (resolved.unwrapped.name(), words.as_slice()) {
            ("systemctl", [_, "enable", units @ ..]) if resolved.command.has_word("--now") => {
                ("start", units)
            }
            ("systemctl", [_, verb, units @ ..]) => (*verb, units),
            ("service", [_, unit, verb]) => (*verb, std::slice::from_ref(unit)),
            _ => return Vec::new(),
        };

        let mut effects = Vec::new();
        for unit in units.iter().map(|unit| unit.trim_end_matches(".service")) {
            let nodes = self.cx.nodes.started_by_unit(self.file, unit);
            match verb {
                "restart" | "start" => {
                    if let Some(routine) = self.cx.catalog.find_unit(unit) {
                        effects.push(StepEffect::Call(RoutineCall::without_arguments(routine)));
                    }
                    effects.push(StepEffect::start(nodes));
                }
                "stop" => effects.push(StepEffect::Stop(nodes)),
                _ => {}
            }
        }
        effects
    }

    /// Returns the effects of a command on topics. `container` is `None` for a command on a host.
    fn topic_effects(&self, command: &Command, container: Option<&CommandContainer>) -> Vec<LocatedEffect> {
        let container_nodes = container.map(|container| &container.nodes);
        topics::effects(&self.cx.reader.sources, command, |servers| {
            self.cx.nodes.at_address(self.file, servers, container_nodes)
        })
    }

    /// Returns `true` if a `trap` runs a command with `down`, directly or in the function that it names.
    fn trap_runs_down(&self, shell: &ShellSession, trap: &Command) -> bool {
        let Some(handler) = trap.texts().nth(1) else { return false };
        if handler.contains(" down") {
            return true;
        }
        if !self.cx.budget.spend_steps(shell.commands().count()) {
            return false;
        }
        shell
            .commands()
            .any(|command| script::function_of(command) == Some(handler) && command.has_word("down"))
    }
}
