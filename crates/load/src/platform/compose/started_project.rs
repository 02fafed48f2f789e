//! A Compose project with its *starts*, the ways in which `docker compose up` is run for it, and how to read it again for another start.

use crate::shared::prelude::*;
use kraftlint_model::compose::stage::Stage;
use kraftlint_model::{DeploymentRef, Host};
use kraftlint_reading::compose::{
    ComposeProblem, ComposeProject, ComposeStart, ComposeStarts, StartEvidence,
};

/// A Compose project and its starts, before it becomes a deployment.
#[derive(Default)]
pub(crate) struct StartedProject {
    pub(crate) project: ComposeProject,
    pub(crate) starts: ComposeStarts,
    /// The name of the project's stage, if it comes from an env file such as `.env.prod`.
    pub(crate) env_stage_name: Option<String>,
    pub(super) stage: Option<Stage>,
    /// An id that all stages of the same nodes share. Only meaningful if `stage` is set.
    pub(super) family: usize,
    /// The host that runs the project, if each host of a cluster starts the same files differently.
    pub(super) host: Option<Host>,
    /// The project in the earlier revision that this one continues.
    pub(super) earlier: Option<DeploymentRef>,
    /// Whether the project is [the first in production](kraftlint_model::compose::stage::Stages::first_in_production).
    pub(super) is_first_in_production: bool,
    /// Whether the base would be assumed to run alone, if `COMPOSE_FILE` in `.env` did not add an overlay.
    pub(super) has_replaced_base: bool,
    /// The project's [former stages](kraftlint_model::compose::stage::Stages::former_stages).
    pub(super) former_stages: Vec<String>,
}

impl StartedProject {
    pub(crate) fn new(project: ComposeProject, starts: ComposeStarts) -> StartedProject {
        StartedProject { project, starts, ..StartedProject::default() }
    }

    /// Returns a start with all files of the project, and with the env files and variables that the project was read with.
    pub(crate) fn start_with_all_files(&self) -> ComposeStart {
        match self.starts.all.first() {
            Some(first) => ComposeStart {
                files: self.project.files.clone(),
                evidence: self.starts.strongest_evidence(),
                ..first.clone()
            },
            None => ComposeStart::from_project(&self.project, StartEvidence::Stacked),
        }
    }

    /// Returns the start that people most likely use: the one with the best evidence, then the fewest files, then no values of its own.
    pub(super) fn main_start(&self) -> ComposeStart {
        let best = self
            .starts
            .all
            .iter()
            .min_by_key(|start| (start.evidence, start.files.len(), start.has_env_files_or_variables()));
        best.cloned().unwrap_or_else(|| self.start_with_all_files())
    }

    /// Reads the project for `start`, which is a variation of one of this project's starts. The result has no stage or host yet.
    pub(crate) fn reread_for(&self, reader: &mut Reader<'_>, start: ComposeStart) -> StartedProject {
        let (mut project, selected_profiles) = read_project(reader, &start, None);
        let templates = self.project.services.iter().filter(|service| service.is_template);
        let template_names = templates.map(|service| service.name.as_str()).collect();
        restore_repository_context(&mut project, &self.project.problems, &template_names);
        project.is_fragment = self.project.is_fragment;

        let starts = ComposeStarts { all: vec![start], selected_profiles, ..self.starts.clone() };
        StartedProject::new(project, starts)
    }
}

/// Reads the project of `start`, with `project_name` as the value of `-p`. Also returns the profiles that its variables select.
pub(crate) fn read_project(
    reader: &mut Reader<'_>,
    start: &ComposeStart,
    project_name: Option<&str>,
) -> (ComposeProject, Vec<String>) {
    let last_opened = reader.sources.ids().last();
    let (mut results, profiles) =
        start.read_project(project_name, reader.files, &mut reader.sources, reader.options.compose);

    // Only the files that this call has opened are logged, so that none is logged twice.
    let is_new = |file: FileId| last_opened.is_none_or(|last| file > last);
    for (file, purpose) in results.used.into_iter().filter(|(file, _)| is_new(*file)) {
        reader.log.note(reader.sources.name(file), true, purpose);
    }
    reader.log.comments.extend(results.comments.into_iter().filter(|comment| is_new(comment.file)));
    (results.projects.pop().unwrap_or_default(), profiles)
}

/// Gives a project that was read again on its own the conclusions that the first reading drew from the rest of the repository.
///
/// These are which variables are set nowhere, which names are undeclared, and which services are only templates.
pub(crate) fn restore_repository_context(
    project: &mut ComposeProject,
    original_problems: &[ComposeProblem],
    template_names: &HashSet<&str>,
) {
    let originally_unset: HashSet<Span> = original_problems.iter().filter_map(unset_variable_span).collect();
    project
        .problems
        .retain(|problem| unset_variable_span(problem).is_none_or(|span| originally_unset.contains(&span)));

    let undeclared =
        original_problems.iter().filter(|problem| matches!(problem, ComposeProblem::Undeclared { .. }));
    project.problems.extend(undeclared.cloned());

    for service in &mut project.services {
        service.is_template |= template_names.contains(service.name.as_str());
    }
}

fn unset_variable_span(problem: &ComposeProblem) -> Option<Span> {
    if let ComposeProblem::Unset { span, .. } = problem { Some(*span) } else { None }
}
