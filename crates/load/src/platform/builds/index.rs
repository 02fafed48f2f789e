//! Collects the builds of images by name, and picks the one that a container, a pod or a `FROM` line refers to.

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

/// The tag of an image that is named without one.
const DEFAULT_TAG: &str = "latest";

/// The characters between the words of a tag such as `1.0-web`.
const TAG_SEPARATORS: [char; 3] = ['-', '_', '.'];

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
        unique_best_build(recipes, &|recipe| rank(recipe).filter(|rank| Some(*rank) > best_without_kafka))
    }

    /// Returns the nearest build of an image that a pod in `folder` runs, unless different Dockerfiles match equally well.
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
        if wanted.is_official() || self.tag_selects_other_program(&wanted, recipes) {
            return None;
        }

        unique_best_build(recipes, &|recipe| rank_for_pod(recipe, &wanted, folder))
    }

    /// Returns the likeliest build of the base image of a Dockerfile in `folder`. That image need not contain Kafka.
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

    /// Returns `true` if the tag of `wanted` suggests another program than Kafka.
    ///
    /// Some teams publish all of their programs in one repository, as `shop:1.0-web` and `shop:1.0-kafka`.
    fn tag_selects_other_program(&self, wanted: &ImageReference<'_>, kafka_recipes: &[ImageRecipe]) -> bool {
        let tag = wanted.tag.unwrap_or(DEFAULT_TAG);
        let similarity = |recipe: &ImageRecipe| tag_similarity(recipe, tag);
        let best_without_kafka = self.recipes_without_kafka(wanted.name).map(similarity).max();
        if best_without_kafka > kafka_recipes.iter().map(similarity).max() {
            return true;
        }

        let has_kafka_in_tag = |recipe: &ImageRecipe| {
            ImageReference::parse(&recipe.image).tag.is_some_and(mention::contains_kafka)
        };
        let may_be_kafka = mention::contains_kafka(wanted.name)
            || mention::contains_kafka(tag)
            || tag.contains([HOLE, '$', '{']);
        !may_be_kafka && kafka_recipes.iter().all(has_kafka_in_tag)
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

/// How well a recipe matches an image. Greater is better, and the fields are compared in this order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Rank {
    nearness: usize,
    has_exact_tag: bool,
}

/// Returns `None` unless `recipe` builds the repository of `wanted`, with a tag that may be the same.
fn rank_for_container(recipe: &ImageRecipe, wanted: &ImageReference<'_>, folder: &str) -> Option<Rank> {
    let built = ImageReference::parse(&recipe.image);
    let [built_tag, wanted_tag] = [built.tag, wanted.tag].map(|tag| tag.unwrap_or(DEFAULT_TAG));
    let has_exact_tag = built_tag == wanted_tag;
    let may_have_tag = has_exact_tag
        || script::may_expand_to(built_tag, wanted_tag)
        || script::may_expand_to(wanted_tag, built_tag);
    if !may_have_tag || local_name(&built) != local_name(wanted) {
        return None;
    }
    Some(Rank { nearness: nearness(recipe, folder)?, has_exact_tag })
}

/// Returns `None` if `recipe` builds the image for another registry or namespace than that of `wanted`.
fn rank_for_pod(recipe: &ImageRecipe, wanted: &ImageReference<'_>, folder: &str) -> Option<Rank> {
    let built = ImageReference::parse(&recipe.image);
    // An image often gets its registry later, from `docker tag` or a variable.
    let may_get_any_registry = built.namespace.is_empty() || built.namespace.contains([HOLE, '$']);
    if built.namespace != wanted.namespace && !may_get_any_registry {
        return None;
    }
    Some(Rank { nearness: nearness(recipe, folder)?, has_exact_tag: built.tag == wanted.tag })
}

/// Returns the build with the highest rank, or `None` if recipes with different Dockerfiles share that rank.
fn unique_best_build<'r>(
    recipes: &'r [ImageRecipe],
    rank: &dyn Fn(&ImageRecipe) -> Option<Rank>,
) -> Option<&'r ServiceBuild> {
    let best = recipes.iter().filter_map(rank).max()?;
    let mut builds = recipes.iter().filter(|recipe| rank(recipe) == Some(best)).map(|recipe| &recipe.build);
    let first = builds.next()?;
    builds.all(|other| other.dockerfile_path() == first.dockerfile_path()).then_some(first)
}

/// Returns the length of the path that `folder` shares with the build context of `recipe`.
fn nearness(recipe: &ImageRecipe, folder: &str) -> Option<usize> {
    Some(path::common_folder(recipe.build.folder.as_deref()?, folder).len())
}

/// How similar two tags are. Greater is more similar, and the fields are compared in this order.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct TagSimilarity {
    is_equal: bool,
    shared_words: usize,
}

fn tag_similarity(recipe: &ImageRecipe, tag: &str) -> TagSimilarity {
    let built_tag = ImageReference::parse(&recipe.image).tag.unwrap_or(DEFAULT_TAG);
    let shared_words = tag
        .split(TAG_SEPARATORS)
        .filter(|word| word.chars().all(char::is_alphabetic))
        .filter(|word| built_tag.split(TAG_SEPARATORS).any(|built_word| built_word == *word))
        .count();
    TagSimilarity { is_equal: built_tag == tag, shared_words }
}

/// Returns the repository of `image` without the host that Docker or Podman adds by default.
fn local_name<'r>(image: &ImageReference<'r>) -> &'r str {
    let hosts = ["docker.io/library/", "docker.io/", "localhost/"];
    hosts.iter().find_map(|host| image.repository.strip_prefix(host)).unwrap_or(image.repository)
}
