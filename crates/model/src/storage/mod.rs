//! Where a node keeps its data: its directories, the mounts over them, and the disks behind those.
//!
//! What a restart does to such a disk depends on the platform: see `checks/src/base/platform/data_loss_on_restart.rs`.

pub mod container_backing;
pub mod dirs;
pub mod disks;
pub mod locate;
mod location;
mod locator;
pub mod mounts;
pub(crate) mod nesting;
pub mod partly_known;
pub mod permissions;
pub mod volumes;
