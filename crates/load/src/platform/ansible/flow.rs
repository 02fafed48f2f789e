//! Evaluates the control flow of a play: `meta` tasks, blocks with `rescue`, handlers, and roles that only run once.

use super::followed::{self, AnsibleModule};
use super::progress::EarlyExit;
use super::roles::AnsibleRole;
use super::run::{PlaybookRun, TaskContext, TaskHosts, limit_certainty};
use super::task::{self, AnsibleTask, FREE_FORM, TaskCertainty};
use crate::shared::prelude::*;
use kraftlint_reading::jinja::JinjaValue;
use kraftlint_reading::text::HOLE;

/// What a `meta` task does.
#[derive(Clone, Copy, PartialEq, Eq)]
enum MetaAction {
    FlushHandlers,
    End(EndScope),
    /// An action such as `noop`, which changes neither variables nor the remaining tasks.
    Harmless,
    /// Any other action, such as `clear_facts`. It may change any variable.
    Unsupported,
}

/// What `meta: end_…` ends.
#[derive(Clone, Copy, PartialEq, Eq)]
enum EndScope {
    Role,
    Host,
    Batch,
    Play,
}

impl MetaAction {
    fn parse(name: &str) -> MetaAction {
        match name {
            "flush_handlers" => MetaAction::FlushHandlers,
            "end_role" => MetaAction::End(EndScope::Role),
            "end_host" => MetaAction::End(EndScope::Host),
            "end_batch" => MetaAction::End(EndScope::Batch),
            "end_play" => MetaAction::End(EndScope::Play),
            _ if followed::HARMLESS_META_ACTIONS.contains(&name) => MetaAction::Harmless,
            _ => MetaAction::Unsupported,
        }
    }
}

