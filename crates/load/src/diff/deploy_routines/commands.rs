//! Reduces the commands of one routine to its [steps](DeployStep).

use std::iter::repeat_n;
use std::rc::Rc;

use super::branches::BranchFinder;
use super::context::DeployContext;
use super::folders::{CommandContainer, RemovedFolder};
use super::host_path::HostPath;
use super::step::{ComposeTarget, DeployStep, LocatedEffect, RoutineCall, StartEffect, StepEffect, place_of};
use super::variables::partly_known;
use super::{branches, calls, docker, expand, topics};
use crate::platform::kubernetes::commands::DeployToolCall as ToolCall;
use crate::shared::compose::compose_calls::{ComposeCallFinder, RoutineAction};
use crate::shared::files::ansible_delivery::digest;
use crate::shared::prelude::*;
use crate::shared::shell::resolved::{self, ResolvedCommand, path_on_host};
use crate::shared::shell::routines::ShellSession;
use by_name::CommandRunner;
use kraftlint_knowledge::script::harm;
use kraftlint_model::scripts::commands::CommandOrigin;
use kraftlint_reading::text::HOLE;

/// The container that `docker exec`, `docker run` or `kubectl exec` has entered.
struct Entered {
    container: CommandContainer,
    /// The number of hosts around the command that enters it.
    depth: usize,
    machine: Vec<String>,
    target: ComposeTarget,
}

struct StepReader<'r, 'c> {
    cx: &'r DeployContext<'c>,
    search: ComposeCallFinder<'r, 'c>,
    /// The position of the routine in the catalog.
    routine: usize,
    file: FileId,
    /// The folder of the repository in which the routine begins, if that is known.
    folder: Option<&'r str>,
    entered: Option<Entered>,
    steps: Vec<DeployStep>,
}

/// The steps of the routine that `call` runs.
pub(super) fn steps_of(cx: &DeployContext<'_>, call: &RoutineCall) -> Vec<DeployStep> {
    let Some(entry) = cx.catalog.get(call.routine) else { return Vec::new() };
    let routine = expand::expanded(cx, &entry.routine, call.arguments());
    let mut reader = StepReader {
        cx,
        search: ComposeCallFinder::new(&routine, &entry.around, &cx.loader, cx.budget),
        routine: call.routine,
        file: routine.file,
        folder: call.folder.as_deref().or(folder_of_tasks(cx.reader.sources.name(routine.file))),
        entered: None,
        steps: Vec::new(),
    };

    let mut calls = cx.catalog.implicit_calls(cx.reader, &routine).into_iter().peekable();
    for (number, shell) in routine.shells.iter().enumerate() {
        // Each script numbers its branches anew, but all targets of make are parts of one script.
        let scripts = shell.steps.iter().enumerate().flat_map(|(at, step)| {
            repeat_n(
                (shell.origin != CommandOrigin::Target).then_some((number, at)),
                step.script().commands.len(),
            )
        });
        let commands = Vec::from_iter(
            scripts.map(digest).zip(resolved::commands_of(shell)).take_while(|_| cx.budget.spend(1)),
        );
        let branches = BranchFinder::new(
            &cx.reader.sources,
            &cx.nodes,
            commands.iter().map(|(script, one)| (*script, one.command)),
        );
        let mut earlier = Vec::new();
        for (script, resolved) in commands {
            let is_due = |(place, _): &(Span, RoutineCall)| {
                *place == routine.place || place.end <= resolved.command.span.start
            };
            while let Some((place, call)) = calls.next_if(is_due) {
                reader.add_implicit_call(place, call);
            }
            reader.add(shell, &resolved, &branches.of(shell, script, resolved.command), &earlier);
            if !resolved.command.delegates {
                earlier.push(resolved.command);
            }
        }
    }
    calls.for_each(|(place, call)| reader.add_implicit_call(place, call));
    reader.steps
}

/// A task runner runs its commands in the folder of its file. An included makefile has no folder of its own.
fn folder_of_tasks(file: &str) -> Option<&str> {
    let runner = by_name::runner_of(file)?;
    (runner != CommandRunner::Jenkins && !file.ends_with(".mk")).then(|| path::parent(file))
}

impl StepReader<'_, '_> {
    fn add_implicit_call(&mut self, place: Span, call: RoutineCall) {
        self.steps.push(DeployStep {
            effect: Rc::new(StepEffect::Call(call)),
            place,
            routine: self.routine,
            machine: Vec::new(),
            branches: Vec::new(),
            is_conditional: false,
            is_excused: false,
            target: ComposeTarget::default(),
            reset_call: None,
        });
    }

