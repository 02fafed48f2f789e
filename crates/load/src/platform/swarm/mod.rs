//! Finds the Compose projects that a command deploys to Docker Swarm.

mod named_files;
mod rendered;
mod services;

use crate::shared::compose::compose_calls::{ComposeCall, RoutineCalls};
use crate::shared::compose::{known_starts, plain_values};
use crate::shared::files::reader::has_any;
use crate::shared::prelude::*;
use kraftlint_model::compose::launch::StackDeploy;
use kraftlint_model::{DeploymentRef, Platform};
use kraftlint_reading::compose::{
    self, ComposeOnly, ComposeStart, CreatedContainers, StartEvidence, UnsupportedStackFeature,
};
use kraftlint_reading::dotenv;
use kraftlint_reading::source::role_of;
use kraftlint_reading::text::Holes as _;
use named_files::{existing_paths, projects_with_files, words_in};
use rendered::RenderedStack;

const DEPLOY: [&str; 2] = ["stack deploy", "docker stack up"];

/// The options of `docker stack deploy` that take a value.
const WITH_VALUE: [&str; 4] = ["--compose-file", "--orchestrator", "--resolve-image", "-c"];

/// Records the command of each such project, and changes its services to what Swarm makes of them.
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
    for project in model.deployments.refs() {
        apply_rules_of_swarm(model, project, commands.get_mut(&project));
    }
    for (at, command) in commands {
        let Some(project) = model.deployments.get_mut(at) else { continue };
        project.stack_deploy = Some(Box::new(command));
    }
}

fn apply_rules_of_swarm(model: &mut Model, at: DeploymentRef, command: Option<&mut StackDeploy>) {
    let is_for_compose = is_started_with_compose(model, at);
    let Some(project) = model.deployments.get_mut(at) else { return };
    let has_key_of_swarm = project.processes.iter().any(|service| service.workload().swarm.is_some());
    if command.is_none() && (is_for_compose || !has_key_of_swarm) {
        return;
    }

    if let Some(command) = command.filter(|command| command.is_certain) {
        command.ignored = services::ignored_options(project);
        if !command.is_also_for_compose {
            services::drop_ignored_options(project);
        }
    }
    services::join_host_network(project);
}

fn parsed_commands(reader: &Reader<'_>, model: &Model) -> HashMap<DeploymentRef, StackDeploy> {
    let mut commands = HashMap::default();
    if !reader.calls.iter().flat_map(RoutineCalls::compose_calls).any(ComposeCall::is_stack) {
        return commands;
    }

    let mut calls = calls_by_project(reader, model);
    let rendered = rendered::find(reader, model, &calls);
    for one in &rendered {
        calls.entry(one.project).or_default().push(one.deploy);
    }

    for (project, calls) in calls {
        let rendered = rendered.iter().find(|one| one.project == project);
        commands.extend(
            parsed_command(reader, model, project, &calls, rendered).map(|command| (project, command)),
        );
    }
    commands
}

/// Sums up the `calls` that start one project, if one of them deploys a stack.
fn parsed_command(
    reader: &Reader<'_>,
    model: &Model,
    project: DeploymentRef,
    calls: &[&ComposeCall],
    rendered: Option<&RenderedStack<'_>>,
) -> Option<StackDeploy> {
    let (deploys, ups): (Vec<&ComposeCall>, Vec<_>) = calls.iter().partition(|call| call.is_stack());
    let first = deploys.first()?;
    let name = stack_name(first).filter(|name| deploys.iter().all(|call| stack_name(call) == Some(name)));
    let reads_input = first.values("-f").any(|file| matches!(file, "-" | "/dev/stdin"));
    let files = distinct(deploys.iter().flat_map(|deploy| files_as_written(reader, model, project, deploy)));
    let is_certain =
        !files.is_empty() || rendered.is_some_and(|one| one.is_printed_by_compose(&reader.sources));
    let is_rendered = rendered.is_some() || reads_input || first.has_process_substitution(&reader.sources);
    Some(StackDeploy {
        span: first.span,
        verb: first.handover.place,
        name: name.map(str::to_owned),
        needs_script: is_rendered,
        is_certain,
        is_also_for_compose: ups.iter().any(|up| !up.is_trial) || is_described_with_compose(model, project),
        skipped_variables: skipped_variables(reader, model, project).unwrap_or_default(),
        compose_only: compose_only_parts(reader, &files, reader.code(first.span.file).as_str()),
        unedited_config: rendered.and_then(|rendered| rendered.unedited_config(&reader.sources)),
        ignored: Vec::new(),
    })
}

