//! Applications outside of containers that keep the brokers' address in a file of their own: `.env`, `appsettings.json` and similar.
//!
//! Only `localhost` counts, because it says where the application runs. Frameworks and Kafka's own clients have their property files, which
//! are read elsewhere.

use super::clients;
use super::mentions::is_only_for_brokers;
use crate::shared::prelude::*;
use crate::shared::programs::framework;
use crate::shared::programs::program::ProgramEntry;
use crate::shared::search::addresses::is_local;
use kraftlint_knowledge::neighbour::variables::names_servers;
use kraftlint_reading::source::FileContent;
use kraftlint_reading::{dotenv, yaml};

/// The files that node-config reads on top of `default.*`, without their extension.
const OVER_DEFAULT: [&str; 3] = ["custom-environment-variables", "development", "local"];

/// A client for each of these files that names a broker.
pub(super) fn find(reader: &mut Reader<'_>, model: &Model) -> Vec<Client> {
    if !model.nodes.iter().any(|node| node.is_broker() && node.process.is_some()) {
        return Vec::new();
    }
    let names = reader.files.listed(&|name| by_name::LOCAL_SETTINGS.contains(&name));
    names.iter().filter_map(|name| client(reader, model, name)).collect()
}

fn client(reader: &mut Reader<'_>, model: &Model, name: &str) -> Option<Client> {
    let file = reader.open(name).ok().filter(|file| reader.mentions(*file, &["localhost:", "127.0.0.1:"]))?;
    let content = reader.sources.file(file).content();
    let mut entries = if path::file_name(name).starts_with(".env") {
        in_dotenv(file, content)
    } else {
        framework::common(&yaml::parse(file, content, false))
    };
    entries.retain(|ProgramEntry { key, value }| {
        (names_servers(key.as_str()) || is_only_for_brokers(key.as_str()))
            && is_local(value)
            // Compose may put the value into a container.
            && !model.deployments.iter().any(|deployment| uses(reader, deployment, file, key.as_str()))
            && !is_overridden(reader, name, key.as_str())
    });
    let bootstrap: Vec<_> = entries.into_iter().map(|entry| (entry.key, entry.value)).collect();
    (!bootstrap.is_empty()).then(|| clients::of_file(reader, file, bootstrap))
}

/// Does a file beside `default.json` name the last part of this key, too?
fn is_overridden(reader: &mut Reader<'_>, file: &str, key: &str) -> bool {
    let Some(extension) = path::file_name(file).strip_prefix("default.") else { return false };
    let last = key.rsplit('.').next().unwrap_or(key);
    OVER_DEFAULT.iter().any(|stem| {
        let other = path::child(path::parent(file), &format!("{stem}.{extension}"));
        reader.code_at(&other).is_some_and(|text| text.as_str().contains(last))
    })
}

fn in_dotenv(file: FileId, content: &FileContent) -> Vec<ProgramEntry> {
    let entries = dotenv::parse(file, content).entries;
    entries
        .into_iter()
        .filter_map(|entry| Some(ProgramEntry { key: entry.key, value: entry.value?.text }))
        .collect()
}

/// Does the project read the file for a container, or mention the variable?
fn uses(reader: &Reader<'_>, deployment: &Deployment, file: FileId, key: &str) -> bool {
    let is_read =
        deployment.processes.iter().flat_map(|s| &s.environment).any(|v| v.name.span().file == file);
    let mentions = |file: &FileId| reader.says(*file, &[&format!("${{{key}"), &format!("${key}")]);
    is_read || deployment.env_files.contains(&file) && deployment.files.iter().any(mentions)
}
