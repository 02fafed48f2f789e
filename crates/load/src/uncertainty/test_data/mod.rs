//! Finds test fixtures: files in a folder for test data that nothing starts or applies.

mod folder;
mod starters;

use crate::shared::prelude::*;
use folder::DataFile;
use starters::StartedPaths;

/// `roots` are normalised. A file that the user has `named` is never test data.
pub(crate) fn find(
    reader: &Reader<'_>,
    model: &Model,
    roots: &[String],
    named: &HashSet<FileId>,
) -> HashSet<FileId> {
    let roots: HashSet<&str> = roots.iter().map(String::as_str).collect();
    let sources = &reader.sources;
    let written = sources.ids().filter(|id| !named.contains(id) && sources.file(*id).rendering().is_none());
    let mut data: HashMap<FileId, DataFile<'_>> =
        written.filter_map(|id| Some((id, DataFile::new(sources.name(id), &roots)?))).collect();
    // Without source code, there is no test that could read them.
    if data.is_empty() || reader.files.listed(&by_name::is_code).is_empty() {
        return HashSet::default();
    }

    let started = StartedPaths::find(reader);
    data.retain(|_, file| !started.includes(file));
    remove_deployed(&mut data, model, sources);
    data.into_keys().collect()
}

/// Is a folder for such data between `file` and the nearest of the `roots`, which are normalised?
pub fn is_in_data_folder(file: &str, roots: &[String]) -> bool {
    DataFile::new(file, &roots.iter().map(String::as_str).collect()).is_some()
}

/// Removes all that a real deployment is made of or mounts. One is real if a script starts it, or if it has other files, too.
fn remove_deployed(data: &mut HashMap<FileId, DataFile<'_>>, model: &Model, sources: &Sources) {
    let written = |file: &FileId| sources.template_of(*file);
    let starts = model.scripts.iter().flat_map(|script| &script.starts);
    let started: HashSet<_> = starts.map(|start| start.deployment).collect();

    let (mut used, mut mounted) = (HashSet::default(), HashSet::default());
    for (at, deployment) in model.deployments.entries() {
        if !started.contains(&at) && deployment.files.iter().all(|file| data.contains_key(&written(file))) {
            continue;
        }
        used.extend(deployment.files.iter().chain(&deployment.env_files).map(written));
        for process in &deployment.processes {
            used.extend(process.environment.iter().map(|variable| variable.name.span().file));
            mounted.extend(process.mounts.iter().filter_map(host_path));
        }
    }
    data.retain(|id, file| !used.contains(id) && !file.places().any(|place| mounted.contains(place)));
}

fn host_path(mount: &Mount) -> Option<&str> {
    let MountSource::Bind(_, Some(found)) = &mount.source else { return None };
    Some(found.trim_end_matches('/'))
}
