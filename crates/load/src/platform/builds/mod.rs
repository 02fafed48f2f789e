//! The images with Kafka whose Dockerfiles are here. If a container only names its image, something else has to say
//! where that comes from: `docker build -t`, Compose, Skaffold, a workflow, `[images]` or, for a pod, the name of a folder.
//! Without any of these, `by_hand` looks for a Dockerfile that fits.

mod by_hand;
mod recipes;

use crate::options::FolderOptions;
use crate::shared::files::reader::has_any;
use crate::shared::image::dockerfiles;
use crate::shared::prelude::*;
use kraftlint_knowledge::image;
use kraftlint_knowledge::image::reference::{ImageReference, has_repository};
use kraftlint_knowledge::kafka::mention;
use kraftlint_model::BuildSource;
use kraftlint_reading::compose::ServiceBuild;
use kraftlint_reading::text::HOLE;
use recipes::ImageRecipe;

/// Gives the containers of Docker the builds of the images that they only name. Pods have theirs already.
pub(super) fn link(reader: &mut Reader<'_>, model: &mut Model, candidates: &[(Candidate, FileId)]) {
    let is_of_docker = |at| model.deployment_of(Some(at)).is_some_and(|own| !own.is_kubernetes());
    let unbuilt = model.processes().filter(|(at, process)| process.build.is_none() && is_of_docker(*at));
    let unbuilt = Vec::from_iter(
        unbuilt.filter_map(|(at, process)| Some((at, process, process.image.as_ref()?.as_str()))),
    );
    let wanted = own_images(unbuilt.iter().map(|(.., image)| *image));
    let builds = ImageBuilds::find(reader, model, candidates, &wanted, ByFolder::No);

    let (mut links, mut without_recipe) = (Vec::new(), Vec::new());
    for (at, process, image) in unbuilt {
        let folder = path::parent(reader.sources.name(process.file));
        match builds.of_container(image, folder, reader.options_of_process(process)) {
            Some(build) => links.push((at, build.clone())),
            None if !builds.has_recipe_for(image) => without_recipe.push(at),
            None => {}
        }
    }
    let by_hand = by_hand::find(reader, model, &without_recipe, &builds.built);

    let pods = model.processes().filter(|(at, process)| process.build.is_some() && !is_of_docker(*at));
    for at in Vec::from_iter(pods.map(|(at, _)| at)) {
        let Some(process) = model.process_mut(at) else { continue };
        process.build_source = BuildSource::Elsewhere;
    }
    for (builds, source) in [(links, BuildSource::Elsewhere), (by_hand, BuildSource::Guessed)] {
        for (at, build) in builds {
            let Some(process) = model.process_mut(at) else { continue };
            (process.build, process.build_source) = (Some(Box::new(build)), source);
        }
    }
}

/// The last parts of the names of those `images` that are not a vendor's Kafka.
pub(super) fn own_images<'i>(images: impl Iterator<Item = &'i str>) -> HashSet<String> {
    images
        .map(ImageReference::parse)
        .filter(|image| !image.is_official())
        .map(|image| image.name.to_owned())
        .collect()
}

/// Is a Dockerfile that nothing builds for the image with the name of its folder?
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ByFolder {
    Yes,
    No,
}

#[derive(Default)]
pub(super) struct ImageBuilds {
    /// By the last part of the image's name.
    named: HashMap<String, Vec<ImageRecipe>>,
    /// The images without Kafka, in the same way.
    others: HashMap<String, Vec<ImageRecipe>>,
    /// Those under `[images]`, by their Dockerfile.
    declared: HashMap<String, ServiceBuild>,
    /// The Dockerfiles that a service or a command builds, whatever the image is called.
    built: HashSet<String>,
}

