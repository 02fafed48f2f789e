//! Reduces the commands of one routine to its [steps](DeployStep).

use std::iter::{Peekable, repeat_n};
use std::rc::Rc;
use std::vec;

use super::branches::{self, BranchFinder};
use super::catalog::ImplicitCall;
use super::context::DeployContext;
use super::effects::{EffectReader, EnteredContainer};
use super::expand::expand_routine;
use super::questions::PendingQuestion;
use super::step::{ComposeTarget, DeployStep, RoutineCall, RoutineRef, StepEffect};
use crate::shared::compose::compose_calls::ComposeCallFinder;
use crate::shared::files::ansible_delivery::digest;
use crate::shared::prelude::*;
use crate::shared::shell::resolved::{self, ResolvedCommand};
use crate::shared::shell::routines::ShellSession;
use by_name::CommandRunner;
use kraftlint_model::scripts::commands::CommandOrigin;
use kraftlint_reading::text::HOLE;

/// Returns the steps of the routine that `call` runs. Its own calls of other routines are single steps.
pub(super) fn read_steps(cx: &DeployContext<'_>, call: &RoutineCall) -> Vec<DeployStep> {
    let Some(entry) = cx.catalog.entry(call.routine) else { return Vec::new() };
    let routine = expand_routine(cx, &entry.routine, call.arguments());
    let effect_reader = EffectReader {
        cx,
        compose_finder: ComposeCallFinder::new(
            &routine,
            &entry.enclosing_file,
            &cx.variable_resolver,
            cx.budget,
        ),
        file: routine.file,
        start_folder: call.folder.as_deref().or(task_runner_folder(cx.reader.sources.name(routine.file))),
    };
    let mut reader = StepReader {
        cx,
        effect_reader,
        routine: call.routine,
        routine_span: routine.place,
        pending_calls: cx.catalog.implicit_calls(cx.reader, &routine).into_iter().peekable(),
        entered_container: None,
        question: PendingQuestion::default(),
        steps: Vec::new(),
    };

    for (shell_index, shell) in routine.shells.iter().enumerate() {
        reader.read_shell(shell_index, shell);
    }
    while let Some(call) = reader.pending_calls.next() {
        reader.add_implicit_call(call);
    }
    reader.steps
}

/// Returns the folder in which a task runner runs the commands of `file`, which is the folder of that file.
///
/// Returns `None` for a Jenkinsfile and for an included makefile such as `kafka.mk`, whose commands may run elsewhere.
fn task_runner_folder(file: &str) -> Option<&str> {
    if by_name::command_runner(file)? == CommandRunner::Jenkins || file.ends_with(".mk") {
        return None;
    }
    Some(path::parent(file))
}

/// Returns, for each command of a shell session, a digest that identifies the script that it is in.
///
/// Each script numbers its branches from the start, so a branch is only unique together with this digest.
fn script_digests(shell_index: usize, shell: &ShellSession) -> impl Iterator<Item = u64> {
    shell.steps.iter().enumerate().flat_map(move |(step_index, step)| {
        // All targets of a makefile are parsed as one script.
        let position =
            if shell.origin == CommandOrigin::Target { None } else { Some((shell_index, step_index)) };
        repeat_n(digest(position), step.script().commands.len())
    })
}

/// Collects the steps of one routine.
struct StepReader<'r, 'c> {
    cx: &'r DeployContext<'c>,
    effect_reader: EffectReader<'r, 'c>,
    routine: RoutineRef,
    routine_span: Span,
    /// The implicit calls, such as prerequisites, that are not among the steps yet.
    pending_calls: Peekable<vec::IntoIter<ImplicitCall>>,
    /// The container in which the current command runs, if any.
    entered_container: Option<EnteredContainer>,
    question: PendingQuestion,
    steps: Vec<DeployStep>,
}

impl StepReader<'_, '_> {
    fn read_shell(&mut self, shell_index: usize, shell: &ShellSession) {
        let cx = self.cx;
        let commands = script_digests(shell_index, shell).zip(resolved::resolve_commands(shell));
        let commands = Vec::from_iter(commands.take_while(|_| cx.budget.spend_steps(1)));
        let branch_finder = BranchFinder::new(
            &cx.reader.sources,
            &cx.nodes,
            commands.iter().map(|(script_digest, resolved)| (*script_digest, resolved.command)),
        );

        let mut earlier_commands = Vec::new();
        for (script_digest, resolved) in commands {
            self.add_implicit_calls_before(resolved.command);

            let branches = branch_finder.branches_around(shell, script_digest, resolved.command);
            self.question.advance_to(&cx.reader.sources, resolved.command, &branches);
            self.add_command(
                shell,
                &resolved,
                &branches,
                branch_finder.requested_depth(&branches),
                &earlier_commands,
            );
            if !resolved.command.only_starts_commands {
                earlier_commands.push(resolved.command);
            }
        }
    }

