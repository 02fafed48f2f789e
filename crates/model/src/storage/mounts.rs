//! Which mount of a process covers a path.

use crate::deployments::process::Process;
use kraftlint_reading::container::{Mount, MountKind, MountSource};

pub use super::nesting::{is_at_or_below, providing_mount};

impl Process {
    /// The mount that provides `path`: at that path, or at a folder above it.
    pub fn mount_at(&self, path: &str) -> Option<&Mount> {
        providing_mount(&self.mounts, path, |mount| &mount.target)
    }

    /// The path on the host of what the container has at `path`, if that is known.
    pub fn host_path_of(&self, path: &str) -> Option<String> {
        self.mount_at(path)?.host_path(path)
    }

    /// Whether a named volume, a claim or a host folder provides `path`.
    pub fn has_named_mount(&self, path: &str) -> bool {
        let source = self.mount_at(path).map(|mount| &mount.source);
        matches!(source, Some(MountSource::Volume(_) | MountSource::Bind(..)))
    }

    /// Returns `true` if the target or the source of any mount is unknown.
    pub fn has_unknown_mount(&self) -> bool {
        self.mounts
            .iter()
            .any(|mount| mount.target.slice().has_hole() || mount.kind == MountKind::Volume(None))
    }
}
