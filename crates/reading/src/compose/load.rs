//! Loads one project: merges its compose files, reads its services and top-level sections, and validates the result.

use std::rc::Rc;

use super::consistency::{self, UndeclaredItem, UndeclaredUse};
use super::file_cache::ComposeFileCache;
use super::file_reference::FileReference;
use super::merged_files::MergedFiles;
use super::options::{Options, ProjectSpec, ProjectView};
use super::problem::{ComposeProblem, ComposeProblems};
use super::project::ComposeProject;
use super::project_env_files::ProjectVariables;
use super::project_loader::{MAIN_SCOPE, ProjectLoader};
use super::project_name::{PROJECT_NAME_VARIABLE, set_project_name};
use super::service::ServiceWithReferences;
use super::start::{ComposeStarts, StartEvidence};
use super::variables::ComposeVariables;
use super::{network, other_options, profiles, resources, service, volumes};
use crate::hash::HashSet;
use crate::interpolate::VariableValue;
use crate::source::{FileId, path};

/// A project, with the facts that decide whether it is complete or must be joined with other files.
pub(super) struct LoadedProject {
    pub(super) project: ComposeProject,
    pub(super) starts: ComposeStarts,
    /// The references to services, networks, volumes and the like that the project does not declare.
    pub(super) undeclared_uses: Vec<UndeclaredUse>,
    /// Whether part of the project could not be read. That part may declare what seems to be undeclared.
    pub(super) is_partly_read: bool,
    /// The items of the top-level sections, which the project can provide to files that are joined with it.
    pub(super) declared: Vec<UndeclaredItem>,
    /// The names of the services that have an `image` or a `build`.
    pub(super) services_with_image: Vec<String>,
    /// The files that the project refers to, with `include` or `extends`.
    pub(super) referenced_files: Vec<(FileId, FileReference)>,
    /// The file and name of each service that a service of this project extends.
    pub(super) extended_services: HashSet<(FileId, String)>,
}

impl LoadedProject {
    /// Returns `true` if one of the project's starts is known from this kind of `evidence`.
    pub(super) fn has_start_with_evidence(&self, evidence: StartEvidence) -> bool {
        self.starts.all.iter().any(|start| start.evidence == evidence)
    }

    /// Returns the files that the project only reads through `include`.
    pub(super) fn included_files(&self) -> impl Iterator<Item = FileId> {
        self.referenced_files
            .iter()
            .filter(|(file, reference)| {
                *reference == FileReference::Include && !self.project.files.contains(file)
            })
            .map(|(file, _)| *file)
    }

    /// Returns `true` if the user or `COMPOSE_FILE` in a `.env` names the project's files.
    pub(super) fn has_explicit_files(&self) -> bool {
        self.has_start_with_evidence(StartEvidence::User)
            || self.has_start_with_evidence(StartEvidence::Dotenv)
    }
}

/// Loads the project that `spec` describes, and interpolates its values with `variables`.
pub(super) fn load(
    file_cache: &mut ComposeFileCache<'_>,
    options: &Options,
    view: ProjectView,
    spec: &ProjectSpec,
    variables: &ProjectVariables,
) -> LoadedProject {
    let mut loader = create_loader(file_cache, options, view, spec, variables);
    let merged = loader.merge_files(&spec.files, MAIN_SCOPE);
    let ProjectServices { mut services, without_load_balancer } =
        read_services(&mut loader, &merged, options);

    let mut undeclared_uses = consistency::find_undeclared_uses(&merged, &services);
    // Loaded projects may be kept until all folders are read.
    undeclared_uses.shrink_to_fit();
    let services_with_image = names_of_services_with_image(&services);

    services.retain(|resolved| loader.is_enabled(&resolved.service.profiles));
    let has_active_profiles = loader.active_profiles.is_some();
    consistency::check(&services, has_active_profiles, &mut loader.problems);
    resources::check_all(&mut loader, &merged);

    let mut project = assemble_project(&mut loader, &merged, spec, variables, services);
    let selected_profiles = profiles::selected_profiles(&loader);
    profiles::mark_template_services(&loader, &selected_profiles, &mut project.services);

    LoadedProject {
        is_partly_read: project.problems.iter().any(may_hide_declarations),
        project,
        starts: ComposeStarts {
            selected_profiles,
            services_without_load_balancer: without_load_balancer,
            ..ComposeStarts::default()
        },
        undeclared_uses,
        declared: consistency::declared_resources(&merged),
        services_with_image,
        referenced_files: loader.referenced_files,
        extended_services: loader.extended_services,
    }
}

