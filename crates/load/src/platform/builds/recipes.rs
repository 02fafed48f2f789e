//! Finds how images are built: by Compose services, `docker build` commands, Skaffold artifacts and GitHub workflows.
//!
//! For a Dockerfile that none of these builds, the context and the image's name can be inferred from its location.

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
const OPTIONS_WITHOUT_VALUE: [&str; 8] =
    ["--force-rm", "--load", "--no-cache", "--pull", "--push", "--quiet", "--rm", "-q"];

/// The name of an image, and how it is built. The paths in `build` are as written until [`resolve_paths`] is applied.
#[derive(Clone)]
pub(super) struct ImageRecipe {
    pub(super) image: String,
    pub(super) build: ServiceBuild,
}

/// Returns the recipe of a service that has both `build` and `image`.
pub(super) fn from_service(process: &Process) -> Option<ImageRecipe> {
    let build = process.build.as_deref()?.clone();
    Some(ImageRecipe { image: process.image.as_ref()?.as_str().to_owned(), build })
}

/// Returns a recipe that names the image after the Dockerfile's folder: `broker` for `images/broker/Dockerfile`.
pub(super) fn from_folder_name(reader: &Reader<'_>, dockerfile: &str) -> Option<ImageRecipe> {
    let folder = reader.names.below_root(dockerfile).strip_suffix(by_name::DOCKERFILE)?.strip_suffix('/')?;
    let image = path::file_name(folder).to_owned();
    let build = ServiceBuild { folder: Some(path::parent(dockerfile).to_owned()), ..ServiceBuild::default() };
    Some(ImageRecipe { image, build })
}

/// Returns a build for the Dockerfile `name` when no command gives its context.
///
/// The context is the nearest folder, from the Dockerfile upwards, that contains something that the Dockerfile copies.
pub(super) fn build_for_dockerfile(reader: &mut Reader<'_>, name: &str) -> Option<ServiceBuild> {
    let file = reader.open(name).ok()?;
    let text = script::text_of(file, reader.sources.file(file).as_str());
    let copied = dockerfile::copied_patterns(text.slice());
    let is_context = |folder: &&str| {
        copied.iter().any(|source| reader.files.kind(&path::join(folder, source.as_str())) != Kind::Missing)
    };

    let folder = path::upwards(path::parent(name)).chain([""]).find(is_context).unwrap_or(path::parent(name));
    let dockerfile = Text::decoded(relative_path(folder, name)?, Span::new(file, 0..0));
    Some(ServiceBuild {
        folder: Some(folder.to_owned()),
        dockerfile: Some(dockerfile),
        ..ServiceBuild::default()
    })
}

