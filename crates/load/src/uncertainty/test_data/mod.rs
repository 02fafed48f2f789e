//! Finds test fixtures: files in a folder for test data that nothing starts or applies.

mod folder;
mod starters;

use crate::shared::prelude::*;
use folder::DataFile;
use starters::StartedPaths;

/// Returns the open files that are test fixtures. A file that the user has named is never a fixture.
///
/// `roots` are the normalised paths that are being checked.
pub(crate) fn find(
    reader: &Reader<'_>,
    model: &Model,
    roots: &[String],
    named_by_user: &HashSet<FileId>,
) -> HashSet<FileId> {
    let roots: HashSet<&str> = roots.iter().map(String::as_str).collect();
    let sources = &reader.sources;
    let mut fixtures: HashMap<FileId, DataFile<'_>> = sources
        .ids()
        .filter(|id| !named_by_user.contains(id) && sources.file(*id).rendering().is_none())
        .filter_map(|id| Some((id, DataFile::new(sources.name(id), &roots)?)))
        .collect();

    // Without source code, there is no test that could read a fixture.
    if fixtures.is_empty() || reader.files.listed(&by_name::is_supported_source_code).is_empty() {
        return HashSet::default();
    }

    let started = StartedPaths::find(reader);
    fixtures.retain(|_, file| !started.includes(file));
    remove_deployed(&mut fixtures, model, sources);
    fixtures.into_keys().collect()
}

/// Returns `true` if there is a folder for test data between `file` and the nearest of the normalised `roots`.
pub fn is_in_data_folder(file: &str, roots: &[String]) -> bool {
    DataFile::new(file, &roots.iter().map(String::as_str).collect()).is_some()
}

/// Removes the files that a real deployment consists of or mounts from `fixtures`.
///
/// A deployment is real if a script starts it, or if one of its files is not a fixture.
fn remove_deployed(fixtures: &mut HashMap<FileId, DataFile<'_>>, model: &Model, sources: &Sources) {
    let written_file = |file: &FileId| sources.template_of(*file);
    let starts = model.scripts.iter().flat_map(|script| &script.starts);
    let started_deployments: HashSet<_> = starts.map(|start| start.deployment).collect();

    let mut used_files = HashSet::default();
    let mut mounted_paths = HashSet::default();
    for (deployment_ref, deployment) in model.deployments.entries() {
        let is_real = started_deployments.contains(&deployment_ref)
            || deployment.files.iter().any(|file| !fixtures.contains_key(&written_file(file)));
        if !is_real {
            continue;
        }

        used_files.extend(deployment.files.iter().chain(&deployment.env_files).map(written_file));
        for process in &deployment.processes {
            used_files.extend(process.environment.iter().map(|variable| variable.name.span().file));
            mounted_paths.extend(process.mounts.iter().filter_map(host_path));
        }
    }

    fixtures.retain(|id, file| {
        !used_files.contains(id) && !file.paths_up_to_data_folder().any(|path| mounted_paths.contains(path))
    });
}

/// Returns the source of a bind mount, without a trailing slash.
fn host_path(mount: &Mount) -> Option<&str> {
    let MountSource::Bind(_, Some(source)) = &mount.source else { return None };
    Some(source.trim_end_matches('/'))
}
