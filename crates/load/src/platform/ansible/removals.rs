//! Records the folders that a task deletes each time that it runs.

use super::marks::leaves;
use super::run::{PlaybookRun, TaskContext, TaskHosts};
use super::task::{AnsibleModule, AnsibleTask, TaskCertainty};
use crate::shared::files::ansible_delivery::{AnsibleDelivery, DeliveredItem};
use crate::shared::prelude::*;
use kraftlint_knowledge::script::harm;
use kraftlint_model::diff::node_inputs::TakesEffect;
use kraftlint_reading::jinja::JinjaValue;

impl PlaybookRun<'_, '_, '_> {
    pub(super) fn record_removals(&mut self, written: &JinjaValue, hosts: &TaskHosts, context: &TaskContext) {
        let Some(task) = AnsibleTask::with(written, removing_module) else { return };
        let Some(place) = task.name.place() else { return };
        if context.is_dry || context.delegate.is_some() || !self.may_begin(written, hosts, context) {
            return;
        }

        for (host, chance) in hosts.iter().copied() {
            self.each_round(written, (host, chance), context, |run, context, chance| {
                let Some(folders) = run.removed_by(&task, host, context) else { return };
                let items = Vec::from_iter(
                    folders.iter().map(|one| DeliveredItem::Removal(Text::decoded(one, place))),
                );
                if chance == TaskCertainty::Always
                    && run.budget.keep(items.iter().map(DeliveredItem::bytes).sum())
                    && let Some(setup) = run.setups.get_mut(host)
                {
                    let (role, source) = (context.roles.last().cloned().unwrap_or_default(), place.file);
                    let takes = TakesEffect::NoRestart;
                    setup.deliveries.push(AnsibleDelivery {
                        role,
                        source,
                        is_for_kafka: false,
                        takes,
                        items,
                    });
                }
            });
        }
    }

    fn removed_by(&self, task: &AnsibleTask<'_>, host: usize, context: &TaskContext) -> Option<Vec<String>> {
        if task.module != AnsibleModule::Command {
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

fn removing_module(name: &str, options: &JinjaValue) -> Option<AnsibleModule> {
    let says = |word: &str| leaves("", options).iter().any(|(_, leaf)| leaf.source().contains(word));
    match name.rsplit('.').next()? {
        "file" if says("absent") || says("state }}") => Some(AnsibleModule::Link),
        "command" | "raw" | "shell" if says("rm") || says("-delete") => Some(AnsibleModule::Command),
        _ => None,
    }
}
