//! Shell scripts, systemd units, makefiles and pipelines, and what their commands do.

pub(crate) mod command_origin;
pub mod commands;
pub mod deploy_routines;
pub(crate) mod encoding_problems;
pub(crate) mod files;
pub mod machine_setup;
