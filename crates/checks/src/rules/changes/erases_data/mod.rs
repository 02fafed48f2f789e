//! KL974: applying the change erases data.
//!
//! - [`restart`] reports the restart of a node whose data is not on a persistent disk.
//! - [`command`] reports a new command that deletes a data directory when a node starts.
//! - [`deploy`] reports a new command that deletes data in a deploy script, a make target or a CI job.
//! - [`retention`] reports such a command as KL962 if it lowers the retention.

pub(crate) mod command;
pub(crate) mod deploy;
pub(crate) mod restart;
mod retention;
