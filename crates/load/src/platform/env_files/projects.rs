//! Applies the env file of a host or stage to the right ones among the Compose projects that share a base file.
//!
//! Such projects form a *group*, for example `compose.yml` alone and with each of its overlays. A group is a list of indices.

use super::targets::{EnvTarget, EnvTemplate};
use crate::platform::compose::{StartedProject, distinguishing_word};
use crate::shared::files::examples::as_dotenv_example;
use crate::shared::prelude::*;
use kraftlint_knowledge::image::variable::has_prefix;
use kraftlint_model::Host;
use kraftlint_reading::compose::{
    ComposeProblem, ComposeProject, ComposeStart, StartEvidence, stage_in_name,
};

/// Groups the indices of the projects that have the same first file, and are started in the same folder.
pub(super) fn group_by_base(projects: &[StartedProject]) -> Vec<Vec<usize>> {
    let mut groups = Groups::default();
    for (index, StartedProject { project, .. }) in projects.iter().enumerate() {
        groups.add((project.files.first(), project.start_folder.as_ref().unwrap_or(&project.folder)), index);
    }
    groups.into_values().collect()
}

/// Returns one template for the files of all projects in `group`, or `None` if no env file can change their servers.
pub(super) fn template(
    sources: &Sources,
    projects: &[StartedProject],
    group: &[usize],
) -> Option<EnvTemplate> {
    let mut visited = HashSet::default();
    let mut files = Vec::new();
    let mut lacks_env_file = false;
    for StartedProject { project, .. } in group.iter().filter_map(|index| projects.get(*index)) {
        files.extend(project.files.iter().copied().filter(|file| visited.insert(*file)));
        lacks_env_file |= project.services.iter().any(|service| service.environment_gap.is_some());
    }
    EnvTemplate::new(sources, &files, lacks_env_file)
}

/// Appends a project for each stage among `targets`, and returns each host with the index of a project that it runs.
///
/// The indices of the projects that only run with one of these env files are added to `replaced`.
pub(super) fn apply_targets(
    reader: &mut Reader<'_>,
    projects: &mut Vec<StartedProject>,
    group: &[usize],
    targets: Vec<EnvTarget>,
    replaced: &mut HashSet<usize>,
) -> Vec<(usize, EnvTarget)> {
    // Adding a stage changes the projects, so all targets are matched first.
    let matches =
        Vec::from_iter(targets.iter().map(|target| matching_projects(reader, projects, group, target)));

    let mut hosts = Vec::new();
    for (target, indices) in targets.into_iter().zip(matches) {
        for (position, index) in indices.into_iter().enumerate() {
            let Some(started) = projects.get_mut(index) else { continue };
            // If an env file matches several projects, only the first takes the plain name of the host or stage.
            let is_first_match = position == 0;
            if !target.is_stage {
                let host = if is_first_match {
                    target.clone()
                } else {
                    with_own_inventory(reader, &target, &started.project)
                };
                hosts.push((index, host));
                continue;
            }

            let name = is_first_match.then(|| stage_name(&target, &started.project).to_owned());
            let Some(stage) = read_stage(reader, started, &target, name) else { continue };
            if !also_runs_without_stage(reader, started, &target) {
                replaced.insert(index);
            }
            projects.push(stage);
        }
    }

    replace_projects_of_hosts(projects, group, &hosts, replaced);
    hosts
}

/// Returns `target` in an inventory that is named after the last file of `project`, to keep it apart from the host's other projects.
fn with_own_inventory(reader: &Reader<'_>, target: &EnvTarget, project: &ComposeProject) -> EnvTarget {
    let mut target = target.clone();
    if let Some(overlay) = project.files.last() {
        let overlay_name = distinguishing_word(reader.sources.name(*overlay), &project.folder);
        target.host = Host::new(&target.host.name, &path::child(&target.host.inventory, &overlay_name));
    }
    target
}

