//! Finds the GitHub jobs that start a Compose project in a checkout of their own, without creating its missing `.env`.
//!
//! `actions/checkout` deletes all untracked files. Such a job therefore runs the defaults of the compose file, whatever an
//! example such as `.env.example` suggests.

use crate::shared::compose::compose_calls::ComposeCall;
use crate::shared::files::examples::find_example_file;
use crate::shared::prelude::*;
use crate::shared::search::variable_references::{find_compose_references, is_variable_name_char};
use crate::shared::shell::pipelines;
use crate::shared::shell::resolved::is_on_host;
use crate::shared::shell::routines::Routine;
use crate::shared::yaml::yaml_fields::{node_at_path, sequence_items};
use kraftlint_knowledge::script::harm;
use kraftlint_model::DeploymentRef;
use kraftlint_model::compose::projects::FreshCheckout;
use kraftlint_reading::text::Holes as _;

const CHECKOUT_ACTION: &str = "actions/checkout@";

/// The prefixes of the actions that neither create an env file nor export a project's variables.
const HARMLESS_ACTIONS: [&str; 3] = [CHECKOUT_ACTION, "actions/setup-", "docker/"];

/// The programs that change something, but create no env file unless their output is redirected.
const HARMLESS_PROGRAMS: [&str; 4] = ["chmod", "docker", "docker-compose", "mkdir"];

/// The ways in which a workflow or a makefile can supply variables to all of its jobs or targets.
const FILE_WIDE_SUPPLIERS: [&str; 4] = ["COMPOSE_ENV_FILES", "BASH_ENV", "$(shell", "\n.env:"];

/// Sets [`ComposeFacts::fresh_checkouts`](kraftlint_model::compose::projects::ComposeFacts::fresh_checkouts).
pub(crate) fn add_fresh_checkouts(reader: &Reader<'_>, model: &mut Model, files: &[(Candidate, FileId)]) {
    let projects_by_start = projects_with_examples(reader, model);
    if projects_by_start.is_empty() {
        return;
    }
    let is_workflow = |file: &FileId| {
        pipelines::checkout_root(reader.sources.name(*file)).is_some()
            && reader.mentions(*file, &[CHECKOUT_ACTION])
    };
    let workflows = files.iter().map(|(_, file)| *file).filter(is_workflow);
    let jobs = Vec::from_iter(workflows.flat_map(|file| reader.routines(Role::Yaml, file).to_vec()));

    for calls in reader.calls.iter() {
        for call in calls.compose_calls() {
            let Some(&project) = projects_by_start.get(&call.environment.place) else { continue };
            if !starts_all_nodes(model, project, call) {
                continue;
            }
            let routine = &calls.routine;
            let Some(job) = jobs.iter().find(|job| starts_fresh_checkout(reader, job, routine, call)) else {
                continue;
            };
            let lines = lines_without_supplied_variables(reader, model, project, [job.file, routine.file]);
            model.compose.fresh_checkouts.push(FreshCheckout { project, command: call.span, lines });
        }
    }
}

/// Returns the projects that have an example of `.env`, by the subcommand of each known start.
fn projects_with_examples(reader: &Reader<'_>, model: &Model) -> HashMap<Span, DeploymentRef> {
    let mut projects = HashMap::default();
    for (project_ref, project) in model.deployments.entries() {
        let starts = model.compose.stages.starts.get(&project_ref).into_iter().flat_map(|starts| &starts.all);
        let commands = Vec::from_iter(starts.filter_map(|start| start.verb_span));
        if !commands.is_empty()
            && find_example_file(reader.files, &path::child(&project.folder, ".env")).is_some()
        {
            projects.extend(commands.into_iter().map(|command| (command, project_ref)));
        }
    }
    projects
}

/// Returns `false` if `call` names services that leave out a node of the project.
fn starts_all_nodes(model: &Model, project_ref: DeploymentRef, call: &ComposeCall) -> bool {
    let Some(project) = model.deployments.get(project_ref) else { return false };
    let arguments = || call.arguments.iter().map(|word| word.text.as_str());
    let is_service = |word: &&str| {
        word.has_hole() || project.processes.iter().any(|service| service.name.as_str() == *word)
    };
    let started = project.with_dependencies(arguments().filter(is_service));
    let mut nodes = model.nodes_of(project_ref).filter_map(|node| model.process_of(node));
    !arguments().any(|word| is_service(&word)) || nodes.all(|node| started.contains(node.name.as_str()))
}

/// Returns `true` if `job` runs `call` in its own checkout, and nothing before that can create an env file. `routine`
/// contains the call, and is either the job itself, or a script or make target.
fn starts_fresh_checkout(reader: &Reader<'_>, job: &Routine, routine: &Routine, call: &ComposeCall) -> bool {
    let is_call = |command: &Command| command.span.contains(call.environment.place);
    if !runs_in_checkout(&reader.sources, call) || first_after_harmless(reader, routine, &is_call).is_none() {
        return false;
    }
    let leads_to_call =
        |command: &Command| is_call(command) || runs_routine(&reader.sources, command, job, routine);
    first_after_harmless(reader, job, &leads_to_call)
        .is_some_and(|start| checks_out_before(reader, job, start))
}

