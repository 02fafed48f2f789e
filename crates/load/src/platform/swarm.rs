//! Finds the Compose projects that a command deploys to Docker Swarm.

use crate::shared::compose_calls::{ComposeCall, RoutineCalls};
use crate::shared::prelude::*;
use crate::shared::reader::has_any;
use crate::shared::{known_starts, plain_values};
use model::launch::StackDeploy;
use model::stage::Stages;
use model::{DeploymentRef, Platform};
use reading::compose::{Basis, Creates, Start};
use reading::dotenv;
use reading::source::role_of;

const DEPLOY: &str = "stack deploy";

/// The options of `docker stack deploy` that take a value.
const WITH_VALUE: [&str; 4] = ["--compose-file", "--orchestrator", "--resolve-image", "-c"];

/// Records the command of each such project.
pub(super) fn find_stacks(reader: &mut Reader<'_>, model: &mut Model) {
    if !model.deployments.iter().any(|project| matches!(project.platform, Platform::Compose)) {
        return;
    }

    let mut commands = parsed_commands(reader, model);
    for script in unparsed_scripts(reader) {
        for (project, command) in commands_in_text(reader, model, &script) {
            commands.entry(project).or_insert(command);
        }
    }
    Inferred::of_mut(model).stacks = commands;
}

fn parsed_commands(reader: &Reader<'_>, model: &Model) -> HashMap<DeploymentRef, StackDeploy> {
    let mut commands = HashMap::default();
    if !reader.calls.iter().flat_map(RoutineCalls::compose_calls).any(ComposeCall::is_stack) {
        return commands;
    }

    let mut calls = calls_by_project(reader, model);
    let rendered = rendered_projects(reader, model, &calls);
    for (project, call) in &rendered {
        calls.entry(*project).or_default().push(call);
    }

    for (project, calls) in calls {
        let (deploys, ups): (Vec<&ComposeCall>, Vec<_>) = calls.iter().partition(|call| call.is_stack());
        let Some(first) = deploys.first() else { continue };
        let name = stack_name(first).filter(|name| deploys.iter().all(|call| stack_name(call) == Some(name)));
        let command = StackDeploy {
            span: first.span,
            name: name.map(str::to_owned),
            needs_script: rendered.iter().any(|(own, _)| *own == project)
                || reader.sources.text(first.span).contains("<("),
            is_also_for_compose: ups.iter().any(|up| !up.is_trial)
                || is_described_with_compose(model, project),
            skipped_variables: skipped_variables(reader, model, project).unwrap_or_default(),
        };
        commands.insert(project, command);
    }
    commands
}

/// The scripts with a `docker stack deploy` that are in another language than shell or make, such as a justfile.
fn unparsed_scripts(reader: &Reader<'_>) -> Vec<String> {
    // Large repositories have many `package.json`, and these usually call a script.
    let is_script =
        |name: &str| role_of(name).is_none() && by_name::has_commands(name) && name != "package.json";
    let mut paths = reader.files.listed(&is_script);
    paths.retain(|path| reader.content(path).is_ok_and(|content| has_any(content.bytes(), &[DEPLOY])));
    paths
}

/// The `docker stack deploy` commands in such a script, each with the project whose files its line names.
fn commands_in_text(
    reader: &mut Reader<'_>,
    model: &Model,
    script: &str,
) -> Vec<(DeploymentRef, StackDeploy)> {
    let Ok(file) = reader.open(script) else { return Vec::new() };
    let code = reader.code(file);
    let runs_compose = code.as_str().lines().any(|line| line.contains("compose ") && line.contains(" up"));

    let mut found = Vec::new();
    for (start, _) in code.as_str().match_indices(DEPLOY) {
        let line = code.as_str().get(start..).and_then(|rest| rest.lines().next()).unwrap_or_default();
        let paths = existing_paths(reader, path::folders_above(script), &words_in(line));
        for project in projects_with_files(reader, model, &paths) {
            let command = StackDeploy {
                span: Span::new(file, start..start + DEPLOY.len()),
                name: None,
                needs_script: true,
                is_also_for_compose: runs_compose || is_started_with_compose(model, project),
                skipped_variables: Vec::new(),
            };
            found.push((project, command));
        }
    }
    found
}

/// Each parsed `docker compose up` and `docker stack deploy` that names the files of a project.
fn calls_by_project<'r>(
    reader: &'r Reader<'_>,
    model: &Model,
) -> HashMap<DeploymentRef, Vec<&'r ComposeCall>> {
    let mut found: HashMap<_, Vec<_>> = HashMap::default();
    // Only these are known for a project whose files the user has named.
    for (_, call, start) in known_starts::find(reader, model) {
        found.entry(start.deployment).or_default().push(call);
    }

    let starts = reader.calls.iter().flat_map(RoutineCalls::compose_calls).filter(|call| call.is_start());
    let by_place: HashMap<Span, &ComposeCall> = starts.map(|call| (call.handover.place, call)).collect();
    for (project, starts) in &Stages::of(model).starts {
        for call in starts.all.iter().filter_map(|start| by_place.get(&start.place?)) {
            found.entry(*project).or_default().push(call);
        }
    }
    found
}

