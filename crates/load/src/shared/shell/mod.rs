//! What the commands in scripts, units, makefiles and pipelines run, and where.

pub(crate) mod cloud_init;
pub(crate) mod command_kinds;
pub(crate) mod pipelines;
pub(crate) mod resolved;
pub(crate) mod routines;
pub(crate) mod server_starts;
pub(crate) mod transfers;
