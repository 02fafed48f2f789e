//! Finds the containers that are Kafka clients, by the bootstrap addresses in their variables, and reads their client settings.
//!
//! A container that merely gets such an address from a shared env file is dropped again.

use super::neighbour::{parse_as_property_value, value_as_received};
use super::run::ContainerPurpose;
use super::view::InspectedContainer;
use crate::shared::prelude::*;
use crate::shared::programs::program::group_by_client_kind;
use crate::shared::programs::spring_binding;
use kraftlint_knowledge::image::{self, ContainerEnvironment};
use kraftlint_knowledge::kafka::mention::contains_kafka;
use kraftlint_knowledge::neighbour::variables::may_hold_servers;
use kraftlint_knowledge::neighbour::{KnownProgram, clients};
use kraftlint_model::ClientKind;

/// A client that [`drop_unlikely_clients`] may still remove.
pub(super) struct ClientCandidate {
    pub(super) client: Client,
    /// The env file with the bootstrap addresses, if nothing else shows that the container uses Kafka.
    only_evidence: Option<FileId>,
}

/// Returns the client in a container. Returns `None` if the container is idle, or has no variable with bootstrap addresses.
pub(super) fn read(
    inspected: InspectedContainer<'_>,
    name: &str,
    neighbour: Option<&Neighbour>,
) -> Option<ClientCandidate> {
    let InspectedContainer { deployment, process_ref, container, environment, run } = inspected;
    if run.purpose == ContainerPurpose::Idle {
        return None;
    }

    let program = neighbour.map(|neighbour| neighbour.program);
    let mut bootstrap = spring_binding::join_indexed_lists(bootstrap_variables(inspected, neighbour));
    if bootstrap.is_empty() {
        return None;
    }
    bootstrap.shrink_to_fit();

    let client = Client::of_process(name.to_owned(), process_ref, (deployment, container.process), bootstrap);
    let client = Client { embedded_clients: client_settings(environment, program), ..client };
    let only_evidence =
        if run.purpose == ContainerPurpose::Client { None } else { env_file_as_only_evidence(inspected) };
    Some(ClientCandidate { client, only_evidence })
}

/// Returns the names and values of the non-blank variables with bootstrap addresses that take effect in the container.
///
/// An unknown program may accept a JSON array, so such a value is converted to a comma-separated list.
fn bootstrap_variables(
    inspected: InspectedContainer<'_>,
    neighbour: Option<&Neighbour>,
) -> impl Iterator<Item = (Text, Text)> {
    let takes_effect = move |variable: &&Variable| {
        !is_for_other_services(inspected, variable) && !is_overridden_by_file(neighbour, variable)
    };
    let variables = inspected.environment.iter().filter(|variable| may_hold_servers(variable.name.as_str()));
    variables.filter(takes_effect).filter_map(move |variable| {
        let value = variable.value.clone().filter(|value| !value.as_str().trim().is_empty())?;
        let value = if neighbour.is_none() { flatten_json_array(value) } else { value };
        Some((variable.name.clone(), value))
    })
}

/// Returns `true` if `variable` comes from a shared env file, although the service itself also sets bootstrap addresses.
fn is_for_other_services(inspected: InspectedContainer<'_>, variable: &Variable) -> bool {
    variable.is_from_env_file
        && inspected
            .environment
            .iter()
            .any(|other| may_hold_servers(other.name.as_str()) && !other.is_from_env_file)
        && inspected.deployment.is_from_shared_env_file(variable)
}

/// Returns `true` if the program can write its own configuration file, and that file sets the same key as `variable`.
fn is_overridden_by_file(neighbour: Option<&Neighbour>, variable: &Variable) -> bool {
    let Some(neighbour) = neighbour else { return false };
    if neighbour.program.dynamic_config_variable.is_empty() {
        return false;
    }
    let Some(key) = neighbour.program.key_for_variable(variable.name.as_str()) else { return false };
    neighbour.non_blank_setting(&key).is_some_and(|setting| setting.origin == SettingOrigin::File)
}

/// Converts `["a:9092", "b:9092"]` to `a:9092,b:9092`. Returns any other value unchanged.
fn flatten_json_array(value: Text) -> Text {
    if !value.as_str().starts_with("[\"") || value.known_str().is_none() {
        return value;
    }
    let mut list = Text::empty_at(value.place());
    for (i, address) in value.slice().split(b'"').skip(1).step_by(2).enumerate() {
        list.push_decoded(if i > 0 { "," } else { "" }, address.span());
        list.push(address);
    }
    list
}

