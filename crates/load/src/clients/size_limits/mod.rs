//! Finds message size limits that are not among the known settings of any client, topic or broker.
//!
//! These limits are found by their names, in any format or language. A number that is probably a producer's limit is compared with each
//! cluster that the producer may reach, and is marked as a guess. Any other limit gives no finding, but can keep the check of message
//! sizes from passing.
//!
//! [`search`] runs the steps: [`mentions`] finds the limits, [`programs`] describes the program that has each limit,
//! [`producer_targets`] picks the clusters that the program may write to, and [`collector`] records the results for the model.

mod builds;
mod clues;
mod cluster_client;
mod collector;
mod constants;
mod defaults;
mod files;
mod known;
mod libraries;
mod mention;
mod mentions;
mod outline;
mod owner;
mod producer_targets;
mod programs;
mod references;
mod search;
mod sends;
mod spring;
mod topics;
mod value;

pub(crate) use search::add;
