//! The images with Kafka whose Dockerfiles are here. A pod only names its image, so something else has to say
//! where that comes from: `docker build -t`, Compose, Skaffold, a workflow, or the name of a folder.

use super::commands::Call;
use super::objects::Objects;
use crate::shared::dockerfiles;
use crate::shared::prelude::*;
use crate::shared::reader::has_any;
use crate::shared::value::Value;
use knowledge::image::reference::Reference;
use knowledge::image::{self, dockerfile};
use knowledge::kafka::mention;
use reading::compose::Build;
use reading::source::{Content, Kind};
use reading::text::HOLE;

/// The options of `docker build` that take no value.
const SWITCHES: [&str; 8] =
    ["--force-rm", "--load", "--no-cache", "--pull", "--push", "--quiet", "--rm", "-q"];

/// One image. Until it is placed, the paths in `build` are as written.
struct Recipe {
    image: String,
    build: Build,
}

#[derive(Default)]
pub(super) struct Builds {
    /// By the last part of the image's name.
    named: HashMap<String, Vec<Recipe>>,
    /// The images without Kafka, in the same way.
    others: HashMap<String, Vec<Recipe>>,
}

impl Builds {
    pub(super) fn find(
        reader: &mut Reader<'_>,
        model: &Model,
        candidates: &[(Candidate, FileId)],
        objects: &Objects,
    ) -> Builds {
        let mut builds = Builds::default();
        let wanted = own_images(reader, objects);
        let dockerfiles = if wanted.is_empty() { Vec::new() } else { dockerfiles_about_kafka(reader) };
        if dockerfiles.is_empty() {
            return builds;
        }

        let mut recipes = Vec::from_iter(model.processes().filter_map(|(_, process)| of_service(process)));
        for (candidate, file) in candidates {
            let written = in_file(reader, candidate.role, *file).into_iter();
            recipes.extend(written.filter_map(|recipe| placed(reader, &candidate.path, recipe)));
        }
        let built: HashSet<String> = recipes.iter().filter_map(|recipe| recipe.build.file()).collect();
        let others = dockerfiles.iter().filter(|file| !built.contains(*file));
        recipes.extend(others.filter_map(|file| of_folder(reader, file)));

        for recipe in recipes {
            let name = Reference::parse(&recipe.image).name;
            if wanted.contains(name) {
                let all =
                    if has_kafka(reader, &recipe.build) { &mut builds.named } else { &mut builds.others };
                all.entry(name.to_owned()).or_default().push(recipe);
            }
        }
        builds
    }

    /// The build of an image that a pod in `folder` runs: the nearest one, if there is no choice.
    pub(super) fn of(&self, image: &str, folder: &str) -> Option<&Build> {
        let wanted = Reference::parse(image);
        let recipes = self.named.get(wanted.name)?;
        if wanted.is_official() || self.is_other_program(&wanted, recipes) {
            return None;
        }

        let rank = |recipe: &Recipe| {
            let own = Reference::parse(&recipe.image);
            // An image often gets its registry later, from `docker tag` or a variable.
            let fits = own.space == wanted.space || own.space.is_empty() || own.space.contains([HOLE, '$']);
            let nearness = path::common(recipe.build.folder.as_deref()?, folder).len();
            fits.then_some((nearness, own.tag == wanted.tag))
        };
        let best = recipes.iter().filter_map(rank).max()?;
        let mut builds =
            recipes.iter().filter(|recipe| rank(recipe) == Some(best)).map(|recipe| &recipe.build);
        let first = builds.next()?;
        builds.all(|other| other.file() == first.file()).then_some(first)
    }

    /// Some keep all of their programs in one repository, and tell them apart by the tag: `shop:1.0-web`.
    fn is_other_program(&self, wanted: &Reference<'_>, recipes: &[Recipe]) -> bool {
        let tag = wanted.tag.unwrap_or("latest");
        let likeness = |recipe: &Recipe| {
            let own = Reference::parse(&recipe.image).tag.unwrap_or("latest");
            let words = tag.split(['-', '_', '.']).filter(|word| word.chars().all(char::is_alphabetic));
            (own == tag, words.filter(|word| own.split(['-', '_', '.']).any(|own| own == *word)).count())
        };
        let others = self.others.get(wanted.name).into_iter().flatten();
        if others.map(likeness).max() > recipes.iter().map(likeness).max() {
            return true;
        }

        let is_named_by_tag =
            |recipe: &Recipe| Reference::parse(&recipe.image).tag.is_some_and(mention::says_kafka);
        let may_be_kafka =
            mention::says_kafka(wanted.name) || mention::says_kafka(tag) || tag.contains([HOLE, '$', '{']);
        !may_be_kafka && recipes.iter().all(is_named_by_tag)
    }
}

/// The names of the images of pods that are not a vendor's Kafka.
fn own_images(reader: &Reader<'_>, objects: &Objects) -> HashSet<String> {
    let pods = objects.applied(&reader.sources).filter_map(|(_, object)| object.pod());
    let containers = pods.flat_map(|pod| pod.items("spec.containers"));
    let images = containers.map(|container| Reference::parse(container.str("image")));
    images.filter(|image| !image.is_official()).map(|image| image.name.to_owned()).collect()
}

fn dockerfiles_about_kafka(reader: &Reader<'_>) -> Vec<String> {
    let mut files = reader.files.listed(&|name| dockerfile::variant(name).is_some());
    files.retain(|name| {
        let Ok(bytes) = reader.files.read(name) else { return false };
        has_any(Content::from(bytes).bytes(), &["kafka", "cp-server"]) && !reader.files.is_ignored(name)
    });
    files
}

