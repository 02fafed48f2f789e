//! Finds the programs that connect to Kafka, and reads their settings, configuration files and source code.
//!
//! The steps of this phase only read the model, and return what they find. They see all files with the comments removed.

mod broker_addresses;
mod built_in;
mod clients;
mod code;
mod code_settings;
mod connectors;
mod defaults;
mod exec;
mod features;
mod inline_programs;
mod libraries;
mod login;
mod mentions;
mod misread;
mod mounted_settings;
mod on_host;
mod other_projects;
mod outputs;
mod own_container;
mod program_files;
mod property_sources;
mod proxies;
mod reporters;
mod scrapes;
mod script_programs;
mod script_tools;
mod spring_code;
mod spring_topics;

use crate::shared::prelude::*;
pub(crate) use inline_programs::find as find_inline;
use kraftlint_model::OwnCode;

/// Adds the programs that connect to the nodes. `unknown`: the containers that are neither a node nor a known client, with their names.
pub(crate) fn read(reader: &mut Reader<'_>, model: &mut Model, unknown: &[(ProcessRef, String)]) {
    // Containers come first: a file that one of them uses is not a client of its own.
    in_containers(reader, model, unknown);
    outside_containers(reader, model);
    // All clients are there now.
    describe(reader, model);
    // They have neither code nor files of their own.
    model.clients.extend(reporters::find(model));
}

/// Finds the brokers' addresses in containers: in their variables and mounts, then in the settings in their images, last in their code.
fn in_containers(reader: &mut Reader<'_>, model: &mut Model, unknown: &[(ProcessRef, String)]) {
    model.clients.extend(mentions::find(reader, model, unknown));
    if !model.nodes.iter().any(Node::is_broker) {
        return;
    }
    for (at, scrapes) in scrapes::find(reader, model, unknown) {
        if let Some(process) = model.process_mut(at) {
            process.outgoing.scrapes = scrapes;
        }
    }
    let built_in = built_in::find(reader, model, unknown);
    clients::merge(&mut model.clients, built_in.clients);
    for (at, registries) in built_in.registries {
        if let Some(process) = model.process_mut(at) {
            process.outgoing.registries = registries;
        }
    }
    model.clients.extend(code::find(reader, model, unknown));
}

/// Finds the programs, tools and connectors that only a file or a script shows.
fn outside_containers(reader: &mut Reader<'_>, model: &mut Model) {
    let programs = program_files::find(reader, model);
    clients::add_programs(model, programs);
    program_files::open_logins_and_proxies(reader);
    // A container may start one of these programs with its file.
    let local = own_container::find(reader, model);
    clients::merge(&mut model.clients, local);
    model.tools.extend(exec::find(reader, model));
    defaults::apply(reader, model);
    model.clients.extend(on_host::find(reader, model));
    let (clients, tools) = script_tools::find(reader, model);
    model.clients.extend(clients);
    model.tools.extend(tools);
    let programs = script_programs::find(reader, model);
    clients::add_programs(model, programs);
    model.clients.extend(code::on_host(reader, model));
    let (clients, connectors) = connectors::find(reader, model);
    model.clients.extend(clients);
    model.connectors.extend(connectors);
}

/// Adds what their code and their build files say to the clients and neighbours.
fn describe(reader: &mut Reader<'_>, model: &mut Model) {
    let found = libraries::find(reader, model);
    model.clients.iter_mut().zip(found).for_each(|(client, found)| client.application = found);

    // The login of a client is only whole if nothing adds to the file of its framework.
    let found = property_sources::find(reader, model);
    model.neighbours.iter_mut().zip(found).for_each(|(file, found)| file.has_other_login |= found);
    let found = login::find(reader, model);
    for (client, found) in model.clients.iter_mut().zip(found) {
        (client.login, client.is_whole) = (found.settings, found.is_whole);
        client.parts.extend(found.parts);
    }

    let found = outputs::find(reader, model);
    for (client, found) in model.clients.iter_mut().zip(found) {
        // The resource of a connector has named its topic already.
        if client.output.topics.is_empty() {
            client.output = found;
        }
    }

    model.foreign_settings = misread::foreign_settings(reader, model);
    let found = misread::misnamed(reader, model);
    model.clients.iter_mut().zip(found).for_each(|(client, found)| client.application.misnamed = found);

    let found = spring_topics::find(reader, model).into_iter().zip(spring_code::find(reader, model));
    let found = found.zip(connectors::managers(reader, model));
    for (neighbour, ((replicas, code), manages_connectors)) in model.neighbours.iter_mut().zip(found) {
        neighbour.code = OwnCode { replicas, manages_connectors, ..code };
    }
}