    /// `branches` are those around the command, and `earlier` has the commands before it.
    fn add(
        &mut self,
        shell: &ShellSession,
        resolved: &ResolvedCommand<'_>,
        branches: &[u64],
        earlier: &[&Command],
    ) {
        let command = resolved.command;
        self.entered.take_if(|entered| command.hosts.len() <= entered.depth);
        let mut target = self.entered.as_ref().map(|entered| entered.target.clone()).unwrap_or_default();
        let found = match &self.entered {
            Some(entered) => self.in_container(resolved, &entered.container),
            None => self.on_host(shell, resolved, earlier, &mut target),
        };

        for (effect, place) in found {
            // The cluster that a test stage starts is thrown away.
            if shell.is_test && matches!(effect, StepEffect::Start(_)) {
                continue;
            }
            let is_excused = shell.is_test
                || branches::is_in_reset(command)
                || command.is_conditional && self.is_optional_in_make(&effect, place);
            let mut machine = match (&self.entered, &effect) {
                (Some(entered), _) => entered.machine.clone(),
                // `DOCKER_HOST` does not move a plain `rm` to that host.
                (None, StepEffect::RemoveFolder(_)) => command.hosts.iter().map(Text::to_string).collect(),
                (None, _) => resolved.hosts(),
            };
            if shell.is_remote {
                machine.insert(0, HOLE.to_string());
            }

            self.steps.push(DeployStep {
                effect: Rc::new(effect),
                place,
                routine: self.routine,
                machine,
                branches: branches.to_vec(),
                is_conditional: resolved.is_conditional,
                is_excused,
                target: target.clone(),
                reset_call: None,
            });
        }
    }

    /// `down -v` and the calls of other targets count even behind an `ifdef`.
    fn is_optional_in_make(&self, effect: &StepEffect, place: Span) -> bool {
        let Some(entry) = self.cx.catalog.get(self.routine) else { return false };
        effect.deletes_data()
            && !matches!(effect, StepEffect::RemoveProjectVolumes(_))
            && branches::is_in_make_conditional(&self.cx.reader.sources, &entry.routine, place)
    }

    /// For a command outside containers. Sets `target` if the command names a project.
    fn on_host(
        &mut self,
        shell: &ShellSession,
        resolved: &ResolvedCommand<'_>,
        earlier: &[&Command],
        target: &mut ComposeTarget,
    ) -> Vec<LocatedEffect> {
        let (cx, command) = (self.cx, resolved.command);
        let mut found = Vec::from_iter(self.start(resolved).map(|start| (start, command.span)));
        if command.delegates {
            self.entered = self.enter(shell, resolved);
            return found;
        }

        for action in self.search.actions_of(shell, resolved) {
            match action {
                RoutineAction::Compose(call) => {
                    *target = docker::target_of(cx, &call);
                    return docker::of_compose(cx, &call, resolved.bare.arguments);
                }
                RoutineAction::Run(callee, handover) => {
                    target.project_name = handover.project_name().map(Text::to_string);
                    let folders = self.search.folders(resolved);
                    let call = calls::of_callee(
                        &cx.reader.sources,
                        cx.catalog,
                        self.file,
                        &callee,
                        command,
                        folders,
                    );
                    found.extend(call.map(|call| (StepEffect::Call(call), command.span)));
                }
            }
        }
        for call in calls::of_task_runner(cx.catalog, command, || self.search.folders(resolved)) {
            found.push((StepEffect::Call(call), command.span));
        }
        if command.program() == "trap" && self.may_tear_down(shell, command) {
            found.push((StepEffect::TearDownLater, command.span));
        }
        found.extend(docker::of_engine(cx, command, earlier));
        found.extend(self.of_unit(resolved).into_iter().map(|effect| (effect, command.span)));
        found.extend(self.of_topics(command, None));
        for folder in harm::removed_folders(command) {
            let paths = self.directory(resolved).resolve(&cx.reader.sources, folder.slice());
            found.push((StepEffect::RemoveFolder(RemovedFolder::OnHost(paths)), folder.place()));
        }
        found
    }

    fn in_container(
        &self,
        resolved: &ResolvedCommand<'_>,
        container: &CommandContainer,
    ) -> Vec<LocatedEffect> {
        let mut found = Vec::from_iter(self.of_topics(resolved.command, Some(container)));
        for folder in harm::removed_folders(resolved.command) {
            let path = path_on_host(&resolved.folder.path, folder.as_str());
            let removed = RemovedFolder::in_container(&self.cx.reader.sources, &path, container);
            found.push((StepEffect::RemoveFolder(removed), folder.place()));
        }
        found
    }

