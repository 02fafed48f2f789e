//! Records what each task that may affect Kafka puts on a host, whatever its module is, so that a plan can compare two revisions.

mod generic_task;
mod items;

use super::handlers::TaskPayload;
use super::restarts::NEIGHBOUR_WORDS;
use super::run::{PlaybookRun, TaskContext, TaskHosts};
use super::task::{AnsibleModule, AnsibleTask, TaskCertainty};
use crate::shared::files::ansible_delivery::{AnsibleDelivery, DeliveredItem};
use crate::shared::prelude::*;
use generic_task::GenericModuleTask;
use kraftlint_model::diff::node_inputs::TakesEffect;
use kraftlint_reading::jinja::{JinjaValue, RenderedTemplate};
use kraftlint_reading::text::HOLE;

/// The modules that do not change a host.
const READ_ONLY_MODULES: [&str; 16] = [
    "add_host",
    "assert",
    "debug",
    "fail",
    "fetch",
    "find",
    "group_by",
    "include_vars",
    "meta",
    "package_facts",
    "pause",
    "ping",
    "service_facts",
    "setup",
    "stat",
    "wait_for",
];

/// The modules whose changes take effect without a restart of Kafka.
const IMMEDIATE_MODULES: [&str; 9] =
    ["cron", "firewalld", "iptables", "service", "sysctl", "systemd", "systemd_service", "ufw", "uri"];

/// The tools and paths that show that a task takes effect without a restart of Kafka.
const IMMEDIATE_WORDS: [&str; 7] = [
    "kafka-acls",
    "kafka-configs",
    "kafka-metadata-quorum",
    "kafka-storage",
    "kafka-topics",
    "/cron.",
    "/logrotate.d/",
];

/// The words that show that a task affects Kafka, even in a role that does not set up a node.
const KAFKA_WORDS: [&str; 6] = ["kafka", "kraft", "java", "jdk", "jre", "jmx"];

/// The words that show that a task may write a key or a certificate, to which the settings of a node may refer.
const TLS_WORDS: [&str; 8] = ["cert", "jks", "key", "p12", "pem", "ssl", "store", "tls"];

/// The texts, in lower case, from which the purpose of a task is guessed.
struct TaskWords {
    options: String,
    role_name: String,
}

impl TaskWords {
    fn mention_any(&self, words: &[&str]) -> bool {
        words.iter().any(|word| self.options.contains(word) || self.role_name.contains(word))
    }

    /// Returns `true` for a role such as `kafka-connect`, which sets up another program. `jmx_exporter` runs inside Kafka and is not one.
    fn is_neighbour_role(&self) -> bool {
        !self.role_name.contains("jmx")
            && self.role_name.split(['-', '_', '.']).any(|word| NEIGHBOUR_WORDS.contains(&word))
    }
}

/// How a task relates to Kafka. This is the same for all hosts and loop items.
struct Classification<'r> {
    /// The folder of the task's role; empty for a task of a play.
    role: &'r str,
    is_for_kafka: bool,
    /// `false` if the task is only recorded for the handlers that it notifies.
    may_affect_node: bool,
    takes_effect: TakesEffect,
}

