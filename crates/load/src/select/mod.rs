//! Decides which files are used: `discover` finds the files that may matter, and `server_files` sets samples and backups aside.

pub(crate) mod discover;

pub(crate) mod server_files;
