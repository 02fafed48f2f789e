//! The rules, with a folder for each theme.
//!
//! A rule reads the model and reports what is wrong; it knows nothing about output.

pub(crate) mod address;
pub(crate) mod changes;
pub(crate) mod clients;
pub(crate) mod containers;
pub(crate) mod files;
pub(crate) mod identity;
pub(crate) mod image;
pub(crate) mod keys;
pub(crate) mod neighbours;
pub(crate) mod platform;
pub(crate) mod quorum;
pub(crate) mod replication;
pub(crate) mod security;
pub(crate) mod sizes;
pub(crate) mod startup;
pub(crate) mod state;
pub(crate) mod storage;
pub(crate) mod syntax;