/// If there are `hosts`, adds to `replaced` the projects with the same files as theirs, and those that are only the bare base.
fn replace_projects_of_hosts(
    projects: &[StartedProject],
    group: &[usize],
    hosts: &[(usize, EnvTarget)],
    replaced: &mut HashSet<usize>,
) {
    if hosts.is_empty() {
        return;
    }
    let files_on_hosts: HashSet<&[FileId]> =
        hosts.iter().filter_map(|(index, _)| Some(projects.get(*index)?.project.files.as_slice())).collect();
    for &index in group {
        let Some(StartedProject { project, starts, .. }) = projects.get(index) else { continue };
        let is_bare_base = starts.strongest_evidence() == StartEvidence::BaseAlone || starts.is_assumed();
        if is_bare_base || files_on_hosts.contains(project.files.as_slice()) {
            replaced.insert(index);
        }
    }
}

/// Returns the indices of the projects in `group` that the env file of `target` is for, with one project for each list of files.
fn matching_projects(
    reader: &Reader<'_>,
    projects: &[StartedProject],
    group: &[usize],
    target: &EnvTarget,
) -> Vec<usize> {
    let sources = &reader.sources;
    let env_file = target.env_files.last();
    let compose_files = env_file.and_then(|file| compose_file_variable(reader, file)).unwrap_or_default();
    // If it is only assumed that the base runs by itself, the hosts may just as well run it with an overlay.
    let may_use_any_overlay = !target.is_stage
        && group.iter().filter_map(|index| projects.get(*index)).any(|started| started.starts.is_assumed());
    let is_base_alone =
        |started: &StartedProject| started.starts.strongest_evidence() == StartEvidence::BaseAlone;
    let has_no_stage = |started: &StartedProject| overlay_stages(sources, &started.project).next().is_none();

    // The strongest evidence comes first, and the first criterion that any project meets decides.
    let criteria: [&dyn Fn(&StartedProject) -> bool; 5] = [
        // A command passes the env file.
        &|started| env_file.is_some_and(|file| is_started_with(sources, started, file)),
        // The env file has `COMPOSE_FILE`.
        &|started| has_file_names(sources, &started.project, &compose_files),
        // `.env.prod` goes with `compose.prod.yml`.
        &|started| has_overlay_for(sources, &started.project, target),
        // The project is not tied to another stage.
        &|started| !is_base_alone(started) && (may_use_any_overlay || has_no_stage(started)),
        // Any project will do, but the base alone only if there is no other.
        &|started| !is_base_alone(started) || group.len() == 1,
    ];
    for meets_criterion in criteria {
        let mut file_lists = HashSet::default();
        let mut indices = group.to_vec();
        indices.retain(|index| {
            projects
                .get(*index)
                .is_some_and(|started| meets_criterion(started) && file_lists.insert(&started.project.files))
        });
        if !indices.is_empty() {
            return indices;
        }
    }
    Vec::new()
}

/// Returns the value of `COMPOSE_FILE` in an env file.
fn compose_file_variable(reader: &Reader<'_>, env_file: &str) -> Option<String> {
    let content = reader.content(env_file).ok()?;
    let list = content.as_str().lines().rev().find_map(|line| line.strip_prefix("COMPOSE_FILE="))?;
    Some(list.trim().trim_matches(['"', '\'']).to_owned())
}

/// Returns `true` if the files of `project` have the names in a list such as `compose.yml:compose.prod.yml`, in that order.
fn has_file_names(sources: &Sources, project: &ComposeProject, list: &str) -> bool {
    let names = project.files.iter().map(|file| path::file_name(sources.name(*file)));
    names.eq(list.split(':').map(path::file_name))
}

/// Returns `true` if a start of the project reads `env_file`, and no later `--env-file` overrides it.
fn is_started_with(sources: &Sources, started: &StartedProject, env_file: &str) -> bool {
    started.starts.all.iter().any(|start| {
        let mut overridden = start.env_files.iter().rev().skip(1);
        start.gets_values_from(env_file, sources) && overridden.all(|file| file != env_file)
    })
}

