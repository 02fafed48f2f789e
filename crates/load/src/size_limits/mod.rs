//! The limits on the size of messages that no client, topic or broker of a cluster is known to get.
//!
//! They are found by their names, in any format or language. No data flow is followed. A number that is
//! probably a producer's goes to its cluster, with a guess. Any other limit can only keep the check from holding.

mod clues;
mod files;
mod known;
mod libraries;
mod mention;
mod mentions;
mod outline;
mod owner;
mod programs;
mod references;
mod stage;
mod target;
mod value;

pub(crate) use stage::add;
