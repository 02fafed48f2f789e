//! What the files say about how an image is built.

use std::rc::Rc;

use crate::platform::kubernetes::commands::DeployToolCall;
use crate::shared::prelude::*;
use crate::shared::shell::resolved::{self, ResolvedCommand, ShellDirectory, is_on_host};
use crate::shared::shell::routines::{self, Routine, RoutineStep};
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::image::dockerfile;
use kraftlint_reading::compose::ServiceBuild;
use kraftlint_reading::source::is_makefile;
use kraftlint_reading::text::HOLE;

/// The options of `docker build` that take no value.
const SWITCHES: [&str; 8] =
    ["--force-rm", "--load", "--no-cache", "--pull", "--push", "--quiet", "--rm", "-q"];

/// One image. Until it is placed, the paths in `build` are as written.
#[derive(Clone)]
pub(super) struct ImageRecipe {
    pub(super) image: String,
    pub(super) build: ServiceBuild,
}

pub(super) fn of_service(process: &Process) -> Option<ImageRecipe> {
    let build = process.build.as_deref()?.clone();
    Some(ImageRecipe { image: process.image.as_ref()?.as_str().to_owned(), build })
}

/// `images/broker/Dockerfile` is for an image called `broker`.
pub(super) fn of_folder(reader: &Reader<'_>, dockerfile: &str) -> Option<ImageRecipe> {
    let folder = reader.names.below_root(dockerfile).strip_suffix(by_name::DOCKERFILE)?.strip_suffix('/')?;
    let image = path::file_name(folder).to_owned();
    let build = ServiceBuild { folder: Some(path::parent(dockerfile).to_owned()), ..ServiceBuild::default() };
    Some(ImageRecipe { image, build })
}

/// The build for a Dockerfile under `[images]`. Its context is the nearest folder that has something that it copies.
pub(super) fn of_dockerfile(reader: &mut Reader<'_>, name: &str) -> Option<ServiceBuild> {
    let file = reader.open(name).ok()?;
    let text = script::text_of(file, reader.sources.file(file).as_str());
    let copied = dockerfile::copied_patterns(text.slice());
    let is_context = |folder: &&str| {
        copied.iter().any(|one| reader.files.kind(&path::join(folder, one.as_str())) != Kind::Missing)
    };

    let folder = path::upwards(path::parent(name)).chain([""]).find(is_context).unwrap_or(path::parent(name));
    let dockerfile = Text::decoded(seen_from(folder, name)?, Span::new(file, 0..0));
    Some(ServiceBuild {
        folder: Some(folder.to_owned()),
        dockerfile: Some(dockerfile),
        ..ServiceBuild::default()
    })
}

pub(super) fn in_file(reader: &Reader<'_>, role: Role, file: FileId) -> Vec<ImageRecipe> {
    let name = reader.sources.name(file);
    if is_makefile(name) && reader.mentions(file, &["include "]) {
        let script = with_included_files(reader, file);
        return in_routines(
            reader,
            role,
            &routines::targets(&reader.sources, file, &script, &reader.code(file)),
        );
    }
    if !reader.mentions(file, &["build"]) {
        return Vec::new();
    }
    let mut recipes = in_routines(reader, role, &reader.routines(role, file));
    if role != Role::Yaml {
        return recipes;
    }

    let documents = YamlValue::documents(&reader.yaml(file));
    let artifacts = documents.iter().flat_map(|root| root.items("build.artifacts"));
    let jobs = documents.iter().flat_map(|root| root.get("jobs").entries());

    let of_steps = jobs.flat_map(|(_, job)| job.items("steps")).filter_map(of_step).flatten();
    let written = artifacts.map(of_artifact).chain(of_steps);
    recipes.extend(written.filter_map(|recipe| placed(reader, name, "", recipe)));
    recipes
}

/// A makefile often shares the name of an image with Compose, through `include .env`.
fn with_included_files(reader: &Reader<'_>, makefile: FileId) -> Script {
    let source = reader.sources.file(makefile);
    let read = |name: &str| {
        let file = Some(path::join(path::parent(source.name()), name))
            .filter(|file| reader.files.kind(file) == Kind::File)?;
        Some(reader.content(&file).ok()?.as_str().to_owned())
    };
    script::parse_makefile(&script::text_of(makefile, source.as_str()), &read)
}

fn in_routines(reader: &Reader<'_>, role: Role, routines: &[Routine]) -> Vec<ImageRecipe> {
    let (mut recipes, mut seen) = (Vec::new(), HashSet::default());
    for routine in routines {
        let file = reader.sources.name(routine.file);
        for shell in &routine.shells {
            // The aliases of a step share it.
            let is_new =
                |step: &&Rc<RoutineStep>| step.mentions(&["build"]) && seen.insert(Rc::as_ptr(*step));
            if role == Role::Yaml && shell.steps.iter().filter(is_new).count() == 0 {
                continue;
            }
            for command in resolved::commands_of(shell) {
                let written = of_command(&command).into_iter().flatten();
                recipes
                    .extend(written.filter_map(|recipe| placed_in(reader, file, &command.folder, &recipe)));
            }
        }
    }
    recipes
}

