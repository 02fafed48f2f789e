//! Whether a folder is small enough to be searched on the side.

use std::cell::Cell;
use std::ops::ControlFlow;

use super::roots::DiskFiles;
use super::walk;

/// Would discovery visit more than `limit` files and folders below `folder`? It stops counting there.
pub fn has_more_entries(disk: &DiskFiles, folder: &str, limit: usize) -> bool {
    let count = Cell::new(0);
    let up_to_limit =
        |_: &str, _| if count.get() > limit { ControlFlow::Break(()) } else { ControlFlow::Continue(()) };
    walk::walk(
        folder,
        None,
        &disk.tracked,
        |_, _| false,
        |_| count.set(count.get() + 1),
        up_to_limit,
        |_, _| {},
    );
    count.get() > limit
}