/// Returns the recipes in a script, a makefile, a pipeline or a Skaffold file, with their paths resolved.
pub(super) fn in_file(reader: &Reader<'_>, role: Role, file: FileId) -> Vec<ImageRecipe> {
    let name = reader.sources.name(file);
    if is_makefile(name) && reader.mentions(file, &["include "]) {
        let script = parse_makefile_with_includes(reader, file);
        let targets = routines::from_make_targets(&reader.sources, file, &script, &reader.code(file));
        return in_routines(reader, role, &targets);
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

    let step_recipes = jobs.flat_map(|(_, job)| job.items("steps")).filter_map(from_workflow_step).flatten();
    let unresolved = artifacts.map(from_skaffold_artifact).chain(step_recipes);
    recipes.extend(unresolved.filter_map(|recipe| resolve_paths(reader, name, "", recipe)));
    recipes
}

/// Parses a makefile with the files that it includes. It often shares the name of an image with Compose through `include .env`.
fn parse_makefile_with_includes(reader: &Reader<'_>, makefile: FileId) -> Script {
    let source = reader.sources.file(makefile);
    let read = |name: &str| {
        let file = path::join(path::parent(source.name()), name);
        if reader.files.kind(&file) != Kind::File {
            return None;
        }
        Some(reader.content(&file).ok()?.as_str().to_owned())
    };
    script::parse_makefile(&script::text_of(makefile, source.as_str()), &read)
}

/// Returns the recipes of the build commands in `routines`, with their paths resolved.
fn in_routines(reader: &Reader<'_>, role: Role, routines: &[Routine]) -> Vec<ImageRecipe> {
    let mut recipes = Vec::new();
    let mut visited_steps = HashSet::default();
    for routine in routines {
        let file = reader.sources.name(routine.file);
        for shell in &routine.shells {
            // YAML aliases repeat the same step in several jobs. Reading it once is enough.
            if role == Role::Yaml && !visit_build_steps(&shell.steps, &mut visited_steps) {
                continue;
            }
            for command in resolved::resolve_commands(shell) {
                for recipe in from_build_command(&command).unwrap_or_default() {
                    recipes.extend(resolve_from_shell(reader, file, &command.folder, &recipe));
                }
            }
        }
    }
    recipes
}

/// Adds the `steps` that mention `build` to `visited`, and returns `true` if any of them is new.
fn visit_build_steps(steps: &[Rc<RoutineStep>], visited: &mut HashSet<*const RoutineStep>) -> bool {
    let mut has_new_step = false;
    for step in steps.iter().filter(|step| step.mentions(&["build"])) {
        has_new_step |= visited.insert(Rc::as_ptr(step));
    }
    has_new_step
}

/// Resolves the paths of a recipe whose command runs in `directory`.
///
/// After a conditional `cd`, or one to a path on a host, the directory in which the shell started is tried as well. Returns `None` if
/// the two lead to different Dockerfiles.
fn resolve_from_shell(
    reader: &Reader<'_>,
    file: &str,
    directory: &ShellDirectory,
    recipe: &ImageRecipe,
) -> Option<ImageRecipe> {
    let without_cd = (directory.is_conditional || is_on_host(&directory.path_from_base)).then_some("");
    let cd_paths = [directory.path_from_base.as_str()].into_iter().chain(without_cd);
    let mut possible = cd_paths.filter_map(|cd_path| resolve_paths(reader, file, cd_path, recipe.clone()));
    let first = possible.next()?;
    possible.all(|other| other.build.dockerfile_path() == first.build.dockerfile_path()).then_some(first)
}

/// Removes an unknown first component from a path, so that `$(dirname "$0")/image` and `$ROOT/image` become `image`.
fn strip_unknown_root(written: &str) -> &str {
    written.strip_prefix(HOLE).and_then(|rest| rest.strip_prefix('/')).unwrap_or(written)
}

fn recipe_per_name<'n>(names: impl Iterator<Item = &'n str>, build: &ServiceBuild) -> Vec<ImageRecipe> {
    names.map(|name| ImageRecipe { image: name.trim().to_owned(), build: build.clone() }).collect()
}

/// Returns a recipe for each tag of `docker build -t IMAGE CONTEXT`, or `None` for any other command.
fn from_build_command(resolved: &ResolvedCommand<'_>) -> Option<Vec<ImageRecipe>> {
    const PROGRAMS: [&str; 5] = ["buildah", "docker", "minikube", "nerdctl", "podman"];
    let command = resolved.unwrapped;
    // The verb is the first argument in `docker build`, and the second in `docker buildx build` or `minikube image build`.
    let is_build = command.arguments.iter().take(2).any(|word| word.text.as_str() == "build");
    if !PROGRAMS.contains(&command.name()) || !is_build || resolved.command.only_starts_commands {
        return None;
    }

    let call = DeployToolCall::parse_arguments(command.arguments, |option| {
        !OPTIONS_WITHOUT_VALUE.contains(&option)
    })?;
    let build = ServiceBuild {
        folder: call.arguments.last().map(|folder| strip_unknown_root(folder.as_str()).to_owned()),
        dockerfile: call.option_values(&["-f", "--file"]).last().map(Slice::to_text),
        target: call.option_values(&["--target"]).last().map(Slice::to_text),
        args: call.option_values(&["--build-arg"]).map(build_argument).collect(),
        ..ServiceBuild::default()
    };
    Some(recipe_per_name(call.option_values(&["-t", "--tag"]).map(|name| name.as_str()), &build))
}

