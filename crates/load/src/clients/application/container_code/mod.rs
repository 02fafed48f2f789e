//! Finds broker addresses in the source code that containers run.
//!
//! `localhost:9092` works on the developer's machine, but in a container it refers to the container itself. Code is only searched for
//! containers that are not yet known to be clients.

mod entry_point;
mod other_projects;

use std::cell::OnceCell;

use super::broker_addresses::{is_misplaced_localhost, leads_to_broker};
use super::clients::{NamedAddress, client_for_process};
use super::code_addresses::{addresses_in_code, is_overridden_by_variable, named_after_file};
use super::code_files::{bind_source, build_context, files_worth_reading, find_span, read_code};
use crate::shared::image::dockerfiles;
use crate::shared::prelude::*;
use entry_point::ContainerCode;
use kraftlint_reading::compose::ServiceBuild;
use other_projects::BuildFiles;

/// Returns a client for each of the `unknown` containers whose code has the address of a broker.
pub(super) fn find(reader: &mut Reader<'_>, model: &Model, unknown: &[(ProcessRef, String)]) -> Vec<Client> {
    let client_processes: HashSet<ProcessRef> =
        model.clients.iter().filter_map(|client| client.process).collect();
    let listings = FileListings::default();

    let mut clients = Vec::new();
    for (process_ref, name) in unknown {
        if !client_processes.contains(process_ref)
            && let Some(bootstrap) = find_bootstrap(reader, model, *process_ref, &listings)
        {
            clients.extend(client_for_process(model, *process_ref, name, vec![bootstrap]));
        }
    }
    clients
}

/// The lists of files that all containers share. Each is made when it is first needed.
#[derive(Default)]
struct FileListings {
    code_files: OnceCell<Vec<String>>,
    build_files: OnceCell<BuildFiles>,
}

impl FileListings {
    /// Returns the source files in `folders` that belong to the program of `process`, sorted by path.
    fn program_files(&self, reader: &Reader<'_>, process: &Process, folders: &[&str]) -> Vec<&String> {
        let code_files =
            self.code_files.get_or_init(|| reader.files.listed(&by_name::is_supported_source_code));
        let mut files = Vec::new();
        for folder in folders {
            files.extend(
                path::all_below(code_files, folder).filter(|file| by_name::belongs_to_program(file, folder)),
            );
        }
        files.order();
        files.dedup();

        if process.build.is_some() {
            let build_files = self.build_files.get_or_init(|| BuildFiles::list(reader));
            build_files.remove_other_programs(reader, process, &mut files);
        }
        files
    }
}

/// Returns the broker address that the code of a container connects to.
fn find_bootstrap(
    reader: &mut Reader<'_>,
    model: &Model,
    process_ref: ProcessRef,
    listings: &FileListings,
) -> Option<NamedAddress> {
    let (process, deployment) = (model.process(process_ref)?, model.deployment_of(process_ref)?);
    // An unknown variable or argument may override the address in the code.
    if process.environment_gap.is_some()
        || !model.has_own_container(process_ref)
        || process.has_unknown_word()
    {
        return None;
    }
    // If build arguments select the program, only a command such as `python consumer.py` shows which code runs.
    if is_selected_by_build_argument(deployment, process)
        && !process.words().any(|word| by_name::is_supported_source_code(word.as_str()))
    {
        return None;
    }

    let image =
        process.build.as_ref().and_then(|build| dockerfiles::read(reader, build)).map(|(image, _)| image);
    let copied_files = image.as_ref().map(|image| image.files.as_slice()).unwrap_or_default();
    let folders = code_folders(deployment, process, copied_files);
    if folders.is_empty() {
        return None;
    }

    let files = listings.program_files(reader, process, &folders);
    let container_code = ContainerCode {
        files: &files,
        start_script: image.as_ref().map_or_else(|| process.actions(), |image| process.start_actions(image)),
        is_shared: shares_code(deployment, process),
    };
    let address_in_file = |file: &str, code: &Text| {
        let addresses = || addresses_in_code(model, file, code);
        // If a file has both a working address and `localhost`, the latter is for running on the host.
        addresses()
            .find(|address| leads_to_broker(model, process_ref, address))
            .or_else(|| addresses().find(|address| is_misplaced_localhost(model, process_ref, address)))
            .filter(|address| !is_overridden_by_variable(code, address, process))
    };
    container_code.find_address(reader, &address_in_file).or_else(|| nestjs_default(reader, &files, process))
}

/// Returns the host paths from which a container gets its code: the sources of its mounts and of the `copied_files` in its image.
fn code_folders<'a>(
    deployment: &Deployment,
    process: &'a Process,
    copied_files: &'a [Mount],
) -> Vec<&'a str> {
    let folders: Vec<&str> = process.mounts.iter().chain(copied_files).filter_map(bind_source).collect();
    if !folders.is_empty() {
        return folders;
    }

    // The last stage of a multi-stage build copies only the compiled program, so fall back to the build context.
    let Some(context) = build_context(process) else { return Vec::new() };
    // The folder of the deployment itself often contains the programs of several services.
    let is_only_build = || deployment.processes.iter().filter(|other| other.build.is_some()).count() == 1;
    if context != deployment.folder || is_only_build() { vec![context] } else { Vec::new() }
}

/// Returns `true` if another service is built from the same Dockerfile with different build arguments. The arguments may then select
/// the program, so it is unknown which code belongs to which service.
fn is_selected_by_build_argument(deployment: &Deployment, process: &Process) -> bool {
    let Some(build) = process.build.as_ref().filter(|build| !build.args.is_empty()) else { return false };
    deployment.processes.iter().filter_map(|other| other.build.as_ref()).any(|other| {
        other.folder == build.folder
            && other.dockerfile_path() == build.dockerfile_path()
            && argument_values(other) != argument_values(build)
    })
}

fn argument_values(build: &ServiceBuild) -> Vec<&str> {
    build.args.iter().filter_map(|(_, value)| value.as_ref()).map(Text::as_str).collect()
}

/// Returns `true` if another service mounts or is built from a path that `process` also mounts or is built from.
fn shares_code(deployment: &Deployment, process: &Process) -> bool {
    let others = deployment.processes.iter().filter(|other| !std::ptr::eq(*other, process));
    others.flat_map(host_paths).any(|other_path| host_paths(process).any(|own_path| own_path == other_path))
}

fn host_paths(process: &Process) -> impl Iterator<Item = &str> {
    build_context(process).into_iter().chain(process.mounts.iter().filter_map(bind_source))
}

/// Returns `localhost:9092` for a NestJS application that uses the Kafka transport, and has neither a variable for Kafka nor client
/// options in its code. That is the default of NestJS's `ClientKafka` and `ServerKafka`.
fn nestjs_default(reader: &mut Reader<'_>, files: &[&String], process: &Process) -> Option<NamedAddress> {
    if process.environment.iter().any(|variable| variable.name.as_str().contains("KAFKA")) {
        return None;
    }

    let (file, transport) = files_worth_reading(reader, files.to_vec()).into_iter().find_map(|file| {
        let code = read_code(reader, file)?;
        Some((file, find_span(&code, "Transport.KAFKA")?))
    })?;

    let mut all_code = files.iter().filter_map(|file| read_code(reader, file));
    if all_code.any(|code| contains_any(code.as_str(), &["brokers", "client:"])) {
        return None;
    }
    Some(named_after_file(file, Text::decoded("localhost:9092", transport)))
}
