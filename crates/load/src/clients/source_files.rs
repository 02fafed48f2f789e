//! Records which source code files the checks take a value from, for `--show-files`. Files that were only searched are not listed.

use crate::shared::prelude::*;
use kraftlint_model::clients::size_limits::NamedSizeLimits;
use kraftlint_model::files::note::FileNote;

const DESCRIPTION: &str = "source code with settings for Kafka";

/// Adds a note for each source code file from which the model has a value, replacing earlier notes about that file.
/// `notes` stay sorted by path.
pub(crate) fn add_notes(sources: &Sources, model: &Model, notes: &mut Vec<FileNote>) {
    let mut files = files_with_size_limits(&model.size_limits);
    files.extend(model.clients.iter().flat_map(files_used_by_client));
    files.extend(model.neighbours.iter().flat_map(files_used_by_neighbour));
    files.extend(model.foreign_settings.iter().map(|setting| setting.key.file()));

    let mut paths: HashSet<&str> = files.into_iter().map(|file| sources.name(file)).collect();
    paths.retain(|path| by_name::is_source_code_or_sql(path));

    notes.retain(|note| !paths.contains(note.path.as_str()));
    for path in paths {
        notes.push(FileNote { path: path.to_owned(), is_used: true, description: DESCRIPTION.to_owned() });
    }
    notes.order_by(|left, right| left.path.cmp(&right.path));
}

fn files_with_size_limits(limits: &NamedSizeLimits) -> Vec<FileId> {
    let mut files = Vec::from_iter(limits.producers.values().flatten().map(|limit| limit.value.file()));
    files.extend(limits.default_producers.values().map(|producer| producer.place.file));
    files.extend(limits.topics.values().flatten().map(|topic| topic.limit.place.file));
    files.extend(limits.foreign_keys.values().flatten().map(|key| key.place.file));
    files.extend(limits.topics_by_file.values().flatten().map(Text::file));

    let nearby = limits
        .nearby
        .values()
        .flat_map(|nearby| [nearby.highest_producer_limit, nearby.lowest_accepting_limit]);
    files.extend(nearby.flatten().map(|limit| limit.place.file));
    files
}

/// Returns the files in which the client's addresses, settings, topics and features are written.
fn files_used_by_client(client: &Client) -> Vec<FileId> {
    let application = &client.application;
    let settings = client
        .embedded_clients
        .iter()
        .flat_map(|(_, settings)| settings.iter())
        .chain(client.auth_settings.iter());

    let mut files = Vec::from_iter(client.bootstrap.iter().map(|(_, address)| address.file()));
    files.extend(settings.map(|setting| setting.value.file()));
    files.extend(client.output.topics.iter().map(Text::file));
    files.extend(application.misnamed_variable.iter().map(|variable| variable.name_in_code.file()));
    files.extend(application.old_protocol.map(|span| span.file));
    files.extend(application.features.iter().map(|(_, span)| span.file));
    files
}

/// Returns the files in which a Spring application's listeners, serializer and replication factors are written.
fn files_used_by_neighbour(neighbour: &Neighbour) -> Vec<FileId> {
    let code = &neighbour.code;
    let annotations = code.listeners.iter().map(|listener| &listener.annotation);
    annotations
        .chain(&code.serializer_without_registry)
        .chain(code.replication_factors.iter().flatten())
        .map(Text::file)
        .collect()
}
