//! Clusters whose nodes are only assumed to belong together, because their files list the same voter.

use crate::{Cluster, Model, NodeRef};
use kraftlint_reading::sort::Groups;

impl Model {
    /// The groups of nodes that would each be a cluster without the assumption that a shared voter joins them. Most clusters have a
    /// single group.
    pub fn parts_joined_by_guess(&self, cluster: &Cluster) -> Vec<Vec<NodeRef>> {
        let mut parts = Groups::default();
        for node in &cluster.nodes {
            parts.add(self.node(*node).and_then(|node| node.joined_by_guess), *node);
        }
        parts.into_values().collect()
    }
}
