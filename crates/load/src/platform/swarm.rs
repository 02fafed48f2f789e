//! Finds the Compose projects that a command deploys to Docker Swarm.

use crate::shared::compose_calls::{ComposeCall, RoutineCalls};
use crate::shared::prelude::*;
use crate::shared::{known_starts, plain_values};
use model::inferred::Inferred;
use model::launch::StackDeploy;
use model::stage::Stages;
use model::{DeploymentRef, Platform};
use reading::compose::{Basis, Creates, Start};
use reading::dotenv;

/// The options of `docker stack deploy` that take a value.
const WITH_VALUE: [&str; 4] = ["--compose-file", "--orchestrator", "--resolve-image", "-c"];

/// Records the command of each such project.
pub(super) fn find_stacks(reader: &Reader<'_>, model: &mut Model) {
    if !reader.calls.iter().flat_map(RoutineCalls::compose_calls).any(ComposeCall::is_stack) {
        return;
    }

    let mut calls = calls_by_project(reader, model);
    let rendered = rendered_projects(reader, model, &calls);
    for (project, call) in &rendered {
        calls.entry(*project).or_default().push(call);
    }

    let mut commands = HashMap::default();
    for (project, calls) in calls {
        let deploys = Vec::from_iter(calls.iter().copied().filter(|call| call.is_stack()));
        let Some(first) = deploys.first() else { continue };
        let name = stack_name(first).filter(|name| deploys.iter().all(|call| stack_name(call) == Some(name)));
        let command = StackDeploy {
            span: first.span,
            name: name.map(str::to_owned),
            is_rendered: rendered.iter().any(|(own, _)| *own == project),
            is_also_for_compose: deploys.len() < calls.len() || is_described_with_compose(model, project),
            skipped_variables: skipped_variables(reader, model, project).unwrap_or_default(),
        };
        commands.insert(project, command);
    }
    Inferred::of_mut(model).stacks = commands;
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
        for (at, project) in model.deployments.entries() {
            let is_named = |file: &FileId| paths.contains(reader.sources.name(*file));
            if matches!(project.platform, Platform::Compose)
                && !project.files.is_empty()
                && project.files.iter().all(is_named)
            {
                found.push((at, deploy));
            }
        }
    }
    found
}

/// The paths of the files that a routine may render for `deploy`: those of `docker compose config`, or else any that it names.
fn rendered_paths(reader: &Reader<'_>, routine: &RoutineCalls, deploy: &ComposeCall) -> HashSet<String> {
    let config = routine.compose_calls().find(|call| matches!(call.verb.as_str(), "config" | "convert"));
    let text = reader.sources.text(routine.routine.place);
    let written = match config {
        Some(call) if call.command.files.is_empty() => reading::compose::default_files().collect(),
        Some(call) => call.command.files.iter().map(String::as_str).collect(),
        None => Vec::from_iter(text.split(|c: char| c.is_whitespace() || "\"'<()".contains(c))),
    };

    // The nearest folder that has one of the files is the one in which the command runs.
    for folder in &config.unwrap_or(deploy).command.folders {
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
    let is_for_compose = |start: &Start| {
        matches!(start.basis, Basis::Described | Basis::Dotenv)
            && !start.is_stack
            && start.creates != Creates::Nothing
    };
    Stages::of(model).starts.get(&project).is_some_and(|starts| starts.all.iter().any(is_for_compose))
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
