//! Makes the clients that the steps find, and adds them to those that are known.

use crate::shared::prelude::*;
use crate::shared::programs::program::EmbeddedClientSettings;
use crate::shared::properties::standalone;

/// The client that a file with the brokers' addresses stands for. Its library is unknown.
pub(super) fn of_file(reader: &Reader<'_>, file: FileId, bootstrap: Vec<(Text, Text)>) -> Client {
    let (name, inside) = (reader.sources.name(file), EmbeddedClientSettings { bootstrap, parts: Vec::new() });
    let client = standalone::program(file, reader.names.below_root(name), path::parent(name), inside);
    Client { versions: VersionSet::NONE, ..client }
}

/// The client in a container.
pub(super) fn of_process(
    model: &Model,
    at: ProcessRef,
    name: &str,
    bootstrap: Vec<(Text, Text)>,
) -> Option<Client> {
    if bootstrap.is_empty() {
        return None;
    }

    let place = (model.deployment_of(at)?, model.process(at)?);
    Some(Client::of_process(name.to_owned(), at, place, bootstrap))
}

/// Adds known programs, each of which is a client, too.
pub(super) fn add_programs(model: &mut Model, programs: Vec<(Neighbour, Client)>) {
    for (neighbour, client) in programs {
        model.neighbours.push(neighbour);
        model.clients.push(client);
    }
}

/// Adds clients in containers. If a container is a client already, it gets the addresses that it does not have yet.
pub(super) fn merge(clients: &mut Vec<Client>, found: Vec<Client>) {
    if found.is_empty() {
        return;
    }
    let mut first: HashMap<Option<ProcessRef>, usize> =
        clients.iter().enumerate().rev().map(|(i, client)| (client.process, i)).collect();
    for mut new in found {
        let at = *first.entry(new.process).or_insert(clients.len());
        let Some(known) = clients.get_mut(at) else {
            clients.push(new);
            continue;
        };
        if new.asks_default {
            known.bootstrap.retain(|(name, _)| !is_ignored_by_spring(name.as_str()));
            known.asks_default = known.bootstrap.is_empty();
        }
        new.bootstrap.retain(|(_, value)| !known.bootstrap.iter().any(|(_, other)| overlap(value, other)));
        known.bootstrap.extend(new.bootstrap);
    }
}

fn overlap(one: &Text, other: &Text) -> bool {
    let (one, other) = (one.span(), other.span());
    one.file == other.file && one.start < other.end && other.start < one.end
}

/// Other programs read the brokers' address from this variable, but Spring does not.
pub(super) fn is_ignored_by_spring(variable: &str) -> bool {
    matches!(variable, "KAFKA_BOOTSTRAP_SERVERS" | "KAFKA_BROKERS")
}
