//! The entry points for reading Compose projects: all projects among some files, or the one that a command would read.

use super::finder::ProjectFinder;
use super::load::LoadedProject;
use super::options::{Options, ProjectSpec, ProjectView};
use super::problem::ComposeProblem;
use super::project::ComposeProject;
use super::project_specs::ComposeCandidate;
use super::project_templates::mark_templates_across_projects;
use super::start::ComposeStarts;
use super::starts::StartKnowledge;
use crate::sort::StableSort as _;
use crate::source::{FileId, Files, Sources, Span, path};

/// All projects of a run.
#[derive(Debug, Default)]
pub struct ComposeProjects {
    /// The projects, ordered by the path of their first file.
    pub projects: Vec<ComposeProject>,
    /// The candidates that are not part of any project, each with the reason, such as "a Kubernetes manifest".
    pub skipped: Vec<(FileId, String)>,
    /// The files that were read, each with its role, such as "compose file".
    pub used: Vec<(FileId, &'static str)>,
    /// The comments that may have instructions for kraftlint.
    pub comments: Vec<Span>,
}

/// Reads the projects among `candidates`, and the files that they refer to. Unknown parts of values become holes.
///
/// Each candidate is a file in `sources`, with `true` if the user named it.
pub fn read_projects(
    files: &dyn Files,
    sources: &mut Sources,
    candidates: &[(FileId, bool)],
    options: &Options,
) -> ComposeProjects {
    let (projects, _) =
        read_projects_with_starts(files, sources, candidates, options, &StartKnowledge::default());
    projects
}

/// Like [`read_projects`], but also returns the ways to start each project, in the order of the projects.
pub fn read_projects_with_starts(
    files: &dyn Files,
    sources: &mut Sources,
    candidates: &[(FileId, bool)],
    options: &Options,
    knowledge: &StartKnowledge,
) -> (ComposeProjects, Vec<ComposeStarts>) {
    read_projects_in_view(files, sources, candidates, options, ProjectView::Rules, knowledge)
}

/// Like [`read_projects_with_starts`], for either `view`.
pub(super) fn read_projects_in_view(
    files: &dyn Files,
    sources: &mut Sources,
    candidates: &[(FileId, bool)],
    options: &Options,
    view: ProjectView,
    knowledge: &StartKnowledge,
) -> (ComposeProjects, Vec<ComposeStarts>) {
    let candidates = candidates.iter().map(|&(file, is_named)| ComposeCandidate { file, is_named }).collect();
    let mut finder = ProjectFinder::new(files, sources, options, view);
    let mut loaded_projects = finder.load_all_projects(candidates, knowledge);
    mark_templates_across_projects(&mut loaded_projects, finder.file_cache.sources, &finder.named_files);

    let mut projects = Vec::with_capacity(loaded_projects.len());
    for mut loaded in loaded_projects {
        report_undeclared_uses(&mut loaded, finder.file_cache.sources);
        projects.push((loaded.project, loaded.starts));
    }

    let (skipped, used, comments) = (finder.skipped, finder.file_cache.file_uses, finder.file_cache.comments);
    let sort_key = |(project, starts): &(ComposeProject, ComposeStarts)| {
        file_to_sort_by(project, starts, knowledge).map(|file| sources.name(file))
    };
    projects.order_by(|a, b| sort_key(a).cmp(&sort_key(b)));
    let (projects, starts) = projects.into_iter().unzip();
    (ComposeProjects { projects, skipped, used, comments }, starts)
}

/// Adds a problem for each reference to something that the project does not declare.
fn report_undeclared_uses(loaded: &mut LoadedProject, sources: &Sources) {
    // The declaration may be in a file that could not be read.
    if loaded.is_partly_read {
        return;
    }

    for undeclared in std::mem::take(&mut loaded.undeclared_uses) {
        let (mut span, mut message, service) = (undeclared.span, undeclared.message, undeclared.service);
        // If the reference is in a base in another file, that file may well have the declaration. The problem is then in the
        // extending service, because `extends` only copies the service.
        if let Some(extending_service) = undeclared.extending_service
            && loaded.extended_services.iter().any(|(file, _)| *file == span.file)
            && loaded.project.files.contains(&extending_service.file)
            && !loaded.project.files.contains(&span.file)
        {
            let base = sources.name(span.file);
            message = format!("{message} in this file, and `extends` does not copy declarations from {base}");
            span = extending_service;
        }
        loaded.project.problems.push(ComposeProblem::Undeclared { span, message, service });
    }
}

/// Returns the file that decides the position of a project: the first with a Kafka node that could be a project on its own, or
/// else the first file.
///
/// Of two nodes with the same name, the one in the first project keeps it. That order must not change when a command such as
/// `docker compose -f base.yml -f kafka.yml` puts another file first.
fn file_to_sort_by(
    project: &ComposeProject,
    starts: &ComposeStarts,
    knowledge: &StartKnowledge,
) -> Option<FileId> {
    let has_node = |file: &FileId| {
        project.services.iter().any(|service| service.file == *file && (knowledge.is_node)(service))
    };
    starts.independent_files.iter().copied().find(has_node).or(project.files.first().copied())
}

/// Reads the project that `compose_files` make on one host. The `env_files` are used instead of `.env`, and the last one is
/// specific to that host.
pub fn read_host_project(
    files: &dyn Files,
    sources: &mut Sources,
    options: &Options,
    folder: &str,
    compose_files: &[FileId],
    env_files: &[String],
) -> ComposeProject {
    let (project, _) =
        read_host_project_with_profiles(files, sources, options, folder, compose_files, env_files);
    project
}

/// Like [`read_host_project`], but also returns the profiles that the user or `COMPOSE_PROFILES` selects.
pub fn read_host_project_with_profiles(
    files: &dyn Files,
    sources: &mut Sources,
    options: &Options,
    folder: &str,
    compose_files: &[FileId],
    env_files: &[String],
) -> (ComposeProject, Vec<String>) {
    let spec = ProjectSpec {
        folder: folder.to_owned(),
        files: compose_files.to_vec(),
        env_files: env_files.to_vec(),
        is_for_host: true,
        ..ProjectSpec::default()
    };
    let mut loaded = ProjectFinder::new(files, sources, options, ProjectView::Rules).load(&spec);
    // Another file on the host may have the missing declarations, so they are not reported.
    loaded.project.is_fragment = !loaded.is_partly_read && !loaded.undeclared_uses.is_empty();
    (loaded.project, loaded.starts.selected_profiles)
}

/// One project as Compose sees it, with the reason if Compose rejects it.
#[derive(Debug)]
pub struct ResolvedProject {
    /// The project, which has no services if it is rejected.
    pub project: ComposeProject,
    /// The message with which Compose rejects the project, and the location of the problem.
    pub refused: Option<(String, Option<Span>)>,
}

/// Reads the project that `docker compose` would read for `location`, a compose file or the folder in which it runs. `-f` in
/// `options` takes precedence. Returns `None` if there is no compose file.
pub fn resolve_project(
    files: &dyn Files,
    sources: &mut Sources,
    location: &str,
    options: &Options,
) -> Option<ResolvedProject> {
    let mut finder = ProjectFinder::new(files, sources, options, ProjectView::Compose);
    let spec = finder.spec_for_location(&path::normalise(location))?;
    let loaded = finder.load(&spec);

    let mut project = loaded.project;
    // A declaration that seems to be missing may be in a file that could not be read.
    if !loaded.is_partly_read {
        for undeclared in loaded.undeclared_uses {
            project.problems.push(ComposeProblem::Invalid {
                span: undeclared.span,
                message: undeclared.message,
                service: Some(undeclared.service),
            });
        }
    }

    let refused = project.problems.iter().find_map(|problem| problem.refusal(finder.file_cache.sources));
    if refused.is_some() {
        project.services.clear();
    }
    Some(ResolvedProject { project, refused })
}
