//! Clusters whose nodes are only assumed to belong together, because their files list the same voter.

use crate::inferred::Inferred;
use crate::{Cluster, Model, NodeRef};
use reading::sort::Groups;

/// The groups of nodes that would each be a cluster without that assumption. Most clusters have a single one.
pub fn parts(model: &Model, cluster: &Cluster) -> Vec<Vec<NodeRef>> {
    let joined = &Inferred::of(model).joined_by_guess;
    if joined.is_empty() {
        return vec![cluster.nodes.clone()];
    }
    let mut parts = Groups::default();
    for node in &cluster.nodes {
        parts.add(joined.get(node), *node);
    }
    parts.into_values().collect()
}
