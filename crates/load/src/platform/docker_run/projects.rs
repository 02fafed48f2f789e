//! Combines the `docker run` commands of one script into a Compose project.

use super::networks;
use super::services::{self, service_name};
use crate::shared::prelude::*;
use kraftlint_knowledge::neighbour::variables::{is_servers_option, may_hold_servers};
use kraftlint_knowledge::script::DockerRun;
use kraftlint_knowledge::{image, neighbour};
use kraftlint_reading::compose::{ComposeProject, ComposeService, ComposeVolume};

/// Returns `runs` as a project, or `None` if none of them starts Kafka or a program that connects to it.
///
/// `is_kafka_build` tells whether an image is built from a Dockerfile with Kafka.
pub(super) fn from_runs(
    reader: &Reader<'_>,
    file: FileId,
    folder: &str,
    mut runs: Vec<DockerRun>,
    is_kafka_build: &dyn Fn(&str) -> bool,
) -> Option<ComposeProject> {
    runs.retain(is_known_local_container);

    let is_relevant_image = |image: &Text| {
        image::identify(image, reader.options_of_file(file).images).is_kafka()
            || neighbour::of_image(image.as_str()).is_some()
            || is_kafka_build(image.as_str())
    };
    if !runs.iter().any(|run| has_bootstrap_servers(run) || run.image.as_ref().is_some_and(is_relevant_image))
    {
        return None;
    }

    let services: Vec<ComposeService> = uniquely_named(&runs)
        .into_iter()
        .filter_map(|run| services::from_run(reader, file, folder, run))
        .collect();
    Some(ComposeProject {
        folder: folder.to_owned(),
        files: vec![file],
        is_fragment: true,
        networks: networks::used_by(reader, file, &services),
        volumes: named_volumes(&services),
        services,
        ..ComposeProject::default()
    })
}

/// Returns `true` if `run` starts its container on the script's own host, with a known name and no completely unknown argument.
///
/// A command that is only completed at run time may stand for several containers.
fn is_known_local_container(run: &DockerRun) -> bool {
    run.host.is_none()
        && !run.has_unknown_argument
        && service_name(run).is_some_and(|name| name.known_str().is_some())
}

/// Returns `true` if the container gets Kafka's address in a variable or as an option of its command.
fn has_bootstrap_servers(run: &DockerRun) -> bool {
    run.env.iter().any(|entry| entry.as_str().split('=').next().is_some_and(may_hold_servers))
        || run.command.iter().any(|word| is_servers_option(word.as_str()))
}

/// Returns the runs whose service name is unique, since a script may have alternative ways to start the same container.
///
/// A run with `--name` wins over runs that are only named after their image.
fn uniquely_named(runs: &[DockerRun]) -> Vec<&DockerRun> {
    let named_runs = Vec::from_iter(runs.iter().filter_map(|run| Some((service_name(run)?, run))));
    let mut unique = Vec::new();
    for (name, run) in &named_runs {
        let competes_for_name = |other_name: &Text, other: &DockerRun| {
            let is_outranked = run.name.is_some() && other.name.is_none();
            other_name.as_str() == name.as_str() && !is_outranked
        };
        let rivals = named_runs.iter().filter(|(other_name, other)| competes_for_name(other_name, other));
        // Each run also matches itself.
        if rivals.count() == 1 {
            unique.push(*run);
        }
    }
    unique
}

/// Returns each named volume that one of `services` mounts.
fn named_volumes(services: &[ComposeService]) -> Vec<ComposeVolume> {
    let mut volumes: Vec<ComposeVolume> = Vec::new();
    for mount in services.iter().flat_map(|service| &service.mounts) {
        if let MountSource::Volume(name) = &mount.source
            && !volumes.iter().any(|volume| volume.name.as_str() == name.as_str())
        {
            volumes.push(ComposeVolume {
                name: name.clone(),
                starts_empty: true,
                file_system: None,
                device: None,
                fixed_name: Some(name.clone()),
            });
        }
    }
    volumes
}
