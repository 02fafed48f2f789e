//! What keeps a directory of a container: a volume, the image or the container itself.

use super::dirs::StorageDir;
use super::mounts::is_at_or_below;
use crate::deployments::deployment::Process;
use crate::kafka::node::Node;
use kraftlint_knowledge::image::{DataKind, dockerfile};
use kraftlint_reading::container::{MountKind, MountSource};

/// What keeps a directory of a container.
#[derive(Clone, Copy)]
pub enum DirectoryBacking {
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

impl Node {
    /// What keeps `path`.
    pub fn keeper(&self, process: &Process, path: &str) -> DirectoryBacking {
        let found = process.mount_at(path);
        // A volume that the image declares hides that part of a volume mounted at a parent folder.
        if let Some(own) = self.image_volume_at(path) {
            let above = found.is_none_or(|m| !is_at_or_below(m.target.as_str(), own));
            if above {
                return DirectoryBacking::Image;
            }
        }
        match found {
            None => DirectoryBacking::Container,
            Some(mount) => match (&mount.source, mount.kind) {
                (_, MountKind::Tmpfs | MountKind::Config) => DirectoryBacking::Other,
                (MountSource::Bind(..) | MountSource::Volume(_), _) => DirectoryBacking::Named,
                (MountSource::Anonymous, _) => DirectoryBacking::Anonymous,
                _ => DirectoryBacking::Other,
            },
        }
    }

    /// The directories whose data goes with the container, if all of them are known.
    pub fn lost_dirs(&self, process: &Process) -> Option<Vec<StorageDir<'_>>> {
        let mut dirs = self.data_dirs()?;
        dirs.retain(|dir| {
            !matches!(self.keeper(process, dir.path), DirectoryBacking::Named | DirectoryBacking::Other)
        });
        Some(dirs)
    }

    /// May a volume or a host folder have the node's data?
    pub fn may_keep_data(&self, process: &Process) -> bool {
        let is_mounted = |dir: &StorageDir| process.mount_at(dir.path).is_some();
        !process.mounts.is_empty() && self.data_dirs().is_none_or(|dirs| dirs.iter().any(is_mounted))
    }

    /// The data volume that the vendor's image declares.
    pub fn image_volume(&self) -> Option<&'static str> {
        let data = self.image.facts.data?;
        (data.kind == DataKind::Volume).then_some(data.folder)
    }

    /// That one, and the volumes of the user's Dockerfile.
    pub fn image_volumes(&self) -> impl Iterator<Item = &str> {
        let declared = self.built.iter().flat_map(|built| dockerfile::volumes(built));
        let folders = declared.filter_map(|folder| Some(folder.known()?.trim_end_matches('/')));
        folders.filter(|folder| folder.starts_with('/')).chain(self.image_volume())
    }

    /// The innermost of these that has `path`.
    pub fn image_volume_at(&self, path: &str) -> Option<&str> {
        self.image_volumes().filter(|volume| is_at_or_below(path, volume)).max_by_key(|volume| volume.len())
    }
}
