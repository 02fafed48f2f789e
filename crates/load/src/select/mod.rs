//! Which files are used: `discover` finds those that may matter, and `server_files` sets samples and backups aside.

pub(crate) mod discover;

pub(crate) mod server_files;
