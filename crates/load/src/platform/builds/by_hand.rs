//! Guesses the Dockerfile of an image that is built by hand, so that no file has its build command.
//!
//! A Dockerfile matches if it copies the property files with which the image's containers start Kafka.

use super::recipes;
use crate::shared::image::dockerfiles;
use crate::shared::prelude::*;
use kraftlint_knowledge::image;
use kraftlint_knowledge::image::reference::ImageReference;
use kraftlint_model::DeploymentRef;
use kraftlint_model::storage::mounts::is_at_or_below;
use kraftlint_reading::compose::ServiceBuild;

/// A Dockerfile that nothing builds, and what it copies into its image.
struct UnusedDockerfile {
    build: ServiceBuild,
    copies: Vec<Mount>,
    working_directory: String,
}

impl UnusedDockerfile {
    /// Returns `true` if the Dockerfile copies an existing file to `path_in_image`.
    fn copies_file(&self, files: &dyn Files, path_in_image: &str) -> bool {
        let target = path::join(&self.working_directory, path_in_image);
        let copies = self.copies.iter().filter(|copy| is_at_or_below(&target, copy.target.as_str()));
        copies.filter_map(|copy| copy.host_path(&target)).any(|source| files.kind(&source) == Kind::File)
    }
}

/// The containers of one deployment that have the same image, and the paths inside that image with which they start Kafka.
struct ImageUsers<'m> {
    /// The folder of the deployment.
    folder: &'m str,
    containers: Vec<ProcessRef>,
    property_files: Vec<String>,
}

/// Returns a build for each of the `containers` whose image is matched by a single nearest Dockerfile.
///
/// `used_dockerfiles` are skipped, because they belong to other images.
pub(super) fn guess_builds(
    reader: &mut Reader<'_>,
    model: &Model,
    containers: &[ProcessRef],
    used_dockerfiles: &HashSet<String>,
) -> Vec<(ProcessRef, ServiceBuild)> {
    let by_image = users_by_image(reader, model, containers);
    if by_image.is_empty() {
        return Vec::new();
    }

    let dockerfiles = unused_dockerfiles(reader, used_dockerfiles);
    let mut links = Vec::new();
    for users in by_image {
        let matching = dockerfiles.iter().filter(|dockerfile| {
            users.property_files.iter().all(|file| dockerfile.copies_file(reader.files, file))
        });
        if let Some(build) = unique_nearest(matching.map(|dockerfile| &dockerfile.build), users.folder) {
            links.extend(users.containers.iter().map(|container| (*container, build.clone())));
        }
    }
    links
}

/// Groups the `containers` that start Kafka with a property file from inside an unrecognised image.
fn users_by_image<'m>(
    reader: &Reader<'_>,
    model: &'m Model,
    containers: &[ProcessRef],
) -> Vec<ImageUsers<'m>> {
    let mut by_image: HashMap<(DeploymentRef, &str), ImageUsers<'m>> = HashMap::default();
    for &container in containers {
        let Some(process) = model.process(container) else { continue };
        let Some(name) = &process.image else { continue };
        let files = Vec::from_iter(property_files_in_image(process));
        if files.is_empty()
            || ImageReference::parse(name.as_str()).is_official()
            || image::identify(name, reader.options_of_process(process).images).is_kafka()
        {
            continue;
        }

        let Some(deployment) = model.deployments.get(container.deployment) else { continue };
        let entry = by_image.entry((container.deployment, name.as_str()));
        let users = entry.or_insert_with(|| ImageUsers {
            folder: &deployment.folder,
            containers: Vec::new(),
            property_files: Vec::new(),
        });
        users.containers.push(container);
        users.property_files.extend(files);
    }
    by_image.into_values().collect()
}

/// Returns the paths of the property files with which `process` starts Kafka, apart from mounted ones.
fn property_files_in_image(process: &Process) -> impl Iterator<Item = String> {
    let files = process.actions().server_starts().into_iter().filter_map(|start| start.config);
    let paths = files.filter_map(|file| file.known_str().map(str::to_owned));
    paths.filter(|file| process.mount_at(file).is_none())
}

/// Reads the Dockerfiles that are not among `used_dockerfiles`, and that git does not ignore.
fn unused_dockerfiles(reader: &mut Reader<'_>, used_dockerfiles: &HashSet<String>) -> Vec<UnusedDockerfile> {
    let mut unused = Vec::new();
    for name in reader.files.listed(&|name| by_name::dockerfile_variant(name).is_some()) {
        if used_dockerfiles.contains(&name) || reader.files.is_ignored(&name) {
            continue;
        }
        let Some(build) = recipes::build_for_dockerfile(reader, &name) else { continue };
        if let Some((image, _)) = dockerfiles::read(reader, &build) {
            unused.push(UnusedDockerfile { build, copies: image.files, working_directory: image.workdir });
        }
    }
    unused
}

/// Returns the build whose context is nearest to `folder`, or `None` if several are equally near.
fn unique_nearest<'b>(
    builds: impl Iterator<Item = &'b ServiceBuild>,
    folder: &str,
) -> Option<&'b ServiceBuild> {
    let nearness =
        |build: &ServiceBuild| path::common_folder(build.folder.as_deref().unwrap_or_default(), folder).len();
    let mut builds = Vec::from_iter(builds);
    builds.order_by_key(|build| nearness(build));
    let nearest = builds.pop()?;
    builds.last().is_none_or(|second| nearness(second) < nearness(nearest)).then_some(nearest)
}
