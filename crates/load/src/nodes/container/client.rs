//! Services that are configured with the brokers' addresses.

use super::neighbour::{received, through_property_file};
use super::view::ContainerView;
use crate::shared::prelude::*;
use crate::shared::programs::program::by_kind;
use crate::shared::programs::spring_binding;
use kraftlint_knowledge::image::{self, ContainerEnvironment};
use kraftlint_knowledge::kafka::mention::says_kafka;
use kraftlint_knowledge::neighbour::variables::names_servers;
use kraftlint_knowledge::neighbour::{KnownProgram, clients};
use kraftlint_model::ClientKind;

/// A service that is configured with the brokers' addresses.
pub(super) fn client(
    deployment: &Deployment,
    at: ProcessRef,
    process: &Process,
    environment: &ContainerEnvironment<'_>,
    name: &str,
    neighbour: Option<&Neighbour>,
) -> Option<Client> {
    let program = neighbour.map(|neighbour| neighbour.program);
    // A program that writes its own file prefers that to its variables.
    let is_replaced = |v: &Variable| {
        let writer = neighbour.filter(|n| !n.program.writes_file_with.is_empty());
        writer
            .and_then(|n| n.get(&n.program.key(v.name.as_str())?))
            .is_some_and(|s| s.origin == SettingOrigin::File)
    };
    let all = || environment.iter().filter(|v| names_servers(v.name.as_str()));
    // If it has an address of its own, those in a shared env file are probably for other services.
    let is_for_others = |v: &Variable| v.from_file && all().any(|own| !own.from_file) && deployment.shares(v);
    let named = all()
        .filter(|v| !is_for_others(v) && !is_replaced(v))
        .filter_map(|v| Some((v.name.clone(), v.value.clone()?)))
        .filter(|(_, value)| !value.as_str().trim().is_empty())
        .map(|(name, value)| (name, if program.is_none() { without_json(value) } else { value }));
    let mut bootstrap = spring_binding::lists(named);
    if bootstrap.is_empty() {
        return None;
    }
    bootstrap.shrink_to_fit();
    let client = Client::of_process(name.to_owned(), at, (deployment, process), bootstrap);
    Some(Client { parts: parts(environment, program), ..client })
}

/// `["a:9092", "b:9092"]` as a list with commas.
fn without_json(value: Text) -> Text {
    if !value.as_str().starts_with("[\"") || value.known().is_none() {
        return value;
    }
    let mut list = Text::at(value.place());
    for (i, address) in value.slice().split(b'"').skip(1).step_by(2).enumerate() {
        list.push_decoded(if i > 0 { "," } else { "" }, address.span());
        list.push(address);
    }
    list
}

/// The env file that alone gives a service the brokers' addresses, if nothing in the service itself has to do with Kafka. Several
/// services often share such a file, and most of them only need a part of it.
pub(super) fn only_env_file(
    container: &ContainerView<'_>,
    environment: &ContainerEnvironment<'_>,
) -> Option<FileId> {
    let mut file = None;
    for variable in environment.iter() {
        let name = variable.name.as_str();
        let names = names_servers(name);
        if !variable.from_file && (names || says_kafka(name)) {
            return None;
        }
        if variable.from_file && names {
            file = file.or(Some(variable.name.span().file));
        }
    }
    let in_image = container
        .reference()
        .is_some_and(|image| says_kafka(image.as_str()) || !image::identify(image, &[]).is_unknown());
    let in_command = script::parse_argv(&container.words).operands().any(|word| says_kafka(word.as_str()));
    if in_image || in_command { None } else { file }
}

/// The settings of the clients in a program.
fn parts(
    environment: &ContainerEnvironment<'_>,
    program: Option<&KnownProgram>,
) -> Vec<(ClientKind, KafkaSettings)> {
    let of_client = environment.iter().filter_map(|variable| {
        let value = variable.value.as_ref()?;
        let found = clients::of_variable(variable.name.as_str(), value.as_str())?;
        let value = match program {
            Some(program) => received(program, value),
            // Every image for Connect writes such variables to a file.
            None if variable.name.as_str().starts_with("CONNECT_") => through_property_file(value),
            None => value.clone(),
        };
        let setting = Setting {
            name: variable.name.clone(),
            mapped: None,
            value,
            origin: if variable.from_file { SettingOrigin::EnvFile } else { SettingOrigin::Environment },
            overrides: variable.overrides.clone(),
        };
        Some((found, setting))
    });
    by_kind(of_client.collect())
}

/// Removes the clients whose only sign is an address in an env file that they share. An image of the user's own may still need it, unless
/// another service certainly does. Each client comes with its [`only_env_file`], and `nodes` are those of the deployment.
pub(super) fn drop_guesses(
    clients: &mut Vec<(Client, Option<FileId>)>,
    deployment: &Deployment,
    nodes: &[Node],
) {
    if clients.iter().all(|(_, file)| file.is_none()) {
        return;
    }
    let process = |at: Option<ProcessRef>| deployment.processes.get(at?.process);
    let nodes: HashSet<&str> =
        nodes.iter().filter_map(|node| Some(process(node.process)?.name.as_str())).collect();
    let waits = |own: &Process| {
        let links = own.instance.links.iter().map(|(name, _)| name);
        own.depends_on.iter().map(|d| &d.service).chain(links).any(|name| nodes.contains(name.as_str()))
    };
    let is_shared = |file: FileId| {
        let gets = |one: &&Process| one.environment.iter().any(|v| v.from_file && v.name.span().file == file);
        // Compose itself reads `.env`, for all services.
        deployment.env_files.contains(&file) || deployment.processes.iter().filter(gets).nth(1).is_some()
    };
    let is_guess = |(client, file): &(Client, Option<FileId>)| {
        file.is_some_and(is_shared) && !process(client.process).is_some_and(waits)
    };
    let are_all_guesses = clients.iter().all(is_guess);
    let is_built = |client: &Client| process(client.process).is_some_and(|own| own.build.is_some());
    clients.retain(|one| !is_guess(one) || are_all_guesses && is_built(&one.0));
}
