//! The `Reader`, which opens and parses each file once, the records that loading keeps about files, and helpers for their paths.

pub(crate) mod ansible_delivery;
pub(crate) mod assumed;
pub(crate) mod examples;
pub(crate) mod full_of_nuls;
pub(crate) mod ignore_comments;
pub(crate) mod load_log;
pub(crate) mod node_names;
pub(crate) mod path_suffix;
pub(crate) mod reader;
pub(crate) mod rendered;
pub(crate) mod setup_folders;
