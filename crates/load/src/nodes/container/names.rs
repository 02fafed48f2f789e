//! Gives each container its name in the report, such as `host1/kafka`.

use crate::shared::prelude::*;
use kraftlint_model::DeploymentRef;
use kraftlint_model::compose::stage::Stages;

/// Hands out container names, and keeps track of those that are taken.
pub(super) struct ContainerNamer {
    /// How often each name of the form `folder/service` has been requested.
    counts: HashMap<String, usize>,
}

impl ContainerNamer {
    pub(super) fn with_capacity(capacity: usize) -> ContainerNamer {
        let mut counts = HashMap::default();
        counts.reserve(capacity);
        ContainerNamer { counts }
    }

    /// Returns `folder/service`. If that is taken, the service comes from another file in the folder, and is called `folder/file:service`.
    pub(super) fn assign_name(&mut self, paths: &NamingPaths, process: &Process) -> String {
        let file = paths.independent_files.get(&process.file).unwrap_or(&paths.first_file);
        let short_name = path::join(path::parent(file), process.name.as_str());

        let count = self.counts.entry(short_name.clone()).or_insert(0);
        *count += 1;
        if *count == 1 { short_name } else { format!("{file}:{}", process.name) }
    }
}

/// The paths of the files after which the containers of a deployment are named.
pub(super) struct NamingPaths {
    first_file: String,
    /// The files whose containers keep their names when a `docker compose` command combines them with other files.
    independent_files: HashMap<FileId, String>,
}

impl NamingPaths {
    /// Works out the paths for `deployment`. If it is a stage, they get the stage as an extra folder, as in `mq/prod/compose.yml`, and
    /// that folder is recorded in the model.
    pub(super) fn new(
        reader: &Reader<'_>,
        model: &mut Model,
        deployment_ref: DeploymentRef,
        deployment: &Deployment,
    ) -> NamingPaths {
        let Stages { by_project, starts, folders_without_stage, .. } = &mut model.compose.stages;
        let mut path_with_stage = |file: Option<&FileId>| {
            let file =
                path_below_root(reader, deployment, file.map_or("", |file| reader.sources.name(*file)));
            let Some(stage) = by_project.get(&deployment_ref) else { return file };

            let stage_folder = path::child(path::parent(&file), &stage.name).trim_end_matches('/').to_owned();
            folders_without_stage.insert(stage_folder.clone(), path::parent(&file).to_owned());
            path::child(&stage_folder, path::file_name(&file))
        };

        let independent =
            starts.get(&deployment_ref).into_iter().flat_map(|starts| &starts.independent_files);
        NamingPaths {
            first_file: path_with_stage(deployment.files.first()),
            independent_files: independent.map(|file| (*file, path_with_stage(Some(file)))).collect(),
        }
    }
}

/// Returns the path of a deployment's `file`, relative to the root.
///
/// Several deployments may use the same file, so it is treated as if it were in the folder where the deployment is started, or else in
/// a folder named after the Helm release or overlay.
fn path_below_root(reader: &Reader<'_>, deployment: &Deployment, file: &str) -> String {
    let folder = deployment.start_folder.as_deref().or(deployment.generator_name());
    let relocated = folder.map(|folder| path::child(folder, path::file_name(file)));
    reader.names.below_root(relocated.as_deref().unwrap_or(file)).to_owned()
}