impl PlaybookRun<'_, '_, '_> {
    /// Runs a `meta` task on `hosts`.
    pub(super) fn run_meta_task(
        &mut self,
        written: &JinjaValue,
        task: &AnsibleTask<'_>,
        hosts: &TaskHosts,
        context: &TaskContext,
    ) {
        let action = MetaAction::parse(task.option(&[FREE_FORM]).map_or("", JinjaValue::raw_text));
        let evaluated_host_count = match action {
            MetaAction::FlushHandlers => return self.flush_handlers(hosts, context),
            // The condition is only evaluated for the first host, which decides for all.
            MetaAction::End(EndScope::Play | EndScope::Batch) => 1,
            _ => hosts.len(),
        };

        for &(host, certainty) in hosts.iter().take(evaluated_host_count) {
            self.for_each_round(written, (host, certainty), context, |run, _, certainty| match action {
                MetaAction::End(scope) => run.end_early(scope, host, hosts, certainty),
                MetaAction::Unsupported => run.forget_matching_variables(host, &HOLE.to_string()),
                MetaAction::FlushHandlers | MetaAction::Harmless => {}
            });
        }
    }

    /// Records an early exit for each host that is affected when `host`, one of `task_hosts`, runs `meta: end_…`.
    fn end_early(&mut self, scope: EndScope, host: usize, task_hosts: &TaskHosts, certainty: TaskCertainty) {
        match scope {
            EndScope::Role | EndScope::Host => self.record_early_exit(scope, host, certainty),
            EndScope::Batch => {
                for &(host, _) in task_hosts {
                    self.record_early_exit(scope, host, certainty);
                }
            }
            EndScope::Play => {
                for host in 0..self.state.hosts.len() {
                    self.record_early_exit(scope, host, certainty);
                }
            }
        }
    }

    /// Records that `host` may leave the role or the play here. `end_host` also makes the lists of active hosts unknown.
    fn record_early_exit(&mut self, scope: EndScope, host: usize, certainty: TaskCertainty) {
        let Some(checkpoint) = self.state.hosts.get(host).map(|variables| variables.checkpoint()) else {
            return;
        };
        let progress = &mut self.progress;
        let exits = if scope == EndScope::Role { &mut progress.role_exits } else { &mut progress.play_exits };
        let exit = exits.entry(host).or_insert(EarlyExit { certainty, checkpoint });
        exit.certainty = exit.certainty.max(certainty);
        self.spend(1);

        // The host may drop out of the variables that list the active hosts.
        if scope == EndScope::Host {
            let host_lists = ["ansible_play_hosts", "ansible_play_batch", "play_hosts"];
            self.play.host_lists.extend(host_lists.map(|name| (name, JinjaValue::Unknown)));
        }
    }

    /// Makes the variables unknown that each host has set since its possible early exit from a play, a role or a block.
    pub(super) fn forget_variables_since_exits(&mut self, exits: HashMap<usize, EarlyExit>) {
        // A rehearsal simulates a first run in which nothing fails.
        if self.state.rehearsal.is_some() {
            return;
        }
        for (host, exit) in exits {
            if let Some(variables) = self.state.hosts.get_mut(host) {
                variables.make_unknown_since(exit.checkpoint);
            }
        }
    }

    /// Runs the tasks under `block`, `rescue` and `always`.
    pub(super) fn run_block(&mut self, block: &JinjaValue, hosts: &TaskHosts, context: &TaskContext) {
        // If the play continues after a failure, each host may have skipped any part of the block.
        let mut exits = HashMap::default();
        if recovers_from_failure(block) {
            for &(host, _) in hosts {
                if let Some(variables) = self.state.hosts.get(host) {
                    exits.insert(
                        host,
                        EarlyExit { certainty: TaskCertainty::Perhaps, checkpoint: variables.checkpoint() },
                    );
                }
            }
        }

        self.run_tasks(block.get("block"), hosts, context);
        self.forget_variables_since_exits(exits);
        self.run_tasks(block.get("rescue"), &limit_certainty(TaskCertainty::Perhaps, hosts), context);
        self.run_tasks(block.get("always"), hosts, context);
    }

    /// Runs the handlers that may have been notified.
    ///
    /// Only a real run knows whether a task changes something, so the variables that a handler sets become unknown.
    pub(super) fn flush_handlers(&mut self, hosts: &TaskHosts, context: &TaskContext) {
        if self.progress.notified.is_empty() || context.is_handler {
            return;
        }

        let handler_lists = self.read_handler_lists();
        let hosts = limit_certainty(TaskCertainty::Unfollowed, hosts);
        for (handlers, mut handler_context) in handler_lists {
            handler_context.is_handler = true;
            handler_context.is_throttled = context.is_throttled;
            for handler in handlers.as_list() {
                if self.spend(self.progress.notified.len()) && self.progress.may_be_notified(handler) {
                    handler_context.handler = Some(handler.clone());
                    self.run_tasks(Some(handler), &hosts, &handler_context);
                }
            }
        }

        // A flush under a condition or in a task file may have been skipped for some hosts, so their notifications remain.
        if context.conditions.is_empty() && context.task_files.is_empty() {
            self.progress.notified.clear();
        }
    }

    /// Returns the list of handlers of each role, followed by that of the play, each with the context in which its handlers run.
    fn read_handler_lists(&mut self) -> Vec<(JinjaValue, TaskContext)> {
        let mut lists = Vec::new();
        for role in &self.progress.handler_roles {
            let Some(folder) = &role.folder else { continue };
            let Some(file) = self.repository.find_by_stem(&path::child(folder, "handlers/main")) else {
                continue;
            };
            let mut context = TaskContext::default().in_role(role, folder);
            context.task_files.push(file.clone());
            lists.push((self.repository.read_yaml(&file), context));
        }
        lists.extend(self.progress.handlers.clone().map(|handlers| (handlers, TaskContext::default())));
        lists
    }

    /// Returns `hosts` with the certainty that each runs `role`. Ansible skips a role that has run before, unless it allows duplicates.
    ///
    /// Also stores the number of the role in `context`, so that its tasks can record that it has run.
    pub(super) fn hosts_yet_to_run_role(
        &mut self,
        role: &AnsibleRole,
        hosts: &TaskHosts,
        context: &mut TaskContext,
    ) -> Vec<(usize, TaskCertainty)> {
        let next_number = self.progress.role_numbers.len();
        let role_number = *self.progress.role_numbers.entry(role.identity()).or_insert(next_number);
        context.role_number = Some(role_number);

        let mut hosts = hosts.to_vec();
        if !role.may_repeat {
            for (host, certainty) in &mut hosts {
                *certainty = self.certainty_that_role_ran(role_number, *host).opposite().min(*certainty);
            }
        }
        hosts
    }

    /// Records the handlers that the current task notifies, and that its role has run on the hosts that do not skip the task.
    pub(super) fn record_task_progress(&mut self, hosts: &TaskHosts, context: &TaskContext) {
        self.progress.notified.extend(context.notifies.iter().map(|name| name.raw_text().to_owned()));

        let Some(role_number) = context.role_number else { return };
        for &(host, reaches_task) in hosts {
            let ran_before = self.certainty_that_role_ran(role_number, host);
            if ran_before < reaches_task {
                let meets_conditions = self.evaluate(host, context, |evaluator| {
                    task::evaluate_conditions(&context.conditions, evaluator)
                });
                let runs_now = meets_conditions.min(reaches_task);
                self.progress.role_has_run.insert((role_number, host), ran_before.max(runs_now));
            }
        }
    }

    fn certainty_that_role_ran(&self, role_number: usize, host: usize) -> TaskCertainty {
        self.progress.role_has_run.get(&(role_number, host)).copied().unwrap_or(TaskCertainty::Never)
    }
}

/// Returns `true` if `block` has `rescue` tasks, and none of them is an `assert` or a `fail`.
fn recovers_from_failure(block: &JinjaValue) -> bool {
    let rescue = block.get("rescue").map_or(&[][..], JinjaValue::as_list);
    let fails = |task: &JinjaValue| {
        AnsibleTask::parse(task).is_some_and(|task| task.module == AnsibleModule::AssertOrFail)
    };
    !rescue.is_empty() && !rescue.iter().any(fails)
}
