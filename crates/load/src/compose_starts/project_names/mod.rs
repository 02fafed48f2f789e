//! Works out the project name under which each Compose project with nodes runs, and whether that name is a guess.
//!
//! Also matches the Compose commands that run on hosts with these projects.
//!
//! This phase only runs if two revisions are compared.

mod naming;
mod scripts;
mod sites;

use crate::shared::prelude::*;
use kraftlint_model::compose::project_name::{HostLaunch, ProjectName};
use kraftlint_model::{Clusters, DeploymentRef};
use kraftlint_reading::compose::{ComposeStart, is_default_file};
use kraftlint_reading::text::matches_with_holes;
use naming::NameEvidence;
use scripts::{CallOnHost, RoutineCommands};

/// Sets the name of each Compose project with nodes, and records its commands on hosts if it has no other commands.
///
/// Returns the projects that each call of Compose on a host applies to: a map from the span of its verb to their first compose files.
pub(crate) fn add_project_names(
    reader: &Reader<'_>,
    model: &mut Model,
    clusters: &Clusters,
    files: &[(Candidate, FileId)],
) -> HashMap<Span, Vec<FileId>> {
    let launches = &model.compose.launches;
    if launches.is_empty() {
        return HashMap::default();
    }
    let commands = RoutineCommands::read(reader, model, files);
    let calls_by_project = sites::calls_by_project(&reader.sources, model, clusters, &commands);
    let earlier_names = reader.options.earlier.map(|earlier| names_by_key(earlier.model)).unwrap_or_default();

    let mut names = HashMap::default();
    let mut new_commands = Vec::new();
    for (&project, launch) in
        launches.iter().filter(|(project, _)| model.nodes_of(**project).next().is_some())
    {
        let Some(deployment) = model.deployments.get(project) else { continue };
        let mut calls = calls_by_project.get(&project).cloned().unwrap_or_default();
        retain_starts_of_project(&reader.sources, model, project, &mut calls);

        // A call is only matched by its files and options, so it may belong to a stage or host with other variables.
        // Commands that are already known therefore take precedence.
        if launch.up_commands.is_empty() {
            new_commands.push((project, Vec::from_iter(calls.iter().map(|call| call.place))));
        }

        let sites = Vec::from_iter(calls.iter().map(|call| &call.site));
        let evidence =
            NameEvidence { reader, deployment, launch, sites: &sites, transfers: &commands.transfers };
        names.insert(project, evidence.project_name(earlier_names.get(launch.key.as_str()).copied()));
    }

    model.compose.project_names = names;
    for (project, places) in new_commands {
        model.compose.launches.entry(project).or_default().up_commands = places;
    }
    first_files_by_call(model, &calls_by_project)
}

/// Returns the project names in `model`, by the key that identifies a project across revisions.
fn names_by_key(model: &Model) -> HashMap<&str, &ProjectName> {
    let (launches, project_names) = (&model.compose.launches, &model.compose.project_names);
    project_names
        .iter()
        .filter_map(|(project, name)| Some((launches.get(project)?.key.as_str(), name)))
        .collect()
}

/// Keeps the `calls` that start `project`, as opposed to stopping it, or to starting another stage or host with the same base file.
fn retain_starts_of_project(
    sources: &Sources,
    model: &Model,
    project: DeploymentRef,
    calls: &mut Vec<&CallOnHost>,
) {
    calls.retain(|call| call.is_up);

    let stages = &model.compose.stages;
    let is_host = model.deployments.get(project).is_some_and(|deployment| deployment.host.is_some());
    if (is_host || stages.by_project.contains_key(&project))
        && let Some(starts) = stages.starts.get(&project)
    {
        calls.retain(|call| starts.all.iter().any(|start| has_files_of_start(sources, &call.site, start)));
    }
}

/// Returns `true` if the command `site` names the compose files of `start`, and its env files if it has any.
fn has_files_of_start(sources: &Sources, site: &HostLaunch, start: &ComposeStart) -> bool {
    let files = Vec::from_iter(start.files.iter().map(|file| sources.name(*file)));
    let both_use_default_files =
        site.values("-f").next().is_none() && files.iter().all(|file| is_default_file(path::file_name(file)));
    if !both_use_default_files && !option_names_files(site, "-f", &files) {
        return false;
    }
    start.env_files.is_empty() || option_names_files(site, "--env-file", start.needed_env_files())
}

/// Returns `true` if the values of `option` match `files` one by one. Folders are ignored, since they differ on the host.
fn option_names_files(site: &HostLaunch, option: &str, files: &[impl AsRef<str>]) -> bool {
    site.values(option).count() == files.len()
        && site
            .values(option)
            .zip(files)
            .all(|(value, file)| matches_with_holes(path::file_name(value), path::file_name(file.as_ref())))
}

/// Inverts `calls_by_project`: maps the verb of each call to the first compose files of its projects.
fn first_files_by_call(
    model: &Model,
    calls_by_project: &HashMap<DeploymentRef, Vec<&CallOnHost>>,
) -> HashMap<Span, Vec<FileId>> {
    let mut files_by_call = Groups::default();
    for (project, calls) in calls_by_project {
        let Some(first_file) = model.deployments.get(*project).and_then(|project| project.files.first())
        else {
            continue;
        };
        for call in calls {
            files_by_call.add(call.place, *first_file);
        }
    }
    files_by_call.into_iter().map(|(place, files)| (place, distinct(files))).collect()
}
