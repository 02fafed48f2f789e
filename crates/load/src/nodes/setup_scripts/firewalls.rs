//! The firewalls that scripts set up on the machines of nodes.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::nearby::is_named_in;
use super::script_nodes::{self, ScriptNodeFinder};
use crate::shared::firewall::changes::{self, FirewallChange, FirewallStep};
use crate::shared::firewall::{reloads, replay, tasks};
use crate::shared::prelude::*;
use crate::shared::shell::cloud_init;
use kraftlint_model::network::firewall::{Firewall, FirewallAction, FirewallManager, FirewallRule};

/// What one script does to firewalls.
struct Changes {
    /// Each with the host that its command is sent to, if that is known.
    steps: Vec<(Option<String>, FirewallStep)>,
    /// Those hosts, each once.
    hosts: Vec<String>,
}

/// A script, as it concerns one machine.
#[derive(PartialEq, Eq, Hash)]
struct Part {
    script: FileId,
    /// Those of its hosts that are this machine.
    hosts: Vec<String>,
}

/// The scripts of one machine.
#[derive(Default, PartialEq, Eq, Hash)]
struct Machine {
    own: Vec<Part>,
    /// Those that may be for another machine. They close nothing.
    possible: Vec<Part>,
}

/// Gives the nodes their firewalls.
pub(crate) fn read(reader: &mut Reader<'_>, model: &mut Model, files: &[(Candidate, FileId)]) {
    let mut scripts = Vec::new();
    for (candidate, file) in files {
        let Some(script) = commands(reader, candidate, *file) else { continue };
        let starts = script.commands.iter().any(starts_kafka);
        scripts.push((script_nodes::is_aside(reader, model, *file), *file, starts, Changes::new(&script)));
    }
    scripts.retain(|(.., changes)| !changes.steps.is_empty());
    // One in a folder such as `old` only counts for a machine that has no other.
    scripts.order_by_key(|(is_aside, ..)| *is_aside);

    let mut reach = ScriptNodeFinder::new(model);
    let mut machines: BTreeMap<NodeRef, Machine> = BTreeMap::new();
    let mut by_script = HashMap::default();
    for (is_aside, file, starts, changes) in scripts {
        let named = reach.nodes(reader, file);
        // Without a sign of its machine, it may still open a port on any.
        let nodes = if named.is_empty() { reach.near(reader, file) } else { named.clone() };
        let is_for_kafka = named.len() == 1 || starts;

        let mut is_used = false;
        for node in nodes {
            let hosts = changes.hosts.iter().filter(|host| is_named_in(node, host)).cloned().collect();
            let part = Part { script: file, hosts };
            let machine = machines.entry(node.at).or_default();
            let is_spare = is_aside && !machine.own.is_empty();

            let ports = node.listener_ports();
            let is_for_node = |step: FirewallStep| is_for_kafka || names_port(&step, &ports);
            if !named.is_empty() && !is_spare && changes.in_part(&part).any(is_for_node) {
                machine.own.push(part);
                is_used = true;
            } else {
                machine.possible.push(part);
            }
        }
        if is_used && model.scripts.get(file).is_some_and(|script| !script.is_for_kafka) {
            let parsed = reader.script(file);
            reader.log.note(reader.sources.name(file), true, "commands for a firewall");
            reader.log.comments.extend(&parsed.comments);
        }
        by_script.insert(file, changes);
    }

    let mut replayed = HashMap::default();
    for (at, machine) in machines.into_iter().filter(|(_, machine)| !machine.own.is_empty()) {
        let firewalls = replayed.entry(machine).or_insert_with_key(|machine| machine.firewalls(&by_script));
        let Some(node) = model.nodes.get_mut(at) else { continue };
        node.scripted.firewalls.clone_from(firewalls);
    }
}

impl Machine {
    /// `None` if none is on.
    fn firewalls(&self, scripts: &HashMap<FileId, Changes>) -> Option<Arc<[Firewall]>> {
        let steps = |parts: &[Part]| -> Vec<FirewallStep> {
            parts.iter().filter_map(|part| Some(scripts.get(&part.script)?.in_part(part))).flatten().collect()
        };
        let mut all = Vec::from_iter(steps(&self.possible).iter().filter_map(opening));
        all.extend(steps(&self.own));

        let firewalls = replay::firewalls(&all);
        (!firewalls.is_empty()).then(|| firewalls.into())
    }
}

impl Changes {
    fn new(script: &Script) -> Changes {
        let host = |command: &Command| command.hosts.first().and_then(Text::known).map(str::to_owned);
        let steps = Vec::from_iter(steps(script).into_iter().map(|(command, step)| (host(command), step)));
        Changes { hosts: distinct(steps.iter().filter_map(|(host, _)| host.clone())), steps }
    }

