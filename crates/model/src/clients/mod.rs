//! What connects to the brokers: clients, tools, connectors, known programs and the user's own applications; and their topics.

pub(crate) mod application;
pub(crate) mod build_folders;
pub(crate) mod client;
pub(crate) mod connector;
mod misplaced_limit;
pub(crate) mod neighbour;
mod neighbour_credentials;
pub mod size_limits;
pub(crate) mod topic;
