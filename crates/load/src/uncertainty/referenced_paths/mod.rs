//! Checks which of the paths that deployments mount or include exist, lists the files in mounted folders, and opens the READMEs
//! that may explain a missing folder.

mod inspector;
mod missing_files;

use crate::shared::prelude::*;
use kraftlint_knowledge::image::Family;
use kraftlint_knowledge::image::scripts::start_scripts_path;
use kraftlint_knowledge::neighbour::connect;
use kraftlint_model::ReferencedPaths;

/// The variables whose values may name a Java agent or a key store.
const VARIABLES_NAMING_FILES: [&str; 4] =
    ["KAFKA_OPTS", "EXTRA_ARGS", "KAFKA_JMX_OPTS", "KAFKA_SSL_KEYSTORE_FILENAME"];

/// Returns the files and folders that deployments refer to but that are missing, and the files in mounted folders.
///
/// Also opens the README of each node that mounts a missing folder.
pub(crate) fn find(reader: &mut Reader<'_>, model: &Model) -> ReferencedPaths {
    let files = reader.files;
    let paths = ReferencedPaths {
        missing_files: missing_files::find(reader, model),
        new_folders: missing_host_folders(files, model),
        files: files_in_mounted_folders(files, model),
    };
    open_readmes(reader, model, &paths.new_folders);
    paths
}

/// Returns the host paths that nodes mount but that do not exist. Docker creates a folder for each.
///
/// For a mount over `/etc/kafka`, the subfolder that should contain the image's start scripts is checked, too.
fn missing_host_folders(files: &dyn Files, model: &Model) -> HashSet<String> {
    let mut missing = HashSet::default();
    let processes = model.nodes.iter().filter_map(|node| model.process_of(node));
    for mount in processes.flat_map(|process| &process.mounts) {
        let Some(source) = mount.source_in_project() else { continue };
        let folders = [Some(source.to_owned()), start_scripts_path(mount, source)];
        missing.extend(folders.into_iter().flatten().filter(|folder| files.kind(folder) == Kind::Missing));
    }
    missing
}

/// Returns the files in the host folders that are mounted by a program which may load a key store, a Java agent or a plugin.
fn files_in_mounted_folders(files: &dyn Files, model: &Model) -> Vec<String> {
    let nodes = model.nodes.iter().filter(|node| node_may_load_files(node));
    let neighbours = model.neighbours.iter().filter(|neighbour| neighbour_may_load_files(neighbour));
    let processes = nodes
        .filter_map(|node| node.process)
        .chain(neighbours.filter_map(|neighbour| neighbour.process))
        .filter_map(|process_ref| model.process(process_ref));

    let mut folders = Vec::new();
    for mount in processes.flat_map(|process| &process.mounts) {
        if let MountSource::Bind(_, Some(source)) = &mount.source
            && files.kind(source) == Kind::Directory
        {
            folders.push(source);
        }
    }
    if folders.is_empty() {
        return Vec::new();
    }

    let mut mounted = files.listed(&|_| true);
    mounted.retain(|file| folders.iter().any(|folder| path::is_below(file, folder)));
    mounted
}

/// Returns `true` if `node` may load a key store or a Java agent.
fn node_may_load_files(node: &Node) -> bool {
    // Bitnami's scripts look for certificates by fixed names, so no setting has their location.
    let has_bitnami_key_store =
        node.image.family() == Family::Bitnami && node.settings.get("ssl.keystore.type").is_some();

    has_bitnami_key_store
        || node.settings.get("ssl.keystore.location").is_some()
        || VARIABLES_NAMING_FILES.iter().any(|name| node.variable(name).is_some())
}

/// Returns `true` if `neighbour` has a key store or a trust store, or is a Connect worker, which loads plugins.
fn neighbour_may_load_files(neighbour: &Neighbour) -> bool {
    neighbour.settings.iter().any(|setting| setting.key().ends_with("store.location"))
        || connect::is_worker(neighbour.program)
}

/// Opens the README next to each node that mounts one of the `missing_folders`, because a command in it may prepare that folder.
fn open_readmes(reader: &mut Reader<'_>, model: &Model, missing_folders: &HashSet<String>) {
    for node in &model.nodes {
        let Some(process) = model.process_of(node) else { continue };
        if process
            .mounts
            .iter()
            .filter_map(Mount::source_in_project)
            .any(|folder| missing_folders.contains(folder))
        {
            _ = reader.open(&path::child(&node.folder, "README.md"));
        }
    }
}
