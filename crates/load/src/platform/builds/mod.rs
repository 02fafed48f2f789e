//! Links containers to the Dockerfiles of their images.
//!
//! If a container only names its image, something else has to say how that image is built: `docker build -t`, a Compose service,
//! Skaffold, a GitHub workflow, or `[images]` in `kraftlint.toml`. Without any of these, `by_hand` guesses the Dockerfile.

mod by_hand;
mod index;
mod ranking;
mod recipes;

pub(super) use index::{ImageBuilds, InferFromFolderName};

use crate::shared::prelude::*;
use kraftlint_knowledge::image::reference::ImageReference;
use kraftlint_model::BuildSource;
use kraftlint_reading::compose::ServiceBuild;

/// Gives each Docker container that only names its image the build of that image.
///
/// Pods already have their builds, and only get their `build_source` set.
pub(super) fn link_containers_to_builds(
    reader: &mut Reader<'_>,
    model: &mut Model,
    candidates: &[(Candidate, FileId)],
) {
    let containers = containers_without_build(model);
    let image_names = custom_image_names(containers.iter().map(|container| container.image));
    let builds = ImageBuilds::find(reader, model, candidates, &image_names, InferFromFolderName::No);

    let mut explicit_builds = Vec::new();
    let mut without_recipe = Vec::new();
    for UnbuiltContainer { process_ref, process, image } in containers {
        let folder = path::parent(reader.sources.name(process.file));
        match builds.for_container(image, folder, reader.options_of_process(process)) {
            Some(build) => explicit_builds.push((process_ref, build.clone())),
            None if !builds.has_recipe_for(image) => without_recipe.push(process_ref),
            // Something builds an image of this name, so its Dockerfile is not guessed.
            None => {}
        }
    }
    let guessed_builds = by_hand::guess_builds(reader, model, &without_recipe, builds.used_dockerfiles());

    mark_pods_as_built_elsewhere(model);
    set_builds(model, explicit_builds, BuildSource::Elsewhere);
    set_builds(model, guessed_builds, BuildSource::Guessed);
}

/// Returns the short names of the `images` that are not a vendor's Kafka image, such as `broker` for `acme/broker:1.0`.
pub(super) fn custom_image_names<'i>(images: impl Iterator<Item = &'i str>) -> HashSet<String> {
    images
        .map(ImageReference::parse)
        .filter(|image| !image.is_official())
        .map(|image| image.name.to_owned())
        .collect()
}

/// A Docker container that names an image, but does not say how to build it.
struct UnbuiltContainer<'m> {
    process_ref: ProcessRef,
    process: &'m Process,
    image: &'m str,
}

fn containers_without_build(model: &Model) -> Vec<UnbuiltContainer<'_>> {
    let mut containers = Vec::new();
    for (process_ref, process) in model.processes() {
        if process.build.is_none()
            && runs_in_docker(model, process_ref)
            && let Some(image) = &process.image
        {
            containers.push(UnbuiltContainer { process_ref, process, image: image.as_str() });
        }
    }
    containers
}

fn runs_in_docker(model: &Model, process: ProcessRef) -> bool {
    model.deployment_of(Some(process)).is_some_and(|deployment| !deployment.is_kubernetes())
}

/// Records that the build of a pod comes from another file, since a manifest can only name an image.
fn mark_pods_as_built_elsewhere(model: &mut Model) {
    let pods: Vec<ProcessRef> = model
        .processes()
        .filter(|(process_ref, process)| process.build.is_some() && !runs_in_docker(model, *process_ref))
        .map(|(process_ref, _)| process_ref)
        .collect();
    for pod in pods {
        let Some(process) = model.process_mut(pod) else { continue };
        process.build_source = BuildSource::Elsewhere;
    }
}

fn set_builds(model: &mut Model, builds: Vec<(ProcessRef, ServiceBuild)>, source: BuildSource) {
    for (process_ref, build) in builds {
        let Some(process) = model.process_mut(process_ref) else { continue };
        process.build = Some(Box::new(build));
        process.build_source = source;
    }
}
