//! Summarises the `docker stack deploy` commands in parsed scripts, makefiles and pipelines, with one [`StackDeploy`] for each project.

use super::compose_only;
use super::compose_usage::is_described_with_compose;
use super::named_files::words_in;
use super::rendered::{self, RenderedStack};
use crate::shared::compose::compose_calls::{ComposeCall, RoutineCalls};
use crate::shared::compose::{known_starts, plain_values};
use crate::shared::prelude::*;
use kraftlint_model::DeploymentRef;
use kraftlint_model::compose::launch::StackDeploy;
use kraftlint_reading::dotenv;
use kraftlint_reading::text::Holes as _;

/// The options of `docker stack deploy` that take a value.
const OPTIONS_WITH_VALUE: [&str; 4] = ["--compose-file", "--orchestrator", "--resolve-image", "-c"];

/// Returns a summary for each project that a parsed command deploys as a stack.
pub(super) fn find_deploys(reader: &Reader<'_>, model: &Model) -> HashMap<DeploymentRef, StackDeploy> {
    let mut deploys = HashMap::default();
    if !reader.calls.iter().flat_map(RoutineCalls::compose_calls).any(ComposeCall::is_stack) {
        return deploys;
    }

    let mut calls = calls_by_project(reader, model);
    let rendered_stacks = rendered::find(reader, model, &calls);
    for stack in &rendered_stacks {
        calls.entry(stack.project).or_default().push(stack.deploy);
    }

    for (project, calls) in calls {
        let rendered = rendered_stacks.iter().find(|stack| stack.project == project);
        deploys.extend(summarise(reader, model, project, &calls, rendered).map(|deploy| (project, deploy)));
    }
    deploys
}

/// Returns each `docker compose up` and `docker stack deploy` that names the files of a project, by that project.
fn calls_by_project<'r>(
    reader: &'r Reader<'_>,
    model: &Model,
) -> HashMap<DeploymentRef, Vec<&'r ComposeCall>> {
    let mut by_project: HashMap<_, Vec<_>> = HashMap::default();
    // If the user has named the files of a project, only `known_starts` finds its commands.
    for (_, call, start) in known_starts::find(reader, model) {
        by_project.entry(start.deployment).or_default().push(call);
    }

    let starts = reader.calls.iter().flat_map(RoutineCalls::compose_calls).filter(|call| call.is_start());
    let by_place: HashMap<Span, &ComposeCall> = starts.map(|call| (call.environment.place, call)).collect();
    for (project, starts) in &model.compose.stages.starts {
        for call in starts.all.iter().filter_map(|start| by_place.get(&start.verb_span?)) {
            by_project.entry(*project).or_default().push(call);
        }
    }
    by_project
}

/// Summarises the `calls` that start `project`. Returns `None` if none of them deploys a stack.
fn summarise(
    reader: &Reader<'_>,
    model: &Model,
    project: DeploymentRef,
    calls: &[&ComposeCall],
    rendered: Option<&RenderedStack<'_>>,
) -> Option<StackDeploy> {
    let (deploys, ups): (Vec<&ComposeCall>, Vec<_>) = calls.iter().partition(|call| call.is_stack());
    let first = deploys.first()?;
    let name = stack_name(first).filter(|name| deploys.iter().all(|call| stack_name(call) == Some(name)));

    let files =
        distinct(deploys.iter().flat_map(|deploy| directly_read_files(reader, model, project, deploy)));
    // The project is certainly deployed if a command reads its files, or gets them from `docker compose config`.
    let is_certain =
        !files.is_empty() || rendered.is_some_and(|stack| stack.is_printed_by_compose(&reader.sources));
    // With `-c -` or `-c <(…)`, the command does not work without the rest of its script.
    let reads_stdin = first.option_values("-f").any(|file| matches!(file, "-" | "/dev/stdin"));
    let needs_script = rendered.is_some() || reads_stdin || first.has_process_substitution(&reader.sources);

    Some(StackDeploy {
        span: first.span,
        verb: first.environment.place,
        name: name.map(str::to_owned),
        needs_script,
        is_certain,
        is_also_for_compose: ups.iter().any(|up| !up.is_trial) || is_described_with_compose(model, project),
        unloaded_dotenv_variables: unloaded_dotenv_variables(reader, model, project).unwrap_or_default(),
        unsupported_parts: compose_only::unedited_parts(
            reader,
            &files,
            reader.code(first.span.file).as_str(),
        ),
        unedited_config: rendered.and_then(|stack| stack.unedited_config(&reader.sources)),
        ignored_options: Vec::new(),
    })
}

