//! Which files are used, and which nodes and settings files each one belongs to.

pub mod config_scope;
pub mod folders;
pub mod note;
pub mod possibly_unused;
pub(crate) mod property_file;
pub mod selection;
