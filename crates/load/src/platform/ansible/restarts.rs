//! Decides whether a task restarts Kafka.
//!
//! A unit or container that an earlier task has set up to start a node counts as Kafka. For any other service, the name decides.

use super::config;
use super::run::{PlaybookRun, TaskContext};
use super::setup::HostSetup;
use super::task::{AnsibleTask, ModuleKind};
use crate::shared::prelude::*;
use kraftlint_knowledge::script::harm;
use kraftlint_reading::jinja::JinjaValue;
use kraftlint_reading::text::HOLE;

/// Words in the names of roles and services for the programs that run beside Kafka, as in `kafka-connect`.
pub(super) const NEIGHBOUR_WORDS: [&str; 10] = [
    "client",
    "connect",
    "exporter",
    "manager",
    "mirror",
    "mirrormaker",
    "registry",
    "rest",
    "ui",
    "zookeeper",
];

/// Words in the names of unrelated services that often run on the hosts of a cluster.
const UNRELATED_SERVICE_WORDS: &[&str] = &[
    "agent",
    "alloy",
    "chrony",
    "chronyd",
    "cron",
    "filebeat",
    "firewalld",
    "haproxy",
    "nginx",
    "prometheus",
    "rsyslog",
    "sshd",
    "telegraf",
    "ufw",
];

/// The modules that can restart a service or a container.
const SERVICE_MODULES: &[&str] = &[
    "docker_compose",
    "docker_compose_v2",
    "docker_container",
    "podman_container",
    "service",
    "supervisorctl",
    "systemd",
    "systemd_service",
    "sysvinit",
];

/// The programs that take a verb such as `restart`, and the names of services.
const SERVICE_MANAGERS: &[&str] =
    &["docker", "docker-compose", "podman", "podman-compose", "service", "supervisorctl", "systemctl"];

/// The arguments with which a service manager stops or restarts a service.
const RESTART_VERBS: &[&str] =
    &["restart", "try-restart", "reload-or-restart", "stop", "down", "--force-recreate"];

/// How likely it is that a task stops or restarts Kafka, from the least to the most likely.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum EffectOnKafka {
    /// The task restarts an unknown service, or runs an unknown program.
    Unknown,
    /// The task runs a program such as `roll-kafka.sh`, or puts Kafka's service into an unknown state.
    MayRestartKafka,
    RestartsKafka,
}

/// The kinds of module that can restart Kafka.
#[derive(Clone, Copy, PartialEq, Eq)]
enum RestartingModule {
    Command,
    Reboot,
    Service,
}

impl ModuleKind for RestartingModule {
    fn takes_command_line(self) -> bool {
        self == RestartingModule::Command
    }
}

impl PlaybookRun<'_, '_, '_> {
    /// Returns the effect of a task on Kafka and the place of the task, or `None` if the task leaves Kafka running.
    pub(super) fn effect_on_kafka(
        &self,
        task_yaml: &JinjaValue,
        host: usize,
        context: &TaskContext,
    ) -> Option<(EffectOnKafka, Span)> {
        let task = AnsibleTask::parse_with(task_yaml, restarting_module)?;
        let (setup, place) = (self.setups.get(host)?, task.module_key.place()?);
        let effect = match task.module {
            RestartingModule::Command => {
                let line = self.command_line(&task, host, context)?;
                script_effect(setup, &script::parse_words(Text::decoded(line.as_str(), place).slice()))?
            }
            RestartingModule::Reboot => EffectOnKafka::RestartsKafka,
            RestartingModule::Service => self.service_module_effect(&task, setup, host, context)?,
        };
        Some((effect, place))
    }

    /// Returns the effect of a module such as `systemd` or `docker_container`.
    fn service_module_effect(
        &self,
        task: &AnsibleTask<'_, RestartingModule>,
        setup: &HostSetup,
        host: usize,
        context: &TaskContext,
    ) -> Option<EffectOnKafka> {
        let option =
            |names: &[&str]| Some(self.render_text(host, context, task.option(names)?)?.as_str().to_owned());
        let state = option(&["state"]).unwrap_or_default();
        let is_forced = option(&["restart", "restarted", "force_restart", "recreate"])
            .is_some_and(|word| word == "always" || config::is_truthy(&word));

        let effect_if_kafka = if is_forced || matches!(state.as_str(), "restarted" | "stopped" | "absent") {
            EffectOnKafka::RestartsKafka
        } else if state.contains(HOLE) {
            EffectOnKafka::MayRestartKafka
        } else {
            return None;
        };
        let service = option(&["name", "service", "unit", "services", "project_src"])?;
        Some(restart_effect(setup, &service)?.min(effect_if_kafka))
    }
}

