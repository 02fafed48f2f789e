//! Decides whether an item that a project lacks is really missing, or whether the project is a fragment that another file completes.

use std::collections::BTreeMap;
use std::ops::Bound;

use super::providers::{amends_services, provided_items};
use crate::by_name::COMPOSE_FILES;
use crate::compose::consistency::{UndeclaredItem, UndeclaredUse};
use crate::compose::finder::ProjectFinder;
use crate::compose::includer::{IncluderLookup, Includers};
use crate::compose::load::LoadedProject;
use crate::compose::problem::ComposeProblem;
use crate::compose::recognise::OVERRIDE_FILES;
use crate::gap::{GapCause, InputGap};
use crate::hash::{HashMap, HashSet};
use crate::source::{ReadError, Sources, path};

impl ProjectFinder<'_> {
    /// Marks each project as a fragment if another file may provide something that it lacks. Only the uses of items that no file can
    /// provide are kept, to be reported.
    pub(in crate::compose) fn mark_fragments(
        &mut self,
        mut projects: Vec<LoadedProject>,
    ) -> Vec<LoadedProject> {
        if projects.iter().all(|project| project.undeclared_uses.is_empty() || project.has_explicit_files()) {
            return projects;
        }
        self.skip_unused_overrides(&mut projects);

        let mut search = ItemSearch {
            sources: self.file_cache.sources,
            providers: locate_providers(&projects),
            includers: Includers::new(self.files),
        };
        let mut availabilities = Vec::new();
        for project in &projects {
            availabilities.push(Vec::from_iter(
                project.undeclared_uses.iter().map(|undeclared| search.availability(project, undeclared)),
            ));
        }

        for (project, availabilities) in projects.iter_mut().zip(availabilities) {
            keep_only_missing_uses(project, availabilities);
        }
        projects
    }

    /// Removes the projects that only amend services of explicitly named files. Compose does not add an override to such files.
    fn skip_unused_overrides(&mut self, projects: &mut Vec<LoadedProject>) {
        let chosen_projects = projects.iter().filter(|project| project.has_explicit_files());
        let chosen_services: HashSet<String> =
            chosen_projects.flat_map(|project| project.services_with_image.iter().cloned()).collect();

        projects.retain(|loaded| {
            if loaded.has_explicit_files() || !only_amends(loaded, &chosen_services) {
                return true;
            }
            let reason = "an override file that Compose does not read here";
            self.skipped.extend(loaded.project.files.iter().map(|file| (*file, reason.to_owned())));
            false
        });
    }
}

/// Returns `true` if the project has services, and each of them is incomplete and has one of the `service_names`.
fn only_amends(loaded: &LoadedProject, service_names: &HashSet<String>) -> bool {
    let services = &loaded.project.services;
    loaded.services_with_image.is_empty()
        && !services.is_empty()
        && services.iter().all(|service| service_names.contains(service.name.as_str()))
}

/// Whether another file can provide an item that a project lacks.
enum Availability {
    /// No file can provide the item, so Compose rejects the project.
    Missing,
    MayBeProvided,
    /// Only the file with this path could provide the item, but it is outside of what may be read.
    DependsOnUnreadFile(String),
}

/// Removes the uses whose item another file may provide, and marks the project as a fragment if there were any.
///
/// `availabilities` has an entry for each undeclared use of the project, in the same order.
fn keep_only_missing_uses(loaded: &mut LoadedProject, availabilities: Vec<Availability>) {
    let project = &mut loaded.project;
    project.is_fragment =
        availabilities.iter().any(|availability| !matches!(availability, Availability::Missing));

    let mut availabilities = availabilities.into_iter();
    loaded.undeclared_uses.retain(|undeclared| match availabilities.next() {
        Some(Availability::Missing) | None => true,
        Some(Availability::MayBeProvided) => false,
        Some(Availability::DependsOnUnreadFile(file)) => {
            project.problems.push(unread_includer_problem(undeclared, &file));
            false
        }
    });
}

fn unread_includer_problem(undeclared: &UndeclaredUse, file: &str) -> ComposeProblem {
    let reason = format!(
        "{} here, and {file}, which may include this file, was not read: {}; check its folder instead",
        undeclared.message,
        ReadError::Outside
    );
    ComposeProblem::UnreadInput(InputGap::new(
        undeclared.span,
        GapCause::UnreadIncluder(file.to_owned()),
        reason,
    ))
}

