//! Dockerfiles that configure and start Kafka, if no other file near them has a node. Each is read like a project with one service, of which
//! only the image is known.

use super::docker;
use crate::shared::image::dockerfiles;
use crate::shared::prelude::*;
use kraftlint_model::Platform;
use kraftlint_reading::compose::{ComposeProject, ComposeService, ServiceBuild};

/// A Dockerfile without any of these configures no server.
const SIGNS: [&str; 3] = ["kafka-server-start", "PROCESS_ROLES", "server.properties"];

/// The deployments of Dockerfiles that nothing else builds. `named` lists the files that the user has named.
pub(crate) fn deployments(reader: &mut Reader<'_>, model: &Model, named: &[String]) -> Vec<Deployment> {
    let mut files = reader.files.listed(&dockerfiles::is_dockerfile);
    files.extend(named.iter().cloned());
    files.order();
    files.dedup();
    if files.is_empty() {
        return Vec::new();
    }

    let builds = model.deployments.iter().flat_map(|one| &one.processes).filter_map(|s| s.build.as_ref());
    let built: HashSet<String> =
        builds.filter_map(|build| Some(path::parent(&build.file()?).to_owned())).collect();
    let with_nodes: HashSet<&str> = model.nodes.iter().map(|node| node.folder.as_str()).collect();
    let above_nodes: HashSet<&str> =
        with_nodes.iter().flat_map(|folder| path::upwards(folder).chain([""])).collect();
    // Such a node may run this image, with other values.
    let is_near_node = |folder: &str| {
        above_nodes.contains(path::parent(folder))
            || path::upwards(folder).any(|above| with_nodes.contains(above))
    };
    for name in named {
        reader.log.note(name, false, "no image that runs Kafka on its own");
    }
    files.retain(|name| !built.contains(path::parent(name)) && !is_near_node(path::parent(name)));

    let project = |name: &String| {
        let file = reader.open(name).ok()?;
        if !reader.says(file, &SIGNS) {
            return None;
        }
        let text = reader.code(file);
        if !named.contains(name) && reader.files.is_ignored(name) {
            return None;
        }

        let project = project(reader, name, &text)?;
        reader.log.note(name, true, "an image for Kafka");
        Some(docker::deployment(Platform::Dockerfile, project))
    };
    files.iter().filter_map(project).collect()
}

fn project(reader: &mut Reader<'_>, name: &str, text: &Text) -> Option<ComposeProject> {
    let (file, folder) = (text.file(), path::parent(name));
    let start = text.as_str().find("FROM ").or_else(|| text.as_str().find("from "))?;
    let place = text.slice().range(start..start + "FROM".len()).span();
    let own = Text::decoded(path::file_name(name), place);
    let build = ServiceBuild {
        folder: Some(folder.to_owned()),
        dockerfile: Some(own.clone()),
        ..ServiceBuild::default()
    };
    let (built, _) = dockerfiles::read(reader, &build)?;
    // `ENV KAFKA_NODE_ID=""` says that the value comes later.
    let to_fill =
        built.variables.into_iter().filter(|(_, value)| value.as_str().is_empty()).map(|(name, value)| {
            let value = Some(Text::hole(value.span()));
            Variable::new(name, value)
        });
    let service = ComposeService {
        build: Some(Box::new(build)),
        environment: to_fill.collect(),
        environment_incomplete: Some(InputGap::new(
            place,
            GapCause::Elsewhere,
            "whoever runs this image may set more variables",
        )),
        network_mode: Some(Text::hole(place)),
        replicas: Some(Text::hole(place)),
        ports_incomplete: true,
        is_prepared: true,
        ..ComposeService::named(own, file)
    };
    let (folder, files, services) = (folder.to_owned(), vec![file], vec![service]);
    Some(ComposeProject { folder, files, services, fragment: true, ..ComposeProject::default() })
}
