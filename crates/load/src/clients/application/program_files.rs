//! Configuration files that no container mounts. They belong to a program that runs elsewhere: `filebeat.yml`, `fluent-bit.conf`, a pipeline
//! of Logstash.

use super::clients;
use crate::shared::prelude::*;
use crate::shared::programs::framework;
use crate::shared::programs::program::{self, title};
use crate::shared::programs::settings_files::{is_yaml, read};
use kraftlint_knowledge::kafka::voter;
use kraftlint_knowledge::neighbour as programs;

/// Opens the files of JAAS and of proxies, for their syntax and for the doubts in them.
pub(super) fn open_logins_and_proxies(reader: &mut Reader<'_>) {
    let is_it = |name: &str| {
        ends_with_any(name, &by_name::PROXY_OR_JAAS_SETTINGS)
            && contains_any(name, &["jaas", "nginx", "haproxy"])
    };
    for name in reader.files.listed(&is_it) {
        // Whatever needs an unreadable file reports it.
        let _ = reader.open(&name);
    }
}

/// The programs whose files no container mounts, if they lead to a broker that is here, or if no broker is.
pub(super) fn find(reader: &mut Reader<'_>, model: &Model) -> Vec<(Neighbour, Client)> {
    let mut all = Vec::new();
    let has_brokers = model.nodes.iter().any(|node| node.is_broker());
    let mut known: HashSet<FileId> = model.files_of_deployments();
    known.extend(model.clients.iter().flat_map(|client| client.files.iter().copied()));
    known.extend(model.clients.iter().flat_map(|client| &client.bootstrap).map(|(_, value)| value.file()));
    known.extend(model.neighbours.iter().flat_map(|n| n.settings.iter()).map(|s| s.value.file()));
    let plain = reader.files.listed(&|name| !is_yaml(name));
    let listed = reader.files.listed(&|name| by_name::is_yaml(name));
    for name in plain.into_iter().chain(listed) {
        let Ok(file) = reader.open(&name) else { continue };
        let is_candidate = !known.contains(&file) && may_be_one(reader, &name, file);
        let Some(found) = is_candidate.then(|| read(reader, &name)).flatten() else { continue };
        let keys: Vec<&str> = found.iter().map(Setting::key).collect();
        let Some(program) = programs::of_servers(&name, &keys) else { continue };
        let (shown, folder) = (reader.names.of_file(&name), path::parent(&name));
        let mut neighbour = program::of_file(program, file, &shown, folder, Vec::new());
        found.into_iter().for_each(|setting| neighbour.settings.set(setting));
        let Some(first) = neighbour.links().next() else { continue };
        neighbour.anchor = first.servers.name.span();
        let bootstrap = servers(model, &neighbour, has_brokers);
        if bootstrap.is_empty() {
            continue;
        }
        reader.log.note(&name, true, title(program));
        all.push((neighbour, Client { name: shown, ..clients::of_file(reader, file, bootstrap) }));
    }
    all
}

fn may_be_one(reader: &Reader<'_>, name: &str, file: FileId) -> bool {
    if !reader.mentions(file, &["kafka"]) {
        return false;
    }
    if !is_yaml(name) {
        return programs::may_read(name, reader.sources.file(file).as_str());
    }
    !reader.is_manifest_or_workflow(file)
        && programs::may_read(
            name,
            &String::from_iter(framework::top_keys(&reader.yaml(file))).to_lowercase(),
        )
}

/// Its addresses; with `only_here`, those with a host that is here.
fn servers(model: &Model, neighbour: &Neighbour, only_here: bool) -> Vec<(Text, Text)> {
    let is_here = |value: &Text| {
        voter::bootstrap_servers(value.slice()).into_iter().any(|server| {
            let host = server.address.and_then(|address| address.host.known());
            host.is_some_and(|host| address::is_loopback(host) || !model.claimed(host).is_empty())
        })
    };
    neighbour.servers().filter(|(_, value)| !only_here || is_here(value)).collect()
}
