//! Whether the folder that an `rm -r` names is a data directory, in a container or on the host.

use super::nodes::Nodes;
use super::variables::Reference;
use crate::shared::prelude::*;
use crate::shared::resolved::{is_on_host, path_on_host};
use knowledge::script::harm::removes_folder;
use model::storage::disks::{DataDir, Disk};
use reading::text::{HOLE, Holes as _};

/// The unknown start of a path is taken for the checkout if it is written with one of these words.
const FOR_CHECKOUT: [&str; 8] =
    ["CI_PROJECT_DIR", "CURDIR", "PWD", "WORKSPACE", "dirname", "pwd", "show-toplevel", "workspace"];

/// The container in which a command runs.
pub(super) struct Container {
    /// The nodes whose mounts it has.
    pub(super) nodes: Nodes,
    /// The `-v` options of `docker run`.
    pub(super) volumes: Vec<Text>,
    pub(super) started_in: HostDirectory,
}

/// A path or a pattern that a command deletes recursively.
pub(super) enum RemovedFolder {
    /// In the container of these nodes.
    InContainer(String, Nodes),
    /// In the volume with this name, with `/` for its top.
    InVolume(String, String),
    OnHost(HostPath),
    /// On the host, in the folder that the variable with this name has. The second text is the rest of the path.
    BehindVariable(String, String),
}

pub(super) struct HostPath {
    /// As it is written, with `.` in place of `$PWD`.
    path: String,
    directory: HostDirectory,
}

/// The working directory of a command on the host.
#[derive(Clone)]
pub(super) struct HostDirectory {
    /// As its shell has it.
    pub(super) path: String,
    /// The folders of the repository that it may be.
    pub(super) candidates: Vec<String>,
}

/// The working directory of a command that starts a node.
pub(super) struct WorkingDirectory {
    /// As its shell has it.
    pub(super) path: String,
    pub(super) in_repository: String,
}

impl RemovedFolder {
    pub(super) fn on_host(sources: &Sources, path: Slice<'_>, directory: HostDirectory) -> Option<Self> {
        if let Some(path) = known_path(sources, path) {
            return Some(RemovedFolder::OnHost(HostPath { path, directory }));
        }
        let rest = path.as_str().strip_prefix(HOLE).filter(|rest| !rest.has_hole())?;
        let variable = Reference::of(sources, path.range(0..HOLE.len_utf8()))?;
        Some(RemovedFolder::BehindVariable(variable.name, rest.trim_end_matches(['/', '*']).to_owned()))
    }

    pub(super) fn in_container(sources: &Sources, path: &str, container: &Container) -> Option<Self> {
        for volume in &container.volumes {
            let mut parts = volume.slice().split(b':');
            let (Some(source), Some(target)) = (parts.next(), parts.next()) else { continue };
            let target = path::normalise(target.as_str());
            let Some(inside) = path.strip_prefix(&target).filter(|_| path::is_below(path, &target)) else {
                continue;
            };
            if !source.as_str().contains('/') {
                return Some(RemovedFolder::InVolume(source.as_str().to_owned(), format!("/{inside}")));
            }
            let mut whole = source.to_text();
            whole.push_decoded(inside, source.span());
            return RemovedFolder::on_host(sources, whole.slice(), container.started_in.clone());
        }
        Some(RemovedFolder::InContainer(path.to_owned(), container.nodes.clone()))
    }

    /// Does removing it delete `dir` of this node, which a command then starts in the directory `start`?
    pub(super) fn has(
        &self,
        sources: &Sources,
        node: &Node,
        dir: &DataDir<'_>,
        start: Option<&WorkingDirectory>,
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
            RemovedFolder::BehindVariable(name, rest) => {
                let Some(MountSource::Bind(written, _)) = dir.mount.map(|mount| &mount.source) else {
                    return false;
                };
                let first =
                    written.slice().range(0..written.as_str().chars().next().map_or(0, char::len_utf8));
                first.uses().any(|variable| *variable.name == **name)
                    && written.as_str().trim_end_matches('/').ends_with(rest)
            }
            RemovedFolder::OnHost(removed) => {
                removed.has_host_path_of(dir)
                    || start.is_some_and(|start| removed.has_mount_in_checkout(sources, node, dir, start))
            }
        }
    }
}

impl HostPath {
    fn whole(&self) -> String {
        path_on_host(&self.directory.path, &self.path)
    }

    fn has_host_path_of(&self, dir: &DataDir<'_>) -> bool {
        let on_host = match &dir.disk {
            Disk::Volume(name) => path::join(&format!("/var/lib/docker/volumes/{name}/_data"), &dir.inside),
            Disk::Machine => dir.inside.clone(),
            _ => return false,
        };
        is_on_host(&on_host) && removes_folder(&self.whole(), &on_host)
    }

    /// For a mount such as `./data`.
    fn has_mount_in_checkout(
        &self,
        sources: &Sources,
        node: &Node,
        dir: &DataDir<'_>,
        start: &WorkingDirectory,
    ) -> bool {
        let Some(MountSource::Bind(written, found)) = dir.mount.map(|mount| &mount.source) else {
            return false;
        };
        let source = match (known_path(sources, written.slice()), found) {
            (Some(path), _) if is_on_host(&path) => return false,
            (Some(_), Some(found)) if !written.as_str().has_hole() => found.clone(),
            (Some(path), _) => path::join(&start.in_repository, &path),
            (None, _) => return false,
        };
        let data = path::join(&source, dir.below_mount());
        // No deploy deletes the files that it then starts, so such a command must run elsewhere.
        let spares_project = |path: &String| !removes_folder(path, sources.name(node.anchor.file));
        self.in_repository(start).iter().any(|path| removes_folder(path, &data) && spares_project(path))
    }

    /// The paths of the repository that it may be.
    fn in_repository(&self, start: &WorkingDirectory) -> Vec<String> {
        let whole = self.whole();
        if is_on_host(&whole) {
            let below_start =
                whole.strip_prefix(&path::child(&start.path, "")).filter(|_| is_on_host(&start.path));
            return Vec::from_iter(below_start.map(|rest| path::join(&start.in_repository, rest)));
        }
        if self.directory.path == start.path && self.directory.candidates.contains(&start.in_repository) {
            return vec![path::join(&start.in_repository, &self.path)];
        }
        self.directory.candidates.iter().map(|folder| path::join(folder, &self.path)).collect()
    }
}

/// The path with `.` in place of a start such as `$PWD`. `None` if another part of it is unknown.
fn known_path(sources: &Sources, path: Slice<'_>) -> Option<String> {
    let Some(rest) = path.as_str().strip_prefix(HOLE) else { return path.known().map(str::to_owned) };
    let start = sources.text(path.range(0..HOLE.len_utf8()).span());
    (rest.starts_with('/') && !rest.has_hole() && contains_any(&start, &FOR_CHECKOUT))
        .then(|| format!(".{rest}"))
}
