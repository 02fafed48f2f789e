//! Reads the Compose projects, and makes a deployment for each way in which their files are started.
//!
//! `kraftlint_reading::compose` lists those ways. This module decides which of them are stages, and which are hosts of one cluster.

mod earlier;
pub(crate) mod examples;
mod extended;
mod families;
mod hosts;
mod nodes;
mod peers;
mod plain_starts;
mod quorum_share;
mod selections;
mod stages;
mod started_project;

pub(super) use stages::distinguishing_word;
pub(super) use started_project::{StartedProject, read_project, restore_repository_context};

use std::sync::Arc;

use super::docker;
use crate::shared::prelude::*;
use kraftlint_model::compose::stage::Stage;
use kraftlint_model::{DeploymentRef, Platform};
use kraftlint_reading::compose::{
    self, ComposeCommand, ComposeProblem, ComposeProject, ComposeStarts, StartKnowledge,
};
use kraftlint_reading::container::ENV_FILE_OPTION_NAME;
use kraftlint_reading::source::ReadError;
use kraftlint_reading::text::HOLE;

/// Reads the Compose projects in `files`. `commands` are the calls of Compose that were parsed from scripts and pipelines.
pub(super) fn find_projects(
    reader: &mut Reader<'_>,
    files: &[(Candidate, FileId)],
    commands: Vec<ComposeCommand>,
) -> Vec<StartedProject> {
    let yaml_files = files.iter().filter(|(candidate, _)| candidate.role == Role::Yaml);
    let candidates = Vec::from_iter(yaml_files.map(|(candidate, file)| (*file, candidate.named)));
    let knowledge = StartKnowledge {
        commands,
        is_node: nodes::looks_like_node,
        variable_purpose: nodes::variable_purpose,
    };
    let (mut results, starts) = compose::read_projects_with_starts(
        reader.files,
        &mut reader.sources,
        &candidates,
        reader.options.compose,
        &knowledge,
    );
    extended::unmark_running_nodes(&mut results.projects);

    for (file, reason) in results.skipped {
        reader.log.note(reader.sources.name(file), false, reason);
    }
    for (file, purpose) in results.used {
        reader.log.note(reader.sources.name(file), true, purpose);
    }
    let variables = starts.iter().flat_map(|starts| &starts.all).flat_map(|start| &start.variables);
    for file in distinct(variables.map(|(name, _)| name.file())) {
        reader.log.note(reader.sources.name(file), true, "sets variables for Compose");
    }
    reader.log.comments.extend(results.comments);

    results
        .projects
        .into_iter()
        .zip(starts)
        .map(|(project, starts)| StartedProject::new(project, starts))
        .collect()
}

/// Divides `projects` into hosts and stages, and adds a deployment for each of them to `model`.
///
/// Also links them to the earlier revision, and records their stages and the examples of env files in `model.compose`.
pub(super) fn add_deployments(reader: &mut Reader<'_>, model: &mut Model, mut projects: Vec<StartedProject>) {
    stages::drop_bases_replaced_by_dotenv(&reader.sources, &mut projects);
    for family in families::find(&projects) {
        hosts::assign_hosts(&reader.sources, &mut projects, &family);
    }
    model.compose.stages.superseded = earlier::link_projects(reader, &mut projects);
    // The families have changed: hosts belong to none, and linking may add or remove projects.
    for family in families::find(&projects) {
        stages::assign_stages(&reader.sources, &mut projects, &family);
    }
    model.compose.stages.replaced_values = plain_starts::add_plain_starts(reader, &mut projects);
    peers::add_missing_stages(reader, &mut projects);

    for (real_path, example) in &reader.options.compose.run.env_examples {
        model
            .compose
            .env_examples
            .extend(reader.sources.find(&example.path).map(|file| (file, real_path.clone())));
        model.compose.has_unknown_example_values |= !example.unknown.is_empty();
    }

    let mut first_by_family = HashMap::default();
    model.deployments.reserve(projects.len());
    for started in projects {
        add_deployment(reader, model, started, &mut first_by_family);
    }
}

/// Adds one project to `model`, with its stage and starts. `first_by_family` has the first deployment of each family added so far.
fn add_deployment(
    reader: &mut Reader<'_>,
    model: &mut Model,
    started: StartedProject,
    first_by_family: &mut HashMap<usize, DeploymentRef>,
) {
    let deployment = model.deployments.next();
    let stages = &mut model.compose.stages;
    if reader.options.is_compared {
        let recorded = earlier::record_starts(&reader.sources, &started);
        stages.recorded_starts.extend(recorded.into_iter().map(|start| (deployment, start)));
    }

    if started.is_first_in_production {
        stages.first_in_production.insert(deployment);
    }
    let StartedProject { mut project, starts, stage, family, host, earlier, former_stages, .. } = started;
    if !former_stages.is_empty() {
        stages.former_stages.insert(deployment, former_stages);
    }
    blame_missing_env_file(&mut project, &starts);
    for (process, service) in project.services.iter().enumerate() {
        let has_env_file = service.other_options.iter().any(|option| option.name == ENV_FILE_OPTION_NAME);
        if has_env_file && nodes::looks_like_node(service) {
            model.compose.likely_nodes_with_env_file.entry(deployment).or_default().push(process);
        }
    }

    if let Some(stage) = stage {
        let first_project = *first_by_family.entry(family).or_insert(deployment);
        stages.by_project.insert(deployment, Stage { first_project, ..stage });
    }
    if let Some(earlier) = earlier {
        stages.earlier_projects.insert(deployment, earlier);
    }
    let selections = selections::profile_selections(&project, &starts);
    if !selections.is_empty() {
        stages.selections.insert(deployment, selections);
    }
    if !starts.all.is_empty() {
        stages.starts.insert(deployment, starts);
    }

    if let Some(host) = &host {
        project.start_folder = Some(host.folder.clone());
    }
    model
        .deployments
        .push(Deployment { host: host.map(Arc::new), ..docker::deployment(Platform::Compose, project) });
}

/// If each start has an `--env-file` that is missing, reports that file in place of the unset variables, which it may well set.
fn blame_missing_env_file(project: &mut ComposeProject, starts: &ComposeStarts) {
    let Some(start) = starts.start_with_missing_env_file() else { return };
    let Some((missing_file, _)) = start.missing_env_file() else { return };
    project
        .problems
        .retain(|problem| !matches!(problem, ComposeProblem::Unset { .. } | ComposeProblem::Required { .. }));

    let Some(place) = start.verb_span else { return };
    let path = missing_file.replace(HOLE, "*");
    let reason = format!("env file {path} could not be read: {}", ReadError::Missing);
    project.problems.push(ComposeProblem::UnreadInput(InputGap::new(
        place,
        GapCause::MissingEnvFile(path),
        reason,
    )));
}
