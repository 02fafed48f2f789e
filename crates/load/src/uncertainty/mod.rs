//! Records what is unknown: input that was not read, and doubts about what was read.
//!
//! Each module may only use the modules that are declared above it.

pub(crate) mod partial_input;

pub(crate) mod referenced_paths;

pub(crate) mod unread;

pub(crate) mod overlooked_nodes;

pub(crate) mod commands;

pub(crate) mod doubts;

pub(crate) mod test_data;