/// Returns the env file that gives a service its bootstrap addresses, if the service's own variables, image and command have nothing
/// to do with Kafka. Several services often share such a file, and most of them only need a part of it.
fn env_file_as_only_evidence(inspected: InspectedContainer<'_>) -> Option<FileId> {
    let InspectedContainer { container, environment, .. } = inspected;
    let mut env_file = None;
    for variable in environment.iter() {
        let name = variable.name.as_str();
        let is_bootstrap = may_hold_servers(name);
        if !variable.is_from_env_file && (is_bootstrap || contains_kafka(name)) {
            return None;
        }
        if variable.is_from_env_file && is_bootstrap {
            env_file = env_file.or(Some(variable.name.span().file));
        }
    }

    let image_suggests_kafka = container
        .image_reference()
        .is_some_and(|image| contains_kafka(image.as_str()) || !image::identify(image, &[]).is_unknown());
    let command_mentions_kafka =
        script::parse_argv(&container.words).operands().any(|word| contains_kafka(word.as_str()));
    if image_suggests_kafka || command_mentions_kafka { None } else { env_file }
}

/// Returns the client settings among the variables, grouped by the kind of client.
fn client_settings(
    environment: &ContainerEnvironment<'_>,
    program: Option<&KnownProgram>,
) -> Vec<(ClientKind, KafkaSettings)> {
    let mut settings = Vec::new();
    for variable in environment.iter() {
        let Some(value) = &variable.value else { continue };
        let Some(client_setting) = clients::of_variable(variable.name.as_str(), value.as_str()) else {
            continue;
        };

        let value = match program {
            Some(program) => value_as_received(program, value),
            // Every image for Connect writes such variables to a property file.
            None if variable.name.as_str().starts_with("CONNECT_") => parse_as_property_value(value),
            None => value.clone(),
        };
        let setting = Setting {
            name: variable.name.clone(),
            mapped_key: None,
            value,
            origin: if variable.is_from_env_file {
                SettingOrigin::EnvFile
            } else {
                SettingOrigin::Environment
            },
            overridden: variable.overrides.clone(),
        };
        settings.push((client_setting, setting));
    }
    group_by_client_kind(settings)
}

/// Removes the candidates whose only link to Kafka is an address in a shared env file. `nodes` are the nodes of `deployment`.
///
/// A candidate whose service depends on a node stays. If all candidates would be removed, those with an image that the user builds
/// stay: one of them probably needs the address.
pub(super) fn drop_unlikely_clients(
    candidates: &mut Vec<ClientCandidate>,
    deployment: &Deployment,
    nodes: &[Node],
) {
    if candidates.iter().all(|candidate| candidate.only_evidence.is_none()) {
        return;
    }
    let node_processes = nodes.iter().filter_map(|node| find_process(deployment, node.process));
    let node_services: HashSet<&str> = node_processes.map(|process| process.name.as_str()).collect();

    let is_unlikely = |candidate: &ClientCandidate| {
        candidate.only_evidence.is_some_and(|file| is_shared_env_file(deployment, file))
            && !find_process(deployment, candidate.client.process)
                .is_some_and(|process| depends_on_any(process, &node_services))
    };
    let are_all_unlikely = candidates.iter().all(is_unlikely);
    candidates.retain(|candidate| {
        if !is_unlikely(candidate) {
            return true;
        }
        are_all_unlikely
            && find_process(deployment, candidate.client.process)
                .is_some_and(|process| process.build.is_some())
    });
}

fn find_process(deployment: &Deployment, process_ref: Option<ProcessRef>) -> Option<&Process> {
    deployment.processes.get(process_ref?.process)
}

/// Returns `true` if `process` lists one of the `services` in `depends_on` or `links`.
fn depends_on_any(process: &Process, services: &HashSet<&str>) -> bool {
    let dependencies = process.depends_on.iter().map(|dependency| &dependency.service);
    let links = process.instance.links.iter().map(|(name, _)| name);
    dependencies.chain(links).any(|name| services.contains(name.as_str()))
}

/// Returns `true` if `file` is one of the project's own env files, or gives variables to at least two services.
fn is_shared_env_file(deployment: &Deployment, file: FileId) -> bool {
    // Compose itself reads `.env`, for all services.
    if deployment.env_files.contains(&file) {
        return true;
    }
    let is_from_file = |variable: &Variable| variable.is_from_env_file && variable.name.span().file == file;
    let mut users =
        deployment.processes.iter().filter(|process| process.environment.iter().any(is_from_file));
    users.nth(1).is_some()
}
