//! Whether a task restarts Kafka. The unit or container that runs it decides; only without one, the name does.

use super::config;
use super::followed::has;
use super::run::{PlaybookRun, TaskContext};
use super::setup::HostSetup;
use super::task::{AnsibleModule, AnsibleTask};
use crate::shared::prelude::*;
use kraftlint_knowledge::script::harm;
use kraftlint_reading::jinja::JinjaValue;
use kraftlint_reading::text::HOLE;

/// Words in the names of roles and services for the programs beside Kafka.
pub(super) const NEIGHBOURS: [&str; 10] = [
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

/// The same for other services that run on the hosts of a cluster.
const OTHERS: &str =
    "agent alloy chrony chronyd cron filebeat firewalld haproxy nginx prometheus rsyslog sshd telegraf ufw";

const MODULES: &str = "\
    docker_compose docker_compose_v2 docker_container podman_container reboot service supervisorctl systemd \
    systemd_service sysvinit";

/// The programs that take a verb such as `restart`, and the names of services.
const MANAGERS: &str = "docker docker-compose podman podman-compose service supervisorctl systemctl";

const VERBS: &str = "restart try-restart reload-or-restart stop down --force-recreate";

/// What a task does that may concern Kafka, the least first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum EffectOnKafka {
    /// It restarts an unknown service, or runs an unknown program.
    Unknown,
    /// It runs an unknown program that is probably for Kafka.
    MayRestartKafka,
    RestartsKafka,
}

impl PlaybookRun<'_, '_, '_> {
    /// With the place of the task. `None` if it leaves Kafka running.
    pub(super) fn effect(
        &self,
        written: &JinjaValue,
        host: usize,
        context: &TaskContext,
    ) -> Option<(EffectOnKafka, Span)> {
        let task = AnsibleTask::with(written, restarting_module)?;
        let (setup, place) = (self.setups.get(host)?, task.name.place()?);
        if task.module == AnsibleModule::Command {
            let line = self.command_line(&task, host, context)?;
            let script = script::parse_words(Text::decoded(line.as_str(), place).slice());
            let acting = script.commands.iter().filter(|command| !harm::only_reads(command));
            let effects = acting
                .filter_map(|command| of_command(setup, command.program(), &Vec::from_iter(command.texts())));
            return Some((effects.max()?, place));
        }
        if task.name.source().ends_with("reboot") {
            return Some((EffectOnKafka::RestartsKafka, place));
        }

        let option =
            |names: &[&str]| Some(self.text(host, context, task.option(names)?)?.as_str().to_owned());
        let state = option(&["state"]).unwrap_or_default();
        let is_forced = option(&["restart", "restarted", "force_restart", "recreate"])
            .is_some_and(|word| word == "always" || config::is_yes(&word));
        let most = match state.as_str() {
            "restarted" | "stopped" | "absent" => EffectOnKafka::RestartsKafka,
            _ if is_forced => EffectOnKafka::RestartsKafka,
            _ if state.contains(HOLE) => EffectOnKafka::MayRestartKafka,
            _ => return None,
        };
        let name = option(&["name", "service", "unit", "services", "project_src"])?;
        Some((of_restart(setup, &name)?.min(most), place))
    }
}

fn restarting_module(key: &str, _: &JinjaValue) -> Option<AnsibleModule> {
    match key.rsplit('.').next()? {
        "command" | "raw" | "script" | "shell" => Some(AnsibleModule::Command),
        name => has(MODULES, name).then_some(AnsibleModule::Opaque),
    }
}

fn of_command(setup: &HostSetup, program: &str, words: &[&str]) -> Option<EffectOnKafka> {
    if program == "reboot" || program.starts_with("kafka-server-stop") {
        return Some(EffectOnKafka::RestartsKafka);
    }
    if !has(MANAGERS, program) {
        let says = |part: &str| program.contains(part) || words.iter().any(|word| word.contains(part));
        let is_for_kafka = says("kafka") && ["restart", "roll", "stop", "kill"].into_iter().any(says);
        return Some(if is_for_kafka { EffectOnKafka::MayRestartKafka } else { EffectOnKafka::Unknown });
    }

    words.iter().find(|word| has(VERBS, word))?;
    let is_name =
        |word: &&&str| !has(VERBS, word) && path::file_name(word) != program && !word.starts_with('-');
    let names = Vec::from_iter(words.iter().filter(is_name));
    if names.is_empty() {
        return Some(EffectOnKafka::Unknown);
    }
    names.into_iter().filter_map(|name| of_restart(setup, name)).max()
}

/// What it does to restart the unit, the container or the Compose project with this `name` or path.
fn of_restart(setup: &HostSetup, name: &str) -> Option<EffectOnKafka> {
    let name = name.trim_end_matches(".service").trim_end_matches('/');
    if runs_kafka(setup, name) {
        return Some(EffectOnKafka::RestartsKafka);
    }

    let name = name.to_lowercase();
    let words = Vec::from_iter(name.split(|c: char| !c.is_alphabetic()));
    if words.iter().any(|word| NEIGHBOURS.contains(word) || has(OTHERS, word)) {
        return None;
    }
    let is_kafka =
        name == "confluent-server" || words.iter().any(|word| has("kafka kraft kcontroller", word));
    Some(if is_kafka { EffectOnKafka::RestartsKafka } else { EffectOnKafka::Unknown })
}

/// Has a task set up something of this name that starts a node?
fn runs_kafka(setup: &HostSetup, name: &str) -> bool {
    let starts_node = |text: &str| text.contains("kafka-server-start") || text.contains("PROCESS_ROLES");
    for file in &setup.files {
        let unit = path::file_name(&file.path).strip_suffix(".service");
        let is_named = unit == Some(name) || file.path == name || path::parent(&file.path) == name;
        if is_named && file.contents.as_ref().is_some_and(|filled| starts_node(filled.text.as_str())) {
            return true;
        }
    }
    setup.tasks.iter().any(|(module, options)| {
        options.get("name").is_some_and(|own| own.source() == name)
            && module.place().is_some_and(|place| starts_node(options.json(place).as_str()))
    })
}
