//! Finds the programs that connect to Kafka, and reads their settings, configuration files and source code.
//!
//! Most steps only read the model and return their results, which this file then adds to the model. Comments in the files are ignored.

mod broker_addresses;
mod built_in;
mod clients;
mod code_addresses;
mod code_files;
mod code_settings;
mod connectors;
mod container_code;
mod defaults;
mod exec;
mod expected_failures;
mod features;
mod foreign_settings;
mod host_code;
mod host_settings;
mod inline_programs;
mod libraries;
mod login;
mod mentions;
mod misnamed_variables;
mod mounted_settings;
mod outputs;
mod own_container;
mod program_files;
mod property_sources;
mod proxies;
mod reporters;
mod retries;
mod scrapes;
mod script_programs;
mod script_tools;
mod setting_names;
mod spring_code;
mod spring_topics;

use crate::shared::prelude::*;
pub(crate) use inline_programs::find_inline_programs;
use kraftlint_model::NeighbourCode;

/// Adds the programs that connect to the nodes to the model.
///
/// `unknown` lists the containers that are neither a node nor a known client, each with its name.
pub(crate) fn read(reader: &mut Reader<'_>, model: &mut Model, unknown: &[(ProcessRef, String)]) {
    // Containers come first, so that a file that a container uses does not become a separate client.
    add_clients_in_containers(reader, model, unknown);
    add_clients_from_files(reader, model);

    add_client_details(reader, model);
    add_neighbour_details(reader, model);

    // Metrics reporters come last, because they have no code or files from which to read details.
    model.clients.extend(reporters::find(model));
}

/// Adds the containers that have a broker's address in their variables or mounts, in their image's settings, or in their code.
/// Also records the metrics endpoints and Schema Registries that containers connect to.
fn add_clients_in_containers(reader: &mut Reader<'_>, model: &mut Model, unknown: &[(ProcessRef, String)]) {
    model.clients.extend(mentions::find(reader, model, unknown));
    if !model.nodes.iter().any(Node::is_broker) {
        return;
    }

    for (process_ref, scrapes) in scrapes::find(reader, model, unknown) {
        if let Some(process) = model.process_mut(process_ref) {
            process.outgoing.scrapes = scrapes;
        }
    }

    let built_in = built_in::find(reader, model, unknown);
    clients::merge(&mut model.clients, built_in.clients);
    for (process_ref, registries) in built_in.registries {
        if let Some(process) = model.process_mut(process_ref) {
            process.outgoing.registry_urls = registries;
        }
    }

    model.clients.extend(container_code::find(reader, model, unknown));
}

/// Adds the programs, tools and connectors that are defined by a configuration file, a script or source code.
fn add_clients_from_files(reader: &mut Reader<'_>, model: &mut Model) {
    let programs = program_files::find(reader, model);
    clients::add_programs(model, programs);
    program_files::open_jaas_and_proxy_files(reader);

    // This runs after `program_files`, because a container may start a program with one of those files.
    let localhost_clients = own_container::find(reader, model);
    clients::merge(&mut model.clients, localhost_clients);

    model.tools.extend(exec::find(reader, model));
    defaults::apply(reader, model);
    model.clients.extend(host_settings::find(reader, model));

    let in_scripts = script_tools::find(reader, model);
    model.clients.extend(in_scripts.clients);
    model.tools.extend(in_scripts.tools);

    let programs = script_programs::find(reader, model);
    clients::add_programs(model, programs);
    model.clients.extend(host_code::find(reader, model));

    let in_connectors = connectors::find(reader, model);
    model.clients.extend(in_connectors.clients);
    model.connectors.extend(in_connectors.connectors);
}

/// Adds the libraries, authentication settings and output topics of all clients, and the mistakes in their code.
fn add_client_details(reader: &mut Reader<'_>, model: &mut Model) {
    let applications = libraries::find(reader, model);
    for (client, application) in model.clients.iter_mut().zip(applications) {
        client.application = application;
    }

    add_logins(reader, model);

    let outputs = outputs::find(reader, model);
    for (client, output) in model.clients.iter_mut().zip(outputs) {
        // A client from a connector's resource already has its topic.
        if client.output.topics.is_empty() {
            client.output = output;
        }
    }

    model.foreign_settings = foreign_settings::find(reader, model);

    let misnamed_variables = misnamed_variables::find(reader, model);
    for (client, misnamed) in model.clients.iter_mut().zip(misnamed_variables) {
        client.application.misnamed_variable = misnamed;
    }
}

/// Adds the authentication settings of all clients, and records whether there may be more of them.
fn add_logins(reader: &mut Reader<'_>, model: &mut Model) {
    // `login::find` reads `may_authenticate_otherwise`, so it is set first.
    let other_logins = property_sources::find_other_logins(reader, model);
    for (neighbour, may_authenticate_otherwise) in model.neighbours.iter_mut().zip(other_logins) {
        neighbour.may_authenticate_otherwise |= may_authenticate_otherwise;
    }

    let logins = login::find(reader, model);
    for (client, login) in model.clients.iter_mut().zip(logins) {
        client.auth_settings = login.settings;
        client.has_all_security_settings = login.is_complete;
        client.embedded_clients.extend(login.embedded_clients);
    }
}

/// Adds what the source code of Spring applications and the statements for ksqlDB show.
fn add_neighbour_details(reader: &mut Reader<'_>, model: &mut Model) {
    let replication_factors = spring_topics::find(reader, model);
    let spring_code = spring_code::find(reader, model);
    let connector_managers = connectors::find_connector_managers(reader, model);

    let details = replication_factors.into_iter().zip(spring_code).zip(connector_managers);
    for (neighbour, ((replication_factors, code), manages_connectors)) in
        model.neighbours.iter_mut().zip(details)
    {
        neighbour.code = NeighbourCode { replication_factors, manages_connectors, ..code };
    }
}