/// Creates a loader that knows the project's name, its active profiles, and the problems found so far.
fn create_loader<'r, 'a>(
    file_cache: &'r mut ComposeFileCache<'a>,
    options: &Options,
    view: ProjectView,
    spec: &ProjectSpec,
    project_variables: &ProjectVariables,
) -> ProjectLoader<'r, 'a> {
    let mut problems = initial_problems(spec, project_variables);
    let mut variables = ComposeVariables::inside(Rc::clone(&project_variables.variables));
    let folder = path::join(&options.working_directory, &spec.folder);
    set_project_name(file_cache, view, spec, &folder, &mut variables, &mut problems);

    let mut loader = ProjectLoader::new(file_cache, view, spec.folder.clone(), variables);
    loader.problems = problems;
    loader.has_raw_env_files = spec.has_raw_env_files;
    if spec.is_for_host {
        loader.host_env_files.extend(spec.env_files.iter().cloned());
    }
    loader.active_profiles = profiles::active_profiles(&loader, options, spec);
    loader
}

/// Returns a problem for each unreadable compose file, followed by the problems in the env files.
fn initial_problems(spec: &ProjectSpec, variables: &ProjectVariables) -> ComposeProblems {
    let mut problems = variables.problems.clone();
    let unreadable_files = spec.unreadable_files.iter().cloned();
    let to_problem = |(path, reason)| ComposeProblem::Unreadable { referenced_at: None, path, reason };
    problems.list.splice(0..0, unreadable_files.map(to_problem));
    problems
}

/// The services of a project, including those that their profiles disable.
struct ProjectServices {
    services: Vec<ServiceWithReferences>,
    /// The names of the Swarm services that may have no virtual IP address, as with `endpoint_mode: dnsrr`.
    without_load_balancer: Vec<String>,
}

fn read_services(
    loader: &mut ProjectLoader<'_, '_>,
    merged: &MergedFiles,
    options: &Options,
) -> ProjectServices {
    let mut services = Vec::with_capacity(merged.services.slot_count());
    let mut without_load_balancer = Vec::new();
    for (name, raw) in merged.services.iter() {
        let Some(mut resolved) = service::read(loader, merged, name, raw) else { continue };

        let other_options = if options.run.keeps_other_options {
            other_options::read_all(loader, merged, raw, &resolved)
        } else {
            other_options::read_for_rules(loader, raw, &resolved.service)
        };
        resolved.service.other_options.extend(other_options);

        if resolved.service.swarm_only_setting.is_some() && !service::has_load_balancer(loader, raw) {
            without_load_balancer.push(resolved.service.name.to_string());
        }
        services.push(resolved);
    }
    ProjectServices { services, without_load_balancer }
}

fn names_of_services_with_image(services: &[ServiceWithReferences]) -> Vec<String> {
    services
        .iter()
        .map(|resolved| &resolved.service)
        .filter(|service| service.image.is_some() || service.build.is_some())
        .map(|service| service.name.as_str().to_owned())
        .collect()
}

/// Reads the top-level networks and volumes, and puts the project together. Takes the problems out of `loader`.
fn assemble_project(
    loader: &mut ProjectLoader<'_, '_>,
    merged: &MergedFiles,
    spec: &ProjectSpec,
    variables: &ProjectVariables,
    services: Vec<ServiceWithReferences>,
) -> ComposeProject {
    let mut services: Vec<_> = services.into_iter().map(|resolved| resolved.service).collect();
    services.shrink_to_fit();

    let scope = loader.scope(MAIN_SCOPE);
    let name = scope.variables.known_value(PROJECT_NAME_VARIABLE).map(str::to_owned);
    let unknown_name = match scope.variables.lookup(PROJECT_NAME_VARIABLE) {
        VariableValue::Set(text) if name.is_none() => Some(text.clone()),
        _ => None,
    };

    ComposeProject {
        name,
        unknown_name,
        folder: spec.folder.clone(),
        start_folder: spec.start_folder.clone(),
        files: spec.files.clone(),
        env_files: variables.files.clone(),
        services,
        networks: network::read_top_level_networks(loader, merged),
        volumes: volumes::read_declared(loader, merged),
        is_fragment: false,
        problems: std::mem::take(&mut loader.problems.list),
    }
}

/// Returns `true` if `problem` means that some input was not read which may declare a service, network or volume.
fn may_hide_declarations(problem: &ComposeProblem) -> bool {
    match problem {
        // An env file only has variables.
        ComposeProblem::MissingReference { referring_key, .. } => *referring_key != "env_file",
        ComposeProblem::UnreadInput(gap) => !gap.only_hides_variables(),
        ComposeProblem::Syntax { .. }
        | ComposeProblem::NotUtf8 { .. }
        | ComposeProblem::Unreadable { .. } => true,
        _ => false,
    }
}