/// Parses the build argument `NAME=value`. A bare `NAME` takes its value from the caller's shell, so that value is unknown.
fn build_argument(written: Slice<'_>) -> (Text, Option<Text>) {
    match written.trim().split_once(b'=') {
        Some((name, value)) => (name.to_text(), Some(hole_if_templated(value))),
        None => (written.to_text(), Some(Text::hole(written.span()))),
    }
}

/// Returns `value`, or a hole if it has an expression such as `{{.VERSION}}` or `${{ env.VERSION }}`.
fn hole_if_templated(value: Slice<'_>) -> Text {
    if value.as_str().contains("{{") { Text::hole(value.span()) } else { value.to_text() }
}

/// Returns the recipe of an entry in Skaffold's `build.artifacts`, whose Dockerfile is relative to its context.
fn from_skaffold_artifact(artifact: &YamlValue) -> ImageRecipe {
    let context = artifact.str("context");
    let in_context = |file: Text| Text::decoded(path::join(context, file.as_str()), file.span());
    let arguments = artifact.pairs("docker.buildArgs").into_iter();
    let build = ServiceBuild {
        folder: Some(context.to_owned()),
        dockerfile: artifact.text("docker.dockerfile").map(in_context),
        args: arguments.map(|(name, value)| (name, Some(hole_if_templated(value.slice())))).collect(),
        target: artifact.text("docker.target"),
        inline: None,
    };
    ImageRecipe { image: artifact.str("image").to_owned(), build }
}

/// Returns a recipe for each tag of a GitHub workflow step, or `None` unless the step uses `docker/build-push-action`.
fn from_workflow_step(step: &YamlValue) -> Option<Vec<ImageRecipe>> {
    if !step.str("uses").starts_with("docker/build-push-action") {
        return None;
    }

    let arguments = step.lookup("with.build-args").scalar().into_iter();
    let build = ServiceBuild {
        folder: Some(step.str("with.context").to_owned()),
        dockerfile: step.text("with.file"),
        args: arguments.flat_map(|lines| lines.slice().trim().split(b'\n')).map(build_argument).collect(),
        target: step.text("with.target"),
        inline: None,
    };
    Some(recipe_per_name(step.str("with.tags").trim().split([',', '\n']), &build))
}

/// Resolves the context and the Dockerfile of a recipe in `file`. Returns `None` if the Dockerfile is not found.
///
/// The command may start in the folder of `file` or in any above it, and then changes to `cd_path`. The nearest start wins.
fn resolve_paths(
    reader: &Reader<'_>,
    file: &str,
    cd_path: &str,
    mut recipe: ImageRecipe,
) -> Option<ImageRecipe> {
    let build = &mut recipe.build;
    let context = build.folder.take()?;
    let dockerfile = match &build.dockerfile {
        Some(name) => strip_unknown_root(name.as_str()).to_owned(),
        None => path::join(&context, by_name::DOCKERFILE),
    };
    let mut folders = path::upwards(path::parent(file)).chain([""]).map(|folder| path::join(folder, cd_path));
    let start = folders.find(|folder| reader.files.kind(&path::join(folder, &dockerfile)) == Kind::File)?;

    let folder = path::join(&start, &context);
    if let Some(name) = &mut build.dockerfile {
        *name = Text::decoded(relative_path(&folder, &path::join(&start, &dockerfile))?, name.span());
    }
    build.folder = Some(folder);
    Some(recipe)
}

/// Returns the relative path from `folder` to `file`.
fn relative_path(folder: &str, file: &str) -> Option<String> {
    let shared = path::common_folder(folder, path::parent(file)).len();
    let steps_up = folder.get(shared..)?.split('/').filter(|name| !matches!(*name, "" | ".")).count();
    Some("../".repeat(steps_up) + file.get(shared..)?.trim_start_matches('/'))
}
