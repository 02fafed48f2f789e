//! Simulates a task that includes no other tasks, by dispatching on its module.

use super::run::{PlaybookRun, TaskContext, TaskHosts, TaskRound};
use super::setup::HostSetup;
use super::task::{AnsibleModule, AnsibleTask, TaskCertainty};
use super::variables::BYTES_PER_VARIABLE;
use crate::shared::prelude::*;
use kraftlint_knowledge::kafka::mention;
use kraftlint_reading::jinja::JinjaValue;
use kraftlint_reading::text::HOLE;

/// The approximate memory for a task, a command or a file that is recorded for a host, without its text.
const BYTES_PER_ENTRY: usize = 1024;

impl PlaybookRun<'_, '_, '_> {
    /// Simulates a task on `hosts`. `task` is `None` if its module is not simulated; it may still register a result or restart Kafka.
    pub(super) fn run_module_task(
        &mut self,
        task_yaml: &JinjaValue,
        task: Option<&AnsibleTask<'_>>,
        hosts: &TaskHosts,
        context: &TaskContext,
    ) {
        let acting_hosts = if context.runs_once { hosts.get(..1).unwrap_or_default() } else { hosts };
        if let Some(task) = task {
            if !self.prepay_loop(task_yaml, acting_hosts, context) {
                return;
            }
            if task.module == AnsibleModule::Regroup {
                self.regroup(task_yaml, task, acting_hosts, context);
            }
            for &(host, certainty) in acting_hosts {
                self.for_each_round(task_yaml, (host, certainty), context, |run, context, certainty| {
                    let round = TaskRound { task, task_yaml, host, context, certainty };
                    run.failures.take();
                    run.run_module(round, hosts);
                    run.record_template_failures(round);
                });
            }
        }
        self.record_triggered_restarts(task_yaml, hosts, context);

        let followed_hosts =
            &Vec::from_iter(acting_hosts.iter().copied().filter(|(_, certainty)| certainty.is_followed()));
        // A rehearsal follows cluster ids through task results. A comparison of two revisions needs what each task changes.
        let mut results = HashMap::default();
        if self.state.rehearsal.is_some() {
            results = self.rehearse_task(task_yaml, followed_hosts, context);
        } else if self.repository.reader.options.is_compared {
            self.record_removals(task_yaml, followed_hosts, context);
            self.record_delivery(task_yaml, task, followed_hosts, context);
        }

        if let Some(variable) = task_yaml.get("register").and_then(JinjaValue::as_str) {
            self.register_results(variable, &results, hosts, context);
        }
    }

    /// Simulates one round of a task. `hosts` are all that reached the task, even if it only runs once.
    fn run_module(&mut self, round: TaskRound<'_>, hosts: &TaskHosts) {
        match round.task.module {
            AnsibleModule::SetFact => self.run_set_fact(round, hosts),
            AnsibleModule::IncludeVars => self.run_include_vars(round, hosts),
            AnsibleModule::AssertOrFail => self.run_assert_or_fail(round),
            // The module may set any variable, and a hole matches every name.
            AnsibleModule::Opaque => {
                let (affected_hosts, _) = self.variable_recipients(round, hosts);
                for host in affected_hosts {
                    self.forget_matching_variables(host, &HOLE.to_string());
                }
            }
            // The groups were changed for all hosts at once.
            AnsibleModule::Regroup => {}
            _ if round.context.is_check_mode => {}
            _ => self.run_host_module(round),
        }
    }

    /// Simulates a module that changes the host rather than its variables.
    fn run_host_module(&mut self, round: TaskRound<'_>) {
        let is_handler = round.context.is_handler;
        match round.task.module {
            // Most effects of handlers are ignored, because only a real run knows whether they are notified. A firewall reload is not.
            AnsibleModule::Firewall if is_handler => self.run_firewall_module(round),
            AnsibleModule::Command if is_handler => self.run_handler_command(round),
            AnsibleModule::Command | AnsibleModule::Firewall | AnsibleModule::Download
                if round.certainty == TaskCertainty::Unfollowed => {}
            AnsibleModule::Command => self.run_command(round),
            AnsibleModule::Firewall => self.run_firewall_module(round),
            // The remaining modules only matter on the host itself.
            _ if round.context.delegate.is_some() => {}
            AnsibleModule::Template | AnsibleModule::Copy => self.run_template_or_copy(round),
            AnsibleModule::Link => {
                if let Some(path) = self.render_option(round, &["path", "dest", "name"]) {
                    self.record_unknown_file(round, path.as_str());
                }
            }
            AnsibleModule::Download => self.record_download(round),
            _ => self.record_container_or_edit(round),
        }
    }

    /// Records the syntax errors at which Ansible would stop in this round and, if the task certainly runs, the undefined variables.
    fn record_template_failures(&mut self, round: TaskRound<'_>) {
        let failures = self.failures.take();
        // With an option such as `variable_start_string`, the template has another syntax than the one that was parsed.
        let has_custom_delimiters =
            round.task.options.entries().any(|(key, _)| key.raw_text().ends_with("_string"));
        if has_custom_delimiters || round.task_yaml.get("ignore_errors").is_some() {
            return;
        }

        let Some(setup) = self.setups.get_mut(round.host) else { return };
        setup.syntax_errors.extend(failures.syntax_error);
        if round.certainty == TaskCertainty::Always
            && self.budget.spend_bytes(failures.undefined_variables.len() * BYTES_PER_VARIABLE)
        {
            setup.undefined_variables.extend(failures.undefined_variables);
        }
    }

    /// Sets the `variable` that `register` names. It is unknown on the hosts for which there are no `results`.
    fn register_results(
        &mut self,
        variable: &str,
        results: &HashMap<usize, JinjaValue>,
        hosts: &TaskHosts,
        context: &TaskContext,
    ) {
        for (host, _) in hosts {
            let result = if !context.runs_once {
                results.get(host)
            } else if self.play.is_exact_batch {
                // With `run_once`, all hosts of the batch get the result of the first.
                results.values().next()
            } else {
                None
            };
            self.set_host_fact(*host, variable, result.cloned().unwrap_or(JinjaValue::Unknown));
        }
    }

    /// Charges the budget for a new entry with `bytes` of text, and returns the setup of the round's host if the budget allows it.
    pub(super) fn setup_for_new_entry(
        &mut self,
        round: TaskRound<'_>,
        bytes: usize,
    ) -> Option<&mut HostSetup> {
        let file_count = self.setups.get(round.host)?.files.len();
        if !self.spend(file_count) || !self.budget.spend_bytes(BYTES_PER_ENTRY + bytes) {
            return None;
        }
        self.setups.get_mut(round.host)
    }

    /// Records the archive that `get_url` or `unarchive` fetches, if its name has a Kafka release.
    fn record_download(&mut self, round: TaskRound<'_>) {
        if let Some(archive) = self.render_option(round, &["url", "src"])
            && !mention::find_releases(archive.as_str()).is_empty()
            && let Some(setup) = self.setup_for_new_entry(round, archive.estimated_bytes())
        {
            // An archive is better evidence than the variable `kafka_version`.
            setup.release_hints.insert(0, archive);
        }
    }

    /// Records a task that edits a file, or one that starts a container and probably runs.
    fn record_container_or_edit(&mut self, round: TaskRound<'_>) {
        let options =
            self.evaluate(round.host, round.context, |evaluator| evaluator.render_value(&round.task.options));
        let path = options.get("path").or(options.get("dest")).map_or("", JinjaValue::raw_text);
        self.record_firewall_file_change(round, path);

        let is_relevant = round.task.module == AnsibleModule::Edit || round.certainty.is_likely();
        if is_relevant && let Some(setup) = self.setup_for_new_entry(round, options.estimated_bytes()) {
            setup.container_and_edit_tasks.push((round.task.module_key.clone(), options));
        }
    }
}