impl PlaybookRun<'_, '_, '_> {
    /// Records the delivery and the outcome of the task `written` on each of the `hosts`, if a plan is being made.
    ///
    /// `supported` is the parsed task if kraftlint supports its module.
    pub(super) fn record_delivery(
        &mut self,
        written: &JinjaValue,
        supported: Option<&AnsibleTask<'_>>,
        hosts: &TaskHosts,
        context: &TaskContext,
    ) {
        if !self.repository.reader.options.records_node_inputs {
            return;
        }
        let Some(task) = GenericModuleTask::new(written, supported) else { return };
        if READ_ONLY_MODULES.contains(&task.module) {
            return;
        }

        let role = context.role_folders.last().map_or("", String::as_str);
        let words =
            TaskWords { options: task.lowercase_text(), role_name: path::file_name(role).to_lowercase() };
        let is_for_kafka =
            !words.is_neighbour_role() && (words.mention_any(&KAFKA_WORDS) || task.module == "mount");
        // A task outside any role has no role name to judge by, so it may affect the node.
        let may_affect_node = is_for_kafka
            || role.is_empty()
            || words.mention_any(&TLS_WORDS)
            || self.repository.role_may_set_up_server(role, &self.playbook_folder);
        let is_relevant = may_affect_node || !context.notifies.is_empty();
        if !is_relevant || !self.prepay_loop(written, hosts, context) {
            return;
        }

        let classification =
            Classification { role, is_for_kafka, may_affect_node, takes_effect: takes_effect(&task, &words) };
        for &(host, certainty) in hosts {
            self.for_each_round(written, (host, certainty), context, |run, context, certainty| {
                run.record_delivery_on_host(&task, &classification, host, certainty, context);
            });
        }
    }

    /// Records one iteration of `task` on `host`.
    fn record_delivery_on_host(
        &mut self,
        task: &GenericModuleTask<'_>,
        classification: &Classification<'_>,
        host: usize,
        certainty: TaskCertainty,
        context: &TaskContext,
    ) {
        let payload = self.read_payload(task, host, context).unwrap_or(TaskPayload::Nothing);
        let source = if let TaskPayload::Template(file, _) = payload { file } else { task.place.file };
        let outcome = self.outcome_of_payload(task.place, task.options, &payload, host, context);
        let items = items::delivered_items(self, task, payload, host, certainty, context);
        self.record_outcome(outcome, &items, task.written, task.options, host, context);

        if classification.may_affect_node
            && self.budget.spend_bytes(items.iter().map(DeliveredItem::estimated_bytes).sum())
            && let Some(setup) = self.setups.get_mut(host)
        {
            setup.deliveries.push(AnsibleDelivery {
                role: classification.role.to_owned(),
                source,
                is_for_kafka: classification.is_for_kafka,
                takes_effect: classification.takes_effect,
                items,
            });
        }
    }

    /// Returns the text or the files that `task` transfers to `host`, or `None` if there are none or they cannot be found.
    fn read_payload(
        &mut self,
        task: &GenericModuleTask<'_>,
        host: usize,
        context: &TaskContext,
    ) -> Option<TaskPayload> {
        if let Some(content) = task.options.get("content") {
            return Some(TaskPayload::Content(RenderedTemplate::unconditional(
                self.render_text(host, context, content)?,
            )));
        }

        let source = self.render_text(host, context, task.local_source()?)?;
        // The path of a script may be followed by its arguments.
        let source = source.as_str().split(' ').next()?;
        let is_template = task.supported_module == Some(AnsibleModule::Template);
        let files = self.find_payload_files(context, if is_template { "templates" } else { "files" }, source);

        let name = match files.as_slice() {
            [] => return None,
            [name] if is_template || self.is_modelled_copy(host, name) => name,
            _ => return Some(TaskPayload::Files(files)),
        };
        let file = self.repository.reader.open(name).ok()?;
        let text = script::text_with_mark(file, self.repository.reader.sources.file(file).as_str());
        let rendered = if is_template {
            self.evaluate(host, context, |evaluator| evaluator.render_file(text.slice()))
        } else {
            Some(RenderedTemplate::verbatim(text.slice()))
        };
        Some(TaskPayload::Template(file, rendered))
    }

    /// Returns the files that `source` names in a role's `subfolder`. If `source` is a folder, returns the files up to two levels below it.
    fn find_payload_files(&self, context: &TaskContext, subfolder: &str, source: &str) -> Vec<String> {
        let files = self.find_files(context, subfolder, source);
        if !files.is_empty() {
            return files;
        }
        let patterns = [format!("{source}/{HOLE}"), format!("{source}/{HOLE}/{HOLE}")];
        patterns.map(|pattern| self.find_files(context, "files", &pattern)).concat()
    }

    /// Returns `true` if the file `name` is copied to `host` and was read for the model, as a systemd unit or a Compose file is.
    fn is_modelled_copy(&self, host: usize, name: &str) -> bool {
        let file = self.repository.reader.sources.find(name);
        self.setups
            .get(host)
            .is_some_and(|setup| setup.files.iter().any(|written| Some(written.source_file) == file))
    }
}

/// Returns whether a change to `task` only takes effect when Kafka restarts.
fn takes_effect(task: &GenericModuleTask<'_>, words: &TaskWords) -> TakesEffect {
    // A tool that is mentioned in `content` is written to a file, and not run.
    let is_immediate = IMMEDIATE_MODULES.contains(&task.module)
        || (words.mention_any(&IMMEDIATE_WORDS) && task.options.get("content").is_none());
    let never_reports_change =
        task.written.get("changed_when").and_then(JinjaValue::truthiness) == Some(false);

    if is_immediate || never_reports_change || task.is_read_only_command() {
        TakesEffect::NoRestart
    } else {
        TakesEffect::Restart
    }
}