/// Returns the stages that the overlays of `project` are named after, such as `prod` for `compose.prod.yml`.
fn overlay_stages(sources: &Sources, project: &ComposeProject) -> impl Iterator<Item = String> {
    project
        .files
        .iter()
        .skip(1)
        .filter_map(|file| stage_in_name(&distinguishing_word(sources.name(*file), &project.folder)))
}

/// Returns the inventory of `target`, relative to the folder of `project`.
fn stage_name<'t>(target: &'t EnvTarget, project: &ComposeProject) -> &'t str {
    let inventory = &target.host.inventory;
    inventory.strip_prefix(&project.folder).unwrap_or(inventory).trim_start_matches('/')
}

/// Returns `true` if an overlay of `project` is named after the stage of `target`.
fn has_overlay_for(sources: &Sources, project: &ComposeProject, target: &EnvTarget) -> bool {
    let Some(stage) = stage_in_name(stage_name(target, project)) else { return false };
    overlay_stages(sources, project).any(|overlay_stage| overlay_stage == stage)
}

/// Reads `original` again with the env file of a stage, and returns the new project, which is called `name`.
///
/// If `original` was already read with that file, it gets the name instead, and `None` is returned. Otherwise, an `original`
/// without starts gets one, so that it can form a family with the new stage.
fn read_stage(
    reader: &mut Reader<'_>,
    original: &mut StartedProject,
    target: &EnvTarget,
    name: Option<String>,
) -> Option<StartedProject> {
    let env_file = target.env_files.last()?;
    if original.start_with_all_files().gets_values_from(env_file, &reader.sources) {
        original.env_stage_name = name;
        return None;
    }

    let mut start = ComposeStart {
        env_files: target.env_files.clone(),
        has_host_env_file: true,
        ..ComposeStart::from_project(&original.project, StartEvidence::StageName)
    };
    // A command that gets variables from an unread source probably loads this file, so its options apply to the stage.
    if let Some(command) = original.starts.all.iter().find(|start| start.may_have_unread_variables) {
        start.routine = command.routine.clone();
        start.verb_span = command.verb_span;
    }
    let mut stage = original.reread_for(reader, start);
    stage.env_stage_name = name;
    // A variable that the file lacks may come from the shell.
    let problems = &mut stage.project.problems;
    problems
        .retain(|problem| !matches!(problem, ComposeProblem::Unset { .. } | ComposeProblem::Required { .. }));

    if original.starts.all.is_empty() {
        let has_dotenv = !original.project.env_files.is_empty();
        let evidence = if has_dotenv { StartEvidence::Stacked } else { StartEvidence::BaseAlone };
        original.starts.all.push(ComposeStart::from_project(&original.project, evidence));
    }
    Some(stage)
}

/// Returns `true` if `original` is also started without the env file of the stage `target`.
///
/// It is if it has env files of its own. It also is if it has default values, unless it is only a guess with the overlay of that stage.
fn also_runs_without_stage(reader: &Reader<'_>, original: &StartedProject, target: &EnvTarget) -> bool {
    let is_same_stage = original.starts.strongest_evidence().is_guess()
        && has_overlay_for(&reader.sources, &original.project, target);
    let start = original.start_with_all_files();
    let sources_env_file =
        start.variables.iter().any(|(name, _)| by_name::is_env_file(reader.sources.name(name.file())));
    if !start.env_files.is_empty() || sources_env_file {
        return true;
    }
    !is_same_stage && has_default_values(reader, &original.project)
}

/// Returns `true` if `project` gets its values from `.env` or its example, or needs no env file for its Kafka variables.
fn has_default_values(reader: &Reader<'_>, project: &ComposeProject) -> bool {
    if let Some(&file) = project.env_files.first() {
        return path::file_name(reader.sources.name(file)) == ".env"
            || as_dotenv_example(reader, file).is_some();
    }
    project
        .services
        .iter()
        .flat_map(|service| &service.environment)
        .filter(|variable| has_prefix(variable.name.as_str()))
        .all(|variable| variable.value.iter().all(|value| value.known_str().is_some()))
}
