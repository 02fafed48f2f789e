//! Which of the projects on one base an env file is for: that whose command names it, else that of its stage.

use super::targets::{EnvTarget, EnvTemplate};
use crate::platform::compose::{StartedProject, word_for};
use crate::shared::files::examples::as_dotenv_example;
use crate::shared::prelude::*;
use kraftlint_knowledge::image::variable::has_prefix;
use kraftlint_model::Host;
use kraftlint_reading::compose::{ComposeProblem, ComposeProject, ComposeStart, StartEvidence, stage_in};

/// The positions of the projects that have the same first file.
pub(super) fn by_base(projects: &[StartedProject]) -> Vec<Vec<usize>> {
    let mut bases = Groups::default();
    for (at, StartedProject { project, .. }) in projects.iter().enumerate() {
        bases.add((project.files.first(), project.home.as_ref().unwrap_or(&project.folder)), at);
    }
    bases.into_values().collect()
}

pub(super) fn template(
    sources: &Sources,
    projects: &[StartedProject],
    base: &[usize],
) -> Option<EnvTemplate> {
    let own = || base.iter().filter_map(|at| projects.get(*at)).map(|one| &one.project);
    let mut seen = HashSet::default();
    let files =
        Vec::from_iter(own().flat_map(|project| &project.files).copied().filter(|file| seen.insert(*file)));
    let lacks_env_file =
        own().flat_map(|project| &project.services).any(|service| service.environment_incomplete.is_some());
    EnvTemplate::new(sources, &files, lacks_env_file)
}

/// Adds a project for each stage, and returns each host with its project. Projects that only run with one of these env files are `replaced`.
pub(super) fn share_out(
    reader: &mut Reader<'_>,
    projects: &mut Vec<StartedProject>,
    base: &[usize],
    targets: Vec<EnvTarget>,
    replaced: &mut HashSet<usize>,
) -> Vec<(usize, EnvTarget)> {
    let users = Vec::from_iter(targets.iter().map(|target| users(reader, projects, base, target)));
    let mut hosts = Vec::new();
    for (target, users) in targets.into_iter().zip(users) {
        for (number, at) in users.into_iter().enumerate() {
            let Some(one) = projects.get_mut(at) else { continue };
            if target.is_stage {
                let stage = stage(reader, one, &target, number == 0);
                replaced.extend((stage.is_some() && !runs_without(reader, one, &target)).then_some(at));
                projects.extend(stage);
                continue;
            }

            let mut target = target.clone();
            if let Some(overlay) = one.project.files.last().filter(|_| number > 0) {
                let word = word_for(reader.sources.name(*overlay), &one.project.folder);
                target.host = Host::new(&target.host.name, &path::child(&target.host.inventory, &word));
            }
            hosts.push((at, target));
        }
    }

    let of_hosts: HashSet<&[FileId]> =
        hosts.iter().filter_map(|(at, _)| Some(&*projects.get(*at)?.project.files)).collect();
    let is_template = |one: &StartedProject| {
        let is_bare_base = one.starts.basis() == StartEvidence::BaseAlone || one.starts.is_assumed();
        of_hosts.contains(&*one.project.files) || !hosts.is_empty() && is_bare_base
    };
    replaced.extend(base.iter().filter(|at| projects.get(**at).is_some_and(is_template)));
    hosts
}

fn users(reader: &Reader<'_>, projects: &[StartedProject], base: &[usize], target: &EnvTarget) -> Vec<usize> {
    let (sources, own) = (&reader.sources, target.env_files.last());
    let chosen = own.and_then(|own| chosen_files(reader, own)).unwrap_or_default();
    // If it is only assumed that the base runs by itself, the hosts may just as well run it with an overlay.
    let is_for_all =
        !target.is_stage && base.iter().filter_map(|at| projects.get(*at)).any(|one| one.starts.is_assumed());
    let has_no_stage = |one: &StartedProject| stages_of(sources, &one.project).next().is_none();
    let tests: [&dyn Fn(&StartedProject) -> bool; 5] = [
        &|one| one.starts.all.iter().any(|start| own.is_some_and(|own| is_started_with(sources, start, own))),
        &|one| {
            let names = one.project.files.iter().map(|file| path::file_name(sources.name(*file)));
            names.eq(chosen.split(':').map(path::file_name))
        },
        &|one| has_overlay_for(sources, &one.project, target),
        &|one| one.starts.basis() != StartEvidence::BaseAlone && (is_for_all || has_no_stage(one)),
        &|one| one.starts.basis() != StartEvidence::BaseAlone || base.len() == 1,
    ];

    for is_user in tests {
        let mut seen = HashSet::default();
        let mut found = base.to_vec();
        found.retain(|at| {
            projects.get(*at).is_some_and(|one| is_user(one) && seen.insert(&one.project.files))
        });
        if !found.is_empty() {
            return found;
        }
    }
    Vec::new()
}

