//! Records each task that may concern Kafka, whatever its module is, so that a plan can compare it.

use super::handlers::TaskPayload;
use super::marks::{DeliveryBuilder, leaves};
use super::repository::PlaybookGoal;
use super::restarts::NEIGHBOURS;
use super::run::{PlaybookRun, TaskContext, TaskHosts};
use super::task::{self, AnsibleModule, AnsibleTask, TaskCertainty};
use super::{followed, nodes};
use crate::shared::files::ansible_delivery::{AnsibleDelivery, DeliveredItem};
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;
use kraftlint_knowledge::script::harm;
use kraftlint_model::diff::node_inputs::TakesEffect;
use kraftlint_model::diff::subject::{FileRoute, InputSubject, TaskEffect};
use kraftlint_reading::jinja::{JinjaValue, RenderedTemplate};
use kraftlint_reading::text::HOLE;

/// These modules leave a host as it is.
const IDLE: [&str; 16] = [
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

/// What these modules do is in effect at once.
const AT_ONCE: [&str; 9] =
    ["cron", "firewalld", "iptables", "service", "sysctl", "systemd", "systemd_service", "ufw", "uri"];

/// The same for a task with one of these in its options.
const WORDS_AT_ONCE: [&str; 7] = [
    "kafka-acls",
    "kafka-configs",
    "kafka-metadata-quorum",
    "kafka-storage",
    "kafka-topics",
    "/cron.",
    "/logrotate.d/",
];

/// A task of any role concerns Kafka if it, or the name of its role, has one of these.
const FOR_KAFKA: [&str; 6] = ["kafka", "kraft", "java", "jdk", "jre", "jmx"];

/// Such a task may write a file that the settings of a node name.
const FOR_KEYS: [&str; 8] = ["cert", "jks", "key", "p12", "pem", "ssl", "store", "tls"];

/// A task with any module.
struct AnyTask<'t> {
    written: &'t JinjaValue,
    module: &'t str,
    place: Span,
    known: Option<AnsibleModule>,
    options: &'t JinjaValue,
}

