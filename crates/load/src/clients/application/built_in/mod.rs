//! Finds the broker and Schema Registry addresses in the settings file that is built into an application's image.
//!
//! Such a file often has `localhost`, which works on the developer's machine, but in a container refers to the container itself.
//! The file is looked up in the image's build context.

mod application_files;
mod code;
mod profiles;
mod settings;
mod variables;

use std::cell::OnceCell;

use super::broker_addresses::{is_misplaced_localhost, leads_to_broker};
use super::clients::{NamedAddress, client_for_process};
use super::code_files::build_context;
use super::proxies::is_proxy_or_monitor;
use crate::shared::prelude::*;
use code::ImageCode;
use settings::ImageSettings;

/// The connections that the settings in images define.
#[derive(Default)]
pub(super) struct ImageConnections {
    /// The containers that connect to a broker.
    pub(super) clients: Vec<Client>,
    /// The Schema Registry URLs of each container.
    pub(super) registries: Vec<(ProcessRef, Vec<NamedAddress>)>,
}

/// Returns the connections of all applications whose images are built from the repository.
///
/// `unknown` lists the containers that are neither a node nor a known client, each with its name.
pub(super) fn find(
    reader: &mut Reader<'_>,
    model: &Model,
    unknown: &[(ProcessRef, String)],
) -> ImageConnections {
    let (settings_files, code_files) = (OnceCell::new(), OnceCell::new());

    let mut connections = ImageConnections::default();
    for (process_ref, process) in model.processes() {
        let Some(context) = build_context(process) else { continue };
        if !is_application_container(reader, model, process_ref, process) {
            continue;
        }
        let settings_files = settings_files
            .get_or_init(|| reader.files.listed(&|name| by_name::APPLICATION_SETTINGS.contains(&name)));
        let Some(main_file) = only_settings_file(settings_files, context) else { continue };
        let Some(settings) = ImageSettings::read(reader, process, main_file) else { continue };
        let mut code = ImageCode::new(&code_files, context);

        connections.registries.push((process_ref, registry_urls(reader, &settings, &mut code)));

        // Without any address, Spring connects to `localhost:9092`. That only matters if it misses a broker from the container.
        let spring_default = settings
            .spring_default()
            .filter(|(_, address)| is_misplaced_localhost(model, process_ref, address));
        let uses_default_bootstrap = spring_default.is_some();
        let bootstrap = match spring_default {
            Some(default) if code.relies_on_spring_for_brokers(reader) => vec![default],
            Some(_) => Vec::new(),
            None => configured_brokers(reader, model, process_ref, &settings, &mut code),
        };
        if let Some(name) = container_name(model, unknown, process_ref)
            && let Some(client) = client_for_process(model, process_ref, name, bootstrap)
        {
            connections.clients.push(Client { uses_default_bootstrap, ..client });
        }
    }
    connections
}

/// Returns `true` if the process has a container of its own, and is not a template, a node, a proxy or a monitor.
fn is_application_container(
    reader: &mut Reader<'_>,
    model: &Model,
    process_ref: ProcessRef,
    process: &Process,
) -> bool {
    !process.workload().is_template
        && model.node_of(process_ref).is_none()
        && model.has_own_container(process_ref)
        && !is_proxy_or_monitor(reader, process)
}

/// Returns the only one of the sorted `files` in the build `context`, ignoring tests, third-party code and build output.
/// With several files, it is unknown which program is in the image.
fn only_settings_file<'f>(files: &'f [String], context: &str) -> Option<&'f str> {
    let is_build_output =
        |file: &str| by_name::folders_between(context, file).split('/').any(by_name::is_build_output);
    let mut own_files = path::all_below(files, context)
        .filter(|file| by_name::belongs_to_program(file, context) && !is_build_output(file));
    let first = own_files.next()?;
    own_files.next().is_none().then_some(first.as_str())
}

/// Returns the name of an `unknown` container, or else of the client that already runs in the container.
fn container_name<'a>(
    model: &'a Model,
    unknown: &'a [(ProcessRef, String)],
    process_ref: ProcessRef,
) -> Option<&'a str> {
    if let Some((_, name)) = unknown.iter().find(|(container, _)| *container == process_ref) {
        return Some(name);
    }
    let client = model.clients.iter().find(|client| client.process == Some(process_ref))?;
    Some(&client.name)
}

/// Returns the Schema Registry URLs in the settings, unless the code has a URL of its own.
fn registry_urls(
    reader: &mut Reader<'_>,
    settings: &ImageSettings,
    code: &mut ImageCode<'_>,
) -> Vec<NamedAddress> {
    let urls = settings.registry_urls();
    if urls.is_empty() || code.has_registry_url(reader) { Vec::new() } else { urls }
}

/// Returns the broker addresses in the settings. The list is empty if one of them is wrong, but the code may use another address.
fn configured_brokers(
    reader: &mut Reader<'_>,
    model: &Model,
    process_ref: ProcessRef,
    settings: &ImageSettings,
    code: &mut ImageCode<'_>,
) -> Vec<NamedAddress> {
    let brokers = settings.broker_addresses(model, process_ref);
    let are_all_reachable = brokers.iter().all(|(_, address)| leads_to_broker(model, process_ref, address));
    if !are_all_reachable && code.may_choose_brokers(reader, model, process_ref) {
        return Vec::new();
    }
    brokers
}
