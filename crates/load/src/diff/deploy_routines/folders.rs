//! Whether the folder that an `rm -r` names is a data directory, in a container or on the host.

use super::host_path::HostPath;
use super::nodes::AffectedNodes;
use super::variables::with_first_variable;
use crate::shared::prelude::*;
use kraftlint_knowledge::script::harm::removes_folder;
use kraftlint_model::storage::disks::{DataDir, Disk};
use kraftlint_model::storage::partly_known::with_variable_names;

/// The container in which a command runs.
pub(super) struct CommandContainer {
    /// The nodes whose mounts it has.
    pub(super) nodes: AffectedNodes,
    /// The `-v` options of `docker run`.
    pub(super) volumes: Vec<Text>,
    pub(super) started_in: HostPath,
}

/// A path or a pattern that a command deletes recursively.
pub(super) enum RemovedFolder {
    /// In the container of these nodes.
    InContainer(String, AffectedNodes),
    /// In the volume with this name, with `/` for its top.
    InVolume(String, String),
    /// On the host, as one of these paths.
    OnHost(Vec<HostPath>),
}

impl RemovedFolder {
    pub(super) fn in_container(sources: &Sources, path: &str, container: &CommandContainer) -> RemovedFolder {
        for volume in &container.volumes {
            let mut parts = volume.slice().split(b':');
            let (Some(source), Some(target)) = (parts.next(), parts.next()) else { continue };
            let target = path::normalise(target.as_str());
            let Some(inside) = path.strip_prefix(&target).filter(|_| path::is_below(path, &target)) else {
                continue;
            };
            if !source.as_str().contains('/') && !source.is_all_hole() {
                return RemovedFolder::InVolume(source.as_str().to_owned(), format!("/{inside}"));
            }
            let mut whole = source.to_text();
            whole.push_decoded(inside, source.span());
            return RemovedFolder::OnHost(container.started_in.resolve(sources, whole.slice()));
        }
        RemovedFolder::InContainer(path.to_owned(), container.nodes.clone())
    }

    /// Does removing it delete `dir` of this node, which a command then starts in the directory `start`?
    pub(super) fn has(
        &self,
        sources: &Sources,
        node: &Node,
        dir: &DataDir<'_>,
        start: Option<&HostPath>,
    ) -> bool {
        match self {
            RemovedFolder::InContainer(path, nodes) => {
                nodes.contains(&node.at) && removes_folder(path, dir.path)
            }
            RemovedFolder::InVolume(name, path) => {
                let in_volume = |path: &str| path::normalise(&format!("volume/{path}"));
                matches!(&dir.disk, Disk::Volume(own) if own == name)
                    && removes_folder(&in_volume(path), &in_volume(&dir.inside))
            }
            RemovedFolder::OnHost(paths) => paths.iter().any(|removed| {
                has_path_on_host(sources, removed, dir)
                    || start.is_some_and(|start| has_mount_in_checkout(sources, removed, node, dir, start))
            }),
        }
    }
}

/// For a directory whose path is absolute, or begins with a variable.
fn has_path_on_host(sources: &Sources, removed: &HostPath, dir: &DataDir<'_>) -> bool {
    let Some(removed) = removed.absolute() else { return false };
    let located = match &dir.disk {
        Disk::Volume(name) => path::join(&format!("/var/lib/docker/volumes/{name}/_data"), &dir.inside),
        Disk::Machine => with_variable_names(&dir.inside, &dir.references).replacen("${HOME}", "~", 1),
        _ => return false,
    };
    // Compose knows the values in `.env` and the defaults. A script has the same variable, but kraftlint sees no value there.
    let by_variable = match dir.mount.map(|mount| &mount.source) {
        Some(MountSource::Bind(source, _)) => with_first_variable(sources, source.slice()),
        _ => None,
    };
    removes_folder(&removed, &located)
        || by_variable.is_some_and(|source| removes_folder(&removed, &path::join(&source, dir.below_mount())))
}

/// For a mount such as `./data`.
fn has_mount_in_checkout(
    sources: &Sources,
    removed: &HostPath,
    node: &Node,
    dir: &DataDir<'_>,
    start: &HostPath,
) -> bool {
    let Some(MountSource::Bind(written, found)) = dir.mount.map(|mount| &mount.source) else { return false };
    let mut mounted =
        Vec::from_iter(start.resolve(sources, written.slice()).into_iter().flat_map(|one| one.candidates));
    // An included file has its own folder.
    if let Some(found) = found.as_ref().filter(|_| written.known().is_some()) {
        mounted.fill(found.clone());
    }

    let has_data = |path: &str| {
        mounted.iter().any(|source| removes_folder(path, &path::join(source, dir.below_mount())))
    };
    // No deploy deletes the files that it then starts, so such a command must run elsewhere.
    let spares_project = |path: &str| !removes_folder(path, sources.name(node.anchor.file));
    removed.in_repository(start).iter().any(|path| has_data(path) && spares_project(path))
}
