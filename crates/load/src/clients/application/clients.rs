//! Creates clients from the broker addresses that were found in a file or container, and adds them to the model.

use super::setting_names::is_ignored_by_spring;
use crate::shared::prelude::*;
use crate::shared::programs::program::EmbeddedClientSettings;
use crate::shared::properties::standalone;

/// The name of a key, variable, option or file, followed by the address in it. This is the form of [`Client::bootstrap`].
pub(super) type NamedAddress = (Text, Text);

/// Creates the client that is configured by `file`. The release of its Kafka library is unknown.
pub(super) fn client_for_file(reader: &Reader<'_>, file: FileId, bootstrap: Vec<NamedAddress>) -> Client {
    let file_path = reader.sources.name(file);
    let settings = EmbeddedClientSettings { bootstrap, settings_by_kind: Vec::new() };
    let client = standalone::build_program_client(
        file,
        reader.names.below_root(file_path),
        path::parent(file_path),
        settings,
    );
    Client { versions: VersionSet::NONE, ..client }
}

/// Creates the client that runs in a container. Returns `None` if `bootstrap` is empty.
pub(super) fn client_for_process(
    model: &Model,
    process_ref: ProcessRef,
    name: &str,
    bootstrap: Vec<NamedAddress>,
) -> Option<Client> {
    if bootstrap.is_empty() {
        return None;
    }

    let (deployment, process) = (model.deployment_of(process_ref)?, model.process(process_ref)?);
    Some(Client::of_process(name.to_owned(), process_ref, (deployment, process), bootstrap))
}

/// Adds known programs to the model, each both as a neighbour and as a client.
pub(super) fn add_programs(model: &mut Model, programs: Vec<(Neighbour, Client)>) {
    for (neighbour, client) in programs {
        model.neighbours.push(neighbour);
        model.clients.push(client);
    }
}

/// Adds clients that run in containers. If a container already has a client, its first client gets the new addresses instead.
pub(super) fn merge(clients: &mut Vec<Client>, new_clients: Vec<Client>) {
    if new_clients.is_empty() {
        return;
    }

    // In reverse order, so that the first client of a container overwrites the later ones.
    let mut index_by_process: HashMap<Option<ProcessRef>, usize> =
        clients.iter().enumerate().rev().map(|(index, client)| (client.process, index)).collect();
    for new_client in new_clients {
        let index = *index_by_process.entry(new_client.process).or_insert(clients.len());
        match clients.get_mut(index) {
            Some(existing) => add_addresses(existing, new_client),
            None => clients.push(new_client),
        }
    }
}

/// Adds the addresses of `new_client` that `existing` does not already have from the same place in a file.
///
/// If `new_client` uses Spring's default address, `existing` first loses the addresses that Spring ignores. It is marked as using the
/// default if no address remains.
fn add_addresses(existing: &mut Client, mut new_client: Client) {
    // A Spring application that falls back to its default address does not read a variable such as `KAFKA_BROKERS`.
    if new_client.uses_default_bootstrap {
        existing.bootstrap.retain(|(name, _)| !is_ignored_by_spring(name.as_str()));
        existing.uses_default_bootstrap = existing.bootstrap.is_empty();
    }

    let is_duplicate = |new: &Text| existing.bootstrap.iter().any(|(_, old)| overlap(new.span(), old.span()));
    new_client.bootstrap.retain(|(_, address)| !is_duplicate(address));
    existing.bootstrap.extend(new_client.bootstrap);
}

fn overlap(left: Span, right: Span) -> bool {
    left.file == right.file && left.start < right.end && right.start < left.end
}
