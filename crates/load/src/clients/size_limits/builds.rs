//! The containers that run the programs in a folder. They are built from it, use the image of such a build, or have an
//! image with the name of that folder.

use std::cell::LazyCell;

use crate::shared::prelude::*;
use kraftlint_knowledge::image::reference::ImageReference;
use kraftlint_reading::compose::ServiceBuild;
use kraftlint_reading::text::HOLE;

pub(super) struct BuiltContainers<'m> {
    model: &'m Model,
    by_folder: HashMap<String, Vec<ProcessRef>>,
    of_containers: HashMap<ProcessRef, ServiceBuild>,
}

impl<'m> BuiltContainers<'m> {
    pub(super) fn new(reader: &Reader<'_>, model: &'m Model) -> BuiltContainers<'m> {
        let mut all =
            BuiltContainers { model, by_folder: HashMap::default(), of_containers: HashMap::default() };
        let (by_image, by_name) = (builds_by_image(model), LazyCell::new(|| folders_by_name(reader)));
        for (at, process) in model.processes().filter(|(at, _)| model.node_of(*at).is_none()) {
            let build = match (process.build.as_deref(), image(process)) {
                (Some(own), _) => Some(own.clone()),
                (None, Some(image)) => match by_image.get(image.repository) {
                    Some(build) => build.cloned(),
                    None => by_name.get(image.name).cloned().flatten().map(plain_build),
                },
                (None, None) => None,
            };
            if let Some((folder, build)) = build.and_then(|build| Some((build.folder.clone()?, build))) {
                all.by_folder.entry(folder).or_default().push(at);
                all.of_containers.insert(at, build);
            }
        }
        all
    }

    pub(super) fn of(&self, container: ProcessRef) -> Option<&ServiceBuild> {
        self.of_containers.get(&container)
    }

    /// The containers whose images come from the nearest folder above this file.
    pub(super) fn around(&self, file: &str) -> &[ProcessRef] {
        path::folders_above(file).find_map(|folder| self.by_folder.get(folder)).map_or(&[], Vec::as_slice)
    }

    /// The same, but only containers that have a `build` of their own.
    pub(super) fn built_around(&self, file: &str) -> Vec<ProcessRef> {
        let is_built =
            |at: &ProcessRef| self.model.process(*at).is_some_and(|process| process.build.is_some());
        let above = path::folders_above(file).filter_map(|folder| self.by_folder.get(folder));
        let mut built = above.map(|all| Vec::from_iter(all.iter().copied().filter(is_built)));
        built.find(|all| !all.is_empty()).unwrap_or_default()
    }

    /// Is the container made from the module of this file? A folder with several modules is the context for all of them.
    pub(super) fn has_module_of(&self, container: ProcessRef, file: &str) -> bool {
        let (Some(build), Some(process)) = (self.of(container), self.model.process(container)) else {
            return false;
        };
        let context = build.folder.as_deref().unwrap_or_default();
        let below = file.get(context.len()..).unwrap_or_default().trim_start_matches('/');
        let Some((module, _)) = below.split_once("/src/") else { return true };

        let module = path::file_name(module);
        let arguments = build.args.iter().filter_map(|(_, value)| value.as_ref());
        let mut names = arguments.chain(&build.dockerfile).chain(&build.target).chain([&process.name]);
        names.any(|name| name.as_str().split(['/', '.']).any(|part| part == module))
    }
}

/// The build of each image. `None` if different folders are built under one name.
fn builds_by_image(model: &Model) -> HashMap<&str, Option<&ServiceBuild>> {
    let mut all = HashMap::default();
    for (_, process) in model.processes() {
        if let Some(build) = process.build.as_deref()
            && let Some(image) = image(process)
        {
            let known: &mut Option<&ServiceBuild> = all.entry(image.repository).or_insert(Some(build));
            *known = known.filter(|known| known.file() == build.file() && known.folder == build.folder);
        }
    }
    all
}

/// The folders with a Dockerfile, by their own names. `None` if several have one name.
fn folders_by_name(reader: &Reader<'_>) -> HashMap<String, Option<String>> {
    let mut all = HashMap::default();
    for file in reader.files.listed(&|name| by_name::DOCKERFILES.contains(&name)) {
        let folder = path::parent(&file);
        // The name of the checked folder depends on how it was given.
        if reader.names.below_root(&file).contains('/') {
            let name = path::file_name(folder).to_owned();
            all.entry(name).and_modify(|known| *known = None).or_insert(Some(folder.to_owned()));
        }
    }
    all
}

/// What `docker build FOLDER` makes.
fn plain_build(folder: String) -> ServiceBuild {
    ServiceBuild { folder: Some(folder), ..ServiceBuild::default() }
}

fn image(process: &Process) -> Option<ImageReference<'_>> {
    Some(ImageReference::parse(process.image.as_ref()?.as_str())).filter(|image| !image.name.contains(HOLE))
}
