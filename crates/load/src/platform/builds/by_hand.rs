//! Finds the Dockerfile of an image that no file builds. It fits if it copies the property files that the containers start Kafka with.

use super::recipes;
use crate::shared::image::dockerfiles;
use crate::shared::prelude::*;
use kraftlint_knowledge::image;
use kraftlint_knowledge::image::reference::ImageReference;
use kraftlint_model::DeploymentRef;
use kraftlint_model::storage::mounts::is_at_or_below;
use kraftlint_reading::compose::ServiceBuild;

/// A Dockerfile that nothing builds, and what it copies into its image.
struct Unbuilt {
    build: ServiceBuild,
    copies: Vec<Mount>,
    working_directory: String,
}

/// The containers of one deployment that have the same image, and the paths inside that image with which they start Kafka.
#[derive(Default)]
struct Users {
    containers: Vec<ProcessRef>,
    property_files: Vec<String>,
}

/// The build for each of the `containers` whose image only one Dockerfile fits. `built` has the Dockerfiles of other images.
pub(super) fn find(
    reader: &mut Reader<'_>,
    model: &Model,
    containers: &[ProcessRef],
    built: &HashSet<String>,
) -> Vec<(ProcessRef, ServiceBuild)> {
    let by_image = users_by_image(reader, model, containers);
    if by_image.is_empty() {
        return Vec::new();
    }

    let dockerfiles = unbuilt_dockerfiles(reader, built);
    let mut links = Vec::new();
    for (folder, users) in by_image {
        let fitting = dockerfiles.iter().filter(|dockerfile| {
            users.property_files.iter().all(|file| dockerfile.copies_file(reader.files, file))
        });
        if let Some(build) = only_nearest(fitting.map(|dockerfile| &dockerfile.build), folder) {
            links.extend(users.containers.iter().map(|at| (*at, build.clone())));
        }
    }
    links
}

/// The users of each unknown image with a property file inside, and the folder of their deployment.
fn users_by_image<'m>(
    reader: &Reader<'_>,
    model: &'m Model,
    containers: &[ProcessRef],
) -> Vec<(&'m str, Users)> {
    let mut by_image: HashMap<(DeploymentRef, &str), (&str, Users)> = HashMap::default();
    for at in containers {
        let Some(process) = model.process(*at) else { continue };
        let Some(name) = &process.image else { continue };
        let files = Vec::from_iter(property_files_in_image(process));
        if files.is_empty()
            || ImageReference::parse(name.as_str()).is_official()
            || image::identify(name, reader.options_of_process(process).images).is_kafka()
        {
            continue;
        }

        let Some(deployment) = model.deployments.get(at.deployment) else { continue };
        let entry = by_image.entry((at.deployment, name.as_str()));
        let (_, users) = entry.or_insert_with(|| (&deployment.folder, Users::default()));
        users.containers.push(*at);
        users.property_files.extend(files);
    }
    by_image.into_values().collect()
}

fn property_files_in_image(process: &Process) -> impl Iterator<Item = String> {
    let files = process.actions().server_starts().into_iter().filter_map(|start| start.config);
    let known = files.filter_map(|file| file.known().map(str::to_owned));
    known.filter(|file| process.mount_at(file).is_none())
}

fn unbuilt_dockerfiles(reader: &mut Reader<'_>, built: &HashSet<String>) -> Vec<Unbuilt> {
    let mut found = Vec::new();
    for name in reader.files.listed(&|name| by_name::dockerfile_variant(name).is_some()) {
        if built.contains(&name) || reader.files.is_ignored(&name) {
            continue;
        }
        let Some(build) = recipes::of_dockerfile(reader, &name) else { continue };
        if let Some((image, _)) = dockerfiles::read(reader, &build) {
            found.push(Unbuilt { build, copies: image.files, working_directory: image.folder });
        }
    }
    found
}

impl Unbuilt {
    /// Whether the image gets the file at `path_in_image` from one of the checked files.
    fn copies_file(&self, files: &dyn Files, path_in_image: &str) -> bool {
        let target = path::join(&self.working_directory, path_in_image);
        let copies = self.copies.iter().filter(|copy| is_at_or_below(&target, copy.target.as_str()));
        copies.filter_map(|copy| copy.on_host(&target)).any(|source| files.kind(&source) == Kind::File)
    }
}

/// The build that is nearest to `folder`. `None` if several are equally near.
fn only_nearest<'b>(
    builds: impl Iterator<Item = &'b ServiceBuild>,
    folder: &str,
) -> Option<&'b ServiceBuild> {
    let nearness =
        |build: &ServiceBuild| path::common(build.folder.as_deref().unwrap_or_default(), folder).len();
    let mut builds = Vec::from_iter(builds);
    builds.order_by_key(|build| nearness(build));
    let nearest = builds.pop()?;
    builds.last().is_none_or(|second| nearness(second) < nearness(nearest)).then_some(nearest)
}