    fn add_implicit_calls_before(&mut self, command: &Command) {
        let routine_span = self.routine_span;
        let is_due = |call: &ImplicitCall| call.place == routine_span || call.place.end <= command.span.start;
        while let Some(call) = self.pending_calls.next_if(is_due) {
            self.add_implicit_call(call);
        }
    }

    fn add_implicit_call(&mut self, ImplicitCall { place, call }: ImplicitCall) {
        self.steps.push(DeployStep {
            effect: Rc::new(StepEffect::Call(call)),
            place,
            routine: self.routine,
            hosts: Vec::new(),
            branches: Vec::new(),
            requested_depth: 0,
            is_conditional: false,
            is_deletion_expected: false,
            is_confirmed: false,
            has_input: false,
            target: ComposeTarget::default(),
            reset_call: None,
        });
    }

    /// Adds a step for each effect of a command. `branches` are the branches around that command.
    fn add_command(
        &mut self,
        shell: &ShellSession,
        resolved: &ResolvedCommand<'_>,
        branches: &[u64],
        requested_depth: usize,
        earlier_commands: &[&Command],
    ) {
        let command = resolved.command;
        // The commands inside a container have more hosts than the command that enters it.
        self.entered_container.take_if(|entered| command.hosts.len() <= entered.outer_host_count);

        let (effects, target) = match &self.entered_container {
            Some(entered) => {
                (self.effect_reader.read_in_container(resolved, &entered.container), entered.target.clone())
            }
            None => {
                let outcome = self.effect_reader.read_on_host(shell, resolved, earlier_commands);
                self.entered_container = outcome.entered_container;
                (outcome.effects, outcome.target)
            }
        };

        for (effect, place) in effects {
            // The cluster that a test stage starts is thrown away.
            if shell.is_test && matches!(effect, StepEffect::Start(_)) {
                continue;
            }
            let is_deletion_expected = shell.is_test
                || branches::is_in_reset_branch(command)
                || (command.is_conditional && self.is_optional_deletion_in_make(&effect, place));
            let hosts = self.hosts_of_effect(shell, resolved, &effect);

            self.steps.push(DeployStep {
                effect: Rc::new(effect),
                place,
                routine: self.routine,
                hosts,
                branches: branches.to_vec(),
                requested_depth,
                is_conditional: resolved.is_conditional,
                is_deletion_expected,
                is_confirmed: self.question.guards(branches),
                has_input: command.input.is_some(),
                target: target.clone(),
                reset_call: None,
            });
        }
    }

    /// Returns the [hosts](DeployStep::hosts) on which an effect of a command happens.
    fn hosts_of_effect(
        &self,
        shell: &ShellSession,
        resolved: &ResolvedCommand<'_>,
        effect: &StepEffect,
    ) -> Vec<String> {
        let mut hosts = match (&self.entered_container, effect) {
            (Some(entered), _) => entered.hosts.clone(),
            // `DOCKER_HOST` does not move a plain `rm` to that host.
            (None, StepEffect::RemoveFolder(_)) => {
                resolved.command.hosts.iter().map(Text::to_string).collect()
            }
            (None, _) => resolved.hosts(),
        };
        // An action such as `appleboy/ssh-action` runs the whole session on a host, which is treated as unknown.
        if shell.is_remote {
            hosts.insert(0, HOLE.to_string());
        }
        hosts
    }

    /// Returns `true` for a deletion inside a make conditional such as `ifdef CLEAN`, unless it is a `docker compose down -v`.
    fn is_optional_deletion_in_make(&self, effect: &StepEffect, place: Span) -> bool {
        let Some(routine) = self.cx.catalog.routine(self.routine) else { return false };
        effect.deletes_data()
            && !matches!(effect, StepEffect::RemoveProjectVolumes(_))
            && branches::is_in_make_conditional(&self.cx.reader.sources, routine, place)
    }
}
