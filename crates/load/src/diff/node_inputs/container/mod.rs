//! Collects the inputs of a node in a Docker container: its options, its mounts, the build of its image, and its init services.

mod image_build;
mod options;

use super::files::InputOpener;
use crate::shared::prelude::*;
use kraftlint_model::diff::node_inputs::{InputContent, InputPart, InputParts, TakesEffect};
use kraftlint_model::diff::subject::{FileRoute, InputSubject};

/// Adds the inputs of the container `process`, in which `node` runs.
pub(super) fn add_inputs(
    opener: &InputOpener<'_>,
    model: &Model,
    node: &Node,
    process: &Process,
    parts: &mut InputParts,
) {
    options::add_options(opener, model, node, process, parts);
    add_mounts(opener, process, parts);

    // Unlike the paths in the Dockerfile's text, these have the build arguments filled in.
    for copy in node.built_image.iter().flat_map(|built| &built.files) {
        let MountSource::Bind(source, Some(_)) = &copy.source else { continue };
        InputSubject::File(FileRoute::Copy, source.to_string())
            .add_to(parts, mounted_content(opener, copy, TakesEffect::Restart));
    }
    image_build::add_builds(opener, node, process, parts);
}

/// Adds the services that must complete before `node` starts and that share storage with it, since they can leave files for it.
pub(super) fn add_init_services(
    opener: &InputOpener<'_>,
    model: &Model,
    node: &Node,
    parts: &mut InputParts,
) {
    let (Some(deployment), Some(process)) = (model.deployment_of(node.process), model.process_of(node))
    else {
        return;
    };
    for dependency in &process.depends_on {
        let condition = dependency.condition.as_ref().map(Text::as_str);
        if condition != Some("service_completed_successfully") {
            continue;
        }

        let name = dependency.service.as_str();
        if let Some(service) = deployment.processes.iter().find(|service| service.name.as_str() == name)
            && share_storage(service, process)
        {
            let inputs = InputPart::object(init_service_inputs(opener, service), service.name.span());
            InputSubject::Service(name.to_owned()).add_to(parts, inputs);
        }
    }
}

/// Returns the image, command, variables and mounts of an init `service`. A plan compares them, but does not show their values.
fn init_service_inputs(opener: &InputOpener<'_>, service: &Process) -> InputParts {
    let hidden_part =
        |text: &Text| InputPart::new(InputContent::Text(text.clone()), TakesEffect::ManualRestart);

    let mut parts = InputParts::new();
    InputSubject::field("image").add_to(&mut parts, service.image.as_ref().map(hidden_part));
    for (index, word) in service.words().enumerate() {
        InputSubject::Field(format!("command[{index}]")).add_to(&mut parts, hidden_part(word));
    }
    for Variable { name, value, .. } in &service.environment {
        InputSubject::Variable(name.to_string()).add_to(&mut parts, value.as_ref().map(hidden_part));
    }
    add_mounts(opener, service, &mut parts);
    parts
}

/// Returns `true` if the two services mount the same volume or host path.
fn share_storage(first: &Process, second: &Process) -> bool {
    mount_sources(first).any(|source| mount_sources(second).any(|other_source| other_source == source))
}

fn mount_sources(process: &Process) -> impl Iterator<Item = &str> {
    process.mounts.iter().filter_map(|mount| match &mount.source {
        MountSource::Bind(_, host_path) => host_path.as_deref(),
        MountSource::Volume(name) => Some(name.as_str()),
        _ => None,
    })
}

fn add_mounts(opener: &InputOpener<'_>, process: &Process, parts: &mut InputParts) {
    for mount in &process.mounts {
        let subject = InputSubject::File(FileRoute::Mount, path::normalise(mount.target.as_str()));
        subject.add_to(parts, mounted_content(opener, mount, TakesEffect::ManualRestart));
    }
}

/// Returns the file or folder that `mount` provides, if its content is known.
fn mounted_content(opener: &InputOpener<'_>, mount: &Mount, effect: TakesEffect) -> Option<InputPart> {
    match &mount.source {
        MountSource::Content(text) => Some(InputPart::new(InputContent::Text(text.clone()), effect)),
        MountSource::Bind(_, Some(name)) => {
            // An absolute path is on the Docker host. Its content is only known if an Ansible play puts a file there.
            let is_available =
                mount.source_in_project().is_some() || opener.reader.sources.find(name).is_some();
            if is_available { opener.open_part(name, mount.target.span(), effect) } else { None }
        }
        _ => None,
    }
}
