//! Finds the files that deployments include or mount but that do not exist, and the existing files that may have been meant.

use super::inspector::MissingFileInspector;
use crate::shared::prelude::*;
use kraftlint_model::MissingFileFacts;
use kraftlint_reading::compose::{self, ComposeProblem};
use kraftlint_reading::container::MountKind;

/// How many folders above a project are tried as the base of a missing relative path.
const MAX_PARENT_FOLDERS: usize = 2;

/// Returns the facts about each missing file, by its path.
pub(super) fn find(reader: &mut Reader<'_>, model: &Model) -> HashMap<String, MissingFileFacts> {
    let files = reader.files;
    let inspector = MissingFileInspector {
        files,
        created_by_scripts: &model.scripts.created,
        root: reader.names.root,
        working_directory: reader.options.compose.working_directory.as_str(),
    };

    let mut missing = HashMap::default();
    for deployment in &model.deployments {
        for problem in &deployment.problems {
            let ComposeProblem::MissingReference { path, .. } = problem else { continue };
            missing.entry(path.clone()).or_insert_with(|| {
                let resolves_from = resolve_from_parent_folder(files, &deployment.folder, path);
                let is_started_from_that_folder = resolves_from
                    .as_ref()
                    .is_some_and(|(folder, _)| sets_project_directory(reader, model, folder));
                MissingFileFacts { resolves_from, is_started_from_that_folder, ..inspector.inspect(path) }
            });
        }
    }

    for source in missing_node_configuration(files, model) {
        missing.entry(source.to_owned()).or_insert_with(|| inspector.inspect(source));
    }
    for source in missing_program_files(files, model) {
        missing.entry(source.to_owned()).or_insert_with(|| inspector.inspect(source));
    }
    for source in missing_mounted_files(files, model) {
        if let Some(namesake) = only_file_with_same_name(files, source) {
            let facts = missing.entry(source.to_owned()).or_insert_with(|| inspector.inspect(source));
            facts.namesake = Some(namesake);
        }
    }
    missing
}

/// Returns the folder above `project_folder` from which the missing relative path leads to a file, and the correct path to that file.
///
/// People often write paths relative to the folder in which they run Compose, but Compose resolves them from the compose file.
fn resolve_from_parent_folder(
    files: &dyn Files,
    project_folder: &str,
    missing: &str,
) -> Option<(String, String)> {
    let relative = missing.strip_prefix(project_folder)?.strip_prefix('/')?;
    let mut parents = path::upwards(project_folder).enumerate().skip(1).take(MAX_PARENT_FOLDERS);
    let (levels, parent) =
        parents.find(|(_, folder)| files.kind(&path::join(folder, relative)) == Kind::File)?;

    let correct_path = match path::join(parent, relative).strip_prefix(&format!("{project_folder}/")) {
        Some(below_project) => below_project.to_owned(),
        None => format!("{}{relative}", "../".repeat(levels)),
    };
    Some((parent.to_owned(), correct_path))
}

/// Returns `true` if the README of `folder`, or a script below it, runs Compose with `--project-directory`.
fn sets_project_directory(reader: &mut Reader<'_>, model: &Model, folder: &str) -> bool {
    let readme = reader.read_text(&path::child(folder, "README.md"));
    let scripts = model.scripts.files().filter(|file| path::is_below(reader.sources.name(*file), folder));
    scripts
        .map(|file| reader.code(file))
        .chain(readme)
        .any(|text| compose::sets_project_directory(text.as_str()))
}

/// Returns the missing configuration files that nodes mount. Keys and similar files are left out, because they are generated on the host.
fn missing_node_configuration<'m>(files: &dyn Files, model: &'m Model) -> Vec<&'m str> {
    let mut missing = Vec::new();
    let processes = model.nodes.iter().filter_map(|node| model.process_of(node));
    for mount in processes.flat_map(|process| &process.mounts) {
        let Some(source) = mount.source_in_project() else { continue };
        let is_handwritten = mount.kind == MountKind::Config
            || ends_with_any(mount.target.as_str(), &by_name::HANDWRITTEN_EXTENSIONS);
        if is_handwritten && files.kind(source) == Kind::Missing {
            missing.push(source);
        }
    }
    missing
}

/// Returns the missing files that the programs next to the brokers mount as their configuration, or as a script that they run.
fn missing_program_files<'m>(files: &dyn Files, model: &'m Model) -> Vec<&'m str> {
    let mut missing = Vec::new();
    for (process_ref, process) in model.kafka_programs_with_mounts() {
        let program = model.neighbour_of(process_ref).map(|neighbour| neighbour.program);
        for mount in &process.mounts {
            let Some(source) = mount.source_in_project() else { continue };
            let target = mount.target.as_str();
            let is_run = by_name::has_sh_extension(target) && process.actions().mentions(target);
            let is_needed = is_run || program.is_some_and(|program| program.config_paths.contains(&target));
            if is_needed && files.kind(source) == Kind::Missing {
                missing.push(source);
            }
        }
    }
    missing
}

/// Returns the missing paths that nodes and clients mount and that have an extension, such as `mysql-connector.jar`.
///
/// A missing path without an extension is probably a folder that Docker is meant to create.
fn missing_mounted_files<'m>(files: &dyn Files, model: &'m Model) -> HashSet<&'m str> {
    let node_processes = model.nodes.iter().filter_map(|node| node.process);
    let client_processes = model.clients.iter().filter_map(|client| client.process);
    node_processes
        .chain(client_processes)
        .filter_map(|process_ref| model.process(process_ref))
        .flat_map(|process| &process.mounts)
        .filter_map(Mount::source_in_project)
        .filter(|source| path::file_name(source).trim_start_matches('.').contains('.'))
        .filter(|source| files.kind(source) == Kind::Missing)
        .collect()
}

/// Returns the file with the same name as `missing`, if there is exactly one outside of tests, examples and libraries.
fn only_file_with_same_name(files: &dyn Files, missing: &str) -> Option<String> {
    let mut same_name = files.listed(&|name| name == path::file_name(missing));
    // Many programs have an `entrypoint.sh`, so another one is no sign that the file was moved.
    same_name.retain(|file| path::file_name(file) != "entrypoint.sh");
    same_name.retain(|file| by_name::belongs_to_program(file, path::common_folder(file, missing)));

    if same_name.len() == 1 { same_name.pop() } else { None }
}
