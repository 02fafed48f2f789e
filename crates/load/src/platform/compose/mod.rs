//! A deployment for each way in which compose files are started. `kraftlint_reading::compose` lists those ways; here they become stages and
//! hosts.

pub(crate) mod dotenv_examples;
mod earlier;
mod env_examples;
mod example_values;
mod extended;
mod host_identities;
mod hosts;
mod nodes;
mod plain_starts;
mod selections;
mod stages;

pub(super) use stages::word_for;

use std::sync::Arc;

use super::docker;
use crate::shared::prelude::*;
use env_examples::EnvExamples;
use kraftlint_model::compose::stage::Stage;
use kraftlint_model::{DeploymentRef, Host, Platform};
use kraftlint_reading::compose::{
    self, ComposeCommand, ComposeProblem, ComposeProject, ComposeStart, ComposeStarts, StartEvidence,
    StartKnowledge,
};
use kraftlint_reading::source::ReadError;
use kraftlint_reading::text::HOLE;

/// A project, and how it is started.
#[derive(Default)]
pub(super) struct StartedProject {
    pub(super) project: ComposeProject,
    pub(super) starts: ComposeStarts,
    /// The name of its stage, if an env file gives it one.
    pub(super) name: Option<String>,
    stage: Option<Stage>,
    /// It is the same for all stages of the same nodes.
    family: usize,
    host: Option<Host>,
    earlier: Option<DeploymentRef>,
}

pub(super) fn projects(
    reader: &mut Reader<'_>,
    files: &[(Candidate, FileId)],
    commands: Vec<ComposeCommand>,
) -> Vec<StartedProject> {
    let yaml =
        Vec::from_iter(files.iter().filter(|(c, _)| c.role == Role::Yaml).map(|(c, file)| (*file, c.named)));
    let known = StartKnowledge { commands, is_node: nodes::is_node, purpose: nodes::purpose };
    let (mut found, starts) = compose::projects_with_starts(
        reader.files,
        &mut reader.sources,
        &yaml,
        reader.options.compose,
        &known,
    );

    extended::keep_nodes(&mut found.projects);

    for (file, why) in found.skipped {
        reader.log.note(reader.sources.name(file), false, why);
    }
    for (file, what) in found.used {
        reader.log.note(reader.sources.name(file), true, what);
    }
    let variables = starts.iter().flat_map(|starts| &starts.all).flat_map(|start| &start.variables);
    for file in distinct(variables.map(|(name, _)| name.file())) {
        reader.log.note(reader.sources.name(file), true, "sets variables for Compose");
    }
    reader.log.comments.extend(found.comments);
    found
        .projects
        .into_iter()
        .zip(starts)
        .map(|(project, starts)| StartedProject::new(project, starts))
        .collect()
}

pub(super) fn add(reader: &mut Reader<'_>, model: &mut Model, mut all: Vec<StartedProject>) {
    for family in stages::families(&all) {
        hosts::find(&reader.sources, &mut all, &family);
    }
    model.compose.stages.superseded = earlier::follow(reader, &mut all);
    for family in stages::families(&all) {
        stages::name(&reader.sources, &mut all, &family);
    }
    model.compose.stages.replaced_values = plain_starts::add_plain_starts(reader, &mut all);
    hosts::add_peers(reader, &mut all);

    let examples = EnvExamples::for_projects(reader, all.iter().map(|one| &one.project));
    let dotenv_examples = reader.options.compose.run.dotenv_examples.values();
    for example in dotenv_examples {
        let file = reader.sources.find(&example.path);
        model.compose.dotenv_examples.extend(file);
        model.compose.has_unknown_example_values |= !example.unknown.is_empty();
    }
    let mut firsts = HashMap::default();
    model.deployments.reserve(all.len());
    for one in all {
        let at = model.deployments.next();
        let stages = &mut model.compose.stages;
        if reader.options.is_compared {
            stages
                .recorded
                .extend(earlier::record(&reader.sources, &one).into_iter().map(|start| (at, start)));
        }

        let StartedProject { mut project, starts, stage, family, host, earlier, .. } = one;
        examples.add_to_project(reader, &mut project, at);
        note_missing_env_file(&mut project, &starts);
        stages
            .all
            .extend(stage.map(|stage| (at, Stage { first: *firsts.entry(family).or_insert(at), ..stage })));
        stages.earlier.extend(earlier.map(|earlier| (at, earlier)));
        let selections = selections::selections(&project, &starts);
        stages.selections.extend((!selections.is_empty()).then_some((at, selections)));
        stages.starts.extend((!starts.all.is_empty()).then_some((at, starts)));

        project.home = host.as_ref().map(|host| host.folder.clone()).or(project.home);
        model
            .deployments
            .push(Deployment { host: host.map(Arc::new), ..docker::deployment(Platform::Compose, project) });
    }
}

