//! Which mount of a process covers a path.

use crate::deployment::Process;
use reading::container::{Mount, MountKind, MountSource};

/// The mount over `path` that counts: the longest target.
pub fn mount<'m>(process: &'m Process, path: &str) -> Option<&'m Mount> {
    let over = process.mounts.iter().filter(|m| is_at_or_below(path, m.target.as_str()));
    over.max_by_key(|m| m.target.as_str().trim_end_matches('/').len())
}

/// Is `path` this folder, or in it?
pub fn is_at_or_below(path: &str, folder: &str) -> bool {
    let folder = folder.trim_end_matches('/');
    path.strip_prefix(folder).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

/// True when a mount's target or source is not known.
pub fn has_unknown_mount(process: &Process) -> bool {
    process.mounts.iter().any(|m| {
        m.target.slice().has_hole()
            || matches!((&m.source, m.kind), (MountSource::Other, MountKind::Volume(None)))
    })
}
