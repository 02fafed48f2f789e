//! Reads Dockerfiles that configure and start Kafka, if no file near them defines a node.
//!
//! Each becomes a project with one service, of which only the image is known.

use super::docker;
use crate::shared::image::dockerfiles;
use crate::shared::prelude::*;
use kraftlint_model::Platform;
use kraftlint_reading::compose::{ComposeProject, ComposeService, ServiceBuild};

/// A Dockerfile that contains none of these words does not configure a Kafka server.
const SERVER_KEYWORDS: [&str; 3] = ["kafka-server-start", "PROCESS_ROLES", "server.properties"];

/// Returns a deployment for each Kafka Dockerfile that nothing builds and that is not near a node.
///
/// `named_files` are the Dockerfiles that the user has passed explicitly. They are read even if git ignores them.
pub(crate) fn deployments(reader: &mut Reader<'_>, model: &Model, named_files: &[String]) -> Vec<Deployment> {
    let mut files = reader.files.listed(&dockerfiles::is_main_dockerfile);
    files.extend(named_files.iter().cloned());
    files.order();
    files.dedup();
    if files.is_empty() {
        return Vec::new();
    }

    // This note stands for the named files that `read_deployment` does not note as used.
    for name in named_files {
        reader.log.note(name, false, "no image that runs Kafka on its own");
    }
    remove_possibly_used(model, &mut files);
    files.iter().filter_map(|name| read_deployment(reader, name, named_files)).collect()
}

/// Removes the Dockerfiles in folders from which an image is built, and those near a node, which may run the image with other values.
fn remove_possibly_used(model: &Model, files: &mut Vec<String>) {
    let processes = model.deployments.iter().flat_map(|deployment| &deployment.processes);
    let built_dockerfiles = processes.filter_map(|process| process.build.as_ref()?.dockerfile_path());
    let build_folders: HashSet<String> =
        built_dockerfiles.map(|file| path::parent(&file).to_owned()).collect();

    let node_folders: HashSet<&str> = model.nodes.iter().map(|node| node.folder.as_str()).collect();
    let node_ancestors: HashSet<&str> =
        node_folders.iter().flat_map(|folder| path::upwards(folder).chain([""])).collect();
    // `images/kafka/` is near a node in or below `images/`, and near a node whose own folder contains it.
    let is_near_node = |folder: &str| {
        node_ancestors.contains(path::parent(folder))
            || path::upwards(folder).any(|ancestor| node_folders.contains(ancestor))
    };

    files.retain(|name| !build_folders.contains(path::parent(name)) && !is_near_node(path::parent(name)));
}

/// Reads the Dockerfile at the path `name`. Returns `None` if it is unreadable, ignored, or not for a Kafka server.
fn read_deployment(reader: &mut Reader<'_>, name: &str, named_files: &[String]) -> Option<Deployment> {
    let file = reader.open(name).ok()?;
    if !reader.code_contains(file, &SERVER_KEYWORDS) {
        return None;
    }
    let code = reader.code(file);
    if !named_files.iter().any(|named| named == name) && reader.files.is_ignored(name) {
        return None;
    }

    let project = ComposeProject {
        services: vec![service_for_image(reader, name, &code)?],
        folder: path::parent(name).to_owned(),
        files: vec![code.file()],
        is_fragment: true,
        ..ComposeProject::default()
    };
    reader.log.note(name, true, "an image for Kafka");
    Some(docker::deployment(Platform::Dockerfile, project))
}

/// Returns a service that builds the Dockerfile at the path `name`. Everything that `docker run` could choose is unknown.
fn service_for_image(reader: &mut Reader<'_>, name: &str, code: &Text) -> Option<ComposeService> {
    let from_offset = code.as_str().find("FROM ").or_else(|| code.as_str().find("from "))?;
    let place = code.slice().range(from_offset..from_offset + "FROM".len()).span();
    let file_name = Text::decoded(path::file_name(name), place);
    let build = ServiceBuild {
        folder: Some(path::parent(name).to_owned()),
        dockerfile: Some(file_name.clone()),
        ..ServiceBuild::default()
    };
    let (image, _) = dockerfiles::read(reader, &build)?;

    // `ENV KAFKA_NODE_ID=""` means that the value is set when the container starts.
    let mut environment = Vec::new();
    for (name, value) in image.variables {
        if value.as_str().is_empty() {
            environment.push(Variable::new(name, Some(Text::hole(value.span()))));
        }
    }

    Some(ComposeService {
        build: Some(Box::new(build)),
        environment,
        environment_gap: Some(InputGap::new(
            place,
            GapCause::Elsewhere,
            "whoever runs this image may set more variables",
        )),
        network_mode: Some(Text::hole(place)),
        replicas: Some(Text::hole(place)),
        ports_incomplete: true,
        // Whoever runs the image may also prepare its volumes.
        has_pre_start_steps: true,
        ..ComposeService::with_name(file_name, code.file())
    })
}
