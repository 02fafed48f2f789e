//! What connects to the brokers: clients, tools, connectors, known programs and the user's own applications.

pub(crate) mod application;
pub(crate) mod build_folders;
pub(crate) mod client;
pub(crate) mod connector;
mod misplaced_limit;
pub(crate) mod neighbour;
pub mod size_limits;