    fn in_part(&self, part: &Part) -> impl Iterator<Item = FirewallStep> {
        self.steps.iter().filter_map(|(host, step)| {
            if host.as_ref().is_none_or(|host| part.hosts.contains(host)) {
                return Some(step.clone());
            }
            // It may be another name of this machine.
            opening(step).filter(|_| !step.change.rules().is_empty())
        })
    }
}

fn commands(reader: &Reader<'_>, candidate: &Candidate, file: FileId) -> Option<Script> {
    match candidate.role {
        Role::Script
            if reader.script_mentions(file, &tasks::SIGNS) && !reader.in_containers.contains(&file) =>
        {
            Some(script_nodes::unrolled(reader, file))
        }
        Role::Yaml => {
            let lines = cloud_init::commands(reader, file, "kafka")?;
            Some(script::ShellOptions::default().unrolled(lines.slice()).without_messages())
        }
        _ => None,
    }
}

/// The changes to a firewall, each with its command.
fn steps(script: &Script) -> Vec<(&Command, FirewallStep)> {
    let (mut commands, mut steps) = (Vec::new(), Vec::new());
    let mut is_final = false;
    for command in script.commands.iter().filter(|command| !command.delegates) {
        let mut found = tasks::of_command(command, command.span);
        if found.is_empty()
            && let Some(change) = unfollowed(command)
        {
            found = changes::in_any(&change, command.span);
        }

        // Such a script does not leave the reload to somebody else.
        is_final |= found.iter().any(|step| matches!(step.change, FirewallChange::Reload))
            || !steps.is_empty() && starts_kafka(command);
        steps.extend(found);
        commands.resize(steps.len(), command);
    }

    reloads::settle(&mut steps, is_final);
    commands.into_iter().zip(steps).collect()
}

/// What a command may do that touches the files of a firewall, or hands rules to it in a way that is not followed.
fn unfollowed(command: &Command) -> Option<FirewallChange> {
    const FILES: [&str; 3] = ["/etc/ufw", "/etc/default/ufw", "/firewalld/"];
    const CLOSING: [&str; 5] = ["ufw deny", "ufw reject", "ufw delete", "--remove-port", "--add-rich"];
    const OPENING: [&str; 3] = ["ufw allow", "--add-port", "--add-service"];
    if matches!(command.program(), "ufw" | "firewall-cmd") {
        return None;
    }

    let has = |parts: &[&str]| {
        let mut words = command.texts().chain(command.writes.iter().map(Text::as_str));
        words.any(|word| parts.iter().any(|part| word.contains(part)))
    };
    if has(&FILES) || has(&CLOSING) || command.has_word("deny") {
        return Some(FirewallChange::unknown(command.span));
    }
    (has(&OPENING) || command.has_word("allow")).then(|| FirewallChange::may_open(command.span))
}

fn starts_kafka(command: &Command) -> bool {
    let is_unit = |word: &str| matches!(word.trim_end_matches(".service"), "kafka" | "confluent-kafka");
    let starts = command.texts().any(|word| matches!(word, "start" | "restart" | "--now"));
    script::starts_server(command)
        || command.program() == "systemctl" && starts && command.texts().any(is_unit)
}

/// Does one of its rules name Kafka's usual port, or one of `ports`?
fn names_port(step: &FirewallStep, ports: &[u16]) -> bool {
    let is_for_kafka =
        |rule: &FirewallRule| ports.iter().chain(&[9092]).any(|port| rule.ports.contains(port));
    let mut rules = step.change.rules().iter().chain(step.change.removed());
    rules.any(|rule| *rule.ports.start() > 0 && is_for_kafka(rule))
}

/// What is left of a change that may be for another machine.
fn opening(step: &FirewallStep) -> Option<FirewallStep> {
    let change = match &step.change {
        FirewallChange::Add(_) | FirewallChange::Loose(_) if !step.change.is_outgoing() => {
            FirewallChange::Loose(
                step.change
                    .rules()
                    .iter()
                    .filter(|rule| rule.allows())
                    .map(FirewallRule::uncertain)
                    .collect(),
            )
        }
        FirewallChange::Remove(_)
            if step.change.removed().iter().any(|rule| rule.action == FirewallAction::Deny) =>
        {
            FirewallChange::may_open(step.place)
        }
        FirewallChange::DefaultZone(zone) if zone != "public" => FirewallChange::may_open(step.place),
        FirewallChange::Stop | FirewallChange::Disable => FirewallChange::may_open(step.place),
        // It only counts if another script has rules for Kafka in this firewall.
        FirewallChange::Start if step.manager == FirewallManager::Ufw => FirewallChange::Start,
        _ => return None,
    };
    Some(FirewallStep { change, ..*step })
}
