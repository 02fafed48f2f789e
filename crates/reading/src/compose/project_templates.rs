//! Finds the services that only exist for other projects to extend, such as those in a `common.yml` that is never started.

use super::load::LoadedProject;
use super::project::ComposeService;
use super::recognise::is_default_file;
use crate::by_name::COMPOSE_FILES;
use crate::hash::HashSet;
use crate::source::{FileId, Sources, path};

/// The file in which a service is defined, and its name.
type ServiceKey = (FileId, String);

/// Marks a service as a template if another project extends it, and its own file is probably never started.
///
/// A file is assumed to be started if it is among the `named_files`, or if Compose reads it by default. The latter does not apply
/// if the main projects of folders above extend all services of its project.
pub(super) fn mark_templates_across_projects(
    projects: &mut [LoadedProject],
    sources: &Sources,
    named_files: &HashSet<FileId>,
) {
    let extended: HashSet<ServiceKey> = projects.iter().flat_map(bases_in_other_files).cloned().collect();
    if extended.is_empty() {
        return;
    }
    let extended_from_above = bases_below_main_projects(projects, sources);

    for loaded in projects {
        let project = &mut loaded.project;
        let is_part_of_project_above =
            project.services.iter().all(|service| extended_from_above.contains(&service_key(service)));

        for service in &mut project.services {
            let has_default_name = is_default_file(path::file_name(sources.name(service.file)));
            let is_started =
                (has_default_name && !is_part_of_project_above) || named_files.contains(&service.file);
            if !is_started
                && project.files.contains(&service.file)
                && extended.contains(&service_key(service))
            {
                service.is_template = true;
            }
        }
    }
}

/// Returns the services that a project extends in files other than its own.
fn bases_in_other_files(loaded: &LoadedProject) -> impl Iterator<Item = &ServiceKey> {
    loaded.extended_services.iter().filter(|(file, _)| !loaded.project.files.contains(file))
}

/// Returns the services that a project with a main file such as `compose.yaml` extends in its subfolders.
fn bases_below_main_projects(projects: &[LoadedProject], sources: &Sources) -> HashSet<ServiceKey> {
    let is_main_file = |file: &FileId| COMPOSE_FILES.contains(&path::file_name(sources.name(*file)));

    let mut bases = HashSet::default();
    for loaded in projects {
        if !loaded.project.files.iter().any(is_main_file) {
            continue;
        }
        for (file, name) in bases_in_other_files(loaded) {
            let folder = path::parent(sources.name(*file));
            if folder != loaded.project.folder && path::is_below(folder, &loaded.project.folder) {
                bases.insert((*file, name.clone()));
            }
        }
    }
    bases
}

fn service_key(service: &ComposeService) -> ServiceKey {
    (service.file, service.name.as_str().to_owned())
}
