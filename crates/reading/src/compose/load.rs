//! One project: its variables, its files, its services.

use std::rc::Rc;

use super::consistency::{self, UndeclaredItem, UndeclaredUse};
use super::file_cache::ComposeFileCache;
use super::options::{Options, ProjectSpec, ProjectView};
use super::problem::{ComposeProblem, ComposeProblems};
use super::project::{ComposeProject, ComposeService};
use super::project_env_files::ProjectVariables;
use super::project_loader::ProjectLoader;
use super::start::{ComposeStarts, StartEvidence};
use super::values::InterpolatedFile;
use super::variables::ComposeVariables;
use super::{other_options, resources, service, volumes};
use crate::hash::HashSet;
use crate::interpolate::VariableValue;
use crate::source::{FileContent, FileId, Span, path};
use crate::text::Text;
use crate::yaml::ScalarType;

/// A project, and what is needed to decide whether it is complete.
pub(super) struct LoadedProject {
    pub(super) project: ComposeProject,
    pub(super) starts: ComposeStarts,
    pub(super) lacks: Vec<UndeclaredUse>,
    /// Part of it could not be read, so what it seems to lack may exist.
    pub(super) partly_seen: bool,
    /// What it declares at the top level, while others may still be joined with it.
    pub(super) declared: Vec<UndeclaredItem>,
    /// The services that have an image or are built.
    pub(super) complete: Vec<String>,
    /// Files that its `include`s and `extends` name.
    pub(super) referred: Vec<(FileId, bool)>,
    /// Services that others in this project extend: the file and name of each.
    pub(super) bases: HashSet<(FileId, String)>,
}

impl LoadedProject {
    pub(super) fn has_basis(&self, basis: StartEvidence) -> bool {
        self.starts.all.iter().any(|start| start.basis == basis)
    }

    /// The files that its `include`s name.
    pub(super) fn included(&self) -> impl Iterator<Item = FileId> {
        let others =
            self.referred.iter().filter(|(file, is_whole)| *is_whole && !self.project.files.contains(file));
        others.map(|(file, _)| *file)
    }

    /// Has the user or a `.env` named its files?
    pub(super) fn is_chosen(&self) -> bool {
        self.has_basis(StartEvidence::User) || self.has_basis(StartEvidence::Dotenv)
    }
}

/// Reads a project with these variables.
pub(super) fn load(
    store: &mut ComposeFileCache<'_>,
    options: &Options,
    view: ProjectView,
    spec: &ProjectSpec,
    given: &ProjectVariables,
) -> LoadedProject {
    let mut problems = given.problems.clone();
    let unreadable = spec.unreadable.iter().cloned();
    let unreadable =
        unreadable.map(|(path, reason)| ComposeProblem::Unreadable { asked: None, path, reason });
    problems.list.splice(0..0, unreadable);

    let mut variables = ComposeVariables::inside(Rc::clone(&given.variables));
    let folder = path::join(&options.working_directory, &spec.folder);
    project_name(store, view, spec, &folder, &mut variables, &mut problems);
    let mut state = ProjectLoader::new(store, view, spec.folder.clone(), variables);
    state.problems = problems;
    state.has_raw_env_files = spec.has_raw_env_files;
    if spec.is_for_host {
        state.of_host.extend(spec.env_files.iter().cloned());
    }
    state.active = active_profiles(&state, options, spec);

    let model = state.model(&spec.files, 0);
    let mut without_load_balancer = Vec::new();
    let mut services = Vec::with_capacity(model.services.places());
    for (name, raw) in model.services.iter() {
        let Some(mut read) = service::read(&mut state, &model, name, raw) else { continue };
        let others = if options.run.keeps_other_options {
            other_options::read(&mut state, &model, raw, &read)
        } else {
            other_options::for_rules(&mut state, raw, &read)
        };
        read.service.other_options.extend(others);
        if read.service.swarm.is_some() && !service::has_load_balancer(&mut state, raw) {
            without_load_balancer.push(read.service.name.to_string());
        }
        services.push(read);
    }

    let mut lacks = consistency::lacks(&model, &services);
    // They may be kept until all folders are read.
    lacks.shrink_to_fit();
    let complete = services.iter().filter(|r| r.service.image.is_some() || r.service.build.is_some());
    let complete = complete.map(|r| r.service.name.as_str().to_owned()).collect();
    services.retain(|r| state.is_on(&r.service.profiles));
    let named_profiles = state.active.is_some();
    consistency::check(&services, named_profiles, &mut state.problems);
    resources::check_all(&mut state, &model);

    let networks = resources::networks(&mut state, &model);
    let volumes = volumes::declared(&mut state, &model);
    let name = state.scope(0).variables.known(NAME).map(str::to_owned);
    let unknown_name = match state.scope(0).variables.lookup(NAME) {
        VariableValue::Set(text) if name.is_none() => Some(text.clone()),
        _ => None,
    };
    let partly_seen = state.problems.list.iter().any(may_hide_declarations);

    let mut services: Vec<_> = services.into_iter().map(|r| r.service).collect();
    services.shrink_to_fit();
    let selected_profiles = selected_profiles(&state);
    templates(&state, &selected_profiles, &mut services);
    let project = ComposeProject {
        name,
        unknown_name,
        folder: spec.folder.clone(),
        home: spec.home.clone(),
        files: spec.files.clone(),
        env_files: given.files.clone(),
        services,
        networks,
        volumes,
        fragment: false,
        problems: std::mem::take(&mut state.problems.list),
    };
    let declared = consistency::declared(&model);
    LoadedProject {
        project,
        starts: ComposeStarts { selected_profiles, without_load_balancer, ..ComposeStarts::default() },
        lacks,
        partly_seen,
        declared,
        complete,
        referred: state.referred,
        bases: state.bases,
    }
}