/// The projects whose files go through another program before a `docker stack deploy` gets them, each with that command.
fn rendered_projects<'r>(
    reader: &'r Reader<'_>,
    model: &Model,
    known: &HashMap<DeploymentRef, Vec<&ComposeCall>>,
) -> Vec<(DeploymentRef, &'r ComposeCall)> {
    let with_project: HashSet<Span> = known.values().flatten().map(|call| call.span).collect();
    let mut found = Vec::new();
    for routine in reader.calls.iter() {
        let is_open = |call: &&ComposeCall| call.is_stack() && !with_project.contains(&call.span);
        let Some(deploy) = routine.compose_calls().find(is_open) else { continue };

        let paths = rendered_paths(reader, routine, deploy);
        found.extend(projects_with_files(reader, model, &paths).into_iter().map(|project| (project, deploy)));
    }
    found
}

/// The Compose projects all of whose files are among `paths`.
fn projects_with_files(reader: &Reader<'_>, model: &Model, paths: &HashSet<String>) -> Vec<DeploymentRef> {
    let is_named = |file: &FileId| paths.contains(reader.sources.name(*file));
    let mut found = Vec::new();
    for (at, project) in model.deployments.entries() {
        let is_compose = matches!(project.platform, Platform::Compose) && !project.files.is_empty();
        if is_compose && project.files.iter().all(is_named) {
            found.push(at);
        }
    }
    found
}

/// The paths of the files that a routine may render for `deploy`: those of `docker compose config`, or else any that it names.
fn rendered_paths(reader: &Reader<'_>, routine: &RoutineCalls, deploy: &ComposeCall) -> HashSet<String> {
    let needed = reader.calls.iter().filter(|other| {
        other.routine.file == routine.routine.file && routine.routine.needs.contains(&other.routine.name)
    });
    let mut calls = [routine].into_iter().chain(needed).flat_map(RoutineCalls::compose_calls);
    let config = calls.find(|call| matches!(call.verb.as_str(), "config" | "convert"));
    let text = reader.sources.text(routine.routine.place);
    let written = match config {
        Some(call) if call.command.files.is_empty() => reading::compose::default_files().collect(),
        Some(call) => call.command.files.iter().map(String::as_str).collect(),
        None => words_in(&text),
    };
    existing_paths(reader, config.unwrap_or(deploy).command.folders.iter().map(String::as_str), &written)
}

fn words_in(text: &str) -> Vec<&str> {
    text.split(|c: char| c.is_whitespace() || "\"'<()".contains(c)).collect()
}

/// The files that the `written` paths lead to, from the first of the `folders` in which any of them exists.
fn existing_paths<'f>(
    reader: &Reader<'_>,
    folders: impl Iterator<Item = &'f str>,
    written: &[&str],
) -> HashSet<String> {
    for folder in folders {
        let mut paths = HashSet::from_iter(written.iter().map(|file| path::join(folder, file)));
        paths.retain(|path| reader.sources.find(path).is_some());
        if !paths.is_empty() {
            return paths;
        }
    }
    HashSet::default()
}

/// Whether a guide or an env file shows that the project is started with Compose.
fn is_described_with_compose(model: &Model, project: DeploymentRef) -> bool {
    compose_starts(model, project).any(|start| matches!(start.basis, Basis::Described | Basis::Dotenv))
}

fn is_started_with_compose(model: &Model, project: DeploymentRef) -> bool {
    compose_starts(model, project).any(|start| start.basis.is_proved() && start.basis != Basis::User)
}

fn compose_starts(model: &Model, project: DeploymentRef) -> impl Iterator<Item = &Start> {
    let starts = Stages::of(model).starts.get(&project).into_iter().flat_map(|starts| &starts.all);
    starts.filter(|start| !start.is_stack && start.creates != Creates::Nothing)
}

/// The uses of the variables in `.env`, if the project was read without that file, apart from those that its command sets.
fn skipped_variables(
    reader: &Reader<'_>,
    model: &Model,
    project: DeploymentRef,
) -> Option<Vec<(String, Span)>> {
    let start = Stages::of(model).starts.get(&project)?.all.first().filter(|start| start.skips_dotenv)?;
    let content = reader.content(&path::child(&start.folder, ".env")).ok()?;

    let entries = dotenv::parse(FileId(0), &content).entries;
    let mut names = HashSet::from_iter(entries.iter().map(|entry| entry.key.as_str()));
    for (name, _) in &start.variables {
        names.remove(name.as_str());
    }
    let mut usages = plain_values::usages(reader, &model.deployments.get(project)?.files, &[]);
    usages.retain(|usage| names.contains(usage.name.as_str()));
    Some(usages.into_iter().map(|usage| (usage.name, usage.place)).collect())
}

/// The first argument that is no option.
fn stack_name(deploy: &ComposeCall) -> Option<&str> {
    let mut words = deploy.arguments.iter().map(|word| word.text.as_str());
    while let Some(word) = words.next() {
        if WITH_VALUE.contains(&word) {
            words.next();
        } else if !word.starts_with('-') {
            return Some(word);
        }
    }
    None
}
