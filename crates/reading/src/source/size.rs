//! Whether a folder is small enough to be searched on the side.

use std::cell::Cell;

use super::roots::DiskFiles;
use super::walk;

/// Would discovery visit more than `limit` files and folders below `folder`? It stops counting there.
pub fn has_more_entries(disk: &DiskFiles, folder: &str, limit: usize) -> bool {
    let count = Cell::new(0);
    let is_past_limit = |_: &str, _| count.get() > limit;
    walk::walk(folder, &disk.tracked, is_past_limit, |_| count.set(count.get() + 1), |_, _| {}, |_, _| {});
    count.get() > limit
}
