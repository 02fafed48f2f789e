//! Makes up an inventory, and if needed a playbook, for plays and roles whose hosts no inventory lists, and selects the nodes to keep.
//!
//! One made-up host represents all hosts of a play. Its name, its node id and its peers are unknown, so its nodes only have what
//! is the same on every host, such as the ports.

use super::beside::PlaybookResult;
use super::inventory::{Inventory, LikelyHosts, MissingInventory};
use super::likely_hosts::{self, NODE_ID_KEYS};
use super::repository::AnsibleRepository;
use super::setup::HostSetup;
use crate::platform::machines::TemplatedMachines;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;
use kraftlint_reading::budget::Budget;
use kraftlint_reading::jinja::{JinjaValue, TracedText};
use kraftlint_reading::text::HOLE;

/// The ends of the names of the settings and environment variables that list the controllers.
const QUORUM_KEYS: [&str; 4] =
    ["quorum.voters", "quorum.bootstrap.servers", "_QUORUM_VOTERS", "_QUORUM_BOOTSTRAP_SERVERS"];

/// Returns the folder of a role, if `file` is its `tasks/main.yml`.
pub(super) fn role_folder(file: &str) -> Option<&str> {
    let folder = path::parent(file);
    let is_main_task_file =
        path::file_name(folder) == "tasks" && matches!(path::file_name(file), "main.yml" | "main.yaml");
    is_main_task_file.then(|| path::parent(folder))
}

/// Makes up a playbook that applies the role of `task_file` to all hosts, and returns its path. Returns `None` if the role sets up no node.
pub(super) fn add_role_playbook(
    repository: &mut AnsibleRepository<'_, '_>,
    task_file: &str,
) -> Option<String> {
    let role = role_folder(task_file)?;
    if !repository.role_may_set_up_server(role, path::parent(role)) {
        return None;
    }
    // The playbook is attributed to the first key of the role's first task.
    let tasks = repository.read_yaml(task_file);
    let (first_key, _) = tasks.as_list().first()?.entries().next()?;
    let place = first_key.place()?;

    let string = |text: &str| JinjaValue::string(text, place);
    let roles = JinjaValue::list([string(path::file_name(role))]);
    let play = JinjaValue::map([(string("hosts"), string("all")), (string("roles"), roles)]);
    // No file has this path. It only places the playbook in the folder of the role.
    let playbook = path::child(role, "(playbook)");
    repository.generated_playbooks.insert(playbook.clone(), JinjaValue::list([play]));
    Some(playbook)
}

/// Returns the groups and node id variables that templates and tasks expect of an inventory, or `None` if no node id is templated.
pub(super) fn expected_inventory(reader: &Reader<'_>) -> Option<MissingInventory> {
    let mut expected = MissingInventory::default();
    for name in reader.files.listed(&|name| ends_with_any(name, &by_name::ANSIBLE_TEXT_EXTENSIONS)) {
        let Ok(content) = reader.content(&name) else { continue };
        if memchr::memmem::find(content.bytes(), b"{{").is_none() {
            continue;
        }
        for line in kafka_signs::lines(content.bytes()) {
            expected.id_variables.extend(node_id_variable(line.text));
            expected.groups.extend(referenced_groups(line.text));
        }
    }
    if expected.id_variables.is_empty() { None } else { Some(expected) }
}

/// Returns `kafka_id` for `node.id={{ kafka_id }}`.
fn node_id_variable(line: &str) -> Option<String> {
    let (_, expression) = text_after_key(line, &NODE_ID_KEYS)?.split_once("{{")?;
    first_word(expression)
}

/// Returns `kafka` for each of `groups.kafka`, `groups['kafka']` and `groups.get('kafka')`.
fn referenced_groups(line: &str) -> impl Iterator<Item = String> {
    let accesses = line.split("groups").skip(1).filter(|rest| rest.starts_with(['.', '[']));
    accesses.filter_map(|access| first_word(access.trim_start_matches(".get(")))
}

/// Returns the first word that starts with a letter.
fn first_word(text: &str) -> Option<String> {
    let mut words = text.split(|c: char| !c.is_alphanumeric() && !matches!(c, '_' | '-'));
    words.find(|word| word.starts_with(char::is_alphabetic)).map(str::to_owned)
}

/// Returns all text after one of the `keys` and its `=` or `:`, without leading quotes, spaces and line continuations.
fn text_after_key<'t>(text: &'t str, keys: &[&str]) -> Option<&'t str> {
    let mut after_keys = keys.iter().flat_map(|key| text.split(key).skip(1));
    let value = after_keys.find_map(|rest| rest.trim_start_matches(['"', ' ']).strip_prefix(['=', ':']))?;
    Some(value.trim_start_matches(['"', '\'', ' ', '>', '-', '\\', '\r', '\n']))
}