/// The files of the project that `deploy` reads itself. Other commands may add files that only Compose gets.
fn files_as_written(
    reader: &Reader<'_>,
    model: &Model,
    project: DeploymentRef,
    deploy: &ComposeCall,
) -> Vec<FileId> {
    let command = &deploy.command;
    // After `scp stack.yml prod:docker-compose.yml`, the name on the other host means another file.
    if command.is_remote && reader.code(deploy.span.file).as_str().lines().any(renames_file) {
        return Vec::new();
    }
    let leads_to = |written: &str, name: &str| {
        let is_in_unknown_folder = path::parent(written).has_hole() || command.is_remote;
        is_in_unknown_folder && path::file_name(written) == path::file_name(name)
            || command.folders.iter().any(|folder| path::join(folder, written) == name)
    };
    let is_named =
        |file: &FileId| command.files.iter().any(|written| leads_to(written, reader.sources.name(*file)));
    let files = model.deployments.get(project).into_iter().flat_map(|project| &project.files);
    files.copied().filter(is_named).collect()
}

/// Whether a line copies a YAML file to another name.
fn renames_file(line: &str) -> bool {
    let names = words_in(line).into_iter().filter_map(|word| word.rsplit([':', '/']).next());
    contains_any(line, &["cp ", "rsync "]) && distinct(names.filter(|name| by_name::is_yaml(name))).len() > 1
}

/// The parts of `files` that the command rejects, unless its `script` may edit them first, as `sed -i '/^name:/d'` does.
fn compose_only_parts(reader: &Reader<'_>, files: &[FileId], script: &str) -> Vec<ComposeOnly> {
    let edits = Vec::from_iter(script.lines().filter(|line| contains_any(line, &["perl ", "sed ", "yq "])));
    let may_be_edited = |part: &ComposeOnly| {
        part.feature == UnsupportedStackFeature::NestedVariable && script.contains("envsubst")
            || edits.iter().any(|line| line.contains(part.key.as_str()))
    };
    let parts = files
        .iter()
        .flat_map(|file| compose::compose_only_parts(*file, reader.sources.file(*file).content()));
    parts.filter(|part| !may_be_edited(part)).collect()
}

/// The scripts with a `docker stack deploy` that are in another language than shell or make, such as a justfile.
fn unparsed_scripts(reader: &Reader<'_>) -> Vec<String> {
    // Large repositories have many `package.json`, and these usually call a script.
    let is_script =
        |name: &str| role_of(name).is_none() && by_name::has_commands(name) && name != "package.json";
    let mut paths = reader.files.listed(&is_script);
    paths.retain(|path| reader.content(path).is_ok_and(|content| has_any(content.bytes(), &DEPLOY)));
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

    // In another folder or on another host, the same name may mean another file.
    let is_certain = !contains_any(code.as_str(), &["cd ", "dir(", "ssh "]);

    let mut found = Vec::new();
    for (start, verb) in DEPLOY.iter().flat_map(|verb| code.as_str().match_indices(verb)) {
        let span = Span::new(file, start..start + verb.len());
        let line = code.as_str().get(start..).and_then(|rest| rest.lines().next()).unwrap_or_default();
        let paths = existing_paths(reader, path::folders_above(script), &words_in(line));
        for project in projects_with_files(reader, model, &paths) {
            // `-c <(…)` is the output of another program.
            let as_written = model.deployments.get(project).filter(|_| is_certain && !line.contains("<("));
            let command = StackDeploy {
                span,
                verb: span,
                is_certain,
                compose_only: as_written
                    .map(|own| compose_only_parts(reader, &own.files, code.as_str()))
                    .unwrap_or_default(),
                unedited_config: None,
                ignored: Vec::new(),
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
    for (project, starts) in &model.compose.stages.starts {
        for call in starts.all.iter().filter_map(|start| by_place.get(&start.place?)) {
            found.entry(*project).or_default().push(call);
        }
    }
    found
}

/// Whether a guide or an env file shows that the project is started with Compose.
fn is_described_with_compose(model: &Model, project: DeploymentRef) -> bool {
    compose_starts(model, project)
        .any(|start| matches!(start.basis, StartEvidence::Described | StartEvidence::Dotenv))
}

fn is_started_with_compose(model: &Model, project: DeploymentRef) -> bool {
    compose_starts(model, project).any(|start| start.basis.is_proved() && start.basis != StartEvidence::User)
}

fn compose_starts(model: &Model, project: DeploymentRef) -> impl Iterator<Item = &ComposeStart> {
    let starts = model.compose.stages.starts.get(&project).into_iter().flat_map(|starts| &starts.all);
    starts.filter(|start| !start.is_stack && start.creates != CreatedContainers::Nothing)
}

/// The uses of the variables in `.env`, if the project was read without that file, apart from those that its command sets.
fn skipped_variables(
    reader: &Reader<'_>,
    model: &Model,
    project: DeploymentRef,
) -> Option<Vec<(String, Span)>> {
    let start = model.compose.stages.starts.get(&project)?.all.first().filter(|start| start.skips_dotenv)?;
    let content = reader.content(&path::child(&start.folder, ".env")).ok()?;

    let entries = dotenv::parse(FileId(0), &content).entries;
    let mut names = HashSet::from_iter(entries.iter().map(|entry| entry.key.as_str()));
    let known = start.variables.iter().map(|(name, _)| name.as_str());
    for name in known.chain(start.unknown_variables.iter().map(String::as_str)) {
        names.remove(name);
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
