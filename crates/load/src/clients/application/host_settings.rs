//! Finds applications on the host that have the brokers' address in a file such as `.env` or `appsettings.json`.
//!
//! Only `localhost` addresses are used, because they show where the application runs. The property files of frameworks and of Kafka's
//! own clients are read elsewhere.

use super::clients::client_for_file;
use super::setting_names::is_clearly_for_brokers;
use crate::shared::prelude::*;
use crate::shared::programs::framework;
use crate::shared::programs::program::ProgramEntry;
use crate::shared::search::addresses::has_only_loopback_addresses;
use kraftlint_knowledge::neighbour::variables::may_hold_servers;
use kraftlint_reading::source::FileContent;
use kraftlint_reading::{dotenv, yaml};

/// The files that override `default.*` in the npm package `config`, without their extension.
const NODE_CONFIG_OVERRIDES: [&str; 3] = ["custom-environment-variables", "development", "local"];

/// Returns a client for each settings file with a `localhost` address for the brokers, if any broker runs in a container.
pub(super) fn find(reader: &mut Reader<'_>, model: &Model) -> Vec<Client> {
    if !model.nodes.iter().any(|node| node.is_broker() && node.process.is_some()) {
        return Vec::new();
    }

    let files = reader.files.listed(&|name| by_name::LOCAL_SETTINGS.contains(&name));
    files.iter().filter_map(|file_path| read_client(reader, model, file_path)).collect()
}

/// Returns a client with the `localhost` addresses of brokers in a file, except those that a container may get or another file overrides.
fn read_client(reader: &mut Reader<'_>, model: &Model, file_path: &str) -> Option<Client> {
    let file = reader.open(file_path).ok()?;
    if !reader.mentions(file, &["localhost:", "127.0.0.1:"]) {
        return None;
    }

    let content = reader.sources.file(file).content();
    let entries = if path::file_name(file_path).starts_with(".env") {
        dotenv_entries(file, content)
    } else {
        framework::entries_for_all_profiles(&yaml::parse(file, content, false))
    };

    let mut bootstrap = Vec::new();
    for ProgramEntry { key, value } in entries {
        let is_broker_key = may_hold_servers(key.as_str()) || is_clearly_for_brokers(key.as_str());
        if !is_broker_key || !has_only_loopback_addresses(&value) {
            continue;
        }

        let may_reach_container = model
            .deployments
            .iter()
            .any(|deployment| may_pass_to_container(reader, deployment, file, key.as_str()));
        if !may_reach_container && !is_overridden_by_node_config(reader, file_path, key.as_str()) {
            bootstrap.push((key, value));
        }
    }
    if bootstrap.is_empty() { None } else { Some(client_for_file(reader, file, bootstrap)) }
}

fn dotenv_entries(file: FileId, content: &FileContent) -> Vec<ProgramEntry> {
    let entries = dotenv::parse(file, content).entries;
    entries
        .into_iter()
        .filter_map(|entry| Some(ProgramEntry { key: entry.key, value: entry.value?.text }))
        .collect()
}

/// Returns `true` if `file` is the `env_file` of a container, or if the deployment interpolates the variable `key` from it.
fn may_pass_to_container(reader: &Reader<'_>, deployment: &Deployment, file: FileId, key: &str) -> bool {
    let mut variables = deployment.processes.iter().flat_map(|process| &process.environment);
    if variables.any(|variable| variable.name.span().file == file) {
        return true;
    }

    let interpolates_key =
        |file: &FileId| reader.code_contains(*file, &[&format!("${{{key}"), &format!("${key}")]);
    deployment.env_files.contains(&file) && deployment.files.iter().any(interpolates_key)
}

/// Returns `true` if the file is a `default.*`, and one of the [`NODE_CONFIG_OVERRIDES`] next to it mentions the last part of `key`.
fn is_overridden_by_node_config(reader: &mut Reader<'_>, file_path: &str, key: &str) -> bool {
    let Some(extension) = path::file_name(file_path).strip_prefix("default.") else { return false };
    let last_part = key.rsplit('.').next().unwrap_or(key);

    NODE_CONFIG_OVERRIDES.iter().any(|stem| {
        let override_path = path::child(path::parent(file_path), &format!("{stem}.{extension}"));
        reader.code_at(&override_path).is_some_and(|content| content.as_str().contains(last_part))
    })
}
