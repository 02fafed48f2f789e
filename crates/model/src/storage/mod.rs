//! Where a node keeps its data: its directories, the mounts over them, and the disks behind those.

pub mod dirs;
pub mod disks;
pub mod keeper;
pub mod mounts;
pub(crate) mod nesting;
pub mod rights;
pub mod volumes;
