//! Reads the authentication settings of applications from their variables and code, and decides whether there may be more of them.
//! A client that certainly has no such settings connects with PLAINTEXT.
//!
//! The same search also finds the few producer and consumer settings that checks compare with those of the brokers.

mod client_files;
mod code_search;
mod keywords;
mod other_logins;
mod producer_limit;
mod variables;

use super::property_sources::ContainerLogins;
use crate::shared::prelude::*;
use client_files::ClientFiles;
use code_search::CodeSettingsSearch;
use kraftlint_model::ClientKind;
use other_logins::OtherLoginSearch;
use producer_limit::mounted_producer_settings;
use variables::login_from_variables;

/// The keys that checks compare with the brokers' settings, by the kind of client that reads them.
const COMPARED_KEYS: [(ClientKind, &[&str]); 2] = [
    (ClientKind::Consumer, &["session.timeout.ms", "group.protocol"]),
    (ClientKind::Producer, &["max.request.size", "compression.type"]),
];

/// The settings that the variables and code of a client contain.
#[derive(Default)]
pub(super) struct ClientLogin {
    /// The settings for [`Client::auth_settings`].
    pub(super) settings: KafkaSettings,
    /// Whether nothing else in the client's files mentions authentication or encryption. See [`Client::has_all_security_settings`].
    pub(super) is_complete: bool,
    /// The producer and consumer settings to add to [`Client::embedded_clients`].
    pub(super) embedded_clients: Vec<(ClientKind, KafkaSettings)>,
}

/// Returns the login of each of the model's clients, or an empty list if there is no broker.
pub(super) fn find(reader: &mut Reader<'_>, model: &Model) -> Vec<ClientLogin> {
    if !model.nodes.iter().any(Node::is_broker) {
        return Vec::new();
    }

    // Searching all files for other logins is only worthwhile if a broker requires more than PLAINTEXT.
    let mut other_logins =
        has_secured_broker(model).then(|| OtherLoginSearch::new(model, ContainerLogins::find(model)));
    let mut files = ClientFiles::new(reader, model);
    let mut code_search = CodeSettingsSearch::default();

    let mut logins = Vec::with_capacity(model.clients.len());
    for client in &model.clients {
        logins.push(read_login(&mut files, &mut code_search, other_logins.as_mut(), model, client));
    }
    logins
}

/// Returns `true` if the protocol map of a broker has SSL or SASL.
fn has_secured_broker(model: &Model) -> bool {
    let brokers = model.nodes.iter().filter(|node| node.is_broker());
    brokers
        .filter_map(Node::protocols)
        .any(|(setting, _)| contains_any(&setting.value.as_str().to_uppercase(), &["SSL", "SASL"]))
}

/// Reads the login of one client. Without `other_logins`, the login is never considered complete.
fn read_login(
    files: &mut ClientFiles<'_, '_>,
    code_search: &mut CodeSettingsSearch,
    other_logins: Option<&mut OtherLoginSearch<'_>>,
    model: &Model,
    client: &Client,
) -> ClientLogin {
    if client.kind != ClientKind::Service {
        return ClientLogin::default();
    }

    let (code_file, in_code) = code_search.find(files, model, client).unzip();
    // If the code configures the client, the library's default protocol must be known.
    let is_complete = in_code.as_ref().is_none_or(|in_code| in_code.is_plaintext_by_default)
        && other_logins.is_some_and(|search| !search.may_have_other_login(files, client, code_file));
    let code_settings = in_code.unwrap_or_default().settings;

    // Variables take precedence over the code.
    let mut settings = login_from_variables(model, client);
    for setting in code_settings.iter() {
        if settings.get(setting.key()).is_none() {
            settings.set(setting.clone());
        }
    }

    // Producer and consumer settings are only taken from the code, or else from a mounted file, if the client has none yet.
    let mut embedded_clients = Vec::new();
    if client.embedded_clients.is_empty() {
        embedded_clients = compared_settings_by_kind(&code_settings);
        if embedded_clients.is_empty()
            && let Some(producer) = mounted_producer_settings(files, model, client)
        {
            embedded_clients.push((ClientKind::Producer, producer));
        }
    }
    ClientLogin { settings, is_complete, embedded_clients }
}

/// Groups the settings that have one of the [`COMPARED_KEYS`] by kind of client. Kinds without any settings are left out.
fn compared_settings_by_kind(all_settings: &KafkaSettings) -> Vec<(ClientKind, KafkaSettings)> {
    let mut embedded_clients = Vec::new();
    for (kind, keys) in COMPARED_KEYS {
        let mut settings = KafkaSettings::default();
        for setting in all_settings.iter().filter(|setting| keys.contains(&setting.key())) {
            settings.set(setting.clone());
        }
        if !settings.is_empty() {
            embedded_clients.push((kind, settings));
        }
    }
    embedded_clients
}
