//! Reads configuration files that no container is known to use, such as `filebeat.yml`, `fluent-bit.conf` or a Logstash pipeline.
//! They belong to programs that run elsewhere.
//!
//! This module also opens the JAAS and proxy files, so that later steps can check them.

use super::clients::{NamedAddress, client_for_file};
use crate::shared::prelude::*;
use crate::shared::programs::framework;
use crate::shared::programs::program::{self, file_description};
use crate::shared::programs::settings_files::{self, is_read_as_yaml};
use kraftlint_knowledge::kafka::voter;
use kraftlint_knowledge::neighbour as programs;

/// Returns the known programs whose files are not yet part of the model, each both as a neighbour and as a client.
///
/// If the model has brokers, a program is only returned if it names `localhost` or the host of a node.
pub(super) fn find(reader: &mut Reader<'_>, model: &Model) -> Vec<(Neighbour, Client)> {
    let has_brokers = model.nodes.iter().any(Node::is_broker);
    let used_files = files_in_model(model);
    let toml_and_conf_files = reader.files.listed(&|name| !is_read_as_yaml(name));
    let yaml_files = reader.files.listed(&|name| by_name::is_yaml(name));

    let mut programs_in_files = Vec::new();
    for file_path in toml_and_conf_files.into_iter().chain(yaml_files) {
        let Ok(file) = reader.open(&file_path) else { continue };
        if used_files.contains(&file) || !may_configure_known_program(reader, &file_path, file) {
            continue;
        }
        let Some(neighbour) = read_program(reader, &file_path, file) else { continue };

        let bootstrap: Vec<NamedAddress> = neighbour
            .servers()
            .filter(|(_, servers)| !has_brokers || names_known_host(model, servers))
            .collect();
        if bootstrap.is_empty() {
            continue;
        }

        reader.log.note(&file_path, true, file_description(neighbour.program));
        let client = Client {
            name: reader.names.name_for_file(&file_path),
            ..client_for_file(reader, file, bootstrap)
        };
        programs_in_files.push((neighbour, client));
    }
    programs_in_files
}

/// Opens the JAAS, nginx and HAProxy files, so that later steps check their syntax and search them for doubts.
pub(super) fn open_jaas_and_proxy_files(reader: &mut Reader<'_>) {
    let is_jaas_or_proxy_file = |name: &str| {
        ends_with_any(name, &by_name::PROXY_OR_JAAS_EXTENSIONS)
            && contains_any(name, &["jaas", "nginx", "haproxy"])
    };
    for file_path in reader.files.listed(&is_jaas_or_proxy_file) {
        // An unreadable file is reported by the step that needs it.
        let _ = reader.open(&file_path);
    }
}

/// Returns the files that already belong to a deployment, a client or a neighbour.
fn files_in_model(model: &Model) -> HashSet<FileId> {
    let mut files = model.non_kubernetes_files();
    for client in &model.clients {
        files.extend(client.files.iter().copied());
        files.extend(client.bootstrap.iter().map(|(_, servers)| servers.file()));
    }
    for neighbour in &model.neighbours {
        files.extend(neighbour.settings.iter().map(|setting| setting.value.file()));
    }
    files
}

/// Returns `true` if a quick look at the text, or at the top-level keys of a YAML file, suggests a known program.
fn may_configure_known_program(reader: &Reader<'_>, file_path: &str, file: FileId) -> bool {
    if !reader.mentions(file, &["kafka"]) {
        return false;
    }
    if !is_read_as_yaml(file_path) {
        return programs::may_configure_program(file_path, reader.sources.file(file).as_str());
    }
    if reader.is_manifest_or_workflow(file) {
        return false;
    }

    let top_level_keys = String::from_iter(framework::top_keys(&reader.yaml(file))).to_lowercase();
    programs::may_configure_program(file_path, &top_level_keys)
}

/// Returns the known program that a file configures, anchored at its first bootstrap key. Returns `None` if it has no such key.
fn read_program(reader: &mut Reader<'_>, file_path: &str, file: FileId) -> Option<Neighbour> {
    let settings = settings_files::read(reader, file_path)?;
    let keys: Vec<&str> = settings.iter().map(Setting::key).collect();
    let program = programs::of_servers(file_path, &keys)?;

    let name = reader.names.name_for_file(file_path);
    let mut neighbour =
        program::neighbour_from_file(program, file, &name, path::parent(file_path), Vec::new());
    for setting in settings {
        neighbour.settings.set(setting);
    }

    let first_bootstrap_key = neighbour.connections().next()?.servers.name.span();
    neighbour.anchor = first_bootstrap_key;
    Some(neighbour)
}

/// Returns `true` if one of the `servers` is on `localhost`, or on a host that a node claims.
fn names_known_host(model: &Model, servers: &Text) -> bool {
    voter::bootstrap_servers(servers.slice()).into_iter().any(|server| {
        let host = server.address.and_then(|address| address.host.known_str());
        host.is_some_and(|host| address::is_loopback(host) || !model.nodes_claiming(host).is_empty())
    })
}