fn restarting_module(key: &str, _: &JinjaValue) -> Option<RestartingModule> {
    match key.rsplit('.').next()? {
        "command" | "raw" | "script" | "shell" => Some(RestartingModule::Command),
        "reboot" => Some(RestartingModule::Reboot),
        name => SERVICE_MODULES.contains(&name).then_some(RestartingModule::Service),
    }
}

/// Returns the strongest effect among the commands of a script.
fn script_effect(setup: &HostSetup, script: &Script) -> Option<EffectOnKafka> {
    let commands = script.commands.iter().filter(|command| !harm::only_reads(command));
    commands
        .filter_map(|command| command_effect(setup, command.program(), &Vec::from_iter(command.texts())))
        .max()
}

/// Returns the effect of running `program` with `words`, or `None` for a service manager that leaves Kafka running.
fn command_effect(setup: &HostSetup, program: &str, words: &[&str]) -> Option<EffectOnKafka> {
    if program == "reboot" || program.starts_with("kafka-server-stop") {
        return Some(EffectOnKafka::RestartsKafka);
    }
    if !SERVICE_MANAGERS.contains(&program) {
        let mentions = |part: &str| program.contains(part) || words.iter().any(|word| word.contains(part));
        let suggests_restart =
            mentions("kafka") && ["restart", "roll", "stop", "kill"].into_iter().any(mentions);
        return Some(if suggests_restart { EffectOnKafka::MayRestartKafka } else { EffectOnKafka::Unknown });
    }
    if !words.iter().any(|word| RESTART_VERBS.contains(word)) {
        return None;
    }

    let is_service = |word: &&str| {
        !RESTART_VERBS.contains(word) && path::file_name(word) != program && !word.starts_with('-')
    };
    let services = Vec::from_iter(words.iter().copied().filter(is_service));
    // `docker-compose restart` restarts all services of some project.
    if services.is_empty() {
        return Some(EffectOnKafka::Unknown);
    }
    services.into_iter().filter_map(|service| restart_effect(setup, service)).max()
}

/// Returns the effect of restarting the unit, the container or the Compose project with this `name` or path.
fn restart_effect(setup: &HostSetup, name: &str) -> Option<EffectOnKafka> {
    let name = name.trim_end_matches(".service").trim_end_matches('/');
    if service_starts_node(setup, name) {
        return Some(EffectOnKafka::RestartsKafka);
    }

    let name = name.to_lowercase();
    let words = Vec::from_iter(name.split(|c: char| !c.is_alphabetic()));
    if words.iter().any(|word| NEIGHBOUR_WORDS.contains(word) || UNRELATED_SERVICE_WORDS.contains(word)) {
        return None;
    }
    // Confluent Platform calls its units `confluent-server` and `confluent-kcontroller`.
    let is_kafka = name == "confluent-server"
        || words.iter().any(|word| matches!(*word, "kafka" | "kraft" | "kcontroller"));
    Some(if is_kafka { EffectOnKafka::RestartsKafka } else { EffectOnKafka::Unknown })
}

/// Returns `true` if a task has set up a unit, a file, a folder or a container with this `name` that starts a node.
fn service_starts_node(setup: &HostSetup, name: &str) -> bool {
    let starts_node = |text: &str| text.contains("kafka-server-start") || text.contains("PROCESS_ROLES");
    for file in &setup.files {
        let unit = path::file_name(&file.path).strip_suffix(".service");
        let has_name = unit == Some(name) || file.path == name || path::parent(&file.path) == name;
        if has_name && file.text().is_some_and(starts_node) {
            return true;
        }
    }
    setup.container_and_edit_tasks.iter().any(|(module_key, options)| {
        options.get("name").is_some_and(|container| container.raw_text() == name)
            && module_key.place().is_some_and(|place| starts_node(options.to_json(place).as_str()))
    })
}
