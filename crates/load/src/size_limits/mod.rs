//! The limits on the size of messages that no client, topic or broker of a cluster is known to get.
//!
//! They are found by their names, in any format or language. A number that is probably a producer's goes to each
//! cluster that it may reach, with a guess. Any other limit can only keep the check from holding.

mod builds;
mod clues;
mod constants;
mod defaults;
mod files;
mod known;
mod libraries;
mod mention;
mod mentions;
mod outline;
mod owner;
mod programs;
mod references;
mod spring;
mod stage;
mod target;
mod topics;
mod value;

pub(crate) use stage::add;
