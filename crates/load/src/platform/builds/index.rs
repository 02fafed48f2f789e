//! Collects the builds of images by name, and picks the one that a container, a pod or a `FROM` line refers to.

use super::ranking::{
    local_name, nearness, rank_for_container, rank_for_pod, tag_selects_other_program, unique_best_build,
};
use super::recipes::{self, ImageRecipe};
use crate::options::FolderOptions;
use crate::shared::files::reader::contains_any_word;
use crate::shared::image::dockerfiles;
use crate::shared::prelude::*;
use kraftlint_knowledge::image;
use kraftlint_knowledge::image::reference::{ImageReference, has_repository};
use kraftlint_knowledge::kafka::mention;
use kraftlint_reading::compose::ServiceBuild;
use kraftlint_reading::text::HOLE;

/// Whether a Dockerfile that nothing builds is assumed to be for the image with the name of its folder.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum InferFromFolderName {
    Yes,
    No,
}

/// The builds in the repository, indexed by the images that they produce.
#[derive(Default)]
pub(crate) struct ImageBuilds {
    /// The recipes for images that contain Kafka, by the last part of the image's name.
    with_kafka: HashMap<String, Vec<ImageRecipe>>,
    /// The recipes for images without Kafka, by the last part of the image's name.
    without_kafka: HashMap<String, Vec<ImageRecipe>>,
    /// The builds under `[images]` in `kraftlint.toml`, by the path of their Dockerfile.
    declared: HashMap<String, ServiceBuild>,
    /// The Dockerfiles that a service or a recipe builds, whatever the image is called.
    used_dockerfiles: HashSet<String>,
}

impl ImageBuilds {
    /// Finds the builds for `image_names`, which have no registry, namespace or tag.
    pub(crate) fn find(
        reader: &mut Reader<'_>,
        model: &Model,
        candidates: &[(Candidate, FileId)],
        image_names: &HashSet<String>,
        infer_from_folder: InferFromFolderName,
    ) -> ImageBuilds {
        if image_names.is_empty() {
            return ImageBuilds::default();
        }

        let declared = declared_builds(reader, image_names);
        let recipes = all_recipes(reader, model, candidates, infer_from_folder);
        let service_builds = model.processes().filter_map(|(_, process)| process.build.as_deref());
        let all_builds = recipes.iter().map(|recipe| &recipe.build).chain(service_builds);
        let used_dockerfiles = all_builds.filter_map(ServiceBuild::dockerfile_path).collect();

        let mut builds = ImageBuilds { declared, used_dockerfiles, ..ImageBuilds::default() };
        for recipe in recipes {
            let name = ImageReference::parse(&recipe.image).name;
            if !image_names.contains(name) {
                continue;
            }
            let by_name = if has_kafka(reader, &recipe.build) {
                &mut builds.with_kafka
            } else {
                &mut builds.without_kafka
            };
            by_name.entry(name.to_owned()).or_default().push(recipe);
        }
        builds
    }

    pub(super) fn used_dockerfiles(&self) -> &HashSet<String> {
        &self.used_dockerfiles
    }

    /// Returns `true` if something builds an image of this name, with any registry or tag.
    pub(super) fn has_recipe_for(&self, image: &str) -> bool {
        let name = ImageReference::parse(image).name;
        self.with_kafka.contains_key(name) || self.without_kafka.contains_key(name)
    }

    /// Returns the build of an image that Docker runs in `folder`. A Dockerfile that the user has declared for the image wins.
    ///
    /// Otherwise the repository and the tag must match, and better than for any build without Kafka. An image has no such build if it is
    /// official, is pinned by a digest, has an unknown name, or has its family declared under `[images]`.
    pub(crate) fn for_container(
        &self,
        image: &str,
        folder: &str,
        options: FolderOptions<'_>,
    ) -> Option<&ServiceBuild> {
        let wanted = ImageReference::parse(image);
        if let Some(build) = self.declared_build(&wanted, options) {
            return Some(build);
        }
        let recipes = self.with_kafka.get(wanted.name)?;
        let has_declared_family = options.images.iter().any(|(name, _)| has_repository(&wanted, name));
        if has_declared_family || wanted.is_official() || wanted.has_digest || wanted.name.contains(HOLE) {
            return None;
        }

        let rank = |recipe: &ImageRecipe| rank_for_container(recipe, &wanted, folder);
        let best_without_kafka = self.recipes_without_kafka(wanted.name).filter_map(rank).max();
        unique_best_build(recipes, &|recipe| {
            rank(recipe).filter(|rank| best_without_kafka.is_none_or(|rival| *rank > rival))
        })
    }

