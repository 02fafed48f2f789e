//! Applications outside of containers that keep the brokers' address in a file of their own: `.env`, `appsettings.json` and similar.
//!
//! Only `localhost` counts, because it says where the application runs. Frameworks and Kafka's own clients have their property files, which
//! are read elsewhere.

use super::mentions::is_only_for_brokers;
use crate::shared::addresses::is_local;
use crate::shared::program::{Entry, Inside};
use crate::shared::reader::Reader;
use crate::shared::{framework, standalone};
use knowledge::kafka::version::VersionSet;
use knowledge::neighbour::variables::names_servers;
use model::{Client, Deployment, Model};
use reading::source::{Content, FileId, path};
use reading::text::Text;
use reading::{dotenv, yaml};

/// The names of such files. `.env.local` overrides `.env`.
const FILES: [&str; 14] = [
    ".env",
    ".env.local",
    ".env.development",
    "appsettings.json",
    "appsettings.Development.json",
    "config.json",
    "config.yaml",
    "config.yml",
    // Those of node-config.
    "default.json",
    "default.yaml",
    "default.yml",
    "development.json",
    "development.yaml",
    "development.yml",
];

/// The files that node-config reads on top of `default.*`, without their extension.
const OVER_DEFAULT: [&str; 3] = ["custom-environment-variables", "development", "local"];

/// Larger files are data, not settings.
const LARGEST: usize = 64 * 1024;

/// Adds a client for each of these files that names a broker.
pub(crate) fn find(reader: &mut Reader<'_>, model: &mut Model) {
    if !model.nodes.iter().any(|node| node.is_broker() && node.process.is_some()) {
        return;
    }
    for name in reader.files.listed(&|name| FILES.contains(&name)) {
        let Ok(file) = reader.open(&name) else { continue };
        let content = reader.sources.file(file).content();
        let Content::Text(text) = content else { continue };
        if text.len() > LARGEST || !text.contains("localhost:") && !text.contains("127.0.0.1:") {
            continue;
        }
        let entries = if path::file_name(&name).starts_with(".env") {
            in_dotenv(file, content)
        } else {
            framework::common(&yaml::parse(file, content, false))
        };
        let mut bootstrap = entries;
        bootstrap.retain(|entry| {
            (names_servers(entry.key.as_str()) || is_only_for_brokers(entry.key.as_str()))
                && is_local(&entry.value)
        });
        // Compose may put the value into a container.
        bootstrap.retain(|entry| {
            !model.deployments.iter().any(|deployment| uses(reader, deployment, file, &entry.key))
        });
        bootstrap.retain(|entry| !is_overridden(reader, &name, entry.key.as_str()));
        if bootstrap.is_empty() {
            continue;
        }
        let bootstrap = bootstrap.into_iter().map(|entry| (entry.key, entry.value)).collect();
        let inside = Inside { bootstrap, parts: Vec::new() };
        let client = standalone::program(file, reader.names.below_root(&name), path::parent(&name), inside);
        model.clients.push(Client { versions: VersionSet::NONE, ..client });
    }
}

/// Does a file beside `default.json` name the last part of this key, too?
fn is_overridden(reader: &mut Reader<'_>, file: &str, key: &str) -> bool {
    let Some(extension) = path::file_name(file).strip_prefix("default.") else { return false };
    let last = key.rsplit('.').next().unwrap_or(key);
    OVER_DEFAULT.iter().any(|stem| {
        let other = path::child(path::parent(file), &format!("{stem}.{extension}"));
        reader.text(&other).is_some_and(|text| text.as_str().contains(last))
    })
}

fn in_dotenv(file: FileId, content: &Content) -> Vec<Entry> {
    let entries = dotenv::parse(file, content).entries;
    entries.into_iter().filter_map(|entry| Some(Entry { key: entry.key, value: entry.value?.text })).collect()
}

/// Does the project read the file for a container, or mention the variable?
fn uses(reader: &Reader<'_>, deployment: &Deployment, file: FileId, key: &Text) -> bool {
    let is_read =
        deployment.processes.iter().flat_map(|s| &s.environment).any(|v| v.name.span().file == file);
    let mentions = |file: &FileId| match reader.sources.file(*file).content() {
        Content::Text(text) => {
            text.contains(&format!("${{{}", key.as_str())) || text.contains(&format!("${}", key.as_str()))
        }
        _ => false,
    };
    is_read || deployment.env_files.contains(&file) && deployment.files.iter().any(mentions)
}