fn has_kafka(reader: &mut Reader<'_>, build: &Build) -> bool {
    let Some((built, file)) = dockerfiles::read(reader, build) else { return false };
    image::identify(&built.base, reader.options.at(build.folder.as_deref()).images).is_kafka()
        || built.releases.iter().any(|text| !mention::releases(text.as_str()).is_empty())
        || file.is_some_and(|file| reader.says(file, &["kafka-server-start", "kafka_2.", "kafka_$"]))
}

fn of_service(process: &Process) -> Option<Recipe> {
    let build = process.build.as_deref()?.clone();
    Some(Recipe { image: process.image.as_ref()?.as_str().to_owned(), build })
}

/// `images/broker/Dockerfile` is for an image called `broker`.
fn of_folder(reader: &Reader<'_>, dockerfile: &str) -> Option<Recipe> {
    let image = path::file_name(reader.names.below_root(dockerfile).strip_suffix("/Dockerfile")?).to_owned();
    let build = Build { folder: Some(path::parent(dockerfile).to_owned()), ..Build::default() };
    Some(Recipe { image, build })
}

fn in_file(reader: &Reader<'_>, role: Role, file: FileId) -> Vec<Recipe> {
    let scripts = reader.scripts_with(role, file, &["build"]);
    let mut recipes =
        Vec::from_iter(scripts.iter().flat_map(|script| &script.commands).filter_map(of_command));
    if role != Role::Yaml || !reader.mentions(file, &["build"]) {
        return recipes;
    }

    let documents = Value::documents(&reader.yaml(file));
    let artifacts = documents.iter().flat_map(|root| root.items("build.artifacts"));
    let jobs = documents.iter().flat_map(|root| root.get("jobs").entries());

    recipes.extend(artifacts.map(of_artifact));
    recipes.extend(jobs.flat_map(|(_, job)| job.items("steps")).filter_map(of_step));
    recipes
}

/// `docker build -t IMAGE CONTEXT`
fn of_command(command: &Command) -> Option<Recipe> {
    const PROGRAMS: [&str; 5] = ["buildah", "docker", "minikube", "nerdctl", "podman"];
    if !PROGRAMS.contains(&command.program()) || !command.texts().take(3).any(|word| word == "build") {
        return None;
    }
    let call = Call::with(command, &PROGRAMS, |option| !SWITCHES.contains(&option))?;
    let build = Build {
        folder: call.arguments.last().map(|folder| folder.as_str().to_owned()),
        dockerfile: call.all(&["-f", "--file"]).last().map(Slice::to_text),
        target: call.all(&["--target"]).last().map(Slice::to_text),
        args: call.all(&["--build-arg"]).map(argument).collect(),
        ..Build::default()
    };
    Some(Recipe { image: call.all(&["-t", "--tag"]).last()?.as_str().to_owned(), build })
}

/// `NAME=value`. The caller's shell or a template may fill in the value.
fn argument(written: Slice<'_>) -> (Text, Option<Text>) {
    match written.trim().split_once(b'=') {
        Some((name, value)) => (name.to_text(), Some(literal(value))),
        None => (written.to_text(), Some(Text::hole(written.span()))),
    }
}

fn literal(value: Slice<'_>) -> Text {
    if value.as_str().contains("{{") { Text::hole(value.span()) } else { value.to_text() }
}

/// An artifact of Skaffold. The path of its Dockerfile begins at the context.
fn of_artifact(artifact: &Value) -> Recipe {
    let context = artifact.str("context");
    let in_context = |file: Text| Text::decoded(path::join(context, file.as_str()), file.span());
    let arguments = artifact.pairs("docker.buildArgs").into_iter();
    let build = Build {
        folder: Some(context.to_owned()),
        dockerfile: artifact.text("docker.dockerfile").map(in_context),
        args: arguments.map(|(name, value)| (name, Some(literal(value.slice())))).collect(),
        target: artifact.text("docker.target"),
        inline: None,
    };
    Recipe { image: artifact.str("image").to_owned(), build }
}

/// A step of a GitHub workflow.
fn of_step(step: &Value) -> Option<Recipe> {
    step.str("uses").strip_prefix("docker/build-push-action")?;
    let arguments = step.at("with.build-args").scalar().into_iter();
    let build = Build {
        folder: Some(step.str("with.context").to_owned()),
        dockerfile: step.text("with.file"),
        args: arguments.flat_map(|lines| lines.slice().trim().split(b'\n')).map(argument).collect(),
        target: step.text("with.target"),
        inline: None,
    };
    Some(Recipe { image: step.str("with.tags").split([',', '\n']).next()?.to_owned(), build })
}

/// Resolves the paths of a recipe in `file`. It runs in the folder of that file, or in one above.
fn placed(reader: &Reader<'_>, file: &str, mut recipe: Recipe) -> Option<Recipe> {
    let build = &mut recipe.build;
    let context = build.folder.take()?;
    let written = match &build.dockerfile {
        Some(name) => name.known()?.to_owned(),
        None => path::join(&context, "Dockerfile"),
    };
    let mut folders = path::upwards(path::parent(file)).chain([""]);
    let start = folders.find(|folder| reader.files.kind(&path::join(folder, &written)) == Kind::File)?;

    let folder = path::join(start, &context);
    if let Some(name) = &mut build.dockerfile {
        *name = Text::decoded(seen_from(&folder, &path::join(start, &written))?, name.span());
    }
    build.folder = Some(folder);
    Some(recipe)
}

/// The relative path from `folder` to `file`.
fn seen_from(folder: &str, file: &str) -> Option<String> {
    let shared = path::common(folder, path::parent(file)).len();
    let steps_up = folder.get(shared..)?.split('/').filter(|name| !matches!(*name, "" | ".")).count();
    Some("../".repeat(steps_up) + file.get(shared..)?.trim_start_matches('/'))
}
