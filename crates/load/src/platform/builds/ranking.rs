//! Compares the name and tag of an image with those of the recipes that may build it.

use super::recipes::ImageRecipe;
use crate::shared::prelude::*;
use kraftlint_knowledge::image::reference::ImageReference;
use kraftlint_knowledge::kafka::mention;
use kraftlint_reading::compose::ServiceBuild;
use kraftlint_reading::text::HOLE;

/// The tag of an image that is named without one.
const DEFAULT_TAG: &str = "latest";

/// The characters between the words of a tag such as `1.0-web`.
const TAG_SEPARATORS: [char; 3] = ['-', '_', '.'];

/// How well a recipe matches an image. Greater is better, and the fields are compared in this order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Rank {
    /// See [`nearness`].
    nearness: usize,
    has_exact_tag: bool,
}

/// Returns `None` unless `recipe` builds the repository of `wanted`, with a tag that may be the same.
pub(super) fn rank_for_container(
    recipe: &ImageRecipe,
    wanted: &ImageReference<'_>,
    folder: &str,
) -> Option<Rank> {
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
pub(super) fn rank_for_pod(recipe: &ImageRecipe, wanted: &ImageReference<'_>, folder: &str) -> Option<Rank> {
    let built = ImageReference::parse(&recipe.image);
    // An image often gets its registry later, from `docker tag` or a variable.
    let may_get_any_registry = built.namespace.is_empty() || built.namespace.contains([HOLE, '$']);
    if built.namespace != wanted.namespace && !may_get_any_registry {
        return None;
    }
    Some(Rank { nearness: nearness(recipe, folder)?, has_exact_tag: built.tag == wanted.tag })
}

/// Returns the build with the highest rank, or `None` if recipes with different Dockerfiles share that rank.
pub(super) fn unique_best_build<'r>(
    recipes: &'r [ImageRecipe],
    rank: &dyn Fn(&ImageRecipe) -> Option<Rank>,
) -> Option<&'r ServiceBuild> {
    let best = recipes.iter().filter_map(rank).max()?;
    let mut builds = recipes.iter().filter(|recipe| rank(recipe) == Some(best)).map(|recipe| &recipe.build);
    let first = builds.next()?;
    builds.all(|other| other.dockerfile_path() == first.dockerfile_path()).then_some(first)
}

/// Returns the length of the path that `folder` shares with the build context of `recipe`.
pub(super) fn nearness(recipe: &ImageRecipe, folder: &str) -> Option<usize> {
    Some(path::common_folder(recipe.build.folder.as_deref()?, folder).len())
}

/// Returns `true` if the tag of `wanted` suggests another program than Kafka, given the recipes for images of its name.
///
/// Some teams publish all of their programs in one repository, as `shop:1.0-web` and `shop:1.0-kafka`.
pub(super) fn tag_selects_other_program<'r>(
    wanted: &ImageReference<'_>,
    with_kafka: &[ImageRecipe],
    without_kafka: impl Iterator<Item = &'r ImageRecipe>,
) -> bool {
    let tag = wanted.tag.unwrap_or(DEFAULT_TAG);
    let similarity = |recipe: &ImageRecipe| tag_similarity(recipe, tag);
    if let Some(rival) = without_kafka.map(similarity).max()
        && with_kafka.iter().all(|recipe| similarity(recipe) < rival)
    {
        return true;
    }

    // If Kafka is only ever built as `shop:…-kafka`, then `shop:1.0` is something else, even without a recipe for it.
    let has_kafka_in_tag =
        |recipe: &ImageRecipe| ImageReference::parse(&recipe.image).tag.is_some_and(mention::contains_kafka);
    let may_be_kafka = mention::contains_kafka(wanted.name)
        || mention::contains_kafka(tag)
        || tag.contains([HOLE, '$', '{']);
    !may_be_kafka && with_kafka.iter().all(has_kafka_in_tag)
}

/// How similar two tags are. Greater is more similar, and the fields are compared in this order.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct TagSimilarity {
    is_equal: bool,
    shared_words: usize,
}

/// Compares `tag` with the tag that `recipe` builds. Only words of letters count, such as `web` in `1.0-web`.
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
pub(super) fn local_name<'r>(image: &ImageReference<'r>) -> &'r str {
    let hosts = ["docker.io/library/", "docker.io/", "localhost/"];
    hosts.iter().find_map(|host| image.repository.strip_prefix(host)).unwrap_or(image.repository)
}
