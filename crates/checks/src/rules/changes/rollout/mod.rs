//! The steps that take a cluster from its earlier files to the later ones, and what happens at each.
//!
//! `order` decides whether the cluster can be rolled, and `steps` proposes the steps. `refusals` tries whether the
//! old and the new nodes that run together can connect (`peer`), unless they could not before (`broken_links`). `outages`
//! counts the voters and replicas that are left. KL961, KL974 and `kraftlint changes` all ask here.

mod broken_links;
mod networks;
mod order;
mod outages;
pub(crate) mod partitions;
pub(super) mod peer;
pub(super) mod refusals;
mod steps;

use kraftlint_model::{Model, Node};

/// What does not work during a step.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Outage {
    /// No broker runs.
    Brokers,
    /// The voters that run are no majority.
    Quorum,
    /// Too few replicas of a partition may be left for writes with `acks=all`.
    Replicas {
        /// How many it has.
        factor: usize,
        /// How many must be in sync.
        needed: usize,
    },
}

/// How many processes a node stands for.
fn copies(model: &Model, node: &Node) -> usize {
    model.instance_count(node).map_or(1, |copies| copies as usize)
}
