//! Known programs whose settings name `localhost` as the broker, although they run in a container of their own. This is wrong whatever ports the
//! brokers publish, and for one of several clusters as well.

use crate::shared::addresses::is_local;
use crate::shared::dockerfiles;
use crate::shared::reader::Reader;
use model::{Client, Model, Neighbour, Process, ProcessRef};
use reading::container::Mount;
use reading::source::path;
use reading::text::Text;

/// Adds these addresses to the clients that the services are, or adds new clients.
pub(crate) fn find(reader: &mut Reader<'_>, model: &mut Model) {
    let mut found = Vec::new();
    for neighbour in model.neighbours.iter().filter(|n| n.links().any(|link| is_local(&link.servers.value))) {
        let Some(at) = neighbour.process.or_else(|| started_with(reader, model, neighbour)) else { continue };
        let is_alone = model.has_own_container(at) && model.node_of(at).is_none() && !model.is_joined(at);
        let Some(process) = model.process(at).filter(|process| is_alone && !process.workload().is_template)
        else {
            continue;
        };
        let counts = |value: &Text| is_local(value) && !neighbour.ignores(value, process);
        let links = neighbour.links().filter(|link| counts(&link.servers.value));
        found.extend(links.map(|link| (at, link.servers.name.clone(), link.servers.value.clone())));
    }
    for (at, name, value) in found {
        let place = value.span();
        let is_known = |other: &Text| {
            let other = other.span();
            other.file == place.file && other.start < place.end && place.start < other.end
        };
        match model.clients.iter_mut().find(|client| client.process == Some(at)) {
            Some(client) if client.bootstrap.iter().any(|(_, other)| is_known(other)) => {}
            Some(client) => client.bootstrap.push((name, value)),
            None => {
                let (Some(deployment), Some(process)) =
                    (model.deployments.get(at.deployment), model.process(at))
                else {
                    continue;
                };
                let title = process.name.as_str().to_owned();
                let client = Client::of_process(title, at, (deployment, process), vec![(name, value)]);
                model.clients.push(client);
            }
        }
    }
}

/// The service whose command names this property file, as with MirrorMaker. It is mounted, or the Dockerfile copies it.
fn started_with(reader: &mut Reader<'_>, model: &Model, neighbour: &Neighbour) -> Option<ProcessRef> {
    let name = reader.sources.name(neighbour.anchor.file).to_owned();
    let has_it = |mount: &Mount| mount.beside().is_some_and(|source| path::is_below(&name, source));
    let names_it = |word: &Text| word.as_str().contains(path::file_name(&name));
    let mut is_it = |process: &Process| {
        if process.has_command() {
            return process.mounts.iter().any(has_it) && process.words().any(names_it);
        }
        let build =
            process.build.as_ref().filter(|b| b.folder.as_ref().is_some_and(|f| path::is_below(&name, f)));
        let built =
            build.filter(|_| process.mounts.is_empty()).and_then(|build| dockerfiles::read(reader, build));
        built.is_some_and(|(built, _)| {
            let words = || built.entrypoint.iter().chain(&built.command).flat_map(|w| &w.words);
            // A script of its own may change the file first.
            let is_direct = words()
                .next()
                .is_some_and(|program| path::file_name(program.as_str()).starts_with("connect-"));
            is_direct
                && built.files.iter().any(has_it)
                && words().any(names_it)
                && !built.runs.iter().any(|run| names_it(&run.text))
        })
    };
    model.deployments.entries().find_map(|(deployment, p)| {
        let process = p.processes.iter().position(&mut is_it)?;
        Some(ProcessRef { deployment, process })
    })
}