/// Returns the name of the stack, which is the first argument that is neither an option nor the value of one.
fn stack_name(deploy: &ComposeCall) -> Option<&str> {
    let mut words = deploy.arguments.iter().map(|word| word.text.as_str());
    while let Some(word) = words.next() {
        if OPTIONS_WITH_VALUE.contains(&word) {
            words.next();
        } else if !word.starts_with('-') {
            return Some(word);
        }
    }
    None
}

/// Returns the files of `project` that `deploy` reads itself. Other commands may add files that only Compose gets.
fn directly_read_files(
    reader: &Reader<'_>,
    model: &Model,
    project: DeploymentRef,
    deploy: &ComposeCall,
) -> Vec<FileId> {
    let command = &deploy.command;
    // After `scp stack.yml prod:docker-compose.yml`, the name on the other host means another file.
    if command.is_remote && reader.code(deploy.span.file).as_str().lines().any(copies_yaml_to_other_name) {
        return Vec::new();
    }

    // In `-c $DIR/stack.yml`, or on another host, the folder is unknown, so the file name decides.
    let refers_to = |argument: &str, file: &str| {
        let is_in_unknown_folder = path::parent(argument).has_hole() || command.is_remote;
        if is_in_unknown_folder && path::file_name(argument) == path::file_name(file) {
            return true;
        }
        command.working_directories.iter().any(|folder| path::join(folder, argument) == file)
    };
    let is_named =
        |file: &FileId| command.files.iter().any(|argument| refers_to(argument, reader.sources.name(*file)));
    let files = model.deployments.get(project).into_iter().flat_map(|project| &project.files);
    files.copied().filter(is_named).collect()
}

/// Returns `true` if `line` has `cp`, `scp` or `rsync`, and YAML files with different names.
fn copies_yaml_to_other_name(line: &str) -> bool {
    let names = words_in(line).into_iter().filter_map(|word| word.rsplit([':', '/']).next());
    contains_any(line, &["cp ", "rsync "]) && distinct(names.filter(|name| by_name::is_yaml(name))).len() > 1
}

/// Returns the name and span of each use of a variable that is set in `.env`, but not by the command.
///
/// Returns `None` unless the project has a `.env` and was read without it, because `docker stack deploy` does not load that file.
fn unloaded_dotenv_variables(
    reader: &Reader<'_>,
    model: &Model,
    project: DeploymentRef,
) -> Option<Vec<(String, Span)>> {
    let start = model.compose.stages.starts.get(&project)?.all.first().filter(|start| start.skips_dotenv)?;
    let content = reader.content(&path::child(&start.folder, ".env")).ok()?;

    // Only the names are used, so the file id in their spans does not matter.
    let entries = dotenv::parse(FileId(0), &content).entries;
    let mut names = HashSet::from_iter(entries.iter().map(|entry| entry.key.as_str()));
    let set_by_command = start.variables.iter().map(|(name, _)| name.as_str());
    for name in set_by_command.chain(start.unknown_variables.iter().map(String::as_str)) {
        names.remove(name);
    }

    let mut usages = plain_values::variable_usages(reader, &model.deployments.get(project)?.files, &[]);
    usages.retain(|usage| names.contains(usage.name.as_str()));
    Some(usages.into_iter().map(|usage| (usage.name, usage.place)).collect())
}