/// Looks for undeclared items in the loaded projects, and in the compose files of parent folders.
struct ItemSearch<'p> {
    sources: &'p Sources,
    providers: HashMap<UndeclaredItem, ProviderLocations<'p>>,
    includers: Includers<'p>,
}

impl ItemSearch<'_> {
    fn availability(&mut self, loaded: &LoadedProject, undeclared: &UndeclaredUse) -> Availability {
        // If the user or a `.env` names the files, Compose reads no others.
        if loaded.has_explicit_files() {
            return Availability::Missing;
        }
        if self.may_be_merged_with_provider(loaded, &undeclared.item) {
            return Availability::MayBeProvided;
        }

        let first_file = loaded.project.files.first().map_or("", |file| self.sources.name(*file));
        match self.includers.find_declaration(&undeclared.item, first_file) {
            IncluderLookup::NotDeclared => Availability::Missing,
            IncluderLookup::MayDeclare => Availability::MayBeProvided,
            IncluderLookup::Unread(file) => Availability::DependsOnUnreadFile(file),
        }
    }

    /// Returns `true` if the project may be started together with a file that provides `item`.
    fn may_be_merged_with_provider(&self, loaded: &LoadedProject, item: &UndeclaredItem) -> bool {
        // An override, or a fragment that has to be named with `-f`, may be used with a file outside the repository.
        let has_default_name = self.has_file_named(loaded, &COMPOSE_FILES);
        let is_override = self.has_file_named(loaded, &OVERRIDE_FILES) || amends_services(loaded);
        if is_override || (!has_default_name && item.implies_fragment()) {
            return true;
        }

        let Some(locations) = self.providers.get(item) else { return false };
        // A project is listed as the provider of its own service if that service is, for example, disabled by its profiles.
        let provides_item_itself =
            matches!(item, UndeclaredItem::Service(name) if loaded.services_with_image.contains(name));
        let own_count = usize::from(provides_item_itself);

        let folder = &loaded.project.folder;
        let has_provider_in_same_folder =
            locations.count_by_folder.get(folder.as_str()).is_some_and(|count| *count > own_count);
        // A file without a default name is always started with `-f`, so it may be combined with a file in any folder.
        let may_use_provider_anywhere = !has_default_name && locations.count_by_folder.len() > own_count;

        locations.has_provider_without_services
            || has_provider_in_same_folder
            || may_use_provider_anywhere
            || locations.has_provider_above_or_below(folder)
    }

    fn has_file_named(&self, loaded: &LoadedProject, file_names: &[&str]) -> bool {
        loaded
            .project
            .files
            .iter()
            .any(|file| file_names.contains(&path::file_name(self.sources.name(*file))))
    }
}

/// Where the projects that provide one item are.
#[derive(Default)]
struct ProviderLocations<'p> {
    count_by_folder: BTreeMap<&'p str, usize>,
    /// Whether one of the providers has no services, and so only exists to be shared.
    has_provider_without_services: bool,
}

impl ProviderLocations<'_> {
    fn has_provider_above_or_below(&self, folder: &str) -> bool {
        if path::upwards(folder).any(|above| above != folder && self.count_by_folder.contains_key(above)) {
            return true;
        }

        // The subfolders of a folder sort after it.
        let prefix = path::child(folder, "");
        let mut later_folders =
            self.count_by_folder.range::<str, _>((Bound::Excluded(folder), Bound::Unbounded));
        later_folders.any(|(later, _)| later.starts_with(&prefix))
    }
}

/// Returns the locations of the providers of each item that some project lacks.
fn locate_providers(projects: &[LoadedProject]) -> HashMap<UndeclaredItem, ProviderLocations<'_>> {
    let lacked_items: HashSet<&UndeclaredItem> = projects
        .iter()
        .flat_map(|loaded| &loaded.undeclared_uses)
        .map(|undeclared| &undeclared.item)
        .collect();

    let mut providers: HashMap<UndeclaredItem, ProviderLocations<'_>> = HashMap::default();
    for loaded in projects {
        for item in provided_items(loaded).filter(|item| lacked_items.contains(item)) {
            let locations = providers.entry(item).or_default();
            *locations.count_by_folder.entry(&loaded.project.folder).or_default() += 1;
            locations.has_provider_without_services |= loaded.project.services.is_empty();
        }
    }
    providers
}
