//! What runs where, in the same form for every platform: deployments, processes, containers and hosts.

mod container_files;
mod container_texts;
pub(crate) mod deployment;
pub(crate) mod entrypoint;
pub mod health_check;
pub(crate) mod host;
mod ignored_properties;
pub(crate) mod instance;
pub(crate) mod probe;
pub(crate) mod process;
mod processes;
pub(crate) mod referenced_paths;
pub mod start_commands;
pub mod template_mistakes;
pub(crate) mod variant;
pub(crate) mod workflow;