/// Returns `true` if `call` starts containers from the repository's files, and loads no variables that were not read.
fn runs_in_checkout(sources: &Sources, call: &ComposeCall) -> bool {
    let is_repository =
        |base: Span| contains_any(&sources.text(base), &["dirname", "GITHUB_WORKSPACE", "github.workspace"]);
    !is_on_host(&call.folder.path)
        && (!call.folder.has_unknown_base || call.folder.unknown_base_span.is_some_and(is_repository))
        && call.options.iter().all(|(name, value)| *name != "--env-file" && !is_on_host(value))
        && call.variables.unread_load.is_none()
        && !call.is_called_through_variable
        && !contains_any(&sources.text(call.span), &["--dry-run", "--no-start"])
}

/// Returns the first command of `routine` that `is_wanted`, if it runs locally and nothing before it can create an env file.
fn first_after_harmless(
    reader: &Reader<'_>,
    routine: &Routine,
    is_wanted: &dyn Fn(&Command) -> bool,
) -> Option<Span> {
    // A function may run earlier than it is listed, so the routine must not name an env file anywhere.
    let names_env_file = reader.sources.text(routine.place).contains(".env");
    if names_env_file
        || !routine.prerequisites.is_empty()
        || reader.mentions(routine.file, &FILE_WIDE_SUPPLIERS)
    {
        return None;
    }
    for shell in &routine.shells {
        for command in shell.commands() {
            let is_local = !shell.is_remote && command.hosts.is_empty();
            if is_wanted(command) {
                return is_local.then_some(command.span);
            }
            if !is_harmless(command) {
                return None;
            }
        }
    }
    None
}

fn is_harmless(command: &Command) -> bool {
    let program = script::called_script(command).map_or("", Text::as_str);
    command.hosts.is_empty()
        && command.program() != "ssh"
        && (harm::only_reads(command) || (HARMLESS_PROGRAMS.contains(&program) && command.writes.is_empty()))
}

/// Returns `true` if a `command` of `job` runs the script or make target `routine`.
fn runs_routine(sources: &Sources, command: &Command, job: &Routine, routine: &Routine) -> bool {
    let (root, file) = (pipelines::start_folder(sources.name(job.file)), sources.name(routine.file));
    if job.shells.iter().any(|shell| !shell.folder.is_empty())
        || job.commands().any(|other| other.program() == "cd")
    {
        return false;
    }
    if routine.name.is_empty() {
        return script::called_script(command)
            .is_some_and(|script| path::join(root, script.as_str()) == file);
    }
    file == path::child(root, "Makefile") && command.texts().eq(["make", routine.name.as_str()])
}

/// Returns `true` if `job` makes a clean checkout of its own repository before `start`, and only uses harmless actions until then.
fn checks_out_before(reader: &Reader<'_>, job: &Routine, start: Span) -> bool {
    let tree = reader.yaml(job.file);
    let steps =
        tree.documents().first().and_then(|root| node_at_path(&tree, *root, &["jobs", &job.name, "steps"]));

    let mut has_checkout = false;
    for step in sequence_items(&tree, steps).into_iter().filter(|step| tree.span(*step).start < start.start) {
        let value = |keys: &[&str]| node_at_path(&tree, step, keys).and_then(|node| tree.str(node));
        let Some(action) = value(&["uses"]) else { continue };
        let is_clean = value(&["with", "clean"]).is_none_or(|clean| clean == "true");
        if !starts_with_any(action, &HARMLESS_ACTIONS)
            || !is_clean
            || value(&["with", "repository"]).is_some()
        {
            return false;
        }
        has_checkout |= action.starts_with(CHECKOUT_ACTION);
    }
    has_checkout
}

/// Returns the lines of a project's compose files that use variables, but none that the files of its `start` mention.
fn lines_without_supplied_variables(
    reader: &Reader<'_>,
    model: &Model,
    project: DeploymentRef,
    start: [FileId; 2],
) -> HashSet<(FileId, usize)> {
    let start_code = start.map(|file| reader.code(file));
    let words = start_code.iter().flat_map(|code| code.as_str().split(|c| !is_variable_name_char(c)));
    let mentioned: HashSet<&str> = words.collect();

    let (mut lines, mut supplied) = (HashSet::default(), HashSet::default());
    for &file in model.deployments.get(project).into_iter().flat_map(|project| &project.files) {
        for (name, range) in find_compose_references(reader.sources.file(file).as_str()) {
            let line = reader.sources.line(Span::new(file, range));
            if mentioned.contains(name) {
                supplied.insert(line)
            } else {
                lines.insert(line)
            };
        }
    }
    lines.retain(|line| !supplied.contains(line));
    lines
}
