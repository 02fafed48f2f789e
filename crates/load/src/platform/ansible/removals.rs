//! Records the folders that a task deletes each time that it runs.

use super::marks::leaves;
use super::run::{Context, Hosts, Run};
use super::task::{Chance, Module, Task};
use crate::shared::files::ansible_delivery::{Delivery, Item};
use crate::shared::prelude::*;
use kraftlint_knowledge::script::harm;
use kraftlint_model::diff::node_inputs::Takes;
use kraftlint_reading::jinja::Value;

impl Run<'_, '_, '_> {
    pub(super) fn record_removals(&mut self, written: &Value, hosts: &Hosts, context: &Context) {
        let Some(task) = Task::with(written, removing_module) else { return };
        let Some(place) = task.name.place() else { return };
        if context.is_dry || context.delegate.is_some() || !self.may_begin(written, hosts, context) {
            return;
        }

        for (host, chance) in hosts.iter().copied() {
            self.each_round(written, (host, chance), context, |run, context, chance| {
                let Some(folders) = run.removed_by(&task, host, context) else { return };
                let items =
                    Vec::from_iter(folders.iter().map(|one| Item::Removal(Text::decoded(one, place))));
                if chance == Chance::Always
                    && run.budget.keep(items.iter().map(Item::bytes).sum())
                    && let Some(setup) = run.setups.get_mut(host)
                {
                    let (role, source) = (context.roles.last().cloned().unwrap_or_default(), place.file);
                    let takes = Takes::NoRestart;
                    setup.deliveries.push(Delivery { role, source, is_for_kafka: false, takes, items });
                }
            });
        }
    }

    fn removed_by(&self, task: &Task<'_>, host: usize, context: &Context) -> Option<Vec<String>> {
        if task.module != Module::Command {
            let state = self.text(host, context, task.option(&["state"])?)?;
            let path = self.text(host, context, task.option(&["path", "dest", "name"])?)?;
            // This module expands no wildcard.
            let is_removed = state.as_str() == "absent" && !path.as_str().contains('*');
            return is_removed.then(|| vec![path.as_str().to_owned()]);
        }

        let line = self.command_line(task, host, context)?;
        if task.option(&["creates"]).is_some() || line.as_str().contains("creates=") {
            return None;
        }
        let script = script::parse_words(Text::decoded(line.as_str(), line.place()).slice());
        let always = script.commands.iter().filter(|one| !one.is_conditional && one.hosts.is_empty());
        Some(always.flat_map(harm::removed_folders).map(|folder| folder.as_str().to_owned()).collect())
    }
}

fn removing_module(name: &str, options: &Value) -> Option<Module> {
    let says = |word: &str| leaves("", options).iter().any(|(_, leaf)| leaf.source().contains(word));
    match name.rsplit('.').next()? {
        "file" if says("absent") || says("state }}") => Some(Module::Link),
        "command" | "raw" | "shell" if says("rm") || says("-delete") => Some(Module::Command),
        _ => None,
    }
}