/// The value of `COMPOSE_FILE` in an env file.
fn chosen_files(reader: &Reader<'_>, env_file: &str) -> Option<String> {
    let content = reader.content(env_file).ok()?;
    let text = content.as_str();
    let list = text.lines().rev().find_map(|line| line.strip_prefix("COMPOSE_FILE="))?;
    Some(list.trim().trim_matches(['"', '\'']).to_owned())
}

/// Is this the env file that decides the values of a start? Of several in its options, the last one does.
fn is_started_with(sources: &Sources, start: &ComposeStart, file: &str) -> bool {
    start.reads(file, sources) && start.env_files.iter().rev().skip(1).all(|shared| shared != file)
}

fn stages_of(sources: &Sources, project: &ComposeProject) -> impl Iterator<Item = String> {
    project.files.iter().skip(1).filter_map(|file| stage_in(&word_for(sources.name(*file), &project.folder)))
}

fn name_of<'t>(target: &'t EnvTarget, project: &ComposeProject) -> &'t str {
    let inventory = &target.host.inventory;
    inventory.strip_prefix(&project.folder).unwrap_or(inventory).trim_start_matches('/')
}

fn has_overlay_for(sources: &Sources, project: &ComposeProject, target: &EnvTarget) -> bool {
    stage_in(name_of(target, project))
        .is_some_and(|stage| stages_of(sources, project).any(|own| own == stage))
}

/// The project with the env file of a stage. `None` if it was read with that file already.
fn stage(
    reader: &mut Reader<'_>,
    one: &mut StartedProject,
    target: &EnvTarget,
    is_first: bool,
) -> Option<StartedProject> {
    let name = is_first.then(|| name_of(target, &one.project).to_owned());
    let own = target.env_files.last()?;
    if one.whole().reads(own, &reader.sources) {
        one.name = name;
        return None;
    }

    let mut start = ComposeStart {
        env_files: target.env_files.clone(),
        ..ComposeStart::of(&one.project, StartEvidence::StageName)
    };
    // Such a command probably loads this file, so its options count for the stage.
    if let Some(command) = one.starts.all.iter().find(|start| start.has_open_variables) {
        (start.routine, start.place) = (command.routine.clone(), command.place);
    }
    let mut stage = one.again(reader, ComposeStart { is_copied: true, ..start });
    // What the file lacks may come from the shell.
    stage
        .project
        .problems
        .retain(|problem| !matches!(problem, ComposeProblem::Unset { .. } | ComposeProblem::Required { .. }));
    stage.name = name;

    if one.starts.all.is_empty() {
        let has_dotenv = !one.project.env_files.is_empty();
        one.starts.all.push(ComposeStart::of(
            &one.project,
            if has_dotenv { StartEvidence::Stacked } else { StartEvidence::BaseAlone },
        ));
    }
    Some(stage)
}

fn runs_without(reader: &Reader<'_>, one: &StartedProject, target: &EnvTarget) -> bool {
    let is_same_stage =
        one.starts.basis().is_guess() && has_overlay_for(&reader.sources, &one.project, target);
    let start = one.whole();
    let loads_file =
        start.variables.iter().any(|(name, _)| by_name::is_env_file(reader.sources.name(name.file())));
    !start.env_files.is_empty() || loads_file || !is_same_stage && has_own_values(reader, &one.project)
}

/// Does the project also work without the env file of a stage?
fn has_own_values(reader: &Reader<'_>, project: &ComposeProject) -> bool {
    let mut variables = project.services.iter().flat_map(|service| &service.environment);
    match project.env_files.first() {
        Some(file) => {
            path::file_name(reader.sources.name(*file)) == ".env"
                || as_dotenv_example(reader, *file).is_some()
        }
        None => variables.all(|one| {
            !has_prefix(one.name.as_str()) || one.value.iter().all(|value| value.known().is_some())
        }),
    }
}