    fn directory(&self, resolved: &ResolvedCommand<'_>) -> HostPath {
        let candidates = match self.folder {
            Some(folder) => vec![path::join(folder, &resolved.folder.way)],
            None => self.search.folders(resolved),
        };
        HostPath::of_directory(&self.cx.reader.sources, &resolved.folder, candidates)
    }

    /// The container in which a command runs another one.
    fn enter(&mut self, shell: &ShellSession, resolved: &ResolvedCommand<'_>) -> Option<Entered> {
        let (command, nodes) = (resolved.command, &self.cx.nodes);
        let name = script::entered_container(command)?;
        let call = self.search.compose_call(shell, resolved);
        let (nodes, volumes) = match (&call, script::docker_run(command)) {
            (Some(call), _) => (nodes.of_project(call, &[name.as_str()]), Vec::new()),
            (None, Some(run)) => (nodes.started_by(command), run.volumes),
            (None, None) => (nodes.in_containers(self.file, &[name.as_str()]), Vec::new()),
        };
        Some(Entered {
            container: CommandContainer { nodes, volumes, started_in: self.directory(resolved) },
            depth: command.hosts.len(),
            machine: resolved.hosts(),
            target: call.map(|call| docker::target_of(self.cx, &call)).unwrap_or_default(),
        })
    }

    /// For `docker run`, `kafka-server-start`, and the commands of kubectl and Helm that replace pods.
    fn start(&self, resolved: &ResolvedCommand<'_>) -> Option<StepEffect> {
        let (cx, command) = (self.cx, resolved.command);
        if script::docker_run(command).is_some() || script::starts_server(command) {
            let in_repository = self.search.folders(resolved).into_iter().next()?;
            let directory = Some(HostPath::of_start(&cx.reader.sources, &resolved.folder, &in_repository));
            let nodes = cx.nodes.started_by(command);
            return Some(StepEffect::Start(StartEffect {
                nodes,
                is_compose: false,
                project: None,
                directory,
            }));
        }
        let call = ToolCall::of(command, &["helm", "kubectl", "oc"])?;
        let replaces_pods = matches!(call.verb, "apply" | "install" | "replace" | "upgrade")
            || call.verb == "rollout" && command.has_word("restart");
        replaces_pods.then(|| StepEffect::start(cx.nodes.near(self.file, |node| cx.model.is_pod(node))))
    }

    /// For `systemctl` and `service`.
    fn of_unit(&self, resolved: &ResolvedCommand<'_>) -> Vec<StepEffect> {
        let mut words = resolved.bare.texts();
        words.retain(|word| !word.starts_with('-'));
        let (verb, units) = match (resolved.bare.name(), words.as_slice()) {
            ("systemctl", [_, "enable", units @ ..]) if resolved.command.has_word("--now") => {
                ("start", units)
            }
            ("systemctl", [_, verb, units @ ..]) => (*verb, units),
            ("service", [_, unit, verb]) => (*verb, std::slice::from_ref(unit)),
            _ => return Vec::new(),
        };

        let mut effects = Vec::new();
        for unit in units.iter().map(|unit| unit.trim_end_matches(".service")) {
            let nodes = self.cx.nodes.of_unit(self.file, unit);
            match verb {
                "restart" | "start" => {
                    effects.extend(
                        self.cx.catalog.unit(unit).map(RoutineCall::without_arguments).map(StepEffect::Call),
                    );
                    effects.push(StepEffect::start(nodes));
                }
                "stop" => effects.push(StepEffect::Stop(nodes)),
                _ => {}
            }
        }
        effects
    }

    fn of_topics(&self, command: &Command, container: Option<&CommandContainer>) -> Option<LocatedEffect> {
        let sources = &self.cx.reader.sources;
        if let Some(creation) = topics::creation(sources, command) {
            return Some((creation, command.span));
        }
        let deleted = script::delete_topic(command)?;
        let nodes = self.cx.nodes.at_address(self.file, &deleted.bootstrap, container.map(|one| &one.nodes));
        let place = place_of(sources, &deleted.option);
        Some((StepEffect::DeleteTopic(partly_known(sources, deleted.name.slice()), nodes), place))
    }

    /// Does a `trap` run `down`, by itself or in a function that it names?
    fn may_tear_down(&self, shell: &ShellSession, trap: &Command) -> bool {
        let Some(handler) = trap.texts().nth(1) else { return false };
        let mut in_handler = shell.commands().filter(|command| script::function_of(command) == Some(handler));
        handler.contains(" down")
            || self.cx.budget.spend(shell.commands().count()) && in_handler.any(|one| one.has_word("down"))
    }
}
