//! Whether a folder is small enough to be searched on the side.

use std::cell::Cell;
use std::io::Read as _;
use std::ops::ControlFlow;

use super::names::local;
use super::roots::DiskFiles;
use super::{fs, path};

/// Would discovery visit more than `limit` files and folders below `folder`? It stops counting there.
pub fn has_more_entries(disk: &DiskFiles, folder: &str, limit: usize) -> bool {
    if count_in_index(folder).is_some_and(|tracked| tracked > limit) {
        return true;
    }

    let count = Cell::new(0);
    let up_to_limit =
        |_: &str, _| if count.get() > limit { ControlFlow::Break(()) } else { ControlFlow::Continue(()) };
    disk.walker(None).walk(folder, |_, _| false, |_| count.set(count.get() + 1), up_to_limit, |_, _| {});
    count.get() > limit
}

/// How many files git tracks, if `folder` is the top of a work tree. The header of its index says so (gitformat-index).
fn count_in_index(folder: &str) -> Option<usize> {
    // A sparse checkout has fewer files on the disk.
    if fs::exists(local(&path::child(folder, ".git/info/sparse-checkout"))) {
        return None;
    }
    let mut header = [0; 12];
    fs::File::open(local(&path::child(folder, ".git/index"))).ok()?.read_exact(&mut header).ok()?;
    let [b'D', b'I', b'R', b'C', _, _, _, _, count @ ..] = header else { return None };
    usize::try_from(u32::from_be_bytes(count)).ok()
}
