//! What is unknown: input that was not read, and doubts about what was read.

pub(crate) mod partial_input;

pub(crate) mod referenced_paths;

pub(crate) mod unread;

pub(crate) mod overlooked_nodes;

pub(crate) mod commands;

pub(crate) mod doubts;

pub(crate) mod test_data;