impl<'t> AnyTask<'t> {
    fn of(written: &'t JinjaValue, known: Option<&'t AnsibleTask<'t>>) -> Option<AnyTask<'t>> {
        let is_module = |key: &str| !followed::is_keyword_of_task(key);
        let (key, options) = match known {
            Some(task) => (task.name, &task.options),
            None => {
                written.entries().find(|(key, _)| is_module(key.source())).map(|(key, all)| (key, all))?
            }
        };
        let module = key.source().rsplit('.').next()?;
        Some(AnyTask { written, module, place: key.place()?, known: known.map(|task| task.module), options })
    }

    /// Its options and the items of its loop as they are written, in lower case.
    fn words(&self) -> String {
        let items = task::loop_of(self.written).map(|(_, items)| items);
        let scalars = items.into_iter().chain([self.options]).flat_map(|value| leaves("", value));
        Vec::from_iter(scalars.map(|(_, scalar)| scalar.source())).join(" ").to_lowercase()
    }

    /// Is it a command that leaves the host as it is?
    fn only_reads(&self) -> bool {
        let line = self.options.get("").or(self.options.get("cmd")).unwrap_or(self.options);
        if !matches!(self.module, "command" | "shell") || line.source().is_empty() {
            return false;
        }
        let script = script::parse_words(Text::decoded(line.source(), self.place).slice());
        script.commands.iter().all(harm::only_reads)
    }

    fn subject(&self) -> InputSubject {
        let words = self.words();
        let effect = if self.only_reads() {
            TaskEffect::Reads
        } else if contains_any(&words, &["absent", "stopped", "unmounted"]) {
            TaskEffect::Removes
        } else if self.known == Some(AnsibleModule::Edit) && words.contains("server.properties") {
            TaskEffect::EditsSettings
        } else {
            TaskEffect::Usual
        };
        InputSubject::Task(self.module.to_owned(), effect)
    }
}

impl PlaybookRun<'_, '_, '_> {
    /// `known` has the parts of the task if its module matters for the model.
    pub(super) fn record(
        &mut self,
        written: &JinjaValue,
        known: Option<&AnsibleTask<'_>>,
        hosts: &TaskHosts,
        context: &TaskContext,
    ) {
        if !self.repository.reader.options.is_for_plan {
            return;
        }
        let Some(task) = AnyTask::of(written, known).filter(|task| !IDLE.contains(&task.module)) else {
            return;
        };
        let role = context.roles.last().map_or("", String::as_str);
        let name = path::file_name(role).to_lowercase();
        let words = task.words();
        let says = |parts: &[&str]| parts.iter().any(|part| words.contains(part) || name.contains(part));

        let is_neighbour =
            !name.contains("jmx") && name.split(['-', '_', '.']).any(|word| NEIGHBOURS.contains(&word));
        let is_for_kafka = !is_neighbour && (says(&FOR_KAFKA) || task.module == "mount");
        let may_count = is_for_kafka
            || role.is_empty()
            || says(&FOR_KEYS)
            || self.repository.role_leads_to(PlaybookGoal::Server, role, &self.home, 0);
        if (!may_count && context.notifies.is_empty()) || !self.may_begin(written, hosts, context) {
            return;
        }

        let is_at_once =
            AT_ONCE.contains(&task.module) || (says(&WORDS_AT_ONCE) && task.options.get("content").is_none());
        let never_changes = written.get("changed_when").and_then(JinjaValue::truth) == Some(false);
        let takes = if is_at_once || never_changes || task.only_reads() {
            TakesEffect::NoRestart
        } else {
            TakesEffect::Restart
        };
        for (host, chance) in hosts.iter().copied() {
            self.each_round(written, (host, chance), context, |run, context, chance| {
                let payload = run.payload(&task, host, context).unwrap_or(TaskPayload::Nothing);
                let source =
                    if let TaskPayload::Template(file, _) = payload { file } else { task.place.file };
                let outcome = run.outcome(task.place, task.options, &payload, host, context);
                let items = run.items(&task, payload, (host, chance), context);
                run.keep_outcome(outcome, &items, (written, task.options), host, context);
                if may_count
                    && run.budget.keep(items.iter().map(DeliveredItem::bytes).sum())
                    && let Some(setup) = run.setups.get_mut(host)
                {
                    setup.deliveries.push(AnsibleDelivery {
                        role: role.to_owned(),
                        source,
                        is_for_kafka,
                        takes,
                        items,
                    });
                }
            });
        }
    }

    fn payload(&mut self, task: &AnyTask<'_>, host: usize, context: &TaskContext) -> Option<TaskPayload> {
        if let Some(content) = task.options.get("content") {
            return Some(TaskPayload::Content(RenderedTemplate::certain(self.text(host, context, content)?)));
        }
        let written = match task.module {
            "script" => task.options.get("cmd").unwrap_or(task.options),
            _ if task.options.get("remote_src").and_then(JinjaValue::truth) == Some(true) => return None,
            _ => task.options.get("src")?,
        };
        let source = self.text(host, context, written)?;
        let source = source.as_str().split(' ').next()?;

        let is_template = task.known == Some(AnsibleModule::Template);
        let mut found = self.find(context, if is_template { "templates" } else { "files" }, source);
        if found.is_empty() {
            // It may be a folder, with folders in it.
            let patterns = [format!("{source}/{HOLE}"), format!("{source}/{HOLE}/{HOLE}")];
            found = patterns.map(|pattern| self.find(context, "files", &pattern)).concat();
        }

        let name = match found.as_slice() {
            [] => return None,
            [name] if is_template || self.was_read(host, name) => name,
            _ => return Some(TaskPayload::Files(found)),
        };
        let file = self.repository.reader.open(name).ok()?;
        let text = script::text_with_mark(file, self.repository.reader.sources.file(file).as_str());
        let filled = match is_template {
            true => self.evaluate(host, context, |evaluator| evaluator.file(text.slice())),
            false => Some(RenderedTemplate::verbatim(text.slice())),
        };
        Some(TaskPayload::Template(file, filled))
    }

