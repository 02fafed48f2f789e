//! Lists the source files from which the checks take a value. Many more are searched, and those stay unlisted.

use crate::shared::prelude::*;
use kraftlint_model::clients::size_limits::NamedSizeLimits;
use kraftlint_model::files::note::FileNote;

const WHAT: &str = "source code with settings for Kafka";

/// Adds a note for each of these files. `notes` stay sorted by path.
pub(crate) fn note(sources: &Sources, model: &Model, notes: &mut Vec<FileNote>) {
    let mut files = with_limits(&model.size_limits);
    files.extend(model.clients.iter().flat_map(of_client));
    files.extend(model.neighbours.iter().flat_map(of_framework));
    files.extend(model.foreign_settings.iter().map(|setting| setting.key.file()));

    let mut names: HashSet<&str> = files.into_iter().map(|file| sources.name(file)).collect();
    names.retain(|name| by_name::is_program(name));
    notes.retain(|note| !names.contains(note.path.as_str()));
    for name in names {
        notes.push(FileNote { path: name.to_owned(), used: true, what: WHAT.to_owned() });
    }
    notes.order_by(|one, other| one.path.cmp(&other.path));
}

fn with_limits(limits: &NamedSizeLimits) -> Vec<FileId> {
    let mut files = Vec::from_iter(limits.producers.values().flatten().map(|one| one.value.file()));
    files.extend(limits.with_default.values().map(|producer| producer.place.file));
    files.extend(limits.topics.values().flatten().map(|topic| topic.limit.place.file));
    files.extend(limits.foreign_keys.values().flatten().map(|key| key.place.file));
    files.extend(limits.sent_to.values().flatten().map(Text::file));
    let nearby = limits.nearby.values().flat_map(|nearby| [nearby.most_sent, nearby.least_accepted]);
    files.extend(nearby.flatten().map(|limit| limit.place.file));
    files
}

fn of_client(client: &Client) -> Vec<FileId> {
    let application = &client.application;
    let settings = client.parts.iter().flat_map(|(_, settings)| settings.iter()).chain(client.login.iter());

    let mut files = Vec::from_iter(client.bootstrap.iter().map(|(_, address)| address.file()));
    files.extend(settings.map(|setting| setting.value.file()));
    files.extend(client.output.topics.iter().map(Text::file));
    files.extend(application.misnamed.iter().map(|variable| variable.read.file()));
    files.extend(application.old_protocol.map(|place| place.file));
    files.extend(application.features.iter().map(|(_, place)| place.file));
    files
}

fn of_framework(program: &Neighbour) -> Vec<FileId> {
    let code = &program.code;
    let annotations = code.listeners.iter().map(|listener| &listener.annotation);
    annotations.chain(&code.without_registry).chain(code.replicas.iter().flatten()).map(Text::file).collect()
}
