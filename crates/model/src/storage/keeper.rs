//! What keeps a directory of a container: a volume, the image or the container itself.

use super::dirs::{Dir, dirs};
use super::mounts::is_at_or_below;
use crate::deployment::Process;
use crate::node::{Node, image_facts};
use knowledge::image::{DataKind, dockerfile};
use reading::container::{MountKind, MountSource};

/// What keeps a directory of a container.
#[derive(Clone, Copy)]
pub enum Keeper {
    /// A named volume, or a folder of the host.
    Named,
    /// An unnamed volume of this service.
    Anonymous,
    /// An unnamed volume that the image declares.
    Image,
    /// The container itself.
    Container,
    /// Memory, or something unknown.
    Other,
}

/// What keeps `path`.
pub fn keeper(node: &Node, process: &Process, path: &str) -> Keeper {
    let found = process.mount_at(path);
    // A volume that the image declares hides that part of a volume mounted at a parent folder.
    if let Some(own) = image_volume_at(node, path) {
        let above = found.is_none_or(|m| !is_at_or_below(m.target.as_str(), own));
        if above {
            return Keeper::Image;
        }
    }
    match found {
        None => Keeper::Container,
        Some(mount) => match (&mount.source, mount.kind) {
            (_, MountKind::Tmpfs | MountKind::Config) => Keeper::Other,
            (MountSource::Bind(..) | MountSource::Volume(_), _) => Keeper::Named,
            (MountSource::Anonymous, _) => Keeper::Anonymous,
            _ => Keeper::Other,
        },
    }
}

/// The directories whose data goes with the container, if all of them are known.
pub fn lost_dirs<'n>(node: &'n Node, process: &Process) -> Option<Vec<Dir<'n>>> {
    let mut dirs = dirs(node)?;
    dirs.retain(|dir| !matches!(keeper(node, process, dir.path), Keeper::Named | Keeper::Other));
    Some(dirs)
}

/// May a volume or a host folder have the node's data?
pub fn may_keep_data(node: &Node, process: &Process) -> bool {
    let is_mounted = |dir: &Dir| process.mount_at(dir.path).is_some();
    !process.mounts.is_empty() && dirs(node).is_none_or(|dirs| dirs.iter().any(is_mounted))
}

/// The data volume that the vendor's image declares.
pub fn image_volume(node: &Node) -> Option<&'static str> {
    let data = image_facts(node).data?;
    (data.kind == DataKind::Volume).then_some(data.folder)
}

/// That one, and the volumes of the user's Dockerfile.
pub fn image_volumes(node: &Node) -> impl Iterator<Item = &str> {
    let declared = node.built.iter().flat_map(|built| dockerfile::volumes(built));
    let folders = declared.filter_map(|folder| Some(folder.known()?.trim_end_matches('/')));
    folders.filter(|folder| folder.starts_with('/')).chain(image_volume(node))
}

/// The innermost of these that has `path`.
pub fn image_volume_at<'n>(node: &'n Node, path: &str) -> Option<&'n str> {
    image_volumes(node).filter(|volume| is_at_or_below(path, volume)).max_by_key(|volume| volume.len())
}