    /// Is this a copied file that the model has, such as a unit or a compose file?
    fn was_read(&self, host: usize, name: &str) -> bool {
        let file = self.repository.reader.sources.find(name);
        self.setups.get(host).is_some_and(|setup| setup.files.iter().any(|one| Some(one.template) == file))
    }

    fn items(
        &self,
        task: &AnyTask<'_>,
        payload: TaskPayload,
        (host, chance): (usize, TaskCertainty),
        context: &TaskContext,
    ) -> Vec<DeliveredItem> {
        let dest = task.options.get("dest").and_then(|dest| self.text(host, context, dest));
        let mut path = dest.map(|dest| dest.as_str().replace(HOLE, "…")).unwrap_or_default();
        let mut marker = DeliveryBuilder::new(self, host, context);

        let is_file = !matches!(payload, TaskPayload::Nothing) && !path.is_empty();
        mark_options(&mut marker, task, is_file);
        if chance < TaskCertainty::Always {
            task::loop_of(task.written).inspect(|(_, items)| marker.value("loop", items));
            let conditions = task.written.get("when").into_iter().flat_map(JinjaValue::listed);
            conditions.filter_map(JinjaValue::place).for_each(|place| marker.expression(place));
        }
        marker.name(if is_file { InputSubject::TaskForFile(path.clone()) } else { task.subject() });

        let mut items = Vec::new();
        let sources = &self.repository.reader.sources;
        match payload {
            TaskPayload::Nothing => {}
            TaskPayload::Files(names) => {
                let is_folder =
                    names.len() > 1 || path.ends_with('/') || task.known != Some(AnsibleModule::Copy);
                for source in names {
                    let path =
                        if is_folder { path::join(&path, path::file_name(&source)) } else { path.clone() };
                    items.push(DeliveredItem::Copied { path, source, variable: None });
                }
            }
            TaskPayload::Template(file, None) => {
                marker.expression(Span::new(file, 0..sources.file(file).bytes().len()))
            }
            TaskPayload::Template(file, Some(filled)) => {
                path.extend(path.ends_with('/').then(|| path::file_name(sources.name(file))));
                marker.holes_of_template(&filled.text.to_text(), file);
                items.extend(rendered(&path, &filled));
            }
            TaskPayload::Content(filled) => {
                marker.holes(&filled.text.to_text());
                items.extend(rendered(&path, &filled));
            }
        }
        marker.name(InputSubject::ValueIn(Box::new(InputSubject::File(FileRoute::Inside, path))));
        items.extend(marker.finish());
        items
    }
}

fn mark_options(marker: &mut DeliveryBuilder<'_, '_, '_, '_>, task: &AnyTask<'_>, is_file: bool) {
    match task.known {
        Some(AnsibleModule::SetFact | AnsibleModule::Container) => marker.holes_of_value(task.options),
        _ if is_file => {
            let counts = |key: &JinjaValue| {
                !matches!(key.source(), "src" | "dest" | "content" | "backup" | "validate")
            };
            marker
                .value("", &JinjaValue::map(task.options.entries().filter(|(key, _)| counts(key)).cloned()));
            task.options.get("dest").inspect(|dest| marker.holes_of_value(dest));
        }
        _ => marker.value("", task.options),
    }
    for key in ["args", "become_user", "environment"] {
        task.written.get(key).inspect(|value| marker.value(key, value));
    }
}

/// `None` for the settings of a server and for a compose file, which are compared by their meaning.
fn rendered(path: &str, filled: &RenderedTemplate) -> Option<DeliveredItem> {
    let is_compose = kafka_signs::lines(filled.text.as_str().as_bytes()).any(|line| line.text == "services:");
    let is_server =
        !by_name::is_sh(path) && !path.ends_with(".service") && nodes::server_text(filled).is_some();
    (!is_compose && !is_server)
        .then(|| DeliveredItem::Rendered { path: path.to_owned(), text: filled.text.to_text() })
}
