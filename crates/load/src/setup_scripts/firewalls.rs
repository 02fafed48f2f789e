//! The firewalls that scripts set up on the machines of nodes.

use std::collections::BTreeMap;

use super::reach;
use crate::shared::cloud_init;
use crate::shared::firewall::changes::{self, Change, Changes};
use crate::shared::firewall::tasks;
use crate::shared::prelude::*;
use model::firewall::{Manager, Passage, Rule};
use model::scripted::Scripted;

/// What the scripts do on one machine.
#[derive(Default)]
struct Machine {
    own: Changes,
    /// Those of scripts that may be for another machine. They close nothing.
    possible: Changes,
}

/// Gives the nodes their firewalls.
pub(crate) fn read(reader: &mut Reader<'_>, model: &mut Model, files: &[(Candidate, FileId)]) {
    let mut machines: BTreeMap<NodeRef, Machine> = BTreeMap::new();
    for (candidate, file) in files {
        let Some(script) = commands(reader, candidate, *file) else { continue };
        let steps = steps(&script);
        let Some((first, _)) = steps.first() else { continue };

        let named = reach::nodes(model, &reader.sources, *file);
        // Without a sign of its machine, it may still open a port on any.
        let nodes = if named.is_empty() { reach::near(model, &candidate.path) } else { named.clone() };
        let is_for_kafka = named.len() == 1 || script.commands.iter().any(starts_kafka);

        let mut is_used = false;
        for node in nodes {
            let found = on_machine_of(node, &steps);
            let machine = machines.entry(node.at).or_default();
            if !named.is_empty() && (is_for_kafka || has_rule_for(node, &found)) {
                machine.own.extend(found);
                is_used = true;
            } else {
                machine.possible.extend(found.into_iter().filter_map(|change| opening(change, first.span)));
            }
        }
        if is_used && model.scripts.get(*file).is_some_and(|script| !script.is_for_kafka) {
            let parsed = reader.script(*file);
            reader.log.note(&candidate.path, true, "commands for a firewall");
            reader.log.comments.extend(&parsed.comments);
        }
    }

    for (at, machine) in machines.into_iter().filter(|(_, machine)| !machine.own.is_empty()) {
        let mut all = [machine.possible, machine.own].concat();
        // A rule that is not in effect only explains why no other one lets a connection through.
        all.order_by_key(
            |(_, change)| matches!(change, Change::Add(rule) if rule.passage == Passage::Closed),
        );
        Scripted::of_mut(model, at).firewalls = changes::firewalls(&all);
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

/// The commands that change a firewall, each with its changes.
fn steps(script: &Script) -> Vec<(&Command, Changes)> {
    let last_reload = script.commands.iter().rposition(reloads_firewalld);
    let last_start = script.commands.iter().rposition(starts_kafka);
    let mut steps = Vec::new();
    for (at, command) in script.commands.iter().enumerate().filter(|(_, command)| !command.delegates) {
        let mut found = tasks::of_command(command, command.span);
        if found.is_empty() && may_open_ports(command) {
            found = changes::unknown(command.span);
        }
        found.retain(|(_, change)| !(command.is_conditional && change.denies()));

        // A reload activates the permanent rules before it, and drops the others.
        let is_permanent = command.has_word_with("--perm");
        let is_inactive = match last_reload {
            Some(reload) => is_permanent == (at > reload),
            None => is_permanent && last_start.is_some_and(|start| start > at),
        };
        if is_inactive && command.program() == "firewall-cmd" {
            found.iter_mut().for_each(|(_, change)| deactivate(change));
        }
        if !found.is_empty() {
            steps.push((command, found));
        }
    }
    steps
}

fn deactivate(change: &mut Change) {
    if let Change::Add(rule @ Rule { passage: Passage::Open, .. }) = change {
        rule.passage = Passage::Closed;
    }
}

fn reloads_firewalld(command: &Command) -> bool {
    match command.program() {
        "firewall-cmd" => command.has_word_with("-reload"),
        "systemctl" | "service" => {
            command.has_word_with("firewalld") && (command.has_word("reload") || command.has_word("restart"))
        }
        program => program == "reboot",
    }
}

/// A command that touches the files of a firewall, or hands rules to it in a way that is not followed.
fn may_open_ports(command: &Command) -> bool {
    if matches!(command.program(), "ufw" | "firewall-cmd") {
        return command.has_word("--runtime-to-permanent");
    }
    let is_file =
        |word: &str| ["/etc/ufw", "/etc/default/ufw", "/firewalld/"].iter().any(|part| word.contains(part));
    command.program() == "nft"
        || command.texts().chain(command.writes.iter().map(Text::as_str)).any(is_file)
        || command.has_word("allow")
        || command.has_word_with("ufw allow")
        || ["--add-port", "--add-rich", "--add-service"].iter().any(|option| command.has_word_with(option))
}

fn starts_kafka(command: &Command) -> bool {
    let is_unit = |word: &str| matches!(word.trim_end_matches(".service"), "kafka" | "confluent-kafka");
    let starts = command.texts().any(|word| matches!(word, "start" | "restart" | "--now"));
    script::starts_server(command)
        || command.program() == "systemctl" && starts && command.texts().any(is_unit)
}

fn on_machine_of(node: &Node, steps: &[(&Command, Changes)]) -> Changes {
    let mut all = Vec::new();
    for (command, found) in steps {
        match command.hosts.first().and_then(Text::known) {
            // It may be another name of this machine.
            Some(host) if !reach::is_named_in(node, host) => {
                let rules = found.iter().filter(|(_, change)| matches!(change, Change::Add(_)));
                all.extend(rules.filter_map(|change| opening(change.clone(), command.span)));
            }
            _ => all.extend(found.iter().cloned()),
        }
    }
    all
}

/// Does a rule name a port of the node?
fn has_rule_for(node: &Node, found: &Changes) -> bool {
    let mut ports = model::machine::ports(node);
    ports.push(9092);
    found.iter().any(|(_, change)| {
        matches!(change, Change::Add(rule) if *rule.ports.start() > 0 && ports.iter().any(|port| rule.ports.contains(port)))
    })
}

/// What is left of a change that may be for another machine.
fn opening((manager, change): (Manager, Change), place: Span) -> Option<(Manager, Change)> {
    let change = match change {
        _ if change.denies() => return None,
        Change::Add(rule) | Change::Prepend(rule) => Change::Add(Rule { passage: Passage::Unknown, ..rule }),
        Change::Stop | Change::AllowsRest(true) => Change::unknown(place),
        // It only counts if another script has rules for Kafka in this firewall.
        Change::Start(_) if manager == Manager::Ufw => change,
        Change::Start(_) | Change::Use(_) | Change::AllowsRest(false) => return None,
    };
    Some((manager, change))
}
