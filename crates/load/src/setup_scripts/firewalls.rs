//! The firewalls that scripts set up on the machines of nodes.

use std::collections::BTreeMap;

use super::reach;
use crate::shared::cloud_init;
use crate::shared::firewall::changes::{self, Change, Step};
use crate::shared::firewall::{reloads, replay, tasks};
use crate::shared::prelude::*;
use model::firewall::{Action, Manager, Rule};
use model::scripted::Scripted;

/// What the scripts do on one machine.
#[derive(Default)]
struct Machine {
    own: Vec<Step>,
    /// Those of scripts that may be for another machine. They close nothing.
    possible: Vec<Step>,
}

/// Gives the nodes their firewalls.
pub(crate) fn read(reader: &mut Reader<'_>, model: &mut Model, files: &[(Candidate, FileId)]) {
    let mut machines: BTreeMap<NodeRef, Machine> = BTreeMap::new();
    let mut scripts = Vec::new();
    for (candidate, file) in files {
        let Some(script) = commands(reader, candidate, *file) else { continue };
        scripts.push((reach::is_aside(reader, model, *file), candidate, file, script));
    }
    // One in a folder such as `old` only counts for a machine that has no other.
    scripts.order_by_key(|(is_aside, ..)| *is_aside);

    for (is_aside, candidate, file, script) in scripts {
        let steps = steps(&script);
        if steps.is_empty() {
            continue;
        }

        let named = reach::nodes(reader, model, *file);
        // Without a sign of its machine, it may still open a port on any.
        let nodes = if named.is_empty() { reach::near(reader, model, *file) } else { named.clone() };
        let is_for_kafka = named.len() == 1 || script.commands.iter().any(starts_kafka);

        let mut is_used = false;
        for node in nodes {
            let found = on_machine_of(node, &steps);
            let machine = machines.entry(node.at).or_default();
            let is_spare = is_aside && !machine.own.is_empty();
            if !named.is_empty() && !is_spare && (is_for_kafka || has_rule_for(node, &found)) {
                machine.own.extend(found);
                is_used = true;
            } else {
                machine.possible.extend(found.iter().filter_map(opening));
            }
        }
        if is_used && model.scripts.get(*file).is_some_and(|script| !script.is_for_kafka) {
            let parsed = reader.script(*file);
            reader.log.note(&candidate.path, true, "commands for a firewall");
            reader.log.comments.extend(&parsed.comments);
        }
    }

    for (at, machine) in machines.into_iter().filter(|(_, machine)| !machine.own.is_empty()) {
        Scripted::of_mut(model, at).firewalls = replay::firewalls(&[machine.possible, machine.own].concat());
    }
}

fn commands(reader: &Reader<'_>, candidate: &Candidate, file: FileId) -> Option<Script> {
    match candidate.role {
        Role::Script
            if reader.script_mentions(file, &tasks::SIGNS) && !reader.in_containers.contains(&file) =>
        {
            Some(reach::unrolled(reader, file))
        }
        Role::Yaml => {
            let lines = cloud_init::commands(reader, file, "kafka")?;
            Some(script::Shell::default().unrolled(lines.slice()).without_messages())
        }
        _ => None,
    }
}

/// The changes to a firewall, each with its command.
fn steps(script: &Script) -> Vec<(&Command, Step)> {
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
        is_final |= found.iter().any(|step| matches!(step.change, Change::Reload))
            || !steps.is_empty() && starts_kafka(command);
        steps.extend(found);
        commands.resize(steps.len(), command);
    }

    reloads::settle(&mut steps, is_final);
    commands.into_iter().zip(steps).collect()
}

/// What a command may do that touches the files of a firewall, or hands rules to it in a way that is not followed.
fn unfollowed(command: &Command) -> Option<Change> {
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
        return Some(Change::unknown(command.span));
    }
    (has(&OPENING) || command.has_word("allow")).then(|| Change::may_open(command.span))
}

fn starts_kafka(command: &Command) -> bool {
    let is_unit = |word: &str| matches!(word.trim_end_matches(".service"), "kafka" | "confluent-kafka");
    let starts = command.texts().any(|word| matches!(word, "start" | "restart" | "--now"));
    script::starts_server(command)
        || command.program() == "systemctl" && starts && command.texts().any(is_unit)
}

fn on_machine_of(node: &Node, steps: &[(&Command, Step)]) -> Vec<Step> {
    let mut all = Vec::new();
    for (command, step) in steps {
        let host = command.hosts.first().and_then(Text::known);
        if host.is_none_or(|host| reach::is_named_in(node, host)) {
            all.push(step.clone());
        } else if !step.change.rules().is_empty() {
            // It may be another name of this machine.
            all.extend(opening(step));
        }
    }
    all
}

/// Does a rule name a port of the node?
fn has_rule_for(node: &Node, found: &[Step]) -> bool {
    let mut ports = model::machine::ports(node);
    ports.push(9092);
    let mut rules = found.iter().flat_map(|step| step.change.rules().iter().chain(step.change.removed()));
    rules.any(|rule| *rule.ports.start() > 0 && ports.iter().any(|port| rule.ports.contains(port)))
}

/// What is left of a change that may be for another machine.
fn opening(step: &Step) -> Option<Step> {
    let change = match &step.change {
        Change::Add(_) | Change::Loose(_) if !step.change.is_outgoing() => Change::Loose(
            step.change.rules().iter().filter(|rule| rule.allows()).map(Rule::uncertain).collect(),
        ),
        Change::Remove(_) if step.change.removed().iter().any(|rule| rule.action == Action::Deny) => {
            Change::may_open(step.place)
        }
        Change::DefaultZone(zone) if zone != "public" => Change::may_open(step.place),
        Change::Stop | Change::Disable => Change::may_open(step.place),
        // It only counts if another script has rules for Kafka in this firewall.
        Change::Start if step.manager == Manager::Ufw => Change::Start,
        _ => return None,
    };
    Some(Step { change, ..*step })
}
