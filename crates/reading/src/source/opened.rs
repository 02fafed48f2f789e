//! The files that a run has read from the disk, so that it does not write its report over one of them.

use std::path::PathBuf;
use std::sync::{Arc, Mutex};

use super::locking::locked;
use crate::hash::HashSet;

/// The paths of the files that were read. Clones share them, because a run may use several [`super::DiskFiles`].
#[derive(Debug, Default, Clone)]
pub struct OpenedPaths(Arc<Mutex<HashSet<PathBuf>>>);

impl OpenedPaths {
    pub(super) fn add(&self, path: PathBuf) {
        locked(&self.0).insert(path);
    }

    /// Returns the paths that were read so far, in no particular order.
    pub fn paths(&self) -> Vec<PathBuf> {
        locked(&self.0).iter().cloned().collect()
    }
}
