//! The storage behind a directory of a container: a volume, a host folder or the container itself.

use super::dirs::StorageDir;
use super::mounts::is_at_or_below;
use crate::deployments::process::Process;
use crate::kafka::node::Node;
use kraftlint_knowledge::image::{DataKind, dockerfile};
use kraftlint_reading::container::{MountKind, MountSource};

/// The storage behind a directory of a container.
#[derive(Clone, Copy)]
pub enum DirectoryBacking {
    /// A named volume, or a folder of the host.
    Named,
    /// An anonymous volume that the service declares.
    Anonymous,
    /// An anonymous volume that the image declares with `VOLUME`.
    Image,
    /// The container's own file system.
    Container,
    /// A tmpfs, a config, or a mount whose source is unknown.
    Other,
}

impl Node {
    /// The storage behind `path` in the node's container.
    pub fn backing_of(&self, process: &Process, path: &str) -> DirectoryBacking {
        let mount = process.mount_at(path);
        // A volume that the image declares hides that part of a volume mounted at a parent folder.
        if let Some(image_volume) = self.image_volume_at(path)
            && mount.is_none_or(|mount| !is_at_or_below(mount.target.as_str(), image_volume))
        {
            return DirectoryBacking::Image;
        }
        let Some(mount) = mount else { return DirectoryBacking::Container };
        match (&mount.source, mount.kind) {
            (_, MountKind::Tmpfs | MountKind::Config) => DirectoryBacking::Other,
            (MountSource::Bind(..) | MountSource::Volume(_), _) => DirectoryBacking::Named,
            (MountSource::Anonymous, _) => DirectoryBacking::Anonymous,
            _ => DirectoryBacking::Other,
        }
    }

    /// The data directories that are lost with the container. `None` if a directory is unknown.
    pub fn dirs_lost_with_container(&self, process: &Process) -> Option<Vec<StorageDir<'_>>> {
        let mut dirs = self.data_dirs()?;
        dirs.retain(|dir| {
            !matches!(self.backing_of(process, dir.path), DirectoryBacking::Named | DirectoryBacking::Other)
        });
        Some(dirs)
    }

    /// Whether a mount of the container may hold the node's data.
    pub fn may_keep_data(&self, process: &Process) -> bool {
        let is_mounted = |dir: &StorageDir| process.mount_at(dir.path).is_some();
        !process.mounts.is_empty() && self.data_dirs().is_none_or(|dirs| dirs.iter().any(is_mounted))
    }

    /// The data volume that the vendor's image declares.
    pub fn image_volume(&self) -> Option<&'static str> {
        let data = self.image.facts.data_folder?;
        (data.kind == DataKind::Volume).then_some(data.folder)
    }

    /// The volumes that the user's Dockerfile declares, followed by [`Node::image_volume`].
    pub fn image_volumes(&self) -> impl Iterator<Item = &str> {
        let declared = self.built_image.iter().flat_map(|built| dockerfile::volumes(built));
        let folders = declared.filter_map(|folder| Some(folder.known_str()?.trim_end_matches('/')));
        folders.filter(|folder| folder.starts_with('/')).chain(self.image_volume())
    }

    /// The innermost of [`Node::image_volumes`] that contains `path`.
    pub fn image_volume_at(&self, path: &str) -> Option<&str> {
        self.image_volumes().filter(|volume| is_at_or_below(path, volume)).max_by_key(|volume| volume.len())
    }
}
