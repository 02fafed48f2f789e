//! Records the folders that a task deletes each time that it runs, so that a comparison can warn of lost data.

use super::marks::scalars_with_paths;
use super::run::{PlaybookRun, TaskContext, TaskHosts};
use super::task::{AnsibleTask, ModuleKind, TaskCertainty};
use crate::shared::files::ansible_delivery::{AnsibleDelivery, DeliveredItem};
use crate::shared::prelude::*;
use kraftlint_knowledge::script::harm;
use kraftlint_model::diff::node_inputs::TakesEffect;
use kraftlint_reading::jinja::JinjaValue;

/// The modules that can delete a folder.
#[derive(Clone, Copy, PartialEq, Eq)]
enum RemovingModule {
    File,
    Command,
}

impl ModuleKind for RemovingModule {
    fn takes_command_line(self) -> bool {
        self == RemovingModule::Command
    }
}

impl PlaybookRun<'_, '_, '_> {
    /// Records what a task deletes on each of the `hosts` on which it certainly runs.
    pub(super) fn record_removals(
        &mut self,
        task_yaml: &JinjaValue,
        hosts: &TaskHosts,
        context: &TaskContext,
    ) {
        let Some(task) = AnsibleTask::parse_with(task_yaml, removing_module) else { return };
        let Some(place) = task.module_key.place() else { return };
        // In check mode nothing is deleted, and a delegated task deletes on another host.
        let spares_host = context.is_check_mode || context.delegate.is_some();
        if spares_host || !self.prepay_loop(task_yaml, hosts, context) {
            return;
        }

        for &(host, certainty) in hosts {
            self.for_each_round(task_yaml, (host, certainty), context, |run, context, certainty| {
                let paths = match task.module {
                    RemovingModule::Command => run.paths_removed_by_command(&task, host, context),
                    RemovingModule::File => {
                        run.path_removed_by_file_module(&task, host, context).map(|path| vec![path])
                    }
                };
                if let Some(paths) = paths
                    && certainty == TaskCertainty::Always
                {
                    run.add_removals(&paths, place, host, context);
                }
            });
        }
    }

    /// Returns the path of a `file` task with `state: absent`.
    fn path_removed_by_file_module(
        &self,
        task: &AnsibleTask<'_, RemovingModule>,
        host: usize,
        context: &TaskContext,
    ) -> Option<String> {
        let state = self.render_text(host, context, task.option(&["state"])?)?;
        let path = self.render_text(host, context, task.option(&["path", "dest", "name"])?)?;
        // This module expands no wildcards, so `/data/*` deletes nothing.
        if state.as_str() != "absent" || path.as_str().contains('*') {
            return None;
        }
        Some(path.as_str().to_owned())
    }

    /// Returns the folders that a command line deletes unconditionally on its own host, or `None` if `creates` guards it.
    fn paths_removed_by_command(
        &self,
        task: &AnsibleTask<'_, RemovingModule>,
        host: usize,
        context: &TaskContext,
    ) -> Option<Vec<String>> {
        let line = self.command_line(task, host, context)?;
        if task.option(&["creates"]).is_some() || line.as_str().contains("creates=") {
            return None;
        }
        let script = script::parse_words(Text::decoded(line.as_str(), line.place()).slice());
        let commands =
            script.commands.iter().filter(|command| !command.is_conditional && command.hosts.is_empty());
        Some(commands.flat_map(harm::removed_folders).map(|folder| folder.as_str().to_owned()).collect())
    }

    /// Adds a delivery to `host` that removes the `paths`. `place` is that of the task.
    fn add_removals(&mut self, paths: &[String], place: Span, host: usize, context: &TaskContext) {
        let items =
            Vec::from_iter(paths.iter().map(|path| DeliveredItem::Removal(Text::decoded(path, place))));
        if self.budget.spend_bytes(items.iter().map(DeliveredItem::estimated_bytes).sum())
            && let Some(setup) = self.setups.get_mut(host)
        {
            setup.deliveries.push(AnsibleDelivery {
                role: context.role_folders.last().cloned().unwrap_or_default(),
                source: place.file,
                is_for_kafka: false,
                takes_effect: TakesEffect::NoRestart,
                items,
            });
        }
    }
}

/// Recognises a task whose unevaluated options suggest that it deletes something.
fn removing_module(key: &str, options: &JinjaValue) -> Option<RemovingModule> {
    let mentions =
        |word: &str| scalars_with_paths("", options).iter().any(|(_, leaf)| leaf.raw_text().contains(word));
    match key.rsplit('.').next()? {
        // `state: "{{ data_state }}"` may evaluate to `absent`.
        "file" if mentions("absent") || mentions("state }}") => Some(RemovingModule::File),
        "command" | "raw" | "shell" if mentions("rm") || mentions("-delete") => Some(RemovingModule::Command),
        _ => None,
    }
}