impl ImageBuilds {
    pub(super) fn find(
        reader: &mut Reader<'_>,
        model: &Model,
        candidates: &[(Candidate, FileId)],
        wanted: &HashSet<String>,
        by_folder: ByFolder,
    ) -> ImageBuilds {
        let mut builds = ImageBuilds::default();
        if wanted.is_empty() {
            return builds;
        }
        let options = reader.options;
        for (image, file) in
            options.nested.values().iter().chain([&options.top]).flat_map(|local| local.dockerfiles)
        {
            if wanted.contains(path::file_name(image)) {
                builds
                    .declared
                    .extend(recipes::of_dockerfile(reader, file).map(|build| (file.clone(), build)));
            }
        }

        let mut recipes =
            Vec::from_iter(model.processes().filter_map(|(_, process)| recipes::of_service(process)));
        let dockerfiles = dockerfiles_about_kafka(reader);
        if !dockerfiles.is_empty() {
            recipes
                .extend(candidates.iter().flat_map(|(one, file)| recipes::in_file(reader, one.role, *file)));
        }
        if by_folder == ByFolder::Yes {
            let built: HashSet<String> = recipes.iter().filter_map(|recipe| recipe.build.file()).collect();
            let others = dockerfiles.iter().filter(|file| !built.contains(*file));
            recipes.extend(others.filter_map(|file| recipes::of_folder(reader, file)));
        }

        let of_services = model.processes().filter_map(|(_, process)| process.build.as_deref());
        builds.built =
            recipes.iter().map(|one| &one.build).chain(of_services).filter_map(ServiceBuild::file).collect();

        for recipe in recipes {
            let name = ImageReference::parse(&recipe.image).name;
            if wanted.contains(name) {
                let all =
                    if has_kafka(reader, &recipe.build) { &mut builds.named } else { &mut builds.others };
                all.entry(name.to_owned()).or_default().push(recipe);
            }
        }
        builds
    }

    fn declared(&self, image: &ImageReference<'_>, options: FolderOptions<'_>) -> Option<&ServiceBuild> {
        let (_, file) = options.dockerfiles.iter().find(|(name, _)| has_repository(image, name))?;
        self.declared.get(file)
    }

    /// Whether something builds an image of this name, with any registry or tag.
    fn has_recipe_for(&self, image: &str) -> bool {
        let name = ImageReference::parse(image).name;
        self.named.contains_key(name) || self.others.contains_key(name)
    }

    /// The build of an image that Docker runs in `folder`. It must have the same repository and tag.
    pub(super) fn of_container(
        &self,
        image: &str,
        folder: &str,
        options: FolderOptions<'_>,
    ) -> Option<&ServiceBuild> {
        let wanted = ImageReference::parse(image);
        if let Some(build) = self.declared(&wanted, options) {
            return Some(build);
        }
        let recipes = self.named.get(wanted.name)?;
        let has_family = options.images.iter().any(|(name, _)| has_repository(&wanted, name));
        if has_family || wanted.is_official() || wanted.digest || wanted.name.contains(HOLE) {
            return None;
        }

        let rank = |recipe: &ImageRecipe| {
            let own = ImageReference::parse(&recipe.image);
            let [built, used] = [own.tag, wanted.tag].map(|tag| tag.unwrap_or("latest"));
            let has_tag = built == used || script::fits(built, used) || script::fits(used, built);
            let fits = has_tag && local_name(&own) == local_name(&wanted);
            fits.then_some((nearness(recipe, folder)?, built == used))
        };
        let others = self.others.get(wanted.name).into_iter().flatten();
        let best_other = others.filter_map(rank).max();
        only_best(recipes, &|recipe| rank(recipe).filter(|own| Some(*own) > best_other))
    }

    /// The build of an image that a pod in `folder` runs: the nearest one, if there is no choice.
    pub(super) fn of_pod(
        &self,
        image: &str,
        folder: &str,
        options: FolderOptions<'_>,
    ) -> Option<&ServiceBuild> {
        let wanted = ImageReference::parse(image);
        if let Some(build) = self.declared(&wanted, options) {
            return Some(build);
        }
        let recipes = self.named.get(wanted.name)?;
        if wanted.is_official() || self.is_other_program(&wanted, recipes) {
            return None;
        }

        let rank = |recipe: &ImageRecipe| {
            let own = ImageReference::parse(&recipe.image);
            // An image often gets its registry later, from `docker tag` or a variable.
            let fits = own.space == wanted.space || own.space.is_empty() || own.space.contains([HOLE, '$']);
            fits.then_some((nearness(recipe, folder)?, own.tag == wanted.tag))
        };
        only_best(recipes, &rank)
    }

