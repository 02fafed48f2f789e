//! Finds the env files that may belong to a host or a stage.

use super::targets::TargetEnvFile;
use crate::platform::compose::StartedProject;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;

/// Returns the env files that nothing has loaded yet, and those that give variables to a whole project rather than to a service.
///
/// Returns none if all env files are already loaded, and no project is started with an optional `--env-file`.
pub(super) fn unassigned_env_files(reader: &Reader<'_>, projects: &[StartedProject]) -> Vec<TargetEnvFile> {
    // `listed` only sees file names. A name without a dot may be an env file because of its folder.
    let mut paths = reader.files.listed(&|name| name.contains("env") || !name.contains('.'));
    paths.retain(|path| by_name::is_env_file(path) && !by_name::is_sample(path));
    if !projects.iter().any(has_optional_env_file)
        && paths.iter().all(|path| reader.sources.find(path).is_some())
    {
        return Vec::new();
    }

    let project_files = project_variable_files(projects);
    let mut env_files = Vec::new();
    for path in paths {
        let is_wanted = match reader.sources.find(&path) {
            Some(file) => project_files.contains(&file),
            None => !reader.files.is_ignored(&path),
        };
        if is_wanted && let Ok(content) = reader.content(&path) {
            env_files.push(TargetEnvFile { path, variables: variable_names(content.bytes()) });
        }
    }
    env_files
}

/// Returns `true` if `project` is started with an `--env-file`, but does not depend on it.
fn has_optional_env_file(project: &StartedProject) -> bool {
    !project.starts.needs_env_files && project.starts.all.iter().any(|start| !start.env_files.is_empty())
}

/// Returns the files from which `projects` get variables: their env files, and the files that set variables for their commands.
fn project_variable_files(projects: &[StartedProject]) -> HashSet<FileId> {
    let mut files = HashSet::default();
    for StartedProject { project, starts, .. } in projects {
        files.extend(&project.env_files);
        files.extend(starts.all.iter().flat_map(|start| &start.variables).map(|(name, _)| name.file()));
    }
    files
}

fn variable_names(env_file: &[u8]) -> Vec<String> {
    kafka_signs::lines(env_file)
        .filter_map(|line| line.key_and_value())
        .map(|(name, _)| name.trim_start_matches("export ").to_owned())
        .collect()
}
