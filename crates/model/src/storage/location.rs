//! A folder on a disk, which is built up while a path is followed through a mount.

use super::disks::{Disk, PathStart};
use super::mounts::is_at_or_below;
use super::partly_known::{PartlyKnown, normalise};
use kraftlint_reading::source::path;

/// A folder on a disk. The fields mean the same as in [`DataDir`](super::disks::DataDir).
pub(super) struct DiskLocation<'m> {
    pub(super) disk: Disk,
    pub(super) path_on_disk: String,
    pub(super) references: Vec<String>,
    pub(super) start: Option<PathStart<'m>>,
}

impl<'m> DiskLocation<'m> {
    /// Returns the top folder of `disk`. `references` are the variables in the name of the disk.
    pub(super) fn root_of(disk: Disk, references: Vec<String>) -> DiskLocation<'m> {
        DiskLocation { disk, path_on_disk: String::new(), references, start: None }
    }

    pub(super) fn unknown() -> DiskLocation<'m> {
        DiskLocation::root_of(Disk::Unknown, Vec::new())
    }

    /// Returns a location that is lost with the container.
    pub(super) fn in_container() -> DiskLocation<'m> {
        DiskLocation::root_of(Disk::Temporary, Vec::new())
    }

    /// Returns a folder of the machine. Anything in `/tmp` is treated as temporary.
    pub(super) fn on_machine(folder: PartlyKnown) -> DiskLocation<'m> {
        let disk = if is_at_or_below(&folder.text, "/tmp") { Disk::Temporary } else { Disk::Machine };
        DiskLocation {
            path_on_disk: normalise(&folder.text),
            ..DiskLocation::root_of(disk, folder.references)
        }
    }

    /// Whether the location is unknown or inside a container, so that no path on a disk is recorded for it.
    pub(super) fn has_no_path(&self) -> bool {
        self.disk == Disk::Unknown || (self.disk == Disk::Temporary && self.path_on_disk.is_empty())
    }

    /// The location of `folder` below this one. A location without a path is returned unchanged.
    pub(super) fn join(mut self, folder: PartlyKnown) -> DiskLocation<'m> {
        if self.has_no_path() || folder.text.is_empty() {
            return self;
        }
        self.path_on_disk = normalise(&path::child(&self.path_on_disk, &folder.text));
        self.references.extend(folder.references);
        if self.disk == Disk::Machine && is_at_or_below(&self.path_on_disk, "/tmp") {
            self.disk = Disk::Temporary;
        }
        self
    }
}
