//! What makes a play leave the order of its tasks: `meta`, handlers, `rescue`, and roles that run once.

use super::followed::{self, AnsibleModule};
use super::progress::EarlyExit;
use super::roles::AnsibleRole;
use super::run::{PlaybookRun, TaskContext, TaskHosts, at_most};
use super::task::{self, AnsibleTask, TaskCertainty};
use crate::shared::prelude::*;
use kraftlint_reading::jinja::JinjaValue;
use kraftlint_reading::text::HOLE;

impl PlaybookRun<'_, '_, '_> {
    pub(super) fn meta(
        &mut self,
        written: &JinjaValue,
        task: &AnsibleTask<'_>,
        hosts: &TaskHosts,
        context: &TaskContext,
    ) {
        let action = task.option(&[""]).map_or("", JinjaValue::source);
        if action == "flush_handlers" {
            return self.flush_handlers(hosts, context);
        }

        // The first host decides for all.
        let deciding = if matches!(action, "end_play" | "end_batch") { 1 } else { hosts.len() };
        for (host, chance) in hosts.iter().copied().take(deciding) {
            self.each_round(written, (host, chance), context, |run, _, chance| match action {
                "end_role" | "end_host" => run.leave(action, host, chance),
                "end_batch" => hosts.iter().for_each(|(host, _)| run.leave(action, *host, chance)),
                "end_play" => (0..run.world.hosts.len()).for_each(|host| run.leave(action, host, chance)),
                _ if followed::has(followed::IDLE_META, action) => {}
                _ => run.forget(host, &HOLE.to_string()),
            });
        }
    }

    fn leave(&mut self, action: &str, host: usize, chance: TaskCertainty) {
        let Some(moment) = self.world.hosts.get(host).map(|own| own.now()) else { return };
        let progress = &mut self.progress;
        let exits = if action == "end_role" { &mut progress.left_role } else { &mut progress.left_play };
        let exit = exits.entry(host).or_insert(EarlyExit { chance, moment });
        exit.chance = exit.chance.max(chance);
        self.spend(1);

        if action == "end_host" {
            let lists = ["ansible_play_hosts", "ansible_play_batch", "play_hosts"];
            self.play.special.extend(lists.map(|name| (name, JinjaValue::Unknown)));
        }
    }

    /// At the end of a play, a role or a block: what hosts have set since they may have left it is unknown.
    pub(super) fn close(&mut self, exits: HashMap<usize, EarlyExit>) {
        // A rehearsal is a first run in which nothing fails.
        if self.world.rehearsal.is_some() {
            return;
        }
        for (host, exit) in exits {
            if let Some(own) = self.world.hosts.get_mut(host) {
                own.doubt_since(exit.moment);
            }
        }
    }

    pub(super) fn block(&mut self, block: &JinjaValue, hosts: &TaskHosts, context: &TaskContext) {
        let rescue = block.get("rescue").map_or(&[][..], JinjaValue::listed);
        let gives_up =
            |task: &JinjaValue| AnsibleTask::of(task).is_some_and(|task| task.module == AnsibleModule::Guard);
        let mut exits = HashMap::default();
        if !rescue.is_empty() && !rescue.iter().any(gives_up) {
            for (host, _) in hosts {
                let moment = self.world.hosts.get(*host).map(|own| own.now());
                exits.extend(
                    moment.map(|moment| (*host, EarlyExit { chance: TaskCertainty::Perhaps, moment })),
                );
            }
        }

        self.tasks(block.get("block"), hosts, context);
        self.close(exits);
        self.tasks(block.get("rescue"), &at_most(TaskCertainty::Perhaps, hosts), context);
        self.tasks(block.get("always"), hosts, context);
    }

    /// Only a run knows whether a task changes something, so what its handlers set is unknown.
    pub(super) fn flush_handlers(&mut self, hosts: &TaskHosts, context: &TaskContext) {
        if self.progress.notified.is_empty() || context.is_handler {
            return;
        }

        let mut lists = Vec::new();
        for role in &self.progress.with_handlers {
            let Some(folder) = &role.folder else { continue };
            if let Some(file) = self.repository.with_ending(&path::child(folder, "handlers/main")) {
                let mut inner = TaskContext::default().in_role(role, folder);
                inner.files.push(file.clone());
                lists.push((self.repository.value(&file), inner));
            }
        }
        lists.extend(self.progress.handlers.clone().map(|own| (own, TaskContext::default())));

        let hosts = at_most(TaskCertainty::Unfollowed, hosts);
        for (handlers, mut inner) in lists {
            (inner.is_handler, inner.is_throttled) = (true, context.is_throttled);
            for handler in handlers.listed() {
                if self.spend(self.progress.notified.len()) && self.progress.may_notify(handler) {
                    inner.handler = Some(handler.clone());
                    self.tasks(Some(handler), &hosts, &inner);
                }
            }
        }
        // This flush may have been skipped, or only have been for some hosts.
        if context.conditions.is_empty() && context.files.is_empty() {
            self.progress.notified.clear();
        }
    }

    /// The hosts that have yet to run a role. Its tasks will be noted through `context`.
    pub(super) fn yet_to_run(
        &mut self,
        role: &AnsibleRole,
        hosts: &TaskHosts,
        context: &mut TaskContext,
    ) -> Vec<(usize, TaskCertainty)> {
        let next = self.progress.roles.len();
        let number = *self.progress.roles.entry(role.identity()).or_insert(next);
        context.role_number = Some(number);

        let mut hosts = hosts.to_vec();
        if !role.may_repeat {
            for (host, chance) in &mut hosts {
                let before = self.progress.has_run.get(&(number, *host)).unwrap_or(&TaskCertainty::Never);
                *chance = before.opposite().min(*chance);
            }
        }
        hosts
    }

    /// Notes the handlers that a task notifies, and that its role has run unless the task is skipped.
    pub(super) fn note_task(&mut self, hosts: &TaskHosts, context: &TaskContext) {
        self.progress.notified.extend(context.notifies.iter().map(|name| name.source().to_owned()));

        let Some(role) = context.role_number else { return };
        for (host, chance) in hosts.iter().copied() {
            let before = self.progress.has_run.get(&(role, host)).copied().unwrap_or(TaskCertainty::Never);
            if before < chance {
                let own =
                    self.evaluate(host, context, |evaluator| task::chance(&context.conditions, evaluator));
                self.progress.has_run.insert((role, host), before.max(own.min(chance)));
            }
        }
    }
}