/// Resolves the paths of a recipe whose command runs in `folder`. If it may also run where `file` begins, both must agree.
fn placed_in(
    reader: &Reader<'_>,
    file: &str,
    folder: &ShellDirectory,
    recipe: &ImageRecipe,
) -> Option<ImageRecipe> {
    let start = (folder.is_conditional || is_on_host(&folder.way)).then_some("");
    let ways = [folder.way.as_str()].into_iter().chain(start);
    let mut possible = ways.filter_map(|way| placed(reader, file, way, recipe.clone()));
    let first = possible.next()?;
    possible.all(|other| other.build.file() == first.build.file()).then_some(first)
}

/// `$(dirname "$0")/image` or `$ROOT/image`
fn without_root(written: &str) -> &str {
    written.strip_prefix(HOLE).and_then(|rest| rest.strip_prefix('/')).unwrap_or(written)
}

fn for_each_name<'n>(names: impl Iterator<Item = &'n str>, build: &ServiceBuild) -> Vec<ImageRecipe> {
    names.map(|name| ImageRecipe { image: name.trim().to_owned(), build: build.clone() }).collect()
}

/// `docker build -t IMAGE CONTEXT`
fn of_command(resolved: &ResolvedCommand<'_>) -> Option<Vec<ImageRecipe>> {
    const PROGRAMS: [&str; 5] = ["buildah", "docker", "minikube", "nerdctl", "podman"];
    let bare = resolved.bare;
    let builds = bare.arguments.iter().take(2).any(|word| word.text.as_str() == "build");
    if !PROGRAMS.contains(&bare.name()) || !builds || resolved.command.delegates {
        return None;
    }
    let call = DeployToolCall::of_arguments(bare.arguments, |option| !SWITCHES.contains(&option))?;
    let build = ServiceBuild {
        folder: call.arguments.last().map(|folder| without_root(folder.as_str()).to_owned()),
        dockerfile: call.all(&["-f", "--file"]).last().map(Slice::to_text),
        target: call.all(&["--target"]).last().map(Slice::to_text),
        args: call.all(&["--build-arg"]).map(argument).collect(),
        ..ServiceBuild::default()
    };
    Some(for_each_name(call.all(&["-t", "--tag"]).map(|name| name.as_str()), &build))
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
fn of_artifact(artifact: &YamlValue) -> ImageRecipe {
    let context = artifact.str("context");
    let in_context = |file: Text| Text::decoded(path::join(context, file.as_str()), file.span());
    let arguments = artifact.pairs("docker.buildArgs").into_iter();
    let build = ServiceBuild {
        folder: Some(context.to_owned()),
        dockerfile: artifact.text("docker.dockerfile").map(in_context),
        args: arguments.map(|(name, value)| (name, Some(literal(value.slice())))).collect(),
        target: artifact.text("docker.target"),
        inline: None,
    };
    ImageRecipe { image: artifact.str("image").to_owned(), build }
}

/// A step of a GitHub workflow.
fn of_step(step: &YamlValue) -> Option<Vec<ImageRecipe>> {
    step.str("uses").strip_prefix("docker/build-push-action")?;
    let arguments = step.at("with.build-args").scalar().into_iter();
    let build = ServiceBuild {
        folder: Some(step.str("with.context").to_owned()),
        dockerfile: step.text("with.file"),
        args: arguments.flat_map(|lines| lines.slice().trim().split(b'\n')).map(argument).collect(),
        target: step.text("with.target"),
        inline: None,
    };
    Some(for_each_name(step.str("with.tags").trim().split([',', '\n']), &build))
}

/// Resolves the paths of a recipe in `file`. It starts in the folder of that file or in one above, and goes this `way`.
fn placed(reader: &Reader<'_>, file: &str, way: &str, mut recipe: ImageRecipe) -> Option<ImageRecipe> {
    let build = &mut recipe.build;
    let context = build.folder.take()?;
    let written = match &build.dockerfile {
        Some(name) => without_root(name.as_str()).to_owned(),
        None => path::join(&context, by_name::DOCKERFILE),
    };
    let mut folders = path::upwards(path::parent(file)).chain([""]).map(|folder| path::join(folder, way));
    let start = folders.find(|folder| reader.files.kind(&path::join(folder, &written)) == Kind::File)?;

    let folder = path::join(&start, &context);
    if let Some(name) = &mut build.dockerfile {
        *name = Text::decoded(seen_from(&folder, &path::join(&start, &written))?, name.span());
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
