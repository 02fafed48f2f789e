//! Finds known programs whose settings name `localhost` as the broker, although they run in a container of their own.
//!
//! Such an address is wrong whichever ports the brokers publish, and even if the program has other clusters, too.

use std::cell::LazyCell;

use super::clients::client_for_process;
use super::code_files::build_context;
use crate::shared::image::dockerfiles;
use crate::shared::prelude::*;
use crate::shared::search::addresses::has_only_loopback_addresses;

/// Returns a client with the `localhost` addresses of each known program that runs in a container of its own.
pub(super) fn find(reader: &mut Reader<'_>, model: &Model) -> Vec<Client> {
    let processes = LazyCell::new(|| processes_by_host_path(model));

    let mut clients = Vec::new();
    for neighbour in &model.neighbours {
        if !neighbour.connections().any(|link| has_only_loopback_addresses(&link.servers.value)) {
            continue;
        }
        let container =
            neighbour.process.or_else(|| container_started_with(reader, &processes, neighbour.anchor.file));
        if let Some(process_ref) = container {
            clients.extend(localhost_client(model, neighbour, process_ref));
        }
    }
    clients
}

/// Returns a client with the `localhost` addresses of `neighbour`, unless a broker or tunnel may listen on its container's `localhost`.
fn localhost_client(model: &Model, neighbour: &Neighbour, process_ref: ProcessRef) -> Option<Client> {
    let has_localhost_to_itself = model.has_own_container(process_ref)
        && model.node_of(process_ref).is_none()
        && !model.shares_localhost(process_ref);
    let process = model.process(process_ref)?;
    if !has_localhost_to_itself || process.workload().is_template {
        return None;
    }

    // Several connections may share one setting, which must only be listed once.
    let mut listed_spans = HashSet::default();
    let bootstrap = neighbour
        .servers()
        .filter(|(_, value)| has_only_loopback_addresses(value) && !neighbour.ignores_address(value, process))
        .filter(|(_, value)| listed_spans.insert(value.span()))
        .collect();
    client_for_process(model, process_ref, process.name.as_str(), bootstrap)
}

struct IndexedProcess<'m> {
    /// The position among all processes of the model.
    position: usize,
    process_ref: ProcessRef,
    process: &'m Process,
}

/// Maps a file or folder to the processes that mount it or are built from it.
type ProcessesByHostPath<'m> = HashMap<&'m str, Vec<IndexedProcess<'m>>>;

fn processes_by_host_path(model: &Model) -> ProcessesByHostPath<'_> {
    let mut by_path = ProcessesByHostPath::default();
    for (position, (process_ref, process)) in model.processes().enumerate() {
        for host_path in
            process.mounts.iter().filter_map(Mount::source_in_project).chain(build_context(process))
        {
            by_path.entry(host_path).or_default().push(IndexedProcess { position, process_ref, process });
        }
    }
    by_path
}

/// Returns the first container that has `settings_file` and names it in its command, as MirrorMaker's command does.
fn container_started_with(
    reader: &mut Reader<'_>,
    processes: &ProcessesByHostPath<'_>,
    settings_file: FileId,
) -> Option<ProcessRef> {
    let file = reader.sources.name(settings_file).to_owned();
    let mut candidates =
        Vec::from_iter(path::upwards(&file).filter_map(|above| processes.get(above)).flatten());
    candidates.order_by_key(|candidate| candidate.position);

    let started =
        candidates.into_iter().find(|candidate| is_started_with(reader, candidate.process, &file))?;
    Some(started.process_ref)
}

/// Returns `true` if the process mounts `file` and names it in its own command, or else if its image starts with the file.
fn is_started_with(reader: &mut Reader<'_>, process: &Process, file: &str) -> bool {
    if !process.has_command() {
        return image_starts_with(reader, process, file);
    }
    process.mounts.iter().any(|mount| provides_file(mount, file))
        && process.actions().mentions(path::file_name(file))
}

/// Returns `true` if the Dockerfile copies `file` and passes it to one of Kafka's `connect-*` scripts, and nothing may change the file.
fn image_starts_with(reader: &mut Reader<'_>, process: &Process, file: &str) -> bool {
    let Some(build) = &process.build else { return false };
    let is_in_context = build.folder.as_ref().is_some_and(|context| path::is_below(file, context));
    if !is_in_context || !process.mounts.is_empty() {
        return false;
    }
    let Some((image, _)) = dockerfiles::read(reader, build) else { return false };

    let file_name = path::file_name(file);
    let argv = || image.entrypoint.iter().chain(&image.command).flat_map(|part| &part.words);
    // A custom start script may change the file first.
    let starts_connect_directly =
        argv().next().is_some_and(|program| path::file_name(program.as_str()).starts_with("connect-"));

    starts_connect_directly
        && image.files.iter().any(|copy| provides_file(copy, file))
        && argv().any(|word| word.as_str().contains(file_name))
        && !image.runs.iter().any(|run| run.actions().mentions(file_name))
}

fn provides_file(mount: &Mount, file: &str) -> bool {
    mount.source_in_project().is_some_and(|source| path::is_below(file, source))
}
