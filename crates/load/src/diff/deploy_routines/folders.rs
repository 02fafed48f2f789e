//! Decides whether the folder that an `rm -r` removes, in a container or on the host, contains a node's data directory.

use super::host_path::HostPath;
use super::nodes::AffectedNodes;
use super::variables::restore_leading_variable;
use crate::shared::prelude::*;
use kraftlint_knowledge::script::harm::removes_folder;
use kraftlint_model::storage::disks::{DataDir, Disk};
use kraftlint_model::storage::partly_known::with_variable_names;

/// The container in which a command runs.
pub(super) struct CommandContainer {
    /// The nodes whose mounts the container has.
    pub(super) nodes: AffectedNodes,
    /// The values of the `-v` options of `docker run`.
    pub(super) volumes: Vec<Text>,
    /// The working directory on the host, from which relative paths in `volumes` start.
    pub(super) host_directory: HostPath,
}

/// A path or a glob pattern that a command deletes recursively.
pub(super) enum RemovedFolder {
    /// A path in the containers of `nodes`.
    InContainer { path: String, nodes: AffectedNodes },
    /// A path in a named volume, where `/` is the root of the volume.
    InVolume { volume: String, path: String },
    /// A path on the host, which may be any of these.
    OnHost(Vec<HostPath>),
}

impl RemovedFolder {
    /// Locates `path` in a container, following the `-v` options of `docker run` to a volume or to the host.
    pub(super) fn from_container_path(
        sources: &Sources,
        path: &str,
        container: &CommandContainer,
    ) -> RemovedFolder {
        for volume in &container.volumes {
            let mut parts = volume.slice().split(b':');
            let (Some(source), Some(target)) = (parts.next(), parts.next()) else { continue };
            let target = path::normalise(target.as_str());
            let Some(below_target) = path.strip_prefix(&target) else { continue };
            if !path::is_below(path, &target) {
                continue;
            }

            // A source that is only a variable, as in `-v $DATA:/data`, is taken for a path on the host.
            let is_named_volume = !source.as_str().contains('/') && !source.is_all_hole();
            if is_named_volume {
                return RemovedFolder::InVolume {
                    volume: source.as_str().to_owned(),
                    path: format!("/{below_target}"),
                };
            }
            let mut host_path = source.to_text();
            host_path.push_decoded(below_target, source.span());
            return RemovedFolder::OnHost(container.host_directory.resolve(sources, host_path.slice()));
        }
        RemovedFolder::InContainer { path: path.to_owned(), nodes: container.nodes.clone() }
    }

    /// Returns `true` if removing this folder deletes the data directory `dir` of `node`.
    ///
    /// `start_directory` is the working directory of the command that starts the node afterwards.
    pub(super) fn contains_data_dir(
        &self,
        sources: &Sources,
        node: &Node,
        dir: &DataDir<'_>,
        start_directory: Option<&HostPath>,
    ) -> bool {
        match self {
            RemovedFolder::InContainer { path, nodes } => {
                nodes.contains(&node.node_ref) && removes_folder(path, dir.path)
            }
            RemovedFolder::InVolume { volume, path } => {
                // A common parent folder makes `/data` and `data` comparable, and gives the root of the volume a name.
                let below_parent = |path: &str| path::normalise(&format!("volume/{path}"));
                matches!(&dir.disk, Disk::Volume(name) if name == volume)
                    && removes_folder(&below_parent(path), &below_parent(&dir.path_on_disk))
            }
            RemovedFolder::OnHost(paths) => paths.iter().any(|removed| {
                removes_absolute_dir(sources, removed, dir)
                    || start_directory
                        .is_some_and(|start| removes_relative_mount(sources, removed, node, dir, start))
            }),
        }
    }
}

/// Returns `true` if `removed` contains a data directory whose path on the host is absolute, or begins with a variable.
///
/// A named volume is taken to be in Docker's default location.
fn removes_absolute_dir(sources: &Sources, removed: &HostPath, dir: &DataDir<'_>) -> bool {
    let Some(removed) = removed.absolute() else { return false };
    let dir_on_host = match &dir.disk {
        Disk::Volume(name) => path::join(&format!("/var/lib/docker/volumes/{name}/_data"), &dir.path_on_disk),
        Disk::Machine => with_variable_names(&dir.path_on_disk, &dir.references).replacen("${HOME}", "~", 1),
        _ => return false,
    };
    if removes_folder(&removed, &dir_on_host) {
        return true;
    }

    // In a mount, `${DATA}` has been replaced by its value from `.env` or its default. In a script's `rm -r "$DATA"`, it has not.
    let Some(MountSource::Bind(source, _)) = dir.mount.map(|mount| &mount.source) else { return false };
    let Some(source) = restore_leading_variable(sources, source.slice()) else { return false };
    removes_folder(&removed, &path::join(&source, dir.below_mount()))
}

/// Returns `true` if `removed` contains a data directory that is mounted from the repository, as with `./data:/var/lib/kafka`.
fn removes_relative_mount(
    sources: &Sources,
    removed: &HostPath,
    node: &Node,
    dir: &DataDir<'_>,
    start_directory: &HostPath,
) -> bool {
    let Some(MountSource::Bind(written_source, resolved_source)) = dir.mount.map(|mount| &mount.source)
    else {
        return false;
    };
    let host_paths = start_directory.resolve(sources, written_source.slice());
    let mut mount_sources = Vec::from_iter(host_paths.into_iter().flat_map(|path| path.repository_paths));
    // In an included Compose file, the source is relative to that file, which the resolved source takes into account.
    if let Some(resolved_source) = resolved_source
        && written_source.known_str().is_some()
    {
        mount_sources.fill(resolved_source.clone());
    }

    let removes_data = |path: &str| {
        mount_sources.iter().any(|source| removes_folder(path, &path::join(source, dir.below_mount())))
    };
    // No deploy deletes the files that it then starts, so such a command must run elsewhere.
    let removes_project = |path: &str| removes_folder(path, sources.name(node.anchor.file));
    removed
        .locate_in_repository(start_directory)
        .iter()
        .any(|path| removes_data(path) && !removes_project(path))
}