/// An env file declares no service, network or volume.
fn may_hide_declarations(problem: &ComposeProblem) -> bool {
    match problem {
        ComposeProblem::MissingReference { what, .. } => *what != "env_file",
        ComposeProblem::NotSeen(gap) => !gap.only_hides_variables(),
        ComposeProblem::Syntax { .. }
        | ComposeProblem::NotUtf8 { .. }
        | ComposeProblem::Unreadable { .. } => true,
        _ => false,
    }
}

/// Those that the user has chosen, or else those of `COMPOSE_PROFILES`.
fn selected_profiles(state: &ProjectLoader<'_, '_>) -> Vec<String> {
    if let Some(active) = &state.active {
        return active.clone();
    }
    let scope = state.scope(0);
    let list = scope.variables.known("COMPOSE_PROFILES").unwrap_or("");
    list.split_terminator(',').map(|profile| profile.trim().to_owned()).collect()
}

/// Marks services that others extend and that are never started themselves: no selected profile enables them,
/// or their number of replicas is 0.
fn templates(state: &ProjectLoader<'_, '_>, selected: &[String], services: &mut [ComposeService]) {
    if state.bases.is_empty() {
        return;
    }
    let is_base = |s: &ComposeService| state.bases.contains(&(s.file, s.name.as_str().to_owned()));
    let others = services.iter().filter(|s| !is_base(s)).flat_map(|s| &s.profiles);
    let of_others: HashSet<String> = others.map(|p| p.as_str().to_owned()).collect();
    let is_on = |own: &str| of_others.contains(own) || selected.iter().any(|on| on == "*" || on == own);
    for service in services {
        let is_used = service.profiles.iter().any(|own| is_on(own.as_str()));
        let is_off = state.active.is_none() && !service.profiles.is_empty() && !is_used;
        let is_none = service.replicas.as_ref().is_some_and(|r| r.known() == Some("0"));
        service.template = (is_off || is_none) && is_base(service);
    }
}

/// The variable that names a project.
const NAME: &str = "COMPOSE_PROJECT_NAME";

/// Does this env file give that variable a value?
pub fn names_project(env_file: &FileContent) -> bool {
    let mut assignments = env_file.body().lines().filter_map(|line| line.split_once(['=', ':']));
    assignments.any(|(name, value)| {
        name.trim().trim_start_matches("export ") == NAME && !value.trim_matches([' ', '"', '\'']).is_empty()
    })
}

