//! Finds containers that name a broker in a setting of their own, such as `SHOP_KAFKA_ADDR` or `--kafka.server`.
//!
//! Such a setting is mainly recognised by its value: the host and port of a Kafka listener as the container sees it, or a typical
//! mistake such as `localhost` with a broker's port.

mod best_addresses;
mod candidates;
mod known_programs;

use super::clients::{NamedAddress, client_for_process};
use super::mounted_settings::SettingsFileList;
use super::proxies::is_proxy_or_monitor;
use crate::shared::prelude::*;
use best_addresses::best_addresses;
use known_programs::{configured_addresses, default_address};
use kraftlint_knowledge::kafka::hosted;

/// Programs that only work on files, and so do not connect to any address in their arguments or in those files.
const FILE_PROGRAMS: [&str; 22] = [
    "[",
    "cat",
    "cd",
    "chmod",
    "chown",
    "cp",
    "echo",
    "envsubst",
    "exit",
    "grep",
    "kafka-storage",
    "keytool",
    "ls",
    "mkdir",
    "mv",
    "printf",
    "rm",
    "sed",
    "set",
    "tee",
    "test",
    "touch",
];

/// Returns a client for each of the `unknown` containers that names a broker.
pub(super) fn find(reader: &mut Reader<'_>, model: &Model, unknown: &[(ProcessRef, String)]) -> Vec<Client> {
    let has_brokers = model.nodes.iter().any(Node::is_broker);
    let topic_creators: HashSet<ProcessRef> = model.topics.iter().filter_map(|topic| topic.process).collect();
    let settings_files = SettingsFileList::default();

    let mut clients = Vec::new();
    for &(process_ref, ref name) in unknown {
        let bootstrap = if !has_brokers {
            // Without a broker to compare addresses with, only the settings of known programs can be recognised.
            configured_addresses(model, process_ref)
        } else if topic_creators.contains(&process_ref) {
            // A container that creates topics is a tool, not an application.
            continue;
        } else {
            find_bootstrap(reader, model, process_ref, &settings_files)
        };
        clients.extend(client_for_process(model, process_ref, name, bootstrap));
    }
    clients
}

/// Returns the addresses with which a container means to reach a broker. The list is empty if the container is not a client.
fn find_bootstrap(
    reader: &mut Reader<'_>,
    model: &Model,
    process_ref: ProcessRef,
    settings_files: &SettingsFileList,
) -> Vec<NamedAddress> {
    let Some(process) = model.process(process_ref) else { return Vec::new() };
    if is_proxy_or_monitor(reader, process) || only_prepares_files(process) {
        return Vec::new();
    }

    // A program that is configured by options ignores a variable with an address, whatever its name.
    let neighbour = model.neighbour_of(process_ref);
    if neighbour.is_some_and(|neighbour| neighbour.is_complete && neighbour.program.takes_options)
        && let Some(default) = default_address(model, process_ref, process)
    {
        return vec![default];
    }

    let mut bootstrap = best_addresses(reader, model, process_ref, settings_files).unwrap_or_default();
    if let Some(neighbour) = neighbour {
        bootstrap.retain(|(_, address)| !neighbour.ignores_address(address, process));
    }
    if !bootstrap.is_empty() {
        return bootstrap;
    }

    // A known program may use a managed Kafka service rather than a broker in the repository.
    let configured = configured_addresses(model, process_ref);
    let is_hosted = configured.iter().all(|(_, servers)| hosted::is_only_hosted(servers.as_str()));
    if is_hosted { configured } else { Vec::new() }
}

/// Returns `true` if the container has a command, and that command only prints messages and runs [`FILE_PROGRAMS`].
fn only_prepares_files(process: &Process) -> bool {
    let script = process.actions();
    let commands = script.commands.iter().filter(|command| !command.only_starts_commands);
    let mut programs = commands.filter_map(|command| command.words.first()).peekable();

    let has_command = programs.peek().is_some() || !script.messages.is_empty();
    has_command
        && programs.all(|program| {
            FILE_PROGRAMS.contains(&by_name::without_sh_extension(path::file_name(program.text.as_str())))
        })
}
