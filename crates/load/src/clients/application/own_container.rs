//! Known programs whose settings name `localhost` as the broker, although they run in a container of their own. This is wrong whatever ports the
//! brokers publish, and for one of several clusters as well.

use std::cell::LazyCell;

use super::clients;
use crate::shared::image::dockerfiles;
use crate::shared::prelude::*;
use crate::shared::search::addresses::is_local;

/// A client with these addresses for each such container.
pub(super) fn find(reader: &mut Reader<'_>, model: &Model) -> Vec<Client> {
    let givers = LazyCell::new(|| by_source(model));
    let client = |neighbour: &Neighbour| {
        let at = neighbour.process.or_else(|| started_with(reader, &givers, neighbour))?;
        let is_alone = model.has_own_container(at) && model.node_of(at).is_none() && !model.is_joined(at);
        let process = model.process(at).filter(|process| is_alone && !process.workload().is_template)?;
        let mut local: Vec<_> = neighbour.servers().collect();
        local.retain(|(_, value)| is_local(value) && !neighbour.ignores(value, process));
        // Several connections may share a setting.
        let mut seen = HashSet::default();
        local.retain(|(_, value)| seen.insert(value.span()));
        clients::of_process(model, at, process.name.as_str(), local)
    };
    model
        .neighbours
        .iter()
        .filter(|n| n.links().any(|link| is_local(&link.servers.value)))
        .filter_map(client)
        .collect()
}

/// Processes by a file or folder from which they may get their settings, each with its position in the model.
type BySource<'m> = HashMap<&'m str, Vec<(usize, ProcessRef, &'m Process)>>;

fn by_source(model: &Model) -> BySource<'_> {
    let mut found = BySource::default();
    for (position, (at, process)) in model.processes().enumerate() {
        let built_from = process.build.as_ref().and_then(|build| build.folder.as_deref());
        for source in process.mounts.iter().filter_map(Mount::beside).chain(built_from) {
            found.entry(source).or_default().push((position, at, process));
        }
    }
    found
}

/// The service whose command names this property file, as with MirrorMaker. It is mounted, or the Dockerfile copies it.
fn started_with(reader: &mut Reader<'_>, givers: &BySource<'_>, neighbour: &Neighbour) -> Option<ProcessRef> {
    let name = reader.sources.name(neighbour.anchor.file).to_owned();
    let has_it = |mount: &Mount| mount.beside().is_some_and(|source| path::is_below(&name, source));
    let names_it = |word: &Text| word.as_str().contains(path::file_name(&name));
    let mut is_it = |process: &Process| {
        if process.has_command() {
            return process.mounts.iter().any(has_it) && process.actions().mentions(path::file_name(&name));
        }

        let Some(build) = &process.build else { return false };
        let is_in_context = build.folder.as_ref().is_some_and(|folder| path::is_below(&name, folder));
        if !is_in_context || !process.mounts.is_empty() {
            return false;
        }
        let Some((built, _)) = dockerfiles::read(reader, build) else { return false };

        let words = || built.entrypoint.iter().chain(&built.command).flat_map(|w| &w.words);
        // A script of its own may change the file first.
        let is_direct =
            words().next().is_some_and(|program| path::file_name(program.as_str()).starts_with("connect-"));
        is_direct
            && built.files.iter().any(has_it)
            && words().any(names_it)
            && !built.runs.iter().any(|run| run.actions().mentions(path::file_name(&name)))
    };

    let mut near = Vec::from_iter(path::upwards(&name).filter_map(|source| givers.get(source)).flatten());
    near.order_by_key(|(position, ..)| *position);
    near.into_iter().find(|(.., process)| is_it(process)).map(|(_, at, _)| *at)
}