/// Sets `COMPOSE_PROJECT_NAME`, as Compose does for every project: to `name:`, or to the cleaned name of
/// `folder`.
fn project_name(
    store: &mut ComposeFileCache<'_>,
    view: ProjectView,
    spec: &ProjectSpec,
    folder: &str,
    variables: &mut ComposeVariables,
    problems: &mut ComposeProblems,
) {
    if let (Some(name), Some(first)) = (&spec.name, spec.files.first()) {
        variables.set(NAME, Text::decoded(name.clone(), Span::new(*first, 0..0)));
        return;
    }
    match variables.lookup(NAME) {
        VariableValue::Unset => {}
        VariableValue::Set(name) if name.as_str().is_empty() => {}
        VariableValue::Set(name) => {
            // Unlike `name:`, it is not cleaned.
            if let Some(known) = name.known().filter(|known| name_from_folder(known) != **known) {
                let message = format!("`{known}` is not a valid project name");
                problems.refuse(name.span(), None, message);
            }
            return;
        }
        VariableValue::Unknown => return,
    }
    let Some(first) = spec.files.first() else { return };
    let start = Span::new(*first, 0..0);
    let mut found: Option<Text> = None;
    // A name without any valid character is ignored, unless a first document has a `name` (`cli/options.go`,
    // `prepare`).
    let mut is_named = false;
    for file in &spec.files {
        let parsed = store.yaml(*file);
        for (i, root) in parsed.tree.documents().iter().enumerate() {
            // Compose reads it before it applies tags.
            let removed = parsed.removed(*root).find(|(key, _)| parsed.tree.str(*key) == Some("name"));
            let own = parsed.tree.get(*root, "name").map(|e| e.value);
            let own = own.filter(|n| parsed.tree.plain(*n) != Some(ScalarType::Null));
            let Some(name) = own.or(removed.map(|r| r.1)) else { continue };
            is_named |= i == 0 && parsed.tree.str(name).is_some_and(|n| !n.is_empty());
            if parsed.tree.str(name).is_some_and(|n| !n.is_empty()) {
                found = parsed.tree.text(name);
                if found.as_ref().is_some_and(|t| t.as_str().contains('$')) {
                    let scope = super::values::InterpolationScope {
                        folder: spec.folder.clone(),
                        variables: Rc::new(std::mem::take(variables)),
                    };
                    let values = InterpolatedFile { file: Rc::clone(&parsed), scope: Rc::new(scope), view };
                    found = values.string(name);
                    // Takes the variables back, as nothing else uses them.
                    if let Ok(scope) = Rc::try_unwrap(values.scope)
                        && let Ok(back) = Rc::try_unwrap(scope.variables)
                    {
                        *variables = back;
                    }
                }
            }
        }
    }
    let found = found.filter(|text| is_named || !name_from_folder(text.as_str()).is_empty());
    let text = match &found {
        Some(text) if text.slice().has_hole() => Text::hole(text.place()),
        Some(text) => match name_from_folder(text.as_str()) {
            name if name == text.as_str() => text.clone(),
            name => Text::decoded(name, text.place()),
        },
        None => match path::file_name(folder) {
            // The name of the working directory is not given.
            "" | "." | ".." => Text::hole(start),
            folder => Text::decoded(name_from_folder(folder), start),
        },
    };
    if text.as_str().is_empty() {
        match &found {
            Some(name) => problems.refuse(
                name.place(),
                None,
                "`name` has no character that is allowed in a project name",
            ),
            // `-p` or COMPOSE_PROJECT_NAME may set it, so this is not necessarily a mistake.
            None if view == ProjectView::Rules => {}
            None => {
                let message = "there is no `name`, and the folder's name has no character that is allowed in a project name";
                problems.refuse(start, None, message);
            }
        }
    }
    variables.set(NAME, text);
}

/// The project name that Compose derives from a folder's name (compose-go `loader/loader.go`,
/// `NormalizeProjectName`).
pub fn name_from_folder(name: &str) -> String {
    let lower = name.to_lowercase();
    let kept: String = lower.chars().filter(|c| matches!(c, 'a'..='z' | '0'..='9' | '_' | '-')).collect();
    kept.trim_start_matches(['_', '-']).to_owned()
}

/// The selected profiles; `None` if the user selects none, in which case services of all profiles are read.
/// Profiles that a `.env` selects only show how this machine starts the project, so the other services are
/// still checked.
fn active_profiles(
    state: &ProjectLoader<'_, '_>,
    options: &Options,
    spec: &ProjectSpec,
) -> Option<Vec<String>> {
    if let Some(named) = [&spec.profiles, &options.profiles].into_iter().find(|p| !p.is_empty()) {
        return Some(named.clone());
    }
    let scope = state.scope(0);
    let is_given = options.env.iter().any(|(name, _)| name == "COMPOSE_PROFILES");
    let list = scope.variables.known("COMPOSE_PROFILES").unwrap_or("");
    if state.view == ProjectView::Rules && (!is_given || list.split(',').all(|p| p.trim().is_empty())) {
        return None;
    }
    // For Compose, the empty string names an empty profile (`cli/options.go`, `WithDefaultProfiles`).
    Some(list.split(',').map(|p| p.trim().to_owned()).collect())
}
