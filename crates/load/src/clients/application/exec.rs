//! Tools that a script runs in the container of a service: `docker exec kafka kafka-topics …`. They connect from there.

use std::cell::LazyCell;

use super::script_tools::expects_failure;
use crate::shared::prelude::*;
use crate::shared::search::addresses::is_local;
use kraftlint_model::{ScriptFile, ToolInvocation, ToolRunner};

pub(super) fn find(reader: &Reader<'_>, model: &Model) -> Vec<ToolInvocation> {
    let mut calls = Vec::new();
    let counts = |script: &&ScriptFile| {
        // A rendered script is not for the compose file beside its template.
        reader.sources.file(script.file).rendering().is_none()
            && ["docker", "--bootstrap"].iter().all(|word| reader.mentions(script.file, &[word]))
    };
    for script in model.scripts.iter().filter(counts) {
        let mut found = script.actions.calls_in_containers();
        if expects_failure(reader.code(script.file).as_str()) {
            found.iter_mut().for_each(|(_, call)| call.is_plain = false);
        }
        let folder = path::parent(reader.sources.name(script.file));
        let by_docker = containers_of_docker_exec(&script.actions);
        calls.extend(
            found.into_iter().map(|(name, call)| (folder, by_docker.contains(&name.span()), name, call)),
        );
    }
    let (services, containers) =
        (LazyCell::new(|| containers(model)), LazyCell::new(|| by_container_name(model)));
    let tools = calls.into_iter().filter_map(|(folder, is_by_docker, name, mut call)| {
        // The compose file is beside the script, or in the folder above.
        let near = path::upwards(folder).take(2).find_map(|folder| services.get(&(folder, name.as_str())));
        let mut process = (*near?)?;
        // The name of a service only counts for `docker exec` if no container has it.
        if is_by_docker
            && let Some(named) = containers.get(name.as_str()).filter(|named| !named.contains(&process))
        {
            let is_below = |at: &&ProcessRef| {
                model.deployment_of(**at).is_some_and(|own| path::is_below(&own.folder, folder))
            };
            let [only] = *Vec::from_iter(named.iter().filter(is_below)) else { return None };
            process = *only;
        }
        let is_in_node = model.node_of(process).is_some();
        let (name, asks_own_node) =
            (is_in_node.then(|| format!("a tool in {name}")), is_in_node && is_local(&call.servers));
        call.goes_on &= !asks_own_node;
        Some(ToolInvocation {
            runner: ToolRunner::Container(process),
            name,
            call,
            settings: None,
            asks_own_node,
        })
    });
    tools.collect()
}

/// The places of the names after `docker exec`. Unlike those after `docker compose exec`, they are names of containers.
fn containers_of_docker_exec(script: &Script) -> HashSet<Span> {
    let plain = script.docker_calls().filter(|(_, _, docker)| !docker.has_word_with("compose"));
    plain.map(|(_, name, _)| name.span()).collect()
}

fn by_container_name(model: &Model) -> HashMap<&str, Vec<ProcessRef>> {
    let mut found: HashMap<_, Vec<_>> = HashMap::default();
    for (at, process) in model.processes() {
        if let Some(name) = process.instance.container_name() {
            found.entry(name.as_str()).or_default().push(at);
        }
    }
    found
}

/// The services of Compose by folder and name; `None` if several have it.
fn containers(model: &Model) -> HashMap<(&str, &str), Option<ProcessRef>> {
    let mut found = HashMap::default();
    for (deployment, p) in model.deployments.entries().filter(|(_, p)| !p.fragment) {
        for (process, s) in p.processes.iter().enumerate() {
            let at = ProcessRef { deployment, process };
            for name in std::iter::once(&s.name).chain(s.instance.container_name()) {
                let known = found.entry((p.folder.as_str(), name.as_str())).or_insert(Some(at));
                known.take_if(|known| *known != at);
            }
        }
    }
    found
}