/// Makes up an inventory in `folder`, with a group and a host for each `hosts` pattern of the plays for Kafka.
pub(super) fn make_inventory(
    repository: &mut AnsibleRepository<'_, '_>,
    folder: &str,
    playbooks: &[&str],
    expected: &MissingInventory,
    budget: &Budget,
) -> Option<Inventory> {
    let mut plays = likely_hosts::plays_for_kafka(repository, playbooks)?;
    plays.retain(|play| !play.pattern.is_empty() && !address::is_loopback(&play.pattern));
    let first_play = plays.first()?;

    let mut inventory = Inventory::new(Vec::new(), first_play.place);
    // `group_vars` is often next to a folder `playbooks`.
    let variables_folder = if path::file_name(folder) == "playbooks" { path::parent(folder) } else { folder };
    inventory.folders.push(variables_folder.to_owned());
    inventory.is_missing = true;
    inventory.likely_hosts = Some(first_play.clone());
    inventory.unlisted = Some(expected.clone());

    for LikelyHosts { pattern, place, .. } in &plays {
        let group = inventory.add_group(&TracedText::new(pattern, *place), budget)?;
        let host_name = match first_word(pattern) {
            Some(word) if word != "all" && !pattern.contains("{{") => format!("{word}-host"),
            _ => "kafka-host".to_owned(),
        };
        inventory.add_hosts(group, &TracedText::new(host_name, *place), &[], budget)?;
    }
    inventory.finish(budget)
}

/// Keeps only the nodes that peers on other hosts must reach through a barrier: a firewall, or the published ports of a container.
///
/// The node must also be written for several hosts, and be the only possible controller on its host.
/// Any other node can be checked just as well from its template or its task, without making up a host.
pub(super) fn retain_nodes_behind_barriers(results: &mut [PlaybookResult]) {
    let has_firewall =
        results.iter().flat_map(|result| &result.setups).any(|setup| !setup.firewall.is_empty());
    for (machines, setup) in
        results.iter_mut().flat_map(|result| result.machines_by_host.iter_mut().zip(&result.setups))
    {
        let has_only_containers = machines.nodes.is_empty();
        let has_barrier = has_firewall || (has_only_containers && !has_fully_published_container(setup));
        // With several possible controllers on one host, the whole quorum is probably there.
        let has_whole_quorum = machines.server_roles().filter(|roles| *roles != "broker").count() > 1;
        if !has_barrier || has_whole_quorum || !is_for_several_hosts(setup) {
            *machines = TemplatedMachines::default();
        }
    }
}

/// Returns `true` if a task of `setup` starts a container that publishes the ports of all its listeners.
fn has_fully_published_container(setup: &HostSetup) -> bool {
    setup.container_and_edit_tasks.iter().any(|(_, options)| publishes_all_listeners(options))
}

/// Returns `true` if the `options` of a container task set listeners, and publish the port of each under the same number.
fn publishes_all_listeners(options: &JinjaValue) -> bool {
    let mut variables = options.get("env").into_iter().flat_map(JinjaValue::entries);
    let listeners =
        variables.find(|(name, _)| matches!(name.raw_text(), "KAFKA_LISTENERS" | "KAFKA_CFG_LISTENERS"));
    let Some((_, listeners)) = listeners else { return false };
    let Some(published) = options.get("ports").or(options.get("published_ports")) else { return false };

    let mut ports = listeners.raw_text().split(',').filter_map(|listener| listener.rsplit(':').next());
    ports.all(|port| published.as_list().iter().any(|entry| entry.raw_text() == format!("{port}:{port}")))
}

/// Returns `true` if a file, a task or a command of `setup` is written for several hosts, each with a node id of its own.
fn is_for_several_hosts(setup: &HostSetup) -> bool {
    setup.files.iter().filter_map(|file| file.text()).any(has_unknown_id_and_peers)
        || setup
            .container_and_edit_tasks
            .iter()
            .filter_map(|(module_key, options)| Some(options.to_json(module_key.place()?)))
            .any(|json| has_unknown_id_and_peers(json.as_str()))
        || setup.commands.iter().any(|command| has_unknown_id_and_peers(command.line.as_str()))
}

/// Returns `true` if `text` has an unknown node id, and a list of controllers that has or may have several entries.
fn has_unknown_id_and_peers(text: &str) -> bool {
    let code = Vec::from_iter(kafka_signs::lines(text.as_bytes()).map(|line| line.text)).join("\n");
    let value = |keys| text_after_key(&code, keys)?.split(['"', '\'', '\n']).next();
    // An unknown list without a port may have any number of entries, whereas `1@{{ host }}:9093` has one.
    let may_have_several_entries =
        |list: &str| list.contains(',') || (list.contains(HOLE) && !list.contains(':'));
    value(&NODE_ID_KEYS).is_some_and(|id| id.contains(HOLE))
        && value(&QUORUM_KEYS).is_some_and(may_have_several_entries)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_what_a_template_expects_of_an_inventory() {
        assert_eq!(node_id_variable("node.id={{ kafka_id }}").as_deref(), Some("kafka_id"));
        assert_eq!(
            Vec::from_iter(referenced_groups("groups['kafka'] + groups.get('extra')")),
            ["kafka", "extra"]
        );
    }
}
