//! Finds the Kafka Connect connectors that are defined in JSON files and scripts, and the brokers that they name.
//!
//! A Connect worker runs the connectors, so their addresses are resolved from the worker's container.

mod definitions;
mod ksqldb;
mod script_edits;

use super::clients::{NamedAddress, client_for_file};
use crate::shared::files::reader::contains_any_word;
use crate::shared::prelude::*;
use crate::shared::programs::framework;
use definitions::{CLASS_KEY, ConnectorFile, string_members};
use kraftlint_knowledge::neighbour::connect;
use kraftlint_model::Connector;
use kraftlint_reading::budget::{Budget, BudgetLimit, over_limit_gap};
pub(super) use ksqldb::find_connector_managers;
use script_edits::ScriptEditIndex;

#[derive(Default)]
pub(super) struct FoundConnectors {
    pub(super) connectors: Vec<Connector>,
    /// A client for each file whose connectors name brokers, and whose worker is known.
    pub(super) clients: Vec<Client>,
}

/// Returns the connectors of all applications that have a Connect worker.
pub(super) fn find(reader: &mut Reader<'_>, model: &Model) -> FoundConnectors {
    let mut found = FoundConnectors::default();
    let workers = workers_by_application(model);
    if workers.is_empty() {
        return found;
    }

    let client_files: HashSet<FileId> =
        model.clients.iter().flat_map(|client| client.files.iter().copied()).collect();
    let script_edits = ScriptEditIndex::new(model);
    for file_path in &reader.files.listed(&may_define_connectors) {
        let Some(&worker) = path::upwards(file_path).find_map(|folder| workers.get(folder)) else { continue };
        let Some(file) = open_connector_file(reader, file_path) else { continue };
        let edits = script_edits.edits_for(reader, file.id);

        // Connectors in a folder that is no longer used are checked, but not as part of a worker.
        let is_retired = || by_name::is_retired(path::parent(reader.names.below_root(file_path)));
        let Some(worker) = worker.filter(|_| !is_retired()) else {
            found.connectors.extend(file.connectors(&edits, None));
            continue;
        };
        if !is_meant_for_worker(model, file_path, worker) {
            continue;
        }

        let connectors = file.connectors(&edits, Some(worker));
        if !client_files.contains(&file.id) {
            found.clients.extend(read_client(reader, &file, &connectors, worker));
        }
        found.connectors.extend(connectors);
    }
    found
}

/// Maps the folder of each application that has a Connect worker to that worker's container. The container is `None` if no worker
/// runs in one, or if several do, so that it is unknown which of them runs a connector.
fn workers_by_application(model: &Model) -> HashMap<&str, Option<ProcessRef>> {
    let workers = model.neighbours.iter().filter(|neighbour| connect::is_worker(neighbour.program));

    let mut by_application: HashMap<&str, Option<ProcessRef>> = HashMap::default();
    for worker in workers.clone().filter(|worker| worker.process.is_some()) {
        let application = by_name::application_root(&worker.folder);
        by_application.entry(application).and_modify(|container| *container = None).or_insert(worker.process);
    }
    for worker in workers {
        by_application.entry(by_name::application_root(&worker.folder)).or_insert(None);
    }
    by_application
}

/// Returns `true` for the name of a shell script or a JSON file, except for the common JSON files of npm, TypeScript and .NET.
fn may_define_connectors(file_name: &str) -> bool {
    (file_name.ends_with(".json") || by_name::has_sh_extension(file_name))
        && !starts_with_any(file_name, &["package", "tsconfig", "appsettings"])
}

/// Opens a file if it mentions `connector.class`. A file that is too expensive to search is logged and skipped.
fn open_connector_file(reader: &mut Reader<'_>, file_path: &str) -> Option<ConnectorFile> {
    // Most JSON files are data, which `open` would keep in memory.
    if !reader.content(file_path).is_ok_and(|content| contains_any_word(content.bytes(), &[CLASS_KEY])) {
        return None;
    }

    let id = reader.open(file_path).ok()?;
    let code = reader.code(id);
    if let Err(limit) = check_search_budget(code.as_str()) {
        let consequence = "the connectors in this file were not checked";
        reader.log.left_out.push(over_limit_gap(limit, Span::new(id, 0..0), consequence));
        return None;
    }
    Some(ConnectorFile { id, code, is_json: file_path.ends_with(".json") })
}

/// Fails if `code` has too many connectors for its size. Finding the braces around each connector may scan the whole file.
fn check_search_budget(code: &str) -> Result<(), BudgetLimit> {
    let cost = code.matches(CLASS_KEY).count().saturating_mul(code.len());
    let budget = Budget::default();
    budget.run_part(|| budget.spend_steps(cost)).map(drop)
}

/// Returns `true` if the file is in the folder of the worker's deployment, or its path ends in a name such as `connectors/` or
/// `debezium/`. Any other file may be for a worker that is not in the repository.
fn is_meant_for_worker(model: &Model, file_path: &str, worker: ProcessRef) -> bool {
    // The file's name and the two folders above it.
    const PATH_PARTS: usize = 3;

    let Some(deployment) = model.deployment_of(worker) else { return false };
    let mut names = path::upwards(file_path).take(PATH_PARTS).map(path::file_name);
    path::is_below(file_path, &deployment.folder)
        || names.any(|name| contains_any(name, &["connect", "debezium"]))
}

/// Returns a client with the literal `bootstrap.servers` addresses that the `connectors` of a file use.
fn read_client(
    reader: &Reader<'_>,
    file: &ConnectorFile,
    connectors: &[Connector],
    worker: ProcessRef,
) -> Option<Client> {
    // If no connector could be parsed, all addresses in the file are assumed to be used.
    let is_used =
        |key: &str| connectors.is_empty() || connectors.iter().any(|connector| connector.uses_key(key));
    let has_placeholder = |value: &str| value.contains(['$', '{', '<', '\'']);
    let mut bootstrap: Vec<NamedAddress> = string_members(&file.code, "bootstrap.servers")
        .filter(|(key, value)| is_used(key.as_str()) && !has_placeholder(value.as_str()))
        .collect();

    // The file may mention `connector.class` only in a comment, which `code` does not include.
    if bootstrap.is_empty() || !file.code.as_str().contains(CLASS_KEY) {
        return None;
    }
    if file.is_json {
        qualify_keys(&mut bootstrap, &reader.yaml(file.id));
    }
    Some(Client { process: Some(worker), ..client_for_file(reader, file.id, bootstrap) })
}

/// Replaces each key with its full path in the JSON `tree`, such as `config.bootstrap.servers`, by which findings and baselines
/// identify the key.
fn qualify_keys(bootstrap: &mut [NamedAddress], tree: &YamlTree) {
    let mut full_keys: HashMap<Span, Text> = framework::entries_for_all_profiles(tree)
        .into_iter()
        .map(|entry| (entry.value.span(), entry.key))
        .collect();
    for (key, value) in bootstrap {
        if let Some(full_key) = full_keys.remove(&value.span()) {
            *key = full_key;
        }
    }
}
