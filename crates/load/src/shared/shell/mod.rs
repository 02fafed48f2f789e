//! Analyses the shell commands in scripts, systemd units, makefiles and CI pipelines: what they run, and where.

pub(crate) mod cloud_init;
pub(crate) mod command_kinds;
pub(crate) mod pipelines;
pub(crate) mod resolved;
pub(crate) mod routines;
pub(crate) mod server_starts;
pub(crate) mod sourced_paths;
pub(crate) mod transfers;