/// A variable without a value may be in an `--env-file` that is missing.
fn note_missing_env_file(project: &mut ComposeProject, starts: &ComposeStarts) {
    let Some(start) = starts.without_an_env_file() else { return };
    let Some((missing, _)) = start.missing_env_file() else { return };
    project
        .problems
        .retain(|problem| !matches!(problem, ComposeProblem::Unset { .. } | ComposeProblem::Required { .. }));
    let path = missing.replace(HOLE, "*");
    let why = format!("env file {path} could not be read: {}", ReadError::Missing);
    project.problems.extend(
        start
            .place
            .map(|place| ComposeProblem::NotSeen(InputGap::new(place, GapCause::MissingEnvFile(path), why))),
    );
}

impl StartedProject {
    pub(super) fn new(project: ComposeProject, starts: ComposeStarts) -> StartedProject {
        StartedProject { project, starts, ..StartedProject::default() }
    }

    /// All of its files, with the values that it was read with.
    pub(super) fn whole(&self) -> ComposeStart {
        match self.starts.all.first() {
            Some(first) => ComposeStart {
                files: self.project.files.clone(),
                basis: self.starts.basis(),
                ..first.clone()
            },
            None => ComposeStart::of(&self.project, StartEvidence::Stacked),
        }
    }

    /// The project of a `start` that is much like its own.
    pub(super) fn again(&self, reader: &mut Reader<'_>, start: ComposeStart) -> StartedProject {
        let (mut project, selected_profiles) = read(reader, &start, None);
        let templates = self.project.services.iter().filter(|service| service.template);
        keep_context(
            &mut project,
            &self.project.problems,
            &templates.map(|service| service.name.as_str()).collect(),
        );
        project.fragment = self.project.fragment;
        StartedProject::new(
            project,
            ComposeStarts { all: vec![start], selected_profiles, ..self.starts.clone() },
        )
    }
}

/// The project of one start, with `-p name`, and the profiles that its variables select.
pub(super) fn read(
    reader: &mut Reader<'_>,
    start: &ComposeStart,
    name: Option<&str>,
) -> (ComposeProject, Vec<String>) {
    let last_known = reader.sources.ids().last();
    let (mut found, profiles) = start.read(name, reader.files, &mut reader.sources, reader.options.compose);

    let is_new = |file: FileId| Some(file) > last_known;
    for (file, what) in found.used.into_iter().filter(|(file, _)| is_new(*file)) {
        reader.log.note(reader.sources.name(file), true, what);
    }
    reader.log.comments.extend(found.comments.into_iter().filter(|comment| is_new(comment.file)));
    (found.projects.pop().unwrap_or_default(), profiles)
}

/// Gives a project that was read again what only the other files of the repository have shown about it.
pub(super) fn keep_context(new: &mut ComposeProject, problems: &[ComposeProblem], templates: &HashSet<&str>) {
    let unset = |problem: &ComposeProblem| {
        if let ComposeProblem::Unset { span, .. } = problem { Some(*span) } else { None }
    };
    let set_nowhere: HashSet<Span> = problems.iter().filter_map(unset).collect();
    new.problems.retain(|problem| unset(problem).is_none_or(|span| set_nowhere.contains(&span)));
    new.problems
        .extend(problems.iter().filter(|one| matches!(one, ComposeProblem::Undeclared { .. })).cloned());

    for service in &mut new.services {
        service.template |= templates.contains(service.name.as_str());
    }
}