    /// The likeliest build of an image that a Dockerfile in `folder` starts from. It need not have Kafka.
    pub(super) fn of_base(
        &self,
        image: &str,
        folder: &str,
        options: FolderOptions<'_>,
    ) -> Option<&ServiceBuild> {
        let wanted = ImageReference::parse(image);
        if let Some(build) = self.declared(&wanted, options) {
            return Some(build);
        }
        let rank = |recipe: &&ImageRecipe| {
            let built = ImageReference::parse(&recipe.image);
            (local_name(&built) == local_name(&wanted), built.tag == wanted.tag, nearness(recipe, folder))
        };
        let recipes =
            [&self.named, &self.others].into_iter().filter_map(|all| all.get(wanted.name)).flatten();
        recipes.max_by_key(rank).filter(|_| !wanted.is_official()).map(|recipe| &recipe.build)
    }

    /// Some keep all of their programs in one repository, and tell them apart by the tag: `shop:1.0-web`.
    fn is_other_program(&self, wanted: &ImageReference<'_>, recipes: &[ImageRecipe]) -> bool {
        let tag = wanted.tag.unwrap_or("latest");
        let likeness = |recipe: &ImageRecipe| {
            let own = ImageReference::parse(&recipe.image).tag.unwrap_or("latest");
            let words = tag.split(['-', '_', '.']).filter(|word| word.chars().all(char::is_alphabetic));
            (own == tag, words.filter(|word| own.split(['-', '_', '.']).any(|own| own == *word)).count())
        };
        let others = self.others.get(wanted.name).into_iter().flatten();
        if others.map(likeness).max() > recipes.iter().map(likeness).max() {
            return true;
        }

        let is_named_by_tag =
            |recipe: &ImageRecipe| ImageReference::parse(&recipe.image).tag.is_some_and(mention::says_kafka);
        let may_be_kafka =
            mention::says_kafka(wanted.name) || mention::says_kafka(tag) || tag.contains([HOLE, '$', '{']);
        !may_be_kafka && recipes.iter().all(is_named_by_tag)
    }
}

/// How near a recipe is, and whether it has the very tag.
type Rank = (usize, bool);

/// `None` if the best recipes differ.
fn only_best<'r>(
    recipes: &'r [ImageRecipe],
    rank: &dyn Fn(&ImageRecipe) -> Option<Rank>,
) -> Option<&'r ServiceBuild> {
    let best = recipes.iter().filter_map(rank).max()?;
    let mut builds = recipes.iter().filter(|recipe| rank(recipe) == Some(best)).map(|recipe| &recipe.build);
    let first = builds.next()?;
    builds.all(|other| other.file() == first.file()).then_some(first)
}

fn nearness(recipe: &ImageRecipe, folder: &str) -> Option<usize> {
    Some(path::common(recipe.build.folder.as_deref()?, folder).len())
}

/// Without the host that Docker or Podman adds by itself.
fn local_name<'r>(image: &ImageReference<'r>) -> &'r str {
    let hosts = ["docker.io/library/", "docker.io/", "localhost/"];
    hosts.iter().find_map(|host| image.repository.strip_prefix(host)).unwrap_or(image.repository)
}

fn dockerfiles_about_kafka(reader: &Reader<'_>) -> Vec<String> {
    let mut files = reader.files.listed(&|name| by_name::dockerfile_variant(name).is_some());
    files.retain(|name| {
        let Ok(content) = reader.content(name) else { return false };
        has_any(content.bytes(), &["kafka", "cp-server"]) && !reader.files.is_ignored(name)
    });
    files
}

fn has_kafka(reader: &mut Reader<'_>, build: &ServiceBuild) -> bool {
    let Some((built, file)) = dockerfiles::read(reader, build) else { return false };
    image::identify(&built.base, reader.options.at(build.folder.as_deref()).images).is_kafka()
        || built.releases.iter().any(|text| !mention::releases(text.as_str()).is_empty())
        || file.is_some_and(|file| dockerfiles::installs_kafka(reader, file))
}
