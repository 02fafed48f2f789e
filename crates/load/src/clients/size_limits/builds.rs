//! Matches source folders with the containers that run their code.
//!
//! A container runs the code in a folder if it is built from the folder, uses the image of such a build, or has an image with the same
//! name as the folder.

use std::cell::LazyCell;

use crate::shared::prelude::*;
use kraftlint_knowledge::image::reference::ImageReference;
use kraftlint_reading::compose::ServiceBuild;
use kraftlint_reading::text::HOLE;

/// The containers whose images are built from the checked files, apart from Kafka nodes.
pub(super) struct BuiltContainers<'m> {
    model: &'m Model,
    /// The containers by the folder that is their build context.
    by_context: HashMap<String, Vec<ProcessRef>>,
    builds: HashMap<ProcessRef, ServiceBuild>,
}

impl<'m> BuiltContainers<'m> {
    pub(super) fn new(reader: &Reader<'_>, model: &'m Model) -> BuiltContainers<'m> {
        let mut containers =
            BuiltContainers { model, by_context: HashMap::default(), builds: HashMap::default() };
        let builds_by_image = builds_by_image(model);
        let folders_by_name = LazyCell::new(|| dockerfile_folders_by_name(reader));

        for (container, process) in model.processes() {
            if model.node_of(container).is_some() {
                continue;
            }
            let build = match (process.build.as_deref(), known_image(process)) {
                (Some(build), _) => Some(build.clone()),
                (None, Some(image)) => match builds_by_image.get(image.repository) {
                    Some(build) => build.cloned(),
                    None => folders_by_name.get(image.name).cloned().flatten().map(default_build),
                },
                (None, None) => None,
            };
            if let Some(build) = build
                && let Some(context) = build.folder.clone()
            {
                containers.by_context.entry(context).or_default().push(container);
                containers.builds.insert(container, build);
            }
        }
        containers
    }

    /// Returns the build that produces the container's image.
    pub(super) fn build(&self, container: ProcessRef) -> Option<&ServiceBuild> {
        self.builds.get(&container)
    }

    /// Returns the containers whose images come from the nearest build context above `file`.
    pub(super) fn running_file(&self, file: &str) -> &[ProcessRef] {
        path::folders_above(file).find_map(|folder| self.by_context.get(folder)).map_or(&[], Vec::as_slice)
    }

    /// Like [`Self::running_file`], but only considers the containers that have a `build` section of their own.
    pub(super) fn building_file(&self, file: &str) -> Vec<ProcessRef> {
        let has_build = |container: &ProcessRef| {
            self.model.process(*container).is_some_and(|process| process.build.is_some())
        };
        for containers in path::folders_above(file).filter_map(|folder| self.by_context.get(folder)) {
            let with_build = Vec::from_iter(containers.iter().copied().filter(has_build));
            if !with_build.is_empty() {
                return with_build;
            }
        }
        Vec::new()
    }

    /// Returns `true` if the container is built from the module that contains `file`.
    ///
    /// Several modules may share one build context. For `orders/src/…` in the context, a build argument, the Dockerfile's path, the build
    /// target or the container's name must then contain `orders`.
    pub(super) fn is_built_from_module(&self, container: ProcessRef, file: &str) -> bool {
        let (Some(build), Some(process)) = (self.build(container), self.model.process(container)) else {
            return false;
        };
        let context = build.folder.as_deref().unwrap_or_default();
        let relative_path = file.get(context.len()..).unwrap_or_default().trim_start_matches('/');
        let Some((module, _)) = relative_path.split_once("/src/") else { return true };

        let module = path::file_name(module);
        let arguments = build.args.iter().filter_map(|(_, value)| value.as_ref());
        let mut names = arguments.chain(&build.dockerfile).chain(&build.target).chain([&process.name]);
        names.any(|name| name.as_str().split(['/', '.']).any(|part| part == module))
    }
}

/// Maps each image repository to its build, or to `None` if different builds produce that image.
fn builds_by_image(model: &Model) -> HashMap<&str, Option<&ServiceBuild>> {
    let mut builds = HashMap::default();
    for (_, process) in model.processes() {
        if let Some(build) = process.build.as_deref()
            && let Some(image) = known_image(process)
        {
            let entry: &mut Option<&ServiceBuild> = builds.entry(image.repository).or_insert(Some(build));
            let differs = |earlier: &ServiceBuild| {
                earlier.dockerfile_path() != build.dockerfile_path() || earlier.folder != build.folder
            };
            if entry.is_some_and(differs) {
                *entry = None;
            }
        }
    }
    builds
}

/// Maps the name of each folder with a Dockerfile to its path, or to `None` if several Dockerfiles are in folders of that name.
fn dockerfile_folders_by_name(reader: &Reader<'_>) -> HashMap<String, Option<String>> {
    let mut folders = HashMap::default();
    for file in reader.files.listed(&|name| by_name::DOCKERFILES.contains(&name)) {
        let folder = path::parent(&file);
        // The root folder is skipped, because its name depends on how the user wrote its path.
        if reader.names.below_root(&file).contains('/') {
            let name = path::file_name(folder).to_owned();
            folders.entry(name).and_modify(|earlier| *earlier = None).or_insert(Some(folder.to_owned()));
        }
    }
    folders
}

/// Returns the build that `docker build FOLDER` runs.
fn default_build(folder: String) -> ServiceBuild {
    ServiceBuild { folder: Some(folder), ..ServiceBuild::default() }
}

/// Returns the container's image, unless a part of its name is unknown.
fn known_image(process: &Process) -> Option<ImageReference<'_>> {
    let image = ImageReference::parse(process.image.as_ref()?.as_str());
    if image.name.contains(HOLE) { None } else { Some(image) }
}
