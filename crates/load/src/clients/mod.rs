//! Reads the user's Kafka clients: the applications themselves, their message size limits, and the source files that configure them.

pub(crate) mod application;

pub(crate) mod size_limits;

pub(crate) mod source_files;