    /// Returns the nearest build of an image that a pod in `folder` runs, unless different Dockerfiles match equally well.
    ///
    /// A Dockerfile that the user has declared wins. Otherwise, an official image has no build, nor has one whose tag suggests another
    /// program than Kafka.
    pub(crate) fn for_pod(
        &self,
        image: &str,
        folder: &str,
        options: FolderOptions<'_>,
    ) -> Option<&ServiceBuild> {
        let wanted = ImageReference::parse(image);
        if let Some(build) = self.declared_build(&wanted, options) {
            return Some(build);
        }
        let recipes = self.with_kafka.get(wanted.name)?;
        if wanted.is_official()
            || tag_selects_other_program(&wanted, recipes, self.recipes_without_kafka(wanted.name))
        {
            return None;
        }

        unique_best_build(recipes, &|recipe| rank_for_pod(recipe, &wanted, folder))
    }

    /// Returns the likeliest build of the base image of a Dockerfile in `folder`. That image need not contain Kafka.
    ///
    /// A Dockerfile that the user has declared wins. Otherwise the repository, then the tag and then the nearness decide, and an
    /// official image has no build.
    pub(crate) fn for_base_image(
        &self,
        image: &str,
        folder: &str,
        options: FolderOptions<'_>,
    ) -> Option<&ServiceBuild> {
        let wanted = ImageReference::parse(image);
        if let Some(build) = self.declared_build(&wanted, options) {
            return Some(build);
        }

        let with_kafka = self.with_kafka.get(wanted.name).into_iter().flatten();
        let best = with_kafka.chain(self.recipes_without_kafka(wanted.name)).max_by_key(|recipe| {
            let built = ImageReference::parse(&recipe.image);
            (local_name(&built) == local_name(&wanted), built.tag == wanted.tag, nearness(recipe, folder))
        })?;
        if wanted.is_official() { None } else { Some(&best.build) }
    }

    /// Returns the build that `[images]` in `kraftlint.toml` declares for the repository of `image`.
    fn declared_build(
        &self,
        image: &ImageReference<'_>,
        options: FolderOptions<'_>,
    ) -> Option<&ServiceBuild> {
        let (_, file) = options.dockerfiles.iter().find(|(name, _)| has_repository(image, name))?;
        self.declared.get(file)
    }

    fn recipes_without_kafka(&self, name: &str) -> std::slice::Iter<'_, ImageRecipe> {
        self.without_kafka.get(name).map(Vec::as_slice).unwrap_or_default().iter()
    }
}

/// Returns the builds that `[images]` declares for `image_names`, by the path of their Dockerfile.
fn declared_builds(reader: &mut Reader<'_>, image_names: &HashSet<String>) -> HashMap<String, ServiceBuild> {
    let options = reader.options;
    let folder_options = options.nested.values().iter().chain([&options.top_level]);
    let mut builds = HashMap::default();
    for (image, dockerfile) in folder_options.flat_map(|options| options.dockerfiles) {
        if image_names.contains(path::file_name(image))
            && let Some(build) = recipes::build_for_dockerfile(reader, dockerfile)
        {
            builds.insert(dockerfile.clone(), build);
        }
    }
    builds
}

/// Returns the recipes of all services and, if any Dockerfile mentions Kafka, those in scripts and pipelines.
///
/// If `infer_from_folder` says so, each remaining Dockerfile that mentions Kafka gets a recipe that is named after its folder.
fn all_recipes(
    reader: &Reader<'_>,
    model: &Model,
    candidates: &[(Candidate, FileId)],
    infer_from_folder: InferFromFolderName,
) -> Vec<ImageRecipe> {
    let mut recipes =
        Vec::from_iter(model.processes().filter_map(|(_, process)| recipes::from_service(process)));
    let dockerfiles = dockerfiles_mentioning_kafka(reader);
    if !dockerfiles.is_empty() {
        for (candidate, file) in candidates {
            recipes.extend(recipes::in_file(reader, candidate.role, *file));
        }
    }
    if infer_from_folder == InferFromFolderName::Yes {
        let used: HashSet<String> =
            recipes.iter().filter_map(|recipe| recipe.build.dockerfile_path()).collect();
        let unused = dockerfiles.iter().filter(|file| !used.contains(*file));
        recipes.extend(unused.filter_map(|file| recipes::from_folder_name(reader, file)));
    }
    recipes
}

/// Returns the paths of the Dockerfiles that mention Kafka or Confluent's `cp-server`, and that git does not ignore.
fn dockerfiles_mentioning_kafka(reader: &Reader<'_>) -> Vec<String> {
    let mut files = reader.files.listed(&|name| by_name::dockerfile_variant(name).is_some());
    files.retain(|name| {
        let Ok(content) = reader.content(name) else { return false };
        contains_any_word(content.bytes(), &["kafka", "cp-server"]) && !reader.files.is_ignored(name)
    });
    files
}

/// Returns `true` if `build` starts from a Kafka image, names a Kafka release, or installs Kafka.
fn has_kafka(reader: &mut Reader<'_>, build: &ServiceBuild) -> bool {
    let Some((built, file)) = dockerfiles::read(reader, build) else { return false };
    image::identify(&built.base, reader.options.for_homes(build.folder.as_deref()).images).is_kafka()
        || built.release_mentions.iter().any(|text| !mention::find_releases(text.as_str()).is_empty())
        || file.is_some_and(|file| dockerfiles::installs_kafka(reader, file))
}
