//! Plays and roles for several hosts that no inventory lists.
//!
//! One host stands for all hosts of a play. Its name, its node id and its peers are unknown, so the result only has what
//! is the same on each of them, such as the ports.

use super::beside::PlaybookResult;
use super::inventory::{Inventory, LikelyHosts, MissingInventory};
use super::likely_hosts::{self, ID_KEYS};
use super::repository::{AnsibleRepository, PlaybookGoal};
use super::setup::HostSetup;
use crate::platform::machines::TemplatedMachines;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;
use kraftlint_reading::budget::Budget;
use kraftlint_reading::jinja::{JinjaValue, TracedText};
use kraftlint_reading::text::HOLE;

const QUORUMS: [&str; 4] =
    ["quorum.voters", "quorum.bootstrap.servers", "_QUORUM_VOTERS", "_QUORUM_BOOTSTRAP_SERVERS"];

/// The folder of the role that starts with this file.
pub(super) fn role_of(file: &str) -> Option<&str> {
    let tasks = path::parent(file);
    (path::file_name(tasks) == "tasks" && matches!(path::file_name(file), "main.yml" | "main.yaml"))
        .then(|| path::parent(tasks))
}

/// Makes a playbook for all hosts of a role for Kafka, and returns its name.
pub(super) fn add_playbook(repository: &mut AnsibleRepository<'_, '_>, tasks: &str) -> Option<String> {
    let role = role_of(tasks)
        .filter(|role| repository.role_leads_to(PlaybookGoal::Server, role, path::parent(role), 0))?;
    let (first_key, _) = repository.value(tasks).listed().first()?.entries().next()?.clone();
    let place = first_key.place()?;

    let word = |text: &str| JinjaValue::string(text, place);
    let play = JinjaValue::map([
        (word("hosts"), word("all")),
        (word("roles"), JinjaValue::list([word(path::file_name(role))])),
    ]);
    let name = path::child(role, "(playbook)");
    repository.made_up.insert(name.clone(), JinjaValue::list([play]));
    Some(name)
}

/// What the templates and tasks expect of an inventory. `None` if none of them fills in a node id.
pub(super) fn expected(reader: &Reader<'_>) -> Option<MissingInventory> {
    let mut expected = MissingInventory::default();
    for name in reader.files.listed(&|name| ends_with_any(name, &by_name::ANSIBLE_TEXTS)) {
        let Ok(content) = reader.content(&name) else { continue };
        if memchr::memmem::find(content.bytes(), b"{{").is_none() {
            continue;
        }
        for line in kafka_signs::lines(content.bytes()) {
            let expression = value_of(line.text, &ID_KEYS).and_then(|value| value.split_once("{{"));
            expected.id_variables.extend(expression.and_then(|(_, rest)| first_word(rest)));
            let groups = line.text.split("groups").skip(1).filter(|rest| rest.starts_with(['.', '[']));
            expected.groups.extend(groups.filter_map(|rest| first_word(rest.trim_start_matches(".get("))));
        }
    }
    (!expected.id_variables.is_empty()).then_some(expected)
}

fn first_word(text: &str) -> Option<String> {
    let mut words = text.split(|sign: char| !sign.is_alphanumeric() && !matches!(sign, '_' | '-'));
    words.find(|word| word.starts_with(char::is_alphabetic)).map(str::to_owned)
}

/// The text after one of these keys and its `=` or `:`.
fn value_of<'t>(text: &'t str, keys: &[&str]) -> Option<&'t str> {
    let mut rests = keys.iter().flat_map(|key| text.split(key).skip(1));
    let value = rests.find_map(|rest| rest.trim_start_matches(['"', ' ']).strip_prefix(['=', ':']))?;
    Some(value.trim_start_matches(['"', '\'', ' ', '>', '-', '\\', '\r', '\n']))
}

/// An inventory in `folder` with one host for each `hosts` of the plays for Kafka.
pub(super) fn inventory(
    repository: &mut AnsibleRepository<'_, '_>,
    folder: &str,
    playbooks: &[&str],
    expected: &MissingInventory,
    budget: &Budget,
) -> Option<Inventory> {
    let mut plays = likely_hosts::plays_for_kafka(repository, playbooks)?;
    plays.retain(|play| !play.pattern.is_empty() && !address::is_loopback(&play.pattern));
    let first = plays.first()?;

    let mut inventory = Inventory::new(Vec::new(), first.place);
    let top = if path::file_name(folder) == "playbooks" { path::parent(folder) } else { folder };
    inventory.folders.push(top.to_owned());
    inventory.is_missing = true;
    inventory.likely = Some(first.clone());
    inventory.unlisted = Some(expected.clone());
    for LikelyHosts { pattern, place, .. } in &plays {
        let group = inventory.add_group(&TracedText::new(pattern, *place), budget)?;
        let name = match first_word(pattern) {
            Some(word) if word != "all" && !pattern.contains("{{") => format!("{word}-host"),
            _ => "kafka-host".to_owned(),
        };
        inventory.add_hosts(group, &TracedText::new(name, *place), &[], budget)?;
    }
    inventory.finish(budget)
}

/// Keeps the nodes whose peers must pass published ports or a firewall. For any other, its property file or its task
/// says as much without a guess.
pub(super) fn keep_telling(results: &mut [PlaybookResult]) {
    let has_firewall =
        results.iter().flat_map(|played| &played.setups).any(|setup| !setup.firewall.is_empty());
    for (machines, setup) in results.iter_mut().flat_map(|played| played.each.iter_mut().zip(&played.setups))
    {
        let has_barrier = has_firewall
            || machines.nodes.is_empty() && !setup.tasks.iter().any(|(_, options)| publishes_all(options));
        let has_whole_quorum = machines.servers().filter(|roles| *roles != "broker").count() > 1;
        if !has_barrier || has_whole_quorum || !is_for_several(setup) {
            *machines = TemplatedMachines::default();
        }
    }
}

/// Does this task start a node in a container, and publish the port of each listener as it is?
fn publishes_all(options: &JinjaValue) -> bool {
    let mut variables = options.get("env").into_iter().flat_map(JinjaValue::entries);
    let listeners =
        variables.find(|(name, _)| matches!(name.source(), "KAFKA_LISTENERS" | "KAFKA_CFG_LISTENERS"));
    let (Some((_, listeners)), Some(published)) =
        (listeners, options.get("ports").or(options.get("published_ports")))
    else {
        return false;
    };
    let mut ports = listeners.source().split(',').filter_map(|listener| listener.rsplit(':').next());
    ports.all(|port| published.listed().iter().any(|entry| entry.source() == format!("{port}:{port}")))
}

/// Is it written for several hosts, each with an id of its own?
fn is_for_several(setup: &HostSetup) -> bool {
    let files = setup.files.iter().filter_map(|file| Some(file.contents.as_ref()?.text.clone()));
    let tasks = setup.tasks.iter().filter_map(|(name, options)| Some(options.json(name.place()?)));
    let commands = setup.commands.iter().map(|command| command.line.clone());

    files.chain(tasks).chain(commands).any(|text| {
        let code =
            Vec::from_iter(kafka_signs::lines(text.as_str().as_bytes()).map(|line| line.text)).join("\n");
        let value = |keys| value_of(&code, keys)?.split(['"', '\'', '\n']).next();
        value(&ID_KEYS).is_some_and(|id| id.contains(HOLE))
            && value(&QUORUMS)
                .is_some_and(|list| list.contains(',') || list.contains(HOLE) && !list.contains(':'))
    })
}
